// Lets RapidCheck drive the generators that the fuzzers use.
#pragma once

#include <rapidcheck.h>

#include "sidestep/support/random.h"

namespace sidestep::proptests {

/// Use it inside a property or a command's constructor. RapidCheck shrinks a sequence by removing
/// commands, and leaves these choices as they are.
class RapidRandom final : public support::Random {
 public:
  std::uint64_t below(std::uint64_t n) override { return source_.next() % n; }

 private:
  rc::Random source_{
      *rc::gen::noShrink(rc::gen::resize(rc::kNominalSize, rc::gen::arbitrary<std::uint64_t>()))};
};

}  // namespace sidestep::proptests
