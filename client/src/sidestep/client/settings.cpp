#include "settings.h"

#include <utility>

#include "address.h"
#include "sidestep/client/sockets/openssl.h"
#include "sidestep/core/strict/fault_table.h"
#include "sidestep/core/strict/send_state.h"
#include "sidestep/protocol/utf8.h"
#include "sidestep/validation.h"

namespace sidestep::client {

namespace {

constexpr std::int32_t kMaxRetries = 1000;
constexpr std::int64_t kMaxFrameSize = 16 << 20;
/// A broker adds bytes to each message, and refuses a batch that then exceeds 4 MiB.
constexpr std::int64_t kMaxBatchSize = 1 << 20;

void check_range(const char* name, auto value, std::int64_t min, std::int64_t max,
                 const char* unit = "") {
  if (std::cmp_less(value, min) || std::cmp_greater(value, max))
    throw SettingsError(name, "must be from " + std::to_string(min) + " to " + std::to_string(max) +
                                  unit + ", not " + std::to_string(value));
}

void check_positive(const char* name, std::size_t value) {
  if (value == 0) throw SettingsError(name, "must be at least 1");
}

void check_duration(const char* name, Duration value, Millis min, Duration max = kMaxDuration) {
  // in_ms() rounds up, which would turn a small negative value into a valid 0.
  const Millis ms =
      value < Duration::zero() ? std::chrono::floor<milliseconds>(value).count() : in_ms(value);
  check_range(name, ms, min, in_ms(max), " ms");
}

void check_name(const char* name, const std::string& text, bool is_required = false) {
  if (is_required && text.empty()) throw SettingsError(name, "must not be empty");
  if (text.size() > 255) throw SettingsError(name, "must have at most 255 bytes");
  if (!protocol::is_utf8(text)) throw SettingsError(name, "must be valid UTF-8");
}

/// A namespace becomes a part of each topic name, so an invalid one would fail every send.
void check_name_space(const std::string& name_space) {
  if (const auto problem = validate_topic(name_space + "%T"))
    throw SettingsError("name_space", "makes every topic invalid: the full name " + *problem);
}

/// Both sides must have a port, or neither.
void check_mapping(const std::string& from, const std::string& to) {
  const char* port = from.find(':') == std::string::npos ? ":1" : "";
  if (!parse_address(from + port) || !parse_address(to + port))
    throw SettingsError("broker_addresses",
                        "'" + from + "' and '" + to + "' must both be host:port, or both a host");
}

}  // namespace

void check_credentials(const Credentials& credentials) {
  check_name("credentials.access_key", credentials.access_key, /*is_required=*/true);
  if (credentials.secret_key.empty())
    throw SettingsError("credentials.secret_key", "must not be empty");
  if (!protocol::is_utf8(credentials.security_token))
    throw SettingsError("credentials.security_token", "must be valid UTF-8");
  hmac_sha1(credentials.secret_key);  // throws if this build cannot sign
}

void check(const Settings& settings) {
  check_name("group", settings.group, /*is_required=*/true);
  check_name("instance", settings.instance);
  check_duration("timeout", settings.timeout, core::strict::kMinRemaining);
  check_range("retries", settings.retries, 0, kMaxRetries);
  check_duration("async_timeout", settings.async_timeout, core::strict::kMinRemaining);
  check_range("async_retries", settings.async_retries, 0, kMaxRetries);
  check_duration("attempt_timeout", settings.attempt_timeout, 0);
  check_duration("tolerance", settings.tolerance, 1, milliseconds(core::strict::kMaxCost));
  check_range("max_message_size", settings.max_message_size, 1, kMaxFrameSize);
  check_range("compress_above", settings.compress_above, 0, INT64_MAX);
  check_range("compression_level", settings.compression_level, 1, 9);
  check_range("default_queue_nums", settings.default_queue_nums, 1, 65536);
  check_positive("max_pending", settings.max_pending);
  check_positive("max_pending_bytes", settings.max_pending_bytes);
  check_positive("window", settings.window);
  check_duration("linger", settings.linger, 0, kMaxLinger);
  check_range("batch_size", settings.batch_size, 1, kMaxBatchSize);
  check_duration("poll", settings.poll, 1);
  check_duration("heartbeat", settings.heartbeat, 1);
  check_duration("connect_timeout", settings.connect_timeout, 1);
  check_duration("name_server_timeout", settings.name_server_timeout, 1);
  check_name_space(settings.name_space);
  for (const auto& [from, to] : settings.broker_addresses) check_mapping(from, to);
  if (settings.credentials) check_credentials(*settings.credentials);
  parse_name_servers(settings.name_servers);
}

}  // namespace sidestep::client
