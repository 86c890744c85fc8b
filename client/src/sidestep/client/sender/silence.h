// What to do about a connection whose server owes a response, as a pure function [PR-7].
//
// A silent server may be slow, and closing its connection would turn each open request into a
// duplicate. So a connection is first pinged, and counts as dead only if a new one to the same
// server works, its *successor*.
#pragma once

#include <cstdint>

#include "sidestep/client/durations.h"

namespace sidestep::client {

/// What has been done about a silence so far.
enum class SilenceStage : std::uint8_t { waiting, pinged, handed_over };

enum class SuccessorState : std::uint8_t {
  none,  ///< also if it has failed
  pending,
  working,  ///< the server has responded on it
};

struct SilenceFacts {
  Duration duration{};
  SilenceStage stage = SilenceStage::waiting;
  SuccessorState successor = SuccessorState::none;
  bool has_requests = true;        ///< senders still wait for this connection
  bool is_retransmitting = false;  ///< see Stream::is_retransmitting()
  std::int64_t upload_bytes = 0;   ///< that may still be on their way to the server
};

enum class SilenceAction : std::uint8_t {
  wait,
  ping,
  open_successor,
  hand_over,  ///< new requests use the successor, and the open ones stay
  close,
};

constexpr SilenceAction on_silence(const SilenceFacts& facts) {
  using namespace std::chrono_literals;
  constexpr Duration kPingAfter = 500ms;
  constexpr Duration kSuccessorAfter = 750ms;
  constexpr Duration kMaxSilence = 10s;
  constexpr Duration kUploadPerByte = 10us;

  if (facts.stage == SilenceStage::waiting)
    return facts.duration >= kPingAfter ? SilenceAction::ping : SilenceAction::wait;

  const bool is_too_long = facts.duration >= kMaxSilence + kUploadPerByte * facts.upload_bytes;
  if (facts.stage == SilenceStage::handed_over)
    return is_too_long || facts.is_retransmitting ? SilenceAction::close : SilenceAction::wait;

  if (is_too_long && !facts.has_requests) return SilenceAction::close;
  if (facts.successor == SuccessorState::working) return SilenceAction::hand_over;
  if (facts.successor == SuccessorState::none && facts.duration >= kSuccessorAfter)
    return SilenceAction::open_successor;
  return SilenceAction::wait;
}

}  // namespace sidestep::client
