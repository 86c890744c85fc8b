// The members of scenarios and clients in JSON, in the order of docs/simulator.md. Private to this library.
#pragma once

#include "check/json/form.h"
#include "check/json/form_events.h"
#include "check/json/json_document.h"
#include "simulate/client.h"
#include "simulate/scenario.h"

namespace sidestep {

template <>
inline constexpr auto check::kWords<simulate::TroubleKind> = std::to_array<check::Word<simulate::TroubleKind>>({
    {simulate::TroubleKind::pause, "pause"},
    {simulate::TroubleKind::down, "down"},
    {simulate::TroubleKind::new_master, "new_master"},
    {simulate::TroubleKind::grey, "grey"},
    {simulate::TroubleKind::mute, "mute"},
    {simulate::TroubleKind::busy, "busy"},
    {simulate::TroubleKind::error, "error"},
    {simulate::TroubleKind::slow, "slow"},
    {simulate::TroubleKind::weak, "weak"},
    {simulate::TroubleKind::read_only, "read_only"},
    {simulate::TroubleKind::queues, "queues"},
    {simulate::TroubleKind::refused_messages, "refused_messages"},
    {simulate::TroubleKind::surge, "surge"},
    {simulate::TroubleKind::client_pause, "client_pause"},
});

template <>
struct Members<simulate::Trouble> {
  template <class V>
  static void list(V& v) {
    v.required("kind", &simulate::Trouble::kind);
    v.optional("brokers", &simulate::Trouble::brokers);
    v.optional("from", &simulate::Trouble::from);
    v.optional("to", &simulate::Trouble::to);
    v.optional("period", &simulate::Trouble::period);
    v.optional("lasts", &simulate::Trouble::lasts);
    v.optional("delay", &simulate::Trouble::delay);
    v.optional("one_in", &simulate::Trouble::one_in);
    v.optional("queues", &simulate::Trouble::queues);
    v.optional("every", &simulate::Trouble::every);
    v.optional("code", &simulate::Trouble::code);
    v.optional("rate", &simulate::Trouble::rate);
    v.optional("load", &simulate::Trouble::load);
  }
};

template <>
struct Members<simulate::Topic> {
  template <class V>
  static void list(V& v) {
    v.optional("brokers", &simulate::Topic::brokers);
    v.optional("queues", &simulate::Topic::queues);
    v.optional("mode", &simulate::Topic::mode);
  }
};

template <>
struct Members<simulate::Scenario> {
  template <class V>
  static void list(V& v) {
    v.required("about", &simulate::Scenario::about);
    v.optional("brokers", &simulate::Scenario::brokers);
    v.optional("queues", &simulate::Scenario::queues);
    v.optional("rate", &simulate::Scenario::rate);
    v.optional("spread", &simulate::Scenario::spread);
    v.optional("busy_after", &simulate::Scenario::busy_after);
    v.optional("busy_cost", &simulate::Scenario::busy_cost);
    v.optional("round_trip_us", &simulate::Scenario::round_trip_us);
    v.optional("producers", &simulate::Scenario::producers);
    v.optional("load", &simulate::Scenario::load);
    v.optional("threads", &simulate::Scenario::threads);
    v.optional("mode", &simulate::Scenario::mode);
    v.optional("timeout", &simulate::Scenario::timeout);
    v.optional("retries", &simulate::Scenario::retries);
    v.optional("late", &simulate::Scenario::late);
    v.optional("count_from", &simulate::Scenario::count_from);
    v.optional("end", &simulate::Scenario::end);
    v.optional("topics", &simulate::Scenario::topics);
    v.optional("troubles", &simulate::Scenario::troubles);
  }
};

template <>
struct Members<simulate::ClientConfig> {
  template <class V>
  static void list(V& v) {
    v.required("name", &simulate::ClientConfig::name);
    v.required("revision", &simulate::ClientConfig::revision);
    v.optional("settings", &simulate::ClientConfig::settings);
    v.optional("timeout", &simulate::ClientConfig::timeout);
    v.optional("retries", &simulate::ClientConfig::retries);
    v.optional("cap", &simulate::ClientConfig::cap);
    v.optional("close_on_timeout", &simulate::ClientConfig::close_on_timeout);
  }
};

}  // namespace sidestep

namespace sidestep::simulate {

/// Reads a file, and returns what `read` makes of its text. Throws check::FormError that starts with the file's name.
auto read_from(const std::string& file, auto read) {
  const std::string text = check::read_file(file);
  try {
    return read(std::string_view(text));
  } catch (const check::FormError& error) {
    throw check::FormError(file + ": " + error.what());
  }
}

}  // namespace sidestep::simulate
