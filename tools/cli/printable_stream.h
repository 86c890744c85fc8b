// Escapes control characters and broken UTF-8 in a standard stream, so that they do not reach the
// terminal.
#pragma once

#include <ostream>
#include <streambuf>
#include <string>

namespace sidestep::cli {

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
