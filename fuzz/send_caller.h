// The caller of the send loop in the harness `send`, and what the bytes of an input make it do.
#pragma once

#include <algorithm>
#include <vector>

#include "core/rule/codes.h"
#include "core/rule/send.h"
#include "fuzz/harness.h"

namespace sidestep::fuzz {

using namespace core;

/// Two codes that end a send, and those that lead to another attempt.
inline constexpr std::int32_t kErrors[] = {kMessageIllegal, kSystemError,      kSystemBusy, kServiceNotAvailable, kNoPermission,
                                           kTopicNotExist,  kInvalidParameter, kNoBuyerId,  kNotInCurrentUnit,    kFlowControl,
                                           kGoAway,         kGoAway,           5,           kSystemBusy,          kServiceNotAvailable,
                                           kSystemError};
inline constexpr std::int32_t kStatuses[] = {kSuccess, kFlushDiskTimeout, kSlaveNotAvailable, kFlushSlaveTimeout};

/// Makes one send after the other, with one fault table.
struct Caller {
  static constexpr std::uint32_t kBrokers = 4;
  FaultItem items[kBrokers];
  SendRequest request;
  SendState send;
  std::vector<AttemptState> attempts;
  Millis now = 1000000, started = now;
  Millis acted_at = now, timer_at = now;  ///< the time of the latest action, and the end of its limit

  Millis left() const { return request.timeout - (now - started); }

  SendEvent begin(const InputRecord& record) {
    request = {};
    send = {};
    attempts.clear();
    started = now;
    request.mode = static_cast<Mode>(record.kind % 3);
    request.explicit_queue = record.kind / 3 % 4 == 1;
    request.queue = {1, 7};
    request.retry_not_ok = record.kind / 12 % 2 == 1;
    request.cached = static_cast<Cached>(2 - record.kind / 24 % 3);
    if (record.kind >= 250) request.service = ServiceState::shut_down;
    if (record.kind >= 240 && record.kind < 250) request.verdict = {false, FaultKind::body_empty, kMessageIllegal};
    request.timeout = record.target == 255 ? -5 : record.target % 4 == 0 ? 3000 : record.target * 10;
    request.retries = record.x % 8 - 1;
    request.cap = record.y % 2 == 0 ? -1 : record.y * 4;
    return send_begin(request);
  }

  /// Lets time pass, then does what fits the phase: an observation, the end of a look-up, or a timer.
  SendEvent event_of(const InputRecord& record) {
    const Millis spans[] = {0, 1, 50, timer_at - now, timer_at - now - 1, left() - 10, left() - 9, 300};
    now += std::max(spans[record.y % 8], Millis{0});
    if (record.kind % 8 == 0) return send_timer();
    if (waits_for_route(send) && record.kind % 8 > 3) {
      if (record.x % 8 < 3) return send_looked_up(record.x % 8 < 2);
      return record.x % 8 == 3 ? send_lookup_fault(FaultKind::bad_route) : send_lookup_failed(static_cast<LookupFailure>(record.x / 8 % 5));
    }
    const auto what = static_cast<What>(record.x % (static_cast<unsigned>(What::handed_off) + 1U));
    const std::int32_t code = what == What::broker_error ? kErrors[record.y / 8 % 16]
                              : what == What::answer     ? kStatuses[record.y / 8 % 4]
                                                         : 0;
    return send_observed(record.kind % 8 == 1 ? What::handed_off : what, code, record.kind / 64);
  }

  /// Any broker without an open attempt, or none.
  SendEvent select(const InputRecord& record) const {
    for (std::uint32_t step = 0; step < kBrokers && record.target < 240; ++step) {
      const Queue queue{(record.target + step) % kBrokers, record.target / 64};
      std::int32_t tried = 0;
      for (std::size_t i = 0; i < attempts.size(); ++i)
        if (attempts[i].queue.broker == queue.broker) tried = static_cast<std::int32_t>(i + 1);
      if (tried == 0 || !attempts[static_cast<std::size_t>(tried - 1)].open) return send_selected(queue, tried);
    }
    return send_none_selected();
  }

  /// Fault 1: the time of a look-up between two attempts does not count towards the timeout. Fault 2: an error hides that a broker has
  /// stored the message. Fault 3: a broker's error counts as "stored". Fault 4: the last attempt is given up at its limit.
  SendAction step(SendEvent event) {
    if (planted == 1 && send.phase == SendPhase::refreshing) send.started += now - acted_at;
    if (planted == 2 && event.what == What::broker_error) send.unsafe_status = kSuccess;
    if (planted == 4 && event.kind == SendEventKind::timer && now >= timer_at && send.open > 0 && send.attempts_left == 0)
      event = send_observed(What::silent, 0);
    FaultTable table{items};
    attempts.emplace_back();
    SendAction action = StrictSend{send, attempts.data(), table, now}.step(event);
    attempts.resize(static_cast<std::size_t>(send.attempts));
    acted_at = now;
    if (action.limit > 0) timer_at = now + action.limit;
    if (planted == 3 && action.end.ending == Ending::broker_error) action.end.ending = Ending::answered;
    return action;
  }
};

}  // namespace sidestep::fuzz
