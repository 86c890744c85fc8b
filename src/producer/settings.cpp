#include "producer/settings.h"

#include <algorithm>

#include "core/executor.h"
#include "core/strict/send.h"
#include "producer/io/address.h"
#include "producer/secure/openssl.h"
#include "protocol/utf8.h"

namespace sidestep::producer {

namespace {

constexpr std::size_t kMaxNameLength = 255;
constexpr std::int64_t kMaxBodySize = 16777216;  ///< the size of the largest frame
/// a broker adds bytes to each message, and refuses a batch that then exceeds 4 MiB
constexpr std::int64_t kMaxBatchSize = 1048576;
constexpr Millis kLongestLinger = 500;
constexpr Millis kAsyncTimeout = 30000, kLongestAsyncAttemptTimeout = 1000;

bool is_strict(const Settings& settings) { return settings.rule == std::string_view("strict"); }

void check_range(const char* name, std::int64_t value, std::int64_t min, std::int64_t max) {
  if (value < min || value > max)
    throw SettingsError(name, "must be from " + std::to_string(min) + " to " + std::to_string(max) +
                                  ", not " + std::to_string(value));
}

void check_name(const char* name, const std::string& text) {
  if (text.size() > kMaxNameLength)
    throw SettingsError(name, "must have at most " + std::to_string(kMaxNameLength) + " bytes");
  if (!protocol::is_utf8(text)) throw SettingsError(name, "must be valid UTF-8");
}

/// Both sides must have a port, or neither.
void check_mapping(const std::string& from, const std::string& to) {
  const char* port = from.find(':') == std::string::npos ? ":1" : "";
  try {
    parse_address(from + port);
    parse_address(to + port);
  } catch (const AddressError& error) {
    throw SettingsError("broker_addresses", "'" + from + "' to '" + to + "': " + error.message);
  }
}

void check_credentials(const Credentials& credentials) {
  if (credentials.access_key.empty())
    throw SettingsError("credentials.access_key", "must not be empty");
  if (credentials.secret_key.empty())
    throw SettingsError("credentials.secret_key", "must not be empty");
  check_name("credentials.access_key", credentials.access_key);
  if (!protocol::is_utf8(credentials.security_token))
    throw SettingsError("credentials.security_token", "must be valid UTF-8");
  hmac_sha1(credentials.secret_key);  // throws if this build cannot sign
}

void check_rule(const Settings& settings) {
  const core::Rule* rule = core::find_rule(settings.rule);
  if (rule == nullptr) throw SettingsError("rule", core::unknown_rule_message(settings.rule));
  if (settings.detector && (rule->strict() || !rule->selection->choices.detector))
    throw SettingsError(
        "detector",
        settings.rule + " has no detector; turn it off, or use a release from 5.1.4 on");
  if (settings.latency_table && rule->strict())
    throw SettingsError("latency_table",
                        "strict has no latency table; set tolerance instead, or set rule to a Java "
                        "release, such as 5.5.0");
  if (settings.tolerance && !rule->strict())
    throw SettingsError(
        "tolerance",
        settings.rule + " has no tolerance; set its latency table instead, or set rule to strict");
  if (settings.tolerance) check_range("tolerance", *settings.tolerance, 1, core::kMaxCost);
  core::Executor executor(*rule, rule_settings(settings));
  if (std::holds_alternative<core::Fault>(executor.step(core::Inspect{})))
    throw SettingsError("latency_table",
                        "needs as many isolations as latencies; no value may be negative, and the "
                        "latencies must not descend");
}

}  // namespace

Millis timeout_of(const Settings& settings, bool blocks) {
  if (blocks) return settings.timeout;
  return settings.async_timeout.value_or(is_strict(settings) ? kAsyncTimeout : settings.timeout);
}

/// [PR-1] The per-attempt timeout is a share of the whole timeout, even if a part of it has passed.
/// Otherwise the send would hedge too early.
Millis attempt_timeout_of(const Settings& settings, core::Mode mode, Millis timeout) {
  if (!is_strict(settings)) return settings.attempt_cap;
  const bool has_default = mode == core::Mode::async && settings.attempt_cap <= 0;
  const Millis cap =
      has_default ? std::min(timeout / 3, kLongestAsyncAttemptTimeout) : settings.attempt_cap;
  return core::strict_attempt_timeout(mode, settings.retries, cap, timeout);
}

core::Settings rule_settings(const Settings& settings) {
  return {.latency_switch = is_strict(settings) || settings.latency_switch,
          .detector = settings.detector,
          .latency_table = settings.latency_table,
          .tolerance = settings.tolerance.value_or(core::kDefaultTolerance)};
}

std::vector<Address> check_name_servers(const std::string& list) {
  try {
    return parse_addresses(list);
  } catch (const AddressError& error) {
    throw SettingsError("name_servers", "'" + error.part + "': " + error.message);
  }
}

std::vector<Address> check(const Settings& settings) {
  if (settings.group.empty()) throw SettingsError("group", "must not be empty");
  check_name("group", settings.group);
  check_name("instance", settings.instance);
  check_range("timeout", settings.timeout, core::kLeastTime, kLongest);
  check_range("retries", settings.retries, 0, core::kMaxRetries);
  check_range("async_timeout", timeout_of(settings, false), core::kLeastTime, kLongest);
  check_range("async_retries", settings.async_retries.value_or(0), 0, core::kMaxRetries);
  check_range("attempt_cap", settings.attempt_cap, -1, kLongest);
  check_range("max_message_size", settings.max_message_size, 1, kMaxBodySize);
  check_range("compress_above", settings.compress_above, 0, kLongest);
  check_range("compression_level", settings.compression_level, 1, 9);
  check_range("default_queue_nums", settings.default_queue_nums, 1, 65536);
  if (settings.max_in_flight == 0) throw SettingsError("max_in_flight", "must be at least 1");
  if (settings.window == 0) throw SettingsError("window", "must be at least 1");
  if (settings.max_bytes_in_flight == 0)
    throw SettingsError("max_bytes_in_flight", "must be at least 1");
  check_range("linger", settings.linger, 0, kLongestLinger);
  check_range("batch_size", static_cast<std::int64_t>(settings.batch_size), 1, kMaxBatchSize);
  check_range("poll", settings.poll, 1, kLongest);
  check_range("heartbeat", settings.heartbeat, 1, kLongest);
  check_range("detect", settings.detect, 1, kLongest);
  check_range("connect_timeout", settings.connect_timeout, 1, kLongest);
  check_range("name_server_timeout", settings.name_server_timeout, 1, kLongest);
  check_name("name_space", settings.name_space);
  for (const auto& [from, to] : settings.broker_addresses) check_mapping(from, to);
  if (settings.credentials) check_credentials(*settings.credentials);
  load_tls(settings.tls);
  check_rule(settings);
  return check_name_servers(settings.name_servers);
}

}  // namespace sidestep::producer
