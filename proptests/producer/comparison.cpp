#include "proptests/producer/comparison.h"

namespace sidestep::proptests {
namespace {

using namespace producer::test;

producer::ProducerSettings settings_of(const Options& options, std::size_t name_servers) {
  producer::ProducerSettings settings = options.settings();
  for (std::size_t i = 0; i < name_servers; ++i)
    settings.namesrv_addr += std::string(kNameServers[i]) + ":9876;";
  return settings;
}

/// Each broker has its own. They are not in the order of the names.
std::int64_t epoch_of(const std::string& broker) { return broker[0] * 5 % 16; }

/// [QL-16] A broker also still lists the queues whose owners have a later epoch, as after a move.
QueueMapping mapping_of(const std::string& broker, const std::string& scope,
                        const std::vector<std::string>& owners) {
  std::map<std::int32_t, std::int32_t> local_ids;
  std::int32_t id = 0;
  for (const std::string& owner : owners) {
    if (!owner.empty() && epoch_of(owner) >= epoch_of(broker))
      local_ids.emplace(id, static_cast<std::int32_t>(local_ids.size()));
    ++id;
  }
  return {broker, scope, epoch_of(broker), /*total_queues=*/id, local_ids};
}

RouteData route_data_of(const PublishedRoute& published, const std::string& domain) {
  RouteData route = route_of(published.brokers);
  for (BrokerData& broker : *route.broker_datas)
    broker.broker_addrs = {{0, *broker.broker_name + domain + ":10911"}};
  route.topic_queue_mapping.emplace();
  for (const auto& [scope, owners] : published.scopes) {
    for (const std::string& owner : std::set(owners.begin(), owners.end()))
      if (!owner.empty())
        route.topic_queue_mapping->emplace(owner, mapping_of(owner, scope, owners));
  }
  return route;
}

/// Takes the queries out of the servers' records.
Queries take_queries(ScriptedServers& servers) {
  const std::vector<ScriptedServers::Call> calls = std::exchange(servers.queries, {});
  if (calls.empty()) return {};
  Queries queries{.were_made = true};
  for (const ScriptedServers::Call& call : calls) {
    const Reply& reply = servers.faults.at(call.host);
    const Time end = std::min(call.start + milliseconds(reply.latency), call.deadline);
    queries.duration = in_ms(end) - in_ms(calls.front().start);
    if (reply.what == AttemptOutcome::response && end < call.deadline &&
        call.request.ext.at("topic") == "T")
      queries.got_route = true;
  }
  return queries;
}

/// Takes the calls of a send out of the servers' records.
Observation observe(ScriptedServers& servers, const SendEnd& end) {
  Observation seen;
  seen.of_send = take_queries(servers);
  for (const ScriptedServers::Call& call : std::exchange(servers.sends, {})) {
    const protocol::SendRequest message = call.message();
    const std::string queue = message.broker_name.value() + "/" + std::to_string(message.queue_id);
    seen.requests.push_back({call.host, queue, in_ms(call.start), in_ms(call.deadline),
                             call.reuse == producer::Transport::Reuse::no});
  }
  if (const auto* error = std::get_if<producer::SendError>(&end)) {
    seen.outcome = error->end->outcome;
    seen.code = error->end->code;
  } else {
    const auto& result = std::get<producer::SendResult>(end);
    seen.outcome = SendOutcome::stored;
    seen.code = static_cast<std::int32_t>(result.send_status);
    seen.stored_in = result.message_queue;
  }
  return seen;
}

}  // namespace

template <class Rule>
Comparison<Rule>::Comparison(const Options& options, PublishedRoute first_route,
                             std::size_t name_servers)
    : scripted_(settings_of(options, name_servers)),
      model_(std::same_as<Rule, Modern> ? model::modern : model::classic, options, name_servers),
      route_(std::move(first_route)) {}

template <class Rule>
auto Comparison<Rule>::play(const Round& round) -> Both {
  ScriptedServers& servers = *scripted_.servers;
  if (round.new_route) route_ = *round.new_route;
  for (auto& [scope, owners] : route_.scopes) {
    if (round.queues_move) std::ranges::rotate(owners, owners.begin() + 1);
  }
  servers.routes["T"] = route_data_of(route_, round.domain);
  for (std::size_t i = 0; i < kNameServers.size(); ++i)
    servers.faults[kNameServers[i]] = round.name_servers[i];
  servers.script = round.replies;
  servers.time += milliseconds(round.pause);
  const core::Millis start = in_ms(servers.time);

  if (round.refreshes) scripted_.producer.refresh_routes();
  const Queries of_refresh = take_queries(servers);
  Observation actual = observe(servers, send_to(scripted_.producer, round.destination));
  actual.of_refresh = of_refresh;
  return {model_.play(round, route_, start, actual), actual};
}

template class Comparison<Classic>;
template class Comparison<Modern>;

}  // namespace sidestep::proptests
