// The fault table of `strict` (spec/strict/fault-table.md).
#include <algorithm>

#include "model/strict/codes.h"
#include "model/strict/model.h"

namespace sidestep::model::strict {

namespace {

constexpr std::int64_t kMaxSpan = 1000000;            // [ST-1]
constexpr std::int64_t kPenalty = 500;                // [ST-4]
constexpr std::int32_t kMaxMessageErrors = 8;         // [ST-4]
constexpr std::int64_t kBusyWindow = 10000;           // [ST-7]
constexpr std::int64_t kMaxIsolation = 30000;         // [ST-9]
constexpr std::int64_t kMaxAfterRefusal = 2000;       // [ST-9]
constexpr std::int64_t kDurationPerSelection = 1000;  // [ST-10]

std::int64_t silence(const Producer& producer, const FaultItem& item) {
  return item.silent_since ? std::min(producer.since(*item.silent_since), kMaxSpan) : 0;
}

bool is_failing_or_busy(const Producer& producer, const std::string& broker) {
  return is_failing(producer, broker) || item_of(producer, broker).last == Result::busy;
}

/// [ST-7]
bool is_steady(const Producer& producer, const std::string& broker) {
  const FaultItem item = item_of(producer, broker);
  if (item.last != Result::stored && item.last != Result::not_durable) return false;
  if (item.message_errors > 0 || was_busy(producer, broker)) return false;
  return silence(producer, item) <= 2 * item.latest + producer.settings.tolerance;
}

/// [ST-9]
std::int64_t duration_of_isolation(const Producer& producer, const std::string& broker,
                                   std::int64_t threshold) {
  const FaultItem item = item_of(producer, broker);
  const std::int64_t cost =
      current_cost(producer, broker) + (is_failing_or_busy(producer, broker) ? threshold : 0);
  const bool only_refused = item.last == Result::connect_refused && !item.silent_since;
  return std::clamp<std::int64_t>(cost * (cost - threshold) / threshold, 0,
                                  only_refused ? kMaxAfterRefusal : kMaxIsolation);
}

}  // namespace

// ---- What the producer remembers ----

FaultItem item_of(const Producer& producer, const std::string& broker) {
  return producer.items.contains(broker) ? producer.items.at(broker) : FaultItem{};
}

/// [ST-2]
Result result_of(AttemptOutcome what, std::int32_t code) {
  switch (what) {
    case AttemptOutcome::response: return code == kSuccess ? Result::stored : Result::not_durable;
    case AttemptOutcome::broker_error:
      if (code == kSystemError) return Result::system_error;
      if (code == kSystemBusy) return Result::busy;
      return code == kServiceNotAvailable ? Result::failed : Result::message_error;
    case AttemptOutcome::connect_refused: return Result::connect_refused;
    case AttemptOutcome::connect_timed_out:
    case AttemptOutcome::name_not_resolved:
    case AttemptOutcome::send_failed: return Result::unreachable;
    case AttemptOutcome::undecodable:
    case AttemptOutcome::closed_fresh: return Result::failed;
    case AttemptOutcome::timed_out:
    case AttemptOutcome::interrupted:
    case AttemptOutcome::cancelled: return Result::unanswered;
    default: return Result::neutral;
  }
}

/// [ST-3]
void record_start(Producer& producer, const std::string& broker, std::int64_t started) {
  FaultItem& item = producer.items[broker];
  item.attempted_at = std::max(item.attempted_at.value_or(started), started);
  item.selections = producer.selections;
  if (!item.silent_since) item.silent_since = started;
}

/// [ST-4]
void record_result(Producer& producer, const std::string& broker, Result result,
                   std::int64_t latency) {
  FaultItem& item = producer.items[broker];
  latency = std::min(latency, kMaxSpan);
  const std::int64_t ended_silence = silence(producer, item);
  // [ST-5]
  if (result == Result::unanswered && ended_silence < latency) return;
  item.silent_since.reset();
  if (result == Result::system_error &&
      (item.last == Result::system_error || is_failing(producer, broker))) {
    result = Result::failed;
  }
  if (result == Result::message_error) {
    item.message_errors = std::min(item.message_errors + 1, kMaxMessageErrors);
    if (item.message_errors == kMaxMessageErrors) result = Result::connect_refused;
  }
  const std::int64_t previous = item.latest;
  switch (result) {
    case Result::stored:
    case Result::not_durable:
      item.latest = latency + (result == Result::not_durable ? kPenalty : 0);
      item.cost = std::min(previous, item.latest);
      item.message_errors = 0;
      break;
    case Result::busy:
    case Result::failed:
    case Result::unreachable:
    case Result::connect_refused: item.cost = item.latest = latency + kPenalty; break;
    case Result::system_error: break;
    case Result::unanswered:
      item.cost = std::min(item.cost + ended_silence, kMaxSpan);
      item.latest = std::max(item.latest, item.cost);
      break;
    case Result::message_error:
    case Result::neutral: return;
  }
  item.last = result;
  if (result == Result::busy) item.busy_at = producer.now;
}

/// [ST-25]
void record_write(Producer& producer, const std::string& broker) {
  FaultItem& item = producer.items[broker];
  if (item.last != Result::connect_refused && item.last != Result::unreachable) return;
  if (item.attempted_at && producer.since(*item.attempted_at) < kMaxIsolation) return;
  item.last.reset();
  item.latest = item.cost = 0;
}

// ---- Isolation ----

bool is_failing(const Producer& producer, const std::string& broker) {
  const std::optional<Result> last = item_of(producer, broker).last;
  return last == Result::failed || last == Result::connect_refused || last == Result::unreachable;
}

bool was_busy(const Producer& producer, const std::string& broker) {
  const std::optional<std::int64_t> busy_at = item_of(producer, broker).busy_at;
  return busy_at && producer.since(*busy_at) < kBusyWindow;
}

std::int64_t current_cost(const Producer& producer, const std::string& broker) {
  const FaultItem item = item_of(producer, broker);
  return std::max(item.cost, silence(producer, item));
}

std::int64_t expected_cost(const Producer& producer, const std::string& broker) {
  const FaultItem item = item_of(producer, broker);
  return std::max(item.latest, silence(producer, item));
}

/// [ST-7]
std::optional<std::int64_t> threshold_of(const Producer& producer,
                                         const std::vector<std::string>& brokers) {
  const bool one_is_steady = std::ranges::any_of(
      brokers, [&](const std::string& broker) { return is_steady(producer, broker); });
  std::vector<std::int64_t> costs;
  for (const std::string& broker : brokers) {
    if (is_failing_or_busy(producer, broker) || item_of(producer, broker).message_errors > 0)
      continue;
    if (!was_busy(producer, broker))
      costs.push_back(expected_cost(producer, broker));
    else if (!one_is_steady)
      costs.push_back(std::max(expected_cost(producer, broker), kPenalty));
  }
  if (costs.empty()) return std::nullopt;
  return 2 * *std::min_element(costs.begin(), costs.end()) + producer.settings.tolerance;
}

/// [ST-10]
bool is_isolated(const Producer& producer, const std::string& broker,
                 std::optional<std::int64_t> threshold) {
  if (!threshold) return false;
  const FaultItem item = item_of(producer, broker);
  const std::int64_t duration = duration_of_isolation(producer, broker, *threshold);
  const bool by_time = item.attempted_at && producer.since(*item.attempted_at) < duration;
  const bool by_selections =
      producer.selections - item.selections < duration / kDurationPerSelection;
  return by_time || by_selections;
}

}  // namespace sidestep::model::strict
