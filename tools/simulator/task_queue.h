// Virtual time, and the queue of scheduled tasks.
#pragma once

#include <cstdint>
#include <queue>
#include <vector>

#include "core/common/outcomes.h"

namespace sidestep::simulator {

/// µs from the simulation's start.
using Micros = std::int64_t;
inline constexpr Micros kMillisecond = 1000, kSecond = 1'000'000;
inline constexpr Micros kNever = INT64_MAX;

enum class TaskKind : std::uint8_t { message, refused_message, response, timer, query_route };

/// What a producer does at some moment. The comment of a member names the kinds of task that use
/// the member.
struct Task {
  TaskKind kind = TaskKind::message;
  core::AttemptOutcome what = core::AttemptOutcome::response;  ///< response
  std::int32_t code = 0;                                       ///< response
  std::int32_t attempt = 0;  ///< response: the number of the attempt; 0: the last one
  std::uint32_t producer = 0;
  /// refused_message: the fault; response, timer: the caller slot; query_route: the topic
  std::int32_t subject = 0;
  /// response, timer, query_route: the task is stale unless it has the subject's generation
  std::uint32_t generation = 0;
};

/// Tasks in the order of their moments. Tasks of one moment come in the order in which they were
/// added.
class TaskQueue {
 public:
  void add(Micros at, const Task& task) { entries_.push({at, added_++, task}); }
  bool empty() const { return entries_.empty(); }
  /// When the next task is due.
  Micros next() const { return entries_.top().at; }
  Task take() {
    const Task task = entries_.top().task;
    entries_.pop();
    return task;
  }

 private:
  struct Entry {
    Micros at;
    std::uint64_t number;
    Task task;
    bool operator<(const Entry& other) const {
      return at != other.at ? at > other.at : number > other.number;
    }
  };
  std::priority_queue<Entry> entries_;
  std::uint64_t added_ = 0;
};

}  // namespace sidestep::simulator
