// Private to producer.h.
#pragma once

#include <atomic>
#include <cstdint>
#include <functional>
#include <map>
#include <mutex>
#include <utility>
#include <vector>

namespace sidestep::net {

/// [PR-41] Counts the sends that have not ended, and reports when all sends that began before a flush have ended.
class InFlight {
 public:
  /// A send has begun. Returns its generation, which end() needs.
  std::uint64_t begin() {
    const std::lock_guard lock(mutex_);
    ++counts_[generation_];
    ++count_;
    return generation_;
  }
  /// The send has an outcome, which its caller gets now.
  void mark_completed() { --count_; }
  /// The caller has the outcome.
  void end(std::uint64_t generation) {
    std::vector<std::function<void()>> ready;
    {
      const std::lock_guard lock(mutex_);
      const auto found = counts_.find(generation);
      if (--found->second > 0) return;
      counts_.erase(found);
      while (!waiters_.empty() && has_ended(waiters_.begin()->first)) ready.push_back(waiters_.extract(waiters_.begin()).mapped());
    }
    for (const auto& done : ready) done();
  }

  /// Calls `done` once every send that has begun by now has ended: at once if there is none, else on the thread that ends the last one.
  void on_all_ended(std::function<void()> done) {
    {
      const std::lock_guard lock(mutex_);
      if (!counts_.empty()) {
        waiters_.emplace(generation_++, std::move(done));
        return;
      }
    }
    done();
  }

  /// The number of sends without an outcome.
  std::size_t count() const { return count_; }

 private:
  bool has_ended(std::uint64_t generation) const { return counts_.empty() || counts_.begin()->first > generation; }

  std::mutex mutex_;
  std::atomic<std::size_t> count_ = 0;
  std::uint64_t generation_ = 0;                            ///< incremented by on_all_ended()
  std::map<std::uint64_t, std::size_t> counts_;             ///< by generation: the number of sends that have not ended
  std::map<std::uint64_t, std::function<void()>> waiters_;  ///< by the last generation that the waiter waits for
};

}  // namespace sidestep::net
