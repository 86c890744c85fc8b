// Which settings are valid, and those for clusters that several networks or users share.
#include "client/tests/unit/helpers.h"
#include "sidestep/client/pipeline/name_space.h"

namespace sidestep::test {
namespace {

/// What the constructor throws.
std::string settings_error(client::Settings settings) {
  SimCluster sim(0);
  try {
    sim.create(std::move(settings));
  } catch (const client::SettingsError& error) {
    return error.what();
  }
  return "valid";
}

TEST(Settings, AnErrorNamesTheInvalidSetting) {
  const std::pair<client::Settings, std::string> cases[] = {
      {{.group = ""}, "group"},
      {{.group = std::string(256, 'g')}, "group"},
      {{.instance = "\xff"}, "instance"},
      {{.name_space = "a b"}, "name_space"},
      {{.timeout = 9ms}, "timeout"},
      {{.async_timeout = 9ms}, "async_timeout"},
      {{.retries = -1}, "retries"},
      {{.async_retries = 1001}, "async_retries"},
      {{.attempt_timeout = -2ms}, "attempt_timeout"},
      {{.tolerance = 0ms}, "tolerance"},
      {{.max_message_size = 0}, "max_message_size"},
      {{.compress_above = -1}, "compress_above"},
      {{.compression_level = 10}, "compression_level"},
      {{.default_queue_nums = 0}, "default_queue_nums"},
      {{.max_pending = 0}, "max_pending"},
      {{.max_pending_bytes = 0}, "max_pending_bytes"},
      {{.window = 0}, "window"},
      {{.linger = 501ms}, "linger"},
      {{.linger = -1ns}, "linger"},
      {{.batch_size = 0}, "batch_size"},
      {{.poll = 0ms}, "poll"},
      {{.heartbeat = 0ms}, "heartbeat"},
      {{.connect_timeout = 0ms}, "connect_timeout"},
      {{.name_server_timeout = 0ms}, "name_server_timeout"},
      {{.credentials = {{"", "secret"}}}, "credentials.access_key"},
      {{.credentials = {{"me", ""}}}, "credentials.secret_key"},
      {{.credentials = {{"me", "secret", "\xff"}}}, "credentials.security_token"},
      {{.broker_addresses = {{"10.0.0.1:1", "b"}}}, "broker_addresses"}};
  for (const auto& [settings, part] : cases)
    EXPECT_EQ(settings_error(settings).substr(0, part.size() + 1), part + ":");
}

TEST(Settings, Report_ClientGo436_AnErrorNamesTheInvalidAddress) {
  for (const std::string bad : {"a", "a:", "a:0", "a:65536", "a:1x", ":9876", "[::1]", "a b:1",
                                "10.0.0.1:9876:9876", "http://ns.example:9876"})
    EXPECT_CONTAINS(settings_error({.name_servers = "good:1;" + bad}), "name_servers: '" + bad);
  EXPECT_CONTAINS(settings_error({.name_servers = " , ;"}), "name_servers: ");
}

// [PR-34]
TEST(Settings, BrokersAreFoundAtTheMappedAddress) {
  SimCluster sim(2, 1);
  sim.name_server.set_route(
      "T", test_cluster::make_route({{"a", {"10.0.0.1", 1}}, {"b", {"10.0.0.2", 10911}}}, 1));
  sim.start({.broker_addresses = {{"10.0.0.1:1", "host-a:10911"}, {"10.0.0.2", "host-b"}}});
  sim.warm_up();
  EXPECT_EQ(sim.broker(0).count(), 1U);
  EXPECT_EQ(sim.broker(1).count(), 1U);
}

// [PR-35] The names are those of NamespaceUtil in the published Java client 4.9.7.
TEST(Settings, NamesInANamespaceAreThoseOfTheJavaClient) {
  const std::pair<const char*, const char*> names[] = {
      {"T", "ns%T"},
      {"other%T", "ns%other%T"},
      {"ns%T", "ns%T"},
      {"%RETRY%g", "%RETRY%ns%g"},
      {"%RETRY%ns%g", "%RETRY%ns%g"},
      {"%DLQ%g", "%DLQ%ns%g"},
      {"TBW102", "TBW102"},
      {"SCHEDULE_TOPIC_XXXX", "SCHEDULE_TOPIC_XXXX"},
      {"RMQ_SYS_TRACE_TOPIC", "RMQ_SYS_TRACE_TOPIC"},
      {"rmq_sys_x", "rmq_sys_x"},
      {"BenchmarkTest", "BenchmarkTest"},
      {"CID_RMQ_SYS_x", "CID_RMQ_SYS_x"},
      {"DEFAULT_PRODUCER", "ns%DEFAULT_PRODUCER"}};
  for (const auto& [name, known] : names) EXPECT_EQ(client::in_namespace("ns", name), known);
  EXPECT_EQ(client::in_namespace("", "T"), "T");
}

// [PR-35]
TEST(Settings, AProducerStaysInItsNamespace) {
  SimCluster sim(1, 1);
  sim.publish("ns%T", 1);
  sim.start({.group = "g", .name_space = "ns"});
  ASSERT_TRUE(sim.send().ok());
  EXPECT_EQ(sim.broker(0).stored().at(0).topic, "ns%T");
  EXPECT_EQ(sim.broker(0).stored().at(0).group, "ns%g");
}

}  // namespace
}  // namespace sidestep::test
