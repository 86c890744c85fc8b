// Ranks wrong outcomes by what they mean for the users of a client.
#pragma once

#include <string_view>

#include "conform/compare.h"

namespace sidestep::conform {

/// The worst first.
enum class Impact { send_fails, wrong_broker, wrong_list, wrong_end, wrong_queue, wrong_state };

Impact impact_of(const Difference& difference);
std::string_view describe(Impact impact);

}  // namespace sidestep::conform
