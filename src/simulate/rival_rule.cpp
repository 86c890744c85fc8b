#include "simulate/rival_rule.h"

#include <algorithm>
#include <utility>

#include "core/rule/send.h"
#include "simulate/chance.h"

namespace sidestep::simulate {

namespace {

bool expects_answer(const core::SendState& state) { return state.request.mode != core::Mode::oneway; }

}  // namespace

RivalRule::RivalRule(const SimulationContext& context, std::uint32_t producer)
    : context_(&context),
      random_(context.seed, stream_of(RandomStream::draws, producer)),
      rival_(make_rival(context.client.revision, {context.scenario, context.cluster, random_})) {}

core::Outcome RivalRule::step(Time now, const core::Event& event) {
  if (const auto* seen = std::get_if<core::Observe>(&event))
    return drive(now, send_of(seen->slot), core::send_observed(now / kMillisecond, seen->what, seen->code));
  if (const auto* timer = std::get_if<core::Timer>(&event)) return drive(now, send_of(timer->slot), core::send_timer(now / kMillisecond));
  if (const auto* route = std::get_if<core::SetRoute>(&event)) return set_route(now, *route);
  return begin(now, std::get<core::Begin>(event));
}

RivalRule::Send& RivalRule::send_of(std::int32_t slot) {
  if (slot >= std::ssize(sends_)) sends_.resize(static_cast<std::size_t>(slot) + 1);
  return sends_[static_cast<std::size_t>(slot)];
}

/// Each turn starts at random, so that the producers do not move in step.
RivalRule::Route& RivalRule::route_of(const std::string& topic) {
  Route& route = routes_[topic];
  if (!route.brokers.empty()) return route;
  for (std::int32_t b = 0; b < context_->cluster.size(); ++b)
    route.brokers.push_back({0, static_cast<std::int32_t>(random_.below(INT32_MAX))});
  route.turn = random_.below(route.brokers.size());
  return route;
}

core::Outcome RivalRule::set_route(Time now, const core::SetRoute& event) {
  if (!event.route) return drive(now, send_of(event.slot), core::send_lookup_failed(now / kMillisecond, *event.failure));
  std::vector<Queues>& brokers = route_of(event.topic).brokers;
  for (Queues& queues : brokers) queues.count = 0;
  for (const core::QueueData& data : *event.route->queue_datas)
    if (data.perm == kReadableAndWritable)
      brokers[static_cast<std::size_t>(broker_number(*data.broker_name))].count = data.write_queue_nums;
  if (!event.for_send) return core::Done{};
  return drive(now, send_of(event.slot), core::send_looked_up(now / kMillisecond, std::ranges::any_of(brokers, &Queues::count)));
}

core::Outcome RivalRule::begin(Time now, const core::Begin& event) {
  Send& send = send_of(event.slot);
  send.state = {};
  send.topic = *event.message.topic;
  send.route = &route_of(send.topic);
  send.marks.assign(send.route->brokers.size(), {});
  core::SendRequest request;
  request.mode = event.mode;
  request.verdict.ok = true;
  request.timeout = event.timeout;
  request.retries = event.retries;
  request.cap = event.cap;
  request.cached = std::ranges::any_of(send.route->brokers, &Queues::count) ? core::Cached::queues : core::Cached::empty;
  return drive(now, send, core::send_begin(now / kMillisecond, request));
}

core::Outcome RivalRule::drive(Time now, Send& send, core::SendEvent event) {
  for (;; event = select(now, send)) {
    const auto [state, action] = core::StrictSend{send.state, {}, event.now, {}}.step(event);
    send.state = state;
    if (action.observed != core::kNoBroker && expects_answer(state)) {
      const bool stored = event.kind == core::SendEventKind::observed && event.what == core::What::answer;
      rival_->attempt_ended(now, static_cast<std::int32_t>(action.observed), stored, now - send.attempt_began);
    }
    if (action.refused != core::kNoBroker) send.marks[action.refused].refused = true;
    if (action.fresh_route) std::ranges::for_each(send.marks, [](core::Mark& mark) { mark.refused = false; });
    send.refresh = send.refresh || action.refresh;
    if (action.kind != core::SendActionKind::select) return outcome_of(now, send, action);
  }
}

core::Outcome RivalRule::outcome_of(Time now, Send& send, const core::SendAction& action) {
  if (action.kind == core::SendActionKind::wait)
    return core::Waiting{{send.state.phase == core::SendPhase::pausing ? send.state.limit : 0}};
  const bool refresh = std::exchange(send.refresh, false);
  if (action.kind == core::SendActionKind::lookup) return core::Lookup{send.topic, action.from_template};
  if (action.kind == core::SendActionKind::finish) {
    core::Finished end;
    end.ending = action.end.ending;
    end.refresh = refresh;
    return end;
  }
  const core::SendAttempt& attempt = action.attempt;
  const auto broker = static_cast<std::int32_t>(attempt.queue.broker);
  send.marks[attempt.queue.broker].tried = static_cast<std::uint32_t>(attempt.number);
  send.attempt_began = now;
  if (expects_answer(send.state)) rival_->attempt_began(broker);
  return core::Attempt{{context_->cluster.broker(broker).name(), attempt.queue.id}, attempt.limit, attempt.number, refresh};
}

/// As in `strict`, the candidates are the brokers that the send has not tried, or else the broker that it tried longest ago.
core::SendEvent RivalRule::select(Time now, Send& send) {
  Route& route = *send.route;
  const std::size_t size = route.brokers.size();
  std::uint32_t oldest = UINT32_MAX;
  candidates_.clear();
  for (std::size_t i = route.turn; i < route.turn + size; ++i) {
    const std::size_t broker = i < size ? i : i - size;
    const core::Mark& mark = send.marks[broker];
    if (route.brokers[broker].count == 0 || mark.refused || mark.tried > oldest) continue;
    if (mark.tried < oldest) candidates_.clear();
    oldest = mark.tried;
    candidates_.push_back(static_cast<std::int32_t>(broker));
  }
  const std::optional<RivalChoice> choice = candidates_.empty() ? std::nullopt : rival_->choose(now, candidates_);
  if (!choice) return core::send_none_selected(now / kMillisecond);
  const auto broker = static_cast<core::BrokerId>(choice->broker);
  route.turn = broker + 1;
  Queues& queues = route.brokers[broker];
  const std::int32_t id = queues.next % queues.count;
  queues.next = id + 1;
  send.state.cap = std::max(send.state.cap, choice->patience / kMillisecond);
  return core::send_selected(now / kMillisecond, {broker, id}, oldest);
}

}  // namespace sidestep::simulate
