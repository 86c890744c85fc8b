// Sends by key during routine maintenance: name servers and slaves restart, and topics shrink.
#include <gtest/gtest.h>

#include <deque>

#include "test_cluster/request_reader.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test::maintenance {
namespace {

/// Brokers a and b with four queues each, and two name servers. The producer begins with the first.
struct Cluster : SimCluster {
  static constexpr std::size_t kKeys = 16;

  explicit Cluster(producer::Settings settings = {}) : SimCluster(2, 4) {
    environment.set_random_numbers({});
    environment.set_latency(2);
    second.set_route("T", both);
    if (settings.name_servers.empty()) settings.name_servers = "names:9876;second:9876";
    start(std::move(settings));
  }
  ~Cluster() { settle(); }

  void post(const producer::SendOptions& options) {
    producer->async_send({.topic = "T", .body = "x"}, options,
                         [&slot = results.emplace_back()](error_code, SendResult ended) {
                           slot = std::move(ended);
                         });
  }
  /// Sends 20 messages a second, with each key in turn.
  void load(std::chrono::seconds duration) {
    for (int i = 0; i < duration / 50ms; ++i) {
      post({.selector = producer::by_key("k" + std::to_string(results.size() % kKeys))});
      environment.run_for(50);
    }
  }
  void settle() {
    environment.run_until(environment.now() + 31000, [this] { return producer->pending() == 0; });
  }
  std::ptrdiff_t failed() {
    settle();
    return std::ssize(results) - count_stored(results);
  }
  bool has_moved_a_key() {
    settle();
    return !std::equal(results.begin() + kKeys, results.end(), results.begin(),
                       [](auto& later, auto& earlier) { return later.queue == earlier.queue; });
  }
  /// Whether any send of the next 10 s needs more than one attempt at a.
  bool uses_b() {
    load(10s);
    settle();
    return std::any_of(results.end() - 200, results.end(),
                       [](auto& result) { return brokers_tried(result) != "a"; });
  }

  test_cluster::NameServer second{environment, {"second", 9876}};
  const RouteData only_a = test_cluster::make_route({{"a", broker(0).address()}}, 4);
  const RouteData both =
      test_cluster::make_route({{"a", broker(0).address()}, {"b", broker(1).address()}}, 4);
  std::deque<SendResult> results;  ///< in call order
};

using NamedEvent = std::pair<const char*, void (*)(Cluster&)>;

/// These two change the last broker of a route.
RouteData read_only(RouteData route) {
  route.queue_datas->back().perm &= ~kWritable;
  return route;
}
RouteData without_master(RouteData route) {
  route.broker_datas->back().broker_addrs = {{{1, "slave:10911"}}};
  return route;
}

// ---- Refusals with the code 1 [PR-74] [PR-31] ----

TEST(Refusals, TheRemarkAndTheLatencyDecideWhetherAMessageMayBeStored) {
  const std::tuple<const char*, Millis, std::int32_t> cases[] = {
      {"[PC_SYNCHRONIZED]broker busy", 0, kSystemBusy},
      {"in-sync replicas not enough", 900, kServiceNotAvailable},
      {"in-sync replicas not enough", 1000, kSystemError},
      {"in-sync replicas not enough", 2500, kSystemError},
      {"create mapped file failed, server is busy or broken.", 5000, kServiceNotAvailable},
      {"broker unable to service, until 2030", 0, kServiceNotAvailable},
      {"timer message is under flow control", 0, kFlowControl},
      {"request queueId[3] is illegal", 0, kInvalidParameter},
      {"accurate timer message is not enabled", 0, kInvalidParameter},
      {"[LMQ_CONSUME_QUEUE_NUM_EXCEEDED]", 0, kInvalidParameter},
      {"UNKNOWN_ERROR", 0, kSystemError}};
  for (const auto& [remark, latency, code] : cases) {
    SCOPED_TRACE(remark);
    SimCluster sim(1);
    sim.start({.async_retries = 0});
    sim.broker(0).react(on_sends(delayed(latency, refusal(kSystemError, remark))));
    const SendResult result = sim.send();
    EXPECT_EQ(result.error.value().code, code);
    EXPECT_EQ(result.may_be_stored, code == kSystemError);
  }
}

TEST(Refusals, ABusyStoreMayHavePartOfABatch) {
  for (const bool is_then_split : {false, true}) {
    Cluster sim({.linger = 5ms});
    sim.broker(0).react(on_sends(refusal(kSystemBusy, "[PC_SYNCHRONIZED]broker busy")));
    for (int i = 0; i < 2; ++i) sim.post({.queue = {{"a", 0}}});
    sim.environment.run_for(1000);
    if (is_then_split) sim.broker(0).react(on_sends(refusal(kMessageIllegal)));
    EXPECT_EQ(sim.failed(), 2);
    EXPECT_TRUE(sim.results.front().may_be_stored) << is_then_split;
  }
}

TEST(Refusals, SendsWaitForASlaveOrANewFile) {
  for (const char* remark : {"in-sync replicas not enough", "create mapped file failed"}) {
    Cluster sim;
    sim.broker(0).react(on_sends(refusal(kSystemError, remark)));
    sim.load(10s);
    sim.broker(0).react({});
    EXPECT_EQ(sim.failed(), 0) << remark;
  }
}

TEST(Refusals, SendsFollowTheirKeysWhenATopicShrinks) {
  for (const std::int32_t code : {kSystemError, kInvalidParameter}) {  // of 4.9 and 5.5
    Cluster sim({.name_servers = "names:9876"});
    sim.load(5s);
    sim.broker(0).react([code](const protocol::Command& request) {
      const bool is_gone =
          test_cluster::is_send(request) && test_cluster::read_send_request(request)->queue_id == 3;
      return is_gone ? refusal(code, "request queueId[3] is illegal") : Reaction{};
    });
    sim.publish("T", 3);
    sim.load(5s);
    EXPECT_EQ(sim.failed(), 0) << code;
  }
}

// ---- Outages [PR-72] ----

TEST(Outages, SendsWaitForANameServerThatIsNotReadyOrBusy) {
  const NamedEvent others[] = {
      {"none", [](Cluster& sim) { sim.producer->set_name_servers("names:9876"); }},
      {"down", [](Cluster& sim) { sim.second.stop(); }},
      {"healthy", [](Cluster&) {}}};
  for (const Reaction& response :
       {refusal(kSystemError, "name server not ready"), refusal(kSystemBusy)}) {
    for (const auto& [other, set_up] : others) {
      Cluster sim;
      set_up(sim);
      sim.name_server.react(always(response));
      sim.load(18s);
      sim.name_server.react({});
      EXPECT_EQ(sim.failed(), 0) << "code " << response.code << ", other server: " << other;
    }
  }
}

// A send whose timeout is not above attempt_timeout cannot be suspended.
TEST(Outages, SendsWithMixedTimeoutsResumeInCallOrder) {
  const NamedEvent outages[] = {
      {"no name server", [](Cluster& sim) { sim.name_server.stop(); }},
      {"read-only", [](Cluster& sim) { sim.name_server.set_route("T", read_only(sim.only_a)); }}};
  for (const auto& [name, begin] : outages) {
    for (int mix = 0; mix < 8; ++mix) {
      Cluster sim({.name_servers = "names:9876", .attempt_timeout = 2s, .linger = 5ms});
      begin(sim);
      sim.post({.selector = producer::by_key("k")});
      sim.environment.run_for(3000);
      sim.name_server.start();
      sim.publish("T", 4);
      for (const int bit : {1, 2, 4})
        sim.post({.timeout = (mix & bit) != 0 ? 2s : 30s, .selector = producer::by_key("k")});
      EXPECT_EQ(sim.failed(), 0);
      EXPECT_TRUE(std::ranges::is_sorted(sim.results, {}, &SendResult::queue_offset))
          << name << ", mix " << mix;
    }
  }
}

TEST(Outages, AShortSendToANamedQueueDoesNotPassASuspendedOne) {
  Cluster sim({.name_servers = "names:9876", .attempt_timeout = 2s, .linger = 5ms});
  sim.name_server.set_route("T", without_master(sim.only_a));
  for (const auto timeout : {30s, 2s}) sim.post({.timeout = timeout, .queue = {{"a", 0}}});
  sim.environment.run_for(50);
  sim.publish("T", 4);
  ASSERT_EQ(sim.failed(), 1);
  EXPECT_EQ(sim.results[1].error.value().kind, SendErrorKind::no_route);
}

TEST(Outages, SendsToANamedQueueResumeInCallOrderWhenItsMasterAppears) {
  Cluster sim({.name_servers = "names:9876", .attempt_timeout = 2s, .linger = 5ms});
  RouteData route = read_only(sim.only_a);
  sim.name_server.set_route("T", route);
  sim.post({.timeout = 30s, .queue = {{"b", 0}}});
  sim.environment.run_for(3700);
  route.broker_datas = sim.both.broker_datas;
  sim.name_server.set_route("T", route);
  sim.post({.timeout = 2s, .queue = {{"b", 0}}});
  EXPECT_EQ(sim.failed(), 0);
  EXPECT_TRUE(std::ranges::is_sorted(sim.results, {}, &SendResult::queue_offset));
}

// ---- Name servers that disagree [PR-132] ----

TEST(Disagreement, AWorkingBrokerStaysIfOneNameServerOmitsIt) {
  const NamedEvent cases[] = {
      {"at a poll", [](Cluster&) {}},
      {"a is busy", [](Cluster& sim) { sim.broker(0).react(on_sends(test_cluster::busy(), 5)); }},
      {"b is busy", [](Cluster& sim) { sim.broker(1).react(on_sends(test_cluster::busy(), 5)); }},
      {"only b's slave has registered",
       [](Cluster& sim) { sim.name_server.set_route("T", without_master(sim.both)); }}};
  for (const auto& [name, event] : cases) {
    Cluster sim;
    sim.broker(1).react(on_sends(refusal(kServiceNotAvailable), 1));  // b recovers from this
    sim.load(25s);
    sim.name_server.set_route("T", sim.only_a);
    event(sim);
    sim.load(10s);
    EXPECT_FALSE(sim.has_moved_a_key()) << name;
  }
}

TEST(Disagreement, ABrokerThatIsGoneLeavesByTheNextPoll) {
  const NamedEvent cases[] = {
      {"both servers drop b", [](Cluster& sim) { sim.second.set_route("T", sim.only_a); }},
      {"the other server hangs", [](Cluster& sim) { sim.second.freeze(true); }},
      {"the other server is empty", [](Cluster& sim) { sim.second.remove_route("T"); }},
      {"b is read-only", [](Cluster& sim) { sim.name_server.set_route("T", read_only(sim.both)); }},
      {"b stays busy",
       [](Cluster& sim) {
         sim.broker(1).react(on_sends(test_cluster::busy()));
         sim.load(2s);
       }},
      {"b is dead", [](Cluster& sim) { sim.broker(1).stop(); }},
      {"b hangs", [](Cluster& sim) { sim.broker(1).freeze(true); }}};
  for (const auto& [name, event] : cases) {
    Cluster sim;
    sim.load(25s);
    sim.name_server.set_route("T", sim.only_a);
    event(sim);
    sim.load(6s);
    EXPECT_FALSE(sim.uses_b()) << name;
  }
}

TEST(Disagreement, AMasterThatOnceFailedReplacesItsDeadSuccessor) {
  Cluster sim;
  test_cluster::Broker successor(sim.environment, "b", {"successor", 10911});
  const RouteData moved =
      test_cluster::make_route({{"a", sim.broker(0).address()}, {"b", successor.address()}}, 4);
  sim.broker(1).stop();
  sim.load(1s);
  for (auto* server : {&sim.name_server, &sim.second}) server->set_route("T", moved);
  sim.load(10s);
  sim.broker(1).start();
  successor.stop();
  sim.name_server.set_route("T", sim.both);  // the second server is stale
  sim.load(40s);
  EXPECT_EQ(sim.failed(), 0);
}

TEST(Disagreement, AFailedBrokerReturns) {
  const NamedEvent cases[] = {
      {"both servers list it", [](Cluster& sim) { sim.name_server.set_route("T", sim.both); }},
      {"no other broker works", [](Cluster& sim) { sim.broker(0).stop(); }},
      {"its failure is old", [](Cluster& sim) {
         sim.environment.run_for(150000);
         sim.name_server.set_route("T", sim.both);
         sim.second.set_route("T", sim.only_a);
       }}};
  for (const auto& [name, event] : cases) {
    Cluster sim;
    sim.load(1s);
    sim.broker(1).stop();
    sim.name_server.set_route("T", sim.only_a);
    sim.load(5s);
    sim.broker(1).start();
    const std::size_t before = sim.broker(1).count();
    event(sim);
    sim.load(31s);
    EXPECT_GT(sim.broker(1).count(), before) << name;
  }
}

}  // namespace
}  // namespace sidestep::test::maintenance
