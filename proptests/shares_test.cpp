// In `strict`, the queues of healthy brokers get exactly equal shares, whatever happened before (docs/properties.md).
#include <gtest/gtest.h>

#include <algorithm>
#include <set>
#include <string>

#include "proptests/differential.h"
#include "proptests/edge_cases.h"

namespace sidestep::proptests {
namespace {

using namespace core;

/// Whether each queue of the healthy brokers gets one message in each of two rounds. Selections alone isolate no broker. They may end an
/// isolation, so the other brokers may get messages, too.
bool shares_are_equal(const Subject& subject, const std::string& topic) {
  const auto state = std::get<Snapshot>(subject(Inspect{}));
  const std::vector<QueueName>& list = state.topics.at(topic).queues;
  const bool all_healthy = std::ranges::all_of(state.items, [](const auto& item) { return item.second.available; });
  std::multiset<QueueName> healthy;
  for (const QueueName& queue : list) {
    if (queue.broker.starts_with("__syslo__") && !all_healthy) return true;  // the queues of a static topic do not show their brokers
    if (!state.items.contains(queue.broker) || state.items.at(queue.broker).available) healthy.insert(queue);
  }
  Select select;
  select.topic = topic;
  for (int round = 0; round < 2; ++round) {
    std::multiset<QueueName> chosen;
    for (std::size_t selections = 0; selections < list.size() && chosen.size() < healthy.size(); ++selections) {
      const QueueName queue = std::get<Chosen>(subject(select)).queue;
      if (healthy.contains(queue)) chosen.insert(queue);
    }
    if (chosen != healthy) return false;
  }
  return true;
}

/// The number of the first random case after which the shares in a topic differ.
std::optional<std::uint64_t> first_unequal_shares(const MakeSubject& make) {
  const Revision& strict = *find_revision("strict");
  for (std::uint64_t k = 0; k < 1000; ++k) {
    check::SeededRandom random(13, k);
    const check::Case c = edge_case(random, strict, 30);
    const Subject subject = make(strict, c.settings);
    for (const Event& event : c.events) subject(event);
    const auto state = std::get<Snapshot>(subject(Inspect{}));
    for (const auto& [name, topic] : state.topics) {
      if (!shares_are_equal(subject, name)) return k;
    }
  }
  return std::nullopt;
}

// [ST-12] [ST-15]
TEST(Shares, AreEqualForTheQueuesOfHealthyBrokers) { EXPECT_EQ(first_unequal_shares(core_subject), std::nullopt); }

TEST(Shares, ARuleThatNeverTakesABrokerTwiceInARowIsFound) {
  const MakeSubject alternates = [](const Revision& revision, const Settings& settings) -> Subject {
    return [subject = core_subject(revision, settings), last = std::string()](Event event) mutable {
      if (auto* select = std::get_if<Select>(&event)) select->tried = {last};
      const Outcome outcome = subject(event);
      if (const auto* chosen = std::get_if<Chosen>(&outcome)) last = chosen->queue.broker;
      return outcome;
    };
  };
  EXPECT_NE(first_unequal_shares(alternates), std::nullopt);
}

}  // namespace
}  // namespace sidestep::proptests
