// The state and the actions of the send loop in the Java releases. Spec: spec/send-loop.md (SL-10 .. SL-53).
#pragma once

#include "../rule/send_types.h"

namespace sidestep::core {

/// The state of a send. `total` is the number of rounds [SL-20]; `cap` is not used.
struct JavaSendState : SendState {
  bool detector = false;                 ///< startDetectorEnable
  std::int64_t tries = 0;                ///< the number of rounds that are over, or of failures of an async send
  BrokerId previous = kNoBroker;         ///< the broker of the attempt before the latest one
  bool in_callback = false;              ///< async: the first hand-over has ended, so that errors reach the callback
  BrokerId unbooked_broker = kNoBroker;  ///< async: the broker of the first hand-over, until that is booked
  Millis unbooked_since = 0;             ///< when that hand-over started
  std::int32_t callbacks = 0;            ///< how often the callback was called before the end
};

/// An update of the fault table: one call of updateFaultItem in Java. The latency is in ms.
struct Booking {
  BrokerId broker = kNoBroker;
  Millis latency = 0;
  bool isolation = false;
  bool reachable = true;
};

struct Bookings {
  Booking data[3];
  std::uint32_t size = 0;
  constexpr void add(const Booking& booking) { data[size++] = booking; }
};

/// How the queue of an attempt is selected.
struct JavaSelect {
  BrokerId last = kNoBroker;  ///< the last broker
  bool reset = false;         ///< reset the counter first
  bool named = false;         ///< the user named `queue`: take it without a selection
  Queue queue;
};

/// [SL-2] What the caller does next: it carries out the bookings in their order, and then `kind`.
struct JavaSendAction {
  SendActionKind kind = SendActionKind::ignore;
  Bookings bookings;
  bool from_template = false;  ///< lookup: look up the template topic instead of the topic
  JavaSelect select;           ///< select
  SendAttempt attempt;         ///< attempt
  SendEnd end;                 ///< finish
  std::int32_t callbacks = 1;  ///< finish: how often the callback was called
};

struct JavaSendStep {
  JavaSendState state;
  JavaSendAction action;
};

}  // namespace sidestep::core
