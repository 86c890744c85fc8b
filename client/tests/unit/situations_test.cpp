// Maintenance and faults of brokers, name servers and networks. The producer has its default
// settings, with and without `linger`. Unless a situation says otherwise, 20 sends a second run for
// 60 s, and the fault begins at 10 s. Sends by key use 16 keys in turn.
#include <gtest/gtest.h>

#include <random>
#include <set>

#include "client/tests/unit/helpers.h"
#include "tools/test_cluster/request_reader.h"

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
      return is_lost(step, peer.host) ? IoFault{IoFault::Kind::silence} : IoFault{};
    });
  }

  /// Whether the network drops the packets of this step.
  bool is_lost(IoStep step, const std::string& host) {
    if (step != IoStep::connect && step != IoStep::write) return false;
    const bool was_forgotten = forgotten.contains(host);
    const bool was_idle = nat_timeout > 0 && environment.now() - used[host] > nat_timeout;
    forgotten.erase(host);
    used[host] = environment.now();
    return step == IoStep::connect ? host == unreachable : was_forgotten || was_idle;
  }

  void at(Millis time, std::function<void()> work) { environment.at(1000 + time, std::move(work)); }
  void between(Millis from, Millis to, std::function<void()> begin, std::function<void()> stop) {
    if (from == 0)
      begin();
    else
      at(from, std::move(begin));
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
        10000, 10000 + duration,
        [=, this] {
          last().stop();
          set_route(meanwhile);
        },
        [this] {
          last().start();
          set_route(all());
        });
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
  void both(void (*action)(NameServer&)) {
    action(name_server);
    action(second);
  }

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

/// The failed sends that were measured in each mode. Runs are deterministic, so there is no slack.
struct Limits {
  std::int64_t blocking = 0;
  std::int64_t async = 0;
  std::int64_t by_key = 0;
  std::int64_t linger = 0;
  std::int64_t linger_by_key = 0;
};

struct Mode {
  const char* name;
  std::int64_t Limits::* limit;
  bool blocks = false;
  bool has_keys = false;
  Duration linger{};
};

constexpr Mode kModes[] = {
    {.name = "blocking", .limit = &Limits::blocking, .blocks = true},
    {.name = "async", .limit = &Limits::async},
    {.name = "by_key", .limit = &Limits::by_key, .has_keys = true},
    {.name = "linger", .limit = &Limits::linger, .linger = 5ms},
    {.name = "linger_by_key", .limit = &Limits::linger_by_key, .has_keys = true, .linger = 5ms}};

struct Situation {
  std::size_t brokers;
  void (*set_up)(World&);
  Limits max_failed{};
};

const Reaction kNotReady = refusal(kSystemError, "name server not ready");
const Reaction kNoSlave = refusal(kSystemError, "in-sync replicas not enough");

void expect_few_failures(const Situation& situation, const Mode& mode) {
  World world(situation.brokers);
  situation.set_up(world);
  world.start({.name_servers = world.name_servers, .linger = mode.linger});

  std::int64_t sends = 0, ended = 0, failed = 0;
  std::set<std::int64_t> confirmed, absent;
  std::string example;
  for (Millis time = 0; time < world.end; time += world.gap) {
    for (std::size_t i = 0; i < world.at_once; ++i, ++sends) {
      client::Call call{.message = {"T", std::to_string(sends) + " " + world.padding},
                        .mode = mode.blocks ? core::strict::Mode::sync : core::strict::Mode::async};
      if (mode.has_keys) call.options.selector = client::by_key("k" + std::to_string(sends % 16));
      call.blocks = mode.blocks;
      const auto record = [&, sends](const SendResult& result) {
        ++ended;
        if (result.ok()) {
          confirmed.insert(sends);
          return;
        }
        if (!result.may_be_stored) absent.insert(sends);
        if (failed == 0) example = result.error->text;
        ++failed;
      };
      world.producer->submit({record}, call);
    }
    world.environment.run_for(world.gap);
  }
  world.environment.run_for(31000);

  ASSERT_EQ(ended, sends);
  EXPECT_LE(failed, situation.max_failed.*mode.limit) << "the first error: " << example;
  std::vector<const Broker*> brokers{&world.successor};
  for (const auto& broker : world.brokers) brokers.push_back(broker.get());
  for (const Broker* broker : brokers) {
    for (const std::string& body : bodies_at(*broker)) {
      confirmed.erase(std::stoll(body));
      EXPECT_FALSE(absent.contains(std::stoll(body))) << "a failed send is stored";
    }
  }
  EXPECT_TRUE(confirmed.empty()) << "a confirmed message is not stored";
}

// Runs the situation in each mode, and checks its limits. Together, the situations cover
// [PR-7] [PR-12] [PR-15] [PR-16] [PR-19] [PR-50] [PR-71] [PR-72] [PR-73] [PR-74] [PR-140].
void check(const Situation& situation) {
  for (const Mode& mode : kModes) {
    SCOPED_TRACE(mode.name);
    expect_few_failures(situation, mode);
  }
}

// ---- The situations ----

TEST(Situations, healthy) {
  const auto set_up = [](World&) {};
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, frozen_master_replaced_1_broker) {
  const auto set_up = [](World& w) { w.replace_frozen_master(); };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 182}});
}

TEST(Situations, frozen_master_replaced_2_brokers) {
  const auto set_up = [](World& w) { w.replace_frozen_master(); };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, frozen_master_replaced_200_a_second) {
  const auto set_up = [](World& w) {
    w.replace_frozen_master();
    w.gap = 5;
    w.end = 30000;
  };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 1813}});
}

TEST(Situations, frozen_master_replaced_lone_send) {
  const auto set_up = [](World& w) {
    w.replace_frozen_master();
    w.gap = 11000;
    w.end = 12000;
  };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 1}});
}

TEST(Situations, vanished_master_replaced) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] {
      w.last().stop();
      w.unreachable = "host-a";
    });
    w.at(22000, [&] { w.set_route(w.replaced()); });
  };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 182}});
}

TEST(Situations, restart_read_only_route) {
  const auto set_up = [](World& w) { w.restart_last(w.read_only(), 3000); };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 51}});
}

TEST(Situations, restart_slave_only_route) {
  const auto set_up = [](World& w) { w.restart_last(w.without_master(), 3000); };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 51}});
}

TEST(Situations, restart_slave_only_route_25s) {
  const auto set_up = [](World& w) { w.restart_last(w.without_master(), 25000); };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 493}});
}

TEST(Situations, restart_one_of_two) {
  const auto set_up = [](World& w) { w.restart_last(w.without_master(), 10000); };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, restart_behind_forwarder) {
  const auto set_up = [](World& w) {
    w.between(
        10000, 13000,
        [&] {
          w.last().stop();
          w.forwarder = w.environment.listen(w.last().address(), [](auto...) {});
        },
        [&] {
          w.forwarder.reset();
          w.last().start();
        });
  };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 2}});
}

TEST(Situations, crash_leaves_route) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] { w.last().stop(); });
    w.at(12000, [&] { w.set_route(w.only_a()); });
  };
  check({.brokers = 2, .set_up = set_up, .max_failed = {.by_key = 1}});
}

TEST(Situations, remarks_slave_restart_1_broker) {
  const auto set_up = [](World& w) { w.refuse(w.last(), kNoSlave, 10000); };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 194}});
}

TEST(Situations, remarks_slave_restart_2_brokers) {
  const auto set_up = [](World& w) { w.refuse(w.last(), kNoSlave, 10000); };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, remarks_no_mapped_file) {
  const auto set_up = [](World& w) {
    w.refuse(w.last(), refusal(kSystemError, "create mapped file failed"), 10000);
  };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 194}});
}

TEST(Situations, remarks_page_cache_busy) {
  const auto set_up = [](World& w) {
    w.refuse(w.last(), refusal(kSystemError, "[PC_SYNCHRONIZED]broker busy"), 3000);
  };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 54}});
}

TEST(Situations, remarks_topic_shrinks) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] {
      w.set_route(w.all(3));
      for (const auto& broker : w.brokers)
        broker->react([](const protocol::Command& request) {
          const bool is_gone = test_cluster::is_send(request) &&
                               test_cluster::read_send_request(request)->queue_id == 3;
          return is_gone ? refusal(kSystemError, "request queueId[3] is illegal") : Reaction{};
        });
    });
  };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, busy_for_25s) {
  const auto set_up = [](World& w) {
    for (const auto& b : w.brokers) w.refuse(*b, test_cluster::busy(), 25000);
  };
  check({.brokers = 2, .set_up = set_up, .max_failed = {.blocking = 500}});
}

TEST(Situations, load_burst_of_10000_to_busy_brokers) {
  const auto set_up = [](World& w) {
    for (const auto& b : w.brokers) b->limit(300, 200);
    w.at_once = 10000;
    w.end = 1;
  };
  check({.brokers = 2, .set_up = set_up, .max_failed = {.blocking = 9634}});
}

TEST(Situations, load_one_of_two_frozen_at_2000_a_second) {
  const auto set_up = [](World& w) {
    w.between(1000, 7000, [&] { w.last().freeze(true); }, [&] { w.last().freeze(false); });
    w.gap = 1;
    w.at_once = 2;
    w.end = 8000;
  };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, load_one_of_two_dead_at_200_a_second) {
  const auto set_up = [](World& w) {
    w.at(1000, [&] { w.last().stop(); });
    w.gap = 5;
    w.end = 45000;
  };
  check({.brokers = 2, .set_up = set_up, .max_failed = {.by_key = 5500, .linger_by_key = 5501}});
}

TEST(Situations, names_mistyped_topic) {
  const auto set_up = [](World& w) {
    w.both([](NameServer& s) { s.remove_route("T"); });
    w.end = 1000;
  };
  check({.brokers = 2,
         .set_up = set_up,
         .max_failed = {
             .blocking = 20, .async = 20, .by_key = 20, .linger = 20, .linger_by_key = 20}});
}

TEST(Situations, names_down_later) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] { w.both([](NameServer& s) { s.stop(); }); });
  };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, names_down_at_start_then_empty) {
  const auto set_up = [](World& w) {
    w.between(
        0, 5000,
        [&] {
          w.both([](NameServer& s) {
            s.stop();
            s.remove_route("T");
          });
        },
        [&] { w.both([](NameServer& s) { s.start(); }); });
    w.at(15000, [&] { w.set_route(w.all()); });
  };
  check({.brokers = 2, .set_up = set_up, .max_failed = {.blocking = 292}});
}

TEST(Situations, names_not_ready_at_start) {
  const auto set_up = [](World& w) {
    w.between(
        0, 18000, [&] { w.both([](NameServer& s) { s.react(always(kNotReady)); }); },
        [&] { w.both([](NameServer& s) { s.react({}); }); });
  };
  check({.brokers = 2, .set_up = set_up, .max_failed = {.blocking = 352}});
}

TEST(Situations, names_first_not_ready) {
  const auto set_up = [](World& w) { w.name_server.react(always(kNotReady)); };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, names_first_frozen) {
  const auto set_up = [](World& w) { w.name_server.freeze(true); };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, names_first_lacks_topic) {
  const auto set_up = [](World& w) { w.name_server.remove_route("T"); };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, names_first_has_no_master_at_start) {
  const auto set_up = [](World& w) { w.name_server.set_route("T", w.without_master()); };
  check({.brokers = 1, .set_up = set_up});
}

TEST(Situations, names_first_loses_master) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] { w.name_server.set_route("T", w.without_master()); });
  };
  check({.brokers = 1, .set_up = set_up});
}

TEST(Situations, names_first_loses_master_second_slow) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] {
      w.name_server.set_route("T", w.without_master());
      w.second.react(always({.delay = 400}));
    });
  };
  check({.brokers = 1, .set_up = set_up});
}

TEST(Situations, names_first_omits_broker) {
  const auto set_up = [](World& w) {
    w.between(
        25000, 45000, [&] { w.name_server.set_route("T", w.only_a()); },
        [&] { w.set_route(w.all()); });
  };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, names_first_omits_busy_broker) {
  const auto set_up = [](World& w) {
    w.between(
        25000, 45000,
        [&] {
          w.name_server.set_route("T", w.only_a());
          w.last().react(on_sends(test_cluster::busy(), 5));
        },
        [&] { w.set_route(w.all()); });
  };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, names_both_send_empty_route) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] { w.set_route(test_cluster::make_route({}, 1)); });
  };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, names_first_stale_at_start) {
  const auto set_up = [](World& w) { w.name_server.set_route("T", w.with_addresses(0, "gone:1")); };
  check({.brokers = 1, .set_up = set_up});
}

TEST(Situations, names_first_keeps_dead_master) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] {
      w.last().stop();
      w.second.set_route("T", w.replaced());
    });
  };
  check({.brokers = 1, .set_up = set_up});
}

TEST(Situations, names_first_keeps_frozen_master) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] {
      w.last().freeze(true);
      w.second.set_route("T", w.replaced());
    });
  };
  check({.brokers = 1, .set_up = set_up});
}

TEST(Situations, names_first_keeps_demoted_master) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] {
      w.last().react(on_sends(refusal(kServiceNotAvailable)));
      w.second.set_route("T", w.replaced());
    });
  };
  check({.brokers = 1, .set_up = set_up});
}

TEST(Situations, names_first_keeps_dead_broker) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] {
      w.last().stop();
      w.second.set_route("T", w.only_a());
    });
  };
  check({.brokers = 2, .set_up = set_up, .max_failed = {.by_key = 1}});
}

TEST(Situations, names_second_keeps_dead_broker) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] {
      w.last().stop();
      w.name_server.set_route("T", w.only_a());
    });
  };
  check({.brokers = 2, .set_up = set_up, .max_failed = {.by_key = 1}});
}

TEST(Situations, names_second_keeps_busy_broker) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] {
      w.last().react(on_sends(test_cluster::busy()));
      w.name_server.set_route("T", w.only_a());
    });
  };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, names_old_master_recovers) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] { w.last().stop(); });
    w.at(11000, [&] { w.set_route(w.replaced()); });
    w.at(21000, [&] {
      w.last().start();
      w.successor.stop();
      w.name_server.set_route("T", w.all());
    });
  };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, names_one_host_first_address_frozen) {
  const auto set_up = [](World& w) {
    w.environment.set_host("all", {"names", "second"});
    w.name_servers = "all:9876";
    w.name_server.freeze(true);
  };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, nat_forgets_all_1_broker) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] { w.forgotten = {"host-a", "names", "second"}; });
  };
  check({.brokers = 1, .set_up = set_up});
}

TEST(Situations, nat_forgets_all_2_brokers) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] { w.forgotten = {"host-a", "host-b", "names", "second"}; });
  };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, nat_forgets_all_lone_send) {
  const auto set_up = [](World& w) {
    w.at(10000, [&] { w.forgotten = {"host-a", "names", "second"}; });
    w.gap = 11000;
    w.end = 12000;
  };
  check({.brokers = 1, .set_up = set_up});
}

TEST(Situations, nat_idle_timeout) {
  const auto set_up = [](World& w) {
    w.nat_timeout = 60000;
    w.gap = 100000;
    w.end = 1000000;
  };
  check({.brokers = 2, .set_up = set_up});
}

TEST(Situations, slow_link_2MB_in_4s) {
  const auto set_up = [](World& w) {
    w.environment.set_link_rate(500);
    w.gap = 10000;
    for (std::mt19937 random(1); w.padding.size() < 2000000;)
      w.padding += static_cast<char>(random());
  };
  check({.brokers = 1, .set_up = set_up, .max_failed = {.blocking = 6}});
}

}  // namespace
}  // namespace sidestep::test::situations
