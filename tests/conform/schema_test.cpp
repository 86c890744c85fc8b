// spec/vectors/schema.json describes what the code reads: the same kinds, members, required members
// and words.
#include <gtest/gtest.h>

#include <boost/json/parse.hpp>
#include <fstream>
#include <iterator>

#include "spec/format/form_case.h"

namespace sidestep::conform {
namespace {

using Names = std::set<std::string>;

/// Collects the members of a type as Members<T> lists them.
struct MemberCollector {
  Names all, required_names;
  void required(std::string_view name, auto) {
    all.emplace(name);
    required_names.emplace(name);
  }
  void nullable(std::string_view name, auto member) { required(name, member); }
  void optional(std::string_view name, auto) { all.emplace(name); }
  void optional_name(std::string_view name, auto member) { optional(name, member); }
  void always_written(std::string_view name, auto member) { optional(name, member); }
};

template <class T>
MemberCollector names_of() {
  MemberCollector members;
  if constexpr (std::is_same_v<T, core::Observe>) {
    MemberCollector outside;
    Members<T>::outside_send(outside);
    Members<T>::of_send(members);
    members.all.merge(outside.all);
  } else {
    Members<T>::list(members);
  }
  return members;
}

class Schema : public testing::Test {
 protected:
  json::object defs = [] {
    std::ifstream in(SCHEMA_FILE);
    const std::string text{std::istreambuf_iterator<char>(in), {}};
    return json::parse(text).as_object().at("$defs").as_object();
  }();

  static Names names_in(const json::object& definition, const char* part) {
    Names names;
    const json::value* value = definition.if_contains(part);
    if (value == nullptr) return names;
    if (value->is_object())
      for (const auto& member : value->get_object()) names.emplace(member.key());
    else
      for (const json::value& name : value->as_array()) names.emplace(name.as_string());
    return names;
  }
  void expect_same(const json::object& definition, MemberCollector members,
                   const std::string& what) {
    EXPECT_EQ(names_in(definition, "properties"), members.all) << what;
    EXPECT_EQ(names_in(definition, "required"), members.required_names) << what;
    EXPECT_EQ(definition.at("additionalProperties"), json::value(false)) << what;
  }
  template <class T>
  void expect_same(const std::string& name) {
    expect_same(defs.at(name).as_object(), names_of<T>(), name);
  }
  template <class E>
  void expect_words(const std::string& name) {
    Names words;
    for (const auto& entry : kWords<E>) words.emplace(entry.second);
    EXPECT_EQ(names_in(defs.at(name).as_object(), "enum"), words) << name;
  }
  Names definitions_with(const std::string& prefix) {
    Names names;
    for (const auto& member : defs)
      if (member.key().starts_with(prefix)) names.emplace(member.key().substr(prefix.size()));
    return names;
  }
};

TEST_F(Schema, Events) {
  EXPECT_EQ(definitions_with("event_"), Names(spec::kEventWords.begin(), spec::kEventWords.end()));
  [&]<std::size_t... I>(std::index_sequence<I...>) {
    const auto check = [&]<class E>(std::type_identity<E>, std::size_t kind) {
      MemberCollector members = names_of<E>();
      members.all.insert("do");
      members.required_names.insert("do");
      const std::string name = "event_" + std::string(spec::kEventWords[kind]);
      expect_same(defs.at(name).as_object(), members, name);
      EXPECT_EQ(defs.at(name).at("properties").at("do").at("const"),
                json::value(spec::kEventWords[kind]));
    };
    (check(std::type_identity<std::variant_alternative_t<I, core::Event>>(), I), ...);
  }(std::make_index_sequence<spec::kEventWords.size()>());
}

TEST_F(Schema, Outcomes) {
  EXPECT_EQ(definitions_with("outcome_").size(), std::variant_size_v<core::Outcome>);
  EXPECT_EQ(defs.at("outcome").at("oneOf").as_array().size(), std::variant_size_v<core::Outcome>);
  expect_same<core::Published>("outcome_published");
  expect_same<core::Chosen>("outcome_chosen");
  expect_same<core::Picked>("outcome_picked");
  expect_same<core::Detected>("outcome_detected");
  expect_same<core::Fault>("outcome_fault");
  expect_same<core::Snapshot>("outcome_state");
  const auto wrapped = [&](const char* name, std::string_view member) {
    return defs.at(name).at("properties").at(member).as_object();
  };
  expect_same(wrapped("outcome_route_query", spec::kWrapperName<core::RouteQuery>),
              names_of<core::RouteQuery>(), "route_query");
  expect_same(wrapped("outcome_attempt", spec::kWrapperName<core::Attempt>),
              names_of<core::Attempt>(), "attempt");
  expect_same(wrapped("outcome_finished", spec::kWrapperName<core::Finished>),
              names_of<core::Finished>(), "finished");
  EXPECT_EQ(wrapped("outcome_none", spec::kFlagName<core::None>).at("const"), json::value(true));
  EXPECT_EQ(wrapped("outcome_waiting", spec::kFlagName<core::Waiting>).at("const"),
            json::value(true));
  EXPECT_TRUE(names_in(defs.at("outcome_done").as_object(), "properties").empty());
}

TEST_F(Schema, Parts) {
  expect_same<core::QueueData>("queue_data");
  expect_same<core::BrokerData>("broker_data");
  expect_same<core::QueueMapping>("queue_mapping");
  expect_same<core::RouteData>("route");
  expect_same<core::TopicState>("topic_state");
  expect_same<core::ItemState>("item_state");
  expect_same<core::LatencyTable>("latency_table");
  expect_same<core::Settings>("settings");
  expect_same<spec::Expectation>("expectation");
}

TEST_F(Schema, CasesOfAVectorFileHaveAnIdAndAGroup) {
  MemberCollector members = names_of<spec::Case>();
  members.required_names.insert({"id", "group"});
  expect_same(defs.at("case").as_object(), members, "case");
  EXPECT_EQ(names_in(defs.at("case").at("properties").at("group").as_object(), "enum"),
            Names(spec::kGroups.begin(), spec::kGroups.end()));
}

TEST_F(Schema, Words) {
  expect_words<core::RouteQueryFailure>("failure");
  expect_words<core::Mode>("mode");
  expect_words<core::ServiceState>("service");
  expect_words<core::ObservationKind>("what");
  expect_words<core::Ending>("ending");
  expect_words<core::FaultKind>("fault_kind");
}

}  // namespace
}  // namespace sidestep::conform
