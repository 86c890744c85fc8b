// Stands for your code: a selector like `modern`, with a latency table of its own.
// With the environment variable INJECT_BUG, an update can shorten an isolation.
#pragma once

#include <sidestep/testing.h>

#include <algorithm>
#include <cstdlib>
#include <vector>

using namespace std::chrono_literals;

class MySelector : public sidestep::testing::Selector {
 public:
  explicit MySelector(bool enabled) : enabled_(enabled) {}

  void set_route(const std::string& topic, const sidestep::Route& route) override {
    topics_[topic].queues.clear();  // the counter stays, so that a refresh continues the rotation
    for (const auto& [broker, count] : route)
      for (int id = 0; id < count; ++id) topics_[topic].queues.push_back({broker, id});
  }

  void update(const std::string& broker, std::chrono::milliseconds latency, bool isolation,
              bool reachable, sidestep::Time now) override {
    if (!enabled_) return;
    sidestep::Time end = now;
    if (isolation || latency >= 2s)
      end += 8s;
    else if (latency >= 500ms)
      end += 1s;
    Health& health = brokers_[broker];
    health.isolated_until = has_bug_ ? end : std::max(health.isolated_until, end);
    health.reachable = reachable;
  }

  sidestep::MessageQueue select(const std::string& topic, const std::string& last_broker,
                                sidestep::Time now) override {
    Topic& info = topics_.at(topic);
    for (const bool is_first_pass : {true, false}) {
      for (std::size_t i = 0; i < info.queues.size(); ++i) {
        const sidestep::MessageQueue& queue = info.next();
        const Health& health = brokers_[queue.broker_name];
        const bool fits = is_first_pass ? now >= health.isolated_until : health.reachable;
        if (fits && queue.broker_name != last_broker) return queue;
      }
    }
    return info.next();
  }

 private:
  struct Topic {
    std::vector<sidestep::MessageQueue> queues;
    std::size_t counter = 0;
    const sidestep::MessageQueue& next() { return queues[counter++ % queues.size()]; }
  };
  struct Health {
    sidestep::Time isolated_until{};
    bool reachable = true;
  };

  bool enabled_;
  bool has_bug_ = std::getenv("INJECT_BUG") != nullptr;
  std::map<std::string, Topic> topics_;
  std::map<std::string, Health> brokers_;
};
