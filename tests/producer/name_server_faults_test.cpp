// [TP-6] All combinations of faults of two and three name servers, with default settings. The tests
// judge only what a user sees.
#include <gtest/gtest.h>

#include "scripted_servers.h"

namespace sidestep::producer::test {
namespace {

enum class Knowledge : std::uint8_t { all, only_template, nothing };

struct NameServerState {
  const char* name = "";
  Reply reply{};
  Knowledge knowledge = Knowledge::all;
  bool hangs_after_one_reply = false;

  bool is_reliable_within(core::Millis latency) const {
    return reply.what == AttemptOutcome::response && reply.latency <= latency &&
           knowledge == Knowledge::all && !hangs_after_one_reply;
  }
};
using States = std::vector<NameServerState>;

const NameServerState kHealthyOne{"healthy", {.latency = 200}};
const NameServerState kHungOne{"hung", kHangs};

/// The slow empty ones answer just before the share of one of three or of two servers ends.
const States kStates{kHealthyOne,
                     kHungOne,
                     {"dead", kRefused},
                     {"erring", error_code(core::kSystemError)},
                     {"slow", {.latency = 2800}},
                     {"empty", {}, Knowledge::nothing},
                     {"empty, 0.99 s", {.latency = 990}, Knowledge::nothing},
                     {"empty, 1.49 s", {.latency = 1490}, Knowledge::nothing},
                     {"empty, then hung", {}, Knowledge::nothing, /*hangs_after_one_reply=*/true},
                     {"only the template", {}, Knowledge::only_template}};

std::vector<States> combinations(const States& states, std::size_t count) {
  if (count == 0) return {{}};
  std::vector<States> all;
  for (const States& others : combinations(states, count - 1)) {
    for (const NameServerState& state : states) all.emplace_back(others).push_back(state);
  }
  return all;
}

/// A producer that has sent to the topic T, and has then refreshed it in a past of its own.
struct AfterPast : Scripted<Modern> {
  AfterPast(const States& past, const States& present)
      : Scripted({.namesrv_addr = past.size() == 2 ? "ns0:1;ns1:1" : "ns0:1;ns1:1;ns2:1"}) {
    servers->routes = {{"T", route_of({{"old", 1}})},
                       {"U", route_of({{"own", 1}})},
                       {"TBW102", route_of({{"template", 1}})}};
    producer.send(kMessage);
    enter(past);
    producer.refresh_routes();
    enter(present);
  }

  void enter(const States& states) {
    for (std::size_t i = 0; i < states.size(); ++i) {
      const std::string host = "ns" + std::to_string(i);
      const NameServerState& state = states[i];
      servers->faults[host] = state.reply;
      if (state.hangs_after_one_reply) servers->later_faults[host] = kHangs;
      if (state.knowledge != Knowledge::all) servers->other_routes[host] = {};
      if (state.knowledge == Knowledge::only_template)
        servers->other_routes[host]["TBW102"] = servers->routes["TBW102"];
    }
  }

  /// The broker that has stored the message, or the error.
  std::string send_to(const std::string& topic) try {
    return producer.send({topic, "x"}).message_queue.broker_name;
  } catch (const SendError& error) {
    return error.what();
  }
};

/// Calls `test` in each situation in which one name server gives all routes within this time.
void in_each_situation(core::Millis latency, const std::function<void(AfterPast&)>& test) {
  const auto is_enough = [latency](auto& state) { return state.is_reliable_within(latency); };
  for (const std::size_t count : {2U, 3U}) {
    for (const States& past : combinations({kHealthyOne, kHungOne}, count)) {
      for (const States& present : combinations(kStates, count)) {
        if (std::ranges::none_of(present, is_enough)) continue;
        testing::Message situation;
        for (std::size_t i = 0; i < count; ++i)
          situation << "[" << past[i].name << " -> " << present[i].name << "]";
        SCOPED_TRACE(situation);
        AfterPast world(past, present);
        test(world);
        if (testing::Test::HasFailure()) return;
      }
    }
  }
}

TEST(NameServerFaults, OneHealthyOneIsEnoughForAFirstSend) {
  in_each_situation(200, [](AfterPast& world) { EXPECT_EQ(world.send_to("U"), "own"); });
}

TEST(NameServerFaults, OneHealthyOneIsEnoughForATopicThatIsCreatedOnDemand) {
  in_each_situation(200, [](AfterPast& world) {
    world.servers->faults["template"] = kHealthyOne.reply;
    EXPECT_EQ(world.send_to("New"), "template");
  });
}

// [TP-7]
TEST(NameServerFaults, OneThatIsHealthyOrSlowIsEnoughForARefresh) {
  in_each_situation(2800, [](AfterPast& world) {
    world.servers->routes["T"] = route_of({{"new", 1}});
    world.producer.refresh_routes();
    EXPECT_EQ(world.send_to("T"), "new");
  });
}

// [TP-7]
TEST(NameServerFaults, WithASlowOneASendSucceedsAfterTheNextRefresh) {
  in_each_situation(2800, [](AfterPast& world) {
    world.send_to("U");  // it may fail, or take the template
    world.producer.refresh_routes();
    EXPECT_EQ(world.send_to("U"), "own");
  });
}

}  // namespace
}  // namespace sidestep::producer::test
