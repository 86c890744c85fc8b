// Generates calls. Most numbers are boundary values of a table, of a timeout, or of Java's int.
#include "proptests/model/calls.h"

namespace sidestep::proptests {
namespace {

using model::Millis;
using support::Random;

/// A new name makes the classes reuse the number of a broker that has left.
Route random_route(Random& random) {
  Route route;
  for (const std::string& broker : random.some(kBrokers, random.of({30U, 60U})))
    route[broker] = random.of({0, 1, 1, 2, 3, 4});
  if (random.percent(30)) route[text("new-", random.below(100))] = random.of({0, 1});
  return route;
}

/// The time until an isolation or an attempt ends, or a usual latency.
Millis random_wait(Random& random, const ModelProducer& model) {
  std::vector<Millis> waits{0, 100, 550, 3000};
  const Millis now = model.strategy.now;
  for (const auto& [broker, item] : model.strategy.items)
    if (item.until > now) waits.push_back(item.until - now);
  for (const auto& [thread, open] : model.sends)
    waits.push_back(open.send.attempt.start + open.send.attempt.timeout - now);
  return random.of(waits);
}

model::SendOptions random_options(Random& random, bool is_modern) {
  model::SendOptions options{.timeout = random.of({3000, 3000, 0, 100, 1000000}),
                             .retries = random.of({2, 2, 0, 1, 5, INT32_MAX}),
                             .retry_not_ok = random.percent(40),
                             .oneway = random.percent(10)};
  if (is_modern && random.percent(40)) options.attempt_timeout = random.of({1, 1000, 5000});
  if (random.percent(10)) options.queue = {random.of(kBrokers), 1};
  return options;
}

Call::Kind random_kind(Random& random) {
  using enum Call::Kind;
  if (random.percent(70)) return random.of({wait, update, select, start_send, report, report});
  return static_cast<Call::Kind>(random.between(0, bad_argument));
}

}  // namespace

Call random_call(Random& random, const ModelProducer& model) {
  const bool is_modern = model.strategy.behaviour == model::modern;
  Call call{.kind = random_kind(random),
            .thread = random.percent(50) ? 0 : random.below(kThreads),
            .topic = random.percent(50) ? 0 : random.below(kTopics),
            .number = random.int32_edge(),
            .time = random.between(-1, 1),
            .broker = random.of(kBrokers),
            .last = random.percent(50) ? "" : random.of(kBrokers),
            .on = random.percent(70),
            .failed = random.percent(40),
            .reachable = !is_modern || random.percent(60),
            .reset = is_modern && random.percent(30),
            .blocking = random.percent(70),
            .options = random_options(random, is_modern)};
  std::tie(call.what, call.code) = random_result(random);
  call.time += call.kind == Call::wait
                   ? random_wait(random, model)
                   : random.of({0, 0, 50, 100, 550, 1000, 1800, 2000, 3000, 5000, 15000});
  if (model.versions[model.current[call.topic]].queues.empty() && random.percent(80))
    call.kind = Call::set_route;
  if (call.kind == Call::set_route) call.route = random_route(random);
  if (call.kind == Call::set_tables && random.percent(80))
    call.table = {{random.of({0, 100}), 2000}, {random.of({10000, 10001, 30000, 30001}), 1}};
  if (!model.allows(call))
    call.kind = model.sends.contains(call.thread) ? Call::report : Call::start_send;
  return call;
}

}  // namespace sidestep::proptests
