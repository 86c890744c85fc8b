#include "client/proptests/history/scenario.h"

#include <array>
#include <boost/describe/enum_to_string.hpp>
#include <boost/describe/enumerators.hpp>
#include <boost/describe/members.hpp>
#include <boost/mp11/algorithm.hpp>
#include <cstdint>
#include <type_traits>

namespace sidestep::proptests::history {

namespace {

using support::Random;

/// Replaces `value` with one of the others, in `percent` % of the calls.
template <class T>
void vary(Random& random, T& value, std::size_t percent,
          std::initializer_list<std::type_identity_t<T>> others) {
  // It always takes two numbers, so that shrinking one member leaves the later ones as they are.
  const T other = random.of(others);
  if (!random.percent(100 - percent)) value = other;
}

Send random_send(Random& random) {
  using enum Content;
  Send send;
  vary(random, send.topic, 60,
       {Topic::abc, Topic::abc, Topic::abc, Topic::c, Topic::c, Topic::unknown});
  vary(random, send.mode, 30, {Mode::blocking, Mode::oneway, Mode::batch});
  vary(random, send.target, 60,
       {Target::key_0, Target::key_0, Target::key_3, Target::named_queue, Target::selector});
  vary(random, send.content, 40,
       {tagged, timed, large, illegal, illegal, empty, reserved_property});
  vary(random, send.count, 60, {3, 10, 140});
  vary(random, send.gap, 40, {2, 100});
  vary(random, send.timeout, 40, {5000, 3000, 300});
  vary(random, send.timeouts_vary, 40, {send.timeout > 0});
  vary(random, send.cancel_after, 10, {500});
  return send;
}

SetFault random_broker_fault(Random& random) {
  using enum Fault;
  SetFault step{random.of({Servers::a_and_b, Servers::a, Servers::b})};
  vary(random, step.fault, 75,
       {stopped, stopped, frozen, frozen, unreachable, slow, slow_connects, busy, responding,
        responding, responding, no_permission, going_away, flaky});
  vary(random, step.fault, 2, {corrupt});  // rare, because few promises hold afterwards
  vary(random, step.lasts, 40, {3500, 12000});
  vary(random, step.leaves_route, 40, {step.servers != Servers::a_and_b});
  step.response = random_response(random);
  // Only for these does a possible copy depend on the kind of request.
  vary(random, step.response, 25,
       {Response::synchronized_as_busy, Response::synchronized_as_error});
  if (step.fault != responding) step.response = SetFault().response;
  return step;
}

SetFault random_name_server_fault(Random& random) {
  SetFault step{random.of({Servers::name_servers, Servers::first_name_server})};
  vary(random, step.fault, 65, {Fault::stopped, Fault::frozen});
  vary(random, step.fault, 5, {Fault::corrupt});
  return step;
}

SetRoute random_route(Random& random) {
  using enum Route;
  SetRoute step;
  vary(random, step.route, 85,
       {without_a, without_b, a_drained, no_queues, more_queues, a_failed_over});
  vary(random, step.first_name_server_is_stale, 10, {true});
  return step;
}

decltype(Step::action) random_action(Random& random) {
  const std::uint64_t percentile = random.below(100);
  if (percentile < 50) return random_send(random);
  if (percentile < 70) return random_broker_fault(random);
  if (percentile < 82) return random_route(random);
  if (percentile < 87) return random_name_server_fault(random);
  if (percentile < 93) return Cancel{random.of<std::size_t>({0, 1, 2, 9})};
  if (percentile < 96) return Flush{};
  if (percentile < 97) return GetQueues{};
  if (percentile < 98) return SetCredentials{};
  return Shutdown{random.of<Millis>({0, 2000, 99000})};
}

/// Prints "{topic: abc, count: 3}".
template <class T>
void print_members(std::ostream& out, const T& object) {
  namespace describe = boost::describe;
  const T defaults{};
  const char* separator = "";
  out << '{' << std::boolalpha;
  boost::mp11::mp_for_each<describe::describe_members<T, describe::mod_public>>([&](auto member) {
    const auto& value = object.*member.pointer;
    if (value == defaults.*member.pointer) return;
    out << separator << member.name << ": ";
    separator = ", ";
    if constexpr (std::is_enum_v<std::remove_cvref_t<decltype(value)>>)
      out << describe::enum_to_string(value, "?");
    else
      out << value;
  });
  out << '}';
}

}  // namespace

Response random_response(Random& random) {
  using Enumerators = boost::describe::describe_enumerators<Response>;
  return static_cast<Response>(random.below(boost::mp11::mp_size<Enumerators>::value));
}

Setup random_setup(Random& random) {
  Setup setup;
  vary(random, setup.linger, 50, {5, 200});
  vary(random, setup.window, 60, {64, 8, 8, 4});
  vary(random, setup.max_pending, 25, {140});
  vary(random, setup.batch_size, 25, {300});
  vary(random, setup.retries, 35, {0, 1});
  vary(random, setup.retry_not_ok, 20, {true});
  vary(random, setup.latency, 65, {5, 0});
  vary(random, setup.is_cold, 50, {true});
  vary(random, setup.has_proxy, 25, {true});
  // SimProxy empties its output once a ms, so a round trip must take at least that long.
  if (setup.has_proxy && setup.latency == 0) setup.latency = 1;
  vary(random, setup.background, 60,
       {{.target = Target::key_0}, {.topic = Topic::c}, {.topic = Topic::abc, .count = 20}});
  return setup;
}

Step random_step(Random& random) {
  Step step{random_action(random)};
  vary(random, step.wait, 75, {0, 1, 3, 10, 300, 1000, 4000, 15000, 29000});
  vary(random, step.wait, 1, {340000});  // routes and connections become idle
  return step;
}

std::ostream& operator<<(std::ostream& out, const Send& send) {
  print_members(out, send);
  return out;
}

std::ostream& operator<<(std::ostream& out, const Scenario& scenario) {
  constexpr std::array kActions{"Send",           "Cancel",   "Flush",    "GetQueues",
                                "SetCredentials", "Shutdown", "SetFault", "SetRoute"};
  static_assert(kActions.size() == std::variant_size_v<decltype(Step::action)>);
  out << "Setup";
  print_members(out, scenario.setup);
  for (const Step& step : scenario.steps) {
    out << '\n' << kActions[step.action.index()];
    std::visit([&out](const auto& action) { print_members(out, action); }, step.action);
    if (step.wait) out << ", then wait " << *step.wait << " ms";
  }
  return out;
}

}  // namespace sidestep::proptests::history
