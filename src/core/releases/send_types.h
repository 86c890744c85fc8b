// The state and the actions of the send loop in the Java releases.
// Spec: spec/releases/send-loop.md (SL-10 .. SL-53).
#pragma once

#include "../common/send_events.h"

namespace sidestep::core {

enum class JavaSendPhase : std::uint8_t {
  idle,
  looking_up,
  looking_up_template,
  selecting,
  in_flight,
  done
};

constexpr std::uint32_t bit(SendEventKind kind) { return 1U << static_cast<std::uint32_t>(kind); }
/// The bits of the events that fit a phase. A send that waits for a route can't be interrupted or
/// cancelled.
constexpr std::uint32_t fitting_events(JavaSendPhase phase) {
  switch (phase) {
    case JavaSendPhase::idle: return bit(SendEventKind::begin);
    case JavaSendPhase::looking_up:
    case JavaSendPhase::looking_up_template:
      return bit(SendEventKind::looked_up) | bit(SendEventKind::timer);
    case JavaSendPhase::selecting: return bit(SendEventKind::selected);
    case JavaSendPhase::in_flight: return bit(SendEventKind::observed) | bit(SendEventKind::timer);
    default: return 0;
  }
}
/// [SL-1] Whether an event fits a phase.
constexpr bool belongs(JavaSendPhase phase, SendEventKind kind) {
  return (fitting_events(phase) & bit(kind)) != 0;
}

struct JavaSendState {
  SendRequest request;
  JavaSendPhase phase = JavaSendPhase::idle;
  Millis started = 0;          ///< when the user called send()
  std::int64_t total = 0;      ///< the number of rounds [SL-20]
  std::int32_t attempts = 0;   ///< the number of attempts made
  Queue queue;                 ///< the queue of the latest attempt
  Millis attempt_started = 0;  ///< when the latest attempt started
  Millis sent = 0;  ///< when its request was handed to the socket, or else when the attempt started
  Millis limit = 0;            ///< its longest time, in ms
  bool handed = false;         ///< whether its request was handed to the socket
  bool resent = false;         ///< whether its request was repeated over a new connection [SL-34]
  bool kept = false;           ///< [SL-36] an earlier answer had a status other than OK
  std::int32_t kept_code = 0;  ///< the status of that answer
  Ending error = Ending::client_error;  ///< how the send ends after its last round
  std::int32_t error_code = -1;         ///< the code of `error`
  bool detector = false;                ///< startDetectorEnable
  std::int64_t tries = 0;  ///< the number of rounds that are over, or of failures of an async send
  BrokerId previous = kNoBroker;  ///< the broker of the attempt before the latest one
  /// async: the first hand-over has ended, so that errors reach the callback
  bool in_callback = false;
  /// async: the broker of the first hand-over, until its update is made
  BrokerId pending_broker = kNoBroker;
  Millis pending_since = 0;    ///< when that hand-over started
  std::int32_t callbacks = 0;  ///< how often the callback was called before the end
};

/// Whether the event `looked_up` fits the send.
constexpr bool waits_for_route(const JavaSendState& state) {
  return belongs(state.phase, SendEventKind::looked_up);
}

/// An update of the fault table: one call of updateFaultItem in Java. The latency is in ms.
struct Update {
  BrokerId broker = kNoBroker;
  Millis latency = 0;
  bool isolation = false;
  bool reachable = true;
};

struct Updates {
  Update data[3];
  std::uint32_t size = 0;
  constexpr void add(const Update& update) { data[size++] = update; }
};

/// How the queue of an attempt is selected.
struct JavaSelect {
  BrokerId last = kNoBroker;  ///< the last broker
  bool reset = false;         ///< reset the counter first
  bool named = false;         ///< the user named `queue`: take it without a selection
  Queue queue;
};

/// An attempt: send the message to `queue` and wait at most `limit` ms.
struct SendAttempt {
  Queue queue;
  Millis limit = 0;
  std::int32_t number = 0;  ///< the first attempt has number 1
};

/// [SL-2] What the caller does next: it carries out the updates in their order, and then `kind`.
struct JavaSendAction {
  SendActionKind kind = SendActionKind::ignore;
  Updates updates;
  bool from_template = false;  ///< route query: look up the template topic instead of the topic
  JavaSelect select;           ///< select
  SendAttempt attempt;         ///< attempt
  Millis left = 0;             ///< wait, after a timer: the ms until the attempt times out
  SendEnd end;                 ///< finish
  std::int32_t callbacks = 1;  ///< finish: how often the callback was called
};

struct JavaSendStep {
  JavaSendState state;
  JavaSendAction action;
};

}  // namespace sidestep::core
