#include "net/sends/backlog.h"

#include "net/sends/outcome.h"

namespace sidestep::net {

namespace {

SendError no_room() {
  return {SendErrorKind::too_much_in_flight, 0, "",
          "the message was not sent, because the brokers did not answer the earlier ones in time; "
          "send more slowly, raise the timeout, or raise Settings::window for distant brokers"};
}

}  // namespace

void Backlog::begin(SendOrder&& order, SendCallback done) {
  if (order.mode != core::Mode::async && !order.queue) return sends_->begin(std::move(order), std::move(done));
  const SharedLine line = line_of(order);
  if (line->waiting.empty() && line->window.size() < window_) return start(line, ++last_, std::move(order), std::move(done));
  const bool can_be_sent = order.waited < order.timeout && std::holds_alternative<core::Done>(rule_->step(order.prepared.facts));
  if (!can_be_sent) return sends_->begin(std::move(order), std::move(done));  // the rule says why
  wait(line, ++last_, std::move(order), std::move(done));
}

void Backlog::cancel_all() {
  for (const auto& [target, line] : std::exchange(lines_, {})) {
    while (!line->waiting.empty()) give_up(line, line->waiting.begin()->first, cancelled(false, false));
  }
}

Backlog::SharedLine Backlog::line_of(const SendOrder& order) {
  Target target{order.prepared.request.topic, order.queue ? order.queue->broker : ""};
  if (const auto known = lines_.find(target); known != lines_.end()) return known->second;
  return lines_.emplace(target, std::make_shared<Line>(Line{target})).first->second;
}

/// A stored message takes all earlier sends out of the window. So a silent broker does not stop the sends to the others.
void Backlog::start(const SharedLine& line, Number number, SendOrder&& order, SendCallback done) {
  line->window.insert(line->window.end(), number);
  const bool gets_answer = order.mode != core::Mode::oneway;
  sends_->begin(std::move(order), [this, weak = std::weak_ptr(line), number, gets_answer, done = std::move(done)](SendResult&& result) {
    if (const SharedLine held = weak.lock()) {
      std::set<Number>& window = held->window;
      window.erase(gets_answer && result.ok() ? window.begin() : window.lower_bound(number), window.upper_bound(number));
      go_on(held);
    }
    done(std::move(result));
  });
}

/// A third of the time is kept for the answer. Otherwise all sends would start too late while the overload lasts.
void Backlog::wait(const SharedLine& line, Number number, SendOrder&& order, SendCallback done) {
  const std::weak_ptr weak(line);
  if (order.stop) order.stop->on_cancel = [this, weak, number] { give_up(weak.lock(), number, cancelled(true, false)); };
  const Millis longest = (order.timeout - order.waited) * 2 / 3;
  auto limit = environment_->after(longest, [this, weak, number] { give_up(weak.lock(), number, no_room()); });
  const Millis called = environment_->now() - order.waited;
  line->waiting.emplace(number, Waiting{std::move(order), std::move(done), called, std::move(limit)});
}

void Backlog::give_up(const SharedLine& line, Number number, SendError error) {
  if (!line || !line->waiting.contains(number)) return;
  const Waiting send = std::move(line->waiting.extract(number).mapped());
  SendResult result{.error = std::move(error), .message_id = send.order.prepared.message_id};
  result.time = {.total = environment_->now() - send.called, .looking_up = send.order.looked_up};
  go_on(line);
  send.done(std::move(result));
}

/// The next sends start from a timer, because they may end at once, and the calls would nest too deeply.
void Backlog::go_on(const SharedLine& line) {
  if (line->waiting.empty() && line->window.empty()) lines_.erase(line->target);
  if (line->waiting.empty() || line->next) return;
  line->next = environment_->after(0, [this, weak = std::weak_ptr(line)] { fill_window(weak.lock()); });
}

void Backlog::fill_window(const SharedLine& line) {
  line->next.reset();
  while (!line->waiting.empty() && line->window.size() < window_) {
    const auto first = line->waiting.extract(line->waiting.begin());
    Waiting& send = first.mapped();
    send.order.waited = environment_->now() - send.called;
    start(line, first.key(), std::move(send.order), std::move(send.done));
  }
}

}  // namespace sidestep::net
