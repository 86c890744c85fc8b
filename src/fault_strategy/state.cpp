#include "fault_strategy/state.h"

#include <algorithm>
#include <numeric>
#include <stdexcept>
#include <utility>

#include "core/executor/choose.h"
#include "core/executor/java_steps.h"
#include "core/executor/steps.h"
#include "core/releases/counter.h"
#include "core/releases/send_update.h"
#include "core/routes/java_routes.h"

namespace sidestep::fault_strategy {

using core::BrokerId;
using core::Millis;

Topic::Topic(std::shared_ptr<State> its_state)
    : state(std::move(its_state)),
      key(std::to_string(++state->topics_made_)),
      entry(state->producer_.topics[key]) {}

Topic::~Topic() { state->producer_.topics.erase(key); }

std::int32_t Topic::queues_on(std::string_view broker) const {
  // All queue data here are writable, so the choices of the releases make no difference.
  return core::write_queue_nums_of(entry.active->info, broker, {}).value;
}

State::State(const core::Rule& rule, core::Settings settings, std::uint32_t seed)
    : numbers_(seed),
      shuffler_(std::mt19937(~seed)()),
      is_classic_(rule.selection == core::find_rule("classic")->selection) {
  producer_.rule = &rule;
  producer_.settings = std::move(settings);
}

// ---- Chance ----

void State::supply_random_numbers() {
  // A call takes at most two numbers: the start or the reset of the topic's counter, and the start
  // of the counter of pick.
  while (producer_.entropy.view().size < 2)
    producer_.entropy.supply({static_cast<std::int32_t>(numbers_())});
}

void State::shuffle() {
  lots_.resize(producer_.names.size());
  std::iota(lots_.begin(), lots_.end(), 0U);
  std::shuffle(lots_.begin(), lots_.end(), shuffler_);
  shuffled_at_ = producer_.pick_cursors[0].value;
  if (is_classic_) return;
  producer_.shuffle.resize(lots_.size());
  for (BrokerId broker = 0; broker < lots_.size(); ++broker)
    producer_.shuffle[lots_[broker]] = producer_.names.name(broker);
}

// ---- classic.h ----

/// The arrays and settings as classic.h takes them. The caller adds the topic and the counters.
core::classic::MQFaultStrategy State::classic() {
  classic_items_.resize(producer_.names.size());
  core::classic::MQFaultStrategy strategy;
  strategy.latency_fault_tolerance = {
      classic_items_.data(), lots_.data(), static_cast<BrokerId>(classic_items_.size()), {}};
  strategy.send_latency_fault_enable = producer_.settings.latency_switch;
  if (const auto& table = producer_.settings.latency_table) {
    strategy.latency_max = table->latency.data();
    strategy.not_available_duration = table->isolation.data();
    strategy.levels = static_cast<std::int32_t>(table->latency.size());
  }
  return strategy;
}

/// Java draws a counter's random number at its first step. This gives the value that it would get.
std::int32_t State::value_of(const core::Counter& counter, std::uint32_t drawn_before) const {
  if (counter.set) return counter.value;
  return core::first_value(rule().selection->choices.counter,
                           producer_.entropy.view().at(drawn_before));
}

/// Keeps a counter that classic.h may have stepped. Only a first step uses up the random number.
void State::store(core::Counter& counter, std::int32_t value) {
  if (value == value_of(counter, 0)) return;
  if (!counter.set) producer_.entropy.take(1);
  counter = {value, true};
}

core::QueueName State::select_classic(Topic& topic, const Retry& retry) {
  core::ActivePublishInfo& from = *topic.entry.active;
  for (auto b = static_cast<BrokerId>(topic.write_queue_nums.size()); b < producer_.names.size();
       ++b)
    topic.write_queue_nums.push_back(topic.queues_on(producer_.names.name(b)));
  // classic.h only compares the last broker with others, so any unused number serves for a new one.
  const auto unused = static_cast<BrokerId>(producer_.names.size());
  const BrokerId last = retry.last_broker
                            ? producer_.names.find(*retry.last_broker).value_or(unused)
                            : core::kNoBroker;

  core::Counter& counter = from.cursors[0];
  core::Counter& pick_counter = producer_.pick_cursors[0];
  core::classic::MQFaultStrategy strategy = classic();
  strategy.tp_info = {from.list.data(),
                      static_cast<std::int32_t>(from.list.size()),
                      topic.write_queue_nums.data(),
                      {value_of(counter, 0)}};
  strategy.latency_fault_tolerance.which_item_worst = {value_of(pick_counter, counter.set ? 0 : 1)};
  const auto position = strategy.select_one_message_queue(last, producer_.now);
  store(counter, strategy.tp_info.send_which_queue.value);
  store(pick_counter, strategy.latency_fault_tolerance.which_item_worst.value);
  const core::Queue queue = from.list[static_cast<std::size_t>(position)];
  return {producer_.names.name(queue.broker), queue.id};
}

// ---- Topics ----

void State::set_route(Topic& topic, core::RouteData route) {
  core::SetRoute event;
  event.topic = topic.key;
  event.route = std::move(route);
  core::set_route(producer_, event);
  topic.write_queue_nums.clear();
}

std::vector<core::QueueName> State::queues_of(const Topic& topic) const {
  return core::queue_names_of(producer_, *topic.entry.active);
}

core::QueueName State::select(Topic& topic, const Retry& retry, Millis now) {
  producer_.now = now;
  supply_random_numbers();
  // Java shuffles before each pick. Few selections pick, so a shuffle lasts until one has used it.
  const bool was_used = producer_.pick_cursors[0].value != shuffled_at_;
  if (was_used || lots_.size() != producer_.names.size()) shuffle();
  if (is_classic_) return select_classic(topic, retry);

  request_.topic = topic.key;
  request_.last = retry.last_broker;
  request_.reset = retry.reset_index;
  request_.tried.clear();
  if (retry.tried != nullptr) request_.tried = *retry.tried;
  notes_.clear();
  // Only an empty list or a refusal gives another outcome, and neither can occur here.
  return std::get<core::Chosen>(core::select_queue(producer_, request_, notes_)).queue;
}

core::QueueName State::select_in_turn(Topic& topic, const Retry& retry) {
  struct RestoreSwitch {
    bool& latency_switch;
    bool before;
    ~RestoreSwitch() { latency_switch = before; }
  };
  bool& latency_switch = producer_.settings.latency_switch;
  const RestoreSwitch restore{latency_switch, std::exchange(latency_switch, false)};
  return select(topic, retry, producer_.now);
}

// ---- The fault table ----

void State::observe(const core::Observe& event, Millis now) {
  producer_.now = now;
  if (!is_classic_) {
    core::observe_broker(producer_, event);
    return;
  }
  const core::UpdateFlags flags = core::update_flags(event.what, core::Mode::sync, event.code,
                                                     rule().send->choices, settings().detector);
  if (flags.updates) update(*event.broker, {now, now - event.sent, flags.isolation});
}

void State::update(std::string_view broker, const core::JavaUpdate& update) {
  producer_.now = update.now;
  const BrokerId id = producer_.names.id(broker);
  if (is_classic_)
    classic().update_fault_item(id, update.latency, update.isolation, update.now);
  else
    core::apply_update(producer_, {id, update.latency, update.isolation, update.reachable});
}

void State::isolate(std::string_view broker, Millis latency, Millis duration, Millis now) {
  const BrokerId id = producer_.names.id(broker);
  if (is_classic_)
    return classic().latency_fault_tolerance.update_fault_item(id, latency, duration, now);
  const core::JavaLatencyTable one_step{&latency, &duration, 1};
  producer_.java_items.put(id, core::update_java(producer_.java_items.at(id), {now, latency},
                                                 one_step, rule().selection->choices.update));
}

Millis State::duration_for(Millis latency) {
  if (is_classic_) return classic().compute_not_available_duration(latency);
  return core::isolation_for(core::latency_table_java(rule().selection->choices, settings()),
                             latency);
}

bool State::is_available(std::string_view broker, Millis now) {
  const std::optional<BrokerId> id = producer_.names.find(broker);
  if (!id) return true;
  if (is_classic_) return classic().latency_fault_tolerance.is_available(*id, now);
  if (!rule().strict())
    return core::available(producer_.java_items.at(*id), now,
                           rule().selection->choices.availability);
  producer_.now = now;
  core::Snapshot snapshot;
  core::show_fault_items(producer_, snapshot);
  const auto item = snapshot.items.find(std::string(broker));
  return item == snapshot.items.end() || item->second.available;
}

void State::remove(std::string_view broker) {
  const std::optional<BrokerId> id = producer_.names.find(broker);
  if (!id) return;
  if (is_classic_)
    classic().latency_fault_tolerance.remove(*id);
  else
    producer_.remove_fault_item(producer_.names.name(*id));
}

std::optional<std::string> State::pick(Millis now) {
  producer_.now = now;
  supply_random_numbers();
  shuffle();
  if (is_classic_) {
    core::Counter& counter = producer_.pick_cursors[0];
    core::classic::LatencyFaultTolerance table = classic().latency_fault_tolerance;
    table.which_item_worst = {value_of(counter, 0)};
    const BrokerId broker = table.pick_one_at_least(now);
    store(counter, table.which_item_worst.value);
    if (broker == core::kNoBroker) return std::nullopt;
    return producer_.names.name(broker);
  }
  const core::Outcome outcome = core::pick_broker(producer_);
  if (const auto* picked = std::get_if<core::Picked>(&outcome)) return picked->broker;
  if (std::holds_alternative<core::None>(outcome)) return std::nullopt;
  throw std::out_of_range("pick_one_at_least: the counter has overflowed, a defect of " +
                          std::string(rule().name) + "; use a release from 4.9.4 on");
}

}  // namespace sidestep::fault_strategy
