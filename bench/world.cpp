#include "world.h"

namespace sidestep::bench {

BenchWorld::BenchWorld(const WorldShape& shape) {
  const std::uint32_t each = shape.queues / shape.brokers;
  for (std::uint32_t broker = 0; broker < shape.brokers; ++broker) {
    for (std::uint32_t id = 0; id < each; ++id) queues_.push_back({broker, static_cast<std::int32_t>(id)});
    core::FaultItem item;
    item.present = true;
    item.isolated_until = broker < shape.isolated ? kNow + 600'000 : 0;
    item.reachable = broker >= shape.isolated || shape.reachable;
    items_.push_back(item);
    java_items_.push_back({.isolated_until = item.isolated_until, .latency = 10, .present = true, .reachable = item.reachable});
    order_.push_back(broker);
    write_nums_.push_back(static_cast<std::int32_t>(each));
  }
  blocks_ = core::Blocks(queues_);
  view.list = {queues_.data(), shape.queues, blocks_.ends.data(), blocks_.brokers.data(), shape.brokers};
  view.table = {items_.data(), shape.brokers};
  java_view = {{queues_.data(), shape.queues}, {java_items_.data(), shape.brokers}, {order_.data(), shape.brokers}, write_nums_.data()};
  request.now = java_request.now = kNow;
  request.cursor = java_request.cursor = java_request.pick_cursor = {0, true};
  java_request.latency_switch = shape.latency_switch;
  if (!shape.last) return;
  java_request.last = shape.brokers - 1;
  marks_.resize(shape.brokers);
  marks_.back().tried = 1;  // `strict` reads the marks instead of `last`
  view.marks = marks_.data();
}

}  // namespace sidestep::bench
