// Reads the members of a test vector.
#pragma once

#include <boost/json.hpp>
#include <set>
#include <string>

namespace sidestep::testing::vectors {

namespace json = boost::json;

/// The flags or the requirements of a case.
using Names = std::set<std::string>;

template <class T>
T member(const json::value& object, const char* name) {
  return json::value_to<T>(object.at(name));
}

/// A member that is null counts as absent.
template <class T>
T member_or(const json::value& object, const char* name, T absent) {
  const json::value* found = object.as_object().if_contains(name);
  return found != nullptr && !found->is_null() ? json::value_to<T>(*found) : absent;
}

}  // namespace sidestep::testing::vectors
