// Inside this library, invalid values throw ErrorException. The public functions catch it in
// catch_as_result() and return the error. Not installed.
#pragma once

#include <exception>
#include <string>
#include <utility>

#include "sidestep/protocol/error.h"

namespace sidestep::protocol {

struct ErrorException : std::exception {
  explicit ErrorException(Error cause) : error(std::move(cause)) {}
  Error error;
};

[[noreturn]] inline void fail(ErrorKind kind, std::string part, std::string text) {
  throw ErrorException({.kind = kind, .part = std::move(part), .text = std::move(text)});
}

/// Returns the value of function(), or the error of the ErrorException that function() threw.
template <class Function>
auto catch_as_result(Function&& function) -> Result<decltype(function())> {
  try {
    return std::forward<Function>(function)();
  } catch (ErrorException& failure) {
    return std::move(failure.error);
  }
}

}  // namespace sidestep::protocol
