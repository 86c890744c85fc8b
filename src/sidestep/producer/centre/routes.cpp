#include "producer/centre/routes.h"

namespace sidestep::producer {

namespace {

using namespace std::chrono_literals;

/// [PR-15] The time between two queries for a topic is at least the short pause, and at least the
/// long one unless a send waits. While the topic has no queue, it doubles from one to the other.
constexpr Duration kShortPause = 100ms, kLongPause = 1s;
constexpr Duration kUnknownLifetime = 250ms;  ///< [PR-66] how long "unknown topic" is cached
constexpr Duration kRegistration = 60s;  ///< brokers register with a name server within this time
constexpr Duration kMaxUnused = 5min;
/// How long a master counts as failing. A name server drops a silent broker after 120 s.
constexpr Duration kFailureMemory = 150s;

}  // namespace

SendError Topic::error() const {
  if (error_) return *error_;
  if (has_route_)
    return {SendErrorKind::no_route, 0, "topic", "topic " + name + " has no writable queue"};
  return {SendErrorKind::expired_unsent, 0, "name_servers",
          "the send timed out before a name server gave the route of topic " + name};
}

std::shared_ptr<Topic> Routes::use(std::string_view name) {
  auto found = topics_.find(name);
  if (found == topics_.end())
    found = topics_.emplace(name, std::make_shared<Topic>(context_.network, name)).first;
  Topic& topic = *found->second;
  topic.used_at_ = context_.now();
  if (!std::exchange(topic.is_polled_, true)) context_.spawn(poll(found->second));
  return found->second;
}

void Routes::query(Topic& topic, Mailbox& mailbox) {
  const bool is_known_to_be_unknown = topic.failure == RouteQueryFailure::unknown_topic &&
                                      context_.now() < topic.queried_at_ + kUnknownLifetime;
  if (is_known_to_be_unknown || is_stopped_) return mailbox.post({Event::route});
  if (topic.waiting_.empty()) topic.poller_.notify();
  topic.waiting_.add(mailbox);
}

void Routes::refresh(Topic& topic) {
  if (!std::exchange(topic.needs_refresh_, true)) topic.poller_.notify();
}

void Routes::suspect(const Address& master, Time time) {
  Time& failing_from = suspects_.try_emplace(master, time).first->second;
  failing_from = std::min(failing_from, time);
}

void Routes::stop() {
  is_stopped_ = true;
  name_servers_.stop();
  for (const auto& [name, topic] : topics_) {
    topic->poller_.notify();
    topic->waiting_.post(Event::route);
  }
}

/// Keeps a route up to date for as long as the topic is in use.
awaitable<void> Routes::poll(std::shared_ptr<Topic> topic) {
  Duration pause = kShortPause;
  const auto next_query = [&] {
    if (topic->failure == RouteQueryFailure::unknown_topic) pause = kUnknownLifetime;
    if (!topic->waiting_.empty()) return topic->queried_at_ + pause;
    const bool is_urgent = topic->needs_refresh_ || !topic->has_route_;
    return topic->queried_at_ + (is_urgent ? kLongPause : context_.settings.poll);
  };
  const auto is_in_use = [&] {
    const bool has_sends = topic.use_count() > 2;  // besides `topics_` and this coroutine
    return has_sends || (topic->has_route_ && context_.now() - topic->used_at_ < kMaxUnused);
  };
  while (!is_stopped_ && is_in_use()) {
    topic->needs_refresh_ = false;
    co_await update(*topic);
    topic->is_outdated = false;
    topic->queried_at_ = context_.now();
    topic->waiting_.post(Event::route);
    while (!is_stopped_ && context_.now() < next_query())
      co_await topic->poller_.wait(next_query());
    pause = topic->has_queues() ? kShortPause : std::min(2 * pause, kLongPause);
  }
  // [PR-141] The route stays, in case the name servers are down when the topic is used again.
  topic->is_polled_ = false;
  topic->is_outdated = true;
  if (!topic->has_route_) topics_.erase(topic->name);
}

awaitable<void> Routes::update(Topic& topic) {
  RouteResponses responses = co_await name_servers_.query(topic.name, false);
  topic.has_own_route_ |= !responses.offers.empty();
  // [PR-17] The brokers in the route of the template topic create a topic on demand.
  if (responses.is_unknown && !topic.has_own_route_) {
    RouteResponses of_template = co_await name_servers_.query(core::kTemplateTopic, true);
    responses.offers = std::move(of_template.offers);
  }
  if (is_stopped_) co_return;
  responses.offers.empty() ? record_failure(topic, responses) : apply(topic, responses.offers);
}

void Routes::apply(Topic& topic, std::span<const TopicRoute> offers) {
  const Time now = context_.now();
  std::erase_if(suspects_, [now](const auto& entry) { return now > entry.second + kFailureMemory; });
  std::set<Address> failing;
  for (const auto& [master, failing_from] : suspects_) {
    if (now >= failing_from) failing.insert(master);
  }
  const TopicRoute& chosen = choose_route(offers, topic.route, failing);
  topic.failure.reset();
  topic.error_.reset();
  if (std::exchange(topic.has_route_, true) && chosen == topic.route) return;
  topic.route = chosen;
  // A proxy plays the name server, and gives its own address for each broker.
  topic.is_behind_proxy = std::ranges::any_of(
      chosen.masters, [this](const auto& master) { return name_servers_.has(master.second); });
  rule_.set_queues(topic.name, chosen.list);
  context_.observer.on_route_change(topic.name, chosen);
}

void Routes::record_failure(Topic& topic, const RouteResponses& responses) {
  const std::string details = " topic " + topic.name + " (" + responses.failures + ")";
  topic.failure = RouteQueryFailure::bad_response;
  if (responses.is_invalid) {
    topic.error_ = {SendErrorKind::bad_route, 0, responses.part, "no valid route for" + details};
  } else if (responses.is_unknown) {
    topic.error_ = {SendErrorKind::no_route, 0, "topic",
                    "no name server knows" + details + "; create it, or start its brokers"};
    // [PR-72] A name server that has just started knows no topics.
    if (!topic.has_route_ && context_.now() >= recovering_until_)
      topic.failure = RouteQueryFailure::unknown_topic;
  } else {
    topic.error_ = {SendErrorKind::no_name_server, 0, "name_servers",
                    "no name server gave the route of" + details};
    recovering_until_ = context_.now() + kRegistration;
  }
  context_.observer.on_route_failure(topic.name, *topic.error_);
}

}  // namespace sidestep::producer
