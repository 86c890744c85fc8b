// Bounds the sends that a producer holds [PR-61]. Thread-safe.
#pragma once

#include <atomic>
#include <condition_variable>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <mutex>
#include <optional>

#include "job.h"
#include "sidestep/client/settings.h"

namespace sidestep::client {

/// Data that different threads write for each message should be so many bytes apart.
constexpr std::size_t kCacheLine = 128;

SendError shut_down_error();

/// The memory that a job holds, in bytes, apart from a constant overhead.
std::size_t bytes_of(Job& job);

class Capacity {
 public:
  explicit Capacity(const Settings& settings) : settings_(settings) {}

  /// Sends are admitted between open() and close(). Returns whether this call has opened it.
  bool open();
  void close();
  /// Returns an error before open() and after close().
  std::optional<SendError> check_open() const;

  /// Counts the job and calls `start`, or returns why it is refused. [PR-62] If there is no room,
  /// a call that may block waits for some.
  std::optional<SendError> admit(const Job& job, bool may_block,
                                 const std::function<void()>& start);
  /// For each admitted job, on the producer's executor.
  void release(const Job& job);

  std::size_t pending() const;

 private:
  enum class State : std::uint8_t { created, open, closed };

  bool has_room(const Job& job) const;
  bool find_room(const Job& job);
  void wait_for_room(const Job& job, std::unique_lock<std::mutex>& lock);

  const Settings& settings_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::atomic<State> state_ = State::created;
  std::size_t sends_ = 0;  ///< including `released_sends_`
  std::size_t bytes_ = 0;  ///< including `released_bytes_`

  // release() uses only these, and callers look at them only when they run out of room. So the two
  // sides do not contend for each message.
  alignas(kCacheLine) std::atomic<std::size_t> released_sends_ = 0;
  std::atomic<std::size_t> released_bytes_ = 0;
  std::atomic<std::size_t> blocked_callers_ = 0;
};

}  // namespace sidestep::client
