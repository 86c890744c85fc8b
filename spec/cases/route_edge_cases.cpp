// Mistakes with route data that no other case finds: spellings of numbers, null names, owners of
// static queues.
#include "build.h"

namespace sidestep::vectors {

namespace {

core::RouteData ordered(const std::string& conf) {
  core::RouteData data = route_of({{"a", 2}, {"b", 2}});
  data.order_topic_conf = conf;
  return data;
}

core::RouteData with_mapping_of_two(std::map<std::string, core::QueueMapping> mappings) {
  core::RouteData data = route_of({{"b", 2}, {"a", 1}});
  data.topic_queue_mapping = std::move(mappings);
  return data;
}

core::QueueMapping mapping_of_scope_s(std::optional<std::string> bname, std::int64_t epoch,
                                      std::int32_t total,
                                      std::map<std::int32_t, std::int32_t> ids) {
  return {std::move(bname), "s", epoch, total, std::move(ids)};
}

void numbers(std::vector<Draft>& all) {
  const std::pair<const char*, const char*> confs[] = {
      {"a:00000000002", "leading zeros do not count, however many there are"},
      {"a:+00000000002", "leading zeros after a sign do not count"},
      {"a:000000000000000000000000000002",
       "more leading zeros than an int64 has digits do not count, either"},
      {"a:-00000000002", "a negative number with leading zeros gives no queue"},
      {"a:00002147483648",
       "a number above the largest int32 is a number error (strict: bad_route), leading zeros or "
       "not"},
  };
  for (const auto& [conf, why] : confs)
    all.push_back(route_case(std::string("order-conf ") + conf, why, {"QL-1", "QL-4", "RT-7"},
                             ordered(conf)));
  // Java accepts digits of every script, but the core's Java releases do not. So these cases are
  // for strict only.
  const std::pair<const char*, const char*> digits[] = {{"Arabic", "a:\u0662"},
                                                        {"full width", "a:\uFF12"},
                                                        {"superscript", "a:\u00b2"},
                                                        {"ASCII, then Arabic", "a:1\u0662"}};
  for (const auto& [script, conf] : digits) {
    all.push_back(route_case(std::string("order-conf digit, ") + script,
                             "a digit outside ASCII is bad_route", {"QL-4", "RT-7"}, ordered(conf),
                             For::strict));
  }
}

void negative_permissions(std::vector<Draft>& all) {
  for (const std::int32_t perm : {-1, -2, -3, kMin, kMin + 2}) {
    all.push_back(route_case("perm " + std::to_string(perm),
                             "a broker has queues if its permission has the write bit, even if the "
                             "permission is negative",
                             {"QL-10"}, route_of({{"a", 2, perm}, {"b", 1}})));
  }
}

void owners(std::vector<Draft>& all) {
  const std::vector<std::string> ids = {"QL-6", "QL-8", "RT-7", "RT-11"};
  all.push_back(
      route_case("static equal epochs, the later nameless",
                 "of two owners of a queue id with equal epochs the later one counts: its missing "
                 "name is an error from 5.0.0",
                 ids,
                 with_mapping_of_two({{"a", mapping_of_scope_s("a", 1, 1, {{0, 0}})},
                                      {"b", mapping_of_scope_s(std::nullopt, 1, 1, {{0, 0}})}})));
  all.push_back(
      route_case("static equal epochs, the earlier nameless",
                 "of two owners of a queue id with equal epochs the later one counts: the missing "
                 "name of the earlier is no error in Java",
                 ids,
                 with_mapping_of_two({{"a", mapping_of_scope_s(std::nullopt, 1, 1, {{0, 0}})},
                                      {"b", mapping_of_scope_s("b", 1, 1, {{0, 0}})}})));
  all.push_back(route_case(
      "static older owner nameless",
      "the owner with the newer epoch counts: the missing name of the older is no error in Java",
      ids,
      with_mapping_of_two({{"a", mapping_of_scope_s("a", 2, 1, {{0, 0}})},
                           {"b", mapping_of_scope_s(std::nullopt, 1, 1, {{0, 0}})}})));
  all.push_back(route_case(
      "static null owner at the total",
      "a missing owner's name is no error in Java if its id equals the total: ids end below it",
      ids, with_mapping_of_two({{"a", mapping_of_scope_s(std::nullopt, 1, 2, {{2, 0}})}})));
  all.push_back(
      route_case("static null owner of the first id",
                 "a missing owner's name is an error from 5.0.0 if its id is 0, the first one", ids,
                 with_mapping_of_two({{"a", mapping_of_scope_s(std::nullopt, 1, 2, {{0, 0}})}})));
  all.push_back(route_case(
      "static null owner of the last id",
      "a missing owner's name is an error from 5.0.0 if its id is the last one below the total",
      ids, with_mapping_of_two({{"a", mapping_of_scope_s(std::nullopt, 1, 2, {{1, 0}})}})));
}

/// strict names the first part that is wrong. The order of the document does not matter.
void blamed_parts(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, std::vector<std::string> ids,
                       core::RouteData data) {
    all.push_back(route_case(id, why, std::move(ids), std::move(data), For::strict));
  };
  core::QueueMapping bare;
  bare.total_queues = 1;
  add("static nothing but a total",
      "of several missing parts of a mapping the scope is named first", {"QL-8", "RT-7"},
      with_mapping_of_two({{"a", bare}}));
  core::QueueMapping scoped = bare;
  scoped.scope = "s";
  add("static scope and total",
      "of several missing parts of a mapping the ids are named after the scope", {"QL-8", "RT-7"},
      with_mapping_of_two({{"a", scoped}}));
  scoped.curr_id_map.emplace();
  add("static scope, total and no ids",
      "a missing owner's name is bad_route even if the entry owns no id", {"QL-8", "RT-7"},
      with_mapping_of_two({{"a", scoped}}));
  add("static two bad mappings",
      "of two bad mapping entries that of the first broker by name is reported: a's ids are "
      "missing",
      {"QL-8", "RT-7"}, with_mapping_of_two({{"b", bare}, {"a", {"a", "t", 1, 1, std::nullopt}}}));
  add("static scopes with equal ids", "queues with equal ids are sorted by the name of their scope",
      {"QL-5", "QL-7"},
      with_mapping_of_two({{"a", {"a", "t", 1, 2, std::map<std::int32_t, std::int32_t>{}}},
                           {"b", {"b", "s", 1, 2, std::map<std::int32_t, std::int32_t>{}}}}));
  add("static too many, twice", "too_many_queues names the first broker with the largest total",
      {"QL-14"},
      with_mapping_of_two({{"a", mapping_of_scope_s("a", 1, 65537, {})},
                           {"b", mapping_of_scope_s("b", 1, 65537, {})}}));
  add("static too many, the second larger",
      "too_many_queues names the broker with the largest total", {"QL-14"},
      with_mapping_of_two({{"a", mapping_of_scope_s("a", 1, 65537, {})},
                           {"b", mapping_of_scope_s("b", 1, 65538, {})}}));
}

}  // namespace

std::vector<Draft> route_edge_cases() {
  std::vector<Draft> all;
  numbers(all);
  negative_permissions(all);
  owners(all);
  blamed_parts(all);
  return all;
}

}  // namespace sidestep::vectors
