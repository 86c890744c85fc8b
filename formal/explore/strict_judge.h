// Checks the promises S1 to S7 of `strict`, one selection or one observation at a time. Promises: formal/properties/strict.md.
//
// The checks say in other words what the core computes, so that an error in the core shows.
#pragma once

#include <algorithm>
#include <array>

#include "core/rule/select.h"
#include "formal/explore/health.h"
#include "formal/explore/observations.h"
#include "formal/explore/properties.h"
#include "formal/explore/selection_actions.h"
#include "formal/explore/subject.h"

namespace sidestep::explore {

/// What a send remembers of each broker.
using Marks = std::array<core::Mark, kMaxBrokers>;

/// The marks of an action. `marks` and `refused` are as in SelectionAction.
constexpr Marks marks_of(std::uint32_t marks, std::uint32_t refused) {
  Marks all;
  for (std::uint32_t b = 0; b < kMaxBrokers; ++b) all[b] = {tried_at(marks, b), (refused & bit(b)) != 0};
  return all;
}

/// Whether the last attempts have the numbers 1, 2 and so on. Other numbers in the same order would give the same selections.
constexpr bool is_history(std::uint32_t marks, std::uint32_t brokers) {
  std::uint32_t numbers = 0, tried = 0;
  for (std::uint32_t b = 0; b < brokers; ++b) {
    numbers |= bit(tried_at(marks, b));
    tried += tried_at(marks, b) > 0 ? 1 : 0;
  }
  return (numbers | 1U) == bit(tried + 1) - 1;
}

/// Judges one selection from a list of fewer than 10 brokers.
class StrictJudge {
 public:
  /// `start`: the cursor before the selection.
  StrictJudge(const core::QueueList& list, const Health& health, const Marks& marks, core::Millis now, std::int32_t start)
      : list_(list), health_(health), marks_(marks), now_(now), start_(start) {
    std::uint32_t strained = 0, with_room = 0;
    for (core::BrokerId b = 0; b < kMaxBrokers; ++b) {
      if (!in_list(b)) continue;
      const bool busy = busy_left(health.items[b], now) > 0;
      strained += isolated(b) || busy ? 1 : 0;
      with_room += !busy && health_of(b) < 2 ? 1 : 0;
    }
    ignored_ = with_room == 0 ? 2 : strained > 1 ? 1 : 0;
  }

  /// S2: whether an isolation of this broker is ignored.
  bool ignores(core::BrokerId b) const { return isolated(b) && badness(b) == 0; }

  /// The promises S1 to S4 that the selection breaks.
  std::uint32_t broken_by(const core::Selection& result) const {
    const bool chose = result.kind == core::SelectionKind::queue;
    const bool only_cursor = result.overwritten == core::kNoPosition && result.evicted == core::kNoBroker;
    const bool cursor_stays = result.cursor.set && result.cursor.value == start_;
    std::uint32_t broken = unless(only_cursor && (chose || cursor_stays), kOnlyTheCursor);
    if (!chose) return broken | unless(result.kind == core::SelectionKind::none && best() == 0, kQueueExists);
    const std::uint32_t at = result.position;
    if (at >= list_.size || !(list_.data[at] == result.queue) || !candidate(at)) return broken | bit(kQueueExists);
    for (std::uint32_t other = 0; other < list_.size; ++other)
      if (candidate(other)) broken |= unless(!better(other, at), kBestBroker) | unless(!passed_over(other, at), kFewLeftAlone);
    return broken;
  }

  /// A bit for the position of each candidate to which no other is preferred, whatever the turn.
  std::uint32_t best() const {
    std::uint32_t found = 0;
    for (std::uint32_t one = 0; one < list_.size; ++one) {
      bool beaten = !candidate(one);
      for (std::uint32_t other = 0; other < list_.size; ++other) beaten = beaten || (candidate(other) && better(other, one));
      found |= beaten ? 0 : bit(one);
    }
    return found;
  }

 private:
  core::BrokerId broker(std::uint32_t position) const { return list_.data[position].broker; }
  bool in_list(core::BrokerId b) const {
    return std::any_of(list_.data, list_.data + list_.size, [b](const core::Queue& queue) { return queue.broker == b; });
  }
  bool candidate(std::uint32_t position) const { return !marks_[broker(position)].refused; }
  std::uint32_t tried(std::uint32_t position) const { return marks_[broker(position)].tried; }
  bool isolated(core::BrokerId b) const { return now_ < health_.items[b].isolated_until; }
  /// 0: available, 1: isolated but reachable, 2: unreachable.
  std::uint32_t health_of(core::BrokerId b) const { return !isolated(b) ? 0 : health_.items[b].reachable ? 1 : 2; }
  std::uint32_t turn(std::uint32_t position) const { return (position + list_.size - static_cast<std::uint32_t>(start_)) % list_.size; }

  /// S1 and S2: how bad the health counts.
  std::uint32_t badness(core::BrokerId b) const { return health_of(b) <= ignored_ ? 0 : health_of(b); }
  /// S1: whether the queue at `one` must be preferred to the queue at `other`.
  bool better(std::uint32_t one, std::uint32_t other) const {
    if (tried(one) != tried(other)) return tried(one) < tried(other);
    return badness(broker(one)) < badness(broker(other));
  }
  /// S2: whether the choice of `chosen` was unfair to the queue at `other`: an isolation was ignored without need, or was not ignored.
  bool passed_over(std::uint32_t other, std::uint32_t chosen) const {
    if (tried(other) != tried(chosen)) return false;
    if (ignored_ == 0) return isolated(broker(chosen)) && !isolated(broker(other));
    return turn(other) < turn(chosen) && badness(broker(other)) == 0;
  }

  const core::QueueList& list_;
  const Health& health_;
  const Marks marks_;
  core::Millis now_;
  std::int32_t start_;
  std::uint32_t ignored_ = 0;  ///< S2: a health up to this counts as available
};

/// S6 and S7 of an observation that is made now. After a probe, `before` is the fault item without the probe.
inline std::uint32_t judge_news(const core::FaultItem& before, const core::FaultItem& after, const Seen& seen, core::LadderView ladder) {
  using core::What;
  const core::Millis earned = observation_of(seen, kNow, ladder).d;
  const bool quota = seen.what == What::broker_error && seen.code == 215;
  if (says_nothing(seen.what) || quota || (seen.what == What::silent && earned == 0)) return unless(same_item(before, after), kNoNews);
  const bool probe = seen.source == core::Source::probe;
  const bool answered = seen.what == What::answer || seen.what == What::broker_error;
  const bool old = answered && kNow - seen.latency <= before.blamed_at;
  if (old && (earned == 0 || !before.reachable)) return unless(same_item(before, after), kExactBlame);
  const bool good = probe ? answered && !before.reachable && !before.unanswered : seen.what == What::answer && earned == 0;
  const core::Millis left = std::max(before.isolated_until - kNow, core::Millis{0});
  const core::Millis expected = earned > 0 ? std::max(left, earned) : good ? 0 : left;
  const bool lacks_answer = seen.what == What::undecodable || seen.what == What::closed_fresh || seen.what == What::silent;
  const bool remembers =
      after.blamed_at == (earned > 0 ? kNow : before.blamed_at) && after.unanswered == (probe ? before.unanswered : lacks_answer);
  return unless(remembers && std::max(after.isolated_until - kNow, core::Millis{0}) == expected, kExactBlame);
}

/// S6 and S7 of an attempt that starts now, and that waits for an answer for `limit` ms.
inline std::uint32_t judge_attempt(const core::FaultItem& before, const core::FaultItem& after, core::Millis limit) {
  core::FaultItem expected = before;
  if (!before.reachable && before.isolated_until <= kNow) {
    expected.isolated_until = kNow + limit;
    expected.reachable = true;
  }
  return unless(same_item(after, expected), kExactBlame);
}

}  // namespace sidestep::explore
