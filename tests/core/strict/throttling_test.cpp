// Sends of `strict` that wait for busy brokers. Spec: spec/strict/send.md. [ST-37]
#include "fixture.h"

namespace sidestep::strict {
namespace {

/// The settings of the producer's async sends.
const SendParameters kAsync{
    .timeout = 30s, .blocking = false, .attempt_timeout = 1s, .retry_until_timeout = true};

class StrictThrottling : public Fixture {
 protected:
  struct Trace {
    std::string steps;  ///< the broker of each attempt and the length of each back-off: "ab 100 a"
    Millis duration = 0;
    core::SendSummary end;
  };

  /// Runs a send to brokers that are all busy, except that a responds with `code_of_a`.
  Trace run(const SendParameters& options, int code_of_a = 2) {
    Trace trace;
    Send send(*strategy, "T", options);
    Step step = send.start(time());
    while (!step.end) {
      if (step.queue) {
        trace.steps += step.broker;
        step = send.report(step.attempt, broker_error, step.broker == "a" ? code_of_a : 2, time());
      } else {
        const Millis back_off = (step.deadline - time()) / 1ms;
        trace.steps += " " + std::to_string(back_off) + " ";
        trace.duration += back_off;
        now += back_off;
        step = send.timer(time());
      }
    }
    trace.end = *step.end;
    return trace;
  }

  void expect_first_steps(const SendParameters& options, const std::string& steps) {
    EXPECT_EQ(run(options).steps.substr(0, steps.size()), steps);
  }
};

TEST_F(StrictThrottling, OnlyThreeCodesCostNoRetry) {
  for (const int code : {1, 2, 14, 16, 17, 29, 204, 215}) {
    reset(brokers(2));
    const Trace trace = run({.retries = 0, .retry_until_timeout = true}, code);
    EXPECT_EQ(trace.end.attempts > 1, code == 2 || code == 14 || code == 215) << code;
  }
}

TEST_F(StrictThrottling, TriesEachBrokerAndThenOneAfterEachBackOff) {
  expect_first_steps(kAsync, "ab 100 a 200 b 333 a 333 b");
  reset(brokers(6));
  expect_first_steps(kAsync, "adbecf 100 a 200 d 333 b");
}

TEST_F(StrictThrottling, ANamedQueueHasTheSameBackOff) {
  SendParameters ordered = kAsync;
  ordered.queue = {"b", 0};
  expect_first_steps(ordered, "b 100 b 200 b 333 b 333 ");
}

TEST_F(StrictThrottling, WaitingSendsSpreadOverTheBrokers) {
  reset(brokers(8));
  std::vector<Send> sends;
  for (int i = 0; i < 8; ++i) {
    Send& send = sends.emplace_back(*strategy, "T", kAsync);
    for (Step step = send.start(time()); step.queue;)
      step = send.report(step.attempt, broker_error, 2, time());
  }
  now += 100;
  std::set<std::string> chosen;
  for (Send& send : sends) chosen.insert(send.timer(time()).broker);
  EXPECT_EQ(chosen.size(), 8U);
}

TEST_F(StrictThrottling, MoreRetriesNeverGiveUpSooner) {
  for (const int count : {1, 2, 5}) {
    for (const bool blocking : {false, true}) {
      Millis previous = 20000;
      for (const int retries : {0, 1, 2, 5, 100, INT32_MAX}) {
        reset(brokers(count));
        const Trace trace = run({.timeout = 30s,
                                 .retries = retries,
                                 .blocking = blocking,
                                 .retry_until_timeout = true});
        EXPECT_GE(trace.duration, std::exchange(previous, trace.duration)) << retries;
      }
    }
  }
}

// A send keeps each attempt until it ends, so this also bounds its memory.
TEST_F(StrictThrottling, ALongTimeoutCostsThreeAttemptsASecond) {
  reset(brokers(16));
  SendParameters parameters = kAsync;
  parameters.timeout = 300s;
  EXPECT_NEAR(run(parameters).end.attempts, 16 + 3 * 300, 12);
}

TEST_F(StrictThrottling, KeepsTimeForTheLastResponse) {
  for (const auto& [left, next] :
       {std::pair{1000, "wait 100, refresh"}, {999, "broker error 215, refresh"}}) {
    reset(brokers(1));
    begin(kAsync);
    now += 30000 - left;
    EXPECT_EQ(report_code(215), next);
  }
}

TEST_F(StrictThrottling, RevisitsABusyBrokerWhileAnotherOneHangs) {
  for (const auto& [at, next] :
       {std::pair{13000, "try a0 1000, refresh"}, {39600, "try a0 300, refresh"}}) {
    reset(brokers(3));
    begin(kAsync);
    EXPECT_EQ(report_code(2), "try b0 1000, refresh");
    EXPECT_EQ(report_code(2), "try c0 1000, refresh");
    EXPECT_EQ(timer(at), next);
  }
}

TEST_F(StrictThrottling, RefreshesTheRouteWithoutWaitingForIt) {
  for (const int code : {2, 14, 215}) {
    reset(brokers(1));
    begin(kAsync);
    EXPECT_EQ(report_code(code), "wait 100, refresh");
  }
}

TEST_F(StrictThrottling, BacksOffWithoutRetries) {
  reset(brokers(1));
  begin({.retries = 0, .retry_until_timeout = true});
  EXPECT_EQ(report(connect_refused), "wait 100, refresh");
}

TEST_F(StrictThrottling, WaitsForTheQueuesToComeBack) {
  begin(kAsync);
  strategy->set_route("T", {});
  EXPECT_EQ(report_code(215), "wait 100, refresh");
  EXPECT_EQ(timer(10100), "wait 100");
  strategy->set_route("T", brokers(1));
  EXPECT_EQ(timer(10200), "try a0 1000");
}

}  // namespace
}  // namespace sidestep::strict
