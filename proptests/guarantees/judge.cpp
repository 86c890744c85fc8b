#include "proptests/guarantees/judge.h"

#include <algorithm>

namespace sidestep::guarantees {

Millis IsolationRule::after_latency(Millis latency) const {
  const auto above = levels.upper_bound(latency);
  return above == levels.begin() ? 0 : std::prev(above)->second;
}

bool IsolationRule::isolates() const {
  return after_failure > 0 ||
         std::ranges::any_of(levels, [](const auto& level) { return level.second > 0; });
}

void Cluster::apply(const Call& call) {
  if (const auto* route = std::get_if<Route>(&call)) routes_[route->topic] = route->brokers;
  if (const auto* wait = std::get_if<Wait>(&call)) now_ += wait->time;
  const auto* update = std::get_if<Update>(&call);
  if (update == nullptr || !send_latency_fault_enable_) return;

  const Millis end =
      now_ + (update->failed ? rule_.after_failure : rule_.after_latency(update->latency));
  Millis& until = isolated_until_[update->broker];
  until = rule_.is_modern ? std::max(until, end) : end;
  if (rule_.is_modern && !update->reachable)
    unreachable_.insert(update->broker);
  else
    unreachable_.erase(update->broker);
}

Millis Cluster::isolation_left(const std::string& broker) const {
  const auto found = isolated_until_.find(broker);
  return found == isolated_until_.end() ? 0 : std::max<Millis>(found->second - now_, 0);
}

std::vector<Broker> Cluster::not_isolated(const std::string& topic) const {
  std::vector<Broker> brokers = route(topic);
  std::erase_if(brokers, [&](const Broker& broker) { return isolation_left(broker.name) > 0; });
  return brokers;
}

std::vector<Broker> Cluster::reachable(const std::string& topic) const {
  std::vector<Broker> brokers = route(topic);
  std::erase_if(brokers, [&](const Broker& broker) { return unreachable_.contains(broker.name); });
  return brokers;
}

std::vector<Broker> Cluster::alternatives(const Select& select) const {
  std::vector<Broker> brokers = reachable(select.topic);
  std::erase_if(brokers, [&](const Broker& broker) {
    return broker.name == select.last || isolation_left(broker.name) > 0;
  });
  return brokers;
}

std::vector<std::vector<std::string>> Cluster::share_groups(const std::string& topic) const {
  if (const auto brokers = alternatives({topic}); !brokers.empty()) return {queues_of(brokers)};
  std::vector<std::vector<std::string>> groups;
  for (const Broker& broker : route(topic)) groups.push_back(queues_of({broker}));
  return groups;
}

const Broker* Cluster::reachable_other(const Select& select) const {
  for (const Broker& broker : route(select.topic))
    if (broker.name != select.last && !unreachable_.contains(broker.name)) return &broker;
  return nullptr;
}

std::optional<Guarantee> Cluster::forbids(const Select& select, const std::string& broker) const {
  const bool is_isolated = isolation_left(broker) > 0;
  if (!alternatives(select).empty()) {
    if (broker == select.last) return Guarantee::moves_on;  // [GU-4]
    if (is_isolated) return Guarantee::avoids;              // [GU-3]
  } else if (is_isolated && unreachable_.contains(broker) && reachable_other(select) != nullptr) {
    return Guarantee::last_resort;  // [GU-5]
  }
  return std::nullopt;
}

namespace {

/// First attempts in a row for one topic, while its route and its brokers' health stay the same.
struct Series {
  std::vector<Broker> not_isolated, reachable;
  std::map<std::string, std::int32_t> messages{};
  std::int32_t length = 0;
};

class Judge {
 public:
  Judge(const IsolationRule& rule, bool send_latency_fault_enable)
      : cluster_(rule, send_latency_fault_enable) {}

  std::vector<Breach> watch(const std::vector<Call>& calls, const Answers& answers) {
    auto answer = answers.begin();
    for (; call_ < calls.size() && answer != answers.end(); ++call_) {
      cluster_.apply(calls[call_]);
      if (const auto* route = std::get_if<Route>(&calls[call_])) series_.erase(route->topic);
      const auto* select = std::get_if<Select>(&calls[call_]);
      if (select == nullptr) continue;
      const std::optional<model::Queue> queue = queue_of(*answer);
      if (!queue) {
        note(Guarantee::answers, *answer);  // [GU-1]
        break;
      }
      judge_choice(*select, *queue);
      count(*select, *queue);
      ++answer;
    }
    return breaches_;
  }

 private:
  void note(Guarantee guarantee, const std::string& why) {
    if (std::ranges::count(breaches_, guarantee, &Breach::guarantee) == 0)
      breaches_.push_back({guarantee, call_, why});
  }

  void judge_choice(const Select& select, const model::Queue& queue) {
    const std::vector<Broker>& route = cluster_.route(select.topic);
    const auto broker = std::ranges::find(route, queue.broker, &Broker::name);
    if (broker == route.end() || queue.id < 0 || queue.id >= broker->queues)  // [GU-2]
      note(Guarantee::exists, select.topic + " has no queue " + name_of(queue));
    if (broker == route.end()) return;
    if (const auto broken = cluster_.forbids(select, queue.broker))
      note(*broken, why_forbidden(*broken, select, queue.broker));
  }

  std::string why_forbidden(Guarantee broken, const Select& select, const std::string& broker) {
    if (broken == Guarantee::last_resort) {
      return broker + " is isolated and unreachable, and " +
             cluster_.reachable_other(select)->name + " is reachable";
    }
    const std::string other =
        ", and " + cluster_.alternatives(select).front().name + " is not isolated";
    if (broken == Guarantee::moves_on) return "the retry stays on " + broker + other;
    return broker + " is isolated for " + std::to_string(cluster_.isolation_left(broker)) +
           " ms more" + other;
  }

  void count(const Select& select, const model::Queue& queue) {
    if (!select.last.empty()) {
      series_.erase(select.topic);
      return;
    }
    Series& series = series_[select.topic];
    std::vector<Broker> not_isolated = cluster_.not_isolated(select.topic);
    std::vector<Broker> reachable = cluster_.reachable(select.topic);
    if (series.not_isolated != not_isolated || series.reachable != reachable)
      series = {std::move(not_isolated), std::move(reachable)};
    ++series.messages[name_of(queue)];

    std::int32_t queues = 0;
    for (const Broker& broker : cluster_.route(select.topic)) queues += broker.queues;
    if (++series.length < kRounds * queues) return;
    judge_series(select.topic, series);
    series_.erase(select.topic);
  }

  void judge_series(const std::string& topic, Series& series) {
    const auto messages = [&](const std::string& queue) { return series.messages[queue]; };
    const auto got = [&](const std::string& queue) {
      return queue + " got " + std::to_string(messages(queue));
    };
    const std::string of_all =
        "of " + std::to_string(series.length) + " messages to " + topic + ", ";
    for (const std::string& queue : queues_of(series.not_isolated)) {
      if (messages(queue) > 0) continue;
      // [GU-6]
      return note(Guarantee::returns,
                  of_all + "none went to " + queue + ", although its broker is not isolated");
    }
    for (const std::vector<std::string>& group : cluster_.share_groups(topic)) {
      const auto [coldest, hottest] = std::ranges::minmax_element(group, {}, messages);
      if (messages(*hottest) - messages(*coldest) > kSlack)  // [GU-7]
        note(Guarantee::shares, of_all + got(*hottest) + ", but " + got(*coldest));
    }
  }

  Cluster cluster_;
  std::size_t call_ = 0;
  std::map<std::string, Series> series_;  ///< by topic
  std::vector<Breach> breaches_;
};

}  // namespace

std::vector<Breach> judge(const IsolationRule& rule, const Script& script, const Answers& answers) {
  return Judge(rule, script.send_latency_fault_enable).watch(script.calls, answers);
}

}  // namespace sidestep::guarantees
