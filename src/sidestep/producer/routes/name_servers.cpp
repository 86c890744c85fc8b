#include "producer/routes/name_servers.h"

#include <algorithm>
#include <set>

#include "core/common/codes.h"
#include "support/json/printable.h"

namespace sidestep::producer {

struct NameServers::Query {
  protocol::Command request;
  Classifier classify;
  std::function<void(NameServerResult)> done;
  std::vector<Address> remaining;  ///< servers still to ask; the next one is last
  std::vector<Address>
      timed_out_servers;        ///< servers that did not respond to a first try, in order
  bool is_retry_round = false;  ///< asks the servers that timed out again
  /// a first try was shorter than usual, so the server gets another one
  bool had_short_timeout = false;
  bool is_last_round = false;  ///< the servers share the rest of the time
  bool is_first_try = true;    ///< the current server has only a small share of the time
  Millis deadline = 0;         ///< when the query times out
  Millis timeout = 0;          ///< ms to wait for the current server
  Address server;
  bool has_reconnected = false;
  std::size_t address = 0;  ///< which address of `server` is being asked, see `address_index_`
  /// by server: its addresses that gave no good response
  std::map<Address, std::vector<std::size_t>> failed;
  /// by server: those of them that are in `timed_out_servers`
  std::multimap<Address, std::size_t> timed_out_addresses;
  std::unique_ptr<Timer> start;
  std::optional<Request> current;  ///< to `server`; absent before the first try
  std::string errors;              ///< what was wrong with each server so far
  /// the best response that is valid, but not good …
  std::optional<protocol::Command> fallback_response;
  Address fallback_server;  ///< … and the address of that server
  /// that response does no harm, so unresponsive servers are not asked again
  bool may_skip_retries = false;
  std::optional<protocol::Command> invalid_response;  ///< the last invalid response
  std::set<RouteResponse> seen;                       ///< the kinds of the responses so far

  void add_error(const std::string& what) {
    errors += (errors.empty() ? "" : "; ") + producer::text(server) + ": " + printable_line(what);
  }
  /// Asks the same server again, over a new connection. This happens at most once per query.
  void reconnect_once() {
    if (!std::exchange(has_reconnected, true)) remaining.push_back(server);
  }
};

namespace {

/// a first try gets the time limit divided by this [PR-12]
constexpr Millis kFirstTryDivisor = 10;

std::size_t random_index(std::size_t size, Environment& environment) {
  return size == 0 ? 0 : static_cast<std::uint32_t>(environment.random_number()) % size;
}

}  // namespace

NameServers::NameServers(Environment& environment, Connections& connections,
                         std::vector<Address> list, Millis limit, Millis send_timeout)
    : environment_(environment),
      connections_(connections),
      list_(std::move(list)),
      current_(random_index(list_.size(), environment)),
      limit_(limit),
      first_try_timeout_(std::min(limit, send_timeout) / kFirstTryDivisor) {}

NameServers::~NameServers() = default;

void NameServers::replace(std::vector<Address> list) {
  // Stay with the current server if it is in the new list.
  const Address before = list_.empty() ? Address{} : list_[current_];
  const std::vector<Address> old = std::exchange(list_, std::move(list));
  const auto same = std::ranges::find(list_, before);
  current_ = same == list_.end() ? random_index(list_.size(), environment_)
                                 : static_cast<std::size_t>(same - list_.begin());
  for (Query& query : queries_) switch_to_new_list(query);
  for (const Address& server : old) {
    if (std::ranges::find(list_, server) == list_.end()) connections_.drain(server);
  }
}

void NameServers::rotate_servers() {
  if (list_.empty()) return;
  if (environment_.address_count(list_[current_].host) > 1) rotate_addresses(list_[current_].host);
  current_ = (current_ + 1) % list_.size();
}

/// [PR-13] Continues a query with the new list.
void NameServers::switch_to_new_list(Query& query) {
  query.remaining = servers_in_order();
  query.timed_out_servers.clear();
  // The current server may still respond if the new list has it.
  if (query.current && std::erase(query.remaining, query.server) == 0) try_next_server(query);
}

void NameServers::async_query(protocol::Command request, Classifier classify,
                              std::function<void(NameServerResult)> done) {
  if (list_.empty() || stopped_)
    return environment_.post([done = std::move(done)] { done(RouteQueryFailure::no_name_server); });
  Query& query = queries_.emplace_back();
  query.request = std::move(request);
  query.classify = std::move(classify);
  query.done = std::move(done);
  query.deadline = environment_.now() + limit_;
  query.remaining = servers_in_order();
  query.start = environment_.after(0, [this, &query] { try_next_server(query); });
}

std::vector<Address> NameServers::servers_in_order() const {
  std::vector<Address> servers;
  for (std::size_t i = list_.size(); i > 0; --i)
    servers.push_back(list_[(current_ + i - 1) % list_.size()]);
  return servers;
}

/// [PR-12] Each server first gets a tenth of the time, so that an unresponsive one costs little. If
/// no server responds, the unresponsive ones may only be slow: they share the rest.
bool NameServers::is_first_try(Query& query) const {
  const bool has_others =
      query.failed[query.server].size() + 1 < environment_.address_count(query.server.host);
  const bool is_last_candidate = query.remaining.empty() && query.timed_out_servers.empty() &&
                                 !query.may_skip_retries && !has_others;
  return !query.is_last_round && !is_last_candidate;
}

Millis NameServers::current_first_try_timeout() const {
  return environment_.now() < short_timeout_until_ ? short_timeout_ : first_try_timeout_;
}

void NameServers::shorten_timeouts(Millis send_timeout) {
  const Millis timeout = send_timeout / kFirstTryDivisor;
  if (timeout < 1 || timeout >= first_try_timeout_ || timeout > current_first_try_timeout()) return;
  short_timeout_ = timeout;
  short_timeout_until_ = environment_.now() + send_timeout;
  for (Query& query : queries_) {
    if (!query.current || !query.is_first_try || query.is_retry_round) continue;
    if (environment_.now() + timeout < query.current->due()) start_timeout(query);
  }
}

void NameServers::start_timeout(Query& query) {
  query.is_first_try = is_first_try(query);
  const Millis rest = query.deadline - environment_.now();
  const Millis first_try_timeout =
      query.is_retry_round ? std::min(first_try_timeout_, rest) : current_first_try_timeout();
  query.timeout = std::max<Millis>(1, query.is_first_try
                                          ? first_try_timeout
                                          : rest / static_cast<Millis>(query.remaining.size() + 1));
  query.current->set_limit(query.timeout);
}

void NameServers::try_next_server(Query& query) {
  if (query.remaining.empty()) {
    query.is_retry_round = true;
    query.is_last_round = !std::exchange(query.had_short_timeout, false);
    query.remaining.assign(query.timed_out_servers.rbegin(), query.timed_out_servers.rend());
    query.timed_out_servers.clear();
  }
  query.server = query.remaining.back();
  query.remaining.pop_back();
  if (query.is_retry_round) return_to_timed_out_address(query);
  query.address = address_index_[query.server.host];
  query.current.emplace(environment_, [this, &query](Request::Result result) {
    on_result(query, std::move(result));
  });
  start_timeout(query);
  query.current->send(connections_, query.server, query.request, [this, &query] {
    // Connecting may have shown that the host has several addresses.
    if (!query.is_first_try && is_first_try(query)) start_timeout(query);
  });
}

void NameServers::on_result(Query& query, Request::Result result) {
  query.current.reset();
  if (auto* response = std::get_if<protocol::Command>(&result)) {
    if (response->code == core::kGoAway) query.reconnect_once();
    return finish_try(query, std::move(*response));
  }
  const auto& failure = std::get<Request::Failure>(result);
  query.add_error(failure.text);
  if (failure.was_reused) query.reconnect_once();  // the server may have closed it as idle
  if (failure.timed_out && query.is_first_try) {
    if (!query.is_retry_round && query.timeout < first_try_timeout_) query.had_short_timeout = true;
    query.timed_out_servers.push_back(query.server);
    query.timed_out_addresses.emplace(query.server, query.address);
  }
  finish_try(query, failure.kind);
}

/// Returns whether the response is good. Other responses are kept in case no server gives a good
/// one.
bool NameServers::accept(Query& query, const protocol::Command& response) {
  using enum RouteResponse;
  const auto [kind, error] = query.classify(response);
  if (kind == good) return true;
  const bool is_first_of_kind = query.seen.insert(kind).second;
  if (kind == invalid || kind == unavailable) {
    query.add_error(error);
    query.invalid_response = response;
  } else if (!query.fallback_response || kind == no_queues ||
             (kind == doubtful && is_first_of_kind)) {
    query.may_skip_retries = kind != would_remove_all_queues;
    query.fallback_response = response;
    query.fallback_server = query.server;
  }
  return false;
}

void NameServers::rotate_addresses(const std::string& host) {
  ++address_index_[host];
  environment_.rotate_addresses(host);
  for (const Address& server : list_) {
    if (server.host == host) connections_.drain(server);
  }
}

/// [PR-50] A host is asked again at the address that was unresponsive.
void NameServers::return_to_timed_out_address(Query& query) {
  const auto timed_out = query.timed_out_addresses.extract(query.server);
  const std::string& host = query.server.host;
  const std::size_t count = environment_.address_count(host);
  while (timed_out && address_index_[host] % count != timed_out.mapped() % count)
    rotate_addresses(host);
}

/// [PR-50] One host name may stand for several name servers. Another query may already have moved
/// on to the next address.
void NameServers::try_other_address(Query& query) {
  const std::size_t count = environment_.address_count(query.server.host);
  std::vector<std::size_t>& failed = query.failed[query.server];
  failed.push_back(query.address % count);
  if (failed.size() >= count) return;
  while (std::ranges::count(failed, address_index_[query.server.host] % count) > 0)
    rotate_addresses(query.server.host);
  query.remaining.push_back(query.server);
}

void NameServers::finish_try(Query& query, NameServerResult response) {
  const protocol::Command* command = std::get_if<protocol::Command>(&response);
  const bool is_good = command && accept(query, *command);
  if (!is_good) try_other_address(query);
  const bool is_last =
      query.remaining.empty() &&
      (query.timed_out_servers.empty() || (query.may_skip_retries && !query.had_short_timeout));
  if (!is_good && !is_last && !stopped_) return try_next_server(query);
  errors_ = is_good ? "" : std::move(query.errors);
  if (is_good) {
    set_current(query.server, 0);
  } else if (query.fallback_response) {
    set_current(query.fallback_server, 0);
    response = std::move(*query.fallback_response);
  } else {
    set_current(query.server, 1);
    if (query.invalid_response) response = std::move(*query.invalid_response);
  }
  const auto* failure = std::get_if<RouteQueryFailure>(&response);
  const bool is_valid = is_good || query.fallback_response;
  are_unreachable_ = failure ? is_unreachable(*failure)
                             : !is_valid && query.seen.contains(RouteResponse::unavailable);
  if (are_unreachable_) last_unreachable_at_ = environment_.now();
  const auto done = std::move(query.done);
  std::erase_if(queries_, [&](const Query& other) { return &other == &query; });
  done(std::move(response));
}

/// Begins the next query with the server `offset` places after this one. The list may have changed
/// in the meantime.
void NameServers::set_current(const Address& server, std::size_t offset) {
  const auto found = std::ranges::find(list_, server);
  if (found != list_.end())
    current_ = (static_cast<std::size_t>(found - list_.begin()) + offset) % list_.size();
}

}  // namespace sidestep::producer
