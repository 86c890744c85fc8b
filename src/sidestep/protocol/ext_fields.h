// Checks the values of extension fields. Errors name the field. Not installed.
#pragma once

#include "sidestep/protocol/failure.h"
#include "sidestep/protocol/text.h"

namespace sidestep::protocol {

[[noreturn]] inline void fail_missing_field(std::string_view name) {
  fail(ErrorKind::missing, "extFields." + std::string(name), "is missing");
}

template <class Integer>
Integer field_to_integer(const std::string& digits, std::string_view name) {
  if (const auto value = to_integer<Integer>(digits)) return *value;
  const std::string part = "extFields." + std::string(name);
  if (to_integer<std::int64_t>(digits))
    fail(ErrorKind::out_of_range, part, digits + " is out of range");
  fail(ErrorKind::wrong_type, part, "must be an integer");
}

}  // namespace sidestep::protocol
