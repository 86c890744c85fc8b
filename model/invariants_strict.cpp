// What `strict` promises (docs/properties.md). Equal shares and symmetry need more than one step, so they have their own tests.
#include <algorithm>

#include "model/codes.h"
#include "model/invariants_step.h"
#include "model/retry_strict.h"

namespace sidestep::model {

using namespace core;

namespace {

bool shows_available(const Snapshot& state, const std::string& broker) {
  return !state.items.contains(broker) || state.items.at(broker).available;
}

/// Whether the snapshot shows that the broker is isolated for this topic. A snapshot only says that a broker is isolated for some topic.
bool is_isolated_for(const Snapshot& state, const std::string& topic, const std::string& broker) {
  const auto may_be_at_broker = [&](const QueueName& queue) { return queue.broker == broker || is_mock(queue.broker); };
  for (const auto& [name, other] : state.topics) {
    if (name != topic && std::ranges::any_of(other.queues, may_be_at_broker)) return false;
  }
  return !shows_available(state, broker);
}

}  // namespace

void Invariants::check_choice(CheckedStep& step, const std::string& topic, const QueueName& chosen,
                              const std::vector<std::string>& no_alternatives) {
  if (!is_isolated_for(step.before, topic, chosen.broker) || std::ranges::any_of(no_alternatives, is_mock)) return;
  for (const QueueName& queue : topic_in(step.before, topic).queues) {
    step.expect(contains(no_alternatives, queue.broker) || !shows_available(step.before, queue.broker),
                "an isolated broker is never chosen while an alternative exists [ST-14]");
  }
}

void Invariants::follow_observation(const CheckedStep& step, SendHistory& send) const {
  const auto* seen = std::get_if<Observe>(&step.event);
  if (seen == nullptr || send.open.empty() || ending_if_aborted(seen->what)) return;
  const std::int32_t number = seen->attempt != 0 ? seen->attempt : send.open.rbegin()->first;
  if (seen->what == What::handed_off) {
    send.open[number] = now_;
    return;
  }
  send.open.erase(number);
  const bool repeats = is_go_away(seen->what, seen->code) && !send.repetitions.contains(number);
  if (repeats && std::holds_alternative<Attempt>(step.outcome)) send.repetitions.insert(send.attempts + 1);
  if (reached_no_broker(seen->what) || send.repetitions.contains(send.attempts + 1)) --send.copies;
  if (seen->what == What::answer) send.stored = seen->code;
  if (is_final(seen->what, seen->code, send.begin.queue.has_value()) || refuses_message(seen->what, seen->code)) send.may_give_up = true;
}

void Invariants::check_strict_action(CheckedStep& step, const SendHistory& send) const {
  std::visit(
      [&](const auto& action) {
        if constexpr (requires { action.limit; }) {
          step.expect(0 < action.limit && action.limit <= time_left(send), "no wait outlasts the timeout [ST-18]");
          step.expect(send.stored != kSuccess, "the first confirmation ends the send [ST-27]");
        }
      },
      step.outcome);
}

void Invariants::check_strict_attempt(CheckedStep& step, SendHistory& send, const Attempt& attempt) const {
  step.expect(++send.copies <= attempts_allowed(send.begin), "at most 1 + retries attempts may reach a broker [ST-19]");
  step.expect(send.attempts != 1 || send.open.empty() || now_ - send.open.begin()->second >= cap_of(send.begin),
              "the first attempt stays the only one while it is open and within its cap [ST-23]");
  const std::string& topic = *send.begin.message.topic;
  if (send.begin.queue) {
    step.expect(attempt.queue == *send.begin.queue, "an attempt goes to the queue that the user named [ST-24]");
    step.expect(send.open.empty(), "a send to a named queue never has two open attempts [ST-24]");
  } else if (!send.repetitions.contains(attempt.attempt)) {
    step.expect(std::ranges::count(topic_in(step.after, topic).queues, attempt.queue) > 0, "the chosen queue is in the list [ST-12]");
    // A result or a route changes the isolations before the selection, and no snapshot shows that moment.
    const bool saw_snapshot = std::holds_alternative<Begin>(step.event) || std::holds_alternative<Timer>(step.event);
    if (saw_snapshot) check_choice(step, topic, attempt.queue, send.brokers);
  }
  send.brokers.push_back(attempt.queue.broker);
  send.open[attempt.attempt] = now_;
}

void Invariants::check_strict_finish(CheckedStep& step, const SendHistory& send, const Finished& finished) const {
  const auto* seen = std::get_if<Observe>(&step.event);
  const std::optional<std::int32_t> reported = finished.ending == Ending::answered ? std::optional(finished.code) : std::nullopt;
  step.expect(reported == send.stored, "a send reports the latest store status if and only if a broker gave one [ST-27]");
  step.expect(finished.ending != Ending::handed_over || (seen != nullptr && seen->what == What::handed_off),
              "a send reports \"handed over\" only after a hand-over [ST-22]");

  const bool fails =
      finished.ending == Ending::client_error || finished.ending == Ending::broker_error || finished.ending == Ending::call_timeout;
  if (!fails || send.attempts == 0) return;
  step.expect(send.open.empty() || time_left(send) <= 0, "a send does not fail while it has time and an open attempt [ST-34]");
  const bool has_no_queue = !send.begin.queue && topic_in(step.after, *send.begin.message.topic).queues.empty();
  step.expect(time_left(send) < 10 || send.copies >= attempts_allowed(send.begin) || send.may_give_up || has_no_queue,
              "a send does not fail while another attempt can start [ST-34]");
}

}  // namespace sidestep::model
