// The user's program: gets a line for each message, and prints `ok BODY` or `error BODY TEXT`.
// Spec: spec/check.md, "The program".
#pragma once

#include <array>
#include <deque>

#include "tools/check/runner.h"
#include "tools/common/harness/child.h"

namespace sidestep::check {

/// A result as the program has printed it.
struct ResultLine {
  std::string word;  ///< "ok", "error" or "unsupported"
  std::size_t send = 0;
  std::string text;
  std::string line;  ///< for a report to quote
  Millis at = 0;
  bool is_torn = false;          ///< other output is in the midst of it, so the reading is a guess
  bool has_punctuation = false;  ///< after the body, which suggests another format and no accident
};

/// Writes results, logs and faults to the record.
class Program : public std::enable_shared_from_this<Program> {
 public:
  /// Throws common::StartError.
  Program(boost::asio::io_context& io, const ProgramOptions& options,
          const std::string& name_server, Record& record);

  /// Begins to read. Call it once.
  void start();
  /// Writes the line of the record's last send.
  void write_line();
  /// Closes the program's stdin. From now on, its exit is not a failure.
  void end_input();
  /// Looks at the memory of the processes, and at how long they wait for a processor. Call it
  /// often.
  void inspect();
  /// Kills all processes, also those that have left the process group.
  void stop();

  bool has_result() const { return has_result_; }
  /// As waitpid() gives it; absent while the program runs.
  std::optional<int> status() { return child_.status(); }
  /// A line of stdout that may be a part of the result of an open send.
  std::optional<std::string> torn_result() const;

 private:
  struct Output {
    boost::asio::posix::stream_descriptor& pipe;
    std::array<char, 16384> chunk{};
    std::string rest{};  ///< an incomplete line
  };

  void read(Output& output);
  /// Records each line that the first `size` bytes of the chunk complete, as a result or as a log.
  void take_lines(Output& output, std::size_t size);
  /// Returns whether the line is the result of a send.
  bool take_result(std::string_view line);
  void record_result(const ResultLine& result);
  /// Remembers what a line of stdout without a result may have of one.
  void note_fragments(std::string_view line);
  void fail(const std::string& failure);

  const ProgramOptions& options_;
  const std::string run_;  ///< tells this run from all others on the machine
  Record& record_;
  common::Child child_;
  Output out_{child_.out}, err_{child_.err};
  std::size_t output_size_ = 0;
  bool has_result_ = false, is_stopped_ = false;
  std::string torn_word_;  ///< "ok", if a line has begun with it, but has named no send
  std::map<std::size_t, std::string> fragments_;  ///< by the number of the send that the line names
  std::deque<ResultLine> torn_errors_;            ///< that wait whether a whole result follows
  std::set<std::size_t> guessed_;                 ///< the sends whose result was torn
  int guesses_in_a_row_ = 0, guessed_errors_ = 0;
  std::optional<Millis> closed_at_;  ///< stdout
  Millis inspected_at_;
  const Millis started_at_ = inspected_at_;
  std::vector<pid_t> processes_;
  Millis next_search_ = 0;  ///< for processes
  std::map<pid_t, std::chrono::nanoseconds> waits_;
};

}  // namespace sidestep::check
