// The send queue alone. The test is its driver, and notes what the queue asks for.
#include "sidestep/client/pipeline/send_queue.h"

#include "client/tests/unit/helpers.h"

namespace sidestep::test {
namespace {

using client::InFlightRequest;
using client::Job;

/// The topic has one queue on each of a and b, so key "0" is on a. A job is known by its number,
/// and a request by that of its first job.
class SendQueueTest : public testing::Test, client::SendQueue::Driver {
 protected:
  Job& add(const std::string& key = "", Duration timeout = 30s) {
    auto job =
        std::make_unique<Job>(client::Call{.message = kMessage, .mode = core::strict::Mode::async},
                              client::Callback<SendResult>{});
    Job& added = *job;
    job->number = ++last_number_;
    job->retries_until_timeout = true;
    job->topic = "T";
    job->submission = {.called_at = now, .timeout = timeout};
    if (!key.empty()) {
      job->call.options.selector = by_key(key);
      job->submission.key = key;
    }
    queue.add(std::move(job), now);
    queue.advance(now);
    return added;
  }

  /// Like a real driver, it calls advance() only when the queue has asked for that.
  void pass(Duration span) {
    const Time until = now + span;
    while (wakes_at_ <= until) {
      now = wakes_at_;
      queue.advance(now);
    }
    now = until;
  }

  void respond(std::uint64_t first_job, SendResult result = {}) {
    const std::unique_ptr<InFlightRequest> request = std::move(requests_.at(first_job));
    requests_.erase(first_job);
    queue.on_result(*request, std::move(result), now);
  }

  void set_queues(std::vector<MessageQueue> queues) {
    known.route.list.queues = std::move(queues);
    queue.on_route_change(known, now);
  }

  /// What the queue has asked for since the last call: "start 1 2 at a; end 3 cancelled".
  std::string actions() { return std::exchange(actions_, ""); }

  client::Settings settings{.linger = 5ms};
  client::Topic known{.name = "T", .route = {.list = {.queues = {{"a", 0}, {"b", 0}}}}};
  Time now{1h};
  client::SendQueue queue{settings, *this};
  std::map<std::uint64_t, SendResult> results;

 private:
  void note(const std::string& action) { actions_ += (actions_.empty() ? "" : "; ") + action; }
  static std::string numbers_of(const InFlightRequest& request) {
    std::string numbers;
    for (const auto& job : request.jobs) numbers += " " + std::to_string(job->number);
    return numbers;
  }

  void end(Job& job, SendResult&& result) override {
    note("end " + std::to_string(job.number) + " " +
         (result.ok() ? "ok" : name_of(result.error->kind)));
    results[job.number] = std::move(result);
  }
  void wake_at(Time time) override { wakes_at_ = time; }
  void start(std::unique_ptr<InFlightRequest> request) override {
    const auto& chosen = request->timing->queue;
    note("start" + numbers_of(*request) + (chosen ? " at " + chosen->broker_name : ""));
    const std::uint64_t first_job = request->jobs.front()->number;
    requests_[first_job] = std::move(request);
  }
  void cancel(InFlightRequest& request) override { note("cancel" + numbers_of(request)); }
  void withdraw(InFlightRequest& request) override { note("withdraw" + numbers_of(request)); }
  client::Topic& topic(const std::string&) override { return known; }
  void query(const std::string&) override { note("query"); }

  std::map<std::uint64_t, std::unique_ptr<InFlightRequest>> requests_;
  std::string actions_;
  std::uint64_t last_number_ = 0;
  Time wakes_at_ = Time::max();
};

// [PR-55]
TEST_F(SendQueueTest, JobsWaitForTheWindowForTwoThirdsOfTheirTime) {
  settings = {.window = 2};
  for (int i = 0; i < 4; ++i) add();
  EXPECT_EQ(actions(), "start 1; start 2");
  respond(2);
  pass(20s - 1ms);
  EXPECT_EQ(actions(), "end 2 ok; start 3");
  pass(1ms);
  EXPECT_EQ(actions(), "end 4 expired_unsent");
}

// [PR-55]
TEST_F(SendQueueTest, AnOvertakenRequestThatCannotHedgeLeavesAStalledWindow) {
  settings = {.window = 2};
  for (int i = 0; i < 5; ++i) add().retries_until_timeout = false;
  respond(2);
  pass(249ms);
  EXPECT_EQ(actions(), "start 1; start 2; end 2 ok; start 3");
  pass(10s);
  EXPECT_EQ(actions(), "start 4");
}

// [PR-14] [PR-72]
TEST_F(SendQueueTest, JobsShareAQueryAndOnlyThoseThatRetryWaitForAnother) {
  set_queues({});
  known.query_error = {SendErrorKind::no_route};
  add("0");
  add("0").retries_until_timeout = false;
  add("0");
  EXPECT_EQ(actions(), "query");
  pass(25s);
  queue.on_query_end(known, now);
  EXPECT_EQ(actions(), "end 2 no_route; query");
  set_queues({{"b", 0}});
  queue.on_query_end(known, now);
  EXPECT_EQ(actions(), "start 1 3 at b");
}

// [PR-141]
TEST_F(SendQueueTest, AnOutdatedRouteIsUsedAfterAThirdOfTheTimeout) {
  known.is_outdated = true;
  add("0", 3s);
  pass(999ms);
  EXPECT_EQ(actions(), "query");
  pass(1ms);
  EXPECT_EQ(actions(), "start 1 at a");
}

// [PR-41] [PR-63]
TEST_F(SendQueueTest, AFlushEndsTheLingerOfEarlierJobsOnly) {
  add();
  add();
  queue.flush(now);
  add();
  pass(4ms);
  EXPECT_EQ(actions(), "start 1 2");
  pass(1ms);
  EXPECT_EQ(actions(), "start 3");
}

// [PR-25] [PR-63] The key "2" is on a, too, but has no request.
TEST_F(SendQueueTest, AMovedKeyWaitsForItsRequestWhileOthersLeave) {
  add("0");
  pass(5ms);
  add("0");
  add("2");
  set_queues({{"b", 0}});
  pass(5ms);
  respond(3);
  EXPECT_EQ(actions(), "start 1 at a; withdraw 1; start 3 at b; end 3 ok");
  respond(1);
  EXPECT_EQ(actions(), "end 1 ok; start 2 at b");
}

// [PR-63] The times of a request's attempts count from the first call, and those of a job from its
// own.
TEST_F(SendQueueTest, AJobThatWaitsAgainKeepsItsPlaceAndItsAttempts) {
  add("0");
  pass(2ms);
  add("0");
  pass(3ms);
  add("0");
  set_queues({{"b", 0}});
  respond(1, {.error = client::cancelled_error(), .attempts = {{{"a", 0}, 5ms, 5ms}}});
  EXPECT_EQ(actions(), "start 1 2 at a; withdraw 1 2; start 1 2 3 at b");
  respond(1, {.attempts = {{{"b", 0}, 5ms, 5ms}}});
  EXPECT_EQ(brokers_tried(results[2]), "a b");
  EXPECT_EQ(results[2].attempts.at(0).started, 3ms);
  EXPECT_EQ(brokers_tried(results[3]), "b");
}

/// A job has been refused by broker a, and is sent again because its key has moved to b.
struct MovedJob : SendQueueTest {
  MovedJob() {
    add("0");
    pass(5ms);
    set_queues({{"b", 0}});
    client::SendError withdrawn = client::cancelled_error();
    withdrawn.text += "; before that, a is full";
    respond(1, {.error = withdrawn, .attempts = std::vector(30, refused_by("a"))});
  }
  static client::AttemptRecord refused_by(const std::string& broker) {
    return {.queue = {broker, 0}, .outcome = core::AttemptOutcome::broker_error, .code = 14};
  }
};

// [PR-59]
TEST_F(MovedJob, KeepsItsCauseIfItExpiresWhileItWaits) {
  set_queues({});
  respond(1, {.error = client::cancelled_error()});
  pass(30s);
  EXPECT_EQ(error_of(results.at(1)).text, known.error().text + "; before that, a is full");
}

// [PR-59]
TEST_F(MovedJob, KeepsItsCauseIfNoTimeIsLeftForAnotherAttempt) {
  respond(1, {.error = client::no_time_error()});
  EXPECT_EQ(error_of(results.at(1)).text,
            "the send timed out before an attempt could start; before that, a is full");
}

// [PR-59] [PR-154]
TEST_F(MovedJob, ALaterFailureReplacesTheCauseAndTheLatestAttempts) {
  const client::SendError refusal{SendErrorKind::broker_error, 14, "", "b is full"};
  respond(1, {.error = refusal, .attempts = std::vector(10, refused_by("b"))});
  EXPECT_EQ(error_of(results.at(1)).text, "b is full");
  EXPECT_EQ(brokers_tried(results.at(1)), "a a a a a a a a a a b b b b b b b b b b");
}

// [PR-63] [PR-71]
TEST_F(SendQueueTest, ARequestIsGivenUpBeforeAJobExpiresBehindIt) {
  add("0");
  pass(1s);
  add("0");
  pass(20s - 1ms);
  EXPECT_EQ(actions(), "start 1 at a");
  pass(1ms);
  respond(1, {.error = client::cancelled_error(), .may_be_stored = true});
  EXPECT_EQ(actions(), "cancel 1; end 1 no_response; start 2 at a");
}

// [PR-63] [PR-71]
TEST_F(SendQueueTest, ARequestWhoseQueueHasLeftTheRouteIsGivenUpAtHalfTime) {
  add("0");
  pass(1s);
  add("0");
  set_queues({{"b", 0}});
  pass(14s - 1ms);
  EXPECT_EQ(actions(), "start 1 at a; withdraw 1");
  pass(1ms);
  respond(1, {.error = client::cancelled_error(), .may_be_stored = true});
  EXPECT_EQ(actions(), "cancel 1; end 1 no_response; start 2 at b");
}

// [PR-63]
TEST_F(SendQueueTest, ARefusedBatchIsHalvedUntilTheBadMessageIsAlone) {
  const SendResult illegal{client::SendError{SendErrorKind::broker_error, kMessageIllegal}};
  for (int i = 0; i < 4; ++i) add();
  pass(5ms);
  respond(1, illegal);
  EXPECT_EQ(actions(), "start 1 2 3 4; start 1 2; start 3 4");
  respond(3, illegal);
  respond(3, illegal);
  EXPECT_EQ(actions(), "start 3; start 4; end 3 broker_error");
}

// [PR-63]
TEST_F(SendQueueTest, AYoungRequestOrOneWithMoreTimeIsNotGivenUp) {
  settings.batch_size = 1;
  for (int i = 0; i < 3; ++i) add("0");
  pass(10s + 1ms);
  respond(1);
  pass(10s);
  EXPECT_EQ(actions(), "start 1 at a; end 1 ok; start 2 at a; end 3 expired_unsent");
  add("0", 3s);
  pass(2s);
  EXPECT_EQ(actions(), "end 4 expired_unsent");
}

// [PR-1] [PR-63] The request has the deadline of job 2, which leaves job 1 two thirds of its time.
TEST_F(SendQueueTest, OnlyAMuchShorterTimeoutEndsBeforeItsRequest) {
  for (const Duration timeout : {3000ms, 2000ms, 1999ms}) add("0", timeout);
  pass(1998ms);
  EXPECT_EQ(actions(), "start 1 2 3 at a");
  pass(2ms);
  EXPECT_EQ(actions(), "end 3 no_response");
  EXPECT_TRUE(results[3].may_be_stored);
  respond(1);
  EXPECT_EQ(actions(), "end 1 ok; end 2 ok");
}

// [PR-63]
TEST_F(SendQueueTest, WithoutAChosenQueueOnlySimilarTimeoutsShareARequest) {
  for (const Duration timeout : {3000ms, 2000ms, 1999ms, 30000ms}) add("", timeout);
  pass(5ms);
  EXPECT_EQ(actions(), "start 1 2; start 3; start 4");
}

// [PR-1]
TEST_F(SendQueueTest, AJobWithoutTimeJoinsNoBatch) {
  add("0");
  add("0", 0s);
  pass(5ms);
  EXPECT_EQ(actions(), "end 2 expired_unsent; start 1 at a");
}

// [PR-48]
TEST_F(SendQueueTest, ARequestIsCancelledWithItsLastJob) {
  Job& first = add();
  Job& second = add();
  queue.cancel(add(), now);
  pass(5ms);
  queue.cancel(first, now);
  EXPECT_EQ(actions(), "end 3 cancelled; start 1 2; end 1 cancelled");
  queue.cancel(second, now);
  respond(1, {client::cancelled_error()});
  EXPECT_EQ(actions(), "cancel 1 2; end 2 cancelled");
  EXPECT_FALSE(results[2].may_be_stored);
}

}  // namespace
}  // namespace sidestep::test
