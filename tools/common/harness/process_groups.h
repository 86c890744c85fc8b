// Makes sure that no adapter outlives this program. Adapters have their own process groups, so
// signals from the terminal do not reach them.
#pragma once

#include <csignal>

namespace sidestep::common {

/// The exit code with which a shell reports that this signal has ended a program.
constexpr int exit_code_after(int signal) { return 128 + signal; }

/// From now on SIGINT, SIGTERM, SIGHUP and SIGQUIT kill all adapters and end the program with 128 +
/// signal. Ignored signals stay ignored.
void kill_adapters_on_signal();

/// Starts a process that kills the adapters and their children when this program has ended, even by
/// SIGKILL. Call it before the first adapter starts; later calls do nothing.
void start_adapter_watchdog();

/// Blocks these signals while a process starts, until its group is known.
class BlockedSignals {
 public:
  BlockedSignals();
  ~BlockedSignals();
  BlockedSignals(const BlockedSignals&) = delete;
  BlockedSignals& operator=(const BlockedSignals&) = delete;
  /// For the child, before exec: restores the signals and makes the child end with its parent.
  void in_child() const;

 private:
  sigset_t before_{};
  pid_t parent_;
};

void register_group(pid_t group);
void unregister_group(pid_t group);

}  // namespace sidestep::common
