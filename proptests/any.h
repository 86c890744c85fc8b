// Random values inside a property of RapidCheck. They do not grow with the size of the test.
#pragma once

#include <rapidcheck.h>

#include <cstdint>
#include <initializer_list>

namespace sidestep::proptests {

template <class T>
T any_below(T end) {
  return *rc::gen::resize(rc::kNominalSize, rc::gen::inRange<T>(0, end));
}
inline bool any_bool() { return any_below(2) == 1; }
template <class T>
T any_of(std::initializer_list<T> values) {
  return std::data(values)[any_below(values.size())];
}

/// A value of a Java counter, shortly before or after 0 or the overflow.
inline std::int32_t any_counter() {
  return static_cast<std::int32_t>(any_of({0U, 1U << 31U}) + any_below(24U) - 12U);
}

}  // namespace sidestep::proptests
