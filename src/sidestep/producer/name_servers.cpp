#include "sidestep/producer/name_servers.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "sidestep/protocol/requests.h"
#include "sidestep/protocol/responses.h"
#include "sidestep/support/json/printable.h"

namespace sidestep::producer {
namespace {

using namespace std::chrono_literals;

/// How long a name server may take while another one is left to ask.
constexpr Duration kUsualTimeout = 1s;
/// The same if the name servers are slow. It is what Java gives a name server.
constexpr Duration kSlowTimeout = 3s;
/// How long a name server counts as hung after a timeout.
constexpr Duration kHungTime = 10s;
/// How long it may then take to contradict another one.
constexpr Duration kHungTimeout = 100ms;

Duration fraction_of(Duration time, int numerator, int denominator) {
  return std::chrono::floor<std::chrono::milliseconds>(time) * numerator / denominator;
}

/// Whether the server has said what it knows.
bool is_answer(const NameServers::Result& result) {
  const auto* failure = std::get_if<RouteFailure>(&result);
  return !failure || failure->kind == RouteQueryFailure::unknown_topic;
}

}  // namespace

NameServers::NameServers(Remoting& remoting, std::vector<protocol::Address> addresses,
                         std::int32_t default_topic_queue_nums)
    : remoting_(remoting),
      addresses_(std::move(addresses)),
      default_topic_queue_nums_(default_topic_queue_nums),
      hung_until_(addresses_.size()) {}

/// Asks the servers in turn until one answers. Java: updateTopicRouteInfoFromNameServer.
auto NameServers::query(const Question& question, Time deadline) -> Result {
  const Duration usual_timeout = std::min(kUsualTimeout, fraction_of(deadline - now(), 1, 2));
  const Duration timeout = std::max(usual_timeout, expected_latency_.load());
  Result result =
      RouteFailure{RouteQueryFailure::timed_out, "no time is left to ask a name server"};
  bool has_timed_out = false;
  std::size_t server = preferred_;
  for (std::size_t left = addresses_.size(); left > 0 && now() < deadline; --left) {
    const Time start = now();
    const Time limit = left == 1 ? deadline : std::min(deadline, start + timeout);
    result = ask(server, question, limit);
    if (is_answer(result)) {
      prefer(server, start);
      if (std::holds_alternative<TopicRoute>(result)) return result;
      const Time end = deadline - (now() - start);  // the template's query will take as long
      return ask_the_others(next(server), left - 1, question, end).value_or(std::move(result));
    }
    has_timed_out = has_timed_out || now() >= limit;
    // If a slow server got only the rest of the time, ask it first next time, so it is not starved.
    const bool was_cut_short = left < addresses_.size() && now() >= deadline;
    if (timeout == kSlowTimeout && was_cut_short) break;
    server = next(server);
    preferred_ = server;
  }
  if (!has_timed_out) return result;
  // The servers may only be slow, and then the usual timeout would fail each later query, too.
  expected_latency_ = kSlowTimeout;
  return ask_the_hung_ones(question, deadline).value_or(std::move(result));
}

std::optional<TopicRoute> NameServers::give_last_chance(const std::string& topic, Time deadline) {
  if (now() < next_last_chance_.load()) return std::nullopt;
  std::optional<Result> result = ask_the_hung_ones({topic, /*is_template=*/false}, deadline);
  if (!result) return std::nullopt;
  if (auto* route = std::get_if<TopicRoute>(&*result)) return std::move(*route);
  if (!is_answer(*result)) next_last_chance_ = now() + kHungTime;
  return std::nullopt;
}

/// A name server that has just restarted knows no topic, so its word alone does not count. Returns
/// the first route that one of the `left` servers from `server` on has.
auto NameServers::ask_the_others(std::size_t server, std::size_t left, const Question& question,
                                 Time deadline) -> std::optional<Result> {
  for (; left > 0 && now() < deadline; --left, server = next(server)) {
    // It may know the topic itself, and then its template would lead to the wrong brokers.
    if (question.is_template && is_hung(server)) continue;
    const Time start = now();
    const Duration timeout =
        is_hung(server) ? kHungTimeout : std::max(kUsualTimeout, expected_latency_.load());
    const Duration share = fraction_of(deadline - start, 2, 3);  // the attempts need time, too
    Result result = ask(server, question, start + std::min(timeout, share));
    if (std::holds_alternative<TopicRoute>(result)) {
      prefer(server, start);
      return result;
    }
  }
  return std::nullopt;
}

/// Gives the rest of the time to the servers that count as hung, until one answers. Returns the
/// result of the last one that it has asked.
auto NameServers::ask_the_hung_ones(const Question& question, Time deadline)
    -> std::optional<Result> {
  std::optional<Result> result;
  for (std::size_t server = 0; server < addresses_.size() && now() < deadline; ++server) {
    if (!is_hung(server)) continue;
    const Time start = now();
    result = ask(server, question, deadline);
    if (is_answer(*result)) {
      prefer(server, start);
      break;
    }
  }
  return result;
}

/// The server has just answered a request that began at `start`. Its next answer may take longer.
void NameServers::prefer(std::size_t server, Time start) {
  preferred_ = server;
  expected_latency_ = std::min(kSlowTimeout, fraction_of(now() - start, 3, 2));
}

auto NameServers::ask(std::size_t server, const Question& question, Time deadline) -> Result {
  const protocol::RouteRequest request{question.is_template ? core::kTemplateTopic
                                                            : question.topic};
  const bool was_hung = is_hung(server);
  Result result;
  try {
    result =
        read(remoting_.invoke_sync(addresses_[server], to_command(request), deadline), question);
  } catch (const TransportError& error) {
    using enum RouteQueryFailure;
    const bool is_late = error.outcome == AttemptOutcome::timed_out;
    result = RouteFailure{is_late ? timed_out : connect_failed, error.what()};
  }
  if (is_answer(result) || now() < deadline) {
    hung_until_[server] = Time();
  } else if (!was_hung) {  // or else the short timeout would keep a slow server hung
    hung_until_[server] = now() + kHungTime;
  }
  if (auto* failure = std::get_if<RouteFailure>(&result)) {
    failure->reason =
        printable_line("name server " + text(addresses_[server]) + ": " + failure->reason);
  }
  return result;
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
