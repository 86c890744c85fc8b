#include "sidestep/producer/name_servers.h"

#include <algorithm>
#include <utility>

#include "sidestep/protocol/requests.h"
#include "sidestep/protocol/responses.h"
#include "sidestep/support/json/printable.h"

namespace sidestep::producer {
namespace {

/// [TP-7] How long a refresh waits for a name server. It is what Java gives one.
constexpr Duration kRefreshTimeout = std::chrono::seconds(3);

/// The shares of a send's time that stay free for the template's query and for the attempts.
constexpr std::size_t kSharesAfterUnknown = 2;

}  // namespace

NameServers::NameServers(Remoting& remoting, std::vector<protocol::Address> addresses,
                         std::int32_t default_topic_queue_nums)
    : remoting_(remoting),
      addresses_(std::move(addresses)),
      default_topic_queue_nums_(default_topic_queue_nums) {}

/// Asks the servers in turn until one has a route. One that has just restarted knows no topic, so
/// its "unknown" does not end the query. Java: updateTopicRouteInfoFromNameServer.
auto NameServers::query(const Question& question, QuerySeries& series) -> Result {
  const std::size_t count = addresses_.size();
  const std::size_t first = preferred_;
  RouteFailure failure{RouteQueryFailure::timed_out, "no time is left to ask a name server"};
  Duration fastest_unknown = Duration::max();
  for (std::size_t asked = 0; asked < count && !is_stopped_; ++asked) {
    const std::size_t server = (first + asked) % count;
    // Otherwise a hung one would delay a refresh again for each deleted topic.
    const bool was_called_unknown = failure.is_unknown() || question.is_template;
    if (was_called_unknown && series.timed_out.contains(server)) continue;

    const Time start = remoting_.now();
    const std::size_t shares = count - asked + (failure.is_unknown() ? kSharesAfterUnknown : 0);
    const Duration timeout =
        series.deadline ? (*series.deadline - start) / Duration::rep(shares) : kRefreshTimeout;
    if (timeout <= Duration::zero()) break;
    Result result = ask(server, question, start + timeout);
    if (std::holds_alternative<TopicRoute>(result)) {
      preferred_ = server;
      return result;
    }

    const Duration latency = remoting_.now() - start;
    if (latency >= timeout) series.timed_out.insert(server);
    const auto& latest = std::get<RouteFailure>(result);
    if (latest.is_unknown() && latency < fastest_unknown) {
      fastest_unknown = latency;
      preferred_ = server;
    }
    const std::string who = "name server " + text(addresses_[server]) + ": ";
    if (!failure.is_unknown()) failure = {latest.kind, printable_line(who + latest.reason)};
  }
  if (!failure.is_unknown()) preferred_ = first + 1;
  return failure;
}

auto NameServers::ask(std::size_t server, const Question& question, Time deadline) -> Result {
  const protocol::RouteRequest request{question.is_template ? core::kTemplateTopic
                                                            : question.topic};
  try {
    const protocol::Address& address = addresses_[server];
    return read(remoting_.invoke_sync(address, to_command(request), deadline), question);
  } catch (const TransportError& error) {
    using enum RouteQueryFailure;
    const bool is_late = error.outcome == AttemptOutcome::timed_out;
    return RouteFailure{is_late ? timed_out : connect_failed, error.what()};
  }
}

auto NameServers::read(const protocol::Command& response, const Question& question) const
    -> Result {
  using enum RouteQueryFailure;
  if (response.code == core::kTopicNotExist)
    return RouteFailure{unknown_topic, "it does not know the topic " + question.topic};

  auto route = protocol::read_route_response(response);
  if (!route) return RouteFailure{bad_response, describe(route.error())};
  if (question.is_template) *route = from_template(std::move(*route), default_topic_queue_nums_);
  auto converted = to_publish_info(*route);
  if (const auto* error = std::get_if<RouteError>(&converted))
    return RouteFailure{bad_response, name_of(error->kind) + (" route: " + error->part)};
  QueueList& list = std::get<PublishInfo>(converted).list;
  std::ranges::sort(list.brokers);  // [RT-6] each name server has its own order, which is no change
  // An invalid address fails the attempts at its broker, and the others still work.
  return TopicRoute{std::move(list), protocol::masters_of(*route)};
}

}  // namespace sidestep::producer
