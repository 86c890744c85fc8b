// A layer: bounds the sends that a producer holds [PR-61]. Thread-safe.
#pragma once

#include <atomic>
#include <condition_variable>
#include <mutex>

#include "producer/layers/job.h"

namespace sidestep::producer {

class Capacity {
 public:
  explicit Capacity(const Settings& settings) : settings_(settings) {}

  /// Sends are admitted between open() and close(). Returns false after close().
  bool open();
  void close();
  /// Returns an error before open() and after close().
  std::optional<SendError> check_open() const;

  /// Counts the job and calls `start`, or returns why it is refused. [PR-62] If there is no room,
  /// the call waits for at most `patience`. `start` runs under the lock, so that no send starts
  /// after close() has returned.
  std::optional<SendError> admit(const Job& job, Duration patience,
                                 const std::function<void()>& start);
  void release(const Job& job);
  std::size_t pending() const;

 private:
  enum class State : std::uint8_t { created, open, closed };
  bool has_room(const Job& job) const;

  const Settings& settings_;
  mutable std::mutex mutex_;
  std::condition_variable changed_;
  std::atomic<State> state_ = State::created;
  std::size_t sends_ = 0, bytes_ = 0;
  std::size_t released_ = 0;  ///< since the blocked callers were last woken
};

inline SendError shut_down_error() {
  return {SendErrorKind::shut_down, 0, "", "the producer was shut down before the call"};
}

/// The memory that a job holds, in bytes, apart from a constant overhead.
std::size_t bytes_of(const Job& job);

}  // namespace sidestep::producer
