// The metrics and the log records of the servers [PR-111]. Any thread may call add_to(); all
// other calls belong to the producer's thread.
#pragma once

#include <atomic>
#include <mutex>

#include "producer/monitor/health_tracker.h"
#include "producer/routes/brokers.h"

namespace sidestep::producer {

class ServerMonitor {
 public:
  class Entry {
   public:
    /// Call it once for each ServerMonitor::on_attempt_start(). See HealthTracker for `remark`.
    void on_attempt_end(const AttemptRecord& attempt, std::string_view remark, Millis now);

   private:
    friend class ServerMonitor;
    HealthTracker tracker_;
    std::optional<Address> master_;  ///< its latest known address
    Millis used_at_ = 0;             ///< when it was last in a route, or had an attempt
    // Other threads read the rest.
    std::array<std::atomic<std::uint64_t>, kAttemptStatuses> attempts_{};
    std::atomic<std::uint64_t> hedges_ = 0, in_flight_ = 0;
    std::atomic<BrokerHealth> health_ = BrokerHealth::healthy;
    std::atomic<bool> isolated_ = false;
  };

  /// Returns the broker's entry, which exists at least until the attempt ends.
  Entry& on_attempt_start(const std::string& broker, bool is_hedge, Millis now);
  /// Call it once a second. Logs changes of state, and forgets brokers that are long gone.
  void update(const Brokers& brokers, const std::set<std::string>& isolated, const Log& log,
              Millis now);
  void set_name_servers_unreachable(bool unreachable) { name_servers_unreachable_ = unreachable; }
  void add_to(Counters& counters) const;

 private:
  Entry& entry_of(const std::string& broker);

  /// Guards the structure of the map. Its only writer, the producer's thread, reads it unlocked.
  mutable std::mutex mutex_;
  std::map<std::string, Entry> entries_;
  std::atomic<bool> name_servers_unreachable_ = false;
};

}  // namespace sidestep::producer
