// The options of spec/strict/caller.md that surround the send: keys, the route and jitter.
#include "model/key.h"
#include "model/strict/model.h"
#include "model/strict/retry.h"

namespace sidestep::model::strict {

namespace {

bool has_open_attempt(const Send& send) {
  return std::ranges::any_of(send.attempts, &AttemptState::open);
}

std::int64_t time_left(const Producer& producer, const Send& send) {
  return send.begin.timeout - producer.since(send.started);
}

/// [ST-54]
std::int64_t jitter_of(const Producer& producer, const Send& send, std::int64_t limit) {
  if (!send.begin.jitter || !send.begin.retry_until_timeout) return 0;
  if (send.failed_last == 0 || send.waits_for_route()) return 0;
  if (time_left(producer, send) - limit <= 100) return 0;
  const std::int64_t values = has_open_attempt(send) ? 80 : limit / 2 + 1;
  return (producer.settings.random_number % values + values) % values;
}

}  // namespace

/// [ST-57]
void follow_key(Producer& producer, Send& send) {
  const std::vector<MessageQueue>& queues = producer.topics[send.begin.topic].list.queues;
  if (send.begin.key && !queues.empty() && !send.may_be_stored && !has_open_attempt(send))
    send.begin.queue = queues[position_of_key(*send.begin.key, queues.size())];
}

/// [ST-57]
void note_copy(Send& send, AttemptOutcome what, std::int32_t code) {
  const bool is_refusal = what == AttemptOutcome::broker_error && code != 1;
  if (!is_refusal && !reached_no_broker(what)) send.may_be_stored = true;
}

/// [ST-55]
std::optional<Action> wait_for_queues(Producer& producer, const Send& send,
                                      std::optional<RouteQueryFailure> failure) {
  const Begin& options = send.begin;
  if (!options.follows_route || !options.queries_routes || !options.retry_until_timeout) return {};
  if (!producer.topics[options.topic].list.queues.empty() || has_open_attempt(send)) return {};
  if ((send.named() && !options.key) || time_left(producer, send) < 10) return {};
  if (failure == RouteQueryFailure::unknown_topic && send.made() == 0) return {};
  return RouteQuery{send.phase == SendPhase::template_route,
                    send.started + options.timeout - 9 - producer.now};
}

Action adjust(const Producer& producer, std::int32_t slot, Action action) {
  if (!producer.sends.contains(slot)) return action;
  const Send& send = producer.sends.at(slot);
  auto* const waiting = std::get_if<Waiting>(&action);
  const std::int64_t jitter = waiting ? jitter_of(producer, send, waiting->limit) : 0;
  const auto watch_route = [](auto& one) {  // [ST-56]
    if constexpr (requires { one.limit; }) one.limit = std::min<std::int64_t>(one.limit, 500);
    if constexpr (requires { one.refresh; }) one.refresh = true;
  };
  if (send.begin.follows_route && send.was_overdue && has_open_attempt(send))
    std::visit(watch_route, action);
  if (waiting) waiting->limit += jitter;
  return action;
}

}  // namespace sidestep::model::strict
