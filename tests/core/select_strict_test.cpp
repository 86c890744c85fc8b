// The selection of `strict`: every small case, and public reports. Spec: spec/strict.md.
#include "core/rule/select.h"

#include <algorithm>
#include <tuple>

#include "core/world/world.h"
#include "core_driver.h"

namespace sidestep::core {

namespace {

using test::CoreDriver;
using test::Strings;

constexpr Millis kNow = 1000;

/// Three brokers. The state of each is a digit 0 .. 35. The digit combines the health (available, reachable, unreachable), the send's last
/// attempt at the broker (none, the first, the second), whether the broker has refused the message, and whether it is busy.
struct BrokerStates {
  FaultItem items[3];
  Mark marks[3];
};

BrokerStates broker_states(unsigned code) {
  BrokerStates states;
  for (int b = 0; b < 3; ++b, code /= 36) {
    const unsigned health = code % 3;
    states.items[b].isolated_until = health == 0 ? kNow : kNow + 1;
    states.items[b].reachable = health != 2;
    states.items[b].busy_at = code / 18 % 2 == 1 ? kNow : kNever;
    states.marks[b] = {code / 3 % 3, code / 9 % 2 == 1};
  }
  return states;
}

/// A list with its blocks and brokers.
struct OwnedQueueList {
  explicit OwnedQueueList(std::vector<Queue> all) : queues(std::move(all)), blocks(queues) {}
  QueueList view() const {
    return {queues.data(), static_cast<std::uint32_t>(queues.size()), blocks.ends.data(), blocks.brokers.data(),
            static_cast<std::uint32_t>(blocks.brokers.size())};
  }
  std::vector<Queue> queues;
  Blocks blocks;
};

Selection select_in(const BrokerStates& states, const QueueList& list, std::int32_t cursor) {
  SelectionView view;
  view.list = list;
  view.table = {states.items, 3};
  view.marks = states.marks;
  SelectionRequest request;
  request.now = kNow;
  request.cursor = {cursor, true};
  NoTrace trace;
  return select_strict(view, request, trace);
}

/// The position of the candidate that comes first in the order of the specification; kNoPosition if there is none.
std::uint32_t first_in_order(const BrokerStates& states, const OwnedQueueList& list, std::uint32_t cursor) {
  const auto n = static_cast<std::uint32_t>(list.queues.size());
  const auto health = [&](BrokerId b) { return states.items[b].isolated_until <= kNow ? 0 : states.items[b].reachable ? 1 : 2; };
  const auto busy = [&](BrokerId b) { return states.items[b].busy_at == kNow; };
  const auto strained = std::ranges::count_if(list.blocks.brokers, [&](BrokerId b) { return health(b) > 0 || busy(b); });
  const bool room = std::ranges::any_of(list.blocks.brokers, [&](BrokerId b) { return health(b) < 2 && !busy(b); });
  const int ignored = !room ? 2 : strained > 1 ? 1 : 0;
  std::vector<std::tuple<std::uint32_t, int, std::uint32_t>> candidates;  // attempt, health, turn
  for (std::uint32_t turn = 0; turn < n; ++turn) {
    const BrokerId b = list.queues[(cursor + turn) % n].broker;
    if (!states.marks[b].refused) candidates.emplace_back(states.marks[b].tried, health(b) <= ignored ? 0 : health(b), turn);
  }
  return candidates.empty() ? kNoPosition : (cursor + std::get<2>(std::ranges::min(candidates))) % n;
}

/// Checks every health and every mark of three brokers, with lists of up to five queues and every cursor.
TEST(SelectStrict, ChoosesTheFirstCandidateInOrder) {  // [ST-14] [ST-12] [ST-14] [ST-15] [ST-14] [SE-36] [SE-37]
  const std::vector<Queue> all = {{0, 0}, {0, 1}, {1, 0}, {2, 0}, {2, 1}};
  for (std::uint32_t n = 1; n <= 5; ++n) {
    const OwnedQueueList list({all.begin(), all.begin() + n});
    for (unsigned code = 0; code < 36 * 36 * 36; ++code) {
      const BrokerStates states = broker_states(code);
      for (std::uint32_t cursor = 0; cursor < n; ++cursor) {
        const std::uint32_t position = first_in_order(states, list, cursor);
        const Selection selection = select_in(states, list.view(), static_cast<std::int32_t>(cursor));
        ASSERT_EQ(selection.position, position) << code << " " << n << " " << cursor;
        ASSERT_EQ(selection.kind, position == kNoPosition ? SelectionKind::none : SelectionKind::queue);
        ASSERT_EQ(selection.cursor.value, static_cast<std::int32_t>(position == kNoPosition ? cursor : (position + 1) % n));
      }
    }
  }
}

TEST(SelectStrict, IsAConstantExpression) {  // [SE-1]
  constexpr Queue queues[] = {{0, 0}, {1, 0}};
  constexpr std::uint32_t ends[] = {1, 2};
  constexpr BrokerId brokers[] = {0, 1};
  constexpr Selection selection = [&] {
    FaultItem items[2];
    items[0].isolated_until = 5000;
    SelectionView view;
    view.list = {queues, 2, ends, brokers, 2};
    view.table = {items, 2};
    SelectionRequest request;
    request.now = kNow;
    NoTrace trace;
    return select_strict(view, request, trace);
  }();
  static_assert(selection.queue == Queue{1, 0} && selection.cursor.value == 0 && selection.drawn == 1);
}

TEST(SelectStrict, WithoutACandidateNoDrawIsUsed) {  // [ST-14]
  CoreDriver run("strict");
  run.brokers({"a", "b"}, 1).draws({1});
  EXPECT_EQ(run.select(std::nullopt, false, {}, {"a", "b"}), "none");
  EXPECT_TRUE(run.state().topics.at("T").cursors.empty());
  EXPECT_EQ(run.select(), "b0");
}

// hooligan520/rocketmq-client4cpp-linux#1: if there is only one broker, a retry must go to it again.
TEST(SelectStrict, Report_Client4cpp1_ASingleBrokerIsTriedAgain) {  // [ST-14]
  CoreDriver run("strict");
  run.brokers({"a"}, 4).cursor(0);
  EXPECT_EQ((Strings{run.select(), run.select("a", true, {"a"}), run.select("a", true, {"a"})}), (Strings{"a0", "a1", "a2"}));
  CoreDriver java("5.5.0");
  java.brokers({"a"}, 4).cursor(-1);
  EXPECT_EQ(java.select().front(), 'a');
  EXPECT_EQ(java.select("a", true).front(), 'a');
}

// apache/rocketmq#4139: a retry goes to a dead broker, although another one can be reached.
TEST(SelectStrict, Report_4139_ARetryGoesToTheReachableBroker) {  // [ST-14]
  CoreDriver run("strict");
  run.brokers({"a", "b", "c"}, 1).at(1000).update("b", 900, true, true).update("c", 990, true, false).cursor(0);
  EXPECT_EQ(run.select("a", true, {"a"}), "b0");
  for (const auto& [revision, queue] : {std::pair("5.1.3", "c0"), std::pair("5.1.4", "b0")}) {
    CoreDriver java(revision);  // c is dead, but pick prefers its item; b is reachable
    java.brokers({"a", "b", "c"}, 1).at(1000).update("b", 900, true, true).update("c", 990, true, false).cursor(-1);
    EXPECT_EQ(java.select("a", true), queue) << revision;
  }
}

// apache/rocketmq#6567: if all brokers are isolated, a reachable one must be chosen.
TEST(SelectStrict, Report_6567_AReachableBrokerIsBetterThanADeadOne) {  // [ST-14]
  CoreDriver run("strict");
  run.brokers({"a", "b"}, 1).at(1000).observe("a", 300, What::answer).observe("b", 990, What::connect_refused).cursor(1);
  for (int i = 0; i < 10; ++i) EXPECT_EQ(run.select(), "a0");
  for (const auto& [revision, queue] : {std::pair("4.9.8", "b0"), std::pair("5.1.3", "b0"), std::pair("5.1.4", "a0")}) {
    CoreDriver java(revision);  // the dead broker has the lower latency
    java.brokers({"a", "b"}, 1).at(1000).update("a", 300, true, true).update("b", 990, true, false).cursor(0);
    for (int i = 0; i < 10; ++i) EXPECT_EQ(java.select(), queue) << revision;
  }
}

// apache/rocketmq-client-go#736, #1013: retries must avoid the brokers that failed.
TEST(SelectStrict, Report_ClientGo736_RetriesLeaveTheDeadBroker) {  // [ST-14]
  CoreDriver run("strict");
  run.brokers({"a", "b"}, 2).cursor(0);
  EXPECT_EQ(run.select(), "a0");
  for (int i = 0; i < 4; ++i) EXPECT_EQ(run.select("a", true, {"a"}).front(), 'b');
}

// apache/rocketmq-client-go producer/selector.go: new producers must not all start at the same queue.
TEST(SelectStrict, Report_ClientGoSelector_FreshProducersSpread) {  // [ST-13]
  std::map<std::string, int> counts;
  for (std::int32_t draw = -4000; draw < 4000; ++draw) ++counts[CoreDriver("strict").brokers({"a", "b"}, 4).draws({draw}).select()];
  EXPECT_EQ(counts.size(), 8U);
  for (const auto& [queue, n] : counts) EXPECT_EQ(n, 1000) << queue;
}

// Retries use all queues of the other broker equally, because the cursor moves to the queue after the chosen one.
TEST(SelectStrict, RetriesFavourNoQueue) {  // [ST-15]
  std::map<std::string, int> counts;
  CoreDriver run("strict");
  run.brokers({"a", "b"}, 3).cursor(0);
  for (int i = 0; i < 600; ++i) ++counts[run.select("a", true, {"a"})];
  EXPECT_EQ(counts, (std::map<std::string, int>{{"b0", 200}, {"b1", 200}, {"b2", 200}}));
}

}  // namespace

}  // namespace sidestep::core
