// Random choices that the bytes of a fuzzer decide.
#pragma once

#include <random>

#include "sidestep/support/input_reader.h"
#include "sidestep/support/random.h"

namespace sidestep::support {

/// Four bytes decide all choices for one event.
class ByteRandom final : public support::Random {
 public:
  explicit ByteRandom(const InputRecord& bytes) { read(bytes); }
  void read(const InputRecord& bytes) {
    engine_.seed(static_cast<std::uint64_t>(bytes.kind) << 24 |
                 static_cast<std::uint64_t>(bytes.target) << 16 |
                 static_cast<std::uint64_t>(bytes.x) << 8 | bytes.y);
    engine_.discard(1);
  }
  std::uint64_t below(std::uint64_t n) override { return (engine_() >> 32) % n; }

 private:
  std::linear_congruential_engine<std::uint64_t, 6364136223846793005U, 1442695040888963407U, 0>
      engine_;
};

}  // namespace sidestep::support
