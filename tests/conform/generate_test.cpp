// Random cases are reproducible, well-formed and varied.
#include "proptests/generators/generate.h"

#include <gtest/gtest.h>

#include <map>

#include "fixtures.h"
#include "spec/format/words.h"

namespace sidestep::conform {
namespace {

proptests::GenerateOptions generate_options(const char* rule) {
  return {core::find_rule(rule), hello_of({}).events, 30};
}

TEST(Generate, SeedAndNumberDetermineTheCase) {
  const proptests::GenerateOptions options = generate_options("5.2.0");
  EXPECT_EQ(proptests::generate(options, 4, 17), proptests::generate(options, 4, 17));
  EXPECT_NE(proptests::generate(options, 4, 17).events, proptests::generate(options, 4, 18).events);
  EXPECT_NE(proptests::generate(options, 4, 17).events, proptests::generate(options, 5, 17).events);
}

TEST(Generate, UsesOnlyTheAllowedEvents) {
  proptests::GenerateOptions options = generate_options("strict");
  options.events = {"route", "select", "clock"};
  for (std::uint64_t k = 0; k < 30; ++k)
    for (const core::Event& event : proptests::generate(options, 1, k).events)
      EXPECT_TRUE(options.events.contains(spec::word(event)) ||
                  std::holds_alternative<core::Inspect>(event));
}

TEST(Generate, BrokersHaveLocalAddresses) {
  std::size_t seen = 0;
  for (std::uint64_t k = 0; k < 100; ++k) {
    for (const core::Event& event : proptests::generate(generate_options("strict"), 1, k).events) {
      const auto* route = std::get_if<core::SetRoute>(&event);
      if (route == nullptr || !route->route || !route->route->broker_datas) continue;
      for (const core::BrokerData& broker : *route->route->broker_datas) {
        for (const auto& [id, address] :
             broker.broker_addrs.value_or(std::map<std::int64_t, std::optional<std::string>>{})) {
          if (!address) continue;
          ++seen;
          EXPECT_TRUE(address->starts_with("127.")) << "a real client connects to " << *address;
        }
      }
    }
  }
  EXPECT_GT(seen, 100U);
}

/// Counts what happens in many cases of a rule.
struct CaseStatistics {
  std::map<std::string, int> events, outcomes;
  std::map<std::size_t, int> list_sizes;
  int ill_formed = 0, unflagged = 0;
};

CaseStatistics collect_statistics(const char* rule, std::uint64_t cases) {
  const proptests::GenerateOptions options = generate_options(rule);
  CaseStatistics counts;
  for (std::uint64_t k = 0; k < cases; ++k) {
    const spec::Case c = proptests::generate(options, 1, k);
    EXPECT_EQ(c.events.size(), options.length);
    const auto outcomes = core::run(*options.rule, c.settings, c.events);
    for (std::size_t i = 0; i < outcomes.size(); ++i) {
      ++counts.events[std::string(spec::word(c.events[i]))];
      ++counts.outcomes[spec::to_json(outcomes[i]).empty()
                            ? "done"
                            : std::string(spec::to_json(outcomes[i]).begin()->key())];
      if (const auto* fault = std::get_if<core::Fault>(&outcomes[i]))
        counts.ill_formed += fault->kind == core::FaultKind::bad_event ? 1 : 0;
      if (const auto* published = std::get_if<core::Published>(&outcomes[i]))
        ++counts.list_sizes[published->queues.size()];
      if (const auto* o = std::get_if<core::Observe>(&c.events[i]))
        counts.unflagged += o->broker && !o->isolation ? 1 : 0;
    }
  }
  return counts;
}

TEST(Generate, IsWellFormedAndVaried) {
  for (const char* rule : {"4.0.0", "4.9.8", "5.1.1", "5.2.0", "strict"}) {
    const CaseStatistics counts = collect_statistics(rule, 400);
    EXPECT_EQ(counts.ill_formed, 0) << rule;
    for (const std::size_t n : {0U, 1U, 3U, 5U, 6U, 7U, 8U})
      EXPECT_GE(counts.list_sizes.count(n), 1U) << rule << " has no list of " << n;
    for (const char* event : {"clock", "entropy", "cursor", "route", "validate", "begin", "select",
                              "observe", "timer", "remove", "state"})
      EXPECT_GE(counts.events.count(event), 1U) << rule << " " << event;
    for (const char* outcome :
         {"queue", "queues", "fault", "send", "finish", "route_query", "wait"})
      EXPECT_GE(counts.outcomes.count(outcome), 1U) << rule << " " << outcome;
    if (std::string(rule) != "strict") {
      EXPECT_EQ(counts.unflagged, 0) << rule << ": updateFaultItem needs both flags";
    }
  }
}

/// A neighbouring rule takes the place of a planted fault.
TEST(Generate, DistinguishesNeighbouringRules) {
  std::vector<const core::Rule*> rows;
  for (const core::SelectionRow& row : core::selection_rows())
    rows.push_back(core::find_rule(row.name));
  rows.push_back(core::find_rule("strict"));
  for (std::size_t i = 1; i < rows.size(); ++i) {
    const core::Rule* before = rows[i - 1];
    const core::Rule* after = rows[i];
    proptests::GenerateOptions options{
        after,
        {"clock", "entropy", "cursor", "route", "select", "observe", "remove", "pick", "state"},
        30};
    int parted = 0;
    for (std::uint64_t k = 0; k < 1500 && parted == 0; ++k) {
      const spec::Case c = proptests::generate(options, 2, k);
      parted += core::run(*before, c.settings, c.events) != core::run(*after, c.settings, c.events)
                    ? 1
                    : 0;
    }
    EXPECT_EQ(parted, 1) << before->name << " and " << after->name;
  }
}

}  // namespace
}  // namespace sidestep::conform
