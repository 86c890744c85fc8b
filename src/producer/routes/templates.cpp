// The template topic, whose route replaces that of an unknown topic.
#include <algorithm>
#include <utility>

#include "producer/routes/routes.h"

namespace sidestep::producer {

void Routes::query_template(const std::string& topic, RouteCallback done) {
  topics_[topic].is_template = true;
  query_route(topic, std::move(done));
}

void Routes::use_template(const std::string& topic, const Template& fallback,
                          std::function<void(const RouteResult&)> done) {
  query_template(fallback.topic,
                 [this, topic, fallback, done = std::move(done)](const RouteResult& found) {
                   core::SetRoute event;
                   event.topic = topic;
                   event.default_queue_nums = fallback.queue_nums;
                   if (const auto* route = std::get_if<core::RouteData>(&found))
                     event.route = *route;
                   if (event.route && !has_queues(topic)) publish(event);
                   done(found);
                 });
}

std::optional<Template> Routes::template_of(const std::string& topic) const {
  const auto found = topics_.find(topic);
  return found == topics_.end() ? std::nullopt : found->second.fallback;
}

/// Handles the route query of a template after a poll did not find the topic itself.
void Routes::on_template_result(const std::string& topic, const RouteResult& found) {
  const auto known = topics_.find(topic);
  // the topic has its own route by now
  if (known == topics_.end() || !known->second.fallback) return;
  TopicState& entry = known->second;
  count_miss(entry, found);
  if (!is_deleted(entry)) return;
  drop(topic, entry);
  if (!entry.in_flight) schedule_next(topic, entry);
}

void Routes::drop_template(const std::string& topic) {
  const bool is_used = std::ranges::any_of(topics_, [&](const auto& item) {
    return item.second.fallback && item.second.fallback->topic == topic;
  });
  if (!is_used) brokers_->update(topic, {});
}

}  // namespace sidestep::producer
