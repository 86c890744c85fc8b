// Runs cases on an adapter, and restarts the adapter when it crashes, hangs or violates the
// protocol. Spec: spec/adapter.md.
#pragma once

#include <boost/json/value.hpp>
#include <chrono>
#include <cstddef>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/process.h"
#include "spec/format/json_form.h"

namespace sidestep::conform {

/// What an adapter declares about itself.
struct Hello {
  std::string name, version, rule;
  std::optional<std::int64_t> edition;         ///< of `strict`
  std::set<std::string, std::less<>> events;   ///< words of the events that it executes
  std::set<std::string, std::less<>> exposes;  ///< queues, cursor, items, pick
  /// parts that the port leaves to its client, and observations that it can't make
  std::set<std::string, std::less<>> lacks;
};
/// Reads the answer to hello. Throws FormError, also if the adapter answered with an `error`.
Hello hello_from_json(const boost::json::value& value);

struct AdapterOptions {
  std::vector<std::string> command;
  std::chrono::milliseconds start_timeout{60000};  ///< for the answer to hello
  std::chrono::milliseconds timeout{10000};        ///< for each case
  support::ProcessLimits limits;
  /// an adapter that failed so often without answering any case is given up
  std::size_t max_initial_failures = 5;
};

/// The result of one case.
struct CaseResult {
  enum class Kind {
    outcomes,  ///< `outcomes` has one for each event
    refused,   ///< the adapter answered {"error":…}
    garbage,   ///< the answer violates the protocol
    crashed,   ///< or killed because it used too much memory
    hung,
    not_run,  ///< the adapter can't be started any more, or has never answered a case
  };
  Kind kind = Kind::not_run;
  std::vector<core::Outcome> outcomes;
  std::string detail;  ///< describes every kind but `outcomes`
};

/// Reads an adapter's answer to a case of `events` events. Throws FormError unless the line is a
/// batch with one result.
CaseResult read_answer(const std::string& line, std::size_t events);

/// Precedes the last lines of stderr in messages about an adapter.
inline constexpr std::string_view kStderrHeading = "\nlast lines of stderr:\n";

/// The adapter did not start, did not answer hello, or has another rule.
struct AdapterError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class Adapter {
 public:
  /// Starts the adapter and sends hello. Without `rule` the adapter chooses one. Throws
  /// AdapterError.
  Adapter(AdapterOptions options, std::string rule);

  const Hello& hello() const { return hello_; }

  /// Runs a case. If the adapter crashes or hangs, only this case fails: a new process runs the
  /// next one.
  CaseResult run(const spec::Case& c);

  /// Failures that no single case caused: a bad exit, or a failed restart.
  const std::vector<std::string>& incidents() const { return incidents_; }

  /// Closes stdin and waits for the exit. A bad exit is an incident.
  void finish();

 private:
  void start();
  bool ready();
  CaseResult exchange(boost::json::object c);
  CaseResult fail(CaseResult::Kind kind, const std::string& message);
  std::string with_stderr(const std::string& message) const;

  AdapterOptions options_;
  std::string rule_;
  Hello hello_;
  std::unique_ptr<support::Process> process_;  ///< nullptr after a failure
  std::vector<std::string> incidents_;
  bool answered_ = false;     ///< any case
  std::size_t faults_ = 0;    ///< crashes, hangs and violations of the protocol
  std::string why_given_up_;  ///< empty: not given up
};

}  // namespace sidestep::conform
