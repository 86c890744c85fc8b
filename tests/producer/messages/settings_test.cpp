// Which settings are valid, and what start() does with them.
#include <gtest/gtest.h>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

TEST(Settings, ErrorsNameTheInvalidSetting) {
  const auto part = [](auto change) {
    producer::Settings settings;
    settings.name_servers = "names:1";
    change(settings);
    try {
      producer::check(settings);
    } catch (const producer::SettingsError& error) {
      EXPECT_NE(std::string(error.what()).find(error.part), std::string::npos);
      return error.part;
    }
    return std::string("none");
  };
  EXPECT_EQ(part([](producer::Settings&) {}), "none");
  EXPECT_EQ(part([](producer::Settings& s) { s.name_servers = "names"; }), "name_servers");
  EXPECT_EQ(part([](producer::Settings& s) { s.group = ""; }), "group");
  EXPECT_EQ(part([](producer::Settings& s) { s.group = std::string(256, 'g'); }), "group");
  EXPECT_EQ(part([](producer::Settings& s) { s.instance = "\xff"; }), "instance");
  EXPECT_EQ(part([](producer::Settings& s) { s.timeout = 9ms; }), "timeout");
  EXPECT_EQ(part([](producer::Settings& s) { s.async_timeout = 9ms; }), "async_timeout");
  EXPECT_EQ(part([](producer::Settings& s) { s.retries = -1; }), "retries");
  EXPECT_EQ(part([](producer::Settings& s) { s.async_retries = 1001; }), "async_retries");
  EXPECT_EQ(part([](producer::Settings& s) { s.attempt_timeout = -2ms; }), "attempt_timeout");
  EXPECT_EQ(part([](producer::Settings& s) { s.max_message_size = 0; }), "max_message_size");
  EXPECT_EQ(part([](producer::Settings& s) { s.compress_above = -1; }), "compress_above");
  EXPECT_EQ(part([](producer::Settings& s) { s.compression_level = 10; }), "compression_level");
  EXPECT_EQ(part([](producer::Settings& s) { s.default_queue_nums = 0; }), "default_queue_nums");
  EXPECT_EQ(part([](producer::Settings& s) { s.poll = 0ms; }), "poll");
  EXPECT_EQ(part([](producer::Settings& s) { s.heartbeat = 0ms; }), "heartbeat");
  EXPECT_EQ(part([](producer::Settings& s) { s.connect_timeout = 0ms; }), "connect_timeout");
  EXPECT_EQ(part([](producer::Settings& s) { s.name_server_timeout = 0ms; }),
            "name_server_timeout");
  EXPECT_EQ(part([](producer::Settings& s) { s.rule = producer::StrictRule{.tolerance = 0ms}; }),
            "tolerance");
  EXPECT_EQ(
      part([](producer::Settings& s) { s.rule = producer::StrictRule{.tolerance = 1000001ms}; }),
      "tolerance");
  EXPECT_EQ(part([](producer::Settings& s) { s.rule = producer::StrictRule{.tolerance = 1000s}; }),
            "none");
  EXPECT_EQ(part([](producer::Settings& s) {
              s.rule = producer::ModernRule{true, {{50ms, 40ms}}, {{1s, 2s}}};
            }),
            "latency_max");
  EXPECT_EQ(
      part([](producer::Settings& s) { s.rule = producer::ClassicRule{}, s.attempt_timeout = 1s; }),
      "attempt_timeout");
  EXPECT_EQ(part([](producer::Settings& s) { s.max_pending = 0; }), "max_pending");
  EXPECT_EQ(part([](producer::Settings& s) { s.max_pending_bytes = 0; }), "max_pending_bytes");
  EXPECT_EQ(part([](producer::Settings& s) { s.window = 0; }), "window");
  EXPECT_EQ(part([](producer::Settings& s) { s.linger = 501ms; }), "linger");
  EXPECT_EQ(part([](producer::Settings& s) { s.batch_size = 0; }), "batch_size");
}

TEST(Settings, Report_8366_StartKeepsTheNameServersThatWereSet) {
  for (const bool is_started : {false, true}) {
    SimCluster sim;
    sim.create();
    if (is_started) sim.producer->start();
    sim.producer->set_name_servers("nowhere:1");
    sim.producer->start();
    EXPECT_EQ(sim.send().error->kind, SendErrorKind::no_name_server) << is_started;
  }
}

}  // namespace
}  // namespace sidestep::test
