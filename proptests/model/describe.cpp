// Formats calls and their results.
#include "proptests/model/calls.h"

namespace sidestep::proptests {
namespace {

std::string entries_of(const auto& map) {
  std::string words;
  for (const auto& [key, value] : map) words += text(" ", key, ":", value);
  return words;
}

std::string describe(const model::SendOptions& options) {
  return text(
      "timeout ", options.timeout, " ms, retries ", options.retries,
      options.attempt_timeout ? text(", attempt_timeout ", *options.attempt_timeout, " ms") : "",
      options.queue ? ", a queue of " + options.queue->broker : "",
      options.oneway ? ", oneway" : "", options.retry_not_ok ? ", retry_not_ok" : "");
}

}  // namespace

std::string describe(const Call& call) {
  const std::string topic = text("topic ", call.topic);
  const std::string after = call.last.empty() ? "" : " after " + call.last;
  const auto by_thread = [&](const auto&... parts) {
    return text("thread ", call.thread, " ", parts..., " (random number ", call.number, ")");
  };
  switch (call.kind) {
    case Call::wait: return text(call.time, " ms pass");
    case Call::set_route: return topic + " gets the route" + entries_of(call.route);
    case Call::set_counter: return by_thread("restarts its counter of ", topic);
    case Call::set_switch:
      return call.on ? "sendLatencyFaultEnable is on" : "sendLatencyFaultEnable is off";
    case Call::set_tables: return "the latency table is" + entries_of(call.table);
    case Call::update:
      return text("update ", call.broker, ": ", call.time, " ms", call.failed ? ", failed" : "",
                  call.reachable ? "" : ", unreachable");
    case Call::remove: return "remove the fault item of " + call.broker;
    case Call::pick: return by_thread("picks a broker");
    case Call::select: return by_thread("selects in ", topic, after, call.reset ? ", reset" : "");
    case Call::select_in_turn: return by_thread("takes the next queue of ", topic, after);
    case Call::start_send:
      return by_thread("sends to ", topic, ": ", describe(call.options),
                       call.blocking ? "" : ", not blocking");
    case Call::report: return by_thread("reports ", name_of(call.what), " ", call.code);
    case Call::timer: return by_thread("calls timer");
    default: return by_thread("passes a bad argument");
  }
}

std::string describe(const Step& step) {
  if (const auto& end = step.end)
    return text(name_of(end->outcome), " ", end->code, " after attempt ", end->attempts);
  return text(step.queue ? text("attempt ", step.attempt, " at ", *step.queue) : "a wait",
              " until ", detail::millis(step.deadline), " ms");
}

}  // namespace sidestep::proptests
