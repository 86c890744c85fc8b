// Tests your own queue selector against the seven guarantees, in your own process.
// Link sidestep::testing. Guide: docs/test-in-cpp.md. Spec: spec/guarantees.md.
//
//   class Adapter : public sidestep::testing::Selector { /* calls your code */ };
//   const sidestep::testing::Checker checker(
//       [](bool on) { return std::make_unique<Adapter>(on); });
//
//   checker.replay_corpus();                                             // in a unit test
//   rc::check([](std::vector<std::uint8_t> in) { checker.check(in); });  // with RapidCheck
//   checker.check({data, size});                                         // in a fuzz target
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <stdexcept>
#include <string>

#include "strategy_types.h"

namespace sidestep::testing {

/// The code under test: one fault table, and a queue list for each topic. It must use `now`, which
/// never decreases, instead of a real clock. A std::exception from any call violates the guarantee
/// `answers` [GU-1].
class Selector {
 public:
  virtual ~Selector() = default;

  /// Creates or replaces a topic's queue list. `route` has at least one broker, and maps each to
  /// its number of queues, which is at least 1. Queue ids start at 0. A periodic refresh passes the
  /// same route again, which must not restart the rotation at a fixed queue [GU-6].
  virtual void set_route(const std::string& topic, const Route& route) = 0;
  /// Java's updateFaultItem. `isolation`: the attempt failed. `classic` ignores `reachable`.
  virtual void update(const std::string& broker, std::chrono::milliseconds latency, bool isolation,
                      bool reachable, Time now) = 0;
  /// Java's selectOneMessageQueue, for a topic with a route. `last_broker` is that of the previous
  /// attempt, or empty for a first attempt. Pass any other argument, such as resetIndex, as your
  /// send loop does.
  virtual MessageQueue select(const std::string& topic, const std::string& last_broker,
                              Time now) = 0;
};

/// Returns a new selector, without topics or fault items. It is called for each run of a scenario.
using SelectorFactory = std::function<std::unique_ptr<Selector>(bool send_latency_fault_enable)>;

/// A latency of at least the key isolates a broker for the value [FT-1].
using LatencyTable = std::map<std::chrono::milliseconds, std::chrono::milliseconds>;

/// What the selector is expected to do. All times are from 0 to 24 hours.
struct Options {
  /// The ported rule: "classic", "modern", a Java release such as "4.9.8", or "round-robin" for a
  /// selector that never isolates a broker and therefore has no table.
  std::string rule = "modern";
  /// Your own table, instead of the rule's.
  std::optional<LatencyTable> latency_table{};
  /// The isolation after a failed attempt. By default it comes from the table, as in Java [FT-4].
  std::optional<std::chrono::milliseconds> failure_isolation{};
  /// Also report the defects that the selector shares with the Java release of `rule`.
  bool fail_on_inherited = false;
  /// The violations that are accepted for now. Each entry is a guarantee and its conditions, such
  /// as "shares isolation": copy it from Violation::known_failure.
  std::set<std::string> known_failures{};
  /// Runs each scenario in a child process, so that a crash or a sanitizer report violates
  /// `answers` and is shrunk. The factory runs before the fork, so the selector must not start
  /// threads. A fuzzer sees no coverage of a child. Windows does not have this option.
  bool catches_crashes = false;
};

/// An option or a script is invalid. what() names the option or the line.
struct InputError : std::invalid_argument {
  using std::invalid_argument::invalid_argument;
};

/// The selector violates a guarantee. what() has the shrunk scenario, in words and as a script.
struct Violation : std::logic_error {
  /// `message` becomes what(), `name` the guarantee, `lines` the script, and `entry` the known
  /// failure.
  Violation(const std::string& message, std::string name, std::string lines, std::string entry = "")
      : std::logic_error(message),
        guarantee(std::move(name)),
        script(std::move(lines)),
        known_failure(std::move(entry)) {}

  std::string guarantee;      ///< its name, such as "avoids"
  std::string script;         ///< the shrunk scenario, for Checker::replay()
  std::string known_failure;  ///< the entry of Options::known_failures that would accept it
};

/// Runs scenarios on a selector. Each check throws Violation at the first violated guarantee.
/// Threads can share a checker if they can share its factory.
class Checker {
 public:
  /// Throws InputError for an invalid option or an empty factory.
  explicit Checker(SelectorFactory factory, const Options& options = {});

  /// Runs the scenario that these bytes encode. Any bytes are valid. Each step takes four bytes,
  /// and bytes after the first 1024 are ignored.
  void check(std::span<const std::uint8_t> input) const;
  /// The calls that check() makes for these bytes, as a script for replay(). It does not run the
  /// selector, so it also works for an input on which that crashes.
  std::string to_script(std::span<const std::uint8_t> input) const;
  /// Runs the fixed scenarios and the corpus of our fuzzer. Both are compiled into the library.
  /// Returns the known failures that did not occur, so that a test can notice a stale entry.
  std::set<std::string> replay_corpus() const;
  /// Runs the script of a Violation, or one that `sidestep conform` has saved. It is repeated,
  /// because a selector may start at a random queue. A `#` at the start of a word begins a comment.
  /// Throws InputError for an invalid script.
  void replay(const std::string& script) const;

 private:
  struct Impl;
  std::shared_ptr<const Impl> impl_;
};

}  // namespace sidestep::testing
