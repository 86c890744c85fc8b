#include "proptests/producer/scenario.h"

namespace sidestep::proptests {
namespace {

using namespace producer::test;
using core::Millis;
using support::Random;

bool one_in(Random& random, std::uint64_t n) { return random.below(n) == n - 1; }

/// Each event of SL-60. The latencies are at the steps of the tables and at the time limits.
Reply random_reply(Random& random) {
  std::vector<Reply> replies{{},
                             {.code = 10},
                             {.code = 11},
                             kRefused,
                             {AttemptOutcome::send_failed},
                             {AttemptOutcome::undecodable}};
  for (const std::int32_t code : {1, 2, 13, 14, 17, 1500, 1500})
    replies.push_back(error_code(code));
  Reply reply = random.of(replies);
  reply.latency = random.of<Millis>({0, 0, 0, 1, 549, 550, 999, 1000, 2000, 3000});
  return reply;
}

/// The latencies are at the time limits of a name server, of a refresh and of a send.
Reply random_name_server_reply(Random& random) {
  Reply reply;
  if (one_in(random, 4))
    reply = random.of({kRefused, error_code(core::kTopicNotExist), {AttemptOutcome::undecodable}});
  reply.latency = random.of<Millis>({0, 0, 0, 0, 1, 600, 999, 1000, 3000});
  return reply;
}

/// Two long scopes make a list that the standard library no longer sorts by insertion.
std::vector<std::string> random_owners(Random& random, const std::vector<std::string>& brokers) {
  std::vector<std::string> owners{random.of(brokers)};
  for (const auto total = random.of<std::size_t>({1, 2, 3, 12, 12}); owners.size() < total;)
    owners.push_back(one_in(random, 16) ? "" : random.of(brokers));
  return owners;
}

}  // namespace

producer::ProducerSettings Options::settings() const {
  // It differs for any two brokers, also for mock brokers, and is not in the order of their names.
  const auto tie_breaker = [](std::string_view name) {
    return static_cast<std::uint32_t>(name.back()) * 5 % 32;
  };
  return {.send_msg_timeout = milliseconds(timeout),
          .send_msg_max_timeout_per_request = milliseconds(attempt_timeout),
          .retry_times_when_send_failed = retries,
          .retry_another_broker_when_not_store_ok = retries_if_not_ok,
          .fault_strategy = {.send_latency_fault_enable = isolates,
                             .random = [number = random_number] { return number; },
                             .tie_breaker = tie_breaker}};
}

std::ostream& operator<<(std::ostream& out, const Options& options) {
  return out << "timeout " << options.timeout << " ms, per attempt " << options.attempt_timeout
             << " ms, " << options.retries << " retries"
             << (options.retries_if_not_ok ? ", also if not OK" : "")
             << (options.isolates ? ", with" : ", without") << " isolation, random number "
             << options.random_number;
}

std::ostream& operator<<(std::ostream& out, const PublishedRoute& route) {
  out << "the route";
  for (const auto& [broker, queues] : route.brokers) out << " " << broker << ":" << queues;
  for (const auto& [scope, owners] : route.scopes) {
    out << ", whose scope " << scope << " has the owners";
    for (const std::string& owner : owners) out << " " << (owner.empty() ? "-" : owner);
  }
  return out;
}

std::ostream& operator<<(std::ostream& out, const Destination& destination) {
  if (destination.queue) return out << "the queue " << *destination.queue;
  return out << (destination.key ? "the key " + *destination.key : "any queue");
}

std::ostream& operator<<(std::ostream& out, const Round& round) {
  if (round.new_route) out << *round.new_route << "; ";
  if (round.queues_move) out << "static queues move; ";
  out << "masters in " << round.domain << "; ";
  for (std::size_t i = 0; i < kNameServers.size(); ++i)
    out << kNameServers[i] << ": " << round.name_servers[i] << "; ";
  out << "a pause of " << round.pause << " ms; " << (round.refreshes ? "a refresh; " : "")
      << "a send to " << round.destination;
  for (const Reply& reply : round.replies) out << ", " << reply;
  return out;
}

Options random_options(Random& random, bool is_modern) {
  return {.timeout = random.of<Millis>({3000, 1000, 10000}),
          .attempt_timeout = is_modern ? random.of<Millis>({0, 1000}) : 0,
          .retries = random.of({2, 0, 4}),
          .retries_if_not_ok = one_in(random, 2),
          .isolates = one_in(random, 2),
          .random_number = static_cast<std::int32_t>(random.between(0, 1 << 30))};
}

Route random_brokers(Random& random, std::int32_t least_queues) {
  Route route;
  for (const auto count = random.between(1, 4); std::ssize(route) < count;) {
    std::string name(1, static_cast<char>(random.between('a', 'h')));
    while (route.contains(name)) ++name[0];
    route[name] = static_cast<std::int32_t>(random.between(least_queues, 3));
  }
  return route;
}

PublishedRoute random_route(Random& random) {
  PublishedRoute route{random_brokers(random, /*least_queues=*/0)};
  if (!one_in(random, 3)) return route;
  std::map<std::string, std::vector<std::string>> brokers_by_scope;
  for (const auto& [broker, queues] : route.brokers)
    brokers_by_scope[random.of({"__global__", "s"})].push_back(broker);
  for (const auto& [scope, brokers] : brokers_by_scope)
    route.scopes[scope] = random_owners(random, brokers);
  return route;
}

std::size_t random_number_of_name_servers(Random& random) {
  return 1 + random.below(kNameServers.size());
}

Destination random_destination(Random& random) {
  if (one_in(random, 5)) return {.key = "order-" + std::to_string(random.below(24))};
  if (one_in(random, 5)) return {.queue = {{random.of({"b", "__syslo__global__"}), 1}}};
  return {};
}

std::deque<Reply> random_replies(Random& random) {
  std::deque<Reply> replies(random.below(6));
  for (Reply& reply : replies) reply = random_reply(random);
  return replies;
}

Round random_round(Random& random) {
  Round round{.new_route = one_in(random, 4) ? std::optional(random_route(random)) : std::nullopt,
              .queues_move = one_in(random, 4),
              .domain = random.of({".east", ".east", ".west"}),
              .name_servers = {random_name_server_reply(random)},
              .pause = random.of<Millis>({0, 0, 2000, 10000, 30000}),
              .refreshes = one_in(random, 2),
              .destination = random_destination(random),
              .replies = random_replies(random)};
  // These choices come last, because the fuzzer's corpus depends on the order of those above.
  while (round.name_servers.size() < kNameServers.size())
    round.name_servers.push_back(random_name_server_reply(random));
  return round;
}

}  // namespace sidestep::proptests
