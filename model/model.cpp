// The executable model: one function for each event.
#include "model/model.h"

#include <type_traits>
#include <utility>

#include "model/producer_state.h"
#include "model/send_loop.h"

namespace sidestep::model {

using namespace core;

struct Model::State {
  ProducerState producer;
};

namespace {

bool is_valid_time(std::int64_t t) { return 0 <= t && t < kEndOfTime; }

PublishInfo& info_of(ProducerState& producer, const std::string& topic) {
  return *producer.topics[topic].info;
}

Outcome perform(ProducerState& producer, const SetClock& event) {
  if (!is_valid_time(event.now)) return bad_event("now");
  producer.now = event.now;
  return Done{};
}

Outcome perform(ProducerState& producer, const SupplyEntropy& event) {
  producer.random_numbers.insert(producer.random_numbers.end(), event.random_numbers.begin(),
                                 event.random_numbers.end());
  if (event.shuffle) producer.shuffle = *event.shuffle;
  return Done{};
}

Outcome perform(ProducerState& producer, const SetCursor& event) {
  if (event.topic) {
    // [ST-13]
    info_of(producer, *event.topic).cursors[producer.rule->strict() ? 0 : event.slot] = event.value;
  } else if (!producer.rule->strict()) {
    producer.pick_counters[event.slot] = event.value;
  }
  return Done{};
}

Outcome perform(ProducerState& producer, const TurnSwitch& event) {
  producer.settings.latency_switch = event.on;
  return Done{};
}

Outcome perform(ProducerState& producer, const SetRoute& event) {
  if (event.for_send && event.slot < 0) return bad_event("slot");
  if (event.for_send) return route_for_send(producer, event);
  if (event.route.has_value() == event.failure.has_value()) return bad_event("route");
  if (event.failure) return Done{};
  return apply_route(producer, event.topic, *event.route, event.default_queue_nums);
}

Outcome perform(ProducerState& producer, const Validate& event) {
  if (const std::optional<Fault> fault = validate(producer, event)) return *fault;
  return Done{};
}

Outcome perform(ProducerState& producer, const Begin& event) { return begin_send(producer, event); }

Outcome perform(ProducerState& producer, const Select& event) {
  PublishInfo& info = info_of(producer, event.topic);
  if (!producer.rule->strict())
    return Chosen{select(producer, info, {event.slot, event.last, event.reset}).queue};
  const std::optional<StrictChoice> choice =
      select_strict(producer, info, event.tried, event.refused);
  if (!choice) return None{};
  use_choice(producer, info, *choice);
  return Chosen{choice->queue};
}

Outcome perform(ProducerState& producer, const Observe& event) {
  if (!event.broker)
    return event.slot < 0 ? Outcome{bad_event("slot")} : observe_attempt(producer, event);
  if (!is_valid_time(event.sent)) return bad_event("sent");
  if (!producer.rule->strict()) {
    record(producer, event);
    return Done{};
  }
  record_start(producer, *event.broker, event.sent);
  if (event.what != ObservationKind::handed_off)
    record_result(producer, *event.broker, result_of(event.what, event.code),
                  producer.since(event.sent));
  return Done{};
}

Outcome perform(ProducerState& producer, const Timer& event) { return send_timer(producer, event); }

Outcome perform(ProducerState& producer, const Detect& event) { return detect(producer, event); }

Outcome perform(ProducerState& producer, const Remove& event) {
  remove_item(producer, event.broker);
  return Done{};
}

Outcome perform(ProducerState& producer, const Pick&) {
  const std::optional<std::string> broker = pick(producer, 0);
  if (!broker) return None{};
  return Picked{*broker};
}

ItemState item_state_of(const ProducerState& producer, const FaultItem& item) {
  ItemState state;
  state.until = item.until;
  state.latency = item.latency;
  state.next_check = item.next_check;
  state.reachable = item.reachable;
  state.available = is_available(producer, item);
  return state;
}

Outcome perform(ProducerState& producer, const Inspect&) {
  Snapshot snapshot;
  for (const auto& [name, topic] : producer.topics) {
    snapshot.topics[name] = TopicState{topic.info->queues, topic.info->cursors};
  }
  if (producer.rule->strict()) snapshot.items = strict_item_states(producer);
  for (const FaultItem& item : producer.items)
    snapshot.items[item.broker] = item_state_of(producer, item);
  if (producer.pick_counters.contains(0)) snapshot.pick_cursor = producer.pick_counters.at(0);
  return snapshot;
}

/// Whether the configured latency table is well-formed (FT-18).
bool is_well_formed(const std::optional<LatencyTable>& latency_table) {
  if (!latency_table) return true;
  if (latency_table->latency.size() != latency_table->isolation.size()) return false;
  std::int64_t below = 0;
  for (std::size_t step = 0; step < latency_table->latency.size(); ++step) {
    if (latency_table->latency[step] < below || !is_valid_time(latency_table->latency[step]) ||
        !is_valid_time(latency_table->isolation[step]))
      return false;
    below = latency_table->latency[step];
  }
  return true;
}

/// Whether an event has a negative caller slot.
template <class E>
bool has_bad_slot(const E& event) {
  constexpr bool slot_may_be_unused = std::is_same_v<E, SetRoute> || std::is_same_v<E, Observe>;
  if constexpr (requires { event.slot; } && !slot_may_be_unused) return event.slot < 0;
  return false;
}

}  // namespace

Model::Model(const Rule& rule, Settings settings) : state_(std::make_unique<State>()) {
  state_->producer.rule = &rule;
  if (!rule.strict()) state_->producer.choices = rule.selection->choices;
  state_->producer.settings = std::move(settings);
}
Model::~Model() = default;
Model::Model(Model&&) noexcept = default;
Model& Model::operator=(Model&&) noexcept = default;

Outcome Model::step(const Event& event) {
  const Settings& settings = state_->producer.settings;
  const bool strict = state_->producer.rule->strict();
  if (!strict && !is_well_formed(settings.latency_table)) return bad_event("latency_table");
  // [ST-8]
  if (strict && (settings.tolerance < 1 || settings.tolerance > 1000000))
    return bad_event("tolerance");
  return std::visit(
      [&](const auto& alternative) -> Outcome {
        if (has_bad_slot(alternative)) return bad_event("slot");
        try {
          return perform(state_->producer, alternative);
        } catch (const JavaError& error) {
          return Fault{error.kind, "", std::nullopt};
        }
      },
      event);
}

}  // namespace sidestep::model
