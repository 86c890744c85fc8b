#include "c/settings.h"

#include <charconv>
#include <string_view>

namespace sidestep::c {
namespace {

using net::Settings;
using net::SettingsError;
using Setter = std::function<void(Settings&, const std::string& name, const std::string& value)>;

template <class Number>
void read_number(const std::string& name, const std::string& value, Number& number) {
  const char* const end = value.data() + value.size();
  if (const auto [at, error] = std::from_chars(value.data(), end, number); error != std::errc() || at != end)
    throw SettingsError(name, "must be a number, not '" + value + "'");
}

template <class Number>
Setter number(Number Settings::*member) {
  return [member](Settings& settings, const std::string& name, const std::string& value) { read_number(name, value, settings.*member); };
}

/// The values between commas.
std::vector<std::string> split_at_commas(const std::string& value) {
  std::vector<std::string> all(1);
  for (const char c : value) {
    if (c == ',')
      all.emplace_back();
    else
      all.back() += c;
  }
  return all;
}

bool parse_bool(const std::string& name, const std::string& value) {
  if (value != "true" && value != "false") throw SettingsError(name, "must be true or false, not '" + value + "'");
  return value == "true";
}

Setter flag(bool Settings::*member) {
  return [member](Settings& settings, const std::string& name, const std::string& value) { settings.*member = parse_bool(name, value); };
}

Setter text(std::string Settings::*member) {
  return [member](Settings& settings, const std::string&, const std::string& value) { settings.*member = value; };
}

/// The credentials or the TLS settings. The first setting of a part creates it.
template <class Part>
Part& get_or_create(std::optional<Part>& part) {
  return part ? *part : part.emplace();
}

template <class Part>
Setter text(std::optional<Part> Settings::*part, std::string Part::*member) {
  return
      [part, member](Settings& settings, const std::string&, const std::string& value) { get_or_create(settings.*part).*member = value; };
}

void set_tls(Settings& settings, const std::string& name, const std::string& value) {
  if (parse_bool(name, value))
    get_or_create(settings.tls);
  else
    settings.tls.reset();
}

/// The latencies or the isolations.
Setter ladder_column(std::vector<std::int64_t> core::Ladder::*member) {
  return [member](Settings& settings, const std::string& name, const std::string& value) {
    std::vector<std::int64_t>& all = get_or_create(settings.ladder).*member;
    all.clear();
    for (const std::string& part : split_at_commas(value)) read_number(name, part, all.emplace_back());
  };
}

void map_addresses(Settings& settings, const std::string& name, const std::string& value) {
  for (const std::string& part : split_at_commas(value))
    if (!net::map_broker_address(settings, part)) throw SettingsError(name, "must consist of FROM=TO, not '" + part + "'");
}

const std::map<std::string, Setter, std::less<>>& setters() {
  static const std::map<std::string, Setter, std::less<>> all{
      {"name_servers", text(&Settings::name_servers)},
      {"group", text(&Settings::group)},
      {"instance", text(&Settings::instance)},
      {"name_space", text(&Settings::name_space)},
      {"timeout", number(&Settings::timeout)},
      {"retries", number(&Settings::retries)},
      {"async_retries", number(&Settings::async_retries)},
      {"retry_not_ok", flag(&Settings::retry_not_ok)},
      {"attempt_cap", number(&Settings::attempt_cap)},
      {"rule", text(&Settings::rule)},
      {"tolerance",
       [](Settings& settings, const auto& name, const auto& value) { read_number(name, value, settings.tolerance.emplace()); }},
      {"latency_switch", flag(&Settings::latency_switch)},
      {"detector", flag(&Settings::detector)},
      {"ladder.latency", ladder_column(&core::Ladder::latency)},
      {"ladder.isolation", ladder_column(&core::Ladder::isolation)},
      {"max_message_size", number(&Settings::max_message_size)},
      {"compress_above", number(&Settings::compress_above)},
      {"compression_level", number(&Settings::compression_level)},
      {"default_queue_nums", number(&Settings::default_queue_nums)},
      {"max_in_flight", number(&Settings::max_in_flight)},
      {"max_bytes_in_flight", number(&Settings::max_bytes_in_flight)},
      {"window", number(&Settings::window)},
      {"wait_for_room", flag(&Settings::wait_for_room)},
      {"linger", number(&Settings::linger)},
      {"batch_size", number(&Settings::batch_size)},
      {"poll", number(&Settings::poll)},
      {"heartbeat", number(&Settings::heartbeat)},
      {"detect", number(&Settings::detect)},
      {"connect_timeout", number(&Settings::connect_timeout)},
      {"name_server_timeout", number(&Settings::name_server_timeout)},
      {"broker_addresses", map_addresses},
      {"credentials.access_key", text(&Settings::credentials, &net::Credentials::access_key)},
      {"credentials.secret_key", text(&Settings::credentials, &net::Credentials::secret_key)},
      {"credentials.security_token", text(&Settings::credentials, &net::Credentials::security_token)},
      {"tls", set_tls},
      {"tls.verify",
       [](Settings& settings, const auto& name, const auto& value) { get_or_create(settings.tls).verify = parse_bool(name, value); }},
      {"tls.ca_file", text(&Settings::tls, &net::Tls::ca_file)},
      {"tls.server_name", text(&Settings::tls, &net::Tls::server_name)},
      {"tls.certificate_file", text(&Settings::tls, &net::Tls::certificate_file)},
      {"tls.key_file", text(&Settings::tls, &net::Tls::key_file)},
      {"tls.key_password", text(&Settings::tls, &net::Tls::key_password)},
  };
  return all;
}

}  // namespace

Settings read_settings(const char* const* pairs) {
  Settings settings;
  for (; pairs && *pairs; pairs += 2) {
    const std::string name = pairs[0];
    const auto found = setters().find(name);
    if (found == setters().end()) throw SettingsError(name, "there is no such setting");
    if (!pairs[1]) throw SettingsError(name, "has no value");
    found->second(settings, name, pairs[1]);
  }
  return settings;
}

}  // namespace sidestep::c
