#pragma once

#include "my_selector.h"

inline const sidestep::testing::Checker checker(
    [](bool enabled) { return std::make_unique<MySelector>(enabled); },
    {.rule = "modern",
     .latency_table = sidestep::testing::LatencyTable{{500ms, 1s}, {2s, 8s}},
     .catches_crashes = std::getenv("CATCH_CRASHES") != nullptr});
