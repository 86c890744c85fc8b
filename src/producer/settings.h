// The settings of a producer.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

#include "../core/declarations.h"
#include "../protocol/message_id.h"
#include "io/address.h"
#include "io/log.h"
#include "message.h"
#include "secure/credentials.h"
#include "secure/tls.h"

namespace sidestep::producer {

using core::Millis;

/// Called with every event and its outcome, in order. The core can replay such a trace. Include
/// <sidestep/core/event.h> to use it.
using Watch = std::function<void(const core::Event&, const core::Outcome&)>;

/// The largest value for any time span, in ms.
inline constexpr std::int64_t kLongest = std::int64_t{1} << 40;

/// A setting is invalid.
struct SettingsError : std::invalid_argument {
  SettingsError(std::string setting, const std::string& message)
      : std::invalid_argument(setting + ": " + message), part(std::move(setting)) {}
  std::string part;  ///< the setting's name
};

/// All times are in ms, all sizes in bytes.
struct Settings {
  std::string name_servers{};  ///< `host:port`; separate several addresses with `;` or `,`
  std::string group = "sidestep";
  std::string instance = "DEFAULT";  ///< distinguishes the producers of one process

  std::string name_space{};  ///< of the topics and the group; empty: none

  /// For a whole blocking send, from the call on; at least 10.
  Millis timeout = 3000;
  /// The same for an async send, with its wait in the queue. Absent: 30000, or `timeout` with a
  /// Java release [PR-70].
  std::optional<Millis> async_timeout{};
  /// Further attempts of a blocking send. Attempts that reach no broker do not count.
  std::int32_t retries = 2;
  /// The same for an async send. Absent: 2, and with `strict` the send also waits for busy brokers
  /// and for a writable queue, until its timeout [PR-71] [PR-72].
  std::optional<std::int32_t> async_retries{};
  /// Also retry if the broker has stored the message, but not as safely as wanted.
  bool retry_not_ok = false;
  /// After this wait, a much faster broker gets the message, too. With -1, a blocking send divides
  /// its timeout by its attempts. An async send waits for a third of its timeout, at most 1000.
  Millis attempt_cap = -1;

  /// "strict", or a release of the Java client, such as "4.9.8". A release also decides about
  /// retries and time limits [PR-56], so a send may take longer than `timeout` [PR-58].
  std::string rule = "strict";
  /// `strict`: a broker is isolated if it costs more than twice the best broker plus this time;
  /// absent: 25 [ST-8].
  std::optional<Millis> tolerance{};
  /// Java releases: sendLatencyFaultEnable. `strict` always isolates brokers.
  bool latency_switch = false;
  /// Java releases from 5.1.4 on: startDetectorEnable.
  bool detector = false;
  /// Java releases: latencyMax and notAvailableDuration, which map latencies to isolation times;
  /// absent: those of the release.
  std::optional<core::LatencyTable> latency_table{};

  std::int64_t max_message_size = 4194304;
  std::int64_t compress_above = 4096;  ///< larger bodies are compressed, except those of a batch
  int compression_level = 5;
  std::int32_t default_queue_nums = 4;  ///< number of message queues if a broker creates the topic

  /// The queue is full if so many async sends have not ended [PR-61].
  std::size_t max_in_flight = 65536;
  /// The queue is also full if their bodies, tags, keys and properties take so much memory.
  std::size_t max_bytes_in_flight = 268435456;
  /// So many async sends to one topic are sent before an answer comes. The others wait [PR-55].
  /// The window is also full at 8 MiB of bodies, or at 8 KiB for each send if that is more.
  std::size_t window = 1024;
  /// If the queue is full, an async send blocks its caller, for at most two thirds of its timeout.
  /// It never blocks the producer's thread [PR-62].
  bool wait_for_room = false;

  /// Async messages wait so long for others, and go as one batch [PR-63]. 0: no batches; at most
  /// 500.
  Millis linger = 0;
  /// The largest such batch, from 1 to 1048576. A full batch does not wait.
  std::size_t batch_size = 65536;

  Millis poll = 30000;       ///< time between two route queries for a topic
  Millis heartbeat = 30000;  ///< time between two heartbeats to the brokers
  Millis detect = 1000;      ///< Java releases: time between two rounds of the detector
  Millis connect_timeout = 3000;
  Millis name_server_timeout = 3000;  ///< for one route query, over all name servers

  std::optional<Credentials> credentials{};  ///< for servers with access control
  std::optional<Tls> tls{};                  ///< absent: connections are not encrypted

  /// Where to find brokers behind a NAT. Maps an address in a route, `host:port` or only its host,
  /// to the one to connect to.
  std::map<std::string, std::string> broker_addresses{};

  /// Identifies this process in message ids. If absent, the producer determines the values.
  std::optional<protocol::ClientOrigin> origin{};

  /// Your own check of each message before a send. Return what is wrong, or nullopt. An exception
  /// also refuses the message. The check runs inside the call of the send, so several threads may
  /// call it at the same time.
  std::function<std::optional<std::string>(const Message&)> validate{};
  /// Gets a line for each connection, route query and isolation. Called on the producer's thread,
  /// so it must be quick.
  Log log{};
  /// Called for every event of the rule, on the producer's thread.
  Watch watch{};
};

/// Throws SettingsError for the first invalid setting. Returns the addresses of the name servers.
std::vector<Address> check(const Settings& settings);
/// Checks only a list of name servers, and returns their addresses.
std::vector<Address> check_name_servers(const std::string& list);

/// What the settings mean for one send [PR-70]. `blocks`: its caller waits for the result.
Millis timeout_of(const Settings& settings, bool blocks);
Millis attempt_timeout_of(const Settings& settings, core::Mode mode, Millis timeout);

/// The part of the settings that the rule needs.
core::Settings rule_settings(const Settings& settings);

}  // namespace sidestep::producer
