// Measures the largest single allocation. Replaces operator new of the whole program.
#pragma once

#include <cstddef>

namespace sidestep::protocol::test {

/// The largest allocation by this thread since the object was created.
class LargestAllocation {
 public:
  LargestAllocation();
  std::size_t bytes() const;
};

}  // namespace sidestep::protocol::test
