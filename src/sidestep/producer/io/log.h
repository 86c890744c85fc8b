// The type of Settings::log.
#pragma once

#include <functional>
#include <string>

namespace sidestep::producer {

/// Gets lines for people. May be empty.
using Log = std::function<void(const std::string& line)>;

}  // namespace sidestep::producer
