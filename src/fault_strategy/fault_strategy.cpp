// Checks the arguments of the public classes. state.h does the rest.
#include "fault_strategy.h"

#include <set>
#include <span>

#include "core/executor/choose.h"
#include "core/executor/java_steps.h"
#include "core/executor/steps.h"
#include "core/routes/queue_list.h"
#include "fault_strategy/state.h"

namespace sidestep {

namespace {

using core::Millis;
using fault_strategy::State;
using fault_strategy::Topic;
using Milliseconds = std::chrono::milliseconds;

[[noreturn]] void bad_argument(const std::string& part, const std::string& problem) {
  throw FaultStrategyError(FaultStrategyError::Kind::bad_argument, part, problem);
}

[[noreturn]] void not_in_rule(const std::string& part, const std::string& problem) {
  throw FaultStrategyError(FaultStrategyError::Kind::not_in_rule, part, problem);
}

void need_java(const core::Rule& rule, const char* part, const char* remedy) {
  if (rule.strict()) not_in_rule(part, std::string("strict does not have this; ") + remedy);
}

void need_strict(const core::Rule& rule, const char* part, const char* remedy) {
  if (!rule.strict()) not_in_rule(part, std::string("only strict has this; ") + remedy);
}

/// The passes of 5.1.4 brought the parameters `reachable` and `reset_index`.
void need_passes(const core::Rule& rule, const char* part) {
  if (rule.selection->choices.fallback != core::Fallback::tiers)
    not_in_rule(part, "releases before 5.1.4 do not have this; leave it out");
}

constexpr const char* kNoSwitch = "it always isolates, so leave the switch out";
constexpr const char* kNoTables = "it compares the brokers, and its only setting is tolerance";
constexpr const char* kUseReport = "call MQFaultStrategy::report_result()";
constexpr const char* kUseStrategy = "call MQFaultStrategy::select_one_message_queue()";
constexpr const char* kUseRetry = "call select_for_retry() with the brokers that you have tried";

Millis checked_time(Milliseconds time, std::string_view part) {
  if (!core::is_valid_time(time.count()))
    bad_argument(std::string(part),
                 "must be at least 0 and below 2^61 ms, but is " + std::to_string(time.count()));
  return time.count();
}

std::string_view checked_name(std::string_view name, std::string_view part) {
  if (name.empty()) bad_argument(std::string(part), "must not be empty");
  return name;
}

std::vector<Millis> checked_times(const std::vector<Milliseconds>& times, const char* part) {
  std::vector<Millis> numbers;
  for (std::size_t i = 0; i < times.size(); ++i)
    numbers.push_back(checked_time(times[i], core::path_of(part, i)));
  return numbers;
}

std::vector<Milliseconds> as_times(const Millis* numbers, std::size_t size) {
  std::vector<Milliseconds> times;
  for (const Millis number : std::span(numbers, size)) times.emplace_back(number);
  return times;
}

const core::Rule& checked_rule(const std::string& name) {
  if (const core::Rule* rule = core::find_rule(name)) return *rule;
  if (name.ends_with("-off"))
    bad_argument("rule", "leave out -off; the switch is the setting send_latency_fault_enable");
  bad_argument("rule", core::unknown_rule_message(name));
}

/// As with Java's two setters, a table that is not given stays that of the release.
core::LatencyTable checked_tables(const MQFaultStrategy::Settings& given, const core::Rule& rule) {
  const core::JavaLatencyTable own = core::latency_table_java(rule.selection->choices, {});
  core::LatencyTable table{
      checked_times(given.latency_max.value_or(as_times(own.latency, own.size)), "latency_max"),
      checked_times(given.not_available_duration.value_or(as_times(own.isolation, own.size)),
                    "not_available_duration")};
  if (table.latency.size() != table.isolation.size())
    bad_argument(given.not_available_duration ? "not_available_duration" : "latency_max",
                 "the two tables must have the same length, but latency_max has " +
                     std::to_string(table.latency.size()) + " and not_available_duration has " +
                     std::to_string(table.isolation.size()));
  return table;
}

core::Settings checked_settings(const MQFaultStrategy::Settings& given, const core::Rule& rule) {
  if (given.send_latency_fault_enable.has_value())
    need_java(rule, "send_latency_fault_enable", kNoSwitch);
  if (given.latency_max) need_java(rule, "latency_max", kNoTables);
  if (given.not_available_duration) need_java(rule, "not_available_duration", kNoTables);
  if (given.tolerance) need_strict(rule, "tolerance", "set latency_max instead");

  core::Settings settings;
  settings.latency_switch = given.send_latency_fault_enable.value_or(false);
  if (given.tolerance) settings.tolerance = given.tolerance->count();
  if (given.latency_max || given.not_available_duration)
    settings.latency_table = checked_tables(given, rule);
  if (core::invalid_setting(settings, rule) == nullptr) return settings;
  if (rule.strict()) bad_argument("tolerance", "must be from 1 ms to 1000 s");
  bad_argument("latency_max", "must not descend");
}

/// The route that a name server would send for these brokers.
core::RouteData checked_route(const std::vector<TopicPublishInfo::Broker>& brokers) {
  if (brokers.empty()) bad_argument("brokers", "must have at least one broker");
  core::RouteData route;
  route.queue_datas.emplace();
  route.broker_datas.emplace();
  std::set<std::string_view> names;
  std::size_t queues = 0;
  for (std::size_t i = 0; i < brokers.size(); ++i) {
    const auto& [name, nums] = brokers[i];
    const std::string name_part = core::path_of("brokers", i, "broker_name");
    if (!names.insert(checked_name(name, name_part)).second)
      bad_argument(name_part, "is the name of an earlier broker, too");
    const std::string nums_part = core::path_of("brokers", i, "write_queue_nums");
    if (nums < 1) bad_argument(nums_part, "must be at least 1, but is " + std::to_string(nums));
    queues += static_cast<std::size_t>(nums);
    if (queues > core::kMaxQueues)
      bad_argument(nums_part,
                   "a topic has at most " + std::to_string(core::kMaxQueues) + " queues");
    route.queue_datas->push_back({name, nums, nums, core::kWritable, 0});
    // A broker counts only if it has a master, which has the key 0. Nothing reads the address.
    route.broker_datas->emplace_back().broker_name = name;
    route.broker_datas->back().broker_addrs.emplace().emplace(0, name);
  }
  return route;
}

void check_result(ObservationKind what, std::int32_t code) {
  // handed_off is the last kind, and the only one that does not end an attempt.
  if (what >= ObservationKind::handed_off) bad_argument("what", "must say how the attempt ended");
  const bool is_status = code == core::kSuccess || code == core::kFlushDiskTimeout ||
                         code == core::kSlaveNotAvailable || code == core::kFlushSlaveTimeout;
  if (what == ObservationKind::answer) {
    if (!is_status) bad_argument("code", "is no store status; report it as a broker_error");
  } else if (what == ObservationKind::broker_error) {
    if (is_status) bad_argument("code", "is a store status; pass the broker's error code");
  } else if (code != 0) {
    bad_argument("code", "must be 0 without an answer of the broker");
  }
}

core::Observe observation(std::string_view broker_name, ObservationKind what, Millis started) {
  core::Observe event;
  event.broker = checked_name(broker_name, "broker_name");
  event.what = what;
  event.sent = started;
  return event;
}

MessageQueue as_message_queue(core::QueueName queue) { return {std::move(queue.broker), queue.id}; }

MessageQueue checked_select(State& state, Topic& topic, const fault_strategy::Retry& retry,
                            Milliseconds now) {
  if (topic.state.get() != &state) bad_argument("topic", "was made with another strategy");
  return as_message_queue(state.select(topic, retry, checked_time(now, "now")));
}

void checked_update(State& state, std::string_view broker_name, Milliseconds current_latency,
                    bool isolation, bool reachable, Milliseconds now) {
  state.update(checked_name(broker_name, "broker_name"),
               {checked_time(now, "now"), checked_time(current_latency, "current_latency"),
                isolation, reachable});
}

}  // namespace

// ---- MQFaultStrategy ----

MQFaultStrategy::MQFaultStrategy() : MQFaultStrategy(Settings{}) {}

MQFaultStrategy::MQFaultStrategy(const Settings& settings) {
  const core::Rule& rule = checked_rule(settings.rule);
  state_ = std::make_shared<State>(rule, checked_settings(settings, rule),
                                   settings.seed ? *settings.seed : std::random_device()());
}

State& MQFaultStrategy::state() const {
  if (!state_) bad_argument("strategy", "was moved from");
  return *state_;
}

MessageQueue MQFaultStrategy::select_one_message_queue(TopicPublishInfo& topic, Milliseconds now) {
  return checked_select(state(), topic.topic(), {}, now);
}

MessageQueue MQFaultStrategy::select_one_message_queue(TopicPublishInfo& topic,
                                                       std::string_view last_broker_name,
                                                       Milliseconds now) {
  need_java(state().rule(), "last_broker_name", kUseRetry);
  return checked_select(state(), topic.topic(),
                        {checked_name(last_broker_name, "last_broker_name")}, now);
}

MessageQueue MQFaultStrategy::select_one_message_queue(TopicPublishInfo& topic,
                                                       std::string_view last_broker_name,
                                                       bool reset_index, Milliseconds now) {
  need_java(state().rule(), "last_broker_name", kUseRetry);
  need_passes(state().rule(), "reset_index");
  return checked_select(state(), topic.topic(),
                        {checked_name(last_broker_name, "last_broker_name"), reset_index}, now);
}

MessageQueue MQFaultStrategy::select_for_retry(TopicPublishInfo& topic,
                                               const std::vector<std::string>& tried,
                                               Milliseconds now) {
  need_strict(state().rule(), "select_for_retry",
              "call select_one_message_queue() with the last broker");
  for (std::size_t i = 0; i < tried.size(); ++i)
    if (tried[i].empty()) bad_argument(core::path_of("tried", i), "must not be empty");
  return checked_select(state(), topic.topic(), {.tried = &tried}, now);
}

void MQFaultStrategy::report_start(std::string_view broker_name, Milliseconds now) {
  need_strict(state().rule(), "report_start", "a Java rule needs only the result");
  const Millis time = checked_time(now, "now");
  state().observe(observation(broker_name, ObservationKind::handed_off, time), time);
}

void MQFaultStrategy::report_result(std::string_view broker_name, ObservationKind what,
                                    Milliseconds started, Milliseconds now, std::int32_t code) {
  const Millis time = checked_time(now, "now");
  core::Observe event = observation(broker_name, what, checked_time(started, "started"));
  if (started > now) bad_argument("started", "must not be later than now");
  check_result(what, code);
  event.code = code;
  state().observe(event, time);
}

void MQFaultStrategy::update_fault_item(std::string_view broker_name, Milliseconds current_latency,
                                        bool isolation, Milliseconds now) {
  need_java(state().rule(), "update_fault_item", kUseReport);
  checked_update(state(), broker_name, current_latency, isolation, true, now);
}

void MQFaultStrategy::update_fault_item(std::string_view broker_name, Milliseconds current_latency,
                                        bool isolation, bool reachable, Milliseconds now) {
  need_java(state().rule(), "update_fault_item", kUseReport);
  need_passes(state().rule(), "reachable");
  checked_update(state(), broker_name, current_latency, isolation, reachable, now);
}

Milliseconds MQFaultStrategy::compute_not_available_duration(Milliseconds current_latency) const {
  need_java(state().rule(), "compute_not_available_duration", kNoTables);
  return Milliseconds(state().duration_for(checked_time(current_latency, "current_latency")));
}

std::vector<Milliseconds> MQFaultStrategy::latency_max() const {
  need_java(state().rule(), "latency_max", kNoTables);
  const auto table = latency_table_java(state().rule().selection->choices, state().settings());
  return as_times(table.latency, table.size);
}

std::vector<Milliseconds> MQFaultStrategy::not_available_duration() const {
  need_java(state().rule(), "not_available_duration", kNoTables);
  const auto table = latency_table_java(state().rule().selection->choices, state().settings());
  return as_times(table.isolation, table.size);
}

bool MQFaultStrategy::is_send_latency_fault_enable() const {
  need_java(state().rule(), "is_send_latency_fault_enable", kNoSwitch);
  return state().settings().latency_switch;
}

void MQFaultStrategy::set_send_latency_fault_enable(bool on) {
  need_java(state().rule(), "set_send_latency_fault_enable", kNoSwitch);
  state().set_switch(on);
}

LatencyFaultTolerance MQFaultStrategy::latency_fault_tolerance() {
  return LatencyFaultTolerance(state().shared_from_this());
}

// ---- TopicPublishInfo ----

TopicPublishInfo::TopicPublishInfo(MQFaultStrategy& strategy, const std::vector<Broker>& brokers)
    : topic_(std::make_unique<Topic>(strategy.state().shared_from_this())) {
  set_brokers(brokers);
}

TopicPublishInfo::TopicPublishInfo(TopicPublishInfo&&) noexcept = default;
TopicPublishInfo& TopicPublishInfo::operator=(TopicPublishInfo&&) noexcept = default;
TopicPublishInfo::~TopicPublishInfo() = default;

Topic& TopicPublishInfo::topic() const {
  if (!topic_) bad_argument("topic", "was moved from");
  return *topic_;
}

void TopicPublishInfo::set_brokers(const std::vector<Broker>& brokers) {
  topic().state->set_route(topic(), checked_route(brokers));
}

std::vector<MessageQueue> TopicPublishInfo::message_queue_list() const {
  std::vector<MessageQueue> list;
  for (core::QueueName& queue : topic().state->queues_of(topic()))
    list.push_back(as_message_queue(std::move(queue)));
  return list;
}

std::int32_t TopicPublishInfo::get_queue_id_by_broker(std::string_view broker_name) const {
  return topic().queues_on(checked_name(broker_name, "broker_name"));
}

MessageQueue TopicPublishInfo::select_one_message_queue() {
  State& state = *topic().state;
  need_java(state.rule(), "TopicPublishInfo::select_one_message_queue", kUseStrategy);
  return as_message_queue(state.select_in_turn(topic(), {}));
}

MessageQueue TopicPublishInfo::select_one_message_queue(std::string_view last_broker_name) {
  State& state = *topic().state;
  need_java(state.rule(), "TopicPublishInfo::select_one_message_queue", kUseRetry);
  return as_message_queue(
      state.select_in_turn(topic(), {checked_name(last_broker_name, "last_broker_name")}));
}

// ---- LatencyFaultTolerance ----

bool LatencyFaultTolerance::is_available(std::string_view broker_name, Milliseconds now) const {
  return state_->is_available(checked_name(broker_name, "broker_name"), checked_time(now, "now"));
}

void LatencyFaultTolerance::remove(std::string_view broker_name) {
  state_->remove(checked_name(broker_name, "broker_name"));
}

void LatencyFaultTolerance::update_fault_item(std::string_view broker_name,
                                              Milliseconds current_latency,
                                              Milliseconds not_available_duration,
                                              Milliseconds now) {
  need_java(state_->rule(), "update_fault_item", kUseReport);
  state_->isolate(
      checked_name(broker_name, "broker_name"), checked_time(current_latency, "current_latency"),
      checked_time(not_available_duration, "not_available_duration"), checked_time(now, "now"));
}

std::optional<std::string> LatencyFaultTolerance::pick_one_at_least(Milliseconds now) {
  need_java(state_->rule(), "pick_one_at_least", kUseStrategy);
  return state_->pick(checked_time(now, "now"));
}

}  // namespace sidestep
