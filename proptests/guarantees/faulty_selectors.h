// Selectors with one bug each, which sidestep::testing must find.
#pragma once

#include <algorithm>
#include <cstdlib>

#include "sidestep/fault_strategy.h"
#include "sidestep/testing.h"

namespace sidestep::testing::guarantees {

/// `modern`. As in Java, each new publish info starts at a random queue.
class SoundSelector : public Selector {
 public:
  explicit SoundSelector(bool enabled)
      : strategy_({.send_latency_fault_enable = enabled, .seed = 1}) {}

  void set_route(const std::string& topic, const Route& route) override {
    topics_.insert_or_assign(topic, TopicPublishInfo(strategy_, route));
  }
  void update(const std::string& broker, std::chrono::milliseconds latency, bool isolation,
              bool reachable, Time now) override {
    strategy_.update_fault_item(broker, latency, isolation, reachable, now);
  }
  MessageQueue select(const std::string& topic, const std::string& last, Time now) override {
    return strategy_.select_one_message_queue(topics_.at(topic), last, !last.empty(), now);
  }

 protected:
  MQFaultStrategy<Modern> strategy_;
  std::map<std::string, TopicPublishInfo<Modern>> topics_;
};

class RestartsAtTheFirstQueue : public SoundSelector {
 public:
  using SoundSelector::SoundSelector;

  void set_route(const std::string& topic, const Route& route) override {
    SoundSelector::set_route(topic, route);
    topics_.at(topic).set_send_which_queue(-1);  // a selection increments it first
  }
};

class AlsoUsesOnlyQueue0 : public RestartsAtTheFirstQueue {
 public:
  using RestartsAtTheFirstQueue::RestartsAtTheFirstQueue;

  MessageQueue select(const std::string& topic, const std::string& last, Time now) override {
    return {RestartsAtTheFirstQueue::select(topic, last, now).broker_name, 0};
  }
};

class LatencyOf16Bits : public SoundSelector {
 public:
  using SoundSelector::SoundSelector;

  void update(const std::string& broker, std::chrono::milliseconds latency, bool isolation,
              bool reachable, Time now) override {
    const std::chrono::milliseconds truncated(static_cast<std::uint16_t>(latency.count()));
    SoundSelector::update(broker, truncated, isolation, reachable, now);
  }
};

class DropsThe20thFaultInARow : public SoundSelector {
 public:
  using SoundSelector::SoundSelector;

  void update(const std::string& broker, std::chrono::milliseconds latency, bool isolation,
              bool reachable, Time now) override {
    faults_[broker] = isolation ? faults_[broker] + 1 : 0;
    if (faults_[broker] != 20) SoundSelector::update(broker, latency, isolation, reachable, now);
  }

 private:
  std::map<std::string, int> faults_;
};

/// Stands for a read past the end of a list with three or more queues.
class CrashesAtTheLastQueue : public SoundSelector {
 public:
  using SoundSelector::SoundSelector;

  MessageQueue select(const std::string& topic, const std::string& last, Time now) override {
    MessageQueue queue = SoundSelector::select(topic, last, now);
    const std::vector<MessageQueue> queues = topics_.at(topic).message_queue_list();
    if (queues.size() >= 3 && queue == queues.back()) std::abort();
    return queue;
  }
};

/// Each new broker gets the next bit of a mask, so only the first 32 can be isolated.
class MaskOf32Bits : public SoundSelector {
 public:
  using SoundSelector::SoundSelector;

  void set_route(const std::string& topic, const Route& route) override {
    SoundSelector::set_route(topic, route);
    for (const auto& broker : route) bits_.try_emplace(broker.first, bits_.size());
  }
  void update(const std::string& broker, std::chrono::milliseconds latency, bool isolation,
              bool reachable, Time now) override {
    if (bits_[broker] < kMaskBits)
      SoundSelector::update(broker, latency, isolation, reachable, now);
  }

 private:
  static constexpr std::size_t kMaskBits = 32;
  std::map<std::string, std::size_t> bits_;
};

/// `modern`, with a shortcut for a topic without isolated brokers. The bug: a new route with the
/// same number of queues does not end the shortcut.
class StaleCache : public SoundSelector {
 public:
  using SoundSelector::SoundSelector;

  void set_route(const std::string& topic, const Route& route) override {
    TopicPublishInfo<Modern> info(strategy_, route);
    const auto old = topics_.find(topic);
    if (old == topics_.end() ||
        old->second.message_queue_list().size() != info.message_queue_list().size())
      healthy_.erase(topic);
    topics_.insert_or_assign(topic, std::move(info));
  }
  void update(const std::string& broker, std::chrono::milliseconds latency, bool isolation,
              bool reachable, Time now) override {
    SoundSelector::update(broker, latency, isolation, reachable, now);
    healthy_.clear();
  }
  MessageQueue select(const std::string& topic, const std::string& last, Time now) override {
    const std::vector<MessageQueue> queues = topics_.at(topic).message_queue_list();
    const auto& table = strategy_.latency_fault_tolerance();
    const auto is_available = [&](const MessageQueue& queue) {
      return table.is_available(queue.broker_name, now);
    };
    if (std::ranges::all_of(queues, is_available)) healthy_.insert(topic);
    if (last.empty() && healthy_.contains(topic)) return queues[turns_[topic]++ % queues.size()];
    return SoundSelector::select(topic, last, now);
  }

 private:
  std::map<std::string, std::size_t> turns_;
  std::set<std::string> healthy_;
};

}  // namespace sidestep::testing::guarantees
