// The brokers and the queue list of the harness `selection`. The health of each broker is computed twice: by the core, and
// from the promises.
#pragma once

#include <algorithm>

#include "core/java/select.h"
#include "core/java/selection_rows.h"
#include "core/rule/fault_table.h"
#include "core/rule/select.h"
#include "fuzz/harness.h"

namespace sidestep::fuzz {

using core::Millis;
using core::What;

/// Limits of the ladder, and the cap of an attempt, in ms.
inline constexpr Millis kSpans[] = {0, 49, 549, 550, 999, 1000, 1799, 1800, 2999, 3000, 5000, 9999, 10000, 14999, 15000, 30000, -1};
inline constexpr std::int32_t kCodes[] = {2, 14, 1, 215};
inline constexpr Millis kCap = 1000;

/// What is known of a broker, computed without the core.
struct Told {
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
  void learn(bool probe, What what, std::int32_t code, Millis sent, Millis now) {
    const bool answered = what == What::answer || what == What::broker_error;
    const bool cut_off = what >= What::connect_refused && what <= What::send_failed;
    const bool no_answer = what == What::undecodable || what == What::closed_fresh || what == What::silent;
    const Millis waited = std::max(now - sent, Millis{0}), by_time = core::duration(core::kShortLadder, waited);
    Millis earned = cut_off || no_answer ? 10000 : 0;  // [FT-11]
    if (what == What::silent && waited < kCap) earned = by_time;
    if (what == What::answer) earned = probe ? 0 : by_time;
    if (what == What::broker_error && !probe) earned = code == 2 ? 2000 : code == 14 ? 10000 : 0;
    if ((answered && sent <= blamed && (earned == 0 || !reachable)) || code == 215) return;  // [FT-15] [FT-11]
    if (answered ? probe && (reachable || unanswered) : earned == 0) return;
    if (what == What::broker_error && code == 2) busy_at = std::max(busy_at, now);
    if (earned > 0) until = std::max(until, now + earned);
    if (earned > 0) blamed = std::max(blamed, now);
    const bool good = probe ? answered : what == What::answer && earned == 0;
    if (good) until = std::min(until, now);
    reachable = answered;
    if (!probe) unanswered = no_answer;
  }
};

/// An observation that four bytes of the input describe.
struct Seen {
  core::BrokerId broker;
  What what;
  std::int32_t code;
  Millis sent;
};

struct World {
  static constexpr std::uint32_t kMost = 12;
  std::uint32_t brokers, size;
  core::FaultItem items[kMost];
  Told told[kMost];
  core::Mark marks[kMost];
  std::uint32_t attempts = 0;
  core::Queue queues[2 * kMost];
  std::uint32_t block_end[2 * kMost] = {};
  core::BrokerId ids[kMost] = {};
  core::Counter cursor;
  std::int32_t draw;
  Millis now = 1000000;

  /// One or two queues on each broker. The two are adjacent or separate.
  explicit World(const Event& e) : brokers(1 + e.kind % kMost), size(brokers * (1 + e.who % 2)), draw(e.y - 128) {
    const bool together = e.x % 2 == 0 && size > brokers;
    for (std::uint32_t p = 0; p < size; ++p) {
      queues[p] = {together ? p / 2 : p % brokers, static_cast<std::int32_t>(together ? p % 2 : p / brokers)};
      block_end[p] = together ? p / 2 * 2 + 2 : p + 1;
    }
    for (core::BrokerId b = 0; b < brokers; ++b) ids[b] = b;
  }

  core::SelectionView view() const { return {{queues, size, block_end, ids, brokers}, {items, brokers}, {}, nullptr, marks}; }
  /// The position at which a selection starts.
  std::uint32_t start() const {
    const std::int64_t value = cursor.set ? cursor.value : draw;
    return static_cast<std::uint32_t>((value % size + size) % size);
  }
  /// The newest Java client keeps S3, too. It also avoids isolated brokers as long as its index does not wrap.
  void select_as_java(const Event& e) const {
    static constexpr core::SelectionChoices kNewest = core::selection_row::r5_2_0();
    core::SelectionRequest request;
    request.now = planted == 2 ? core::kTimeEnd - 1 : now;
    request.cursor.set = true;
    request.cursor.value = e.x;
    request.last = e.who % brokers;
    core::NoTrace trace;
    const core::Selection s = core::select_java(view(), request, kNewest, trace);
    require(s.kind == core::SelectionKind::queue && std::count(queues, queues + size, s.queue) == 1,
            "S3: Java chooses no queue of the list");
    for (core::BrokerId b = 0; b < brokers; ++b)
      if (b != request.last && told[b].reachable && told[b].health(now) == 0)
        require(s.queue.broker != request.last && told[s.queue.broker].health(now) == 0, "Java chooses the last or an isolated broker");
  }
  void swap_reachable() {
    for (core::FaultItem& item : items) item.reachable = !item.reachable;
  }

  Seen seen(const Event& e) const {
    const auto what = static_cast<What>(e.x % (static_cast<unsigned>(What::handed_off) + 1U));
    return {e.who % brokers, what, what == What::broker_error ? kCodes[e.y / 16 % 4] : 0, now - kSpans[e.y % 16]};
  }
  /// Fault 1: a late answer counts as if its request had just been sent, and so ends an isolation.
  void observe(const Event& e, core::Source source) {
    const auto [b, what, code, sent] = seen(e);
    core::StrictObservation o = core::observe_strict(source, what, code, sent, now, kCap, core::kShortLadder);
    if (planted == 1 && o.answered) o.sent = now;
    items[b] = core::update_strict(items[b], o);
    told[b].learn(source == core::Source::probe, what, code, sent, now);
    require(items[b].isolated_until == told[b].until && items[b].blamed_at == told[b].blamed,
            "S6: a blame does not count for its duration");
    require(items[b].reachable == told[b].reachable && items[b].unanswered == told[b].unanswered, "S7: another event changed the health");
  }
  /// Starts an attempt. Its mode, its limit and the isolation of an error depend on the input. Fault 4: there are no trials.
  void note_attempt(core::BrokerId b, const Event& e) {
    const core::Mode mode = (e.y & 1U) != 0 ? core::Mode::oneway : core::Mode::sync;
    const Millis limit = 10 + 200 * (e.y / 2), error = (e.x & 8U) != 0 ? 0 : 10000;
    marks[b].tried = ++attempts;
    if (planted != 4) items[b] = core::note_attempt(items[b], mode, now, limit, error);
    if (mode != core::Mode::oneway) told[b].note_attempt(now, limit, error);
    require(items[b].isolated_until == told[b].until && items[b].reachable == told[b].reachable,
            "S6: an attempt is a trial, or should be one");
  }
  /// Lets a span pass, or goes to the end of an isolation or to 1 ms before it.
  void pass_time(const Event& e) {
    const Millis end = told[e.who % brokers].until;
    now = e.x % 2 == 0 && end > now ? end - e.y % 2 : now + kSpans[e.y % 16];
  }
  /// A new send has made no attempt. The cursor may have any value, because the list of a topic can become shorter.
  void begin_send(const Event& e) {
    std::fill_n(marks, brokers, core::Mark{});
    attempts = 0;
    if (e.x % 4 == 0) cursor = {e.y - 64, true};
  }
};

}  // namespace sidestep::fuzz
