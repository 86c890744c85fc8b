// An adapter for every rule, whose outcomes come from the core. The tests use it as a
// Java client that needs no Java. With an argument, the adapter behaves like this rule, whatever
// its rule.
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <iostream>

#include "core/executor.h"
#include "spec/format/json_form.h"

namespace {

using namespace sidestep;
namespace json = boost::json;

json::object hello(const json::string& claimed, const core::Rule& rule) {
  json::object answer = json::parse(
                            R"({"protocol":1, "name":"the core",
      "exposes":["queues","cursor","items","pick"],
      "events":["clock","entropy","cursor","switch","route","select","observe",
                "remove","pick","detect","validate","begin","timer","state"]})")
                            .as_object();
  answer["rule"] = claimed;
  answer["version"] = rule.name;
  if (claimed == "strict") answer["edition"] = core::kStrictEdition;
  return answer;
}

json::object result(const json::value& request, const core::Rule& rule) {
  const spec::Case c = spec::case_from_json(request, "");
  json::array outcomes;
  for (const core::Outcome& outcome : core::run(rule, c.settings, c.events))
    outcomes.push_back(spec::to_json(outcome));
  return {{"outcomes", outcomes}};
}

}  // namespace

int main(int argc, char** argv) {
  std::string line;
  if (!std::getline(std::cin, line)) return 0;
  const json::string claimed = json::parse(line).at("hello").at("rule").as_string();
  const core::Rule* rule = core::find_rule(argc > 1 ? argv[1] : claimed.c_str());
  if (rule == nullptr) return 1;
  std::cout << json::serialize(json::object{{"hello", hello(claimed, *rule)}}) << std::endl;
  while (std::getline(std::cin, line)) {
    const json::value request = json::parse(line);
    json::array results;
    for (const json::value& one : request.at("batch").as_array())
      results.push_back(result(one, *rule));
    std::cout << json::serialize(json::object{{"batch", results}}) << std::endl;
  }
}
