// The producer and the public classes in the children of fork().
#ifndef _WIN32
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>
#include <set>
#include <system_error>

#include "scripted_servers.h"
#include "sidestep/strict.h"
#include "tools/test_cluster/cluster.h"

#ifdef SIDESTEP_COVERAGE
extern "C" void __gcov_dump();
#endif

namespace sidestep::producer::test {
namespace {

using Work = std::function<std::string()>;

constexpr std::size_t kChildren = 8;
/// So many queues that the children never start at the same one by chance.
const Route kLargeRoute{{"a", 500}, {"b", 500}};

/// Runs `work` in a child process. Returns its result, or the text of its exception.
std::string in_child(const Work& work) {
  std::array<int, 2> ends{};
  if (pipe(ends.data()) != 0) throw std::system_error(errno, std::generic_category(), "pipe");
  const pid_t child = fork();
  if (child == 0) {
    alarm(30);  // ends a child that hangs
    std::string result;
    try {
      result = work();
    } catch (const std::exception& error) {
      result = error.what();
    }
#ifdef SIDESTEP_COVERAGE
    __gcov_dump();  // _exit() would discard the lines that the child has reached
#endif
    _exit(write(ends[1], result.data(), result.size()) < 0 ? 1 : 0);
  }
  close(ends[1]);
  int status = -1;
  waitpid(child, &status, 0);
  EXPECT_EQ(status, 0) << "the child has hung or crashed";
  std::array<char, 256> result{};
  EXPECT_GT(read(ends[0], result.data(), result.size() - 1), 0);
  close(ends[0]);
  return result.data();
}

/// The number of different results that `work` has in several children.
std::size_t different_results(const Work& work) {
  std::set<std::string> results;
  for (std::size_t i = 0; i < kChildren; ++i) results.insert(in_child(work));
  return results.size();
}

template <class Rule>
class CreatedBeforeFork : public testing::Test {};
using Rules = testing::Types<Classic, Modern>;
TYPED_TEST_SUITE(CreatedBeforeFork, Rules, );

// [TP-5] The rest of an id is the time and a counter, which children may well have in common.
TYPED_TEST(CreatedBeforeFork, AProducerBeginsItsIdsDifferentlyInEachChild) {
  constexpr std::size_t kOriginDigits = 20;
  Scripted<TypeParam> scripted;
  const auto send = [&] {
    return scripted.producer.send(kMessage).msg_id.substr(0, kOriginDigits);
  };
  EXPECT_EQ(different_results(send), kChildren);
}

// [TP-18]
TYPED_TEST(CreatedBeforeFork, AProducerStartsAtDifferentQueues) {
  Scripted<TypeParam> scripted;
  scripted.servers->routes["T"] = route_of(kLargeRoute);
  const auto send = [&] {
    return testing::PrintToString(scripted.producer.send(kMessage).message_queue);
  };
  EXPECT_GT(different_results(send), 1U);
}

TYPED_TEST(CreatedBeforeFork, AStrategyWithATopicAndAFaultItemStartsAtDifferentQueues) {
  MQFaultStrategy<TypeParam> strategy({.send_latency_fault_enable = true});
  TopicPublishInfo topic(strategy, kLargeRoute);
  strategy.update_fault_item("elsewhere", 1ms, /*isolation=*/true, Time{});
  const auto select = [&] {
    return testing::PrintToString(strategy.select_one_message_queue(topic, Time{}));
  };
  EXPECT_GT(different_results(select), 1U);
}

TEST(Fork, AFaultTableOfModernPicksDifferentBrokers) {
  MQFaultStrategy<Modern> strategy;
  LatencyFaultTolerance<Modern>& table = strategy.latency_fault_tolerance();
  for (int broker = 0; broker < 100; ++broker)
    table.update_fault_item(std::to_string(broker), 1ms, 0ms, Time{});
  EXPECT_GT(different_results([&] { return table.pick_one_at_least(Time{}).value(); }), 1U);
}

TEST(Fork, AStrategyOfStrictStartsAtDifferentQueues) {
  strict::Strategy strategy;
  strategy.set_route("T", kLargeRoute);
  const auto send = [&] {
    return testing::PrintToString(strategy.make_send("T").start(Time{}).queue.value());
  };
  EXPECT_GT(different_results(send), 1U);
}

/// A producer that has sent, and so has a background thread and open connections.
class SentBeforeFork : public testing::Test {
 protected:
  SentBeforeFork() {
    cluster_.with([](test_cluster::Cluster& servers) { servers.publish("T", 1); });
    producer_.emplace(settings_);
    producer_->send(kMessage);
  }

  test_cluster::Cluster cluster_{1};
  const ProducerSettings settings_{.namesrv_addr = cluster_.name_servers(),
                                   .send_msg_timeout = 60s,
                                   .retry_times_when_send_failed = 0};
  std::optional<DefaultMQProducer<Modern>> producer_;
};

// [TP-18]
TEST_F(SentBeforeFork, TheChildIsAskedToCreateANewProducer) {
  const std::string advice = "this producer has sent before fork(); create a new one in the child";
  EXPECT_EQ(in_child([&] { return producer_->send(kMessage).msg_id; }), advice);
  EXPECT_EQ(in_child([&] { return producer_->send(kMessage, {"a", 0}).msg_id; }), advice);
  EXPECT_EQ(in_child([&] { return producer_->send(kMessage, {"a", -1}).msg_id; }), advice);
  EXPECT_EQ(in_child([&] { return producer_->send_by_key(kMessage, "key").msg_id; }), advice);
  const auto refresh = [&] {
    producer_->refresh_routes();
    return "refreshed";
  };
  EXPECT_EQ(in_child(refresh), advice);
  EXPECT_EQ(producer_->send(kMessage).queue_offset, 1) << "the broker has no message of a child";
}

// [TP-18]
TEST_F(SentBeforeFork, TheChildDestroysItWithoutDisturbingTheParent) {
  const auto destroy = [&] {
    producer_.reset();
    return "destroyed";
  };
  EXPECT_EQ(in_child(destroy), "destroyed");
  EXPECT_EQ(producer_->send(kMessage).queue_offset, 1);
}

// [TP-18] Both processes would read from the same connection.
TEST(Fork, ATransportThatWasUsedBeforeRefusesTheChild) {
  test_cluster::Cluster cluster(1);
  const protocol::Address server = *protocol::parse_address(cluster.name_servers());
  std::shared_ptr<Transport> transport = make_tcp_transport();
  const auto call = [&] {
    transport->call(server, {.opaque = 1}, transport->now() + 20s, Transport::Reuse::yes);
    return "called";
  };
  EXPECT_EQ(in_child(call), "called") << "an unused one works in any process";
  call();
  EXPECT_EQ(in_child(call), "this transport was used before fork(); create a new one in the child");
  const auto destroy = [&] {
    transport.reset();
    return "destroyed";
  };
  EXPECT_EQ(in_child(destroy), "destroyed");
  EXPECT_NO_THROW(call());
}

// ThreadSanitizer lets a child start no thread if its parent had several.
#ifndef __SANITIZE_THREAD__
// [TP-18]
TEST_F(SentBeforeFork, ANewProducerWorksInTheChild) {
  const auto send = [&] {
    producer_.emplace(settings_);
    return std::to_string(producer_->send(kMessage).queue_offset);
  };
  EXPECT_EQ(in_child(send), "1");
  EXPECT_EQ(producer_->send(kMessage).queue_offset, 2);
}
#endif

}  // namespace
}  // namespace sidestep::producer::test
#endif
