// Java's operations on strings. Java strings are sequences of UTF-16 units, and this decides how
// names are sorted, hashed and counted.
#pragma once

#include <cstdint>
#include <string>

namespace sidestep::model {

/// The UTF-16 units of a UTF-8 text.
std::u16string utf16(const std::string& text);

/// Java's String.hashCode.
std::int32_t java_hash(const std::string& text);

/// Whether `a` comes before `b` in the order of Java's String.compareTo.
bool java_less(const std::string& a, const std::string& b);

}  // namespace sidestep::model
