#include "client/proptests/history/cluster.h"

#include <algorithm>
#include <boost/describe/enum_to_string.hpp>
#include <cstdint>

#include "client/proptests/history/responses.h"
#include "client/tests/unit/reactions.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::proptests::history {

using test::refusal;
using test_cluster::Reaction;

namespace {

/// An id has 32 digits: this prefix, and the sum of kFirstId and the number of its send.
constexpr std::string_view kIdPrefix = "FFFFFFFFFFFFFFFFFFFFFFFF";
constexpr std::size_t kFirstId = 10'000'000;
constexpr std::size_t kIdDigits = 8;

constexpr std::uint64_t kByteValues = 256;
constexpr Millis kSlowDelay = 1500;  ///< longer than the wait before a hedge

}  // namespace

std::string name_of(Topic topic) { return boost::describe::enum_to_string(topic, ""); }

std::string id_of(std::size_t number) {
  return std::string(kIdPrefix) + std::to_string(kFirstId + number);
}

std::vector<std::size_t> sends_in(std::string_view bytes) {
  std::vector<std::size_t> numbers;
  for (auto at = bytes.find(kIdPrefix); at != bytes.npos; at = bytes.find(kIdPrefix)) {
    bytes.remove_prefix(at + kIdPrefix.size());
    numbers.push_back(std::stoul(std::string(bytes.substr(0, kIdDigits))) - kFirstId);
  }
  return numbers;
}

Cluster::Cluster(test::SimEnvironment& environment, History& history)
    : environment_(environment), history_(history) {
  environment.set_latency(history.setup.latency);
  environment.inject([this](test::IoStep step, std::size_t, const protocol::Address& peer) {
    return network_fault(step, peer);
  });
  test_cluster::Server* const servers[] = {&first_names_, &second_names_, &a_, &b_, &c_, &new_a_};
  for (test_cluster::Server* server : servers)
    server->react([this, server](const auto& request) { return react(*server, request); });
  publish_routes(first_names_);
  publish_routes(second_names_);
}

std::string Cluster::name_servers() const {
  if (history_.setup.has_proxy) return text(proxy_.address());
  return text(first_names_.address()) + ";" + text(second_names_.address());
}

// ---- Faults ----

void Cluster::apply(const SetFault& step) {
  const bool has_a = step.servers == Servers::a_and_b || step.servers == Servers::a;
  const bool has_b = step.servers == Servers::a_and_b || step.servers == Servers::b;
  if (has_a) set_fault(a_, step);
  if (has_b) set_fault(b_, step);
  if (!has_a && !has_b) set_fault(first_names_, step);
  if (step.servers == Servers::name_servers) set_fault(second_names_, step);
  changed_at_ = environment_.now();

  if (step.fault == Fault::none) return;
  if (step.leaves_route) apply(SetRoute{has_a ? Route::without_a : Route::without_b});
  if (step.lasts > 0) {
    environment_.after(step.lasts, [this, step] {
      apply(SetFault{step.servers, Fault::none});
      if (step.leaves_route) apply(SetRoute{Route::initial});
    });
  }
  ++state_.faults;
  if (has_a) history_.faulty.insert("a");
  if (has_b) history_.faulty.insert("b");
  if (step.fault == Fault::corrupt) history_.has_corruption = true;
}

void Cluster::set_fault(test_cluster::Server& server, const SetFault& step) {
  faults_[server.address()] = step;
  if (step.fault == Fault::stopped)
    server.stop();
  else
    server.start();
  server.freeze(step.fault == Fault::frozen);
}

Fault Cluster::fault_at(const protocol::Address& address) const {
  const auto found = faults_.find(address);
  return found == faults_.end() ? Fault::none : found->second.fault;
}

test::IoFault Cluster::network_fault(test::IoStep step, const protocol::Address& peer) const {
  if (fault_at(peer) == Fault::unreachable && step != test::IoStep::read)
    return {test::IoFault::Kind::silence};
  if (fault_at(peer) == Fault::slow_connects && step == test::IoStep::connect)
    return {test::IoFault::Kind::late, kSlowDelay};
  return {};
}

Reaction Cluster::react(const test_cluster::Server& server, const protocol::Command& request) {
  const Fault fault = fault_at(server.address());
  if (fault == Fault::corrupt) {
    return {.damage = [this](std::string& frame) {
      const std::size_t position = random_.below(frame.size());
      frame[position] = static_cast<char>(random_.below(kByteValues));
    }};
  }
  if (!test_cluster::is_send(request)) return {};
  if (request.body.find(kIllegalBody) != std::string::npos) {
    count_refusal_as_illegal(request);
    ++history_.refusals_as_illegal[request.ext.at("n")];
    return refusal(core::kMessageIllegal);
  }
  if (&server == &a_ && routes_.route == Route::a_drained) return refusal(core::kNoPermission);
  switch (fault) {
    case Fault::slow: return {.delay = kSlowDelay};
    case Fault::busy: return test_cluster::busy();
    case Fault::responding: return respond_with(faults_.at(server.address()).response, request);
    case Fault::no_permission: return refusal(core::kNoPermission);
    case Fault::going_away: return refusal(core::kGoAway);
    case Fault::flaky: return random_reaction(request);
    default: return {};
  }
}

Reaction Cluster::respond_with(Response response, const protocol::Command& request) {
  if (response == Response::size_exceeded || response == Response::unknown_type)
    count_refusal_as_illegal(request);
  return reaction_for(response, test_cluster::read_send_request(request)->batch);
}

/// Such a refusal splits a batch.
void Cluster::count_refusal_as_illegal(const protocol::Command& request) {
  for (const std::size_t number : sends_in(request.body))
    ++history_.sends.at(number).refusals_as_illegal;
}

Reaction Cluster::random_reaction(const protocol::Command& request) {
  constexpr std::size_t kPercentFromTable = 25;
  if (random_.percent(kPercentFromTable)) return respond_with(random_response(random_), request);
  static const Reaction kReactions[] = {{},
                                        {},
                                        {.delay = 40},
                                        {.delay = 1002},  // races with a hedge
                                        {.status = protocol::ResponseCode::flush_disk_timeout},
                                        {Reaction::Kind::close},
                                        {Reaction::Kind::half},
                                        {Reaction::Kind::garbage},
                                        {Reaction::Kind::silence},
                                        test_cluster::busy(),
                                        refusal(core::kServiceNotAvailable, "")};
  return kReactions[random_.below(std::size(kReactions))];
}

// ---- Routes ----

void Cluster::apply(const SetRoute& step) {
  routes_ = step;
  if (!step.first_name_server_is_stale) publish_routes(first_names_);
  publish_routes(second_names_);
  changed_at_ = environment_.now();

  ++state_.route_changes;
  if (step.first_name_server_is_stale || step.route == Route::no_queues) ++state_.faults;
  if (step.route == Route::without_a || step.route == Route::a_drained) history_.faulty.insert("a");
  if (step.route == Route::without_b) history_.faulty.insert("b");
}

std::vector<std::pair<std::string, protocol::Address>> Cluster::masters_of_ab() const {
  switch (routes_.route) {
    case Route::without_a:
    case Route::a_drained: return {{"b", b_.address()}};
    case Route::without_b: return {{"a", a_.address()}};
    case Route::a_failed_over: return {{"a", new_a_.address()}, {"b", b_.address()}};
    default: return {{"a", a_.address()}, {"b", b_.address()}};
  }
}

/// Only the topic `ab` ever has no queues, and the route of `c` never changes.
void Cluster::publish_routes(test_cluster::NameServer& server) const {
  using test_cluster::make_route;
  constexpr std::int32_t kUsualQueues = 2;
  const std::int32_t queues = routes_.route == Route::more_queues ? kUsualQueues + 1 : kUsualQueues;
  auto masters = masters_of_ab();
  server.set_route("ab", make_route(masters, routes_.route == Route::no_queues ? 0 : queues));
  masters.emplace_back("c", c_.address());
  server.set_route("abc", make_route(masters, queues));
  server.set_route("c", make_route({masters.back()}, kUsualQueues));
}

void Cluster::recover() {
  apply(SetFault{Servers::a_and_b, Fault::none});
  apply(SetFault{Servers::name_servers, Fault::none});
  apply(SetRoute{Route::initial});
}

// ---- Observations ----

ClusterState Cluster::state() const {
  const auto works = [this](const auto& master) { return fault_at(master.second) == Fault::none; };
  // [PR-153] The producer may not have noticed that it has left the route.
  const bool has_slow_broker =
      fault_at(a_.address()) == Fault::slow || fault_at(b_.address()) == Fault::slow;
  const bool is_healthy = routes_.route != Route::no_queues && !has_slow_broker &&
                          !routes_.first_name_server_is_stale &&
                          fault_at(second_names_.address()) == Fault::none &&
                          std::ranges::all_of(masters_of_ab(), works);
  ClusterState state = state_;
  state.has_c_refused = history_.refusals_as_illegal.contains("c");
  if (is_healthy) state.healthy_for = environment_.now() - changed_at_;
  return state;
}

void Cluster::record_copies() const {
  for (const test_cluster::Broker* broker : {&a_, &b_, &c_, &new_a_}) {
    std::map<std::pair<std::string, std::int32_t>, std::int64_t> sizes;  // by topic and queue id
    for (const protocol::SendRequest& request : broker->stored()) {
      std::int64_t& size = sizes[{request.topic, request.queue_id}];
      for (const std::size_t number : sends_in(request.batch ? request.body : request.properties)) {
        history_.sends.at(number).copies.push_back({.host = broker->address().host,
                                                    .topic = request.topic,
                                                    .queue = {broker->name(), request.queue_id},
                                                    .offset = size});
        ++size;
      }
    }
  }
}

}  // namespace sidestep::proptests::history
