// Text of any origin in Markdown.
#pragma once

#include <string>

namespace sidestep::conform {

/// On one line, so that every character shows itself.
std::string in_markdown(const std::string& text);

/// A block that a reader can open. It is cut if it is too long for a comment on a pull request.
std::string foldable(const std::string& title, const std::string& text);

/// Throws std::runtime_error if the file can't be written.
void write_text(const std::string& text, const std::string& file);

}  // namespace sidestep::conform
