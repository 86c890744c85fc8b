// How a case is sent and judged depends on what the adapter declares.
#include "conform/plan.h"

#include <gtest/gtest.h>

#include "core/executor.h"
#include "fixtures.h"
#include "spec/format/words.h"

namespace sidestep::conform {
namespace {

core::SetRoute route_event(const std::vector<std::string>& brokers, std::int32_t queues) {
  return {"T", 0, false, proptests::route_of(brokers, queues), std::nullopt, std::nullopt};
}
core::Select select_event() { return {"T", 0, std::nullopt, false, {}, {}}; }

/// Three selections over a, b, c from a set cursor, with the core's outcomes.
spec::Case selections(std::int32_t cursor) {
  spec::Case c;
  c.id = "selections";
  c.group = "selection";
  c.events = {route_event({"a", "b", "c"}, 1), core::SetCursor{"T", 0, cursor}, select_event(),
              select_event(), select_event()};
  for (const char* name : {"5.2.0", "strict"})
    c.expect.push_back({{name}, core::run(*core::find_rule(name), c.settings, c.events)});
  return c;
}

spec::Case with_core(spec::Case c, const char* rule) {
  c.expect = {{{rule}, core::run(*core::find_rule(rule), c.settings, c.events)}};
  return c;
}

core::Observe refused(const char* broker) {
  return {broker, 0, 0, core::ObservationKind::connect_refused, 0, 0, false, true, false};
}

/// The reason why the case is skipped, or the words of the events that are sent.
std::string planned(const spec::Case& c, const char* rule, const Hello& hello) {
  const Plan result = plan(c, rule, hello);
  if (const auto* skip = std::get_if<Skip>(&result)) return skip->reason;
  if (std::holds_alternative<NotApplicable>(result)) return "not applicable";
  std::string words;
  for (const core::Event& event : std::get<PlannedCase>(result).sent.events)
    words += std::string(spec::word(event)) + " ";
  return words;
}

TEST(Plan, LeavesOutEventsThatDoNotMatter) {
  spec::Case c = selections(0);
  c.events.insert(c.events.begin() + 2, core::SetClock{5});
  const spec::Case idle = with_core(c, "5.2.0");
  c.events.insert(c.events.begin() + 3, refused("b"));
  const spec::Case isolating = with_core(c, "5.2.0");
  Hello hello = hello_of({});
  EXPECT_EQ(planned(idle, "4.0.0", hello), "not applicable");
  EXPECT_EQ(planned(idle, "5.2.0", hello), "route cursor clock select select select ");
  hello.events.erase("clock");
  EXPECT_EQ(planned(idle, "5.2.0", hello), "route cursor select select select ");
  hello.events.insert("clock");
  hello.events.erase("observe");
  EXPECT_EQ(planned(isolating, "5.2.0", hello), "does not execute observe")
      << "broker b must be avoided";
  hello.events.erase("select");
  EXPECT_EQ(planned(idle, "5.2.0", hello), "does not execute select")
      << "a selection is what the case is about";
}

/// A send to the brokers a and b, and these further events.
spec::Case send_with(const std::vector<core::Event>& events, const char* rule = "strict",
                     core::Mode mode = core::Mode::sync) {
  core::Begin begin;
  begin.message = {true, "T", 1, 4194304};
  begin.mode = mode;
  begin.cap = 1000;
  spec::Case c;
  c.events = {route_event({"a", "b"}, 1), begin};
  c.events.insert(c.events.end(), events.begin(), events.end());
  return with_core(c, rule);
}

core::Observe seen(core::ObservationKind what) {
  core::Observe event;
  event.what = what;
  return event;
}

Hello strict_without(const char* feature) {
  Hello hello = hello_of({"items"});
  hello.rule = "strict";
  hello.lacks = {feature};
  return hello;
}

TEST(Plan, HandOversAreOptionalInStrict) {
  const Hello hello = strict_without("handed_off");
  const core::Observe handed = seen(core::ObservationKind::handed_off),
                      answer = seen(core::ObservationKind::answer);
  EXPECT_EQ(planned(send_with({handed, answer}), "strict", hello), "route begin observe ");
  EXPECT_EQ(planned(send_with({core::SetClock{500}, handed, core::Timer{}}), "strict", hello),
            "not applicable")
      << "the wait starts anew";
  EXPECT_EQ(planned(send_with({handed}, "strict", core::Mode::oneway), "strict", hello),
            "route begin observe ");
}

TEST(Plan, NewConnectionsAreOptionalInStrict) {
  EXPECT_EQ(planned(send_with({seen(core::ObservationKind::closed_fresh)}), "strict",
                    strict_without("closed_fresh")),
            "not applicable");
  Hello java = hello_of({});
  java.lacks = {"closed_fresh"};
  EXPECT_EQ(planned(send_with({seen(core::ObservationKind::closed_fresh)}, "5.2.0"), "5.2.0", java),
            "can't distinguish closed_fresh from other errors");
}

TEST(Plan, LeavesToTheClientOnlyWhatThePortDeclares) {
  core::SetRoute ordered = route_event({"a", "b"}, 1), bad_entry = ordered, no_brokers = ordered;
  ordered.route->order_topic_conf = "b:2;a:1";
  bad_entry.route->order_topic_conf = "b:2;a:x";
  no_brokers.route->broker_datas.reset();
  core::Begin send;
  send.message.topic = "T";
  send.message.body_size = 1;
  core::Begin empty = send, stopped = send, named = send;
  empty.message.body_size = 0;
  stopped.service = core::ServiceState::shut_down;
  named.queue = core::QueueName{"a", 0};
  const auto left_out = [](const char* lacks, const core::Event& event) {
    Hello hello = hello_of({});
    hello.events = {"route", "validate", "begin"};
    hello.lacks = {lacks};
    spec::Case c;
    c.events = {event};
    const Plan result = plan(with_core(c, "strict"), "strict", hello);
    const auto* skip = std::get_if<Skip>(&result);
    return skip != nullptr && skip->left_to_client ? skip->reason : "";
  };
  EXPECT_EQ(left_out("route_conversion", bad_entry), "leaves irregular routes to its client");
  EXPECT_EQ(left_out("route_conversion", no_brokers), "leaves irregular routes to its client");
  EXPECT_EQ(left_out("route_conversion", ordered), "");
  EXPECT_EQ(left_out("validation", send.message), "leaves validation to its client");
  EXPECT_EQ(left_out("validation", empty), "leaves validation to its client");
  EXPECT_EQ(left_out("validation", stopped), "leaves validation to its client");
  EXPECT_EQ(left_out("validation", named), "");
  EXPECT_EQ(left_out("named_queue", named), "leaves sends to a named queue to its client");
  EXPECT_EQ(left_out("named_queue", empty), "");
  EXPECT_EQ(left_out("named_queue", bad_entry), "");
}

TEST(Plan, ObservationWithoutFlagsNeedsTheSendLoop) {
  Hello hello = hello_of({"items"});
  hello.events.erase("begin");
  core::Observe observe;
  observe.broker = "a";
  spec::Case c = clock_case("c", {1});
  c.events.emplace_back(observe);
  EXPECT_EQ(planned(with_core(c, "5.2.0"), "5.2.0", hello),
            "does not execute begin, which decides how an observation counts");
  observe.isolation = observe.reachable = false;
  c.events.back() = observe;
  EXPECT_EQ(planned(with_core(c, "5.2.0"), "5.2.0", hello), "clock observe ");
  hello.rule = "strict";
  observe.isolation = observe.reachable = std::nullopt;
  c.events.back() = observe;
  EXPECT_EQ(planned(with_core(c, "strict"), "strict", hello), "clock observe ");
}

TEST(Plan, SkipsCasesThatCheckOnlyHiddenState) {
  spec::Case c = clock_case("c", {1});
  c.events.emplace_back(core::Inspect{});
  c.expect = {{{"5.2.0"}, core::run(*core::find_rule("5.2.0"), c.settings, c.events)}};
  Hello hello = hello_of({"items"});
  EXPECT_TRUE(std::holds_alternative<PlannedCase>(plan(c, "5.2.0", hello)));
  hello.exposes.clear();
  EXPECT_EQ(std::get<Skip>(plan(c, "5.2.0", hello)).reason,
            "exposes no state that the case checks");
}

TEST(Plan, CompleteAdapterGetsTheWholeCase) {
  const spec::Case c = selections(5);
  const Hello hello = hello_of({});
  const PlannedCase planned_case = std::get<PlannedCase>(plan(c, "5.2.0", hello));
  EXPECT_EQ(planned_case.sent, c);
  EXPECT_EQ(planned_case.expected, expectation_of(c, "5.2.0")->outcomes);
}

}  // namespace
}  // namespace sidestep::conform
