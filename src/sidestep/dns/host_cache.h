// Looks up host names, and remembers their addresses for the times when DNS is slow or does not
// respond. The thin producer [TP-11] and the full client share it, and each waits for a
// lookup in its own way.
#pragma once

#include <algorithm>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <cerrno>
#include <chrono>
#include <cstddef>
#include <functional>
#include <future>
#include <map>
#include <mutex>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "sidestep/dns/answer.h"
#include "sidestep/strategy_types.h"

namespace sidestep::dns {

/// The error of a lookup for which the system had no thread.
inline constexpr auto kNoThread = boost::asio::error::try_again;

/// Whether the host is an IP address, which needs no lookup.
inline bool is_numeric(const std::string& host) {
  boost::system::error_code error;
  boost::asio::ip::make_address(host, error);
  return !error;
}

/// Asks the system's resolver, which has no timeout and cannot be cancelled.
inline Answer look_up(const std::string& host) {
  namespace asio = boost::asio;
  asio::io_context unused;
  Answer answer;
  errno = 0;
  for (const auto& entry : asio::ip::tcp::resolver(unused).resolve(host, "", answer.error))
    answer.ips.push_back(entry.endpoint().address().to_string());
  // If glibc cannot open its files, it may report an unknown host, and only errno says why.
  if (answer.error && errno == EMFILE) answer.error = asio::error::no_descriptors;
  answer.time = Time::clock::now();
  return answer;
}

/// One caller's view of a lookup.
struct Lookup {
  PendingAnswer answer;
  std::vector<std::string> known_ips;  ///< from the host's latest definite answer before this one
  Time patience_end;                   ///< the known addresses are used if the answer takes longer

  /// When to stop waiting for the answer. A known host leaves a third of the time to the connect.
  Time wait_limit(Time now, Time deadline) const {
    return known_ips.empty() ? deadline : std::min(patience_end, deadline - (deadline - now) / 3);
  }

  /// The best addresses that there are by now.
  Addresses addresses() const {
    if (!has_arrived(answer))
      return {.ips = known_ips, .error = boost::asio::error::timed_out, .late_answer = answer};
    const Answer& arrived = answer.get();
    return {.ips = arrived.is_definite() ? arrived.ips : known_ips, .error = arrived.error};
  }
};

/// Any number of threads may use it at once.
class HostCache {
 public:
  /// [TP-17] Beyond this number, the hosts whose latest lookups are the oldest are forgotten.
  static constexpr std::size_t kMaxHosts = 4096;

  /// Runs look_up() on a new thread. Throws std::system_error if the system has none.
  using Start = std::function<PendingAnswer(const std::string& host)>;

  explicit HostCache(Start start) : start_(std::move(start)) {}

  /// Joins the lookup of this host that is in progress, or else starts one.
  Lookup join_or_start(const std::string& name, Time now) {
    const std::scoped_lock lock(mutex_);
    if (!hosts_.contains(name)) make_room();
    Host& host = hosts_[name];
    if (has_arrived(host.answer)) {
      const PendingAnswer previous = std::move(host.answer);
      if (previous.get().is_definite()) host.ips = previous.get().ips;
      host.is_slow = previous.get().time - host.start > kPatience;
    }
    if (!host.answer.valid()) {
      host.answer = start(name, now);
      host.start = now;
    }
    return {host.answer, host.ips, host.start + (host.is_slow ? kShortPatience : kPatience)};
  }

 private:
  /// How long a lookup may delay the connects to a known host. It is long, because the answer may
  /// have a new address.
  static constexpr Duration kPatience = std::chrono::seconds(2);
  /// The same if the previous lookup took longer than that. It suffices once DNS has recovered.
  static constexpr Duration kShortPatience = std::chrono::milliseconds(250);

  struct Host {
    std::vector<std::string> ips;
    bool is_slow = false;
    PendingAnswer answer;  ///< of the latest lookup, which the members above do not yet reflect
    Time start;            ///< of that lookup
  };

  /// A host whose lookup is in progress stays, or else it could get a second thread.
  void make_room() {
    while (hosts_.size() >= kMaxHosts) {
      const auto oldest = std::ranges::min_element(hosts_, {}, [](const auto& entry) {
        return has_arrived(entry.second.answer) ? entry.second.start : Time::max();
      });
      if (!has_arrived(oldest->second.answer)) return;
      hosts_.erase(oldest);
    }
  }

  PendingAnswer start(const std::string& host, Time now) const {
    try {
      return start_(host);
    } catch (const std::system_error&) {
      std::promise<Answer> failure;
      failure.set_value({.error = kNoThread, .time = now});
      return failure.get_future();
    }
  }

  const Start start_;
  std::mutex mutex_;
  std::map<std::string, Host> hosts_;
};

}  // namespace sidestep::dns
