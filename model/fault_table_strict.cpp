// The fault table of `strict` (spec/strict/fault-table.md).
#include <algorithm>

#include "model/codes.h"
#include "model/names.h"
#include "model/world.h"

namespace sidestep::model {

using core::ObservationKind;

namespace {

constexpr std::int64_t kLongestSpan = 1000000;        // [ST-1]
constexpr std::int64_t kPenalty = 500;                // [ST-4]
constexpr std::int32_t kDeclinesOfRefusal = 8;        // [ST-4]
constexpr std::int64_t kBusyWindow = 10000;           // [ST-7]
constexpr std::int64_t kLongestIsolation = 30000;     // [ST-9]
constexpr std::int64_t kLongestAfterRefusal = 2000;   // [ST-9]
constexpr std::int64_t kDurationPerSelection = 1000;  // [ST-10]

std::int64_t silence(const World& world, const StrictItem& item) {
  return item.silent_since ? std::min(world.since(*item.silent_since), kLongestSpan) : 0;
}

bool is_failing_or_busy(const World& world, const std::string& broker) {
  return is_failing(world, broker) || strict_item(world, broker).last == Result::busy;
}

/// [ST-7]
bool is_steady(const World& world, const std::string& broker) {
  const StrictItem item = strict_item(world, broker);
  if (item.last != Result::stored && item.last != Result::unsafe) return false;
  if (item.declines > 0 || was_busy(world, broker)) return false;
  return silence(world, item) <= 2 * item.latest + world.settings.tolerance;
}

/// [ST-9]
std::int64_t duration_of_isolation(const World& world, const std::string& broker,
                                   std::int64_t threshold) {
  const StrictItem item = strict_item(world, broker);
  const std::int64_t cost =
      current_cost(world, broker) + (is_failing_or_busy(world, broker) ? threshold : 0);
  const bool only_refused = item.last == Result::refused && !item.silent_since;
  return std::clamp<std::int64_t>(cost * (cost - threshold) / threshold, 0,
                                  only_refused ? kLongestAfterRefusal : kLongestIsolation);
}

}  // namespace

// ---- What the producer remembers ----

StrictItem strict_item(const World& world, const std::string& broker) {
  return world.strict_items.contains(broker) ? world.strict_items.at(broker) : StrictItem{};
}

/// [ST-2]
Result result_of(ObservationKind what, std::int32_t code) {
  switch (what) {
    case ObservationKind::answer: return code == kSuccess ? Result::stored : Result::unsafe;
    case ObservationKind::broker_error:
      if (code == kSystemError) return Result::rejected;
      if (code == kSystemBusy) return Result::busy;
      return code == kServiceNotAvailable ? Result::failed : Result::declined;
    case ObservationKind::connect_refused: return Result::refused;
    case ObservationKind::connect_timed_out:
    case ObservationKind::name_not_resolved:
    case ObservationKind::send_failed: return Result::unreached;
    case ObservationKind::undecodable:
    case ObservationKind::closed_fresh: return Result::failed;
    case ObservationKind::silent:
    case ObservationKind::interrupted:
    case ObservationKind::cancelled: return Result::unanswered;
    default: return Result::neutral;
  }
}

/// [ST-3]
void record_start(World& world, const std::string& broker, std::int64_t started) {
  StrictItem& item = world.strict_items[broker];
  item.attempted_at = std::max(item.attempted_at.value_or(started), started);
  item.selections = world.selections;
  if (!item.silent_since) item.silent_since = started;
}

/// [ST-4]
void record_result(World& world, const std::string& broker, Result result, std::int64_t latency) {
  StrictItem& item = world.strict_items[broker];
  latency = std::min(latency, kLongestSpan);
  const std::int64_t ended_silence = silence(world, item);
  // [ST-5]
  if (result == Result::unanswered && ended_silence < latency) return;
  item.silent_since.reset();
  if (result == Result::rejected && (item.last == Result::rejected || is_failing(world, broker))) {
    result = Result::failed;
  }
  if (result == Result::declined) {
    item.declines = std::min(item.declines + 1, kDeclinesOfRefusal);
    if (item.declines == kDeclinesOfRefusal) result = Result::refused;
  }
  const std::int64_t previous = item.latest;
  switch (result) {
    case Result::stored:
    case Result::unsafe:
      item.latest = latency + (result == Result::unsafe ? kPenalty : 0);
      item.cost = std::min(previous, item.latest);
      item.declines = 0;
      break;
    case Result::busy:
    case Result::failed:
    case Result::unreached:
    case Result::refused: item.cost = item.latest = latency + kPenalty; break;
    case Result::rejected: break;
    case Result::unanswered:
      item.latest = std::max(item.latest, ended_silence);
      item.cost = std::max(item.cost, ended_silence);
      break;
    case Result::declined:
    case Result::neutral: return;
  }
  item.last = result;
  if (result == Result::busy) item.busy_at = world.now;
}

/// [ST-25]
void record_hand_over(World& world, const std::string& broker) {
  StrictItem& item = world.strict_items[broker];
  if (item.last != Result::refused && item.last != Result::unreached) return;
  if (item.attempted_at && world.since(*item.attempted_at) < kLongestIsolation) return;
  item.last.reset();
  item.latest = item.cost = 0;
}

// ---- Isolation ----

bool is_failing(const World& world, const std::string& broker) {
  const std::optional<Result> last = strict_item(world, broker).last;
  return last == Result::failed || last == Result::refused || last == Result::unreached;
}

bool was_busy(const World& world, const std::string& broker) {
  const std::optional<std::int64_t> busy_at = strict_item(world, broker).busy_at;
  return busy_at && world.since(*busy_at) < kBusyWindow;
}

std::int64_t current_cost(const World& world, const std::string& broker) {
  const StrictItem item = strict_item(world, broker);
  return std::max(item.cost, silence(world, item));
}

std::int64_t expected_cost(const World& world, const std::string& broker) {
  const StrictItem item = strict_item(world, broker);
  return std::max(item.latest, silence(world, item));
}

/// [ST-7]
std::optional<std::int64_t> threshold_of(const World& world,
                                         const std::vector<std::string>& brokers) {
  const bool one_is_steady = std::ranges::any_of(
      brokers, [&](const std::string& broker) { return is_steady(world, broker); });
  std::vector<std::int64_t> costs;
  for (const std::string& broker : brokers) {
    if (is_failing_or_busy(world, broker) || strict_item(world, broker).declines > 0) continue;
    if (!was_busy(world, broker))
      costs.push_back(expected_cost(world, broker));
    else if (!one_is_steady)
      costs.push_back(std::max(expected_cost(world, broker), kPenalty));
  }
  if (costs.empty()) return std::nullopt;
  return 2 * *std::min_element(costs.begin(), costs.end()) + world.settings.tolerance;
}

/// [ST-10]
bool is_isolated(World& world, const std::string& broker, std::optional<std::int64_t> threshold) {
  if (!threshold) return false;
  const StrictItem item = strict_item(world, broker);
  const std::int64_t duration = duration_of_isolation(world, broker, *threshold);
  const bool by_time = item.attempted_at && world.since(*item.attempted_at) < duration;
  const bool by_selections = world.selections - item.selections < duration / kDurationPerSelection;
  return by_time || by_selections;
}

std::map<std::string, core::ItemState> strict_item_states(World& world) {
  std::map<std::string, core::ItemState> states;
  for (const auto& [broker, item] : world.strict_items) {
    if (!item.last && !item.silent_since) continue;
    states[broker].latency = current_cost(world, broker);
    states[broker].reachable = !is_failing(world, broker);
  }
  for (const auto& [name, topic] : world.topics) {
    const std::vector<std::string> brokers = brokers_in(*topic.info);
    const std::optional<std::int64_t> threshold = threshold_of(world, brokers);
    for (auto& [broker, state] : states) {
      if (contains(brokers, broker) && is_isolated(world, broker, threshold))
        state.available = false;
    }
  }
  return states;
}

}  // namespace sidestep::model
