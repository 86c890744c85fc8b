// A running adapter process: writes to its stdin, and reads lines from its stdout. Knows nothing
// about the protocol.
#pragma once

#include <chrono>
#include <cstddef>
#include <memory>
#include <stdexcept>
#include <string>
#include <vector>

namespace sidestep::common {

/// The command could not be started.
struct StartError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// A line of stdout, or the reason why there is none.
struct ProcessReply {
  enum class Kind {
    line,           ///< a line, without the line feed
    exited,         ///< the process exited, or closed a pipe and was killed
    silent,         ///< no complete line in time; the process group was killed
    too_long,       ///< a line above the limit; the process group was killed
    out_of_memory,  ///< the process group used more memory than allowed, and was killed
  };
  Kind kind = Kind::line;
  std::string text;  ///< the line, or a description of the failure
};

/// What a process may use, in bytes.
struct ProcessLimits {
  std::size_t line = std::size_t{64} << 20;   ///< for one answer
  std::size_t memory = std::size_t{2} << 30;  ///< physical memory of the process group
};

class Process {
 public:
  /// Starts `command` as a Child. Throws StartError.
  Process(const std::vector<std::string>& command, const ProcessLimits& limits);
  /// Calls finish().
  ~Process();
  Process(const Process&) = delete;
  Process& operator=(const Process&) = delete;

  /// Queues text for stdin.
  void send(const std::string& text);
  /// Waits up to `limit` for a line of stdout. After any other reply, the process has ended.
  ProcessReply receive(std::chrono::milliseconds limit);

  /// Closes stdin, waits up to `grace` for the exit, then kills the process group. Returns how
  /// the process has failed, such as "exited with 3"; empty if it succeeded or had to be killed.
  std::string finish(std::chrono::milliseconds grace = std::chrono::seconds(5));

  /// The last 128 KiB of stderr.
  std::string stderr_tail() const;

 private:
  struct State;
  std::unique_ptr<State> state_;
};

}  // namespace sidestep::common
