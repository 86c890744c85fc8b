// Runs the shipped send vectors on the public classes.
#include <gtest/gtest.h>

#include <boost/json.hpp>

#include "sidestep/send.h"
#include "sidestep/testing/calls.h"
#include "tools/common/files.h"
#include "tools/vectors/members.h"
#include "tools/vectors/send_names.h"

namespace sidestep::testing::vectors {
namespace {

using std::chrono::milliseconds;

MessageQueue queue_of(const json::value& given) {
  return {member<std::string>(given, "broker"), member<std::int32_t>(given, "queueId")};
}

SendParameters options_of(const json::value& given, const json::value& send) {
  SendParameters options;
  options.timeout = milliseconds(given.at("sendMsgTimeout").as_int64());
  options.retries = given.at("retryTimesWhenSendFailed").to_number<std::int32_t>();
  options.retry_not_ok = given.at("retryAnotherBrokerWhenNotStoreOK").as_bool();
  options.attempt_timeout = milliseconds(member_or(given, "sendMsgMaxTimeoutPerRequest", 0));
  options.oneway = send.at("mode") == "oneway";
  if (send.at("mode") == "named") options.queue = queue_of(send.at("queue"));
  return options;
}

/// The strategy of a Send cannot be replaced with a stub. So a twin of it gets the expected calls,
/// and must return the same queues and have the same fault items.
template <class Rule>
class VectorRun {
 public:
  explicit VectorRun(bool enabled) : real_(enabled), twin_(enabled) {}

  void check(const json::value& test) {
    for (const json::value& script : test.at("sends").as_array()) {
      for (int times = member_or(script, "times", 1); times > 0; --times) {
        now_ += milliseconds(member_or<std::int64_t>(script, "waitMs", 0));
        ASSERT_NO_FATAL_FAILURE(check_send(script, options_of(test.at("options"), script)));
      }
    }
  }

 private:
  static constexpr bool kIsModern = std::same_as<Rule, Modern>;

  struct Client {
    explicit Client(bool enabled)
        : strategy({.send_latency_fault_enable = enabled, .random = [] { return 1; }}) {}

    TopicPublishInfo<Rule>& topic_of(const json::value& object) {
      const Route route{{"a", 4}, {"b", 4}, {"c", 4}};
      return topics.try_emplace(member<std::string>(object, "topic"), strategy, route)
          .first->second;
    }

    MQFaultStrategy<Rule> strategy;
    std::map<std::string, TopicPublishInfo<Rule>> topics;
  };

  void check_send(const json::value& script, const SendParameters& options) {
    Send<Rule> send(real_.strategy, real_.topic_of(script), options);
    start_ = now_;
    step_ = send.start(now_);
    std::size_t attempts = 0;
    for (const json::value& call : script.at("expectedCalls").as_array()) {
      if (call.at("call") == "select") {
        select(call);
      } else if (call.at("call") == "update") {
        update(call);
      } else {
        if (options.queue) queue_ = queue_of(call);
        ASSERT_TRUE(step_.queue == queue_);
        attempt(send, call, script.at("outcomes").at(attempts++));
      }
    }
    expect_same_fault_item();
    ASSERT_TRUE(step_.end);
    const bool fails = script.at("expectedResult").at("kind") == "failed";
    const json::value& result = script.at(fails ? "javaError" : "expectedResult");
    EXPECT_EQ(result.at("kind"), kResultNames.at(step_.end->outcome).c_str());
    EXPECT_EQ(member_or(result, "code", step_.end->code), step_.end->code);
  }

  const std::string& broker_in(const json::value& call, const char* name) const {
    return brokers_.at(member_or<std::string>(call, name, ""));
  }

  Time time_of(const json::value& call) const {
    return start_ + milliseconds(call.at("atMs").as_int64());
  }

  void select(const json::value& call) {
    expect_same_fault_item();
    const std::string& last = broker_in(call, "lastBroker");
    TopicPublishInfo<Rule>& topic = twin_.topic_of(call);
    if constexpr (kIsModern)
      queue_ = twin_.strategy.select_one_message_queue(topic, last, call.at("resetIndex").as_bool(),
                                                       time_of(call));
    else
      queue_ = twin_.strategy.select_one_message_queue(topic, last, time_of(call));
  }

  void attempt(Send<Rule>& send, const json::value& call, const json::value& outcome) {
    brokers_[member<std::string>(call, "broker")] = queue_.broker_name;
    const auto limit = (step_.deadline - now_) / milliseconds(1);
    EXPECT_EQ(member_or(call, "timeLimitMs", limit), limit);

    now_ += milliseconds(outcome.at("latencyMs").as_int64());
    const auto kind = kOutcomesByName.at(member<std::string>(outcome, "kind"));
    step_ = send.report(step_.attempt, kind, member_or(outcome, "code", 0), now_);
  }

  void update(const json::value& call) {
    const std::string& broker = broker_in(call, "broker");
    const milliseconds latency(call.at("latencyMs").as_int64());
    const bool isolation = member_or(call, "isolation", true);
    if constexpr (kIsModern) {
      const bool actual = real_.strategy.latency_fault_tolerance().is_reachable(broker);
      twin_.strategy.update_fault_item(broker, latency, isolation,
                                       member_or(call, "reachable", actual), time_of(call));
    } else {
      twin_.strategy.update_fault_item(broker, latency, isolation, time_of(call));
    }
  }

  void expect_same_fault_item() const {
    const auto item_of = [this](const Client& client) {
      const auto item = client.strategy.latency_fault_tolerance().fault_item(queue_.broker_name);
      return item ? std::optional(
                        std::tuple(item->current_latency, item->start_timestamp, item->reachable))
                  : std::nullopt;
    };
    EXPECT_TRUE(item_of(real_) == item_of(twin_)) << "of " << queue_.broker_name;
  }

  Client real_, twin_;
  Time now_{milliseconds(kClockStartMs)};
  Time start_;  ///< of the current send
  Step step_;
  MessageQueue queue_{"a", 0};  ///< the named queue, or the twin's latest selection
  /// The brokers that were really selected, by their names in the case.
  std::map<std::string, std::string> brokers_{{"", ""}};
};

template <class Rule>
void check_file(const std::string& name, const Names& skipped_flags) {
  const json::array cases = json::parse(common::read_file(VECTORS + name)).at("cases").as_array();
  ASSERT_FALSE(cases.empty());
  for (const json::value& test : cases) {
    const auto is_skipped = [&](const std::string& flag) { return skipped_flags.contains(flag); };
    if (std::ranges::any_of(member<Names>(test, "flags"), is_skipped)) continue;
    SCOPED_TRACE(test.at("name"));
    for (const bool enabled : {false, true}) VectorRun<Rule>(enabled).check(test);
  }
}

TEST(SendVectors, Classic) { check_file<Classic>("classic_send.json", {"SharedTimeout"}); }

// In SendParameters, an attempt_timeout of 0 means no limit. And Send fixes one defect [SL-62].
TEST(SendVectors, Modern) {
  check_file<Modern>("modern_send.json", {"ZeroLimit", "AttemptWithoutTime"});
}

}  // namespace
}  // namespace sidestep::testing::vectors
