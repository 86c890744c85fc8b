// A part of the send queue: the jobs that wait for one destination, and its requests in flight.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "job.h"
#include "sidestep/client/settings.h"

namespace sidestep::client {

enum class LaneKind : std::uint8_t {
  unrouted,  ///< all waiting jobs of a topic without a usable route; it sends nothing
  direct,    ///< blocking and oneway sends, unless they are `ordered`
  singles,   ///< to any broker, one job per request
  batches,   ///< to any broker, with `linger`
  broker,    ///< to chosen queues of one broker, without `linger`
  ordered,   ///< to one chosen queue, with `linger`; one request at a time [PR-63]
};

/// The lanes of a topic sort together, and `unrouted` is the first.
struct LaneId {
  std::string_view topic;
  LaneKind kind = LaneKind::unrouted;
  std::string_view broker{};  ///< for `broker` and `ordered`
  std::int32_t queue_id = 0;  ///< for `ordered`
  auto operator<=>(const LaneId&) const = default;
};

class Lane : public Scheduled {
 public:
  /// `settings` must outlive the lane.
  Lane(const Settings& settings, const LaneId& id);

  /// The result refers to this object.
  LaneId id() const { return {topic, kind, queue.broker_name, queue.queue_id}; }
  bool is_unused() const { return waiting_.empty() && requests_.empty() && !awaits_query; }

  // ---- The waiting jobs ----

  const Jobs& waiting() const { return waiting_; }
  bool has_waiting() const { return !waiting_.empty(); }
  /// The waiting job that was called first.
  Job& first() const;
  /// A job that waits again or changes lanes finds its place in call order.
  void insert(JobPtr job);
  /// The job must wait in this lane.
  JobPtr take(Job& job);
  /// [PR-63] Until then, the jobs wait for a fuller batch.
  Time lingers_until() const { return has_full_batch() ? Time::min() : lingers_until_; }

  // ---- The window ----

  /// [PR-55] Whether another request may start. The window keeps a burst in the producer. In a
  /// socket or in a broker's queue, its wait would cause busy responses, hedges and duplicates.
  bool has_room() const;
  IntrusiveList<InFlightRequest>& requests() { return requests_; }
  /// Makes a request of the first job, and of as many of the next ones as fit. Needs room.
  std::unique_ptr<InFlightRequest> start_request(Time now);
  void end_request(InFlightRequest& request, bool is_confirmed, Time now);

  /// [PR-55] Requests that cannot hedge would collect at a hung broker until they have the whole
  /// window. So if confirmations stall, those that a later request has overtaken stop counting.
  /// Slow brokers cause no stall, and if all hang, nothing is overtaken. Call it while the window
  /// is full. Returns when to call it again.
  Time discount_overtaken(Time now);

  const std::string topic;
  const LaneKind kind;
  const MessageQueue queue;   ///< as much of it as LaneId has
  bool awaits_query = false;  ///< for `unrouted`: a route query is in progress

 private:
  bool has_full_batch() const;

  const Settings& settings_;

  Jobs waiting_;
  std::size_t waiting_bytes_ = 0;  ///< as in a batch
  Time lingers_until_{};           ///< the earliest of any job since the lane was empty

  IntrusiveList<InFlightRequest> requests_;
  std::size_t sends_ = 0;             ///< of all requests
  std::size_t request_bytes_ = 0;     ///< of all requests
  std::uint64_t last_confirmed_ = 0;  ///< the highest job number that leads a confirmed request
  Time stalls_at_ = Time::max();      ///< unless another request is confirmed by then
};

}  // namespace sidestep::client
