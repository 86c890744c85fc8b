#include "conform/report/markdown.h"

#include <fstream>
#include <stdexcept>

#include "protocol/json/printable.h"

namespace sidestep::conform {
namespace {

/// bytes; GitHub refuses a comment of more than 65,536 characters
constexpr std::size_t kLongestBlock = 4000;

/// A block of text between fences that are longer than any in it.
std::string fenced(const std::string& text) {
  std::string fence = "```";
  while (text.find(fence) != std::string::npos) fence += '`';
  return fence + "text\n" + text + "\n" + fence + "\n";
}

}  // namespace

std::string in_markdown(const std::string& text) {
  std::string out;
  for (const char c : in_brief(text, 300)) {
    if (std::string_view("\\`*_[]<>#|~&").find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  return out;
}

std::string foldable(const std::string& title, const std::string& text) {
  const std::string whole = printable(text);
  return "\n<details><summary>" + title + "</summary>\n\n" +
         fenced(whole.size() > kLongestBlock ? printable(whole.substr(0, kLongestBlock)) + "…"
                                             : whole) +
         "\n</details>\n";
}

void write_text(const std::string& text, const std::string& file) {
  std::ofstream out(file, std::ios::binary);
  out << text;
  if (!out.flush()) throw std::runtime_error(file + ": can't be written");
}

}  // namespace sidestep::conform
