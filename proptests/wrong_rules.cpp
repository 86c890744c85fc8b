#include "proptests/wrong_rules.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <utility>

namespace sidestep::proptests {

using namespace core;

namespace {

constexpr std::int64_t kLastMoment = (std::int64_t{1} << 61) - 1;

/// Selects at the end of time, when the time of every isolation is over.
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

/// Selects as if the brokers that are not failing had refused the message. If no other broker is left, selects as usual.
Subject prefers_failing_brokers(const Revision& revision, const Settings& settings) {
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

Subject invents_queues(const Revision& revision, const Settings& settings) {
  return [subject = core_subject(revision, settings)](const Event& event) {
    Outcome outcome = subject(event);
    if (auto* attempt = std::get_if<Attempt>(&outcome); attempt && attempt->attempt > 1) ++attempt->queue.id;
    return outcome;
  };
}

/// Sends to a named queue as if the rule had chosen that queue each time.
Subject hurries_named_queues(const Revision& revision, const Settings& settings) {
  return [subject = core_subject(revision, settings), named = std::optional<QueueName>()](Event event) mutable {
    if (auto* begin = std::get_if<Begin>(&event)) named = std::exchange(begin->queue, std::nullopt);
    Outcome outcome = subject(event);
    if (auto* attempt = std::get_if<Attempt>(&outcome); attempt && named) attempt->queue = *named;
    return outcome;
  };
}

Subject gives_up_at_each_timer(const Revision& revision, const Settings& settings) {
  return [subject = core_subject(revision, settings)](const Event& event) {
    const auto* timer = std::get_if<Timer>(&event);
    if (timer == nullptr) return subject(event);
    Observe silence;
    silence.slot = timer->slot;
    silence.what = What::silent;
    const Outcome outcome = subject(silence);
    return std::holds_alternative<Fault>(outcome) ? subject(event) : outcome;
  };
}

/// A rule that misreads the arguments of each send.
MakeSubject misreads(void (*change)(Begin&)) {
  return [change](const Revision& revision, const Settings& settings) -> Subject {
    return [subject = core_subject(revision, settings), change](Event event) {
      if (auto* begin = std::get_if<Begin>(&event)) change(*begin);
      return subject(event);
    };
  };
}

}  // namespace

std::span<const WrongRule> wrong_rules() {
  static const WrongRule kRules[] = {
      {"avoids no broker", avoids_no_broker, "while an alternative exists"},
      {"prefers failing brokers", prefers_failing_brokers, "while an alternative exists"},
      {"invents queues for retries", invents_queues, "the chosen queue is in the list"},
      {"always makes two retries", misreads([](Begin& begin) { begin.retries = std::max(begin.retries, 2); }), "at most 1 + retries"},
      {"never retries", misreads([](Begin& begin) { begin.retries = 0; }), "while another attempt can start"},
      {"ignores the cap", misreads([](Begin& begin) { begin.cap = 10; }), "within its cap"},
      {"ignores the timeout", misreads([](Begin& begin) { begin.timeout = 3000; }), "outlasts the timeout"},
      {"hurries named queues", hurries_named_queues, "never has two open attempts"},
      {"gives up at each timer", gives_up_at_each_timer, "while it has time and an open attempt"},
      {"reports every failure as stored", reports_failures_as_stored, "if and only if a broker gave one"}};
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
