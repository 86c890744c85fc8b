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
    {simulate::TroubleKind::busy, "busy"},
    {simulate::TroubleKind::slow, "slow"},
    {simulate::TroubleKind::read_only, "read_only"},
    {simulate::TroubleKind::queues, "queues"},
    {simulate::TroubleKind::refused_messages, "refused_messages"},
});

template <>
struct Members<simulate::Trouble> {
  template <class V>
  static void list(V& v) {
    v.need("kind", &simulate::Trouble::kind);
    v.maybe("brokers", &simulate::Trouble::brokers);
    v.maybe("from", &simulate::Trouble::from);
    v.maybe("to", &simulate::Trouble::to);
    v.maybe("delay", &simulate::Trouble::delay);
    v.maybe("one_in", &simulate::Trouble::one_in);
    v.maybe("queues", &simulate::Trouble::queues);
    v.maybe("every", &simulate::Trouble::every);
    v.maybe("code", &simulate::Trouble::code);
  }
};

template <>
struct Members<simulate::Scenario> {
  template <class V>
  static void list(V& v) {
    v.need("about", &simulate::Scenario::about);
    v.maybe("brokers", &simulate::Scenario::brokers);
    v.maybe("queues", &simulate::Scenario::queues);
    v.maybe("rate", &simulate::Scenario::rate);
    v.maybe("busy_after", &simulate::Scenario::busy_after);
    v.maybe("producers", &simulate::Scenario::producers);
    v.maybe("load", &simulate::Scenario::load);
    v.maybe("late", &simulate::Scenario::late);
    v.maybe("end", &simulate::Scenario::end);
    v.maybe("troubles", &simulate::Scenario::troubles);
  }
};

template <>
struct Members<simulate::Client> {
  template <class V>
  static void list(V& v) {
    v.need("name", &simulate::Client::name);
    v.need("revision", &simulate::Client::revision);
    v.maybe("settings", &simulate::Client::settings);
    v.maybe("timeout", &simulate::Client::timeout);
    v.maybe("retries", &simulate::Client::retries);
    v.maybe("cap", &simulate::Client::cap);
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
