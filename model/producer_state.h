// The state of the model, and the functions that change it, grouped by file. Brokers have names
// here, not numbers.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "core/event.h"
#include "core/rule.h"
#include "model/send_loop.h"

namespace sidestep::model {

/// An error that Java code throws. Either the selection catches it (SE-7), or it becomes the
/// outcome.
struct JavaError {
  core::FaultKind kind;
};

/// The publish info of a topic. Some Java releases overwrite entries of `queues` (SE-12). In Java,
/// a send keeps using the publish info of its first selection (SL-19).
struct PublishInfo {
  std::vector<core::QueueName> queues;
  bool order = false;
  /// the queue data, in the order after the conversion; nullopt: none
  std::optional<std::vector<core::QueueData>> queue_datas;
  /// by caller slot: the position, in Java the value of the counter
  std::map<std::int32_t, std::int32_t> cursors;
  /// `strict`, static topics: the broker that has the queue [QL-16]
  std::map<core::QueueName, std::string> owners;
};

struct TopicEntry {
  std::optional<core::RouteData> route;  ///< the latest route that was accepted
  bool published = false;                ///< whether a route was ever installed
  std::shared_ptr<PublishInfo> info = std::make_shared<PublishInfo>();
};

/// Java: the fault item of one broker.
struct FaultItem {
  std::string broker;
  std::optional<std::int64_t> until;  ///< nullopt: never isolated
  std::int64_t latency = 0;
  std::int64_t next_check = 0;
  bool reachable = true;
};

/// `strict`: the result of an attempt [ST-2].
enum class Result {
  stored,
  unsafe,
  rejected,
  busy,
  refused,
  unreached,
  failed,
  unanswered,
  declined,
  neutral
};

/// `strict`: the fault item of one broker [ST-1].
struct StrictItem {
  std::optional<Result> last;
  std::int32_t declines = 0;
  std::int64_t latest = 0;
  std::int64_t cost = 0;
  std::optional<std::int64_t> attempted_at;
  std::int64_t selections = 0;
  std::optional<std::int64_t> silent_since;
  std::optional<std::int64_t> busy_at;
};

/// The end of time: every moment is earlier.
inline constexpr std::int64_t kEndOfTime = std::int64_t{1} << 61;

struct ProducerState {
  const core::Rule* rule = nullptr;
  core::SelectionChoices choices;  ///< the choices of a Java release
  core::Settings settings;
  std::int64_t now = 0;
  std::deque<std::int32_t> random_numbers;
  std::vector<std::string> shuffle;
  std::map<std::string, TopicEntry> topics;
  std::vector<FaultItem> items;                    ///< Java: the fault table, oldest item first
  std::size_t max_items = 0;                       ///< Java: the largest number of items so far
  std::map<std::string, StrictItem> strict_items;  ///< `strict`: the fault table, by broker
  std::int64_t selections = 0;  ///< `strict`: how many selections were used [ST-15]
  std::int64_t usual_wait = 0;  ///< `strict` [ST-36]
  std::map<std::int32_t, std::int32_t> pick_counters;  ///< by caller slot
  std::map<std::int32_t, Send> sends;  ///< by caller slot; a send that has ended is removed

  /// The time in ms since a moment. It is 0 if the clock was set back meanwhile [ST-1].
  std::int64_t since(std::int64_t moment) const { return std::max<std::int64_t>(0, now - moment); }
  /// The next random number, or 0 if none is left.
  std::int32_t random_number();
};

// ---- index.cpp ----
/// Steps the counter of a caller slot and returns its index.
std::int32_t next_index(ProducerState& producer, std::map<std::int32_t, std::int32_t>& counters,
                        std::int32_t slot);
/// Gives the counter of a caller slot a new random value.
void reset_index(ProducerState& producer, PublishInfo& info, std::int32_t slot);
/// The position that an index means in a list of `size` queues. Throws JavaError: arithmetic if the
/// list is empty, index if the position is negative.
std::size_t position_of(ProducerState& producer, std::int32_t index, std::size_t size);
/// The non-negative remainder.
std::int64_t mod(std::int64_t value, std::int64_t size);

// ---- route.cpp ----
/// Installs a route. If the route data are bad, returns the fault.
core::Outcome apply_route(ProducerState& producer, const std::string& topic, core::RouteData route,
                          std::optional<std::int32_t> default_queue_nums);
// ---- static_topic.cpp ----
/// The broker that has a queue. A queue of a static topic names another broker [QL-16].
std::string owner_of(const PublishInfo& info, const core::QueueName& queue);
/// The same for a queue of a topic. A topic without publish info has no owners.
std::string owner_of(const ProducerState& producer, const std::string& topic,
                     const core::QueueName& queue);

// ---- fault_table.cpp ----
void remove_item(ProducerState& producer, const std::string& broker);
bool is_available(const ProducerState& producer, const FaultItem& item);
bool is_available(ProducerState& producer, const std::string& broker);
bool is_reachable(ProducerState& producer, const std::string& broker);
/// Java's updateFaultItem. The latency is in ms. Does nothing while the latency switch is off.
void update_item(ProducerState& producer, const std::string& broker, std::int64_t latency,
                 bool isolation, bool reachable);
/// The fault items in the order of Java's hash table.
std::vector<FaultItem> items_in_table_order(const ProducerState& producer);
/// Java's pickOneAtLeast. Returns nullopt if there is no broker to pick. Throws JavaError index if
/// the index is negative.
std::optional<std::string> pick(ProducerState& producer, std::int32_t slot);

// ---- fault_table_strict.cpp ----
/// The fault item of the broker, or a new one.
StrictItem strict_item(const ProducerState& producer, const std::string& broker);
Result result_of(core::ObservationKind what, std::int32_t code);
void record_start(ProducerState& producer, const std::string& broker, std::int64_t started);
void record_result(ProducerState& producer, const std::string& broker, Result result,
                   std::int64_t latency);
void record_hand_over(ProducerState& producer, const std::string& broker);
bool is_failing(const ProducerState& producer, const std::string& broker);
bool was_busy(const ProducerState& producer, const std::string& broker);
std::int64_t current_cost(const ProducerState& producer, const std::string& broker);
std::int64_t expected_cost(const ProducerState& producer, const std::string& broker);
/// The threshold of a topic with these brokers; nullopt if all of them are failing.
std::optional<std::int64_t> threshold_of(const ProducerState& producer,
                                         const std::vector<std::string>& brokers);
bool is_isolated(ProducerState& producer, const std::string& broker,
                 std::optional<std::int64_t> threshold);
/// The fault items as a snapshot shows them.
std::map<std::string, core::ItemState> strict_item_states(ProducerState& producer);

// ---- detector.cpp ----
core::Detected detect(ProducerState& producer, const core::Detect& round);

// ---- selection.cpp ----
/// The arguments of a selection in Java.
struct SelectionRequest {
  std::int32_t slot = 0;
  std::optional<std::string> last;
  bool reset = false;
};
/// The result of a selection.
struct Selected {
  core::QueueName queue;
  /// the position of `queue` in the list; nullopt: it is not in the list
  std::optional<std::size_t> element;
};
/// Selects a queue as Java does. Throws JavaError.
Selected select(ProducerState& producer, PublishInfo& info, const SelectionRequest& request);

// ---- selection_strict.cpp ----
/// The brokers of the list, in the order in which they first occur.
std::vector<std::string> brokers_in(const PublishInfo& info);
/// The number of the last attempt at the broker; 0: none. `tried`: the brokers of the attempts, in
/// order.
std::size_t last_attempt_at(const std::vector<std::string>& tried, const std::string& broker);
struct StrictChoice {
  core::QueueName queue;
  std::string broker;           ///< the owner of the queue
  std::int32_t next_place = 0;  ///< the place after the queue in the turn
};
/// Chooses a queue, but does not use it yet. Returns nullopt if there is no candidate.
std::optional<StrictChoice> select_strict(ProducerState& producer, PublishInfo& info,
                                          const std::vector<std::string>& tried,
                                          const std::vector<std::string>& no_candidates);
void use_choice(ProducerState& producer, PublishInfo& info, const StrictChoice& choice);

// ---- validation.cpp ----
/// Returns nullopt if the message is valid.
std::optional<core::Fault> validate(const ProducerState& producer, const core::Validate& message);
/// The template topic: its route is used for an unknown topic.
std::string template_topic(const ProducerState& producer);

/// The outcome of an event that is not possible; `part` is the member that is wrong.
inline core::Fault bad_event(const std::string& part) {
  return {core::FaultKind::bad_event, part, std::nullopt};
}

}  // namespace sidestep::model
