#include "sidestep/testing/known_failures.h"

#include <algorithm>
#include <span>
#include <sstream>

#include "sidestep/support/text.h"

namespace sidestep::testing {

namespace {

/// Every scenario has this condition.
constexpr const char* kAlways = "always";
constexpr std::array kConditions{kAlways,  "isolation",   "large", "new-route",
                                 "off",    "refresh",     "retry", "second-update",
                                 "topics", "unreachable", "wait"};
/// A route with more queues is large.
constexpr std::size_t kMaxQueuesOfASmallRoute = 16;

/// The conditions that the calls up to the violation have, apart from kAlways.
std::set<std::string> conditions_of(const IsolationRule& rule, const Script& script,
                                    const GuaranteeViolation& violation) {
  std::set<std::string> conditions, topics, updated;
  const auto add_if = [&](bool holds, const char* condition) {
    if (holds) conditions.insert(condition);
  };
  Cluster cluster(rule, script.send_latency_fault_enable);
  for (const Call& call : std::span(script.calls).first(violation.call + 1)) {
    const bool is_refresh = cluster.is_refresh(call);
    cluster.apply(call);
    if (const auto* route = std::get_if<SetRoute>(&call)) {
      add_if(is_refresh, "refresh");
      add_if(!topics.insert(route->topic).second && !is_refresh, "new-route");
      add_if(queues_of(route->brokers).size() > kMaxQueuesOfASmallRoute, "large");
    } else if (const auto* update = std::get_if<Update>(&call)) {
      add_if(cluster.isolation_left(update->broker) > 0, "isolation");
      add_if(!update->reachable, "unreachable");
      add_if(!updated.insert(update->broker).second, "second-update");
    } else if (const auto* select = std::get_if<Select>(&call)) {
      add_if(!select->last.empty(), "retry");
    } else {
      conditions.insert("wait");
    }
  }
  add_if(topics.size() > 1, "topics");
  add_if(!script.send_latency_fault_enable, "off");
  return conditions;
}

}  // namespace

std::string known_failure_of(const IsolationRule& rule, const Script& script,
                             const GuaranteeViolation& violation) {
  const std::set<std::string> conditions = conditions_of(rule, script, violation);
  return std::string(text_of(violation.guarantee).name) + " " +
         (conditions.empty() ? kAlways
                             : support::join({conditions.begin(), conditions.end()}, " "));
}

KnownFailures::KnownFailures(const std::set<std::string>& entries) {
  for (const std::string& text : entries) entries_.push_back(entry_of(text));
}

KnownFailures::Entry KnownFailures::entry_of(const std::string& text) {
  std::istringstream words(text);
  std::string name;
  words >> name;
  const auto guarantee = std::ranges::find(kGuarantees, name, &GuaranteeText::name);
  if (guarantee == kGuarantees.end()) throw InputError(name + " is not a guarantee");
  Entry entry{text, guarantee->guarantee, {}};
  for (std::string word; words >> word;) {
    if (std::ranges::count(kConditions, word) == 0) {
      throw InputError(word + " is not a condition. The conditions are: " +
                       support::join({kConditions.begin(), kConditions.end()}, ", "));
    }
    entry.conditions.insert(word);
  }
  if (entry.conditions.empty()) {
    throw InputError(name +
                     " needs its conditions, or it would hide other bugs. Remove it, and add the "
                     "entry that the finding then suggests");
  }
  entry.conditions.erase(kAlways);
  return entry;
}

std::map<std::string, Guarantee> KnownFailures::accepting(
    const IsolationRule& rule, const Script& script, const GuaranteeViolation& violation) const {
  if (entries_.empty()) return {};
  const std::set<std::string> conditions = conditions_of(rule, script, violation);
  std::map<std::string, Guarantee> found;
  for (const Entry& entry : entries_) {
    const bool covers =
        entry.guarantee == violation.guarantee ||
        (entry.guarantee == Guarantee::returns && violation.guarantee == Guarantee::shares);
    if (covers && std::ranges::includes(conditions, entry.conditions))
      found[entry.text] = entry.guarantee;
  }
  return found;
}

std::set<std::string> KnownFailures::stale(const std::set<std::string>& occurred) const {
  std::set<std::string> texts;
  for (const Entry& entry : entries_)
    if (!occurred.contains(entry.text)) texts.insert(entry.text);
  return texts;
}

}  // namespace sidestep::testing
