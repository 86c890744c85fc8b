// What single vectors can't show of the selection of `strict`: all small turns, and shares. Spec:
// spec/strict/selection.md.
#include "core/strict/select.h"

#include "core_driver.h"
#include "detail/turn_table.h"

namespace sidestep::core {

namespace {

using test::CoreDriver;
using test::Strings;

/// A list of up to five brokers. Each digit of `code`, in base 6, is the number of queues of one
/// broker.
std::vector<Queue> list_of(unsigned code) {
  std::vector<Queue> list;
  for (BrokerId broker = 0; code > 0; ++broker, code /= 6) {
    for (std::int32_t id = 0; id < static_cast<std::int32_t>(code % 6); ++id)
      list.push_back({broker, id});
  }
  return list;
}

TEST(SelectStrict, FindsTheSameQueueOfABrokerAsASearch) {  // [ST-12] [ST-14]
  for (unsigned code = 1; code < 6 * 6 * 6 * 6 * 6; ++code) {
    detail::TurnTable table;
    table.build(list_of(code));
    const Turn turn = table.view();
    for (std::uint32_t cursor = 0; cursor < turn.size; ++cursor) {
      for (std::uint32_t seat = 0; seat < turn.seats; ++seat) {
        std::uint32_t steps = 0;
        while (turn.entries[(cursor + steps) % turn.size].seat != seat) ++steps;
        ASSERT_EQ(distance_to(turn, cursor, turn.brokers[seat]), steps)
            << code << " " << cursor << " " << seat;
      }
    }
  }
}

TEST(SelectStrict, IsAConstantExpression) {  // [SE-1]
  constexpr std::uint32_t place = [] {
    const TurnEntry entries[] = {{0, 0, 0}, {1, 0, 1}};
    const std::uint32_t places[] = {0, 1};
    const TurnBroker brokers[] = {{0, 1, &places[0]}, {1, 1, &places[1]}};
    const FaultItem items[] = {record_result({}, AttemptResult::refused, 0, 0), {}};
    const Mark marks[2];
    return select_strict({{entries, 2, brokers, 2}, items, marks, false, {}, kDefaultTolerance}, 0)
        .place;
  }();
  static_assert(place == 1);
}

// apache/rocketmq-client-go producer/selector.go: new producers must not all start at the same
// queue.
TEST(SelectStrict, Report_ClientGoSelector_FreshProducersSpread) {  // [ST-13]
  std::map<std::string, int> counts;
  for (std::int32_t random_number = -4000; random_number < 4000; ++random_number)
    ++counts[CoreDriver("strict").brokers({"a", "b"}, 4).random_numbers({random_number}).select()];
  EXPECT_EQ(counts.size(), 8U);
  for (const auto& [queue, n] : counts) EXPECT_EQ(n, 1000) << queue;
}

// Retries use all queues of the other broker equally, because the cursor moves to the queue after
// the chosen one.
TEST(SelectStrict, RetriesFavourNoQueue) {  // [ST-15]
  std::map<std::string, int> counts;
  CoreDriver run("strict");
  run.brokers({"a", "b"}, 3).cursor(0);
  for (int i = 0; i < 600; ++i) ++counts[run.select("a", true, {"a"})];
  EXPECT_EQ(counts, (std::map<std::string, int>{{"b0", 200}, {"b1", 200}, {"b2", 200}}));
}

/// Sends one message to brokers that all answer after `delay`, and returns the number of attempts.
/// Each attempt stores a copy.
std::int32_t copies_of_a_send(CoreDriver& run, Millis& now, Millis delay) {
  const Millis confirmed_at = now + delay;
  Begin begin;
  begin.message.topic = "T";
  begin.message.body_size = 1;
  for (Outcome next = run.at(now).step(begin);; next = run.at(now).step(Timer{})) {
    now += std::holds_alternative<Attempt>(next) ? std::get<Attempt>(next).limit
                                                 : std::get<Waiting>(next).limit;
    if (now >= confirmed_at) break;
  }
  now = confirmed_at;
  Observe confirmation;
  confirmation.attempt = 1;
  return std::get<Finished>(run.at(now).step(confirmation)).attempts;
}

// A second attempt is given up early, so its broker still seems fast. Only a first attempt shows
// that the broker is slow, too.
TEST(SelectStrict, CopiesEndAfterAllBrokersHaveTurnedSlow) {  // [ST-15] [ST-23]
  for (const Strings& names :
       {Strings{"a", "b"}, Strings{"a", "b", "c"}, Strings{"a", "b", "c", "d", "e"}}) {
    for (const Millis delay : {1050, 1500, 2900}) {
      for (std::int32_t cursor = 0; cursor < std::ssize(names); ++cursor) {
        SCOPED_TRACE(testing::Message()
                     << names.size() << " brokers, " << delay << " ms, cursor " << cursor);
        CoreDriver run("strict");
        run.brokers(names, 4).cursor(cursor);
        Millis now = 100000;
        for (std::size_t i = 0; i < names.size(); ++i) ASSERT_EQ(copies_of_a_send(run, now, 1), 1);
        ASSERT_GT(copies_of_a_send(run, now, delay), 1) << "the other brokers seem much faster";
        for (std::size_t i = 1; i < 2 * names.size(); ++i) copies_of_a_send(run, now, delay);
        std::int32_t copies = 0;
        for (int i = 0; i < 30; ++i) copies += copies_of_a_send(run, now, delay);
        EXPECT_EQ(copies, 30);
      }
    }
  }
}

}  // namespace

}  // namespace sidestep::core
