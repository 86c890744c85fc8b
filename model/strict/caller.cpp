// The options of spec/strict/caller.md that surround the send: keys, the route and jitter.
#include "model/key.h"
#include "model/strict/model.h"

namespace sidestep::model::strict {

namespace {

constexpr std::int64_t kJitterReserve = 100;   ///< a wait that leaves no more time gets no jitter
constexpr std::int64_t kJitterWhileOpen = 80;  ///< the range of the jitter beside an open attempt
constexpr std::int64_t kRouteWatchInterval = 500;

/// [ST-54] Keeps sends that have failed together from retrying together.
std::int64_t jitter_of(const Producer& producer, const Send& send, std::int64_t limit) {
  if (!send.begin.jitter || !send.begin.retry_until_timeout) return 0;
  if (!producer.backs_off(send) || send.waits_for_route()) return 0;
  if (producer.remaining(send) - limit <= kJitterReserve) return 0;
  const std::int64_t values = send.has_open_attempt() ? kJitterWhileOpen : limit / 2 + 1;
  return (producer.settings.random_number % values + values) % values;
}

}  // namespace

/// [ST-57] A copy in each of two queues would break the order of the key.
void follow_key(Producer& producer, Send& send) {
  const std::vector<MessageQueue>& queues = producer.topics[send.begin.topic].list.queues;
  if (send.begin.key && !queues.empty() && !send.may_be_stored && !send.has_open_attempt())
    send.begin.queue = queues[position_of_key(*send.begin.key, queues.size())];
}

/// [ST-55] The queues may come back, but a mistyped topic must fail at once.
std::optional<Action> wait_for_queues(Producer& producer, const Send& send,
                                      std::optional<RouteQueryFailure> failure) {
  const Begin& options = send.begin;
  if (!options.follows_route || !options.queries_routes || !options.retry_until_timeout) return {};
  if (!producer.topics[options.topic].list.queues.empty() || send.has_open_attempt()) return {};
  if ((send.named() && !options.key) || producer.remaining(send) < kMinRemaining) return {};
  if (failure == RouteQueryFailure::unknown_topic && send.made() == 0) return {};
  return RouteQuery{send.phase == SendPhase::looking_up_template,
                    send.started + options.timeout - (kMinRemaining - 1) - producer.now};
}

Action adjust(const Producer& producer, std::int32_t slot, Action action) {
  if (!producer.sends.contains(slot)) return action;
  const Send& send = producer.sends.at(slot);
  auto* const waiting = std::get_if<Waiting>(&action);
  const std::int64_t jitter = waiting ? jitter_of(producer, send, waiting->limit) : 0;
  const auto watch_route = [](auto& one) {  // [ST-56] a hung master may be replaced
    if constexpr (requires { one.limit; })
      one.limit = std::min<std::int64_t>(one.limit, kRouteWatchInterval);
    if constexpr (requires { one.refresh; }) one.refresh = true;
  };
  if (send.begin.follows_route && send.was_overdue && send.has_open_attempt())
    std::visit(watch_route, action);
  if (waiting) waiting->limit += jitter;
  return action;
}

}  // namespace sidestep::model::strict
