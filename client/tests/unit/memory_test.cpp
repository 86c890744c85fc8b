// The memory that the producer holds, as the allocator of glibc reports it.
#include <malloc.h>

#include "client/tests/unit/workload.h"

namespace sidestep::test {
namespace {

std::int64_t heap_bytes() {
  return static_cast<std::int64_t>(mallinfo2().uordblks + mallinfo2().hblkhd);
}

TEST(Memory, UnusedTopicsAreForgotten) {
  Workload w;
  w.start_warm();
  w.sim.broker(0).discard_messages(true);
  w.sim.broker(1).discard_messages(true);
  w.sim.publish(core::kTemplateTopic, 4);
  const std::int64_t before = heap_bytes();
  for (int i = 0; i < 300; ++i) w.sim.send({"T" + std::to_string(i), "x"});
  w.run(2 * 3600 * 1000);
  EXPECT_LE((heap_bytes() - before) / 300, 1500) << "bytes per topic";
}

// [PR-61]
TEST(Memory, LingerStaysWithinMaxPendingBytes) {
  Workload w;
  w.sim.publish("T", 8);
  w.start_warm({.max_pending_bytes = 16 << 20, .linger = 5ms});
  w.sim.broker(0).stop();
  w.sim.broker(1).stop();
  w.run(10);
  const Message message{"T", random_body(900000) + std::string(100000, 'x')};
  const std::int64_t before = heap_bytes();
  for (int queue = 0; queue < 8; ++queue) w.send({.queue = {{"a", queue}}}, message);
  w.run(100);
  EXPECT_LE(heap_bytes() - before, 17 << 20);
  finish(w.sim);
}

// [PR-154] The rule's own log of 900 attempts takes 40 KiB.
TEST(Memory, ALongOutageAddsFewRecordsOfAttempts) {
  Workload w(/*brokers=*/1);
  w.start_warm({.async_timeout = 1h});
  w.sim.broker(0).stop();
  w.burst(32);
  w.run(10000);
  const std::int64_t before = heap_bytes();
  w.run(290000);
  EXPECT_LE((heap_bytes() - before) / 32, 48 << 10) << "bytes per message";
  w.sim.broker(0).start();
  EXPECT_EQ(w.failures(), "");
}

// A body of 200 KB that shrinks to almost nothing.
TEST(Memory, CompressedBodiesStayWithinMaxPendingBytes) {
  Workload w;
  w.start_warm({.max_pending_bytes = 16 << 20});
  w.sim.broker(0).stop();
  w.sim.broker(1).stop();
  w.run(10);
  const std::int64_t before = heap_bytes();
  w.burst(80, {}, {"T", std::string(200000, 'x')});
  w.run(100);
  EXPECT_LE(heap_bytes() - before, 17 << 20);
  finish(w.sim);
}

}  // namespace
}  // namespace sidestep::test
