// How a case is sent and judged depends on what the adapter declares.
#include "conform/plan.h"

#include <gtest/gtest.h>

#include <set>

#include "conform/json/words.h"
#include "core/executor.h"
#include "fixtures.h"

namespace sidestep::conform {
namespace {

core::SetRoute route_event(const std::vector<std::string>& brokers, std::int32_t queues) {
  return {"T", 0, false, route_of(brokers, queues), std::nullopt, std::nullopt};
}
core::Select select_event() { return {"T", 0, std::nullopt, false, {}, {}}; }

/// Three selections over a, b, c from a set cursor, with the core's outcomes.
Case selections(std::int32_t cursor) {
  Case c;
  c.id = "selections";
  c.group = "selection";
  c.events = {route_event({"a", "b", "c"}, 1), core::SetCursor{"T", 0, cursor}, select_event(),
              select_event(), select_event()};
  for (const char* name : {"5.2.0", "strict"})
    c.expect.push_back({{name}, core::run(*core::find_rule(name), c.settings, c.events)});
  return c;
}

/// The outcomes of a port that starts at `start` and moves by `step`: for the route and three
/// selections.
std::vector<core::Outcome> port_outcomes(std::size_t start, std::size_t step) {
  const std::vector<core::QueueName> list = {{"a", 0}, {"b", 0}, {"c", 0}};
  std::vector<core::Outcome> outcomes = {core::Published{list, false, true}};
  for (std::size_t i = 0; i < 3; ++i)
    outcomes.emplace_back(core::Chosen{list[(start + i * step) % 3]});
  return outcomes;
}

Case with_core(Case c, const char* rule) {
  c.expect = {{{rule}, core::run(*core::find_rule(rule), c.settings, c.events)}};
  return c;
}

core::Observe refused(const char* broker) {
  return {broker, 0, 0, core::ObservationKind::connect_refused, 0, 0, false, true, false};
}

/// The reason why the case is skipped, or the words of the events that are sent.
std::string planned(const Case& c, const char* rule, const Hello& hello) {
  const Plan result = plan(c, rule, hello);
  if (const auto* skip = std::get_if<Skip>(&result)) return skip->reason;
  if (std::holds_alternative<NotApplicable>(result)) return "foreign";
  std::string words;
  for (const core::Event& event : std::get<PlannedCase>(result).sent.events)
    words += std::string(word(event)) + " ";
  return words;
}

TEST(Plan, LeavesOutEventsThatDoNotMatter) {
  Case c = selections(0);
  c.events.insert(c.events.begin() + 2, core::SetClock{5});
  const Case idle = with_core(c, "5.2.0");
  c.events.insert(c.events.begin() + 3, refused("b"));
  const Case isolating = with_core(c, "5.2.0");
  Hello hello = hello_of({});
  EXPECT_EQ(planned(idle, "4.0.0", hello), "foreign");
  EXPECT_EQ(planned(idle, "5.2.0", hello), "route cursor clock select select select ");
  hello.lacks = {"clock"};
  EXPECT_EQ(planned(idle, "5.2.0", hello), "route cursor select select select ");
  hello.lacks = {};
  hello.events.erase("observe");
  EXPECT_EQ(planned(isolating, "5.2.0", hello), "does not execute observe")
      << "broker b must be avoided";
  hello.events.erase("select");
  EXPECT_EQ(planned(idle, "5.2.0", hello), "does not execute select")
      << "a selection is what the case is about";
}

TEST(Plan, ClientWithoutIsolationGetsTheCasesWithTheSwitchOff) {
  Case c = selections(0);
  c.events.insert(c.events.begin() + 2, refused("b"));
  Hello hello = hello_of({});
  hello.lacks = {"isolation"};
  hello.events = {"route", "cursor", "entropy", "select"};
  EXPECT_EQ(planned(with_core(c, "5.2.0"), "5.2.0", hello), "foreign");
  c.settings.latency_switch = false;
  EXPECT_EQ(planned(with_core(c, "5.2.0"), "5.2.0", hello), "route cursor select select select ");
  const Case healthy = selections(0);
  const Plan result = plan(healthy, "5.2.0", hello);
  EXPECT_FALSE(std::get<PlannedCase>(result).sent.settings.latency_switch);
  hello.lacks = {"switch"};
  hello.events.insert("observe");
  EXPECT_EQ(planned(with_core(c, "5.2.0"), "5.2.0", hello), "has no latency switch")
      << "the case needs the switch to be off";
}

TEST(Plan, SkipsCasesThatNeedAnObservationThatTheClientCanNotDistinguish) {
  Case c = selections(0);
  c.events.insert(c.events.begin() + 2, refused("b"));
  Hello hello = hello_of({});
  hello.lacks = {"connect_refused"};
  EXPECT_EQ(planned(with_core(c, "5.2.0"), "5.2.0", hello),
            "can't distinguish connect_refused from other errors");
}

/// A send to the brokers a and b, and these further events.
Case send_with(const std::vector<core::Event>& events, const char* rule = "strict",
               core::Mode mode = core::Mode::sync) {
  core::Begin begin;
  begin.message = {true, "T", 1, 4194304};
  begin.mode = mode;
  begin.cap = 1000;
  Case c;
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

TEST(Plan, ComparesNoLimitOfAClientWithoutLimits) {
  const Hello hello = strict_without("limit");
  const Case c = send_with({core::SetClock{999}, core::Timer{}});
  std::vector<core::Outcome> got = *expected_of(c, "strict");
  std::get<core::Attempt>(got[1]).limit = 3000;
  std::get<core::Waiting>(got[3]).limit = 2001;
  EXPECT_EQ(std::get<PlannedCase>(plan(c, "strict", hello)).judge(got), std::nullopt);
}

TEST(Plan, SkipsCasesThatNeedALimitForEachAttempt) {
  const Hello hello = strict_without("limit");
  const std::string skipped = "has no limit for each attempt";
  EXPECT_EQ(planned(send_with({core::SetClock{1000}, core::Timer{}}), "strict", hello), skipped);
  EXPECT_EQ(planned(send_with({core::SetClock{1200}, seen(core::ObservationKind::answer)}),
                    "strict", hello),
            skipped)
      << "the client was held up";
  const core::Observe failure = seen(core::ObservationKind::connect_refused);
  EXPECT_EQ(
      planned(send_with({failure, failure, core::SetClock{100}, core::Timer{}}), "strict", hello),
      "route begin observe observe clock timer ")
      << "a pause is no attempt";
  Hello java = hello_of({});
  java.lacks = {"limit"};
  EXPECT_EQ(planned(send_with({core::SetClock{999}, core::Timer{}}, "5.5.0"), "5.5.0", java),
            "route begin clock timer ");
  EXPECT_EQ(planned(send_with({core::SetClock{1000}, core::Timer{}}, "5.5.0"), "5.5.0", java),
            skipped);
}

TEST(Plan, HandOversAreOptionalInStrict) {
  const Hello hello = strict_without("handed_off");
  const core::Observe handed = seen(core::ObservationKind::handed_off),
                      answer = seen(core::ObservationKind::answer);
  EXPECT_EQ(planned(send_with({handed, answer}), "strict", hello), "route begin observe ");
  EXPECT_EQ(planned(send_with({core::SetClock{500}, handed, core::Timer{}}), "strict", hello),
            "foreign")
      << "the wait starts anew";
  EXPECT_EQ(planned(send_with({handed}, "strict", core::Mode::oneway), "strict", hello),
            "route begin observe ");
}

TEST(Plan, NewConnectionsAreOptionalInStrict) {
  EXPECT_EQ(planned(send_with({seen(core::ObservationKind::closed_fresh)}), "strict",
                    strict_without("closed_fresh")),
            "foreign");
  EXPECT_EQ(planned(send_with({seen(core::ObservationKind::closed_reused)}), "strict",
                    strict_without("closed_reused")),
            "can't distinguish closed_reused from other errors");
}

TEST(Plan, SkipsCasesThatNeedACursorForEachThread) {
  Case c = selections(0);
  Hello hello = hello_of({});
  hello.lacks = {"thread_cursor"};
  EXPECT_EQ(planned(c, "5.2.0", hello), "route cursor select select select ");
  std::get<core::Select>(c.events.back()).slot = 1;
  EXPECT_EQ(planned(with_core(c, "5.2.0"), "5.2.0", hello), "has no cursor for each thread");
  EXPECT_EQ(planned(with_core(c, "strict"), "strict", hello), "route cursor select select select ")
      << "all sends share one cursor";
}

TEST(Plan, StaticTopicsMatterOnlyIfTheirQueuesDiffer) {
  Hello hello = hello_of({});
  hello.lacks = {"static_topics"};
  Case c = selections(0);
  std::get<core::SetRoute>(c.events[0]).route->topic_queue_mapping = {
      {"a", {"a", "s", 1, 1, std::map<std::int32_t, std::int32_t>{{0, 0}}}}};
  EXPECT_EQ(planned(with_core(c, "5.2.0"), "5.2.0", hello), "has no static topics");
  EXPECT_EQ(planned(with_core(c, "4.0.0"), "4.0.0", hello), "route cursor select select select ")
      << "4.0.0 has none either";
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
    Case c;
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
  Case c = clock_case("c", {1});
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
  Case c = clock_case("c", {1});
  c.events.emplace_back(core::Inspect{});
  c.expect = {{{"5.2.0"}, core::run(*core::find_rule("5.2.0"), c.settings, c.events)}};
  Hello hello = hello_of({"items"});
  EXPECT_TRUE(std::holds_alternative<PlannedCase>(plan(c, "5.2.0", hello)));
  hello.exposes.clear();
  EXPECT_EQ(std::get<Skip>(plan(c, "5.2.0", hello)).reason,
            "exposes no state that the case checks");
}

TEST(Plan, ExactOutcomesMustEqualTheExpectation) {
  const Case c = selections(5);
  const Hello hello = hello_of({});
  const PlannedCase planned_case = std::get<PlannedCase>(plan(c, "5.2.0", hello));
  EXPECT_EQ(planned_case.sent, c);
  std::vector<core::Outcome> good = *expected_of(c, "5.2.0");
  EXPECT_EQ(planned_case.judge(good), std::nullopt);
  good[3] = core::Chosen{{"c", 4}};
  EXPECT_EQ(planned_case.judge(good)->event, 3U);
}

TEST(Plan, CursorMayStartAnywhere) {
  const Case c = selections(5);
  Hello hello = hello_of({});
  hello.cursor = Hello::Cursor::random;
  hello.events.erase("cursor");
  hello.events.erase("entropy");
  for (const char* rule : {"5.2.0", "strict"}) {
    const PlannedCase planned_case = std::get<PlannedCase>(plan(c, rule, hello));
    EXPECT_EQ(planned_case.sent.events.size(), 4U) << "the cursor is left out";
    for (std::size_t start = 0; start < 3; ++start)
      EXPECT_EQ(planned_case.judge(port_outcomes(start, 1)), std::nullopt) << rule << " " << start;
    EXPECT_NE(planned_case.judge(port_outcomes(0, 2)), std::nullopt)
        << "no start value explains steps of two";
    EXPECT_NE(planned_case.judge(port_outcomes(1, 0)), std::nullopt)
        << "no start value explains a cursor that stays";
  }
}

/// Three selections for topic T, then three for topic U.
Case two_topics() {
  Case c = selections(0);
  for (const core::Event& event : std::vector<core::Event>(c.events)) {
    if (std::holds_alternative<core::SetCursor>(event)) continue;
    c.events.push_back(event);
    if (auto* route = std::get_if<core::SetRoute>(&c.events.back())) route->topic = "U";
    if (auto* select = std::get_if<core::Select>(&c.events.back())) select->topic = "U";
  }
  return c;
}

TEST(Plan, EachNewCursorMayStartElsewhere) {
  Hello hello = hello_of({});
  hello.cursor = Hello::Cursor::random;
  for (const char* rule : {"5.2.0", "strict"}) {
    const PlannedCase planned_case =
        std::get<PlannedCase>(plan(with_core(two_topics(), rule), rule, hello));
    for (std::size_t start = 0; start < 3; ++start) {
      std::vector<core::Outcome> got = port_outcomes(2, 1);
      std::ranges::copy(port_outcomes(start, 1), std::back_inserter(got));
      EXPECT_EQ(planned_case.judge(got), std::nullopt) << rule << " " << start;
      got.back() = got[got.size() - 2];
      EXPECT_EQ(planned_case.judge(got)->event, 7U) << "a queue is repeated";
    }
  }
}

/// The second attempt of a send uses the old list, with a new start.
TEST(Plan, ANewCursorMayStartAnywhereInAListThatWasReplaced) {
  core::Begin begin;
  begin.message = {true, "T", 1, 4194304};
  Case c;
  c.events = {route_event({"a", "b", "c"}, 1), begin, route_event({}, 0),
              seen(core::ObservationKind::connect_refused)};
  Hello hello = hello_of({});
  hello.cursor = Hello::Cursor::random;
  const PlannedCase planned_case =
      std::get<PlannedCase>(plan(with_core(c, "5.2.0"), "5.2.0", hello));
  std::set<std::string> brokers;
  for (std::int32_t start = 0; start < 3; ++start) {
    Case drawn = c;
    drawn.events.insert(drawn.events.begin(), core::SupplyEntropy{{0, start}, std::nullopt});
    std::vector<core::Outcome> got = *expected_of(with_core(drawn, "5.2.0"), "5.2.0");
    got.erase(got.begin());
    brokers.insert(std::get<core::Attempt>(got.back()).queue.broker);
    EXPECT_EQ(planned_case.judge(got), std::nullopt) << start;
  }
  EXPECT_EQ(brokers.size(), 2U) << "the broker that failed is avoided";
}

TEST(Plan, RandomStartSkipsCasesThatSetTheCursorLater) {
  Case c = selections(5);
  c.events.emplace_back(core::SetCursor{"T", 0, 1});
  for (Expectation& e : c.expect) e.outcomes.emplace_back(core::Done{});
  Hello hello = hello_of({});
  hello.cursor = Hello::Cursor::random;
  EXPECT_EQ(std::get<Skip>(plan(c, "5.2.0", hello)).reason,
            "can't set the cursor after a selection");
}

}  // namespace
}  // namespace sidestep::conform
