#include "routes.h"

#include <algorithm>
#include <iterator>

#include "old_brokers.h"
#include "sidestep/client/assertion.h"

namespace sidestep::client {

namespace {

/// [PR-15] The time between two queries for a topic is at least the short pause, and at least the
/// long one unless a send waits. While the topic has no queue, it doubles from one to the other.
constexpr Duration kShortPause = 100ms;
constexpr Duration kLongPause = 1s;

constexpr Duration kUnknownLifetime = 250ms;  ///< [PR-66] how long "unknown topic" is cached

constexpr Duration kRegistration = 60s;  ///< brokers register with a name server within this time

/// [PR-141] An unused topic is polled for the first time span, and kept for the second.
constexpr Duration kPolledUnused = 5min;
constexpr Duration kKeptUnused = 1h;
constexpr std::size_t kTopicsAlwaysKept = 64;

/// How long a master counts as failing. A name server drops a silent broker after 120 s.
constexpr Duration kFailureMemory = 150s;

/// Why a query has failed in which no name server has said anything about the topic.
RouteQueryFailure failure_without_route(const RouteResponses& responses) {
  if (responses.has_response) return RouteQueryFailure::bad_response;
  return responses.has_timed_out ? RouteQueryFailure::timed_out : RouteQueryFailure::connect_failed;
}

}  // namespace

Routes::Lease Routes::use(std::string_view name) {
  auto found = entries_.find(name);
  if (found == entries_.end())
    found = entries_.emplace(name, std::make_shared<Entry>(context_.network, name)).first;
  const std::shared_ptr<Entry>& entry = found->second;
  entry->used_at = context_.now();
  if (!entry->is_polled) {
    entry->is_polled = true;
    context_.spawn(poll(entry));
  }
  return Lease(entry);
}

void Routes::query(const Lease& topic, Mailbox& mailbox) {
  Entry& entry = *topic.entry_;
  // A refusal is not cached, because the user may have replaced the credentials since.
  const bool is_unknown = topic->has_final_error && topic->error().kind == SendErrorKind::no_route;
  if (is_unknown && context_.now() < entry.queried_at + kUnknownLifetime)
    return mailbox.post({Event::route});
  if (entry.waiting.empty()) entry.poller.notify();
  entry.waiting.add(mailbox);
}

void Routes::refresh(const Lease& topic) {
  Entry& entry = *topic.entry_;
  if (!entry.needs_refresh) entry.poller.notify();
  entry.needs_refresh = true;
}

bool Routes::has_queues(std::string_view name) const {
  const auto found = entries_.find(name);
  return found != entries_.end() && found->second->topic.has_queues();
}

void Routes::suspect(const Address& master, Time time) {
  Time& failing_from = suspects_.try_emplace(master, time).first->second;
  failing_from = std::min(failing_from, time);
}

void Routes::forget_idle_topics() {
  auto next = entries_.begin();
  while (next != entries_.end() && entries_.size() > kTopicsAlwaysKept) {
    const Entry& entry = *next->second;
    if (entry.is_polled || context_.now() - entry.used_at < kKeptUnused) {
      ++next;
    } else {
      rule_.remove_topic(entry.topic.name);
      rule_.remove_topic(timed_list_name(entry.topic.name));
      next = entries_.erase(next);
    }
  }
}

void Routes::stop() {
  is_stopped_ = true;
  name_servers_.stop();
  for (const auto& [name, entry] : entries_) {
    entry->poller.notify();
    entry->waiting.post(Event::route);
  }
}

// ---- Polling ----

/// Keeps a route up to date for as long as the topic is in use.
awaitable<void> Routes::poll(std::shared_ptr<Entry> entry) {
  Topic& topic = entry->topic;
  Duration pause = kShortPause;
  while (!is_stopped_ && is_in_use(*entry)) {
    entry->needs_refresh = false;
    co_await update(*entry);
    if (std::exchange(topic.is_outdated, false) && on_change) on_change(topic);
    entry->queried_at = context_.now();
    entry->waiting.post(Event::route);

    if (topic.has_final_error) pause = kUnknownLifetime;
    while (!is_stopped_ && context_.now() < next_query(*entry, pause))
      co_await entry->poller.wait(next_query(*entry, pause));
    pause = topic.has_queues() ? kShortPause : std::min(2 * pause, kLongPause);
  }
  // [PR-141] The route stays, in case the name servers are down when the topic is used again.
  entry->is_polled = false;
  topic.is_outdated = true;
  if (!entry->has_route) entries_.erase(topic.name);
}

bool Routes::is_in_use(const Entry& entry) const {
  return entry.leases > 0 || (entry.has_route && context_.now() - entry.used_at < kPolledUnused);
}

/// `pause` applies if a send waits for the query.
Time Routes::next_query(const Entry& entry, Duration pause) const {
  if (!entry.waiting.empty()) return entry.queried_at + pause;
  const bool is_urgent = entry.needs_refresh || !entry.has_route;
  return entry.queried_at + (is_urgent ? kLongPause : context_.settings.poll);
}

awaitable<void> Routes::update(Entry& entry) {
  RouteResponses responses = co_await name_servers_.query(entry.topic.name, /*is_template=*/false);
  if (!responses.offers.empty()) entry.has_own_route = true;
  // [PR-17] [RT-3] The brokers in the route of the template topic create a topic on demand.
  // [PR-16] A topic is also unknown while its brokers restart, and others must not create it then.
  if (responses.is_unknown && !entry.has_own_route) {
    RouteResponses of_template =
        co_await name_servers_.query(core::kTemplateTopic, /*is_template=*/true);
    if (of_template.has_response)
      responses.offers = std::move(of_template.offers);
    else
      responses = std::move(of_template);  // an outage, after which the topic may well work
  }
  if (is_stopped_) co_return;
  if (responses.offers.empty())
    record_failure(entry, responses);
  else
    apply(entry, responses.offers);
}

std::set<Address> Routes::failing_masters() {
  const Time now = context_.now();
  std::erase_if(suspects_, [now](const auto& each) { return now > each.second + kFailureMemory; });
  std::set<Address> failing;
  for (const auto& [master, failing_from] : suspects_) {
    if (now >= failing_from) failing.insert(master);
  }
  return failing;
}

void Routes::apply(Entry& entry, std::span<TopicRoute> offers) {
  SIDESTEP_ASSERT(!offers.empty());
  if (offers.front().is_from_proxy) {
    // [PR-67] The first of equal proxies wins, so this spreads the producers over them.
    const auto first = context_.network.random_number() % std::ssize(offers);
    // Clang 14 cannot compile std::ranges::rotate of libstdc++.
    std::rotate(offers.begin(), offers.begin() + first, offers.end());
  }
  Topic& topic = entry.topic;
  const std::set<Address> failing = failing_masters();
  const TopicRoute& chosen = choose_route(offers, topic.route, failing);
  topic.worth_waiting = masters_worth_waiting(offers, chosen, failing);
  topic.failure.reset();
  topic.has_final_error = false;
  topic.query_error.reset();
  if (chosen.list.queues.empty())
    topic.query_error = {SendErrorKind::no_route, 0, "topic",
                         "topic " + topic.name + " has no writable queue"};
  if (entry.has_route && chosen == topic.route) return;

  entry.has_route = true;
  topic.route = chosen;
  // [RT-1] [PR-52] This also lets the rule forget the brokers that have left.
  rule_.set_queues(topic.name, chosen.list);
  rule_.remove_topic(timed_list_name(topic.name));  // [PR-155] until a timed send needs it
  topic.timed_list_lacks.reset();
  context_.observer.on_route_change(topic.name, chosen);
  if (on_change) on_change(topic);
}

void Routes::record_failure(Entry& entry, const RouteResponses& responses) {
  Topic& topic = entry.topic;
  const std::string details = " topic " + topic.name + " (" + responses.failures + ")";
  bool is_final = true;  // [PR-66] only the user or an operator can remove the cause
  if (const auto& part = responses.invalid_part) {
    topic.failure = RouteQueryFailure::bad_response;
    topic.query_error = {SendErrorKind::bad_route, 0, *part, "no valid route for" + details};
  } else if (responses.is_unknown) {
    topic.failure = RouteQueryFailure::unknown_topic;
    const char* remedy =
        entry.has_own_route
            ? "; its last route stays in use, so start its brokers or create it again"
            : "; create it, or start its brokers";
    topic.query_error = {SendErrorKind::no_route, 0, "topic",
                         "no name server knows" + details + remedy};
    // [PR-72] A name server that has just started knows no topics.
    is_final = context_.now() >= recovering_until_;
  } else {
    topic.failure = failure_without_route(responses);
    topic.query_error = {SendErrorKind::no_name_server, 0, "name_servers",
                         "no name server gave the route of" + details};
    is_final = responses.is_denied;
    if (!is_final) recovering_until_ = context_.now() + kRegistration;
  }
  topic.has_final_error = is_final && !entry.has_route;
  context_.observer.on_route_failure(topic.name, *topic.query_error);
}

}  // namespace sidestep::client
