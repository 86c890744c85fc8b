// The state of the model, and the functions that change it, grouped by file. Brokers have names here, not numbers.
#pragma once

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
#include "core/revision.h"
#include "model/send_loop.h"

namespace sidestep::model {

/// An error that Java code throws. Either the selection catches it (SE-7), or it becomes the outcome.
struct JavaError {
  core::FaultKind kind;
};

/// The publish info of a topic. Some Java releases overwrite entries of `queues` (SE-12). In Java, a send keeps using the publish info of
/// its first selection (SL-19).
struct PublishInfo {
  std::vector<core::QueueName> queues;
  bool order = false;
  std::optional<std::vector<core::QueueData>> queue_datas;  ///< the queue data, in the order after the conversion; nullopt: none
  std::map<std::int32_t, std::int32_t> cursors;             ///< by caller slot: the position, in Java the value of the counter
  std::map<core::QueueName, std::string> owners;            ///< `strict`, static topics: the broker that has the queue [QL-16]
};

struct TopicEntry {
  std::optional<core::RouteData> route;  ///< the latest route that was accepted
  bool published = false;                ///< whether a route was ever installed
  std::shared_ptr<PublishInfo> info = std::make_shared<PublishInfo>();
};

/// The fault item of one broker.
struct FaultItem {
  std::string broker;
  std::optional<std::int64_t> until;  ///< nullopt: never isolated
  std::optional<std::int64_t> blamed_at;
  std::int64_t latency = 0;
  std::int64_t next_check = 0;
  bool reachable = true;
  bool probing = false;
  std::optional<std::int64_t> busy_at;  ///< `strict`: the last answer "system busy" [SE-36]
  bool unanswered = false;              ///< `strict`: the latest failure of a message was a missing or invalid answer [FT-19]
};

/// The end of time: every moment is earlier.
inline constexpr std::int64_t kEndOfTime = std::int64_t{1} << 61;

struct World {
  const core::Revision* revision = nullptr;
  core::SelectionChoices choices;  ///< the choices of a Java revision
  core::Settings settings;
  std::int64_t now = 0;
  std::deque<std::int32_t> draws;
  std::vector<std::string> shuffle;
  std::map<std::string, TopicEntry> topics;
  std::vector<FaultItem> items;                        ///< the fault table, oldest item first
  std::size_t max_items = 0;                           ///< the largest number of items so far
  std::map<std::int32_t, std::int32_t> pick_counters;  ///< by caller slot
  std::map<std::int32_t, Send> sends;                  ///< by caller slot; a send that has ended is removed
  std::vector<std::string_view> branches;              ///< the branches that the current step took

  /// The next draw, or 0 if none is left.
  std::int32_t draw();
  /// Records a branch in `branches`.
  void record_branch(std::string_view branch) { branches.push_back(branch); }
};

// ---- index.cpp ----
/// Steps the counter of a caller slot and returns its index.
std::int32_t next_index(World& world, std::map<std::int32_t, std::int32_t>& counters, std::int32_t slot);
/// Gives the counter of a caller slot a new random value.
void reset_index(World& world, PublishInfo& info, std::int32_t slot);
/// The position that an index means in a list of `size` queues. Throws JavaError: arithmetic if the list is empty, index if the position is
/// negative.
std::size_t position_of(World& world, std::int32_t index, std::size_t size);
/// The non-negative remainder.
std::int64_t mod(std::int64_t value, std::int64_t size);

// ---- route.cpp ----
/// Installs a route. If the route data are bad, returns the fault.
core::Outcome apply_route(World& world, const std::string& topic, core::RouteData route, std::optional<std::int32_t> default_queue_nums);
// ---- static_topic.cpp ----
/// The broker that has a queue. A queue of a static topic names another broker [QL-16].
std::string owner_of(const PublishInfo& info, const core::QueueName& queue);
/// The same for a queue of a topic. A topic without publish info has no owners.
std::string owner_of(const World& world, const std::string& topic, const core::QueueName& queue);

// ---- fault_table.cpp ----
FaultItem* find_item(World& world, const std::string& broker);
/// The fault item of the broker. Creates it if there is none.
FaultItem& item_of(World& world, const std::string& broker);
void remove_item(World& world, const std::string& broker);
bool is_available(const World& world, const FaultItem& item);
bool is_available(World& world, const std::string& broker);
bool is_reachable(World& world, const std::string& broker);
/// Java's updateFaultItem. The latency is in ms. Does nothing while the latency switch is off.
void update_item(World& world, const std::string& broker, std::int64_t latency, bool isolation, bool reachable);
/// The fault items in the order of Java's hash table.
std::vector<FaultItem> items_in_table_order(const World& world);
/// Java's pickOneAtLeast. Returns nullopt if there is no broker to pick. Throws JavaError index if the index is negative.
std::optional<std::string> pick(World& world, std::int32_t slot);
/// The ladder in use. Its last number is the isolation after an error in `strict`.
core::Ladder ladder_of(const World& world);
/// The isolation in ms that a latency earns.
std::int64_t duration_for(const core::Ladder& ladder, std::int64_t latency);

// ---- observation.cpp ----
/// `strict`: changes the fault item if the attempt that starts at the broker is a trial [FT-28].
void note_attempt(World& world, const std::string& broker, core::Mode mode, std::int64_t limit);
/// `strict`: applies an observation to the fault item of its broker.
void observe(World& world, const core::Observe& seen);

// ---- detector.cpp ----
core::Detected detect(World& world, const core::Detect& round);
/// `strict`: the probe of `broker` ended.
void end_probe(World& world, const std::string& broker);

// ---- selection.cpp ----
/// The arguments of a selection. Java reads `last` and `reset`. `strict` reads `refused`, and `tried`: the brokers of the attempts, in
/// order.
struct SelectionRequest {
  std::int32_t slot = 0;
  std::optional<std::string> last;
  bool reset = false;
  std::vector<std::string> tried;
  std::vector<std::string> refused;
};
/// The result of a selection.
struct Selected {
  core::QueueName queue;
  std::optional<std::size_t> element;  ///< the position of `queue` in the list; nullopt: it is not in the list
};
/// Selects a queue. Returns nullopt if there is no candidate. Throws JavaError.
std::optional<Selected> select(World& world, PublishInfo& info, const SelectionRequest& request);

// ---- selection_strict.cpp ----
std::optional<Selected> select_strict(World& world, PublishInfo& info, const SelectionRequest& request);

// ---- validation.cpp ----
/// Returns nullopt if the message is valid.
std::optional<core::Fault> validate(const World& world, const core::Validate& message);
/// The template topic: its route is used for an unknown topic.
std::string template_topic(const World& world);

/// The outcome of an event that is not possible; `part` is the member that is wrong.
inline core::Fault bad_event(const std::string& part) { return {core::FaultKind::bad_event, part, std::nullopt}; }

}  // namespace sidestep::model
