// Batches that the producer forms by itself. [PR-63]
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>

#include "client/tests/unit/helpers.h"
#include "client/tests/unit/workload.h"

namespace sidestep::test {
namespace {

struct Linger : testing::Test {
  Linger() { sim.start({.linger = 100ms}); }
  void send(Message message, const client::SendOptions& options = {}) {
    sim.producer->async_send(std::move(message), options, append_to(results));
  }

  Results results;
  SimCluster sim{1, 1};
  test_cluster::Broker& broker = sim.broker(0);
};

TEST_F(Linger, EachMessageKeepsItsContentAndGetsItsOwnResult) {
  for (const char* text : {"0", "1", "2"}) send({.topic = "T", .body = text, .tags = text});
  finish(sim);
  ASSERT_EQ(broker.stored().size(), 1U);
  const auto parts = test_cluster::read_batch(broker.stored()[0].body);
  for (std::size_t i = 0; i < 3; ++i) {
    EXPECT_EQ(parts->at(i).body, std::to_string(i));
    EXPECT_EQ(properties_of(parts->at(i)).at("TAGS"), std::to_string(i));
    EXPECT_EQ(properties_of(parts->at(i)).at("UNIQ_KEY"), results.at(i).message_id);
    EXPECT_EQ(results.at(i).offset_message_id, "a-" + std::to_string(i));
    EXPECT_EQ(results.at(i).queue_offset, static_cast<std::int64_t>(i));
    EXPECT_EQ(results.at(i).duration, 100ms);
  }
}

TEST_F(Linger, AFullBatchAFlushAndAShutdownEndTheWait) {
  for (int i = 0; i < 20; ++i) send({"T", std::string(4000, 'x')});
  sim.environment.run_for(1);
  EXPECT_EQ(broker.count(), 16U);
  sim.producer->async_flush([] {});
  sim.environment.run_for(1);
  EXPECT_EQ(broker.count(), 20U);
  send(kMessage);
  sim.producer->async_shutdown([] {});
  sim.environment.run_for(1);
  EXPECT_EQ(count_stored(results), 21);
}

TEST_F(Linger, AShutdownAlsoEndsTheWaitOfASendThatNeedsItsRoute) {
  sim.publish("New", 1);
  send({.topic = "New", .body = "x"}, {.selector = client::by_key("k")});
  sim.producer->async_shutdown(2ms, [] {});
  sim.environment.run_for(3);
  EXPECT_EQ(count_stored(results), 1);
}

TEST_F(Linger, ABatchIsFullAt128Messages) {
  for (int i = 0; i < 130; ++i) send(kMessage);
  sim.environment.run_for(1);
  EXPECT_EQ(broker.count(), 128U);
}

TEST_F(Linger, WhatABatchCannotHoldGoesAloneAndAtOnce) {
  send({.topic = "T", .body = std::string(5000, 'x')});  // is compressed
  send({.topic = "T", .body = "x", .delay_level = 1});
  send({.topic = "T", .body = "x", .properties = {{"__LITE_TOPIC", "x"}}});
  sim.producer->async_send_oneway(kMessage, append_to(results));
  EXPECT_EQ(sim.send_sync().duration, 0ms);
  sim.environment.run_for(1);
  EXPECT_EQ(count_stored(results), 4);
  EXPECT_EQ(std::ranges::count(broker.stored(), false, &protocol::SendRequest::batch), 5);
}

TEST_F(Linger, LargeMessagesWithAKeyJoinABatchInsteadOfBeingCompressed) {
  for (int i = 0; i < 5; ++i) send({"T", std::string(5000, 'x')}, {.selector = by_key("k")});
  finish(sim);
  EXPECT_EQ(broker.stored().size(), 1U);
  EXPECT_EQ(broker.count(), 5U);
}

TEST_F(Linger, AShortTimeoutEndsOnlyItsOwnSend) {
  broker.slow_down(500);
  send(kMessage, {.timeout = 150ms});
  send(kMessage);
  finish(sim);
  EXPECT_EQ(error_of(results.at(0)).kind, SendErrorKind::no_response);
  EXPECT_EQ(results.at(0).duration, 150ms);
  EXPECT_TRUE(results.at(1).ok());
}

// [PR-55]
TEST_F(Linger, EachMessageOfAWaitingBatchExpiresAtItsOwnTime) {
  const client::SendOptions options{.timeout = 900ms, .queue = {{"a", 0}}};
  broker.slow_down(800);
  send({"T", "in flight"}, {.queue = options.queue});
  sim.environment.run_for(100);
  broker.slow_down(0);
  send({"T", "early"}, options);
  sim.environment.run_for(400);
  send({"T", "late"}, options);
  finish(sim);
  EXPECT_EQ(error_of(results.at(0)).kind, SendErrorKind::expired_unsent);
  EXPECT_EQ(results.at(0).duration, 600ms);
  EXPECT_EQ(bodies_at(broker), (std::vector<std::string>{"in flight", "late"}));
}

// [PR-1]
TEST_F(Linger, ASendThatHasWaitedForItsRouteDoesNotGetTheDeadlineOfALaterOne) {
  sim.publish("New", 0);
  broker.freeze(true);
  send({"New", "old"}, {.timeout = 6s, .selector = by_key("k")});
  sim.environment.run_for(4450);
  send({"New", "new"}, {.timeout = 6s, .queue = {{"a", 0}}});
  sim.publish("New", 1);
  finish(sim);
  for (const SendResult& result : results) EXPECT_LE(result.duration, 6s);
}

TEST_F(Linger, AnInvalidTopicThatLooksLikeAQueueDoesNotDisturbItsOrder) {
  broker.react(on_sends(delayed(500, test_cluster::busy()), 1));
  send({"T", "1"}, {.selector = by_key("k")});
  sim.environment.run_for(110);
  send({"T/a/0", "invalid"});
  send({"T", "2"}, {.selector = by_key("k")});
  finish(sim);
  EXPECT_EQ(bodies_at(broker), (std::vector<std::string>{"1", "2"}));
}

TEST_F(Linger, EachKeyKeepsItsOrderWhileTheBrokerRefusesAtRandom) {
  sim.publish("T", 2);
  sim.environment.set_latency(2);
  broker.react([random = std::mt19937(1)](const protocol::Command&) mutable {
    const Reaction faults[] = {test_cluster::busy(), {.kind = Reaction::Kind::close}};
    const auto number = random() % 50;
    return number < 10 ? faults[number / 9] : Reaction{.delay = static_cast<Millis>(number)};
  });
  std::map<int, std::int64_t> offsets;
  for (int i = 0; i < 1000; ++i) {
    // Every tenth message cannot join a batch.
    sim.producer->async_send({.topic = "T", .body = "x", .delay_level = i % 10 == 0},
                             {.selector = by_key(std::to_string(i % 7))},
                             [&offsets, i](error_code code, const SendResult& result) {
                               if (!code) offsets[i] = result.queue_offset;
                             });
    sim.environment.run_for(i % 20);
  }
  finish(sim);
  ASSERT_EQ(offsets.size(), 1000U);
  for (int i = 7; i < 1000; ++i) EXPECT_LT(offsets[i - 7], offsets[i]) << i;
}

TEST_F(Linger, ABlockingSendStaysBehindTheEarlierMessagesOfItsKey) {
  send({"T", "async"}, {.selector = by_key("k")});
  EXPECT_EQ(sim.send_sync({"T", "blocking"}, {.selector = by_key("k")}).duration, 0ms);
  EXPECT_EQ(bodies_at(broker), (std::vector<std::string>{"async", "blocking"}));
}

TEST_F(Linger, OneBadMessageDoesNotFailTheOthers) {
  for (const Reaction& reaction :
       {refusal(kMessageIllegal), refusal(kSystemError, "message size exceeded")}) {
    SimCluster own(1, 1);
    own.broker(0).react([&reaction](const protocol::Command& request) {
      return contains(request.body, "bad") ? reaction : Reaction{};
    });
    own.start({.linger = 100ms});
    results.clear();
    for (const char* body : {"1", "2", "bad", "3", "", "4", "5"})
      own.producer->async_send({"T", body}, {.selector = by_key("k")}, append_to(results));
    finish(own);
    EXPECT_EQ(count_stored(results), 5);
    EXPECT_EQ(bodies_at(own.broker(0)), (std::vector<std::string>{"1", "2", "3", "4", "5"}));
  }
}

// [PR-59] The batch is split. Its first half then gets no response.
TEST_F(Linger, AMessageThatIsBatchedAnewKeepsTheCauseOfItsFailure) {
  broker.react([](const protocol::Command& request) {
    if (!test_cluster::is_send(request)) return Reaction{};
    return contains(request.body, "second") ? refusal(kMessageIllegal, "too large") : kSilence;
  });
  for (const char* body : {"first", "second"}) send({"T", body}, {.selector = by_key("k")});
  finish(sim);
  ASSERT_EQ(results.size(), 2U);
  EXPECT_EQ(error_of(results[0]).kind, SendErrorKind::no_response);
  EXPECT_CONTAINS(error_of(results[0]).text,
                  "; before that, broker a at host-a:10911: response code 13: too large");
}

// [PR-31] [PR-71]
TEST_F(Linger, ABatchThatMayBeStoredIsNotSplit) {
  broker.react(on_sends(refusal(kSystemError)));
  for (int i = 0; i < 4; ++i) send(kMessage);
  finish(sim);
  EXPECT_EQ(std::ranges::count(results, true, &SendResult::may_be_stored), 4);
  EXPECT_EQ(sim.attempts(), 3U);
}

// [PR-48]
TEST_F(Linger, ACancelledMessageLeavesTheOthersAlone) {
  broker.slow_down(100);
  std::array<boost::asio::cancellation_signal, 3> signals;
  for (std::size_t i = 0; i < 3; ++i)
    sim.producer->async_send({"T", std::to_string(i)},
                             bind_cancellation_slot(signals[i].slot(), append_to(results)));
  for (std::size_t i = 0; i < 2; ++i) {  // before the batch starts, and while it is in flight
    sim.environment.run_for(75);
    signals[i].emit(boost::asio::cancellation_type::terminal);
  }
  finish(sim);
  EXPECT_FALSE(results.at(0).ok() || results.at(0).may_be_stored);
  EXPECT_TRUE(results.at(1).may_be_stored);
  EXPECT_TRUE(results.at(2).ok());
  EXPECT_EQ(bodies_at(broker), (std::vector<std::string>{"1", "2"}));
}

// [PR-48]
TEST_F(Linger, ANewMessageDoesNotJoinABatchWhoseMessagesWereAllCancelled) {
  boost::asio::cancellation_signal signal;
  sim.producer->async_send(kMessage, bind_cancellation_slot(signal.slot(), append_to(results)));
  sim.environment.run_for(10);
  signal.emit(boost::asio::cancellation_type::terminal);
  send({"T", "next"});
  finish(sim);
  EXPECT_EQ(bodies_at(broker), std::vector<std::string>{"next"});
}

// [PR-23]
TEST_F(Linger, AShutdownCancelsTheBatchInFlightAndThoseBehindIt) {
  sim.send_sync();  // finds the route
  broker.freeze(true);
  const Message message{"T", std::string(438, 'x')};  // 128 of them fill a batch
  for (int i = 0; i < 300; ++i) send(message, {.selector = by_key("k")});
  sim.producer->async_shutdown(50ms, [] {});
  sim.environment.run_for(51);
  EXPECT_EQ(results.size(), 300U);
  EXPECT_EQ(std::ranges::count(results, true, &SendResult::may_be_stored), 128);
}

// [PR-54]
TEST_F(Linger, TheMembersOfABatchDoNotCopyAHugeField) {
  broker.react(with_field("MSG_REGION", std::string(100000, 'A')));
  for (int i = 0; i < 500; ++i) send(kMessage);
  finish(sim);
  EXPECT_EQ(results.at(499).region.size(), 0U);
  EXPECT_EQ(results.at(499).offset_message_id, "a-499");
}

// [PR-63] Each send gets what is left of its caller's deadline.
TEST(BatchTimeouts, MessagesWithDifferentTimeoutsShareABatch) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).slow_down(3);
  for (int i = 0; i < 5000; ++i) {
    w.send({.timeout = 3s - i % 7 * 1ms, .selector = by_key("0")});
    w.run(1);
  }
  EXPECT_EQ(w.failures(), "");
}

// [PR-71]
TEST(BatchTimeouts, ABatchedMessageGetsItsOwnTimeout) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).stop();
  w.run(10);
  for (const Millis gap : {11000, 18000, 13000}) {
    w.send(with_key(0));
    w.run(gap);
  }
  w.sim.broker(0).start();  // 13 s after the last call
  finish(w.sim);
  EXPECT_TRUE(w.result(2).ok()) << "after " << w.result(2).duration.count() << " ms";
}

// [PR-1]
TEST(BatchTimeouts, ABatchedMessageDoesNotExceedItsTimeout) {
  Workload w;
  w.sim.start({.async_timeout = 3s, .linger = 500ms});
  w.sim.name_server.react(always({.delay = 450}));
  w.sim.broker(0).freeze(true);
  const client::SendOptions named{.queue = {{"a", 0}}};
  boost::asio::cancellation_signal signal;
  w.sim.producer->async_send(kMessage, named, bind_cancellation_slot(signal.slot(), kIgnoreResult));
  w.send(with_key(0));
  w.run(400);
  w.send(named);
  w.run(80);
  signal.emit(boost::asio::cancellation_type::terminal);
  finish(w.sim);
  for (const auto& each : w.sends) EXPECT_LE(each.result.value().duration.count(), 3000);
}

// [PR-1]
TEST(BatchTimeouts, ANeighboursTimeoutDoesNotFailATimelyMessage) {
  Workload w(1);
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).slow_down(3500);
  w.send({.timeout = 3s});
  w.send({.timeout = 5s});
  EXPECT_EQ(w.failures(1), "");
}

// [PR-63] The batch does not end with the shorter one.
TEST(BatchTimeouts, AShortOneIsUsedInFullBehindAShorterOne) {
  Workload w(1);
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).stop();
  w.run(10);
  w.after(1100, [&] { w.sim.broker(0).start(); });
  w.send({.timeout = 1000ms});
  w.send({.timeout = 1900ms});
  EXPECT_EQ(w.failures(1), "");
}

// [PR-150] Each timeout is from 1 to 3 s.
TEST(BatchTimeouts, ABusyKeyKeepsUpAlthoughTheyVaryWidely) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).slow_down(30);
  std::minstd_rand random;
  for (int i = 0; i < 5000; ++i) {
    w.send({.timeout = 1s + milliseconds(random() % 2000), .selector = by_key("0")});
    w.run(1);
  }
  EXPECT_EQ(w.failures(), "");
}

// [PR-55] [PR-150] Each timeout is from 1 to 3 s, so the batches are small.
TEST(BatchTimeouts, ABusyTopicKeepsUpAlthoughTheyVaryWidely) {
  Workload w;
  w.start_warm({.linger = 5ms});
  for (const auto& broker : w.sim.brokers) broker->slow_down(100);
  std::minstd_rand random;
  for (int i = 0; i < 10000; ++i) {
    w.send({.timeout = 1s + milliseconds(random() % 2000)});
    if (i % 3 == 0) w.run(1);
  }
  EXPECT_EQ(w.failures(), "");
}

// [PR-1] [PR-31]
TEST(BatchTimeouts, AMessageToAnyQueueIsNotSentAfterItsTimeout) {
  Workload w(1);
  w.start_warm({.window = 1, .linger = 5ms});
  w.sim.broker(0).stop();
  w.run(10);
  w.after(2000, [&] { w.sim.broker(0).start(); });
  w.send({.timeout = 1s});
  w.send();
  EXPECT_EQ(w.failed_unsent(), 1);
  EXPECT_EQ(w.failures(1), "");
  w.expect_true_results();
}

// [PR-70] Some of the requests go to the hung broker.
TEST(BatchTimeouts, AShortOneHedgesInTimeBesideALongOne) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).freeze(true);
  for (int batch = 0; batch < 2; ++batch) {
    w.send();
    w.send({.timeout = 600ms});
    EXPECT_EQ(w.failures(), "");
  }
}

// [PR-31]
TEST(BatchCancellation, AMessageThatNeverLeftIsNotPossiblyStored) {
  Workload w;
  w.start_warm({.linger = 5ms});
  w.sim.broker(0).stop();
  w.sim.broker(1).stop();
  w.run(10);
  w.burst(4000);
  w.sim.producer->async_shutdown(20s, [] {});
  EXPECT_EQ(w.failed_unsent(), 4000);
}

// [ST-37] About three requests a second. Each send is cancelled after 1 s, as by cancel_after.
TEST(BatchCancellation, DoesNotEndTheBackOffFromABusyBroker) {
  Workload w(1);
  w.start_warm({.linger = 5ms});
  int requests = 0;
  w.sim.broker(0).react([&](const protocol::Command& request) {
    requests += test_cluster::is_send(request);
    return test_cluster::is_send(request) ? test_cluster::busy() : Reaction{};
  });
  for (int i = 0; i < 1000; ++i) {
    w.after(1000, [&w, number = w.send(with_key(0))] { w.cancel(number); });
    w.run(5);
  }
  w.run(2000);
  w.sim.broker(0).react({});
  EXPECT_LE(requests, 100);
}

// [PR-48]
TEST(BatchCancellation, FromTheHandlerOfANeighbourEndsEachSendOnce) {
  Workload w;
  w.sim.start({.linger = 5ms});
  w.on_result = [&](std::size_t i) {
    for (const std::size_t ahead : {2U, 300U, 600U}) {
      if (i % 7 == 0 && i + ahead < 3000) w.cancel(i + ahead);
    }
  };
  for (std::size_t i = 0; i < 3000; ++i) w.send(with_key(i % 2));
  EXPECT_EQ(w.failures(0, 7), "");
  EXPECT_EQ(w.out_of_order(2), 0);
  w.expect_true_results();
}

}  // namespace
}  // namespace sidestep::test
