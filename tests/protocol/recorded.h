// Loads the recorded frames, which data/README.md describes.
#pragma once

#include <cstddef>
#include <optional>
#include <ostream>
#include <string>
#include <string_view>
#include <vector>

#include "sidestep/protocol/command.h"

namespace sidestep::protocol::test {

struct Recorded {
  std::string servers;  ///< their release: 4.9.7 or 5.4.0
  std::string id;
  bool request = true;
  std::string bytes;
  /// the original size, if only the frame's beginning was kept
  std::optional<std::size_t> original_size;
};
void PrintTo(const Recorded& frame, std::ostream* out);

/// All recorded frames. Throws if a file is missing or malformed.
const std::vector<Recorded>& recorded();

/// The frame with this id. Throws if there is none.
const Recorded& recorded(std::string_view servers, std::string_view id, bool request);

/// The complete requests of the Java client.
std::vector<Recorded> java_requests();

/// Decodes exactly one complete frame; throws otherwise.
Command decoded(std::string_view frame);

}  // namespace sidestep::protocol::test
