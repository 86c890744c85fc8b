// Short functions for events and outcomes, so that a test of the core is easy to compare with the
// specification.
#pragma once

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "core/common/codes.h"
#include "core/executor.h"

namespace sidestep::core::test {

using Strings = std::vector<std::string>;

/// An executor with a function for each event that the tests use.
class CoreDriver {
 public:
  explicit CoreDriver(const std::string& rule, Settings settings = {})
      : executor_(*find_rule(rule), std::move(settings)) {}

  Outcome step(const Event& event) { return executor_.step(event); }
  CoreDriver& at(std::int64_t now) { return done(SetClock{now}); }
  CoreDriver& cursor(std::int32_t value) { return done(SetCursor{"T", 0, value}); }
  CoreDriver& random_numbers(std::vector<std::int32_t> values) {
    return done(SupplyEntropy{std::move(values), std::nullopt});
  }
  /// Sets a route with `queues` queues on each broker. All brokers are writable and have a master.
  CoreDriver& brokers(const std::vector<std::string>& names, std::int32_t queues) {
    RouteData data;
    data.queue_datas.emplace();
    data.broker_datas.emplace();
    for (const std::string& name : names) {
      data.queue_datas->push_back({name, queues, queues, 6, 0});
      data.broker_datas->push_back(
          {name, std::map<std::int64_t, std::optional<std::string>>{{0, "127.0.0.1:1"}}});
    }
    SetRoute route;
    route.topic = "T";
    route.route = data;
    EXPECT_TRUE(std::holds_alternative<Published>(step(route)));
    return *this;
  }

  /// Selects and returns the outcome as text: "a0", "none", "arithmetic" or "index".
  std::string select(const std::optional<std::string>& last = std::nullopt, bool reset = false,
                     std::vector<std::string> tried = {}, std::vector<std::string> refused = {}) {
    Select e;
    e.topic = "T";
    e.last = last;
    e.reset = reset;
    e.tried = std::move(tried);
    e.refused = std::move(refused);
    return text(step(e));
  }
  Snapshot state() { return std::get<Snapshot>(step(Inspect{})); }
  /// The queue list as text: "a0 a1 b0".
  std::string list() {
    std::string all;
    const Snapshot now = state();
    for (const QueueName& q : now.topics.at("T").queues)
      all += (all.empty() ? "" : " ") + q.broker + std::to_string(q.id);
    return all;
  }

 private:
  CoreDriver& done(const Event& event) {
    EXPECT_EQ(step(event), Outcome(Done{}));
    return *this;
  }
  static std::string text(const Outcome& outcome) {
    if (const auto* chosen = std::get_if<Chosen>(&outcome))
      return chosen->queue.broker + std::to_string(chosen->queue.id);
    if (std::holds_alternative<None>(outcome)) return "none";
    const auto* fault = std::get_if<Fault>(&outcome);
    if (fault == nullptr) return "?";
    return fault->kind == FaultKind::arithmetic ? "arithmetic"
           : fault->kind == FaultKind::index    ? "index"
                                                : "?";
  }

  Executor executor_;
};

}  // namespace sidestep::core::test
