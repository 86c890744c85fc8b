#include "tests/net/failing_steps.h"

namespace sidestep::test {

namespace {

Call call(net::Message message, core::Mode mode = core::Mode::async, net::SendOptions options = {}) {
  return {{std::move(message)}, false, mode, std::move(options)};
}

constexpr Millis kLongestSend = 3000;

/// Whether the fault says something about the broker, so that the broker may be blamed. `used`: the connection is older than all pending
/// sends, so the broker may close it because it was idle.
bool is_telling(Step step, const Fault& fault, bool used) {
  using Kind = Fault::Kind;
  switch (fault.kind) {
    case Kind::late: return fault.delay > (step == Step::connect || step == Step::resolve ? 600 : 60);
    case Kind::closed:
    case Kind::half: return !used;
    case Kind::failed: return step == Step::write || (step == Step::read && !used);  // for connect: this machine has no socket left
    default: return true;
  }
}

}  // namespace

const Script& plain() {
  static const Script script = [] {
    const Call async = call({.topic = "T", .body = "hello"}), oneway = call({.topic = "T", .body = "oneway"}, core::Mode::oneway);
    return Script{{async, async, oneway, async, async, oneway}};
  }();
  return script;
}

const Script& varied() {
  static const Script script = [] {
    net::SendOptions named, selected;
    named.queue = core::QueueName{"b", 0};
    selected.selector = net::by_key("a key");
    const net::Message message{.topic = "T", .body = "hello"};
    return Script{{call({.topic = "new", .body = "hello"}),
                   {{message, message}, true, core::Mode::sync, {}},
                   call(message, core::Mode::async, named),
                   call(message, core::Mode::sync, selected),
                   call({.topic = "newer", .body = "hello"})},
                  2,
                  true};
  }();
  return script;
}

/// The server refuses the next request with the code `go_away`.
void ask_to_go_away(embedded::Server& server) {
  server.react([asked = false](const wire::Command&) mutable {
    const auto code = static_cast<std::int32_t>(wire::ResponseCode::go_away);
    return std::exchange(asked, true) ? embedded::Reaction{} : embedded::Reaction{.kind = embedded::Reaction::Kind::refuse, .code = code};
  });
}

const Script& eventful() {
  static const Script script = [] {
    Script all = plain();
    all.troubled = {"a"};
    all.meanwhile = [](World& world, net::Shell& shell, std::size_t i) {
      if (i == 2) world.broker(0).stop();
      if (i == 4) world.broker(0).start();
      if (i == 4) ask_to_go_away(world.broker(1));
      if (i == 5) ask_to_go_away(world.name_server);
      if (i == 5) shell.set_name_servers({world.name_server.address(), {"nowhere", 1}});
    };
    return all;
  }();
  return script;
}

Conversation::Conversation() : world_(2, 1), second_(world_.environment, {"names-2", 9876}) {
  for (embedded::NameServer* server : {&world_.name_server, &second_})
    for (const char* topic : {"T", "TBW102"})
      server->set_route(topic, embedded::route_over({{"a", world_.broker(0).address()}, {"b", world_.broker(1).address()}}, 1));
  world_.environment.set_latency(1);
}

void Conversation::fail_at(const Faults& faults, bool timers) {
  world_.environment.inject([this, faults, timers](Step step, std::size_t number, const Address& peer) {
    if (step == Step::timer && !timers) return Fault{Fault::Kind::late, 1000000};
    const Millis now = world_.environment.now();
    Line& line = lines_[peer];
    if (step == Step::connect) line = {now};
    if (step == Step::read) ++line.reads;
    const bool used = line.reads > 1 && now - line.opened > kLongestSend;
    const auto found = faults.find(number);
    if (found == faults.end()) return Fault{};
    course_.step = step;
    course_.failed_at = now;
    if (step == Step::timer) course_.lateness += found->second.delay;
    for (const auto& broker : world_.brokers)
      if (broker->address() == peer && is_telling(step, found->second, used)) course_.blamable.insert(broker->name());
    return found->second;
  });
}

Course Conversation::run(const Script& script) {
  SimEnvironment& environment = world_.environment;
  net::Settings settings;
  settings.watch = [this](const core::Event& event, const core::Outcome& outcome) { shadow_.step(event, outcome); };
  net::Shell shell(environment, settings, {{10, 0, 0, 1}, 7, 42});
  shell.start({world_.name_server.address(), second_.address()}, nullptr);
  course_.sends = script.calls.size();
  course_.due_by_then = course_.sends - (script.shutdown_meanwhile ? 1 : 0);
  course_.blamable.insert(script.troubled.begin(), script.troubled.end());
  for (std::size_t i = 0; i < script.calls.size(); ++i) {
    if (i == course_.due_by_then) rest(shell);
    if (script.meanwhile) script.meanwhile(world_, shell, i);
    shell.send(net::Call(script.calls[i]), environment.now(), false, [this](SendResult result) {
      ++course_.outcomes;
      course_.results.push_back(std::move(result));
    });
    if (i < course_.due_by_then) environment.run_for(i < script.quick ? 10 : 4000);
  }
  if (!script.shutdown_meanwhile) {
    rest(shell);
    send_afterwards(shell);
  }
  shell.shut_down([] {});
  environment.run_for(20000);
  course_.steps = environment.steps();
  course_.left_at_the_end = shell.pending();
  course_.blamed = shadow_.blamed();
  course_.replays = shadow_.same();
  return course_;
}

/// The first four sends may still meet the fault, for example in a read that began long ago. After a pause for isolations to end, the last
/// two must succeed.
void Conversation::send_afterwards(net::Shell& shell) {
  course_.recovered = world_.environment.now();
  const auto keep = [this](SendResult result) { course_.afterwards.push_back(std::move(result)); };
  for (int i = 0; i < 6; ++i) {
    shell.send(net::Call(plain().calls[0]), world_.environment.now(), false, keep);
    world_.environment.run_for(i == 3 ? 60000 : 4000);
  }
}

/// Leaves time for heartbeats, polls and probes, and then for everything pending to end.
void Conversation::rest(net::Shell& shell) {
  SimEnvironment& environment = world_.environment;
  environment.run_for(40000);
  environment.run_until(environment.now() + 20000, [&shell] { return shell.pending() == 0; });
  course_.left_pending = shell.pending();
  course_.ended_by_themselves = course_.outcomes;
}

Complaints wrong_with(const Course& course) {
  Complaints all;
  const auto must = [&all](bool holds, std::string complaint) {
    if (!holds) all.push_back(std::move(complaint));
  };
  must(course.outcomes == course.sends, "the number of outcomes differs from the number of sends");
  must(course.ended_by_themselves >= course.due_by_then, "a send did not end by itself");
  must(course.left_pending == 0, "requests stay pending after all sends");
  must(course.left_at_the_end == 0, "requests stay pending after the shutdown");
  must(course.replays, "the core's outcomes differ when it replays the trace");
  for (const SendResult& result : course.results) must(result.time.total <= 3000 + course.lateness, "a send took too long");
  for (const std::string& broker : course.blamed)
    must(course.blamable.contains(broker), "broker " + broker + " is blamed without a reason");
  if (!course.recovered || course.failed_at >= *course.recovered) return all;
  must(course.afterwards.size() == 6, "the number of outcomes differs from the number of later sends");
  std::string used;
  for (std::size_t i = 4; i < course.afterwards.size(); ++i) used += (used.empty() ? "" : " ") + route_taken(course.afterwards[i]);
  must(used == "a b" || used == "b a", "the last two sends must use both brokers, but used: " + used);
  return all;
}

}  // namespace sidestep::test
