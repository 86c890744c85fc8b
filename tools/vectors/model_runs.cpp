#include "model_runs.h"

#include "sidestep/support/random.h"
#include "sidestep/testing/calls.h"
#include "steps.h"

namespace sidestep::testing::vectors {
namespace {

class ModelSubject {
 public:
  ModelSubject(model::Behaviour rule, const json::value& options, std::uint32_t seed,
               QueueOrder order)
      : order_(order),
        random_(seed, 0),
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
      topics_.insert_or_assign(topic, new_topic(step));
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
      strategy_.random = [value = counter_start(member<std::int32_t>(step, "value"))] {
        return value;
      };
    else
      throw std::runtime_error("unknown call: " + call);
    return std::nullopt;
  }

 private:
  /// A shuffle mixes the brokers, but the ids of each broker still ascend.
  model::Topic new_topic(const json::value& step) {
    model::Topic topic(member<std::map<std::string, std::int32_t>>(step, "writeQueueNums"));
    if (order_ == QueueOrder::shuffled) {
      random_.shuffle(topic.queues);
      std::map<std::string, std::int32_t> next_id;
      for (model::Queue& queue : topic.queues) queue.id = next_id[queue.broker]++;
    }
    return topic;
  }

  /// [IX-2] The model asks for the start of a counter, which classic derives from a random number.
  std::int32_t counter_start(std::int32_t random_number) const {
    if (strategy_.behaviour != model::classic) return random_number;
    return random_number == INT32_MIN ? 0 : std::abs(random_number);
  }

  QueueOrder order_;
  support::SeededRandom random_;
  std::map<std::string, std::uint32_t> tie_breakers_;  ///< the shuffle of the current call
  model::Strategy strategy_;
  std::map<std::string, model::Topic> topics_;
};

}  // namespace

void fill_expectations(model::Behaviour rule, json::value& test) {
  json::array& steps = test.as_object().at("steps").as_array();
  std::map<std::size_t, json::array> sequences;
  for (std::uint32_t seed = 0; seed < kStartsPerCase; ++seed) {
    for (const auto& [i, results] :
         run_steps(ModelSubject(rule, test.at("options"), seed, QueueOrder::sorted), steps)) {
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

bool model_passes(model::Behaviour rule, QueueOrder order, const json::value& test) {
  const json::array& steps = test.at("steps").as_array();
  for (std::uint32_t seed = 0; seed < kStartsPerCase; ++seed) {
    for (const auto& [i, results] :
         run_steps(ModelSubject(rule, test.at("options"), seed, order), steps))
      if (!meets_expectation(steps[i].as_object(), results)) return false;
  }
  return true;
}

}  // namespace sidestep::testing::vectors
