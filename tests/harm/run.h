// One producer and a small cluster, in virtual time. The brokers have unlimited capacity;
// client/tests/fleet covers overloads.
#pragma once

#include <chrono>
#include <cstdint>
#include <vector>

namespace sidestep::harm {

using std::chrono::milliseconds;

struct Broker {
  /// `loses_responses`: stores every message, but loses one response in five.
  enum Kind : std::uint8_t { stores, silent, killed, busy, loses_responses };

  Kind kind = stores;
  milliseconds latency{5};  ///< each response takes up to 5 % longer
  bool operator==(const Broker&) const = default;
};
using Cluster = std::vector<Broker>;

enum class Workload : std::uint8_t {
  one_thread,     ///< waits for each send, and sends at most four messages a second
  eight_threads,  ///< each waits for its send, and sends at most one message a second
  sync_stream,   ///< five sync sends a second at random times, whether or not earlier ones are done
  async_stream,  ///< the same with async sends
  rare,          ///< one sync send in 10 s
};

struct Configuration {
  /// The cluster alternates between these states, for four phases of 47 s (470 s with rare sends).
  Cluster first, second;
  Workload workload = Workload::one_thread;
  milliseconds timeout{3000};
};

enum class Client : std::uint8_t {
  java_off,           ///< `modern` without sendLatencyFaultEnable, which is Java's default
  java_on,            ///< `modern` with it
  strict_blocking,    ///< gives up an attempt at its deadline
  strict_event_loop,  ///< keeps attempts open and hedges, like our producer
};

struct Figures {
  double failed = 0;      ///< % of the sends
  double duplicated = 0;  ///< % of the sends succeeded, and stored more than one copy
  double latency = 0;     ///< the mean in ms; a failed send counts as its timeout
};

/// The mean of `runs` runs. Each number of runs has its own fixed seeds.
Figures measure(const Configuration& configuration, Client client, unsigned runs = 1);

}  // namespace sidestep::harm
