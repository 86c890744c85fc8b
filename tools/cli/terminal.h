// What the commands need of a terminal: progress, Ctrl-C, and output that is safe to show.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <ostream>
#include <streambuf>
#include <string>

namespace sidestep::cli {

/// Prints on stderr at most one line every 2 s, the first after 2 s.
class Progress {
 public:
  /// Calls `words` only if a line is due.
  void print(const std::function<std::string()>& words);

 private:
  std::chrono::steady_clock::time_point last_ = std::chrono::steady_clock::now();
};

enum class SecondInterrupt : bool { ends_program, is_ignored };

/// From now on the first SIGINT or SIGTERM only makes interrupted() true.
void catch_interrupts(SecondInterrupt second = SecondInterrupt::ends_program);
bool interrupted();
/// How often a waiting command should call interrupted().
inline constexpr std::chrono::milliseconds kInterruptPoll{50};

/// Escapes control characters and broken UTF-8, so that they do not reach the terminal, and the
/// commands that GitHub Actions would obey.
/// Replaces the buffer of a stream during its lifetime. Writes whole lines at once, and the rest in
/// finish().
class PrintableStream : public std::streambuf {
 public:
  explicit PrintableStream(std::ostream& stream) : stream_(stream), original_(stream.rdbuf(this)) {}
  ~PrintableStream() override {
    finish();
    stream_.rdbuf(original_);
  }
  PrintableStream(const PrintableStream&) = delete;
  PrintableStream& operator=(const PrintableStream&) = delete;

  /// Writes the rest. False: some output could not be written.
  bool finish();

 protected:
  int_type overflow(int_type c) override;
  std::streamsize xsputn(const char* text, std::streamsize size) override;
  int sync() override;

 private:
  void write_through(std::size_t size);

  std::ostream& stream_;
  std::streambuf* original_;
  std::string pending_;
  bool good_ = true;
};

}  // namespace sidestep::cli
