#include "client/proptests/prediction.h"

#include "model/strict/codes.h"

namespace sidestep::proptests {

using enum AttemptOutcome;

namespace {

constexpr Millis kNeverArrives = core::kTimeEnd;

bool is_go_away(const Reply& reply) {
  return reply.what == broker_error && reply.code == model::strict::kGoAway;
}
bool ends_connection(const Reply& reply) {
  return reply.what == closed_reused || is_go_away(reply);
}

}  // namespace

Predictor::Predictor(const client::Settings& settings, const Route& route,
                     std::int32_t random_number)
    : settings_(settings), strict_{{.random_number = random_number}} {
  step(strict_, events::SetRoute{"T", detail::queues_of(route)});
}

Prediction Predictor::predict(const client::Call& call, Millis now,
                              const std::set<std::string>& down) {
  call_ = call;
  down_ = down;
  for (const std::string& broker : down) connected_.erase(broker);
  prediction_ = {};
  strict_.now = now;
  run_strict();
  prediction_.may_be_stored &= !prediction_.is_ok;
  return prediction_;
}

Millis Predictor::timeout() const {
  return client::in_ms(is_async() ? settings_.async_timeout : settings_.timeout);
}

// ---- The brokers ----

Predictor::Open Predictor::transmit(const MessageQueue& queue, Millis now) {
  prediction_.requests.push_back({now, queue, call_.message.body});
  prediction_.replies.push_back(is_oneway() ? Reply{written} : *any_wire_reply().as("reply"));
  const bool is_fresh = connected_.insert(queue.broker_name).second;
  return {queue.broker_name, prediction_.replies.size() - 1, now, is_fresh};
}

Millis Predictor::arrival_of(const Open& open) const {
  const Reply& reply = prediction_.replies[open.reply];
  return reply.what == timed_out ? kNeverArrives : open.start + reply.latency;
}

Reply Predictor::deliver(const Open& open) {
  Reply reply = prediction_.replies[open.reply];
  if (ends_connection(reply)) connected_.erase(open.broker);
  if (reply.what == closed_reused && open.is_on_fresh_connection) reply.what = closed_fresh;
  prediction_.is_ok |= reply.what == response || reply.what == written;
  prediction_.may_be_stored |= reply.what != broker_error || reply.code == 1;
  return reply;
}

/// The reply still comes, unless it would end the connection of a later attempt.
void Predictor::abandon(const Open& open) {
  Reply& reply = prediction_.replies[open.reply];
  if (ends_connection(reply)) reply = {timed_out};
  prediction_.may_be_stored = true;
}

// ---- strict ----

/// [PR-70] [PR-71] The options with which the producer starts a send of strict.
events::Begin Predictor::strict_options() const {
  events::Begin begin{.topic = "T",
                      .oneway = is_oneway(),
                      .timeout = timeout(),
                      .retries = retries(),
                      .retry_not_ok = settings_.retry_not_ok,
                      .attempt_timeout = client::in_ms(settings_.attempt_timeout),
                      .queue = call_.options.queue,
                      .blocking = false,
                      .queries_routes = true,
                      .retry_until_timeout = is_async() && retries() > 0,
                      .follows_route = true,
                      .jitter = true};
  if (is_async() && begin.attempt_timeout == 0)
    begin.attempt_timeout = std::min<Millis>(timeout() / 3, 1000);
  if (const auto* keyed = call_.options.selector.target<client::KeySelector>())
    begin.key = keyed->key;
  return begin;
}

void Predictor::run_strict() {
  std::map<std::int32_t, Open> open;  // by the number of the attempt
  events::Event event = strict_options();
  while (true) {
    const events::Action action = step(strict_, event);
    if (std::holds_alternative<events::Finished>(action)) break;
    if (const auto* attempt = std::get_if<events::Attempt>(&action)) {
      const bool is_down = down_.contains(attempt->broker);
      if (!is_down) open.emplace(attempt->number, transmit(attempt->queue, strict_.now));
      event = events::Report{0, attempt->number, is_down ? connect_refused : written};
      if (!is_down && is_oneway()) deliver(open.extract(attempt->number).mapped());
      continue;
    }

    // The next event is the timer, or the first reply. No two come in the same ms.
    const auto* waiting = std::get_if<events::Waiting>(&action);
    const Millis timer =
        strict_.now + (waiting ? waiting->limit : std::get<events::RouteQuery>(action).limit);
    std::map<Millis, std::int32_t> due{{timer, 0}};
    for (const auto& [number, request] : open) {
      while (arrival_of(request) != kNeverArrives && due.contains(arrival_of(request)))
        ++prediction_.replies[request.reply].latency;
      due.emplace(arrival_of(request), number);
    }
    const auto [time, number] = *due.begin();
    strict_.now = time;
    event = events::Timer{};
    if (number == 0) continue;
    const Reply reply = deliver(open.extract(number).mapped());
    event = events::Report{0, number, reply.what, reply.code};
  }
  for (const auto& [number, request] : open) abandon(request);
  prediction_.end = strict_.now;
}

}  // namespace sidestep::proptests
