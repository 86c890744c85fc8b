#include "producer/sends/router.h"

#include "producer/sends/outcome.h"
#include "producer/sends/send_queue.h"

namespace sidestep::producer {

namespace {

/// Calls the user's selector, which may throw or return an invalid index.
std::variant<MessageQueue, SendError> call_selector(const Selector& selector,
                                                    const std::vector<MessageQueue>& queues) {
  try {
    const std::size_t index = selector(queues);
    if (index < queues.size()) return queues[index];
    return invalid("selector", "returned an index beyond the list of queues");
  } catch (const std::exception& thrown) {
    return invalid("selector", std::string("threw: ") + thrown.what());
  } catch (...) {
    return invalid("selector", "threw an exception without a text");
  }
}

}  // namespace

Router::Router(const Dependencies& deps, DeadlineQueue& deadlines, StageListener& listener)
    : deps_(deps),
      deadlines_(deadlines),
      listener_(listener),
      outages_(deps.environment, deps.routes, [this](PendingSend& send) { query_queues(send); }) {}

void Router::route(PendingSend& send) {
  outages_.resume_if_over(send.topic());  // earlier sends go first
  const bool has_queues = deps_.routes.has_queues(send.topic());
  if (!has_queues) deps_.routes.expect_query(send.timeout);
  // [PR-49] [PR-72] Sends that wait for the same route share one query and one queue list.
  const bool shares_query =
      !has_queues && (deps_.routes.is_awaited(send.topic()) || should_suspend(send));
  const std::optional<MessageQueue>& queue = send.options.queue;
  const bool needs_route =
      send.options.selector || (queue ? !deps_.brokers.master(queue->broker_name) : shares_query);
  if (!needs_route) return listener_.on_routed(send);
  // [PR-21] An invalid message causes no route query.
  if (auto error = validate(send, deps_.settings)) return listener_.fail(send, std::move(*error));
  send.transition_to(Stage::routing);
  query_queues(send);
}

void Router::query_queues(PendingSend& send) {
  if (should_suspend(send)) return suspend(send);
  send.begin_route_wait(deps_.environment);
  deadlines_.arm(send, send.deadline());
  const auto handler = [this](PendingSend& same, const QueuesResult& found) {
    on_queues(same, &found);
  };
  deps_.routes.queues(send.topic(), send.bind_to_route_wait(handler));
}

void Router::on_queues(PendingSend& send, const QueuesResult* found) {
  send.end_route_wait(deps_.environment);
  if (should_suspend(send)) return suspend(send);
  outages_.resume_if_over(send.topic());  // earlier sends go first
  const auto* queues = std::get_if<SharedQueues>(found);
  // [ST-17] A queue that the user named need not be in the list.
  if (!send.options.selector && queues) return listener_.on_routed(send);
  if (auto error = error_if_no_queues(found, deps_.routes.name_server_status()))
    return listener_.fail(send, std::move(*error));
  run_selector(send, *queues);
}

/// [PR-43] A blocked caller runs its own selector. by_key() is not user code and runs here, so that
/// the send keeps its position among the async sends.
void Router::run_selector(PendingSend& send, const SharedQueues& queues) {
  const Selector& selector = send.options.selector;
  if (!send.caller.run_selector || selector.target<KeySelector>())
    return on_selected(send, call_selector(selector, *queues));
  send.transition_to(Stage::selecting);
  send.caller.run_selector(
      [this, selector, queues, weak = send.weak_from_this()]() -> std::function<void()> {
        if (weak.expired()) return [] {};  // the send has ended meanwhile
        return [this, weak, choice = call_selector(selector, *queues)] {
          if (const SharedSend held = weak.lock(); held && held->stage() == Stage::selecting)
            on_selected(*held, choice);
        };
      });
}

void Router::on_selected(PendingSend& send, std::variant<MessageQueue, SendError> choice) {
  if (auto* error = std::get_if<SendError>(&choice)) return listener_.fail(send, std::move(*error));
  send.options.queue = std::get<MessageQueue>(std::move(choice));
  if (const auto* keyed = send.options.selector.target<KeySelector>()) send.key_hash = keyed->hash;
  listener_.on_routed(send);
}

bool Router::should_suspend(const PendingSend& send) const {
  return should_wait_for_writable_queue(deps_, send, deps_.environment.now());
}

/// Half of the send queue is reserved for the topics that work, if there are any. A user of
/// `block_when_full` has asked to be blocked instead of losing sends.
void Router::suspend(PendingSend& send) {
  if (!deps_.settings.block_when_full && deps_.queue.is_over_half_full() &&
      deps_.routes.has_writable_topic()) {
    deps_.routes.refresh(send.topic());
    return listener_.fail(send, no_writable_queue_error());
  }
  outages_.suspend(send);
  send.begin_route_wait(deps_.environment);
  deadlines_.arm(send,
                 send.deadline() - attempt_timeout_of(deps_.settings, send.mode, send.timeout));
}

void Router::on_timer(PendingSend& send) {
  if (send.stage() == Stage::routing) return on_queues(send, nullptr);
  if (send.stage() == Stage::suspended) return listener_.fail(send, no_writable_queue_error());
  listener_.fail(send, {SendErrorKind::expired_unsent, 0, "selector",
                        "the send timed out before its selector returned"});
}

void Router::remove(PendingSend& send) {
  if (send.stage() == Stage::suspended) outages_.remove(send);
}

}  // namespace sidestep::producer
