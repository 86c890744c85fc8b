#include "tools/cli/terminal.h"

#include <boost/algorithm/string/replace.hpp>
#include <csignal>
#include <iostream>

#include "sidestep/support/json/printable.h"

namespace sidestep::cli {

namespace {

constexpr std::chrono::seconds kProgressInterval{2};

volatile std::sig_atomic_t noted = 0;

extern "C" void note(int) { noted = 1; }

extern "C" void note_once(int) {
  noted = 1;
  for (const int signal : {SIGINT, SIGTERM}) std::signal(signal, SIG_DFL);
}

/// GitHub's runner obeys a line that begins with `::`, even after blanks, and `##[` anywhere. So
/// their first character becomes an escape. `text` begins a line.
std::string without_workflow_commands(std::string text) {
  boost::replace_all(text, "##[", "\\x23#[");
  std::string safe;
  bool begins_line = true;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (begins_line && text.compare(i, 2, "::") == 0)
      safe += "\\x3a";
    else
      safe += text[i];
    // Any character outside of ASCII may be a blank.
    const bool is_visible = text[i] > ' ' && text[i] <= '~';
    begins_line = text[i] == '\n' || (begins_line && !is_visible);
  }
  return safe;
}

}  // namespace

void catch_interrupts(SecondInterrupt second) {
  for (const int signal : {SIGINT, SIGTERM})
    std::signal(signal, second == SecondInterrupt::is_ignored ? note : note_once);
}

bool interrupted() { return noted != 0; }

void Progress::print(const std::function<std::string()>& words) {
  const auto now = std::chrono::steady_clock::now();
  if (now - last_ < kProgressInterval) return;
  last_ = now;
  std::cerr << words() << "\n";
}

void PrintableStream::write_through(std::size_t size) {
  const std::string text =
      without_workflow_commands(printable(std::string_view(pending_).substr(0, size)));
  pending_.erase(0, size);
  if (original_->sputn(text.data(), static_cast<std::streamsize>(text.size())) !=
      static_cast<std::streamsize>(text.size()))
    good_ = false;
}

bool PrintableStream::finish() {
  write_through(pending_.size());
  if (original_->pubsync() != 0) good_ = false;
  return good_;
}

std::streambuf::int_type PrintableStream::overflow(int_type c) {
  if (traits_type::eq_int_type(c, traits_type::eof())) return traits_type::not_eof(c);
  const char one = traits_type::to_char_type(c);
  xsputn(&one, 1);
  return c;
}

std::streamsize PrintableStream::xsputn(const char* text, std::streamsize size) {
  pending_.append(text, static_cast<std::size_t>(size));
  // A line feed is never part of a multi-byte character, so a whole line can be converted by
  // itself.
  if (const std::size_t end = pending_.rfind('\n'); end != std::string::npos)
    write_through(end + 1);
  return size;
}

int PrintableStream::sync() {
  if (original_->pubsync() != 0) good_ = false;
  return good_ ? 0 : -1;
}

}  // namespace sidestep::cli
