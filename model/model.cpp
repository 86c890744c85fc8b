// The executable model: one function for each event.
#include "model/model.h"

#include <type_traits>
#include <utility>

#include "model/send_loop.h"
#include "model/world.h"

namespace sidestep::model {

using namespace core;

struct Model::State {
  World world;
};

namespace {

bool is_valid_time(std::int64_t t) { return 0 <= t && t < kEndOfTime; }

PublishInfo& info_of(World& world, const std::string& topic) { return *world.topics[topic].info; }

Outcome perform(World& world, const SetClock& event) {
  if (!is_valid_time(event.now)) return bad_event("now");
  world.now = event.now;
  return Done{};
}

Outcome perform(World& world, const SupplyEntropy& event) {
  world.draws.insert(world.draws.end(), event.draws.begin(), event.draws.end());
  if (event.shuffle) world.shuffle = *event.shuffle;
  return Done{};
}

Outcome perform(World& world, const SetCursor& event) {
  if (event.topic) {
    info_of(world, *event.topic).cursors[world.revision->strict() ? 0 : event.slot] = event.value;  // [ST-13]
  } else if (!world.revision->strict()) {
    world.pick_counters[event.slot] = event.value;
  }
  return Done{};
}

Outcome perform(World& world, const TurnSwitch& event) {
  world.settings.latency_switch = event.on;
  return Done{};
}

Outcome perform(World& world, const SetRoute& event) {
  if (event.for_send && event.slot < 0) return bad_event("slot");
  if (event.for_send) return route_for_send(world, event);
  if (event.route.has_value() == event.failure.has_value()) return bad_event("route");
  if (event.failure) return Done{};
  return apply_route(world, event.topic, *event.route, event.default_queue_nums);
}

Outcome perform(World& world, const Validate& event) {
  if (const std::optional<Fault> fault = validate(world, event)) return *fault;
  return Done{};
}

Outcome perform(World& world, const Begin& event) { return begin_send(world, event); }

Outcome perform(World& world, const Select& event) {
  PublishInfo& info = info_of(world, event.topic);
  if (!world.revision->strict()) return Chosen{select(world, info, {event.slot, event.last, event.reset}).queue};
  const std::optional<StrictChoice> choice = select_strict(world, info, event.tried, event.refused);
  if (!choice) return None{};
  use_choice(world, info, *choice);
  return Chosen{choice->queue};
}

Outcome perform(World& world, const Observe& event) {
  if (!event.broker) return event.slot < 0 ? Outcome{bad_event("slot")} : observe_attempt(world, event);
  if (!is_valid_time(event.sent)) return bad_event("sent");
  if (!world.revision->strict()) {
    book(world, event);
    return Done{};
  }
  record_start(world, *event.broker, event.sent);
  if (event.what != What::handed_off) record_result(world, *event.broker, result_of(event.what, event.code), world.since(event.sent));
  return Done{};
}

Outcome perform(World& world, const Timer& event) { return send_timer(world, event); }

Outcome perform(World& world, const Detect& event) { return detect(world, event); }

Outcome perform(World& world, const Remove& event) {
  remove_item(world, event.broker);
  return Done{};
}

Outcome perform(World& world, const Pick&) {
  const std::optional<std::string> broker = pick(world, 0);
  if (!broker) return None{};
  return Picked{*broker};
}

ItemState item_state_of(const World& world, const FaultItem& item) {
  ItemState state;
  state.until = item.until;
  state.latency = item.latency;
  state.next_check = item.next_check;
  state.reachable = item.reachable;
  state.available = is_available(world, item);
  return state;
}

Outcome perform(World& world, const Inspect&) {
  Snapshot snapshot;
  for (const auto& [name, topic] : world.topics) {
    snapshot.topics[name] = TopicState{topic.info->queues, topic.info->cursors};
  }
  if (world.revision->strict()) snapshot.items = strict_item_states(world);
  for (const FaultItem& item : world.items) snapshot.items[item.broker] = item_state_of(world, item);
  if (world.pick_counters.contains(0)) snapshot.pick_cursor = world.pick_counters.at(0);
  return snapshot;
}

/// Whether the configured ladder is well-formed (FT-18).
bool is_well_formed(const std::optional<Ladder>& ladder) {
  if (!ladder) return true;
  if (ladder->latency.size() != ladder->isolation.size()) return false;
  std::int64_t below = 0;
  for (std::size_t step = 0; step < ladder->latency.size(); ++step) {
    if (ladder->latency[step] < below || !is_valid_time(ladder->latency[step]) || !is_valid_time(ladder->isolation[step])) return false;
    below = ladder->latency[step];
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

Model::Model(const Revision& revision, Settings settings) : state_(std::make_unique<State>()) {
  state_->world.revision = &revision;
  if (!revision.strict()) state_->world.choices = revision.selection->choices;
  state_->world.settings = std::move(settings);
}
Model::~Model() = default;
Model::Model(Model&&) noexcept = default;
Model& Model::operator=(Model&&) noexcept = default;

const std::vector<std::string_view>& Model::branches() const { return state_->world.branches; }

Outcome Model::step(const Event& event) {
  state_->world.branches.clear();
  const Settings& settings = state_->world.settings;
  const bool strict = state_->world.revision->strict();
  if (!strict && !is_well_formed(settings.ladder)) return bad_event("ladder");
  if (strict && (settings.tolerance < 1 || settings.tolerance > 1000000)) return bad_event("tolerance");  // [ST-8]
  return std::visit(
      [&](const auto& alternative) -> Outcome {
        if (has_bad_slot(alternative)) return bad_event("slot");
        try {
          return perform(state_->world, alternative);
        } catch (const JavaError& error) {
          return Fault{error.kind, "", std::nullopt};
        }
      },
      event);
}

}  // namespace sidestep::model
