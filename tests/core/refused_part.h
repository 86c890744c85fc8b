// For the tests of <sidestep/fault_strategy.h> and <sidestep/strict.h>: which argument is refused?
#pragma once

#include <gtest/gtest.h>

#include "sidestep/strategy_types.h"

namespace sidestep {

/// The part that the error of the call names.
std::string refused_part(auto call) {
  try {
    call();
  } catch (const FaultStrategyError& error) {
    return error.part();
  }
  return "no error";
}

}  // namespace sidestep

#define EXPECT_REFUSED(call, part) EXPECT_EQ(refused_part([&] { (void)(call); }), part)
