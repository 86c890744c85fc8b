// The caller of the send loop in the harness `send`. It also keeps what the promises are about, computed without the core.
#pragma once

#include <algorithm>

#include "core/rule/codes.h"
#include "core/rule/send.h"
#include "fuzz/harness.h"

namespace sidestep::fuzz {

using namespace core;

inline constexpr std::int32_t kNotStored = -1;
/// Two codes that end a send, and those that lead to another attempt.
inline constexpr std::int32_t kErrors[] = {kMessageIllegal, kSystemError,      kSystemBusy, kServiceNotAvailable, kNoPermission,
                                           kTopicNotExist,  kInvalidParameter, kNoBuyerId,  kNotInCurrentUnit,    kFlowControl,
                                           kGoAway,         kGoAway,           5,           kSystemBusy,          kServiceNotAvailable,
                                           kSystemError};
inline constexpr std::int32_t kStatuses[] = {kSuccess, kFlushDiskTimeout, kSlaveNotAvailable, kFlushSlaveTimeout};

struct Caller {
  static constexpr std::uint32_t kBrokers = 4;
  SendRequest request;
  SendState send;
  SendEvent cause;  ///< the latest event that is no selection
  SendPhase cause_phase = SendPhase::idle;
  Millis now = 1000000, started = now;
  std::int32_t attempts = 0, status = kNotStored;  ///< the latest store status
  std::int64_t arrived = 0;                        ///< how many attempts may have reached a broker
  Queue expected_queue;                            ///< where the next attempt must go
  std::uint32_t tried[kBrokers] = {};
  Millis attempt_end = 0;  ///< the end of its limit
  bool handed = false;     ///< the message of this attempt was handed to the socket
  bool resends = false;    ///< this attempt repeats the last one over a new connection [ST-33]
  bool no_candidate = false;

  Millis left() const { return request.timeout - (now - started); }
  std::int64_t allowed() const { return request.mode == Mode::oneway || request.retries < 0 ? 1 : std::int64_t{1} + request.retries; }

  SendEvent begin(const InputRecord& record) {
    request.mode = static_cast<Mode>(record.kind % 3);
    request.explicit_queue = record.kind / 3 % 4 == 1;
    request.queue = expected_queue = {1, 7};
    request.retry_not_ok = record.kind / 12 % 2 == 1;
    request.cached = static_cast<Cached>(2 - record.kind / 24 % 3);
    if (record.kind >= 250) request.service = ServiceState::shut_down;
    if (record.kind >= 240 && record.kind < 250) request.verdict = {false, FaultKind::body_empty, kMessageIllegal};
    request.timeout = record.target == 255 ? -5 : record.target % 4 == 0 ? 3000 : record.target * 10;
    request.retries = record.x % 8 - 1;
    request.cap = record.y % 2 == 0 ? -1 : record.y * 4;
    return send_begin(now, request);
  }

  /// Lets time pass, then does what fits the phase: an observation, the end of a look-up, or a timer.
  SendEvent event_of(const InputRecord& record) {
    const Millis spans[] = {0, 1, 50, next_end() - now, next_end() - now - 1, left() - 10, left() - 9, 300};
    now += std::max(spans[record.y % 8], Millis{0});
    if (record.kind % 8 == 0) return send_timer(now);
    const bool looks_up = send.phase != SendPhase::in_flight && send.phase != SendPhase::pausing;
    if (looks_up && record.kind % 8 > 1) {
      if (record.x % 8 < 3) return send_looked_up(now, record.x % 8 < 2);
      return record.x % 8 == 3 ? send_lookup_fault(now, FaultKind::bad_route)
                               : send_lookup_failed(now, static_cast<LookupFailure>(record.x / 8 % 5));
    }
    const auto what = static_cast<What>(record.x % (static_cast<unsigned>(What::handed_off) + 1U));
    const std::int32_t code = what == What::broker_error ? kErrors[record.y / 8 % 16]
                              : what == What::answer     ? kStatuses[record.y / 8 % 4]
                                                         : 0;
    return send_observed(now, record.kind % 8 == 1 ? What::handed_off : what, code);
  }

  /// The moment at which a timer must do something: the end of the attempt, pause or look-up, or of the whole send.
  Millis next_end() const {
    const Millis end = started + std::max(request.timeout, Millis{0}), limit = send.attempt_started + send.limit;
    return limit > now && limit < end ? limit : std::max(end, now);
  }

  /// Fault 1: the time of a look-up between two attempts does not count towards the timeout. Fault 2: an error hides that a broker has
  /// stored the message. Fault 3: a broker's error counts as "stored".
  SendAction step(const SendEvent& event) {
    if (planted == 1 && send.phase == SendPhase::refreshing) send.started += now - send.attempt_started;
    if (planted == 2 && event.kind == SendEventKind::observed && event.what == What::broker_error) send.kept = false;
    SendStep next = StrictSend{send, kShortLadder, now, {}}.step(event);
    send = next.state;
    if (planted == 3 && next.action.end.ending == Ending::broker_error) next.action.end.ending = Ending::answered;
    return next.action;
  }

  SendEvent select(const InputRecord& record) {
    no_candidate = record.target >= 240;
    if (no_candidate) return send_none_selected(now);
    expected_queue = {record.target % kBrokers, record.target / 64};
    return send_selected(now, expected_queue, tried[expected_queue.broker]);
  }

  void mark(const SendAttempt& attempt) {
    attempts = attempt.number;
    attempt_end = now + attempt.limit;
    handed = false;
    if (attempt.queue.broker < kBrokers) tried[attempt.queue.broker] = static_cast<std::uint32_t>(attempt.number);
  }

  /// Notes what an event says about the attempt in flight, before the core gets the event.
  void note(const SendEvent& event) {
    cause = event;
    cause_phase = send.phase;
    no_candidate = false;
    if (send.phase != SendPhase::in_flight) return;
    const bool silent = is_due() || event.what == What::silent;
    if (event.kind == SendEventKind::timer ? !is_due() : event.what == What::handed_off) {
      handed = handed || event.kind == SendEventKind::observed;
      return;
    }
    const bool unreached = (event.what >= What::connect_refused && event.what <= What::name_not_resolved) ||
                           event.what == What::no_address || event.what == What::no_time;
    // [ST-33]
    resends = event.kind == SendEventKind::observed && event.what == What::broker_error && event.code == kGoAway && !resends &&
              attempt_end - now >= 10;
    if (!resends) arrived += silent ? (handed ? 1 : 0) : unreached ? 0 : 1;
    if (event.kind == SendEventKind::observed && event.what == What::answer) status = event.code;
  }

  /// Whether the limit of the attempt in flight has passed, and a timer says so.
  bool is_due() const { return cause.kind == SendEventKind::timer && cause_phase == SendPhase::in_flight && now >= attempt_end; }

  /// S8: whether the latest event ends the send although it has time and attempts left.
  bool is_final() const {
    const SendEvent& event = cause;
    const bool unknown = event.lookup == LookupResult::failed && event.failure == LookupFailure::unknown_topic;
    if (event.kind == SendEventKind::begin) return request.service != ServiceState::running || !request.verdict.ok;
    if (event.kind == SendEventKind::looked_up)
      return attempts == 0 && event.lookup != LookupResult::queues && !(unknown && cause_phase == SendPhase::looking_up);
    if (event.kind != SendEventKind::observed) return false;
    if (event.what == What::interrupted || event.what == What::cancelled) return true;
    if (event.what == What::answer) return event.code == kSuccess || !request.retry_not_ok;
    if (event.what == What::broker_error)
      return event.code == kMessageIllegal || event.code == 5 ||
             (request.explicit_queue && (event.code == kNoBuyerId || event.code == kNotInCurrentUnit));
    return event.what == What::bad_argument || event.what == What::flow_control;
  }
};

}  // namespace sidestep::fuzz
