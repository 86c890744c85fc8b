// A producer in virtual time, while its servers answer, refuse, fall silent, damage answers, and come back. Every send has one result in
// time, the result is honest, and only a broker that gave a reason is blamed.
#include "fuzz/session_world.h"

using namespace sidestep;
using namespace sidestep::fuzz;

namespace {

constexpr net::Millis kSpans[] = {0, 1, 100, 900, 3000, 10000, 29000, 60000};
constexpr net::Millis kDelays[] = {0, 0, 0, 1, 20, 300, 900, 4000};
constexpr std::int32_t kCodes[] = {1, 2, 13, 14, 16, 17, 205, 1500};

void trouble(Session& s, const Event& e) {
  embedded::Reaction reaction{static_cast<embedded::Reaction::Kind>(e.x % 6), kDelays[e.y % 8], kCodes[e.y / 8 % 8], "no", {}};
  const std::size_t who = e.who % (Session::kBrokers + 1);
  if (who == Session::kBrokers) return s.name_server.react([reaction](const wire::Command&) { return reaction; });
  const bool refuses = reaction.kind == embedded::Reaction::Kind::refuse, serves = reaction.kind == embedded::Reaction::Kind::serve;
  const bool overloaded = refuses && (reaction.code == 2 || reaction.code == 14);
  if (reaction.delay > 20 || overloaded || !(refuses || serves)) s.guilty.insert(s.brokers[who]->name());
  s.brokers[who]->react([reaction](const wire::Command&) { return reaction; });
}

void crash(Session& s, const Event& e) {
  embedded::Broker& broker = *s.brokers[e.who % Session::kBrokers];
  s.guilty.insert(broker.name());
  switch (e.x % 4) {
    case 0: return broker.stop();
    case 1: return broker.start();
    default: return broker.freeze(e.x % 4 == 2);
  }
}

void run(Session& s, const Event& e) {
  switch (e.kind % 8) {
    case 0:
    case 1:
    case 2: return s.send(e);
    case 3: return e.kind < 224 ? s.environment.run_for(kSpans[e.x % 8]) : s.command(e);
    case 4: return trouble(s, e);
    case 5: return e.kind < 224 ? trouble(s, e) : s.damage(e);
    case 6: return crash(s, e);
    default: return s.publish(e.who % 2 == 0 ? s.topic : "TBW102", e.x);
  }
}

void judge(Session& s) {
  s.environment.run_for(Session::kLongestSend + 1);
  require(s.producer->pending() == 0, "a send does not end");
  require(planted == 1 || s.shadow.same(), "the core's outcomes differ when it replays the trace");
  for (const std::string& name : s.shadow.blamed())
    require(s.routes_may_lie || s.guilty.contains(name), "a broker is blamed without a reason");
  for (const auto& one : s.sends) {
    const Sent& sent = *one;
    require(sent.outcomes == 1, "a send has no result, or more than one");
    require(sent.time_left >= 0, "a send ends after its timeout");
    for (const net::AttemptRecord& attempt : sent.result.attempts) require(*net::text(attempt.what) != 0, "an attempt has no text");
    if (const auto& error = sent.result.error) require(*net::text(error->kind) != 0 && !error->text.empty(), "an error has no text");
    if (sent.met_liar) continue;
    const bool stored = s.is_stored(sent.body);
    require(sent.oneway || !sent.result.ok() || stored, "a send reports that the message is stored, but no broker has it");
    require(!sent.result.error || sent.result.may_be_stored || !stored, "a send reports that no broker has the message, but one has it");
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  Events events(data, size);
  Session session(size % 4 == 0 ? 0 : data[size - 1]);  // a byte after the last whole event has the settings
  while (!events.ended()) run(session, events.next());
  judge(session);
  return 0;
}
