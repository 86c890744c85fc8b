// Renders the Markdown of the built-in pages for a terminal.
#pragma once

#include <string>

namespace sidestep::cli {

/// Removes the markup of code spans, links and emphasis from one line.
std::string without_markup(const std::string& line);

/// Removes all markup and wraps long lines. Code blocks are indented but not wrapped.
std::string plain_text(const std::string& markdown);

}  // namespace sidestep::cli
