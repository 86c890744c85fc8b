// Threads that share one MQFaultStrategy. `./dev test --tsan` runs these with ThreadSanitizer.
#include <gtest/gtest.h>

#include <atomic>
#include <thread>

#include "sidestep/send.h"

namespace sidestep {
namespace {

using namespace std::chrono_literals;
const auto now = std::chrono::steady_clock::now;

template <class Rule>
class SharedStrategy : public testing::Test {};
using Rules = testing::Types<Classic, Modern>;
TYPED_TEST_SUITE(SharedStrategy, Rules, );

void on_16_threads(auto work) {
  std::vector<std::thread> threads;
  for (int i = 0; i < 16; ++i) threads.emplace_back(work);
  for (std::thread& thread : threads) thread.join();
}

/// Only broker c works. Other threads run during each attempt, which takes no time on the clock.
bool is_stored(auto& strategy, auto& topic, Time time) {
  Send send(strategy, topic);
  Step step = send.start(time);
  while (!step.end) {
    std::this_thread::yield();
    using enum AttemptOutcome;
    step = send.report(step.attempt, step.broker == "c" ? response : connect_refused, 0, time);
  }
  return step.stored();
}

// [IX-10]
TEST(Threads, ModernLosesNoSendWhileTwoOfThreeBrokersAreDown) {
  for (const bool on : {false, true}) {
    MQFaultStrategy<Modern> strategy({.send_latency_fault_enable = on, .seed = 1});
    TopicPublishInfo topic(strategy, {{"a", 4}, {"b", 4}, {"c", 4}});
    std::atomic<int> stored = 0;
    on_16_threads([&] {
      for (int i = 0; i < 300; ++i) stored += is_stored(strategy, topic, now()) ? 1 : 0;
    });
    EXPECT_EQ(stored, 4800) << "switch: " << on;
  }
}

TYPED_TEST(SharedStrategy, AllCallsMayRunAtOnce) {
  MQFaultStrategy<TypeParam> strategy;
  TopicPublishInfo shared(strategy, {{"c", 1}});
  on_16_threads([&] {
    for (int i = 0; i < 100; ++i) {
      const std::string broker = std::to_string(i);
      TopicPublishInfo own(strategy, {{broker, 1}});
      shared.set_route({{broker, 2}, {"c", 2}});
      strategy.set_send_latency_fault_enable(i % 4 != 0);
      strategy.set_latency_tables({1ms * i}, {1s});
      is_stored(strategy, shared, now());
      strategy.update_fault_item(broker, 1s, true, now());
      EXPECT_EQ(strategy.select_one_message_queue(own, now()).broker_name, broker);
      EXPECT_EQ(strategy.select_position(own, "", now()), 0U);
      EXPECT_EQ(shared.message_queue_list().size(), 4U);
      strategy.latency_fault_tolerance().pick_one_at_least(now());
      strategy.latency_fault_tolerance().remove(broker);
    }
  });
}

// [IX-11]
TEST(Threads, ALaterUpdateByAnotherThreadIsolatesNoFastBroker) {
  MQFaultStrategy<Classic> strategy({.send_latency_fault_enable = true});
  TopicPublishInfo topic(strategy, {{"a", 1}, {"b", 1}});
  topic.set_send_which_queue(1);
  std::thread([&] { strategy.update_fault_item("a", 1ms, false, Time(101ms)); }).join();
  strategy.update_fault_item("b", 1ms, false, Time(100ms));
  EXPECT_EQ(strategy.select_one_message_queue(topic, Time(100ms)).broker_name, "a");
  topic.set_send_which_queue(1);
  EXPECT_EQ(Send(strategy, topic).start(Time(100ms)).broker, "a");
}

// [SL-63] In Java, "a\uD83D\uDC19".hashCode() is 1865629, which leaves the remainder 5.
TEST(Threads, AllFindTheSameQueueForAKey) {
  MQFaultStrategy<Modern> strategy;
  TopicPublishInfo topic(strategy, {{"a", 8}});
  on_16_threads([&] {
    EXPECT_EQ(Send(strategy, topic, {.key = "a\U0001F419"}).start(now()).queue->queue_id, 5);
  });
}

TEST(Threads, TheCountersOfEndedThreadsAreFreed) {
  detail::ThreadCounters counters;
  for (int i = 0; i < 10; ++i)
    std::thread([&] { counters.of(ThreadKey::current(), [] { return 0; }); }).join();
  EXPECT_EQ(counters.size(), 1U);
}

TEST(Threads, ADestructorMaySendWhileItsThreadExits) {
  MQFaultStrategy<Modern> strategy;
  TopicPublishInfo topic(strategy, {{"c", 1}});
  int stored = 0;
  static std::function<void()> send;
  send = [&] { stored += is_stored(strategy, topic, now()) ? 1 : 0; };
  std::thread([&] {
    thread_local const struct AtExit {  // without members, which MinGW would free too early
      ~AtExit() { send(); }
    } at_exit;
    send();
  }).join();
  EXPECT_EQ(stored, 2);
}

}  // namespace
}  // namespace sidestep
