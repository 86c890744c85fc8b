// The settings of a producer.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <stdexcept>
#include <string>
#include <utility>

#include <sidestep/core/strict/types.h>
#include <sidestep/validation.h>
#include "credentials.h"
#include "log.h"
#include "message.h"
#include "tls.h"

namespace sidestep::client {

/// A setting is invalid.
struct SettingsError : std::invalid_argument {
  /// what() is "SETTING: MESSAGE".
  SettingsError(std::string setting, const std::string& message)
      : std::invalid_argument(setting + ": " + message), part(std::move(setting)) {}
  std::string part;  ///< the setting's name
};

/// The upper limit of Settings::linger.
inline constexpr milliseconds kMaxLinger{500};

/// Sizes are in bytes. Timeouts and intervals are rounded up to whole ms, and are at most
/// kMaxDuration.
struct Settings {
  std::string name_servers{};        ///< `host:port`; separate several addresses with `;` or `,`
  std::string group = "sidestep";    ///< the producer group; must not be empty
  std::string instance = "DEFAULT";  ///< distinguishes the producers of one process

  std::string name_space{};  ///< of the topics and the group; empty: none

  /// The total time of a blocking send, measured from the call; at least 10 ms.
  Duration timeout = std::chrono::seconds(3);
  /// The same for an async send, including its wait in the queue.
  Duration async_timeout = std::chrono::seconds(30);
  /// Retries of a blocking send. Only attempts that may have reached a broker count.
  std::int32_t retries = 2;
  /// The same for an async send. Unless this is 0, the send also waits for busy brokers and for a
  /// writable queue until its timeout, which costs no retry [PR-71] [PR-72].
  std::int32_t async_retries = 2;
  /// Also retry if the broker has stored the message, but could not flush or replicate it.
  bool retry_not_ok = false;
  /// After this wait, the send may hedge to a much faster broker. With 0, a blocking send divides
  /// its timeout by its attempts, and an async send waits for a third of it, at most 1 s. A message
  /// with `delay` or `deliver_at` waits for at least half of its timeout [PR-113].
  Duration attempt_timeout{};
  /// [ST-8] A broker is isolated if its latency, including error penalties, exceeds twice the best
  /// broker's plus this tolerance; 1 ms to 1000 s.
  Duration tolerance = milliseconds(core::strict::kDefaultTolerance);

  std::int64_t max_message_size = kDefaultMaxMessageSize;  ///< larger bodies are refused
  std::int64_t compress_above = 4096;   ///< larger bodies are compressed, except those of a batch
  int compression_level = 5;            ///< of zlib, from 1 to 9
  std::int32_t default_queue_nums = 4;  ///< number of message queues if a broker creates the topic

  /// The capacity of the send queue, in pending async sends [PR-61].
  std::size_t max_pending = 65536;
  /// Its capacity in bytes, counting bodies, tags, keys and properties.
  std::size_t max_pending_bytes = 268435456;
  /// The maximum number of async sends per topic that await a response; the rest are queued
  /// [PR-55]. The window is also full at 8 MiB, or at `window` times 8 KiB if that is more. Sends
  /// to a chosen queue have such a window for each broker.
  std::size_t window = 1024;
  /// If the queue is full, an async send blocks its caller, for at most two thirds of its timeout.
  /// It never blocks the producer's thread [PR-62].
  bool block_when_full = false;

  /// How long async messages wait to be combined into a batch [PR-63]. 0: no batches; at most
  /// 500 ms. Do not use it with a compaction topic unless each message has a key: in a batch, the
  /// broker confirms a message without one, but no consumer can read it.
  Duration linger{};
  /// The maximum size of such a batch, from 1 to 1048576. Unless it is for a chosen queue, a batch
  /// is also full at 128 messages. A full one does not wait.
  std::size_t batch_size = 65536;

  Duration poll = std::chrono::seconds(30);       ///< time between two route queries for a topic
  Duration heartbeat = std::chrono::seconds(30);  ///< time between two heartbeats to the brokers
  Duration connect_timeout = std::chrono::seconds(3);      ///< including the name lookup
  Duration name_server_timeout = std::chrono::seconds(3);  ///< for one route query

  std::optional<Credentials> credentials{};  ///< for servers with access control
  std::optional<Tls> tls{};                  ///< absent: connections are not encrypted

  /// Where to find brokers behind a NAT. Maps an address in a route, `host:port` or only its host,
  /// to the one to connect to.
  std::map<std::string, std::string> broker_addresses{};

  /// Receives isolations, recoveries, route changes and failures [PR-110]. Called on the producer's
  /// thread, so it must be fast.
  Log log{};
  LogLevel log_level = LogLevel::info;  ///< records below this level are dropped
};

/// Throws SettingsError for the first invalid setting. The constructor of Producer also reads the
/// TLS files.
void check(const Settings& settings);
/// Checks only the credentials.
void check_credentials(const Credentials& credentials);

}  // namespace sidestep::client
