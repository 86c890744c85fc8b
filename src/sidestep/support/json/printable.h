// Makes text of unknown origin safe for a terminal, XML and HTML: an adapter's stderr, names in a
// case file, a server's remark.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

namespace sidestep {

/// Returns valid UTF-8 without control characters. A byte that is not UTF-8 becomes U+FFFD. A
/// control character, except line feed and tab, becomes an escape such as \x1b. U+FFFE and U+FFFF,
/// which XML does not allow, become \ufffe and \uffff. So do characters that change the direction
/// of text, such as U+202E, and the line breaks U+2028 and U+2029.
std::string printable(std::string_view text);

/// The same on one line of at most `max_bytes` bytes: a line feed becomes \x0a. Appends … if the
/// text was cut.
std::string printable_line(std::string_view text, std::size_t max_bytes = 1000);

}  // namespace sidestep
