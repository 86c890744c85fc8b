// The brokers and the queue list of the harness `selection`. The health of each broker is computed twice: by the core, and
// from the promises.
#pragma once

#include <algorithm>

#include "core/java/select.h"
#include "core/java/selection_rows.h"
#include "core/rule/codes.h"
#include "core/rule/fault_table.h"
#include "core/rule/select.h"
#include "fuzz/harness.h"

namespace sidestep::fuzz {

using core::Millis;
using core::What;

/// Limits of the ladder, and the cap of an attempt, in ms.
inline constexpr Millis kDurations[] = {0, 49, 549, 550, 999, 1000, 1799, 1800, 2999, 3000, 5000, 9999, 10000, 14999, 15000, 30000, -1};
inline constexpr std::int32_t kCodes[] = {core::kSystemBusy, core::kServiceNotAvailable, core::kSystemError, core::kFlowControl};
inline constexpr Millis kCap = 1000;

/// What is known of a broker, computed without the core.
struct ExpectedHealth {
  Millis until = core::kNever, blamed = core::kNever, busy_at = core::kNever;
  bool reachable = true, unanswered = false;

  /// 0: available, 1: isolated but reachable, 2: unreachable.
  std::uint32_t health(Millis now) const { return now >= until ? 0 : reachable ? 1 : 2; }
  bool busy(Millis now) const { return busy_at != core::kNever && now - busy_at < 10000; }  // [SE-36]

  /// S6: the first message after the isolation of an unreachable broker is a trial [FT-28].
  void note_attempt(Millis now, Millis limit, Millis error) {
    if (reachable || now < until || error == 0) return;
    until = now + std::min(limit, error);
    reachable = true;
  }
  /// S6 and S7: what an observation changes.
  void apply_observation(bool probe, What what, std::int32_t code, Millis sent, Millis now) {
    const bool answered = what == What::answer || what == What::broker_error;
    const bool not_connected = what >= What::connect_refused && what <= What::send_failed;
    const bool no_answer = what == What::undecodable || what == What::closed_fresh || what == What::silent;
    const Millis waited = std::max(now - sent, Millis{0}), by_time = core::duration(core::kShortLadder, waited);
    Millis isolation = not_connected || no_answer ? 10000 : 0;  // [ST-2]
    if (what == What::silent && waited < kCap) isolation = by_time;
    if (what == What::answer) isolation = probe ? 0 : by_time;
    if (what == What::broker_error && !probe) isolation = code == core::kSystemBusy ? 2000 : code == core::kServiceNotAvailable ? 10000 : 0;
    if ((answered && sent <= blamed && (isolation == 0 || !reachable)) || code == core::kFlowControl) return;  // [FT-15] [ST-2]
    if (answered ? probe && (reachable || unanswered) : isolation == 0) return;
    if (what == What::broker_error && code == core::kSystemBusy) busy_at = std::max(busy_at, now);
    if (isolation > 0) until = std::max(until, now + isolation);
    if (isolation > 0) blamed = std::max(blamed, now);
    const bool good = probe ? answered : what == What::answer && isolation == 0;
    if (good) until = std::min(until, now);
    reachable = answered;
    if (!probe) unanswered = no_answer;
  }
};

/// An observation that four bytes of the input describe.
struct InputObservation {
  core::BrokerId broker;
  What what;
  std::int32_t code;
  Millis sent;
};

struct SelectionState {
  static constexpr std::uint32_t kMaxBrokers = 12;
  std::uint32_t brokers, size;
  core::FaultItem items[kMaxBrokers];
  ExpectedHealth expected[kMaxBrokers];
  core::Mark marks[kMaxBrokers];
  std::uint32_t attempts = 0;
  core::Queue queues[2 * kMaxBrokers];
  std::uint32_t block_end[2 * kMaxBrokers] = {};
  core::BrokerId ids[kMaxBrokers] = {};
  core::Counter cursor;
  std::int32_t draw;
  Millis now = 1000000;

  /// One or two queues on each broker. The two are adjacent or separate.
  explicit SelectionState(const InputRecord& record)
      : brokers(1 + record.kind % kMaxBrokers), size(brokers * (1 + record.target % 2)), draw(record.y - 128) {
    const bool together = record.x % 2 == 0 && size > brokers;
    for (std::uint32_t p = 0; p < size; ++p) {
      queues[p] = {together ? p / 2 : p % brokers, static_cast<std::int32_t>(together ? p % 2 : p / brokers)};
      block_end[p] = together ? p / 2 * 2 + 2 : p + 1;
    }
    for (core::BrokerId b = 0; b < brokers; ++b) ids[b] = b;
  }

  core::SelectionView view() const { return {{queues, size, block_end, ids, brokers}, {items, brokers}, marks}; }
  /// The position at which a selection starts.
  std::uint32_t start() const {
    const std::int64_t value = cursor.set ? cursor.value : draw;
    return static_cast<std::uint32_t>((value % size + size) % size);
  }
  /// The newest Java client keeps S3, too. It also avoids isolated brokers as long as its index does not wrap.
  void select_as_java(const InputRecord& record) const {
    static constexpr core::SelectionChoices kNewest = core::selection_row::r5_2_0();
    core::JavaFaultItem java_items[kMaxBrokers];
    for (core::BrokerId b = 0; b < brokers; ++b)
      java_items[b] = {.isolated_until = items[b].isolated_until, .reachable = items[b].reachable};
    core::JavaSelectionRequest request;
    request.now = planted == 2 ? core::kTimeEnd - 1 : now;
    request.cursor.set = true;
    request.cursor.value = record.x;
    request.last = record.target % brokers;
    core::NoTrace trace;
    const core::JavaSelectionResult selection =
        core::select_java({{queues, size}, {java_items, brokers}, {}, nullptr}, request, kNewest, trace);
    require(selection.fault == core::JavaFault::none && std::count(queues, queues + size, selection.queue) == 1,
            "S3: Java chooses no queue of the list");
    for (core::BrokerId b = 0; b < brokers; ++b)
      if (b != request.last && expected[b].reachable && expected[b].health(now) == 0)
        require(selection.queue.broker != request.last && expected[selection.queue.broker].health(now) == 0,
                "Java chooses the last or an isolated broker");
  }
  void swap_reachable() {
    for (core::FaultItem& item : items) item.reachable = !item.reachable;
  }

  InputObservation observation_of(const InputRecord& record) const {
    const auto what = static_cast<What>(record.x % (static_cast<unsigned>(What::handed_off) + 1U));
    return {record.target % brokers, what, what == What::broker_error ? kCodes[record.y / 16 % 4] : 0, now - kDurations[record.y % 16]};
  }
  /// Fault 1: a late answer counts as if its request had just been sent, and so ends an isolation.
  void observe(const InputRecord& record, core::Source source) {
    const auto [b, what, code, sent] = observation_of(record);
    core::StrictObservation observation = core::observe_strict(source, what, code, sent, now, kCap, core::kShortLadder);
    if (planted == 1 && observation.answered) observation.sent = now;
    items[b] = core::update_strict(items[b], observation);
    expected[b].apply_observation(source == core::Source::probe, what, code, sent, now);
    require(items[b].isolated_until == expected[b].until && items[b].blamed_at == expected[b].blamed,
            "S6: a blame does not count for its duration");
    require(items[b].reachable == expected[b].reachable && items[b].unanswered == expected[b].unanswered,
            "S7: another event changed the health");
  }
  /// Starts an attempt. Its mode, its limit and the isolation of an error depend on the input. Fault 4: there are no trials.
  void note_attempt(core::BrokerId b, const InputRecord& record) {
    const core::Mode mode = (record.y & 1U) != 0 ? core::Mode::oneway : core::Mode::sync;
    const Millis limit = 10 + 200 * (record.y / 2), error = (record.x & 8U) != 0 ? 0 : 10000;
    marks[b].tried = ++attempts;
    if (planted != 4) items[b] = core::note_attempt(items[b], mode, now, limit, error);
    if (mode != core::Mode::oneway) expected[b].note_attempt(now, limit, error);
    require(items[b].isolated_until == expected[b].until && items[b].reachable == expected[b].reachable,
            "S6: an attempt is a trial, or should be one");
  }
  /// Lets a span pass, or goes to the end of an isolation or to 1 ms before it.
  void pass_time(const InputRecord& record) {
    const Millis end = expected[record.target % brokers].until;
    now = record.x % 2 == 0 && end > now ? end - record.y % 2 : now + kDurations[record.y % 16];
  }
  /// A new send has made no attempt. The cursor may have any value, because the list of a topic can become shorter.
  void begin_send(const InputRecord& record) {
    std::fill_n(marks, brokers, core::Mark{});
    attempts = 0;
    if (record.x % 4 == 0) cursor = {record.y - 64, true};
  }
};

}  // namespace sidestep::fuzz
