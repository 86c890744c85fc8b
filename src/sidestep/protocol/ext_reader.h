// Reads extension fields as typed values. Errors name the field. Private to this library.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "protocol/command.h"
#include "protocol/failure.h"
#include "protocol/text.h"

namespace sidestep::protocol {

class ExtReader {
 public:
  explicit ExtReader(const ExtFields& ext) : ext_(ext) {}

  std::optional<std::string> optional_text(std::string_view name) const {
    const auto found = ext_.find(name);
    return found == ext_.end() ? std::nullopt : std::optional(found->second);
  }
  const std::string& text(std::string_view name) const {
    if (const auto found = ext_.find(name); found != ext_.end()) return found->second;
    fail_missing(name);
  }
  [[noreturn]] static void fail_missing(std::string_view name) {
    fail(ErrorKind::missing, part(name), "is missing");
  }
  template <class Integer>
  Integer integer(std::string_view name) const {
    return to_number<Integer>(text(name), name);
  }
  template <class Integer>
  static Integer to_number(const std::string& digits, std::string_view name) {
    if (const auto value = to_integer<Integer>(digits)) return *value;
    if (to_integer<std::int64_t>(digits))
      fail(ErrorKind::out_of_range, part(name), digits + " is out of range");
    fail(ErrorKind::wrong_type, part(name), "must be an integer");
  }
  template <class Integer>
  Integer integer(std::string_view name, Integer absent) const {
    return ext_.contains(name) ? integer<Integer>(name) : absent;
  }
  /// As in Java, any value other than "true" means false.
  bool boolean(std::string_view name) const { return optional_text(name) == "true"; }

 private:
  static std::string part(std::string_view name) { return "extFields." + std::string(name); }
  const ExtFields& ext_;
};

}  // namespace sidestep::protocol
