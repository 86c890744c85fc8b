#include "tools/check/servers/cluster.h"

#include "sidestep/support/json/printable.h"

namespace sidestep::check {
namespace {

const std::vector<RouteEntry> kUsualRoute{{"a"}, {"b"}, {"c"}};
/// Stopping servers 5.2.0 to 5.3.1 say "go away" to later clients than this one, which is 5.1.4,
/// and serve the others. Newer servers say it to fewer clients.
constexpr std::int32_t kLastVersionWithoutGoAway = 441;

bool is_burst(const Record& record) {
  return std::ranges::count(record.sends, 0, &SendRecord::results) > 1;
}

}  // namespace

Cluster::Cluster(Record& record, test_cluster::ServerSeries routes)
    : series(routes), record_(record) {
  apply(SetState{.servers = kNameServers});
  apply(SetState{.servers = kBrokers});
  for (const std::string& broker : kBrokers) states_[slave_of(broker)] = {};
  apply(SetRoute{.brokers = kUsualRoute});
}

void Cluster::apply(const SetState& set) {
  for (const std::string& server : set.servers) {
    states_[server] = set;
    record_change(server);
  }
}

void Cluster::apply(const SetRoute& route) {
  for (const std::string& topic : route.topics) {
    routes_[topic] = route.brokers;
    for (const RouteEntry& entry : route.brokers) known_[topic][entry.broker] = entry;
  }
  for (const std::string& server : kBrokers) record_change(server);
}

/// [DL-7] A message for the old master follows an old route, and is not misrouted.
void Cluster::fail_over(const std::string& broker) {
  for (auto& [topic, offered] : offered_) {
    for (const MessageQueue& queue : std::set(offered))
      if (queue.broker_name == broker) offered.insert({slave_of(broker), queue.queue_id});
  }
}

State Cluster::state_for(const std::string& server, std::int32_t version) const {
  const bool is_served = state(server) == State::stopping && version <= kLastVersionWithoutGoAway;
  return is_served ? State::healthy : state(server);
}

std::vector<std::string> Cluster::unhealthy_servers() const {
  std::vector<std::string> servers;
  for (const auto& [server, set] : states_)
    if (set.state != State::healthy) servers.push_back(server);
  return servers;
}

void Cluster::make_writable(const std::string& topic) {
  if (writable(topic).empty()) apply(SetRoute{.brokers = kUsualRoute, .topics = {topic}});
}

void Cluster::record_refusal(std::string_view reason) {
  constexpr std::size_t kMaxReasons = 5;
  if (record_.refusals.size() < kMaxReasons)
    record_.refusals.insert(printable_line(reason, /*max_bytes=*/200));
}

void Cluster::record_change(const std::string& server) {
  const std::vector<RouteEntry>& route = routes_[kTopic];
  const auto entry = std::ranges::find(route, server, &RouteEntry::broker);
  record_.changes.push_back({.at = record_.now(),
                             .server = server,
                             .state = state(server),
                             .entry = entry == route.end() ? std::nullopt : std::optional(*entry)});
}

std::vector<MessageQueue> Cluster::writable(const std::string& topic) const {
  std::vector<MessageQueue> queues;
  if (!routes_.contains(topic)) return queues;
  for (const RouteEntry& entry : routes_.at(topic)) {
    if (!entry.is_writable()) continue;
    for (std::int32_t id = 0; id < (record_.is_grpc ? 1 : entry.queues); ++id)
      queues.push_back({entry.broker, id});
  }
  return queues;
}

std::set<MessageQueue> Cluster::usable(const std::string& topic) const {
  std::set<MessageQueue> queues;
  for (const MessageQueue& queue : writable(topic))
    if (state(queue.broker_name) == State::healthy) queues.insert(queue);
  return queues;
}

/// [DL-26] The first query takes as long as on a real network. So all sends of a burst begin while
/// the client has no route, and chance does not decide.
Millis Cluster::route_delay(const std::string& topic) {
  constexpr Millis kFirstQuery = 50;
  return queried_topics_.insert(topic).second ? kFirstQuery : 0;
}

const std::vector<RouteEntry>* Cluster::query_route(const std::string& topic) {
  record_route_query();
  const auto found = routes_.find(topic);
  if (found == routes_.end() || found->second.empty()) return nullptr;
  const std::vector<MessageQueue> queues = writable(topic);
  offered_[topic].insert(queues.begin(), queues.end());
  auto route = std::ranges::find(record_.routes, queues);
  if (route == record_.routes.end()) route = record_.routes.insert(route, queues);
  last_read_[topic] = static_cast<std::size_t>(route - record_.routes.begin());
  return &found->second;
}

/// Like a real broker, a read-only one stores what it gets.
Reply Cluster::decide(const std::string& topic, const MessageQueue& queue,
                      const SetState& set) const {
  const bool is_slave = std::ranges::count(kBrokers, queue.broker_name) == 0;
  if (is_slave) return {Reply::Kind::busy};
  if (set.state == State::unavailable) return {Reply::Kind::unavailable};
  if (set.state == State::errs) return {Reply::Kind::error};
  if (set.state == State::forbids) return {Reply::Kind::forbidden};
  if (set.state == State::lacks_topic) return {Reply::Kind::no_topic};
  if (set.state == State::stopping) return {Reply::Kind::go_away};
  if (set.state == State::grey) return {Reply::Kind::silence};
  if (set.state == State::resets) return {Reply::Kind::close};
  if (set.state == State::busy) return {Reply::Kind::busy};
  if (set.state == State::rejects) return {Reply::Kind::illegal};
  if (!known_.contains(topic) || !known_.at(topic).contains(queue.broker_name))
    return {Reply::Kind::no_topic};
  const RouteEntry& entry = known_.at(topic).at(queue.broker_name);
  if (queue.queue_id >= std::max(entry.queues, entry.read_queues.value_or(0)))
    return {Reply::Kind::no_queue};
  if (set.state == State::slow) return {.delay = set.delay};
  return {.delay = is_burst(record_) ? kLatencyInBurst : 0,
          .is_flushed = set.state != State::unflushed};
}

/// A body that names no send belongs to the oldest open one. But in an unknown topic it is a
/// message of the client itself, such as a trace.
std::optional<std::size_t> Cluster::send_of(const std::string& topic,
                                            const Arrival& message) const {
  if (const auto named = send_named_in(message.body, record_)) return named;
  if (!known_.contains(topic) || record_.sends.empty()) return std::nullopt;
  const auto open = std::ranges::find(record_.sends, 0, &SendRecord::results);
  return record_.number_of(open == record_.sends.end() ? record_.sends.back() : *open);
}

Reply Cluster::receive(const std::string& topic, const MessageQueue& queue,
                       const std::vector<Arrival>& messages, std::int32_t version) {
  constexpr std::size_t kMaxRecorded = 1000;  // attempts of one send
  SetState set = states_.at(queue.broker_name);
  set.state = state_for(queue.broker_name, version);
  const Reply reply = decide(topic, queue, set);
  Attempt attempt{.at = record_.now(),
                  .queue = queue,
                  .met = set.state,
                  .topic = topic,
                  .is_stored = reply.kind == Reply::Kind::confirm,
                  .was_offered = offered_[topic].contains(queue),
                  .is_in_route = std::ranges::count(writable(topic), queue) > 0,
                  .route = last_read_[topic]};
  const bool loses_response = set.state == State::resets_after_storing;
  if (attempt.is_stored && !loses_response) attempt.confirmed_at = attempt.at + reply.delay;
  for (const Arrival& message : messages) {
    const std::optional<std::size_t> send = send_of(topic, message);
    if (!send || record_.sends[*send].attempts.size() >= kMaxRecorded) continue;
    const std::string body = record_.body_of(*send);
    attempt.id = message.id;
    attempt.labels = message.labels;
    attempt.damage = message.damage;
    for (const auto& [label, value] : message.labels) record_.labels.insert(label.first);
    // A framework may write the body as a string of JSON.
    attempt.is_intact = message.body == body || message.body == '"' + body + '"';
    record_.sends[*send].attempts.push_back(attempt);
  }
  if (set.once) apply(SetState{.servers = set.servers});
  return loses_response ? Reply{Reply::Kind::close} : reply;
}

}  // namespace sidestep::check
