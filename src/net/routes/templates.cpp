// The template topic, whose route replaces that of an unknown topic.
#include <algorithm>
#include <utility>

#include "net/routes/routes.h"

namespace sidestep::net {

void Routes::look_up_template(const std::string& topic, Found done) {
  topics_[topic].stands_in = true;
  look_up(topic, std::move(done));
}

void Routes::stand_in(const std::string& topic, const Template& from, std::function<void(const RouteFound&)> done) {
  look_up_template(from.topic, [this, topic, from, done = std::move(done)](const RouteFound& found) {
    core::SetRoute event;
    event.topic = topic;
    event.default_queue_nums = from.queue_nums;
    if (const auto* route = std::get_if<core::RouteData>(&found)) event.route = *route;
    if (event.route && !has_queues(topic)) publish(event);
    done(found);
  });
}

std::optional<Template> Routes::template_of(const std::string& topic) const {
  const auto found = topics_.find(topic);
  return found == topics_.end() ? std::nullopt : found->second.from;
}

/// Handles the look-up of a template after a poll did not find the topic itself.
void Routes::stood_in(const std::string& topic, const RouteFound& found) {
  const auto known = topics_.find(topic);
  if (known == topics_.end() || !known->second.from) return;  // the topic has its own route by now
  Topic& entry = known->second;
  count_unknown(entry, found);
  if (!is_gone(entry)) return;
  drop(topic, entry);
  if (!entry.in_flight) go_on(topic, entry);
}

void Routes::drop_template(const std::string& topic) {
  const bool stands_in =
      std::ranges::any_of(topics_, [&](const auto& named) { return named.second.from && named.second.from->topic == topic; });
  if (!stands_in) brokers_->learn(topic, {});
}

}  // namespace sidestep::net
