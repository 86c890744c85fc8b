// The stages of a send. docs/producer-internals.md has the state diagram.
#pragma once

#include <cstdint>

#include "producer/result.h"
#include "producer/routes/routes.h"

namespace sidestep::producer {

class PendingSend;

/// In each stage, one class owns the send: only that class moves it forward.
enum class Stage : std::uint8_t {
  queued,     ///< SendQueue: waits for the producer's thread
  routing,    ///< Router: waits for the topic's route, or for a writable queue
  selecting,  ///< Router: waits for a blocked caller to run its selector
  waiting,    ///< Accumulator: waits for a slot in its window, or for a fuller batch
  batched,    ///< Batch: waits for the result of the batch that contains its message
  sending,    ///< Sender: its retry loop runs
  ended,      ///< has its result
};

constexpr bool is_legal_transition(Stage from, Stage to) {
  using enum Stage;
  const bool is_before_window = from == queued || from == routing || from == selecting;
  switch (to) {
    case queued: return false;
    case routing: return from == queued || from == waiting || from == batched || from == sending;
    case selecting: return from == routing;
    case waiting: return is_before_window || from == batched;
    case batched: return from == waiting;
    case sending: return is_before_window || from == waiting;
    case ended: return from != ended;
  }
  return false;
}

/// How the owner of a stage passes a send on, without knowing the next owner. Dispatcher implements
/// it. Any call may end the send and destroy it.
class StageListener {
 public:
  /// From Router: the send has its message queue, or leaves the choice to the rule.
  virtual void on_routed(PendingSend& send) = 0;
  /// From Router: a send in the stage `sending` has waited for a route or a writable queue.
  virtual void on_route_result(PendingSend& send, const QueuesResult& found) = 0;
  /// From Accumulator: the send, which may be a batch, can start its first attempt.
  virtual void on_ready(PendingSend& send) = 0;
  /// From Sender: the send waits before its next attempt.
  virtual void on_back_off(PendingSend& send) = 0;
  /// From any owner: `send.result` says how the send has ended, at the time `at`.
  virtual void finish(PendingSend& send, Millis at) = 0;
  /// From any owner but Sender: ends the send now, with an error.
  virtual void fail(PendingSend& send, SendError error) = 0;

 protected:
  ~StageListener() = default;
};

}  // namespace sidestep::producer
