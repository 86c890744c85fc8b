#include "proptests/wrong_rules.h"

#include <boost/json/serialize.hpp>

namespace sidestep::proptests {

using namespace core;

namespace {

constexpr std::int64_t kLastMoment = (std::int64_t{1} << 61) - 1;

/// Selects at the end of time, when every isolation is over.
Subject avoids_no_broker(const Revision& revision, const Settings& settings) {
  return [subject = core_subject(revision, settings), now = std::int64_t{0}](const Event& event) mutable {
    const bool selects = std::holds_alternative<Select>(event);
    if (selects) subject(SetClock{kLastMoment});
    const Outcome outcome = subject(event);
    if (selects) subject(SetClock{now});
    if (const auto* clock = std::get_if<SetClock>(&event); clock && std::holds_alternative<Done>(outcome)) now = clock->now;
    return outcome;
  };
}

Subject reports_failures_as_stored(const Revision& revision, const Settings& settings) {
  return [subject = core_subject(revision, settings)](const Event& event) {
    Outcome outcome = subject(event);
    auto* finished = std::get_if<Finished>(&outcome);
    if (finished == nullptr || finished->ending == Ending::handed_over) return outcome;
    finished->ending = Ending::answered;
    finished->code = 0;
    return outcome;
  };
}

/// Selects as if the reachable brokers had refused the message. If no other broker is left, selects as usual.
Subject prefers_unreachable_brokers(const Revision& revision, const Settings& settings) {
  return [subject = core_subject(revision, settings)](const Event& event) {
    const auto* select = std::get_if<Select>(&event);
    if (select == nullptr) return subject(event);
    const auto state = std::get<Snapshot>(subject(Inspect{}));
    Select narrow = *select;
    if (const auto topic = state.topics.find(select->topic); topic != state.topics.end()) {
      for (const QueueName& queue : topic->second.queues) {
        const auto item = state.items.find(queue.broker);
        if (item == state.items.end() || item->second.reachable) narrow.refused.push_back(queue.broker);
      }
    }
    const Outcome outcome = subject(narrow);
    return std::holds_alternative<Chosen>(outcome) ? outcome : subject(event);
  };
}

}  // namespace

std::span<const WrongRule> wrong_rules() {
  static const WrongRule kRules[] = {{"avoids no broker", avoids_no_broker},
                                     {"reports every failure as stored", reports_failures_as_stored},
                                     {"prefers unreachable brokers", prefers_unreachable_brokers}};
  return kRules;
}

std::optional<std::string> first_violation(const Revision& revision, const check::Case& c, const MakeSubject& make) {
  const Subject subject = make(revision, c.settings);
  model::Invariants invariants(revision, c.settings);
  Snapshot before;
  for (const Event& event : c.events) {
    const Outcome outcome = subject(event);
    const auto after = std::get<Snapshot>(subject(Inspect{}));
    const std::vector<std::string> violations = invariants.check(event, outcome, before, after);
    if (!violations.empty()) return boost::json::serialize(check::to_json(event)) + "\nbroken: " + violations.front();
    before = after;
  }
  return std::nullopt;
}

}  // namespace sidestep::proptests
