// An adapter for every revision, whose outcomes come from the core. The tests of the kit use it as a Java client that needs no Java.
// With an argument, the adapter behaves like this revision, whatever its profile.
#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <iostream>

#include "conform/json/json_form.h"
#include "core/executor.h"

namespace {

using namespace sidestep;
namespace json = boost::json;

json::object hello(const json::string& profile, const core::Revision& revision) {
  json::object answer = json::parse(R"({"protocol":1, "name":"the core", "clock":"set", "cursor":"set", "selection":"queue",
      "exposes":["queues","cursor","items","pick"],
      "events":["clock","entropy","cursor","switch","route","select","observe","remove","pick","detect","validate","begin","timer","state"]})")
                            .as_object();
  answer["profile"] = profile;
  answer["version"] = revision.name;
  if (profile == "strict") answer["edition"] = core::kStrictEdition;
  return answer;
}

json::object result(const json::value& request, const core::Revision& revision) {
  const conform::Case c = conform::case_from_json(request, "");
  json::array outcomes;
  for (const core::Outcome& outcome : core::run(revision, c.settings, c.events)) outcomes.push_back(conform::to_json(outcome));
  return {{"outcomes", outcomes}};
}

}  // namespace

int main(int argc, char** argv) {
  std::string line;
  if (!std::getline(std::cin, line)) return 0;
  const json::string profile = json::parse(line).at("hello").at("profile").as_string();
  const core::Revision* revision = core::find_revision(argc > 1 ? argv[1] : profile.c_str());
  if (revision == nullptr) return 1;
  std::cout << json::serialize(json::object{{"hello", hello(profile, *revision)}}) << std::endl;
  while (std::getline(std::cin, line)) {
    const json::value request = json::parse(line);
    json::array results;
    for (const json::value& one : request.at("batch").as_array()) results.push_back(result(one, *revision));
    std::cout << json::serialize(json::object{{"batch", results}}) << std::endl;
  }
}
