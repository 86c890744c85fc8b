#include "old_brokers.h"

#include <cstddef>
#include <set>
#include <utility>

namespace sidestep::client {

namespace {

std::set<std::string> old_brokers_of(const Topic& topic, const Pool& brokers) {
  std::set<std::string> old;
  for (const auto& [name, master] : topic.route.masters) {
    if (brokers.has_old_broker({.address = master, .broker = name, .is_timed = true}))
      old.insert(name);
  }
  return old;
}

const std::string& owner_at(const QueueList& list, std::size_t position) {
  return list.owners.empty() ? list.queues[position].broker_name : list.owners[position];
}

QueueList queues_without(const std::set<std::string>& brokers, const QueueList& all) {
  QueueList rest;
  for (std::size_t i = 0; i < all.queues.size(); ++i) {
    if (brokers.contains(owner_at(all, i))) continue;
    rest.queues.push_back(all.queues[i]);
    rest.owners.push_back(owner_at(all, i));
  }
  return rest;
}

/// The broker of the named queue, or of the key's queue. The list must not be empty.
const std::string& chosen_broker(const Submission& submission, const QueueList& list) {
  if (submission.queue) return list.owner_of(*submission.queue);
  return owner_at(list, position_of_key(submission.key.value_or(""), list.queues.size()));
}

}  // namespace

std::string timed_list_name(std::string_view topic) { return std::string(topic) + " (timed)"; }

bool uses_timed_list(const Submission& submission) {
  return submission.is_timed() && !submission.queue && !submission.key;
}

void update_timed_list(strict::Strategy& rule, Topic& topic, const Pool& brokers) {
  std::set<std::string> old = old_brokers_of(topic, brokers);
  if (old == topic.timed_list_lacks) return;
  QueueList list = queues_without(old, topic.route.list);
  // The rule would wait for an empty list to change. An attempt ends the send with the true cause.
  if (list.queues.empty()) list = topic.route.list;
  rule.set_queues(timed_list_name(topic.name), std::move(list));
  topic.timed_list_lacks = std::move(old);
}

std::optional<SendError> check_brokers(const Submission& submission, const Topic& topic,
                                       const Pool& brokers) {
  if (!submission.is_timed() || !topic.has_queues()) return std::nullopt;
  const QueueList& list = topic.route.list;
  const std::set<std::string> old = old_brokers_of(topic, brokers);
  if (!uses_timed_list(submission)) {
    const std::string& broker = chosen_broker(submission, list);
    if (!old.contains(broker)) return std::nullopt;
    return old_broker_error(submission, broker);
  }
  for (std::size_t i = 0; i < list.queues.size(); ++i) {
    if (!old.contains(owner_at(list, i))) return std::nullopt;
  }
  return old_broker_error(submission, owner_at(list, 0));
}

SendError old_broker_error(const Submission& submission, const std::string& broker) {
  return invalid(timed_member(*submission.parts.front().message),
                 "broker " + broker + " ignores it, because it is older than 5.0; use delay_level");
}

}  // namespace sidestep::client
