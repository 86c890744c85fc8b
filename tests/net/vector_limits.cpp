#include "tests/net/vector_limits.h"

#include <algorithm>
#include <map>

#include "net/routes/routes.h"
#include "tests/net/codes.h"

namespace sidestep::test {

namespace {

using core::What;

constexpr Millis kNever = Millis{1} << 30;

/// Follows the state of the connections, and checks that each attempt can end as planned.
void check_connections(CasePlan& plan) {
  enum class ConnectionState { none, used };
  std::map<std::string, ConnectionState> connections;
  for (AttemptPlan& planned : plan.attempts) {
    const std::string& broker = planned.broker;
    const bool is_simulated = broker.size() == 1 && broker[0] >= 'a' && broker[0] <= 'e';
    const bool first = !connections.contains(broker);
    ConnectionState& state = connections[broker];
    const Millis took = planned.at.value_or(plan.ends) - planned.begins;
    if (planned.what == What::no_address) {
      if (took != 0) throw Unplayable{"a producer notices a missing address at once"};
      plan.without_address.insert(broker);
      continue;
    }
    if (!is_simulated && !fails_to_connect(planned.what)) throw Unplayable{"the simulation has only the brokers a to e"};
    if (plan.without_address.contains(broker)) throw Unplayable{"a missing address appears again"};
    if (first && planned.what == What::closed_reused) {
      plan.connected.insert(broker);
      state = ConnectionState::used;
    }
    if (planned.what == What::silent && planned.at && took < planned.attempt.limit)
      throw Unplayable{"an attempt is silent only after its limit"};
    if (planned.what == What::connect_timed_out && took == 0) throw Unplayable{"a connect does not time out after 0 ms"};
    if (planned.what == What::connect_timed_out && took >= planned.attempt.limit)
      throw Unplayable{"an attempt that reaches its limit while connecting is silent"};
    const bool open = state == ConnectionState::used;
    if (planned.what == What::closed_reused && !open) throw Unplayable{"a used connection closes, but there is none"};
    if (planned.what == What::closed_fresh && open) throw Unplayable{"a fresh connection closes, but there is a used one"};
    if (fails_to_connect(planned.what) && open) throw Unplayable{"connecting to the broker fails, but there is a connection"};
    const bool handed_too_early = planned.handed && (fails_to_connect(planned.what) || planned.what == What::send_failed);
    plan.without_hand_over = plan.without_hand_over || handed_too_early;
    if (handed_too_early) planned.handed.reset();
    const bool lasts =
        planned.what == What::answer || planned.what == What::silent || (planned.what == What::broker_error && planned.code != kGoAway);
    state = lasts ? ConnectionState::used : ConnectionState::none;
  }
}

/// Sets the producer's timeouts, which are the same for the whole case.
void set_timeouts(CasePlan& plan) {
  plan.settings.poll = plan.settings.heartbeat = plan.settings.detect = kNever;
  plan.settings.connect_timeout = plan.settings.name_server_timeout = kNever;
  for (AttemptPlan& planned : plan.attempts) {
    if (!planned.at) planned.late = kNever;
    const Millis took = planned.at.value_or(0) - planned.begins;
    if (planned.what != What::connect_timed_out) continue;
    if (plan.settings.connect_timeout != kNever && plan.settings.connect_timeout != took)
      throw Unplayable{"connects time out after different times, but there is only one setting"};
    plan.settings.connect_timeout = took;
  }
  for (const LookupPlan& lookup : plan.lookups)
    if (lookup.failure == core::LookupFailure::timed_out) plan.settings.name_server_timeout = *lookup.at - lookup.begins;
}

void check_name_server(const CasePlan& plan) {
  for (std::size_t i = 0; i < plan.lookups.size(); ++i) {
    const bool in_use = i > 0 || plan.cached || !plan.connected.empty() || !plan.without_address.empty();
    if (plan.lookups[i].failure == core::LookupFailure::connect_failed && in_use)
      throw Unplayable{"connecting to the name server fails, but there is a connection"};
  }
}

/// [PR-27] Checks that the producer may begin each look-up between two attempts at once.
void check_look_up_intervals(const CasePlan& plan) {
  constexpr Millis kForSends = net::Routes::Intervals{}.min_for_sends;
  for (const LookupPlan& lookup : plan.lookups) {
    const auto is_near = [&lookup](Millis asked) { return asked <= lookup.begins && lookup.begins - asked < kForSends; };
    const bool near_look_up = std::ranges::any_of(
        plan.lookups, [&](const LookupPlan& look_up_plan) { return &look_up_plan < &lookup && is_near(look_up_plan.begins); });
    const bool near_refresh =
        std::ranges::any_of(plan.attempts, [&](const AttemptPlan& planned) { return planned.attempt.refresh && is_near(planned.begins); });
    if (lookup.again && (near_look_up || near_refresh)) throw Unplayable{"a topic is looked up for sends at most every 100 ms"};
  }
}

void check_settings(net::Settings settings) {
  try {
    settings.name_servers = "names:9876";
    net::check(settings);
  } catch (const net::SettingsError& error) {
    throw Unplayable{"a producer rejects this setting: " + error.part};
  }
}

}  // namespace

void fit_to_producer(CasePlan& plan) {
  check_connections(plan);
  set_timeouts(plan);
  check_name_server(plan);
  check_look_up_intervals(plan);
  check_settings(plan.settings);
}

}  // namespace sidestep::test
