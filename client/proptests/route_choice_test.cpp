// The choice among the routes of several name servers [PR-140].
#include "sidestep/client/sender/route_choice.h"

#include "proptests/generators.h"

namespace sidestep::proptests {
namespace {

using client::TopicRoute;
using protocol::Address;

/// Each of three brokers may be absent, read-only or without a master, and has two machines.
TopicRoute any_route() {
  TopicRoute route;
  for (const std::string broker : {"a", "b", "c"}) {
    const int machine = *between(0, 2).as("master");
    if (machine > 0) route.masters[broker] = {broker + std::to_string(machine), 1};
    const int queues = *between(0, 2).as("queues");
    for (int id = 0; id < queues; ++id) route.list.queues.push_back({broker, id});
  }
  return route;
}

struct Query {
  Query() {
    for (int i = *between(1, 4).as("name servers"); i > 0; --i) offers.push_back(any_route());
    if (*any_flag("a name server agrees with the cache")) offers.back() = current;
    for (const char* host : {"a1", "a2", "b1", "b2", "c1", "c2"})
      if (*one_of<bool>({false, false, true}).as(host)) failing.insert({host, 1});
  }

  /// The route's queues on masters that are failing, or on those that are not.
  std::ptrdiff_t count(const TopicRoute& route, bool are_failing) const {
    return std::ranges::count_if(route.list.queues, [&](const MessageQueue& queue) {
      const auto master = route.masters.find(queue.broker_name);
      return master != route.masters.end() && failing.contains(master->second) == are_failing;
    });
  }
  std::ptrdiff_t working_queues(const TopicRoute& route) const {
    return count(route, /*are_failing=*/false);
  }
  std::ptrdiff_t failing_queues(const TopicRoute& route) const {
    return count(route, /*are_failing=*/true);
  }
  const TopicRoute& choice() const { return choose_route(offers, current, failing); }

  TopicRoute current = any_route();
  std::vector<TopicRoute> offers;
  std::set<Address> failing;
};

RC_GTEST_PROP(RouteChoice, no_offer_has_more_working_queues, ()) {
  const Query query;
  for (const TopicRoute& offer : query.offers)
    RC_ASSERT(query.working_queues(offer) <= query.working_queues(query.choice()));
}

RC_GTEST_PROP(RouteChoice, a_failing_master_is_dropped_if_that_costs_nothing, ()) {
  const Query query;
  const TopicRoute& chosen = query.choice();
  RC_PRE(query.working_queues(chosen) > 0);
  for (const TopicRoute& offer : query.offers) {
    if (query.working_queues(offer) == query.working_queues(chosen))
      RC_ASSERT(chosen.list.queues.size() <= offer.list.queues.size());
  }
}

RC_GTEST_PROP(RouteChoice, a_failing_master_is_better_than_none, ()) {
  const Query query;
  const auto has_master = [&](const TopicRoute& route) {
    return query.working_queues(route) + query.failing_queues(route) > 0;
  };
  RC_PRE(std::ranges::any_of(query.offers, has_master));
  RC_ASSERT(has_master(query.choice()));
}

RC_GTEST_PROP(RouteChoice, the_order_of_the_responses_does_not_matter, ()) {
  Query query;
  const TopicRoute chosen = query.choice();
  std::ranges::reverse(query.offers);
  RC_ASSERT(query.choice() == chosen);
}

RC_GTEST_PROP(RouteChoice, the_route_does_not_flap_while_its_masters_work, ()) {
  Query query;
  query.current = TopicRoute(query.choice());
  RC_PRE(query.failing_queues(query.current) == 0);
  RC_ASSERT(query.choice() == query.current);
}

}  // namespace
}  // namespace sidestep::proptests
