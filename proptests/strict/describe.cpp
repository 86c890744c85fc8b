#include "proptests/strict/describe.h"

namespace sidestep::proptests {
namespace {

using namespace events;

struct Describer {
  std::string operator()(const SetClock& e) const { return text("the time is ", e.now, " ms"); }
  std::string operator()(const SetRoute& e) const {
    std::string words = "topic " + e.topic + " has the brokers";
    for (const std::string& broker : e.list.brokers) words += " " + broker;
    words += " and the queues";
    for (const MessageQueue& queue : e.list.queues)
      words += text(" ", queue, e.list.owners.empty() ? "" : "@" + e.list.owner_of(queue));
    return words;
  }
  std::string operator()(const SetCursor& e) const {
    return text("the cursor of topic ", e.topic, " is ", e.value);
  }
  std::string operator()(const Forget& e) const { return "the producer forgets " + e.broker; }
  std::string operator()(const Begin& e) const {
    return text("send ", e.slot, " starts: topic ", e.topic, ", timeout ", e.timeout,
                " ms, retries ", e.retries,
                e.attempt_timeout > 0 ? text(", attempt_timeout ", e.attempt_timeout, " ms") : "",
                e.queue ? text(", queue ", *e.queue) : "", e.oneway ? ", oneway" : "",
                e.retry_not_ok ? ", retry_not_ok" : "", e.blocking ? "" : ", not blocking",
                e.queries_routes ? ", queries_routes" : "",
                e.retry_until_timeout ? ", retry_until_timeout" : "",
                e.key ? ", key " + *e.key : "", e.follows_route ? ", follows_route" : "",
                e.jitter ? ", jitter" : "");
  }
  std::string operator()(const Report& e) const {
    return text("send ", e.slot, ", ",
                e.attempt == 0 ? "last open attempt" : text("attempt ", e.attempt), ": ",
                name_of(e.what), code(e.code));
  }
  std::string operator()(const Timer& e) const { return text("send ", e.slot, ": timer"); }
  std::string operator()(const RouteQueried& e) const {
    const char* const result = !e.failure                                       ? "succeeds"
                               : e.failure == RouteQueryFailure::unknown_topic  ? "finds no topic"
                               : e.failure == RouteQueryFailure::no_name_server ? "has no server"
                                                                                : "fails";
    return text("send ", e.slot, ": the route query ", result);
  }

  std::string operator()(const NoAction&) const { return "no action"; }
  std::string operator()(const RouteQuery& a) const {
    return text("query the ", a.from_template ? "template's " : "", "route for ", a.limit, " ms");
  }
  std::string operator()(const Attempt& a) const {
    return text("attempt ", a.number, " at ", a.queue,
                a.broker == a.queue.broker_name ? "" : "@" + a.broker, " for ", a.limit, " ms",
                refresh(a));
  }
  std::string operator()(const Waiting& a) const {
    return text("wait for ", a.limit, " ms", refresh(a));
  }
  std::string operator()(const Finished& a) const {
    return text("end as ", name_of(a.outcome), code(a.code), " after attempt ", a.attempts,
                refresh(a));
  }

  static std::string code(std::int32_t number) { return number == 0 ? "" : text(" ", number); }
  static const char* refresh(const auto& a) { return a.refresh ? ", and refresh the route" : ""; }
};

}  // namespace

std::string describe(const Event& event) { return std::visit(Describer{}, event); }
std::string describe(const Action& action) { return std::visit(Describer{}, action); }

}  // namespace sidestep::proptests
