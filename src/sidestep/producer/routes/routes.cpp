#include "producer/routes/routes.h"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <set>
#include <utility>

#include "core/common/codes.h"
#include "producer/sends/outcome.h"
#include "protocol/requests.h"
#include "protocol/responses.h"

namespace sidestep::producer {

namespace {

/// In this time, brokers register twice with a restarted name server.
constexpr Millis kRegistrationTime = 60000;
/// A topic counts as deleted after so many failed route queries in a row that span that time.
constexpr int kMissesUntilDeleted = 3;
/// [PR-132] A name server lists a silent broker for up to 130 s.
constexpr Millis kFailureMemory = 150000;
/// [PR-132] A master that is only busy for so long has failed.
constexpr Millis kMaxBusyTime = 5000;

/// The brokers that have both a queue and a master. Ordered and static topics also list the queues
/// of absent brokers.
std::set<std::string> writable_brokers(const RouteData& route) {
  std::set<std::string> with_master, writable;
  for (const BrokerData& broker : route.broker_datas.value_or(std::vector<BrokerData>())) {
    if (broker.broker_name && broker.broker_addrs && broker.broker_addrs->contains(0))
      with_master.insert(*broker.broker_name);
  }
  const auto add = [&](const std::string& broker) {
    if (with_master.contains(broker)) writable.insert(broker);
  };
  if (detail::source_of(route) == detail::ListSource::queue_datas) {
    for (const QueueData& queues : route.queue_datas.value_or(std::vector<QueueData>())) {
      if ((queues.perm & kWritable) != 0 && queues.write_queue_nums > 0)
        add(queues.broker_name.value_or(""));
    }
    return writable;
  }
  const auto built = to_publish_info(route);
  if (const auto* info = std::get_if<PublishInfo>(&built)) {
    std::ranges::for_each(info->list.owners, add);
    std::ranges::for_each(info->list.queues, add, &MessageQueue::broker_name);
  }
  return writable;
}

/// [PR-16] Whether the order configuration gives its brokers no queue, as `a:0` does.
bool has_empty_order(const RouteData& route) {
  if (detail::source_of(route) != detail::ListSource::order_conf) return false;
  const auto built = to_publish_info(route);
  const auto* info = std::get_if<PublishInfo>(&built);
  return info && info->list.queues.empty();
}

RouteResult to_route_result(const NameServerResult& response) {
  if (const auto* failure = std::get_if<RouteQueryFailure>(&response)) return *failure;
  auto route = protocol::read_route_response(std::get<protocol::Command>(response));
  if (route) return std::move(*route);
  const bool unknown = route.error().code == core::kTopicNotExist;
  return unknown ? RouteQueryFailure::unknown_topic : RouteQueryFailure::bad_response;
}

}  // namespace

Routes::Routes(Environment& environment, Rule& rule, Brokers& brokers, NameServers& name_servers,
               const Signer& signer, Intervals intervals, std::int32_t template_queues)
    : environment_(environment),
      rule_(rule),
      brokers_(brokers),
      name_servers_(name_servers),
      signer_(signer),
      intervals_(intervals),
      template_queues_(template_queues) {}

Routes::TopicState& Routes::state_of(const std::string& topic) {
  TopicState& entry = topics_[topic];
  entry.topic = topic;
  return entry;
}

void Routes::query_route(const std::string& topic, RouteCallback done) {
  TopicState& entry = state_of(topic);
  if (entry.is_unknown && environment_.now() - entry.responded_at < intervals_.min_unknown) {
    return environment_.post([alive = alive_.watch(), done = std::move(done)] {
      RouteResult unknown = RouteQueryFailure::unknown_topic;  // from the cache [PR-66]
      if (!alive.expired()) done(unknown);
    });
  }
  entry.waiting.push_back(std::move(done));
  if (!entry.in_flight) start_for_sends(entry);
}

void Routes::fresh_queues(const std::string& topic, QueuesCallback done) {
  TopicState& entry = state_of(topic);
  entry.refresh_requested = true;
  (entry.in_flight ? entry.waiting_for_next : entry.waiting)
      .emplace_back([this, topic, done = std::move(done)](const RouteResult& found) {
        resolve(topic, found, done);
      });
  if (!entry.in_flight) start_for_sends(entry);
}

void Routes::query_queues(const std::string& topic, QueuesCallback done) {
  query_route(topic, [this, topic, done = std::move(done)](const RouteResult& found) {
    resolve(topic, found, done);
  });
}

/// [RT-3] [PR-17] The template is only a fallback for a topic without a route of its own.
void Routes::resolve(const std::string& topic, const RouteResult& found,
                     const QueuesCallback& done) {
  const auto pass_on = [this, topic, done](const RouteResult& result) {
    const auto* failure = std::get_if<RouteQueryFailure>(&result);
    done(failure ? *failure : published_[topic].queues);
  };
  if (!is_unknown_topic(found) || has_own_route(topic)) return pass_on(found);
  use_template(topic, pass_on);
}

SharedQueues Routes::known_queues(const std::string& topic) const {
  return has_queues(topic) ? std::get<SharedQueues>(published_.at(topic).queues) : nullptr;
}

bool Routes::has_queues(const std::string& topic) const {
  const auto known = published_.find(topic);
  const auto* queues =
      known == published_.end() ? nullptr : std::get_if<SharedQueues>(&known->second.queues);
  return queues && *queues && !(*queues)->empty();
}

bool Routes::has_writable_topic() const {
  return std::ranges::any_of(published_,
                             [this](const auto& list) { return has_queues(list.first); });
}

bool Routes::has_own_route(const std::string& topic) const {
  const auto found = topics_.find(topic);
  return found != topics_.end() && found->second.has_own_route();
}

bool Routes::is_unwritable(const std::string& topic) const {
  return has_own_route(topic) && !has_queues(topic);
}

bool Routes::is_outage(const std::string& topic, const QueuesResult& found) const {
  if (has_queues(topic)) return false;
  if (has_own_route(topic)) return true;
  const auto* failure = std::get_if<RouteQueryFailure>(&found);
  if (!failure) return false;
  if (*failure == RouteQueryFailure::bad_response) return name_servers_.are_unreachable();
  if (*failure != RouteQueryFailure::unknown_topic) return is_unreachable(*failure);
  // A restarted name server knows no topic until the brokers have registered.
  const std::optional<Millis> down_at = name_servers_.last_unreachable_at();
  return down_at && environment_.now() - *down_at < kRegistrationTime;
}

bool Routes::is_replaced(const std::string& topic, const MessageQueue& queue) const {
  const SharedQueues queues = known_queues(topic);
  return queues && !published_.at(topic).is_ordered &&
         std::ranges::find(*queues, queue) == queues->end();
}

bool Routes::publish(const std::string& topic, const RouteData& route) {
  auto built = to_publish_info(route);
  auto* info = std::get_if<PublishInfo>(&built);
  if (!info) {
    if (!has_queues(topic)) published_[topic].queues = std::get<RouteError>(built);
    return false;
  }
  published_[topic] = {std::make_shared<SharedQueues::element_type>(info->list.queues), info->order,
                       std::move(info->skipped)};
  rule_.set_queues(topic, std::move(info->list));  // the latest route wins [RT-1]
  return true;
}

void Routes::notify_if_changed(const std::string& topic, const SharedQueues& before) {
  const SharedQueues queues = known_queues(topic);
  if (queues && (!before || *before != *queues) && queues_changed_) queues_changed_(topic);
}

void Routes::poll_with_template(const std::string& topic) {
  TopicState& entry = state_of(topic);
  const bool was_polled = std::exchange(entry.polled, true);
  entry.uses_template = true;
  if (!entry.in_flight && entry.waiting.empty() && (!was_polled || !entry.next))
    schedule(entry, intervals_.poll);
}

void Routes::refresh(const std::string& topic) {
  const auto found = topics_.find(topic);
  if (found == topics_.end() || found->second.in_flight || !found->second.waiting.empty()) return;
  found->second.refresh_requested = true;
  schedule(found->second, delay_until_next(found->second, intervals_.min_between));
}

Routes::Watch Routes::watch(const std::string& topic) {
  TopicState& entry = state_of(topic);
  Watch watch = entry.watch.lock();
  if (watch) return watch;
  entry.watch = watch = std::make_shared<bool>();
  refresh(topic);
  return watch;
}

void Routes::poll_now() {
  for (auto& [topic, entry] : topics_) {
    if (has_queues(topic) && !entry.in_flight && entry.waiting.empty())
      schedule(entry, delay_until_next(entry, intervals_.min_between));
  }
}

std::string Routes::skipped_entries(const std::string& topic) const {
  const auto found = published_.find(topic);
  return found == published_.end() ? ""
                                   : boost::algorithm::join(found->second.skipped_entries, ", ");
}

void Routes::stop() {
  stopped_ = true;
  log_.set_log({});  // the queries in progress fail because of the shutdown
  for (auto& [name, topic] : topics_) topic.next.reset();
}

Millis Routes::delay_until_next(const TopicState& entry, Millis min_interval) const {
  return entry.last_route_query
             ? std::max<Millis>(0, *entry.last_route_query + min_interval - environment_.now())
             : 0;
}

void Routes::start_for_sends(TopicState& entry) {
  const Millis wait =
      delay_until_next(entry, entry.is_unknown ? intervals_.min_unknown : intervals_.min_for_sends);
  if (wait == 0) return enqueue_query(entry);
  schedule(entry, wait);
}

void Routes::schedule_next(TopicState& entry) {
  if (!entry.waiting.empty())
    start_for_sends(entry);
  else if (!entry.watch.expired())
    refresh(entry.topic);
  else if (entry.polled)
    schedule(entry, intervals_.poll);
  else if (entry.is_unknown && !stopped_)  // [PR-66] the entry remembers the response
    entry.next = environment_.after(intervals_.min_unknown,
                                    [this, topic = entry.topic] { topics_.erase(topic); });
  else
    topics_.erase(topics_.find(entry.topic));
}

void Routes::enqueue_query(TopicState& entry) {
  entry.next.reset();
  if (entry.is_template()) return start_query(entry);  // its sends have had their turn
  limiter_.push(entry.topic, !entry.waiting.empty());
  start_queued_queries();
}

void Routes::start_queued_queries() {
  while (const auto topic = limiter_.pop()) start_query(state_of(*topic));
}

void Routes::start_query(TopicState& entry) {
  if (stopped_ || entry.in_flight) return;
  entry.in_flight = true;
  entry.last_route_query = environment_.now();
  entry.next.reset();
  const bool is_refresh = std::exchange(entry.refresh_requested, false);
  if (is_refresh && entry.route_unchanged)
    name_servers_.rotate_servers();  // it may be stale [PR-65]
  const auto is_old = [this](const auto& master) {
    return environment_.now() - master.second >= kFailureMemory;
  };
  std::erase_if(entry.failed_at, is_old);
  std::erase_if(entry.busy_since, is_old);
  const auto on_response = [this, topic = entry.topic](const protocol::Command& response) {
    limiter_.release(topic);  // the query may go on to a server that hangs
    start_queued_queries();
    return classify(topic, response);
  };
  const auto on_end = [this, topic = entry.topic, is_refresh](const NameServerResult& result) {
    limiter_.release(topic);
    on_route_response(topic, result, is_refresh);
    start_queued_queries();
    // If no server responds, taking turns would only add up the timeouts.
    if (std::holds_alternative<RouteQueryFailure>(result))
      while (const auto next = limiter_.pop_without_slot()) start_query(state_of(*next));
  };
  name_servers_.async_query(protocol::to_command(protocol::RouteRequest{entry.topic}), on_response,
                            on_end);
}

/// If a server does not know the topic, another one may: brokers register at each name server, and
/// may not reach all of them. An invalid response may also be the problem of one server, and so may
/// a route above our limits [PR-51]. A server that was just restarted may know too little [PR-47].
NameServers::Classification Routes::classify(const std::string& topic,
                                             const protocol::Command& response) {
  if (response.code == core::kTopicNotExist) return {RouteResponse::topic_not_found, ""};
  const auto route = protocol::read_route_response(response);
  if (!route) {
    const std::string& remark = route.error().text;
    if (response.code == core::kSystemBusy || remark.find("name server not ready") != remark.npos)
      return {RouteResponse::unavailable, protocol::describe(route.error())};  // [PR-72]
    // a proxy checks the keys of route queries [PR-67]
    const std::optional<std::string> cause = signer_.explain(remark);
    return {RouteResponse::invalid,
            (cause ? *cause + "; " : "") + protocol::describe(route.error())};
  }
  if (writable_brokers(*route).empty())
    return {has_queues(topic) ? RouteResponse::would_remove_all_queues : RouteResponse::no_queues,
            ""};
  return {is_doubtful(state_of(topic), *route) ? RouteResponse::doubtful : RouteResponse::good, ""};
}

/// [PR-132] A restarted name server omits a working master, and a stale one restores a failed one.
bool Routes::is_doubtful(const TopicState& entry, const RouteData& route) const {
  const Brokers listed = brokers_.of_route(route);
  const auto works = [&](const std::string& broker) {
    const std::optional<Address> master = brokers_.master(broker);
    return master && !entry.failed_at.contains(*master);
  };
  const auto omits_working = [&](const std::string& broker) {
    return works(broker) && !listed.master(broker);
  };
  const std::set<std::string> writable = writable_brokers(route);
  const auto is_kept = [&](const std::string& broker) {
    return entry.writable.contains(broker) && writable.contains(broker) &&
           listed.master(broker) == brokers_.master(broker);
  };
  const auto restores_failed = [&](const std::string& broker) {
    const std::optional<Address> master = listed.master(broker);
    return master && entry.failed_at.contains(*master) && !is_kept(broker);
  };
  const auto removes_failed = [&](const std::string& broker) {
    return !works(broker) && !is_kept(broker);
  };
  if (std::ranges::none_of(entry.writable, works)) return false;  // there is nothing to lose
  if (std::ranges::any_of(entry.writable, removes_failed)) return false;
  return std::ranges::any_of(entry.writable, omits_working) ||
         std::ranges::any_of(writable, restores_failed);
}

void Routes::observe(const std::string& topic, const Address& master, MasterState state) {
  const auto found = topics_.find(topic);
  if (found == topics_.end()) return;
  TopicState& entry = found->second;
  if (state == MasterState::working) {
    entry.failed_at.erase(master);
    entry.busy_since.erase(master);
    return;
  }
  const Millis now = environment_.now();
  if (state == MasterState::busy &&
      now - entry.busy_since.try_emplace(master, now).first->second < kMaxBusyTime)
    return;
  entry.failed_at[master] = now;
}

void Routes::on_route_response(const std::string& topic, const NameServerResult& response,
                               bool is_refresh) {
  RouteResult found = to_route_result(response);
  TopicState& entry = state_of(topic);
  entry.in_flight = false;
  entry.responded_at = environment_.now();
  const auto* command = std::get_if<protocol::Command>(&response);
  const std::size_t before =
      std::exchange(entry.fingerprint, command ? std::hash<std::string>()(command->body) : 0);
  entry.route_unchanged = is_refresh && command && entry.fingerprint == before;
  const SharedQueues old_queues = known_queues(topic);
  const auto [is_applied, has_moved] = apply(entry, found);
  const auto* failure = std::get_if<RouteQueryFailure>(&found);
  entry.is_unknown = is_unknown_topic(found);
  if (is_applied)
    log_.on_found(topic, entry.responded_at);
  else
    log_.on_not_found(
        topic, failure ? error_of(*failure, name_server_status()).text : "the route is invalid",
        !entry.is_unknown || entry.has_own_route(), entry.responded_at);
  if (entry.uses_template && entry.is_unknown)
    use_template(topic, [this, topic](const RouteResult& template_route) {
      on_template_result(topic, template_route);
    });
  if (entry.has_own_route()) count_miss(entry, found);
  if (is_deleted(entry)) drop(entry);
  const auto waiting = std::exchange(entry.waiting, std::exchange(entry.waiting_for_next, {}));
  const bool is_template = entry.is_template();
  schedule_next(entry);
  // or each send would check it again [PR-49]
  if (!failure && !is_applied && has_queues(topic)) found = RouteQueryFailure::bad_response;
  notify_if_changed(topic, old_queues);
  for (const auto& done : waiting) done(found);
  if (has_moved && moved_) moved_();
  // the send that needed the template may have ended in the meantime
  if (is_template) drop_template();
}

/// A failed query changes nothing [RT-9], and neither do invalid route data [PR-16].
Routes::Update Routes::apply(TopicState& entry, const RouteResult& found) {
  const RouteData* route = std::get_if<RouteData>(&found);
  if (!route) return {};
  if (!entry.is_template()) {
    if (has_queues(entry.topic) && has_empty_order(*route)) return {};
    if (!publish(entry.topic, *route)) return {};
    entry.polled = true;
    entry.writable = writable_brokers(*route);
  }
  const bool has_moved = brokers_.update(entry.topic, *route);
  if (!entry.is_template()) log_.on_route(entry.topic, *route, brokers_);
  if (std::exchange(entry.uses_template, false)) drop_template();
  return {.is_applied = true, .has_moved = has_moved};
}

void Routes::count_miss(TopicState& entry, const RouteResult& found) const {
  const bool all_agree = is_unknown_topic(found) && name_servers_.errors().empty();
  if (std::holds_alternative<RouteData>(found)) {
    entry.misses = 0;
  } else if (all_agree && entry.misses++ == 0) {
    entry.first_miss = environment_.now();
  }
}

bool Routes::is_deleted(const TopicState& entry) const {
  return entry.misses >= kMissesUntilDeleted &&
         environment_.now() - entry.first_miss >= kRegistrationTime;
}

void Routes::drop(TopicState& entry) {
  log_.on_deleted(entry.topic);
  rule_.remove_topic(entry.topic);
  published_.erase(entry.topic);
  brokers_.update(entry.topic, {});
  entry.writable.clear();
  entry.polled = false;
  entry.misses = 0;
  entry.next.reset();
  entry.uses_template = false;
}

void Routes::schedule(TopicState& entry, Millis delay) {
  if (!stopped_) entry.next = environment_.after(delay, [this, &entry] { enqueue_query(entry); });
}

// ---- The template topic, whose route replaces that of an unknown topic ----

void Routes::use_template(const std::string& topic, RouteCallback done) {
  query_route(core::kTemplateTopic, [this, topic, done = std::move(done)](RouteResult& found) {
    const auto* route = std::get_if<RouteData>(&found);
    if (route && !has_own_route(topic)) {
      const SharedQueues old_queues = known_queues(topic);
      poll_with_template(topic);
      publish(topic, from_template(*route, template_queues_));
      notify_if_changed(topic, old_queues);
    }
    done(found);
  });
}

/// Handles the route query of a template after a poll did not find the topic itself.
void Routes::on_template_result(const std::string& topic, const RouteResult& found) {
  const auto known = topics_.find(topic);
  // the topic has its own route by now
  if (known == topics_.end() || !known->second.uses_template) return;
  TopicState& entry = known->second;
  count_miss(entry, found);
  if (!is_deleted(entry)) return;
  drop(entry);
  if (!entry.in_flight) schedule_next(entry);
}

void Routes::drop_template() {
  const bool is_used =
      std::ranges::any_of(topics_, [](const auto& item) { return item.second.uses_template; });
  if (!is_used) brokers_.update(core::kTemplateTopic, {});
}

}  // namespace sidestep::producer
