// The exact vectors: the handwritten cases, and then one for each state of a selection. The model
// supplies all expectations.
#include "model_runs.h"
#include "sidestep/testing/java_release.h"
#include "state_cases.h"
#include "vectors.h"

namespace sidestep::testing::vectors {

json::object exact_vectors(const std::string& rule_name, json::object file) {
  const JavaRelease release = java_release(rule_name);
  const auto rule_of = [&](const json::value& test) {
    return java_release(member_or(test, "javaRelease", release.name)).behaviour;
  };
  json::array cases;
  for (json::value& test : file.at("cases").as_array()) {
    if (member<std::string>(test, "name").starts_with(kStateCasePrefix)) continue;
    fill_expectations(rule_of(test), test);
    cases.push_back(test);
  }
  for (const json::value& test : state_cases(release.behaviour)) cases.push_back(test);
  for (json::value& test : cases) {
    auto flags = member<Names>(test, "flags");
    flags.erase("QueueOrder");
    if (!model_passes(rule_of(test), QueueOrder::shuffled, test)) flags.insert("QueueOrder");
    test.as_object()["flags"] = json::value_from(flags);
  }
  file["javaRelease"] = release.name;
  file["clockStartMs"] = kClockStartMs;
  file["cases"] = cases;
  return file;
}

}  // namespace sidestep::testing::vectors
