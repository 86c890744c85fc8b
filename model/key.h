// The queue of a sharding key, for the models of all three rules.
#pragma once

#include <cstdint>
#include <cstdlib>
#include <string>

namespace sidestep::model {

/// Java's Math.abs(key.hashCode() % size), for a key in ASCII.
inline std::size_t position_of_key(const std::string& key, std::size_t size) {
  std::int64_t hash = 0;
  for (const char c : key) hash = static_cast<std::int32_t>(31 * hash + c);
  return static_cast<std::size_t>(std::abs(hash % static_cast<std::int64_t>(size)));
}

}  // namespace sidestep::model
