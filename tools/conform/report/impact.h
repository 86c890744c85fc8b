// Ranks wrong outcomes by what they mean for the users of a client.
#pragma once

#include <string_view>

#include "../compare.h"

namespace sidestep::check {

/// The worst first.
enum class Impact { send_fails, wrong_broker, wrong_list, wrong_end, wrong_queue, wrong_state };

Impact impact_of(const Difference& difference);
std::string_view describe(Impact impact);

}  // namespace sidestep::check
