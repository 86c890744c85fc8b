// Maintenance and faults of brokers, name servers and networks, as one table. The producer has its
// default settings. Unless a situation says otherwise, 20 sends a second run for 60 s, and the
// fault begins at 10 s. Sends by key use 16 keys in turn.
#include <gtest/gtest.h>

#include <random>
#include <set>

#include "test_cluster/request_reader.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test::situations {
namespace {

using test_cluster::Broker;
using test_cluster::NameServer;

/// Brokers with four queues each, and two name servers.
struct World : SimCluster {
  explicit World(std::size_t count) : SimCluster(count, 4) {
    environment.set_latency(2);
    set_route(all());
    environment.inject([this](IoStep step, std::size_t, const Address& peer) {
      const bool is_lost = (step == IoStep::write && forgotten.erase(peer.host) > 0) ||
                           (step == IoStep::connect && unreachable == peer.host);
      if (step == IoStep::connect) forgotten.erase(peer.host);
      if (step == IoStep::write && !is_lost && nat_timeout > 0) {
        const Millis idle = environment.now() - std::exchange(used[peer.host], environment.now());
        if (idle > nat_timeout) return IoFault{IoFault::Kind::silence};
      }
      if (step == IoStep::connect) used[peer.host] = environment.now();
      return is_lost ? IoFault{IoFault::Kind::silence} : IoFault{};
    });
  }

  void at(Millis time, std::function<void()> work) { environment.at(1000 + time, std::move(work)); }
  void between(Millis from, Millis to, std::function<void()> begin, std::function<void()> stop) {
    from == 0 ? begin() : at(from, std::move(begin));
    at(to, std::move(stop));
  }
  void set_route(const RouteData& route) {
    for (NameServer* server : {&name_server, &second}) server->set_route("T", route);
  }
  RouteData all(std::int32_t queues = 4) {
    std::vector<std::pair<std::string, Address>> addresses;
    for (const auto& each : brokers) addresses.emplace_back(each->name(), each->address());
    return test_cluster::make_route(addresses, queues);
  }
  RouteData only_a() { return test_cluster::make_route({{"a", broker(0).address()}}, 4); }
  // These three change the last broker.
  RouteData read_only() {
    RouteData route = all();
    route.queue_datas->back().perm &= ~kWritable;
    return route;
  }
  RouteData with_addresses(std::int64_t id, const std::string& address) {
    RouteData route = all();
    route.broker_datas->back().broker_addrs = {{{id, address}}};
    return route;
  }
  RouteData without_master() { return with_addresses(1, "slave:10911"); }
  RouteData replaced() { return with_addresses(0, "successor:10911"); }
  Broker& last() { return *brokers.back(); }

  void restart_last(const RouteData& meanwhile, Millis duration) {
    between(
        10000, 10000 + duration, [=, this] { last().stop(), set_route(meanwhile); },
        [this] { last().start(), set_route(all()); });
  }
  void refuse(Broker& which, const Reaction& reaction, Millis duration) {
    between(
        10000, 10000 + duration, [=, &which] { which.react(on_sends(reaction)); },
        [&which] { which.react({}); });
  }
  void replace_frozen_master() {
    at(10000, [this] { last().freeze(true); });
    at(22000, [this] { set_route(replaced()); });
  }
  void both(void (*action)(NameServer&)) { action(name_server), action(second); }

  NameServer second{environment, {"second", 9876}};
  Broker successor{environment, brokers.back()->name(), {"successor", 10911}};
  std::unique_ptr<test_cluster::Listener> forwarder;
  std::set<std::string> forgotten;  ///< the open connection to each of these hosts is dead
  std::string unreachable;          ///< connects to this host hang
  Millis nat_timeout = 0;           ///< if set, a connection that was idle for this long is dead
  std::map<std::string, Millis> used;
  std::string name_servers = "names:9876;second:9876";
  Millis gap = 50, end = 60000;
  std::size_t at_once = 1;  ///< sends after each gap
  std::string padding;      ///< of each body
};

enum Mode { blocking, async, async_by_key };
constexpr const char* kModeNames[] = {"blocking", "async", "async by key"};

struct Situation {
  const char* name;
  std::size_t brokers;
  /// The failed sends of release 0.6.0, by Mode. A run may exceed them by 1 % of its sends.
  std::array<std::int64_t, 3> failed;
  void (*set_up)(World&);
};

const Reaction kNotReady = refusal(kSystemError, "name server not ready");
const Reaction kNoSlave = refusal(kSystemError, "in-sync replicas not enough");

// clang-format off
const Situation kSituations[] = {
  {"healthy", 2, {0, 0, 0}, [](World&) {}},

  {"frozen_master_replaced/1", 1, {181, 0, 0}, [](World& w) { w.replace_frozen_master(); }},
  {"frozen_master_replaced/2", 2, {0, 0, 0}, [](World& w) { w.replace_frozen_master(); }},
  {"frozen_master_replaced/200_a_second", 1, {1803, 0, 0}, [](World& w) { w.replace_frozen_master(); w.gap = 5; w.end = 30000; }},
  {"frozen_master_replaced/lone_send", 1, {1, 0, 0}, [](World& w) { w.replace_frozen_master(); w.gap = 11000; w.end = 12000; }},
  {"vanished_master_replaced", 1, {181, 0, 0}, [](World& w) {
     w.at(10000, [&] { w.last().stop(); w.unreachable = "host-a"; });
     w.at(22000, [&] { w.set_route(w.replaced()); }); }},

  {"restart/read_only_route", 1, {59, 0, 0}, [](World& w) { w.restart_last(w.read_only(), 3000); }},
  {"restart/slave_only_route", 1, {59, 0, 0}, [](World& w) { w.restart_last(w.without_master(), 3000); }},
  {"restart/slave_only_route_25s", 1, {499, 0, 0}, [](World& w) { w.restart_last(w.without_master(), 25000); }},
  {"restart/one_of_two", 2, {0, 0, 1}, [](World& w) { w.restart_last(w.without_master(), 10000); }},
  {"restart/behind_forwarder", 1, {58, 0, 0}, [](World& w) {
     w.between(10000, 13000,
       [&] { w.last().stop(); w.forwarder = w.environment.listen(w.last().address(), [](auto...) {}); },
       [&] { w.forwarder.reset(); w.last().start(); }); }},
  {"crash/leaves_route", 2, {0, 0, 1}, [](World& w) {
     w.at(10000, [&] { w.last().stop(); });
     w.at(12000, [&] { w.set_route(w.only_a()); }); }},

  {"remarks/slave_restart/1", 1, {190, 0, 0}, [](World& w) { w.refuse(w.last(), kNoSlave, 10000); }},
  {"remarks/slave_restart/2", 2, {0, 0, 0}, [](World& w) { w.refuse(w.last(), kNoSlave, 10000); }},
  {"remarks/no_mapped_file", 1, {190, 0, 0}, [](World& w) { w.refuse(w.last(), refusal(kSystemError, "create mapped file failed"), 10000); }},
  {"remarks/page_cache_busy", 1, {50, 0, 0}, [](World& w) { w.refuse(w.last(), refusal(kSystemError, "[PC_SYNCHRONIZED]broker busy"), 3000); }},
  {"remarks/topic_shrinks", 2, {0, 0, 0}, [](World& w) {
     w.at(10000, [&] {
       w.set_route(w.all(3));
       for (const auto& broker : w.brokers) broker->react([](const protocol::Command& request) {
         const bool is_gone = test_cluster::is_send(request) && test_cluster::read_send_request(request)->queue_id == 3;
         return is_gone ? refusal(kSystemError, "request queueId[3] is illegal") : Reaction{}; }); }); }},
  {"busy_for_25s", 2, {500, 0, 0}, [](World& w) { for (const auto& b : w.brokers) w.refuse(*b, test_cluster::busy(), 25000); }},

  {"load/burst_of_10000_to_busy_brokers", 2, {9634, 0, 129}, [](World& w) {
     for (const auto& b : w.brokers) b->limit(300, 200);
     w.at_once = 10000; w.end = 1; }},
  {"load/one_of_two_frozen_at_2000_a_second", 2, {0, 0, 0}, [](World& w) {
     w.between(1000, 7000, [&] { w.last().freeze(true); }, [&] { w.last().freeze(false); });
     w.gap = 1; w.at_once = 2; w.end = 8000; }},
  {"load/one_of_two_dead_at_200_a_second", 2, {0, 0, 5500}, [](World& w) { w.at(1000, [&] { w.last().stop(); }); w.gap = 5; w.end = 45000; }},

  {"names/mistyped_topic", 2, {20, 20, 20}, [](World& w) { w.both([](NameServer& s) { s.remove_route("T"); }); w.end = 1000; }},
  {"names/down_later", 2, {0, 0, 0}, [](World& w) { w.at(10000, [&] { w.both([](NameServer& s) { s.stop(); }); }); }},
  {"names/down_at_start_then_empty", 2, {300, 0, 0}, [](World& w) {
     w.between(0, 5000, [&] { w.both([](NameServer& s) { s.stop(); s.remove_route("T"); }); },
                        [&] { w.both([](NameServer& s) { s.start(); }); });
     w.at(15000, [&] { w.set_route(w.all()); }); }},
  {"names/not_ready_at_start", 2, {360, 0, 0}, [](World& w) {
     w.between(0, 18000, [&] { w.both([](NameServer& s) { s.react(always(kNotReady)); }); },
                         [&] { w.both([](NameServer& s) { s.react({}); }); }); }},
  {"names/first_not_ready", 2, {0, 0, 0}, [](World& w) { w.name_server.react(always(kNotReady)); }},
  {"names/first_frozen", 2, {0, 0, 0}, [](World& w) { w.name_server.freeze(true); }},
  {"names/first_lacks_topic", 2, {0, 0, 0}, [](World& w) { w.name_server.remove_route("T"); }},
  {"names/first_has_no_master_at_start", 1, {0, 0, 0}, [](World& w) { w.name_server.set_route("T", w.without_master()); }},
  {"names/first_loses_master", 1, {0, 0, 0}, [](World& w) { w.at(10000, [&] { w.name_server.set_route("T", w.without_master()); }); }},
  {"names/first_loses_master_second_slow", 1, {0, 0, 0}, [](World& w) {
     w.at(10000, [&] { w.name_server.set_route("T", w.without_master()); w.second.react(always({.delay = 400})); }); }},
  {"names/first_omits_broker", 2, {0, 0, 0}, [](World& w) {
     w.between(25000, 45000, [&] { w.name_server.set_route("T", w.only_a()); }, [&] { w.set_route(w.all()); }); }},
  {"names/first_omits_busy_broker", 2, {0, 0, 0}, [](World& w) {
     w.between(25000, 45000, [&] { w.name_server.set_route("T", w.only_a()); w.last().react(on_sends(test_cluster::busy(), 5)); },
                             [&] { w.set_route(w.all()); }); }},
  {"names/both_send_empty_route", 2, {0, 0, 0}, [](World& w) { w.at(10000, [&] { w.set_route(test_cluster::make_route({}, 1)); }); }},
  {"names/first_stale_at_start", 1, {0, 0, 0}, [](World& w) { w.name_server.set_route("T", w.with_addresses(0, "gone:1")); }},
  {"names/first_keeps_dead_master", 1, {0, 0, 0}, [](World& w) { w.at(10000, [&] { w.last().stop(); w.second.set_route("T", w.replaced()); }); }},
  {"names/first_keeps_frozen_master", 1, {0, 0, 0}, [](World& w) { w.at(10000, [&] { w.last().freeze(true); w.second.set_route("T", w.replaced()); }); }},
  {"names/first_keeps_demoted_master", 1, {0, 0, 0}, [](World& w) {
     w.at(10000, [&] { w.last().react(on_sends(refusal(kServiceNotAvailable))); w.second.set_route("T", w.replaced()); }); }},
  {"names/first_keeps_dead_broker", 2, {0, 0, 1}, [](World& w) { w.at(10000, [&] { w.last().stop(); w.second.set_route("T", w.only_a()); }); }},
  {"names/second_keeps_dead_broker", 2, {0, 0, 1}, [](World& w) { w.at(10000, [&] { w.last().stop(); w.name_server.set_route("T", w.only_a()); }); }},
  {"names/second_keeps_busy_broker", 2, {0, 0, 0}, [](World& w) {
     w.at(10000, [&] { w.last().react(on_sends(test_cluster::busy())); w.name_server.set_route("T", w.only_a()); }); }},
  {"names/old_master_returns", 2, {0, 0, 0}, [](World& w) {
     w.at(10000, [&] { w.last().stop(); });
     w.at(11000, [&] { w.set_route(w.replaced()); });
     w.at(21000, [&] { w.last().start(); w.successor.stop(); w.name_server.set_route("T", w.all()); }); }},
  {"names/one_host_first_address_frozen", 2, {0, 0, 0}, [](World& w) {
     w.environment.set_host("all", {"names", "second"}); w.name_servers = "all:9876"; w.name_server.freeze(true); }},

  {"nat/forgets_all/1", 1, {0, 0, 0}, [](World& w) { w.at(10000, [&] { w.forgotten = {"host-a", "names", "second"}; }); }},
  {"nat/forgets_all/2", 2, {0, 0, 0}, [](World& w) { w.at(10000, [&] { w.forgotten = {"host-a", "host-b", "names", "second"}; }); }},
  {"nat/forgets_all/lone_send", 1, {0, 0, 0}, [](World& w) {
     w.at(10000, [&] { w.forgotten = {"host-a", "names", "second"}; }); w.gap = 11000; w.end = 12000; }},
  {"nat/idle_timeout", 2, {0, 0, 0}, [](World& w) { w.nat_timeout = 60000; w.gap = 100000; w.end = 1000000; }},
  {"slow_link/2MB_in_4s", 1, {6, 0, 0}, [](World& w) {
     w.environment.set_link_rate(500); w.gap = 10000;
     for (std::mt19937 random(1); w.padding.size() < 2000000;) w.padding += static_cast<char>(random()); }},
};
// clang-format on

void expect_few_failures(const Situation& situation, Mode mode) {
  World world(situation.brokers);
  situation.set_up(world);
  world.start({.name_servers = world.name_servers});

  std::int64_t sends = 0, ended = 0, failed = 0;
  std::set<std::int64_t> confirmed, absent;
  std::string example;
  for (Millis time = 0; time < world.end; time += world.gap) {
    for (std::size_t i = 0; i < world.at_once; ++i, ++sends) {
      producer::Call call{.message = {"T", std::to_string(sends) + " " + world.padding},
                          .mode = mode == blocking ? core::Mode::sync : core::Mode::async};
      if (mode == async_by_key)
        call.options.selector = producer::by_key("k" + std::to_string(sends % 16));
      call.blocks = mode == blocking;
      const auto record = [&, sends](const SendResult& result) {
        ++ended;
        if (!result.may_be_stored) (result.ok() ? confirmed : absent).insert(sends);
        if (!result.ok() && failed++ == 0) example = result.error->text;
      };
      world.producer->submit({record}, call);
    }
    world.environment.run_for(world.gap);
  }
  world.environment.run_for(31000);

  ASSERT_EQ(ended, sends);
  EXPECT_LE(failed, situation.failed[mode] + sends / 100) << "the first error: " << example;
  std::vector<const Broker*> brokers{&world.successor};
  for (const auto& broker : world.brokers) brokers.push_back(broker.get());
  for (const Broker* broker : brokers) {
    for (const auto& request : broker->stored()) {
      confirmed.erase(std::stoll(request.body));
      EXPECT_FALSE(absent.contains(std::stoll(request.body))) << "a failed send is stored";
    }
  }
  EXPECT_TRUE(confirmed.empty()) << "a confirmed message is not stored";
}

class Situations : public testing::TestWithParam<Situation> {};

// [PR-7] [PR-12] [PR-15] [PR-16] [PR-19] [PR-50] [PR-71] [PR-72] [PR-73] [PR-74] [PR-140]
TEST_P(Situations, FailFewSends) {
  for (const Mode mode : {blocking, async, async_by_key}) {
    SCOPED_TRACE(kModeNames[mode]);
    expect_few_failures(GetParam(), mode);
  }
}

INSTANTIATE_TEST_SUITE_P(, Situations, testing::ValuesIn(kSituations), [](const auto& given) {
  std::string name = given.param.name;
  std::ranges::replace(name, '/', '_');
  return name;
});

}  // namespace
}  // namespace sidestep::test::situations
