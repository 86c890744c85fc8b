// The exact vectors: runs their handwritten steps on the model, and fills in the expectations.
#include "exact_case.h"
#include "support/random.h"
#include "testing/java_release.h"
#include "vectors.h"

namespace sidestep::testing::vectors {
namespace {

class ModelSubject {
 public:
  ModelSubject(model::Behaviour rule, const json::value& options, std::uint32_t seed)
      : random_(seed, 0),
        strategy_{rule, member_or(options, "sendLatencyFaultEnable", false),
                  [this] { return static_cast<std::int32_t>(random_.below(1U << 30U)); },
                  [this](const std::string& broker) {
                    return tie_breakers_.try_emplace(broker, strategy_.random()).first->second;
                  },
                  kClockStartMs} {
    const auto latencies = member_or<std::vector<Millis>>(options, "latencyMax", {});
    if (!latencies.empty()) strategy_.table.clear();
    for (std::size_t i = 0; i < latencies.size(); ++i)
      strategy_.table[latencies[i]] = options.at("notAvailableDuration").at(i).as_int64();
  }

  std::optional<json::value> execute(const json::value& step) {
    const auto call = member<std::string>(step, "call");
    const auto broker = member_or<std::string>(step, "broker", "");
    const auto topic = member_or<std::string>(step, "topic", "");
    tie_breakers_.clear();
    if (call == "isAvailable") return strategy_.is_available(broker);
    if (call == "isReachable") return strategy_.is_reachable(broker);
    if (call == "pickOneAtLeast") return json::value_from(strategy_.pick_one_at_least());
    if (call == "select") {
      return json::value_from(name_of(
          strategy_.select(topics_.at(topic), member_or<std::string>(step, "lastBroker", ""),
                           member_or(step, "resetIndex", false))));
    }
    if (call == "route")
      topics_.insert_or_assign(
          topic, model::Topic(member<std::map<std::string, std::int32_t>>(step, "writeQueueNums")));
    else if (call == "update")
      strategy_.update(broker, member<Millis>(step, "latencyMs"), member<bool>(step, "isolation"),
                       member_or(step, "reachable", true));
    else if (call == "wait")
      strategy_.now += member<Millis>(step, "ms");
    else if (call == "remove")
      strategy_.items.erase(broker);
    else if (call == "setEnabled")
      strategy_.send_latency_fault_enable = member<bool>(step, "value");
    else if (call == "setCounter")
      topics_.at(topic).send_which_queue[0] = member<std::int32_t>(step, "value");
    else if (call == "setRandom")
      strategy_.random = [value = member<std::int32_t>(step, "value")] { return value; };
    else
      throw std::runtime_error("unknown call: " + call);
    return std::nullopt;
  }

 private:
  support::SeededRandom random_;
  std::map<std::string, std::uint32_t> tie_breakers_;  ///< the shuffle of the current call
  model::Strategy strategy_;
  std::map<std::string, model::Topic> topics_;
};

void fill_expectations(model::Behaviour rule, json::value& test) {
  json::array& steps = test.as_object().at("steps").as_array();
  std::map<std::size_t, json::array> sequences;
  for (std::uint32_t seed = 0; seed < kStartsPerCase; ++seed) {
    for (const auto& [i, results] :
         run_steps(ModelSubject(rule, test.at("options"), seed), steps)) {
      json::value* const set = steps[i].as_object().if_contains("expectedSet");
      if (set == nullptr)
        sequences[i].push_back(results);
      else if (seed == 0)
        *set = as_set(results);
      else if (set->as_array() != as_set(results))
        throw std::runtime_error(member<std::string>(test, "name") +
                                 ": expectedSet depends on the start; use expectedSequences");
    }
  }
  for (const auto& [i, all] : sequences) steps[i].as_object()["expectedSequences"] = as_set(all);
}

}  // namespace

json::object exact_vectors(const std::string& rule_name, json::object file) {
  const JavaRelease release = java_release(rule_name);
  file["javaRelease"] = release.name;
  for (json::value& test : file.at("cases").as_array()) fill_expectations(release.behaviour, test);
  return file;
}

}  // namespace sidestep::testing::vectors
