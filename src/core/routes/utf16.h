// Java's operations on strings. Java strings are UTF-16, but names are UTF-8 here. So sorting and
// hashing need a conversion.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace sidestep::core {

/// Converts UTF-8 to UTF-16. Ill-formed UTF-8 gives some units, never an error.
std::u16string to_utf16(std::string_view utf8);

/// Java's String.hashCode.
std::uint32_t java_hash(std::string_view utf8);

/// Whether `a` comes before `b` in the order of Java's String.compareTo, which compares UTF-16
/// units.
bool java_less(std::string_view a, std::string_view b);

}  // namespace sidestep::core
