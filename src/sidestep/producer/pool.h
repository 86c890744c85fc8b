// [TP-10] The idle connections of a transport.
#pragma once

#include <algorithm>
#include <cstddef>
#include <deque>
#include <map>
#include <memory>
#include <mutex>
#include <utility>

#include "sidestep/producer/connection.h"

namespace sidestep::producer {

/// Any number of threads may use it at once.
class Pool {
 public:
  explicit Pool(Duration max_idle_time) : max_idle_time_(max_idle_time) {}

  /// Takes out the most recently used connection to this server; null if there is none. So the
  /// connections that a burst has left behind grow old, and are closed.
  std::unique_ptr<Connection> take(const protocol::Address& server) {
    const std::scoped_lock lock(mutex_);
    close_expired();
    const auto found = idle_.find(server);
    if (found == idle_.end() || found->second.empty()) return nullptr;
    std::unique_ptr<Connection> connection = std::move(found->second.back().connection);
    found->second.pop_back();
    --size_;
    return connection;
  }

  void put_back(const protocol::Address& server, std::unique_ptr<Connection> connection) {
    const std::scoped_lock lock(mutex_);
    idle_[server].push_back({Time::clock::now(), std::move(connection)});
    ++size_;
  }

  /// Before a connect: if there are many connections, the new one replaces an idle one. Closing
  /// them when they become idle instead would make each wave of sends connect again.
  void make_room() {
    const std::scoped_lock lock(mutex_);
    const bool is_full = size_ >= kManyIdle || Connection::take_half_of_the_descriptors();
    // Each server keeps one. Otherwise, with very many servers, each send would connect.
    if (is_full && size_ > 0 && longest_list().size() > 1) close_oldest(longest_list());
  }

  void close(const protocol::Address& server) {
    const std::scoped_lock lock(mutex_);
    const auto entry = idle_.extract(server);
    if (entry) size_ -= entry.mapped().size();
  }

  /// Frees a file descriptor. Returns false if no connection is idle.
  bool close_one() {
    const std::scoped_lock lock(mutex_);
    if (size_ == 0) return false;
    close_oldest(longest_list());
    return true;
  }

 private:
  static constexpr std::size_t kManyIdle = 256;

  struct Idle {
    Time since;
    std::unique_ptr<Connection> connection;
  };
  using List = std::deque<Idle>;  ///< the oldest first

  List& longest_list() {
    const auto length = [](const auto& entry) { return entry.second.size(); };
    return std::ranges::max_element(idle_, {}, length)->second;
  }

  void close_oldest(List& list) {
    list.pop_front();
    --size_;
  }

  void close_expired() {
    const Time now = Time::clock::now();
    if (now - oldest_ <= max_idle_time_) return;
    oldest_ = now;
    for (auto& [server, list] : idle_) {
      while (!list.empty() && now - list.front().since > max_idle_time_) close_oldest(list);
      if (!list.empty()) oldest_ = std::min(oldest_, list.front().since);
    }
    std::erase_if(idle_, [](const auto& entry) { return entry.second.empty(); });
  }

  const Duration max_idle_time_;
  std::mutex mutex_;
  std::map<protocol::Address, List> idle_;
  std::size_t size_ = 0;  ///< of all lists together
  Time oldest_{};         ///< no connection has been idle since an earlier time
};

}  // namespace sidestep::producer
