#include "tests/net/vector_play.h"

#include <thread>

#include "tests/net/shadow.h"
#include "tests/net/sim_cluster.h"
#include "tests/net/vector_compare.h"

namespace sidestep::test {

namespace {

using core::What;
using embedded::Reaction;

constexpr const char* kConnectTopic = "warm";   ///< its route has all brokers, so that the producer can connect to them before the case
constexpr const char* kNoMasterTopic = "gone";  ///< its route has brokers without a master

/// Replaces the brokers' addresses: in the vectors, all brokers have the same one.
core::RouteData with_sim_addresses(core::RouteData route) {
  if (!route.broker_datas) return route;
  for (core::BrokerData& broker : *route.broker_datas) {
    if (!broker.broker_addrs || !broker.broker_name) continue;
    const auto master = broker.broker_addrs->find(0);
    if (master != broker.broker_addrs->end() && master->second) master->second = "host-" + *broker.broker_name + ":10911";
  }
  return route;
}

class CasePlayer {
 public:
  explicit CasePlayer(const CasePlan& plan) : plan_(plan), sim_(5, 1) {
    sim_.name_server.remove_route("T");
    if (plan.cached) sim_.name_server.set_route("T", with_sim_addresses(*plan.cached));
    sim_.name_server.react([this](const wire::Command& request) { return answer(request); });
    for (const auto& broker : sim_.brokers)
      broker->react([this, &broker](const wire::Command& request) { return react(*broker, request); });
    sim_.environment.inject([this](IoStep step, std::size_t, const Address& peer) { return fault(step, peer); });
    sim_.environment.delay_timers([this](Millis delay) { return lateness(delay); });
  }

  CaseResult run() {
    set_up();
    begin();
    actual_.results.resize(plan_.sends.size());
    for (std::size_t i = 0; i < plan_.sends.size(); ++i) {
      sim_.environment.run_until(plan_.sends[i].second + shift_);
      send(plan_.sends[i].first, actual_.results[i]);
    }
    if (plan_.shutdown) {
      sim_.environment.run_until(*plan_.shutdown + shift_);
      sim_.producer->async_shutdown(0, [] {});
    }
    sim_.environment.run_until(plan_.ends + shift_);
    actual_.shift = shift_;
    actual_.state = shadow_.state();
    actual_.pending = producer().pending();
    const std::vector<TimedOutcome> outcomes = actual_.outcomes;
    end();
    actual_.outcomes = outcomes;
    actual_.replays = shadow_.same();
    return actual_;
  }

 private:
  net::Producer& producer() { return *sim_.producer; }
  const core::Begin& first() const { return plan_.sends[0].first; }

  void set_up() {
    net::Settings settings = plan_.settings;
    settings.watch = [this](const core::Event& event, const core::Outcome& outcome) { on_event(event, outcome); };
    sim_.create(settings);
    if (first().service != core::ServiceState::not_started) producer().start();
    sim_.environment.run_for(2000);  // after the first heartbeat
    sim_.environment.set_draws({plan_.cursor});
    if (plan_.cached) look_up("T");
    if (!plan_.connected.empty()) sim_.publish(kConnectTopic, 1);
    for (const std::string& broker : plan_.connected)
      sim_.send({.topic = kConnectTopic, .body = "x"}, {.queue = core::QueueName{broker, 0}});
    if (!plan_.without_address.empty()) {
      core::RouteData gone = embedded::make_route({}, 1);
      for (const std::string& broker : plan_.without_address) gone.broker_datas->push_back({broker, std::nullopt});
      sim_.name_server.set_route(kNoMasterTopic, gone);
      look_up(kNoMasterTopic);
    }
    if (first().service == core::ServiceState::shut_down) {
      producer().async_shutdown([] {});
      sim_.environment.run_for(2000);
    }
  }

  /// Makes the producer look up a topic: this selector chooses no queue, so the send ends without an attempt.
  void look_up(const std::string& topic) {
    sim_.send({.topic = topic, .body = "x"}, {.selector = [](std::span<const core::QueueName> queues) { return queues.size(); }});
  }

  void begin() {
    sim_.environment.run_for(2000);  // long enough that an early refresh runs at once
    shift_ = sim_.environment.now() - plan_.sends[0].second;
    playing_ = true;
  }

  void send(const core::Begin& begin, std::vector<net::SendResult>& results) {
    net::Message message{.topic = *begin.message.topic, .body = std::string(static_cast<std::size_t>(*begin.message.body_size), 'x')};
    net::SendOptions options{.timeout = begin.timeout, .queue = begin.queue};
    const auto done = [&results](net::SendResult result) { results.push_back(std::move(result)); };
    if (begin.mode == core::Mode::async) return producer().async_send(std::move(message), std::move(options), done);
    if (begin.mode == core::Mode::oneway) return producer().async_send_oneway(std::move(message), std::move(options), done);
    const std::size_t posts = sim_.environment.posts();
    callers_.emplace_back([this, message, options, &results] { results.push_back(producer().send(message, options)); });
    while (sim_.environment.posts() == posts) std::this_thread::yield();
  }

  /// Shuts the producer down, so that all blocked calls return.
  void end() {
    producer().async_shutdown(0, [] {});
    sim_.environment.run_for(20000);
    for (std::thread& caller : callers_) caller.join();
  }

  // ---- The simulated servers and network ----

  void on_event(const core::Event& event, const core::Outcome& outcome) {
    shadow_.step(event, outcome);
    if (!playing_) return;
    const auto* waiting = std::get_if<core::Waiting>(&outcome);
    const bool pauses = waiting && waiting->pause.value > 0;
    attempts_ += std::holds_alternative<core::Attempt>(outcome) ? 1 : 0;
    lookups_ += std::holds_alternative<core::Lookup>(outcome) ? 1 : 0;
    pauses_ += pauses ? 1 : 0;
    if (!waiting || pauses) armed_ = false;
    looking_up_ = std::holds_alternative<core::Lookup>(outcome) || (looking_up_ && waiting && !pauses);
    pausing_ = pauses;
    const auto* route = std::get_if<core::SetRoute>(&event);
    const auto* observe = std::get_if<core::Observe>(&event);
    const bool of_the_send = std::holds_alternative<core::Begin>(event) || std::holds_alternative<core::Timer>(event) ||
                             (route && route->for_send) || (observe && !observe->broker);
    if (!of_the_send || std::holds_alternative<core::Waiting>(outcome)) return;
    actual_.outcomes.push_back({outcome, sim_.environment.now() - shift_});
  }

  const AttemptPlan* attempt() const {
    return attempts_ == 0 || attempts_ > plan_.attempts.size() ? nullptr : &plan_.attempts[attempts_ - 1];
  }
  const LookupPlan* lookup() const { return !looking_up_ || lookups_ > plan_.lookups.size() ? nullptr : &plan_.lookups[lookups_ - 1]; }
  Millis until(Millis moment) const { return moment + shift_ - sim_.environment.now(); }

  Reaction react(const embedded::Broker& broker, const wire::Command& request) {
    const auto message = wire::read_send_request(request);
    if (!playing_ || !message) return {};
    actual_.arrived.push_back({broker.name(), message->queue_id});
    const AttemptPlan* planned = attempt();
    if (!planned) return {};
    if (!planned->at) return {.kind = Reaction::Kind::silence};
    Reaction reaction{.delay = until(*planned->at), .code = planned->code};
    switch (planned->what) {
      case What::answer: reaction.status = wire::ResponseCode{planned->code}; break;
      case What::broker_error: reaction.kind = Reaction::Kind::refuse; break;
      case What::closed_fresh:
      case What::closed_reused: reaction.kind = Reaction::Kind::close; break;
      case What::undecodable: reaction.kind = Reaction::Kind::garbage; break;
      default: reaction.kind = Reaction::Kind::silence; break;
    }
    return reaction;
  }

  Reaction answer(const wire::Command& request) {
    const LookupPlan* look_up_plan = playing_ ? lookup() : nullptr;
    if (!look_up_plan) return {};
    if (!look_up_plan->at || look_up_plan->failure == core::LookupFailure::timed_out) return {.kind = Reaction::Kind::silence};
    const Millis delay = until(*look_up_plan->at);
    if (look_up_plan->failure == core::LookupFailure::unknown_topic)
      return {.kind = Reaction::Kind::refuse, .delay = delay, .code = kTopicNotExist};
    if (look_up_plan->failure) return {.kind = Reaction::Kind::refuse, .delay = delay, .code = kSystemError};
    sim_.name_server.set_route(wire::read_route_request(request)->topic, with_sim_addresses(*look_up_plan->route));
    return {.delay = delay};
  }

  IoFault fault(IoStep step, const Address& peer) {
    if (!playing_) return {};
    const LookupPlan* look_up_plan = lookup();
    if (look_up_plan && step == IoStep::connect && look_up_plan->failure == core::LookupFailure::connect_failed)
      return {IoFault::Kind::refused, until(*look_up_plan->at)};
    const AttemptPlan* planned = attempt();
    if (!planned || peer.host != "host-" + planned->broker) return {};
    const Millis delay = planned->at ? until(*planned->at) : 0;
    if (step == IoStep::connect && planned->what == What::connect_refused) return {IoFault::Kind::refused, delay};
    if (step == IoStep::connect && planned->what == What::bad_argument) return {IoFault::Kind::failed, delay};
    if (step == IoStep::resolve && planned->what == What::name_not_resolved) return {IoFault::Kind::not_resolved, delay};
    if (step == IoStep::connect && planned->what == What::connect_timed_out) return {IoFault::Kind::silence, 0};
    if (step == IoStep::write && planned->what == What::send_failed) return {IoFault::Kind::failed, delay};
    const bool stays_here =
        first().mode == core::Mode::oneway && planned->what != What::handed_off;  // it can fail only while it is written
    const bool closes = planned->what == What::closed_fresh || planned->what == What::closed_reused;
    if (step == IoStep::write && stays_here) return {closes ? IoFault::Kind::closed : IoFault::Kind::silence, delay};
    if (step == IoStep::write && planned->stays_unwritten()) return {IoFault::Kind::silence, 0};
    if (step == IoStep::write && planned->handed) return {IoFault::Kind::late, until(*planned->handed)};
    return {};
  }

  /// The delay of the timer of the current look-up, pause or attempt, and how late the timer runs.
  std::pair<Millis, Millis> timer() const {
    if (const LookupPlan* look_up_plan = lookup()) return {look_up_plan->limit, look_up_plan->late};
    if (pausing_ && pauses_ <= plan_.pauses.size()) return {plan_.pauses[pauses_ - 1].length, plan_.pauses[pauses_ - 1].late};
    if (const AttemptPlan* planned = attempt()) return {planned->attempt.limit, planned->late};
    return {-1, 0};
  }

  /// How late a timer runs. Only the timer of the current step is late: the first one with its delay.
  Millis lateness(Millis delay) {
    const auto [expected, late] = timer();
    if (!playing_ || armed_ || delay != expected) return 0;
    armed_ = true;
    return late;
  }

  const CasePlan& plan_;
  CaseResult actual_;
  ShadowExecutor shadow_;
  SimCluster sim_;
  bool playing_ = false, looking_up_ = false, pausing_ = false, armed_ = false;
  Millis shift_ = 0;
  std::size_t attempts_ = 0, lookups_ = 0, pauses_ = 0;
  std::vector<std::thread> callers_;
};

}  // namespace

std::vector<std::string> play(const CasePlan& plan) { return compare(plan, CasePlayer(plan).run()); }

}  // namespace sidestep::test
