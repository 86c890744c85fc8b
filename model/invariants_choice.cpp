// Invariants of the choice of a queue in `strict`: the promises S1, S2, S3 and S5 (formal/properties/strict.md).
#include <algorithm>
#include <set>
#include <utility>

#include "model/invariants_step.h"
#include "model/ladders.h"

namespace sidestep::model {

using namespace core;

struct Invariants::Choice {
  const Snapshot& health;                    ///< the state whose fault items count
  const std::vector<QueueName>& queues;      ///< the queue list
  std::optional<std::int32_t> cursor;        ///< before the choice
  std::optional<std::int32_t> cursor_after;  ///< after it
  const std::vector<std::string>& tried;     ///< the brokers of the attempts, in order
  const std::vector<std::string>& refused;
  std::optional<QueueName> chosen;
};

namespace {

std::optional<std::int32_t> cursor_of(const TopicState& topic) {
  const auto cursor = topic.cursors.find(0);
  return cursor == topic.cursors.end() ? std::nullopt : std::optional(cursor->second);
}

bool isolated(const Snapshot& state, const std::string& broker) {
  return state.items.contains(broker) && !state.items.at(broker).available;
}

/// How bad the health of a broker is: 0 available, 1 isolated but reachable, 2 unreachable.
int health_level(const Snapshot& state, const std::string& broker) {
  if (!isolated(state, broker)) return 0;
  return state.items.at(broker).reachable ? 1 : 2;
}

/// The number of the last attempt at the broker, and how bad its health is. The smallest is the best [S1]. `ignored`: a health up to this
/// counts as available.
std::pair<std::size_t, int> rank(const Snapshot& state, const std::vector<std::string>& tried, const std::string& broker, int ignored) {
  const auto last = std::find(tried.rbegin(), tried.rend(), broker);
  const int level = health_level(state, broker);
  return {static_cast<std::size_t>(tried.rend() - last), level <= ignored ? 0 : level};
}

}  // namespace

/// Snapshots don't show which brokers are busy, and `busy_` may name too many. So only bounds of the number of strained brokers are known.
bool Invariants::is_best(const Choice& choice, const QueueName& chosen) const {
  std::set<std::string> brokers;
  for (const QueueName& queue : choice.queues) brokers.insert(queue.broker);
  const auto is_isolated = [&](const std::string& broker) { return isolated(choice.health, broker); };
  const auto may_be_busy = [&](const std::string& broker) { return busy_.contains(broker) && now_ - busy_.at(broker) < kBusyWindow; };
  const auto may_be_strained = [&](const std::string& broker) { return is_isolated(broker) || may_be_busy(broker); };
  const bool may_lack_room = std::all_of(brokers.begin(), brokers.end(), [&](const std::string& broker) {
    return may_be_busy(broker) || health_level(choice.health, broker) == 2;
  });
  const auto min_strained = std::count_if(brokers.begin(), brokers.end(), is_isolated);
  const auto max_strained = std::count_if(brokers.begin(), brokers.end(), may_be_strained);
  const auto allowed = std::max<std::ptrdiff_t>(1, brokers.size() < 10 ? 1 : std::ssize(brokers) / 5);

  const auto is_first = [&](int ignored) {
    const auto chosen_rank = rank(choice.health, choice.tried, chosen.broker, ignored);
    return std::all_of(brokers.begin(), brokers.end(), [&](const std::string& broker) {
      return contains(choice.refused, broker) || chosen_rank <= rank(choice.health, choice.tried, broker, ignored);
    });
  };
  return (min_strained <= allowed && is_first(0)) || (max_strained > allowed && is_first(1)) || (may_lack_room && is_first(2));
}

void Invariants::check_choice(CheckedStep& step, const Choice& choice) const {
  const bool in_list = !choice.chosen || std::find(choice.queues.begin(), choice.queues.end(), *choice.chosen) != choice.queues.end();
  step.expect(in_list, "the chosen queue is in the list [S3]");
  const bool hides_brokers =
      std::any_of(choice.queues.begin(), choice.queues.end(), [](const QueueName& q) { return is_mock(q.broker); }) ||
      std::any_of(choice.tried.begin(), choice.tried.end(), is_mock);
  if (hides_brokers) return;
  const auto refused = [&](const QueueName& queue) { return contains(choice.refused, queue.broker); };
  if (!choice.chosen) {
    step.expect(std::all_of(choice.queues.begin(), choice.queues.end(), refused),
                "a selection returns none only if every broker of the list has refused the message [S3]");
    return step.expect(choice.cursor_after == choice.cursor, "a selection that returns none does not move the cursor [S3]");
  }
  step.expect(is_best(choice, *choice.chosen), "the best broker gets the message: untried, then longest ago, then healthy [S1] [S2]");

  const auto n = static_cast<std::int64_t>(choice.queues.size());
  const bool in_range = choice.cursor_after && 0 <= *choice.cursor_after && *choice.cursor_after < n;
  step.expect(in_range, "the cursor is in range");
  if (!in_range) return;
  const std::int64_t at = (*choice.cursor_after + n - 1) % n;
  step.expect(choice.queues[static_cast<std::size_t>(at)] == *choice.chosen, "the cursor is at the queue after the chosen one [S5]");
  if (!choice.cursor) return;
  const auto chosen_rank = rank(choice.health, choice.tried, choice.chosen->broker, 0);
  for (std::int64_t i = ((*choice.cursor % n) + n) % n; i != at; i = (i + 1) % n) {
    const QueueName& passed = choice.queues[static_cast<std::size_t>(i)];
    step.expect(refused(passed) || rank(choice.health, choice.tried, passed.broker, 0) != chosen_rank,
                "no equally good queue is passed over, so that all get equal shares [S5]");
  }
}

void Invariants::check_strict_selection(CheckedStep& step, const Select& select) const {
  const TopicState before = topic_in(step.before, select.topic);
  const TopicState after = topic_in(step.after, select.topic);
  const auto* chosen = std::get_if<Chosen>(&step.outcome);
  step.expect(chosen == nullptr || !contains(select.refused, chosen->queue.broker),
              "a broker that has refused the message is not chosen [S3]");
  check_choice(step, {step.before, before.queues, cursor_of(before), cursor_of(after), select.tried, select.refused,
                      chosen == nullptr ? std::nullopt : std::optional(chosen->queue)});
}

/// A selection for an attempt reads the health after the last attempt was booked.
void Invariants::check_attempt_choice(CheckedStep& step, const SendHistory& send, const Attempt& attempt) const {
  const std::string& topic = *send.begin.message.topic;
  const TopicState after = topic_in(step.after, topic);
  check_choice(step, {step.booked, after.queues, cursor_of(topic_in(step.before, topic)), cursor_of(after), send.brokers, send.refused,
                      attempt.queue});
}

}  // namespace sidestep::model
