// Many overlapping async sends in virtual time, and what has become of each.
#pragma once

#include <algorithm>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <cstddef>
#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "client/tests/unit/helpers.h"

namespace sidestep::test {

/// With one queue on each of two brokers, key 0 goes to `a`, and key 1 to `b`.
inline SendOptions with_key(std::size_t key) { return {.selector = by_key(std::to_string(key))}; }

struct Workload {
  struct Send {
    boost::asio::cancellation_signal signal;
    std::optional<SendResult> result;
  };

  explicit Workload(std::size_t brokers = 2, std::int32_t queues = 1) : sim(brokers, queues) {
    sim.environment.set_latency(1);
  }

  /// Starts a producer that has the route of T, and a connection to each broker.
  void start_warm(client::Settings settings = {}) {
    sim.start(std::move(settings));
    sim.warm_up();
  }

  /// Returns the number of the send, which also replaces an empty body.
  std::size_t send(const SendOptions& options = {}, Message message = {"T", ""}) {
    const std::size_t number = sends.size();
    if (message.body.empty()) message.body = std::to_string(number);
    const auto record = [this, number](error_code, SendResult result) {
      EXPECT_FALSE(sends[number].result) << "a second outcome";
      sends[number].result = std::move(result);
      if (on_result) on_result(number);
    };
    sim.producer->async_send(std::move(message), options,
                             bind_cancellation_slot(sends.emplace_back().signal.slot(), record));
    return number;
  }

  void burst(int count, const SendOptions& options = {}, const Message& message = {"T", ""}) {
    for (int i = 0; i < count; ++i) send(options, message);
  }

  /// Sends a message every `gap` ms for `span` ms, with `keys` keys in turn, or without a key.
  void stream(Millis span, Millis gap, std::size_t keys = 0) {
    for (; span > 0; span -= gap) {
      send(keys > 0 ? with_key(sends.size() % keys) : SendOptions{});
      run(gap);
    }
  }

  void cancel(std::size_t i) { sends[i].signal.emit(boost::asio::cancellation_type::terminal); }
  void run(Millis span) { sim.environment.run_for(span); }
  void after(Millis delay, std::function<void()> work) { sim.environment.after(delay, work); }
  /// Gives the topic one queue on each of these brokers.
  void route(const std::vector<std::size_t>& brokers, const std::string& topic = "T") {
    sim.name_server.set_route(topic, sim.route_on(brokers));
  }
  const SendResult& result(std::size_t i) const { return sends.at(i).result.value(); }

  /// Lets all sends end, and describes the failures of every `step`-th one from `first` on.
  std::string failures(std::size_t first = 0, std::size_t step = 1) {
    finish(sim);
    std::vector<std::string> errors;
    for (std::size_t i = first; i < sends.size(); i += step) {
      if (!result(i).ok()) errors.push_back(result(i).error->text);
    }
    return errors.empty() ? "" : std::to_string(errors.size()) + ", such as: " + errors.front();
  }

  /// Lets all sends end, and counts those that have failed without reaching a broker.
  std::ptrdiff_t failed_unsent() {
    finish(sim);
    return std::ranges::count_if(sends, [](const Send& each) {
      return !each.result.value().ok() && !each.result->may_be_stored;
    });
  }

  /// The confirmed messages whose offset is below that of the previous one of their key and queue.
  int out_of_order(std::size_t keys) const {
    std::map<std::pair<std::size_t, MessageQueue>, std::int64_t> latest;
    int count = 0;
    for (std::size_t i = 0; i < sends.size(); ++i) {
      if (!result(i).ok()) continue;
      std::int64_t& previous = latest[{i % keys, result(i).queue}];
      if (result(i).queue_offset < previous) ++count;
      previous = result(i).queue_offset;
    }
    return count;
  }

  /// No message is lost, and none is stored against its result or more than `max_copies` times.
  void expect_true_results(int max_copies = 1) {
    std::map<std::string, int> copies;
    for (const auto& broker : sim.brokers) {
      for (const std::string& body : bodies_at(*broker)) ++copies[body];
    }
    for (std::size_t i = 0; i < sends.size(); ++i) {
      const int count = copies[std::to_string(i)];
      ASSERT_GE(count, result(i).ok() ? 1 : 0) << i;
      ASSERT_LE(count, result(i).ok() || result(i).may_be_stored ? max_copies : 0) << i;
    }
  }

  std::deque<Send> sends;
  std::function<void(std::size_t number)> on_result;
  SimCluster sim;
};

}  // namespace sidestep::test
