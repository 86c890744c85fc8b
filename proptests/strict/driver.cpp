#include "proptests/strict/driver.h"

#include "strict.h"

namespace sidestep::strict {

using namespace events;
using std::chrono::milliseconds;

/// Makes the call for one event. It uses private members only to look at the state, and for inputs
/// that the theorems cover but that the classes refuse.
struct Driver::Caller {
  Driver& driver;
  detail::StrictState& state = driver.strategy_->state_;
  Time now{milliseconds(driver.now_)};
  Outcome outcome{};

  void operator()(const SetClock& event) { driver.now_ = event.now; }
  void operator()(const SetRoute& event) { driver.strategy_->set_queues(event.topic, event.list); }

  void operator()(const SetCursor& event) {
    if (state.topics.contains(event.topic) && state.known(event.topic).has_route)
      driver.strategy_->set_cursor(event.topic, event.value);
  }

  void operator()(const Forget& event) {
    if (const auto broker = state.names.find(event.broker)) state.items[*broker] = {};
  }

  void operator()(const Begin& event) {
    std::unique_ptr<Send>& send = driver.sends_[event.slot];
    if (send) return;
    send = std::make_unique<Send>(*driver.strategy_, event.topic,
                                  SendOptions{.timeout = milliseconds(event.timeout),
                                              .retries = event.retries,
                                              .blocking = false,
                                              .attempt_timeout = milliseconds(event.cap),
                                              .queue = event.queue,
                                              .oneway = event.oneway,
                                              .retry_not_ok = event.retry_not_ok,
                                              .queries_routes = true});
    note_isolated(*send);
    take(event.slot, send->start(now));
  }

  void operator()(const Timer& event) {
    Send* const send = driver.send_in(event.slot);
    if (send == nullptr) return;
    note_isolated(*send);
    take(event.slot, send->timer(now));
  }

  void operator()(const LookedUp& event) {
    Send* const send = driver.send_in(event.slot);
    if (send == nullptr || !core::waits_for_route(send->state_)) return;
    note_isolated(*send);
    take(event.slot, send->looked_up(now, event.failure));
  }

  void operator()(const Report& event) {
    Send* const send = driver.send_in(event.slot);
    if (send == nullptr) return;
    const core::SendEvent seen = core::send_observed(event.what, event.code, event.attempt);
    const bool is_ignored = dry_run(*send, seen) == core::SendActionKind::ignore;
    if (event.what == ObservationKind::cancelled)
      take(event.slot, send->cancel(now));
    else if (event.attempt >= 1 && event.attempt <= send->state_.attempts)
      take(event.slot, send->report(event.attempt, event.what, event.code, now));
    else
      take(event.slot, send->drive(seen, send->entry().turn->view(), driver.now_));
    if (is_ignored && std::holds_alternative<Waiting>(outcome.action)) outcome.action = NoAction{};
  }

  /// report() records a result and selects in one call. Property 1 is about the moment in between,
  /// so this takes the first half on a copy.
  core::SendActionKind dry_run(const Send& send, const core::SendEvent& event) {
    core::SendState send_state = send.state_;
    std::vector<core::AttemptState> attempts = send.attempts_;
    attempts.emplace_back();
    core::FaultTable table = state.table;
    const std::vector<core::FaultItem> items = state.items;
    const core::SendAction action =
        core::StrictSend{send_state, attempts.data(), table, driver.now_}.step(event);
    if (action.kind == core::SendActionKind::select) note_isolated(send);
    std::ranges::copy(items, state.items.begin());
    return action.kind;
  }

  void note_isolated(const Send& send) {
    outcome.isolated = state.isolated(send.entry(), driver.now_);
  }

  void take(std::int32_t slot, const Step& step) {
    const Millis limit = (step.deadline - now) / milliseconds(1);
    if (const auto& end = step.end) {
      outcome.action = Finished{end->ending, end->code, end->attempts, step.refresh_route};
      driver.sends_[slot].reset();
    } else if (step.queue) {
      outcome.action = Attempt{*step.queue, step.broker, step.attempt, limit, step.refresh_route};
      driver.tried_.insert(step.broker);
    } else if (step.query != Query::none) {
      outcome.action = RouteQuery{step.query == Query::template_topic, limit};
    } else {
      outcome.action = Waiting{limit, step.refresh_route};
    }
  }
};

Driver::Driver(const events::Settings& settings)
    : strategy_(std::make_unique<Strategy>(
          Settings{.tolerance = milliseconds(settings.tolerance),
                   .random = [settings] { return settings.random_number; }})) {}

Driver::~Driver() = default;

Outcome Driver::step(const Event& event) {
  Caller caller{*this};
  std::visit(caller, event);
  for (const std::string& broker : tried_)
    if (!caller.state.names.find(broker)) caller.outcome.forgotten.insert(broker);
  for (const std::string& broker : caller.outcome.forgotten) tried_.erase(broker);
  return std::move(caller.outcome);
}

Send* Driver::send_in(std::int32_t slot) { return sends_[slot].get(); }

std::optional<std::int32_t> Driver::cursor(const std::string& topic) const {
  return strategy_->state_.known(topic).cursor;
}

}  // namespace sidestep::strict
