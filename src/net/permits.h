// Private to producer.h.
#pragma once

#include <cstddef>
#include <mutex>

namespace sidestep::net {

/// [PR-20] Limits the sends in flight, by number and by bytes. A send counts from the call on.
class Permits {
 public:
  Permits(std::size_t count, std::size_t bytes) : max_count_(count), max_bytes_(bytes) {}
  /// Returns false if the send would exceed the limits. A caller that `waits` for its send always gets a permit.
  bool acquire(std::size_t bytes, bool waits) {
    const std::lock_guard lock(mutex_);
    const bool fits = count_ < max_count_ && bytes_ <= max_bytes_ && bytes <= max_bytes_ - bytes_;
    if (!fits && !waits) return false;
    ++count_;
    bytes_ += bytes;
    return true;
  }
  void release(std::size_t bytes) {
    const std::lock_guard lock(mutex_);
    --count_;
    bytes_ -= bytes;
  }

 private:
  std::mutex mutex_;
  std::size_t max_count_, max_bytes_;
  std::size_t count_ = 0, bytes_ = 0;
};

}  // namespace sidestep::net
