#include "proptests/guarantees/public_classes.h"

#include <memory>

#include "fault_strategy.h"
#include "support/text.h"

namespace sidestep::guarantees {

namespace {

using std::chrono::milliseconds;

/// No script steps a counter so often.
constexpr std::int32_t kMostSteps = 1 << 24;

/// A counter whose index will not start again at 0 soon. That happens after the largest int, and in
/// `modern` also after -1.
bool is_far_from_overflow(std::int32_t counter) {
  return (counter & core::java::kIntMax) < core::java::kIntMax - kMostSteps;
}

template <class Rule>
class PublicStrategy {
 public:
  PublicStrategy(bool send_latency_fault_enable, support::Random& random)
      : strategy_({.send_latency_fault_enable = send_latency_fault_enable,
                   .seed = static_cast<std::uint32_t>(random.below(1U << 30U))}),
        random_(random),
        now_(milliseconds(random.of<Millis>({0, 1000, 1'800'000'000'000}))) {}

  void operator()(const Route& route) {
    sidestep::Route queues;
    for (const Broker& broker : route.brokers) queues[broker.name] = broker.queues;
    topics_.try_emplace(route.topic, strategy_, queues).first->second.set_route(queues);
    topics_.at(route.topic).set_send_which_queue(any_start());
  }

  void operator()(const Update& update) {
    const milliseconds latency(update.latency);
    if constexpr (kIsModern)
      strategy_.update_fault_item(update.broker, latency, update.failed, update.reachable, now_);
    else
      strategy_.update_fault_item(update.broker, latency, update.failed, now_);
  }

  void operator()(const Wait& wait) { now_ += milliseconds(wait.time); }

  void operator()(const Select& select) {
    TopicPublishInfo<Rule>& topic = topics_.at(select.topic);
    MessageQueue queue;
    if constexpr (kIsModern) {
      // Java's synchronous send resets the counter for a retry, and the asynchronous one does not.
      const bool resets = !select.last.empty() && random_.percent(50);
      queue = strategy_.select_one_message_queue(topic, select.last, resets, now_);
      const std::int32_t counter = topic.send_which_queue();
      if (resets && (counter < 0 || !is_far_from_overflow(counter))) may_overflow = true;
    } else {
      queue = strategy_.select_one_message_queue(topic, select.last, now_);
    }
    answers.push_back(name_of({queue.broker_name, queue.queue_id}));
  }

  Answers answers;
  bool may_overflow = false;  ///< the one exception of the guarantees

 private:
  static constexpr bool kIsModern = std::same_as<Rule, Modern>;

  /// Often just below a power of two, where a narrow counter would wrap around.
  std::int32_t any_start() {
    const std::int64_t start =
        random_.percent(50) ? (std::int64_t{1} << random_.between(4, 30)) - random_.between(1, 16)
                            : random_.between(0, core::java::kIntMax - kMostSteps - 1);
    const bool is_negative = kIsModern && random_.percent(25);
    return static_cast<std::int32_t>(start) + (is_negative ? core::java::kIntMin : 0);
  }

  MQFaultStrategy<Rule> strategy_;
  std::map<std::string, TopicPublishInfo<Rule>> topics_;
  support::Random& random_;
  Time now_;
};

template <class Rule>
std::optional<Answers> run_on(const Script& script, support::Random& random) {
  PublicStrategy<Rule> strategy(script.send_latency_fault_enable, random);
  try {
    for (const Call& call : script.calls) std::visit(strategy, call);
  } catch (const std::exception& error) {
    strategy.answers.push_back(std::string("an exception: ") + error.what());
  }
  return strategy.may_overflow ? std::nullopt : std::optional(std::move(strategy.answers));
}

/// The number of selections before the first one that may reach a defect of `classic`.
std::size_t selections_that_classic_keeps(const Script& script, Guarantee guarantee) {
  Cluster cluster(isolation_rule_of(model::classic), script.send_latency_fault_enable);
  std::size_t selections = 0;
  for (const Call& call : script.calls) {
    cluster.apply(call);
    const auto* select = std::get_if<Select>(&call);
    if (select == nullptr) continue;
    if (script.send_latency_fault_enable &&
        (!select->last.empty() || cluster.alternatives(*select).empty()))
      break;
    const bool has_isolation = cluster.not_isolated(select->topic) != cluster.route(select->topic);
    if (guarantee == Guarantee::shares && has_isolation) break;
    ++selections;
  }
  return selections;
}

/// Gives only the answers for which the rule keeps the guarantee.
Runner where_kept(model::Behaviour rule, Guarantee guarantee, const Runner& runner) {
  if (rule == model::modern || guarantee <= Guarantee::exists) return runner;
  return [runner, guarantee](const Script& script) {
    std::optional<Answers> answers = runner(script);
    if (answers)
      answers->resize(std::min(answers->size(), selections_that_classic_keeps(script, guarantee)));
    return answers;
  };
}

}  // namespace

Runner public_runner(model::Behaviour rule, std::uint32_t seed) {
  const auto random = std::make_shared<support::SeededRandom>(seed, 0);
  return [rule, random](const Script& script) {
    return rule == model::modern ? run_on<Modern>(script, *random)
                                 : run_on<Classic>(script, *random);
  };
}

std::optional<std::string> broken_guarantee(model::Behaviour rule, const Runner& runner,
                                            const Scenario& scenario) {
  const IsolationRule isolation = isolation_rule_of(rule);
  const Script script = script_of(scenario).value();
  const std::optional<Answers> answers = runner(script);
  if (!answers) return std::nullopt;
  const Runner same_answers = [&](const Script&) { return answers; };
  for (const Breach& breach : judge(isolation, script, *answers)) {
    const Guarantee guarantee = breach.guarantee;
    const auto kept =
        Search{where_kept(rule, guarantee, same_answers), isolation, guarantee}.in(script, 1);
    if (!kept) continue;
    const Evidence shrunk =
        Search{where_kept(rule, guarantee, runner), isolation, guarantee}.shrink(scenario, *kept);
    const GuaranteeText& text = text_of(guarantee);
    return std::string(rule == model::modern ? "modern" : "classic") + " breaks " +
           std::string(text.name) + " (" + std::string(text.sentence) + "):\n  " +
           support::join(in_words(shrunk, isolation), "\n  ");
  }
  return std::nullopt;
}

}  // namespace sidestep::guarantees
