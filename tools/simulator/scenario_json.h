// The members of scenarios and clients in JSON, in the order of docs/run-a-simulation.md. Private
// to this library.
#pragma once

#include "simulator/client.h"
#include "simulator/scenario.h"
#include "util/files.h"
#include "util/json_codecs.h"

namespace sidestep {

template <>
inline constexpr auto kEnumNames<simulator::FaultKind> =
    std::to_array<EnumName<simulator::FaultKind>>({
        {simulator::FaultKind::frozen, "frozen"},
        {simulator::FaultKind::killed, "killed"},
        {simulator::FaultKind::new_master, "new_master"},
        {simulator::FaultKind::grey, "grey"},
        {simulator::FaultKind::loses_responses, "loses_responses"},
        {simulator::FaultKind::busy, "busy"},
        {simulator::FaultKind::error, "error"},
        {simulator::FaultKind::slow, "slow"},
        {simulator::FaultKind::weak, "weak"},
        {simulator::FaultKind::read_only, "read_only"},
        {simulator::FaultKind::queues, "queues"},
        {simulator::FaultKind::refused_messages, "refused_messages"},
        {simulator::FaultKind::surge, "surge"},
        {simulator::FaultKind::client_pause, "client_pause"},
    });

template <>
struct Members<simulator::Fault> {
  template <class V>
  static void list(V& v) {
    v.required("kind", &simulator::Fault::kind);
    v.optional("brokers", &simulator::Fault::brokers);
    v.optional("from", &simulator::Fault::from);
    v.optional("to", &simulator::Fault::to);
    v.optional("period", &simulator::Fault::period);
    v.optional("lasts", &simulator::Fault::lasts);
    v.optional("delay", &simulator::Fault::delay);
    v.optional("one_in", &simulator::Fault::one_in);
    v.optional("queues", &simulator::Fault::queues);
    v.optional("every", &simulator::Fault::every);
    v.optional("code", &simulator::Fault::code);
    v.optional("rate", &simulator::Fault::rate);
    v.optional("load", &simulator::Fault::load);
  }
};

template <>
struct Members<simulator::Topic> {
  template <class V>
  static void list(V& v) {
    v.optional("brokers", &simulator::Topic::brokers);
    v.optional("queues", &simulator::Topic::queues);
    v.optional("mode", &simulator::Topic::mode);
  }
};

template <>
struct Members<simulator::Scenario> {
  template <class V>
  static void list(V& v) {
    v.required("about", &simulator::Scenario::about);
    v.optional("brokers", &simulator::Scenario::brokers);
    v.optional("queues", &simulator::Scenario::queues);
    v.optional("rate", &simulator::Scenario::rate);
    v.optional("spread", &simulator::Scenario::spread);
    v.optional("busy_after", &simulator::Scenario::busy_after);
    v.optional("busy_cost", &simulator::Scenario::busy_cost);
    v.optional("round_trip_us", &simulator::Scenario::round_trip_us);
    v.optional("producers", &simulator::Scenario::producers);
    v.optional("load", &simulator::Scenario::load);
    v.optional("threads", &simulator::Scenario::threads);
    v.optional("mode", &simulator::Scenario::mode);
    v.optional("timeout", &simulator::Scenario::timeout);
    v.optional("retries", &simulator::Scenario::retries);
    v.optional("hedging_delay", &simulator::Scenario::hedging_delay);
    v.optional("retry_until_timeout", &simulator::Scenario::retry_until_timeout);
    v.optional("late", &simulator::Scenario::late);
    v.optional("count_from", &simulator::Scenario::count_from);
    v.optional("end", &simulator::Scenario::end);
    v.optional("topics", &simulator::Scenario::topics);
    v.optional("faults", &simulator::Scenario::faults);
  }
};

template <>
struct Members<simulator::RuleSettings> {
  template <class V>
  static void list(V& v) {
    v.optional("send_latency_fault_enable", &simulator::RuleSettings::send_latency_fault_enable);
    v.optional("latency_max", &simulator::RuleSettings::latency_max);
    v.optional("not_available_duration", &simulator::RuleSettings::not_available_duration);
    v.optional("tolerance", &simulator::RuleSettings::tolerance);
  }
};

template <>
struct Members<simulator::ClientConfig> {
  template <class V>
  static void list(V& v) {
    v.required("name", &simulator::ClientConfig::name);
    v.required("rule", &simulator::ClientConfig::rule);
    v.optional("settings", &simulator::ClientConfig::settings);
    v.optional("timeout", &simulator::ClientConfig::timeout);
    v.optional("retries", &simulator::ClientConfig::retries);
    v.optional("attempt_timeout", &simulator::ClientConfig::attempt_timeout);
    v.optional("close_on_timeout", &simulator::ClientConfig::close_on_timeout);
  }
};

}  // namespace sidestep

namespace sidestep::simulator {

/// Reads a file, and returns what `read` makes of its text. Throws InvalidInput that starts
/// with the file's name.
auto read_from(const std::string& file, auto read) {
  const std::string text = util::read_file(file);
  try {
    return read(std::string_view(text));
  } catch (const InvalidInput& error) {
    throw InvalidInput(file + ": " + error.what());
  }
}

}  // namespace sidestep::simulator
