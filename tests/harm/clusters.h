// The clusters of a grid.
#pragma once

#include <vector>

namespace sidestep::harm {

/// Each combination of two or three of these brokers, with repetition.
template <class Broker>
std::vector<std::vector<Broker>> small_clusters(const std::vector<Broker>& brokers) {
  std::vector<std::vector<Broker>> all;
  for (auto a = brokers.begin(); a != brokers.end(); ++a) {
    for (auto b = a; b != brokers.end(); ++b) {
      all.push_back({*a, *b});
      for (auto c = b; c != brokers.end(); ++c) all.push_back({*a, *b, *c});
    }
  }
  return all;
}

}  // namespace sidestep::harm
