// Turns a client's bytes into commands, and accepts the spellings of JSON that real servers accept.
#pragma once

#include "sidestep/protocol/decoder.h"

namespace sidestep::test_cluster {

/// A real server gives a request without an id one of its own. This is ours.
inline constexpr std::int32_t kMissingOpaque = 1'999'999'999;

/// Like protocol::Decoder, but a JSON header may have unescaped separators of properties, and zero
/// bytes before and after its object.
class RequestDecoder {
 public:
  void feed(std::string_view bytes);
  protocol::Result<std::optional<protocol::Command>> next() { return decoder_.next(); }

 private:
  protocol::Decoder decoder_;
  std::string waiting_;        ///< the beginning of a frame, until its JSON header is complete
  std::size_t unchanged_ = 0;  ///< so many of the next bytes go to the decoder as they are
};

}  // namespace sidestep::test_cluster
