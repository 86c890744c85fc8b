#include "core/executor/sends.h"

#include <algorithm>

#include "core/executor/java_steps.h"
#include "core/releases/send.h"
#include "core/strict/send.h"

namespace sidestep::core {

namespace {

/// [QL-16] The broker that has a queue of the topic. `owners`: the list of the publish info that
/// says so.
std::string owner_of(const ProducerState& producer, const std::string& name, const QueueName& named,
                     std::vector<std::string> PublishInfo::* owners = &PublishInfo::owners) {
  const auto topic = producer.topics.find(name);
  if (topic == producer.topics.end() || (topic->second.active->info.*owners).empty())
    return named.broker;
  const PublishInfo& info = topic->second.active->info;
  const auto queue = std::ranges::find(info.queues, named);
  return queue == info.queues.end()
             ? named.broker
             : (info.*owners)[static_cast<std::size_t>(queue - info.queues.begin())];
}

Finished finished(SendInProgress& send, const SendEnd& end, const SendRequest& request) {
  send.open = false;
  Finished result;
  result.ending = end.ending;
  result.code = end.code;
  result.attempts = end.attempts;
  result.brokers = send.brokers;
  if (!end.has_fault) return result;
  result.fault = send.route_fault ? *send.route_fault : Fault{end.fault, "", std::nullopt};
  if (end.ending == Ending::invalid) result.fault->code = request.verdict.code;
  return result;
}

// ---- strict ----

SendAction step_strict(ProducerState& producer, SendInProgress& send, SendState& state,
                       const SendEvent& event) {
  producer.strict_items.resize(producer.names.size());
  FaultTable table{producer.strict_items.data(), producer.selections, producer.settings.tolerance,
                   producer.usual_wait};
  send.attempts.emplace_back();
  const SendAction action =
      StrictSend{state, send.attempts.data(), table, producer.now}.step(event);
  send.attempts.resize(static_cast<std::size_t>(state.attempts));
  producer.selections = table.selections;
  producer.usual_wait = table.usual_wait;
  return action;
}

/// Selects from the list that the topic has now, and steps the send with the result.
SendAction select_and_step(ProducerState& producer, SendInProgress& send, SendState& state,
                           std::vector<ProbeNote>& notes) {
  ActivePublishInfo& from = *producer.topics[send.topic].active;
  producer.marks.resize(producer.names.size());
  std::int32_t number = 0;
  for (const AttemptState& attempt : send.attempts)
    producer.marks[attempt.queue.broker] = mark_after(attempt, ++number);
  const Choice choice = select_in_strict(producer, from, number > 0, notes);
  SendEvent event = send_none_selected();
  if (choice.place != kNoPosition) {
    const Queue queue = from.list[from.turn.view().entries[choice.place].position];
    event = send_selected(queue, producer.marks[queue.broker].tried);
  }
  for (const AttemptState& attempt : send.attempts) producer.marks[attempt.queue.broker] = {};
  const SendAction action = step_strict(producer, send, state, event);
  if (action.kind == SendActionKind::attempt)
    send.queues.push_back(take_place(producer, from, choice));
  return action;
}

Outcome drive(ProducerState& producer, SendInProgress& send, SendState& state,
              const SendEvent& event, std::vector<ProbeNote>& notes) {
  // A newer route may have moved the named queue to another broker.
  if (send.named)
    state.request.queue.broker = producer.names.id(owner_of(producer, send.topic, *send.named));
  SendAction action = step_strict(producer, send, state, event);
  if (action.kind == SendActionKind::select)
    action = select_and_step(producer, send, state, notes);
  else if (action.kind == SendActionKind::attempt)
    send.queues.push_back(
        send.named ? *send.named
                   : send.queues[static_cast<std::size_t>(send.attempts.back().repeats - 1)]);
  switch (action.kind) {
    case SendActionKind::wait: return Waiting{action.limit, action.refresh};
    case SendActionKind::route_query:
      return RouteQuery{action.from_template ? kTemplateTopic : send.topic, action.from_template,
                        action.limit};
    case SendActionKind::attempt:
      send.brokers.push_back(producer.names.name(send.attempts.back().queue.broker));
      return Attempt{send.queues.back(), action.limit, state.attempts, action.refresh,
                     send.brokers.back()};
    case SendActionKind::finish: break;
    default: return bad_event("slot");
  }
  Finished end = finished(send, action.end, state.request);
  end.refresh = action.refresh;
  end.route_query = send.route_query_failure;  // [ST-17]
  return end;
}

// ---- Java ----

/// [SL-19] Selects from the publish info of the send's first selection. A queue that the user named
/// needs no selection.
Queue select_for(ProducerState& producer, SendInProgress& send, const JavaSelect& select,
                 std::vector<ProbeNote>& notes) {
  if (select.named) return select.queue;
  // The send gets here only with a list that is not empty, so the selection finds a queue.
  if (!send.info) send.info = producer.topics[send.topic].active;
  return select_in_java(producer, *send.info, send.counter_slot, select.last, select.reset, notes)
      .queue;
}

/// Steps the send until its next action needs the caller.
Outcome drive(ProducerState& producer, SendInProgress& send, JavaSendState& state,
              const SendEvent& event, std::vector<ProbeNote>& notes) {
  const SendChoices& choices = producer.rule->send->choices;
  JavaSendAction action;
  for (SendEvent next = event;;
       next = send_selected(select_for(producer, send, action.select, notes), 0)) {
    const JavaSendStep step = JavaSend{state, choices, producer.now, {}}.step(next);
    state = step.state;
    action = step.action;
    // [SL-2] The updates come first, because the next selection must see them.
    for (std::uint32_t i = 0; i < action.updates.size; ++i)
      apply_update(producer, action.updates.data[i]);
    if (action.kind != SendActionKind::select) break;
  }
  switch (action.kind) {
    case SendActionKind::wait: return Waiting{.left = action.left};
    case SendActionKind::route_query:
      if (!action.from_template) return RouteQuery{send.topic, false};
      return RouteQuery{choices.auto_create_key ? kAutoCreateTopicKey : kTemplateTopic, true};
    case SendActionKind::attempt: {
      send.brokers.push_back(producer.names.name(action.attempt.queue.broker));
      const QueueName queue{send.brokers.back(), action.attempt.queue.id};
      return Attempt{queue, action.attempt.limit, action.attempt.number, false,
                     owner_of(producer, send.topic, queue, &PublishInfo::endpoints)};
    }
    case SendActionKind::finish: {
      Finished end = finished(send, action.end, state.request);
      end.callbacks = action.callbacks;
      return end;
    }
    default: return bad_event("slot");
  }
}

// ---- Both ----

Outcome drive(ProducerState& producer, SendInProgress& send, const SendEvent& event,
              std::vector<ProbeNote>& notes) {
  return std::visit([&](auto& state) { return drive(producer, send, state, event, notes); },
                    send.state);
}

/// [RT-2] [RT-3] What the producer already has of the topic.
Cached cached(const ProducerState& producer, const std::string& topic) {
  const auto found = producer.topics.find(topic);
  if (found == producer.topics.end() || !found->second.published) return Cached::nothing;
  return found->second.active->list.empty() ? Cached::empty : Cached::queues;
}

bool is_valid_duration(std::int64_t ms) { return ms > -kTimeEnd && ms < kTimeEnd; }

SendRequest request_of(ProducerState& producer, const Begin& event) {
  SendRequest request;
  request.mode = event.mode;
  request.service = event.service;
  request.verdict = validate(facts_of(event.message), producer.rule->validation->choices);
  request.timeout = event.timeout;
  request.retries = event.retries;
  request.retry_not_ok = event.retry_not_ok;
  request.cap = event.cap;
  request.explicit_queue = event.queue.has_value();
  if (event.queue)
    request.queue = {
        producer.names.id(owner_of(producer, event.message.topic.value_or(""), *event.queue)),
        event.queue->id};
  request.cached = cached(producer, event.message.topic.value_or(""));
  return request;
}

}  // namespace

Outcome begin_send(ProducerState& producer, SendsBySlot& sends, const Begin& event,
                   std::vector<ProbeNote>& notes) {
  if (event.slot < 0 || sends[event.slot].open) return bad_event("slot");
  if (!is_valid_duration(event.timeout)) return bad_event("timeout");
  if (!is_valid_duration(event.cap)) return bad_event("cap");
  if (event.retries > kMaxRetries) return bad_event("retries");
  SendInProgress& send = sends[event.slot] = {};
  send.state = new_send(*producer.rule, producer.settings);
  send.topic = event.message.topic.value_or("");
  send.named = event.queue;
  send.counter_slot = event.counter_slot.value_or(event.slot);
  send.open = true;
  return drive(producer, send, send_begin(request_of(producer, event)), notes);
}

Outcome resume_with_route(ProducerState& producer, SendsBySlot& sends, const SetRoute& event,
                          std::vector<ProbeNote>& notes) {
  SendInProgress& send = sends[event.slot];
  if (!std::visit([](const auto& state) { return waits_for_route(state); }, send.state))
    return bad_event("slot");
  if (event.topic != send.topic) return bad_event("topic");
  if (event.route.has_value() == event.failure.has_value()) return bad_event("route");
  send.route_fault.reset();
  if (send.brokers.empty()) send.route_query_failure = event.failure;  // [ST-17]
  if (event.failure) return drive(producer, send, send_route_query_failed(*event.failure), notes);
  const Outcome route_outcome =
      route_is_unchanged(producer, event) ? Done{} : set_route(producer, event);
  if (const Fault* fault = std::get_if<Fault>(&route_outcome)) {
    send.route_fault = *fault;
    return drive(producer, send, send_route_query_fault(fault->kind), notes);
  }
  const bool queues = !producer.topics[send.topic].active->list.empty();
  return drive(producer, send, send_looked_up(queues), notes);
}

Outcome resume_with_observation(ProducerState& producer, SendsBySlot& sends, const Observe& event,
                                std::vector<ProbeNote>& notes) {
  return drive(producer, sends[event.slot], send_observed(event.what, event.code, event.attempt),
               notes);
}

Outcome resume_with_timer(ProducerState& producer, SendsBySlot& sends, const Timer& event,
                          std::vector<ProbeNote>& notes) {
  return drive(producer, sends[event.slot], send_timer(), notes);
}

}  // namespace sidestep::core
