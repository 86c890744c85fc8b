#include "world.h"

namespace sidestep::bench {

BenchWorld::BenchWorld(const WorldShape& shape) {
  const std::uint32_t each = shape.queues / shape.brokers;
  for (std::uint32_t broker = 0; broker < shape.brokers; ++broker) {
    for (std::uint32_t id = 0; id < each; ++id)
      queues.push_back({broker, static_cast<std::int32_t>(id)});
    const bool isolated = broker < shape.isolated, reachable = !isolated || shape.reachable;
    const core::AttemptResult trouble =
        reachable ? core::AttemptResult::busy : core::AttemptResult::failed;
    items_.push_back(core::record_result(core::record_attempt({}, {kNow - 10, 0}),
                                         isolated ? trouble : core::AttemptResult::stored, 10,
                                         kNow));
    java_items_.push_back({.isolated_until = isolated ? kNow + 600'000 : 0,
                           .latency = 10,
                           .present = true,
                           .reachable = reachable});
    order_.push_back(broker);
    write_nums_.push_back(static_cast<std::int32_t>(each));
  }
  turn_.build(queues);
  marks_.resize(shape.brokers);
  view = {turn_.view(), items_.data(), marks_.data(),
          shape.last,   {kNow, 0},     core::kDefaultTolerance};
  java_view = {{queues.data(), shape.queues},
               {java_items_.data(), shape.brokers},
               {order_.data(), shape.brokers},
               write_nums_.data()};
  java_request.now = kNow;
  java_request.cursor = java_request.pick_cursor = {0, true};
  java_request.latency_switch = shape.latency_switch;
  if (!shape.last) return;
  java_request.last = shape.brokers - 1;
  marks_.back().tried = 1;  // `strict` reads the marks instead of `last`
}

}  // namespace sidestep::bench
