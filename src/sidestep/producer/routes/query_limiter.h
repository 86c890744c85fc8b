// [PR-115] Limits the number of route queries that wait for their first response. Without it, the
// queries for many topics would wait in a slow name server's socket, and time out there.
#pragma once

#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>

namespace sidestep::producer {

class QueryLimiter {
 public:
  static constexpr std::size_t kMaxQueries = 32;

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

  /// The next topic whose query may start now, if any. It holds a slot until release().
  std::optional<std::string> pop() {
    if (slots_.size() == kMaxQueries) return std::nullopt;
    std::optional<std::string> topic = pop_without_slot();
    if (topic) slots_.insert(*topic);
    return topic;
  }

  /// The next topic, regardless of the limit.
  std::optional<std::string> pop_without_slot() {
    if (positions_.empty()) return std::nullopt;
    std::string topic = (urgent_.empty() ? polls_ : urgent_).front();
    erase(topic);
    return topic;
  }

  /// Frees the topic's slot, if it has one.
  void release(const std::string& topic) { slots_.erase(topic); }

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
  std::set<std::string> slots_;
};

}  // namespace sidestep::producer
