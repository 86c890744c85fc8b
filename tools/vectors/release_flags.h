// Which flags the ports of each Java release skip.
#pragma once

#include "members.h"

namespace sidestep::testing::vectors {

/// The flags, of any file, whose cases the published jar of this release does not pass.
Names flags_skipped_by(const std::string& release);

}  // namespace sidestep::testing::vectors
