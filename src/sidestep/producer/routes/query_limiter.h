// [PR-115] Limits the number of route queries in progress. Without it, the queries for many topics
// would wait in a slow name server's socket, and time out there.
#pragma once

#include <list>
#include <map>
#include <optional>
#include <string>

namespace sidestep::producer {

class QueryLimiter {
 public:
  static constexpr int kMaxQueries = 32;

  /// Queues a topic, unless it is queued already. `is_urgent`: a send waits for its route, so it
  /// goes ahead of the polls.
  void push(const std::string& topic, bool is_urgent) {
    if (const auto queued = positions_.find(topic); queued != positions_.end()) {
      if (!is_urgent || queued->second.queue == &urgent_) return;
      erase(topic);
    }
    Queue& queue = is_urgent ? urgent_ : polls_;
    positions_[topic] = {&queue, queue.insert(queue.end(), topic)};
  }

  /// The next topic whose query may start now, if any. Call on_query_end() after that query.
  std::optional<std::string> pop() {
    if (in_progress_ == kMaxQueries || positions_.empty()) return std::nullopt;
    ++in_progress_;
    std::string topic = (urgent_.empty() ? polls_ : urgent_).front();
    erase(topic);
    return topic;
  }

  void on_query_end() { --in_progress_; }

 private:
  using Queue = std::list<std::string>;
  struct Position {
    Queue* queue = nullptr;
    Queue::iterator entry;
  };

  void erase(const std::string& topic) {
    const Position position = positions_.extract(topic).mapped();
    position.queue->erase(position.entry);
  }

  Queue urgent_, polls_;
  std::map<std::string, Position> positions_;
  int in_progress_ = 0;
};

}  // namespace sidestep::producer
