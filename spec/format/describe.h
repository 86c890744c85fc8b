// Describes events and outcomes in words.
#pragma once

#include <string>

#include "core/event.h"

namespace sidestep::spec {

std::string describe(const core::QueueName& queue);
std::string describe(const core::Event& event);
std::string describe(const core::Outcome& outcome);
std::string describe(const core::Settings& settings);

/// What differs between two states, one line for each difference.
std::string describe_change(const core::Snapshot& before, const core::Snapshot& after);

}  // namespace sidestep::spec
