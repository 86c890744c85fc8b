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

SendParameters options_of(const json::value& given) {
  SendParameters options;
  options.timeout = milliseconds(given.at("sendMsgTimeout").as_int64());
  options.retries = given.at("retryTimesWhenSendFailed").to_number<std::int32_t>();
  options.retry_not_ok = given.at("retryAnotherBrokerWhenNotStoreOK").as_bool();
  options.attempt_timeout = milliseconds(member_or(given, "sendMsgMaxTimeoutPerRequest", 0));
  options.oneway = given.at("mode") == "oneway";
  if (given.at("mode") == "named") options.queue = {"a", 0};
  return options;
}

/// The strategy of a Send cannot be replaced with a stub. So a twin of it gets the expected calls,
/// and must return the same queues and have the same fault items.
template <class Rule>
class VectorRun {
 public:
  VectorRun(const json::value& test, bool enabled) : test_(test), real_(enabled), twin_(enabled) {}

  void check() {
    for (const json::value& call : test_.at("expectedCalls").as_array()) {
      if (call.at("call") == "select") select(call);
      if (call.at("call") == "send") send(call);
      if (call.at("call") == "update") update(call);
    }
    expect_same_fault_item();
    ASSERT_TRUE(step_.end);
    const bool fails = test_.at("expectedResult").at("kind") == "failed";
    const json::value& result = test_.at(fails ? "javaError" : "expectedResult");
    EXPECT_EQ(result.at("kind"), kResultNames.at(step_.end->outcome).c_str());
    EXPECT_EQ(member_or(result, "code", step_.end->code), step_.end->code);
  }

 private:
  static constexpr bool kIsModern = std::same_as<Rule, Modern>;

  struct Client {
    explicit Client(bool enabled)
        : strategy({.send_latency_fault_enable = enabled, .random = [] { return 1; }}) {}
    MQFaultStrategy<Rule> strategy;
    TopicPublishInfo<Rule> topic{strategy, {{"a", 4}, {"b", 4}, {"c", 4}}};
  };

  const std::string& broker_in(const json::value& call, const char* name) const {
    return brokers_.at(member_or<std::string>(call, name, ""));
  }

  void select(const json::value& call) {
    expect_same_fault_item();
    const std::string& last = broker_in(call, "lastBroker");
    if constexpr (kIsModern)
      queue_ = twin_.strategy.select_one_message_queue(twin_.topic, last,
                                                       call.at("resetIndex").as_bool(), now_);
    else
      queue_ = twin_.strategy.select_one_message_queue(twin_.topic, last, now_);
  }

  void send(const json::value& call) {
    ASSERT_TRUE(step_.queue == queue_);
    brokers_[json::value_to<std::string>(call.at("broker"))] = queue_.broker_name;
    const auto limit = (step_.deadline - now_) / milliseconds(1);
    EXPECT_EQ(member_or(call, "timeLimitMs", limit), limit);

    const json::value& outcome = test_.at("outcomes").at(attempts_++);
    now_ += milliseconds(outcome.at("latencyMs").as_int64());
    const auto kind = kOutcomesByName.at(json::value_to<std::string>(outcome.at("kind")));
    step_ = send_.report(step_.attempt, kind, member_or(outcome, "code", 0), now_);
  }

  void update(const json::value& call) {
    const std::string& broker = broker_in(call, "broker");
    const milliseconds latency(call.at("latencyMs").as_int64());
    const bool isolation = member_or(call, "isolation", true);
    if constexpr (kIsModern) {
      const bool actual = real_.strategy.latency_fault_tolerance().is_reachable(broker);
      twin_.strategy.update_fault_item(broker, latency, isolation,
                                       member_or(call, "reachable", actual), now_);
    } else {
      twin_.strategy.update_fault_item(broker, latency, isolation, now_);
    }
  }

  void expect_same_fault_item() const {
    const auto item_of = [this](const Client& client) {
      const auto item = client.strategy.latency_fault_tolerance().fault_item(queue_.broker_name);
      return item ? std::optional(
                        std::tuple(item->current_latency, item->start_timestamp, item->reachable))
                  : std::nullopt;
    };
    EXPECT_TRUE(item_of(real_) == item_of(twin_)) << "after attempt " << attempts_;
  }

  const json::value& test_;
  Client real_, twin_;
  Time now_{milliseconds(kClockStartMs)};
  Send<Rule> send_{real_.strategy, real_.topic, options_of(test_.at("options"))};
  Step step_ = send_.start(now_);
  std::size_t attempts_ = 0;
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
    for (const bool enabled : {false, true}) VectorRun<Rule>(test, enabled).check();
  }
}

TEST(SendVectors, Classic) { check_file<Classic>("classic_send.json", {"SharedTimeout"}); }

// In SendParameters, an attempt_timeout of 0 means no limit. And Send fixes one defect [SL-62].
TEST(SendVectors, Modern) {
  check_file<Modern>("modern_send.json", {"ZeroLimit", "AttemptWithoutTime"});
}

}  // namespace
}  // namespace sidestep::testing::vectors
