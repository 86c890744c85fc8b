#include "sidestep/testing/judge.h"

#include <algorithm>
#include <utility>

namespace sidestep::testing {

Millis IsolationRule::after_latency(Millis latency) const {
  const auto above = levels.upper_bound(latency);
  return above == levels.begin() ? 0 : std::prev(above)->second;
}

bool IsolationRule::isolates() const {
  return after_failure > 0 ||
         std::ranges::any_of(levels, [](const auto& level) { return level.second > 0; });
}

void Cluster::apply(const Call& call) {
  if (const auto* route = std::get_if<SetRoute>(&call)) routes_[route->topic] = route->brokers;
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

bool Cluster::is_refresh(const Call& call) const {
  const auto* next = std::get_if<SetRoute>(&call);
  return next != nullptr && routes_.contains(next->topic) && route(next->topic) == next->brokers;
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

std::vector<Broker> Cluster::reachable_eligible(const Select& select) const {
  std::vector<Broker> brokers = reachable(select.topic);
  std::erase_if(brokers, [&](const Broker& broker) {
    return broker.name == select.last || isolation_left(broker.name) > 0;
  });
  return brokers;
}

std::vector<std::vector<std::string>> Cluster::share_groups(const std::string& topic) const {
  if (const auto brokers = reachable_eligible({topic}); !brokers.empty())
    return {queues_of(brokers)};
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
  if (!is_isolated && broker != select.last) return std::nullopt;
  if (!reachable_eligible(select).empty())  // [GU-3, GU-4] One choice breaks only one of the two.
    return broker == select.last ? Guarantee::moves_on : Guarantee::avoids;
  if (rule_.is_modern && is_isolated && reachable_other(select) != nullptr) {
    // [GU-5] A transport error leaves a broker reachable, so the flag alone misses a dead one.
    if (unreachable_.contains(broker) || broker == select.last) return Guarantee::last_resort;
  }
  return std::nullopt;
}

namespace {

/// Selections in a row for one topic.
struct Series {
  std::map<std::string, std::int32_t> messages{};  ///< by queue
  std::int32_t length = 0;
  std::int32_t first_attempts = 0;

  void add(const Select& select, const model::Queue& queue) {
    ++messages[name_of(queue)];
    ++length;
    if (select.last.empty()) ++first_attempts;
  }
  std::string describe(const std::string& topic) const {
    return "of " + std::to_string(length) + " messages to " + topic + ", ";
  }
};

/// The series of a topic since its route or its brokers' health last changed.
struct TopicSeries {
  std::vector<Broker> not_isolated;
  std::vector<Broker> reachable;
  Series uninterrupted{};
  Series interrupted{};
  std::size_t last_selection = 0;  ///< the index of its call
};

class Judge {
 public:
  Judge(const IsolationRule& rule, bool send_latency_fault_enable, std::set<Guarantee>* exercised)
      : cluster_(rule, send_latency_fault_enable),
        isolates_(rule.isolates()),
        exercised_(exercised) {}

  std::vector<GuaranteeViolation> watch(const std::vector<Call>& calls, const Answers& answers) {
    auto answer = answers.begin();
    for (; call_ < calls.size() && answer != answers.end(); ++call_) {
      const auto* select = std::get_if<Select>(&calls[call_]);
      if (select == nullptr) {
        apply_change(calls[call_]);
        continue;
      }
      const std::optional<model::Queue> queue = queue_of(*answer);
      exercise(Guarantee::answers);
      if (!queue) {
        note(Guarantee::answers, *answer);  // [GU-1] the selector has returned no queue
        break;
      }
      if (exercised_ != nullptr && calls[call_] != calls[call_ - 1]) exercise_choice(*select);
      judge_choice(*select, *queue);
      count(*select, *queue);
      ++answer;
    }
    return violations_;
  }

 private:
  void apply_change(const Call& call) {
    if (const auto* route = std::get_if<SetRoute>(&call)) {
      // [GU-6] A refresh may restart the rotation, but not always at the same queue.
      if (cluster_.is_refresh(call))
        series_[route->topic].uninterrupted = {};
      else
        series_.erase(route->topic);
    }
    cluster_.apply(call);
    last_change_ = call_;
  }

  void note(Guarantee guarantee, const std::string& why) {
    exercise(guarantee);
    if (std::ranges::count(violations_, guarantee, &GuaranteeViolation::guarantee) == 0)
      violations_.push_back({guarantee, call_, why});
  }

  void exercise(Guarantee guarantee) {
    if (exercised_ != nullptr) exercised_->insert(guarantee);
  }

  void exercise_choice(const Select& select) {
    exercise(Guarantee::exists);
    for (const Broker& broker : cluster_.route(select.topic))
      if (const auto guarantee = cluster_.forbids(select, broker.name)) exercise(*guarantee);
  }

  void judge_choice(const Select& select, const model::Queue& queue) {
    const std::vector<Broker>& route = cluster_.route(select.topic);
    const auto broker = std::ranges::find(route, queue.broker, &Broker::name);
    // [GU-2] Only the current route counts.
    if (broker == route.end() || queue.id < 0 || queue.id >= broker->queues)
      note(Guarantee::exists, select.topic + " has no queue " + name_of(queue));
    if (broker == route.end()) return;
    if (const auto broken = cluster_.forbids(select, queue.broker))
      note(*broken, why_forbidden(*broken, select, queue.broker));
  }

  std::string why_forbidden(Guarantee broken, const Select& select, const std::string& broker) {
    if (broken == Guarantee::last_resort) {
      return broker + " is isolated and " +
             (broker == select.last ? "the last broker" : "unreachable") + ", and " +
             cluster_.reachable_other(select)->name + " is reachable";
    }
    const std::string other =
        ", and " + cluster_.reachable_eligible(select).front().name + " is not isolated";
    if (broken == Guarantee::moves_on) return "the retry stays on " + broker + other;
    return broker + " is isolated for " + std::to_string(cluster_.isolation_left(broker)) +
           " ms more" + other;
  }

  /// The series that this selection continues, or new ones if a broker's health has changed.
  TopicSeries& current_series(const std::string& topic) {
    TopicSeries& series = series_[topic];
    // Comparing hundreds of brokers at each selection would take most of a run's time.
    if (series.last_selection <= last_change_) {
      std::vector<Broker> not_isolated = cluster_.not_isolated(topic);
      std::vector<Broker> reachable = cluster_.reachable(topic);
      if (series.not_isolated != not_isolated || series.reachable != reachable)
        series = {std::move(not_isolated), std::move(reachable)};
    }
    series.last_selection = call_;
    return series;
  }

  void count(const Select& select, const model::Queue& queue) {
    const bool is_retry = !select.last.empty();
    if (is_retry && cluster_.isolation_left(select.last) == 0) {
      series_.erase(select.topic);
      return;
    }
    TopicSeries& series = current_series(select.topic);
    series.interrupted.add(select, queue);
    if (is_retry)
      series.uninterrupted = {};
    else
      series.uninterrupted.add(select, queue);

    std::int32_t queues = 0;
    for (const Broker& broker : cluster_.route(select.topic)) queues += broker.queues;
    if (series.uninterrupted.first_attempts == kRounds * queues) {
      if (judge_returns(select.topic, series.uninterrupted))
        judge_shares(select.topic, series.uninterrupted);
      series_.erase(select.topic);
    } else if (series.interrupted.first_attempts == kInterruptedRounds * queues) {
      judge_returns(select.topic, std::exchange(series.interrupted, {}));
    }
  }

  /// [GU-6] Returns whether the guarantee holds.
  bool judge_returns(const std::string& topic, const Series& series) {
    for (const std::string& queue : queues_of(cluster_.not_isolated(topic))) {
      exercise(Guarantee::returns);
      if (series.messages.contains(queue)) continue;
      note(Guarantee::returns, series.describe(topic) + "none went to " + queue +
                                   ", although its broker is not isolated");
      return false;
    }
    return true;
  }

  /// [GU-7] Most hot queues appear during an isolation, so only that exercises the guarantee.
  void judge_shares(const std::string& topic, Series& series) {
    const auto messages = [&](const std::string& queue) { return series.messages[queue]; };
    const auto got = [&](const std::string& queue) {
      return queue + " got " + std::to_string(messages(queue));
    };
    const bool has_isolation = cluster_.not_isolated(topic) != cluster_.route(topic);
    for (const std::vector<std::string>& group : cluster_.share_groups(topic)) {
      if (group.size() > 1 && (has_isolation || !isolates_)) exercise(Guarantee::shares);
      const auto [coldest, hottest] = std::ranges::minmax_element(group, {}, messages);
      if (messages(*hottest) - messages(*coldest) > kSlack)
        note(Guarantee::shares, series.describe(topic) + got(*hottest) + ", but " + got(*coldest));
    }
  }

  Cluster cluster_;
  bool isolates_;
  std::set<Guarantee>* exercised_;
  std::size_t call_ = 0;
  std::size_t last_change_ = 0;  ///< the index of the latest call that is not a selection
  std::map<std::string, TopicSeries> series_;  ///< by topic
  std::vector<GuaranteeViolation> violations_;
};

}  // namespace

std::vector<GuaranteeViolation> judge(const IsolationRule& rule, const Script& script,
                                      const Answers& answers, std::set<Guarantee>* exercised) {
  return Judge(rule, script.send_latency_fault_enable, exercised).watch(script.calls, answers);
}

}  // namespace sidestep::testing
