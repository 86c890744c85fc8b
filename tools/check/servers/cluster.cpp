#include "check/servers/cluster.h"

#include <charconv>

namespace sidestep::check {
namespace {

/// The number of the send. A client may wrap the body, for example in quotes.
std::optional<std::size_t> number_in(std::string_view body) {
  const std::size_t at = body.find(kBodyPrefix);
  std::size_t number = 0;
  if (at == body.npos ||
      std::from_chars(body.data() + at + kBodyPrefix.size(), body.data() + body.size(), number)
              .ec != std::errc())
    return {};
  return number;
}

}  // namespace

Cluster::Cluster(Record& record) : record_(record) {
  apply(SetState{.servers = kServers});
  apply(SetRoute{.brokers = {{"a"}, {"b"}, {"c"}}});
}

void Cluster::apply(const SetState& set) {
  for (const std::string& server : set.servers) {
    states_[server] = set;
    note_change(server);
  }
}

void Cluster::apply(const SetRoute& route) {
  for (const std::string& topic : route.topics) {
    routes_[topic] = route.brokers;
    for (const RouteEntry& entry : route.brokers) known_[topic][entry.broker] = entry;
  }
  for (const std::string& server : kServers) note_change(server);
}

void Cluster::note_change(const std::string& server) {
  const std::vector<RouteEntry>& route = routes_[kTopic];
  const auto entry = std::ranges::find(route, server, &RouteEntry::broker);
  record_.changes.push_back({record_.now(), server, state(server),
                             entry == route.end() ? std::nullopt : std::optional(*entry)});
}

std::set<QueueName> Cluster::writable(const std::string& topic) const {
  std::set<QueueName> queues;
  if (!routes_.contains(topic)) return queues;
  for (const RouteEntry& entry : routes_.at(topic))
    for (std::int32_t id = 0;
         entry.role == Role::master && id < (record_.is_grpc ? 1 : entry.queues); ++id)
      queues.insert({entry.broker, id});
  return queues;
}

std::set<QueueName> Cluster::usable(const std::string& topic) const {
  std::set<QueueName> queues = writable(topic);
  std::erase_if(queues,
                [this](const QueueName& queue) { return state(queue.broker) != State::healthy; });
  return queues;
}

const std::vector<RouteEntry>* Cluster::query_route(const std::string& topic) {
  record_.route_queries.push_back(record_.now());
  const auto found = routes_.find(topic);
  if (found == routes_.end() || found->second.empty()) return nullptr;
  offered_[topic].merge(writable(topic));
  return &found->second;
}

/// Like a real broker, a read-only one stores what it gets.
Reply Cluster::decide(const std::string& topic, const QueueName& queue) const {
  const SetState& set = states_.at(queue.broker);
  if (set.state == State::grey) return {Reply::Kind::silence};
  if (set.state == State::resets) return {Reply::Kind::close};
  if (set.state == State::busy) return {Reply::Kind::busy};
  if (!known_.contains(topic) || !known_.at(topic).contains(queue.broker))
    return {Reply::Kind::no_topic};
  const RouteEntry& entry = known_.at(topic).at(queue.broker);
  if (set.state == State::unavailable || entry.role == Role::slave)
    return {Reply::Kind::unavailable};
  if (queue.id >= entry.queues) return {Reply::Kind::no_queue};
  return {Reply::Kind::confirm, set.state == State::slow ? set.delay : 0};
}

Reply Cluster::receive(const std::string& topic, const QueueName& queue,
                       const std::vector<std::string>& bodies) {
  constexpr std::size_t kMostRecorded = 1000;  // attempts of one send
  const SetState set = states_.at(queue.broker);
  const Reply reply = decide(topic, queue);
  const Attempt attempt{.at = record_.now(),
                        .queue = queue,
                        .met = set.state,
                        .is_stored = reply.kind == Reply::Kind::confirm,
                        .was_offered = offered_[topic].contains(queue),
                        .is_in_route = writable(topic).contains(queue)};
  for (const std::string& body : bodies) {
    const std::optional<std::size_t> number = number_in(body);
    if (number && *number < record_.sends.size() &&
        record_.sends[*number].attempts.size() < kMostRecorded)
      record_.sends[*number].attempts.push_back(attempt);
  }
  if (set.once) apply(SetState{.servers = set.servers});
  return set.state == State::loses_answers ? Reply{Reply::Kind::close} : reply;
}

}  // namespace sidestep::check
