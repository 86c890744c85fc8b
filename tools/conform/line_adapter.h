// Runs scripts on a port, through its adapter. Spec: spec/guarantees.md, "The five lines".
#pragma once

#include <chrono>
#include <memory>

#include "sidestep/testing/judge.h"
#include "tools/common/harness/process.h"

namespace sidestep::conform {

struct AdapterOptions {
  std::vector<std::string> command;
  std::chrono::milliseconds start_timeout{60000};  ///< for the first answers after a start
  std::chrono::milliseconds timeout{10000};        ///< for each later answer
  common::ProcessLimits limits;
  /// Called on another thread if the first answers take more than a few seconds.
  std::function<void()> on_slow_start;
};

/// The adapter does not start, or does not follow the protocol.
struct AdapterError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class LineAdapter {
 public:
  /// The adapter starts with the first script, and again after each crash or hang.
  explicit LineAdapter(AdapterOptions options) : options_(std::move(options)) {}

  struct Transcript {
    testing::Answers answers;
    std::chrono::milliseconds time{};  ///< of the machine's clocks, until the last queue
  };
  /// Waits up to `timeout` for each answer. Throws AdapterError if the adapter cannot be started,
  /// or does not answer two simple selections after its start, or gives too many or too few
  /// answers.
  Transcript run(const testing::Script& script, std::chrono::milliseconds timeout);

  /// Throws AdapterError if an isolation ends although no line `wait` has moved the clock.
  void require_manual_clock(const testing::IsolationRule& rule);

  /// Closes the adapter's stdin. Returns how it has failed then, or an empty text.
  std::string finish();
  /// The next script gets a new process.
  void restart() { process_.reset(); }

  /// How often the adapter has crashed, hung or answered nonsense.
  std::size_t failures() const { return failures_; }
  /// Whether the latest failure was a hang, which a paused machine can fake.
  bool has_hung() const { return has_hung_; }

 private:
  void start();
  Transcript exchange(const std::string& lines, std::size_t selections,
                      std::chrono::milliseconds timeout);
  std::string next_answer(std::chrono::milliseconds timeout);

  AdapterOptions options_;
  std::unique_ptr<common::Process> process_;
  std::string other_output_;  ///< the last lines of stdout that were not answers
  std::size_t failures_ = 0;
  bool has_hung_ = false;
};

}  // namespace sidestep::conform
