// Clusters that several networks or users share: other addresses for the brokers, and namespaces.
#include "protocol/names.h"

#include <gtest/gtest.h>
#include <boost/json/parse.hpp>

#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

// [PR-34]
TEST(SharedCluster, BrokersAreFoundAtTheMappedAddress) {
  SimCluster sim(2, 1);
  const RouteData route =
      test_cluster::make_route({{"a", {"10.0.0.1", 1}}, {"b", {"10.0.0.2", 10911}}}, 1);
  sim.name_server.set_route("T", route);
  sim.start({.broker_addresses = {{"10.0.0.1:1", "host-a:10911"}, {"10.0.0.2", "host-b"}}});
  for (int i = 0; i < 2; ++i) {
    const SendResult result = sim.send();
    ASSERT_TRUE(result.ok()) << result.error->text;
    EXPECT_EQ(result.attempts.size(), 1U);
  }
  EXPECT_EQ(sim.broker(0).stored().size(), 1U);
  EXPECT_EQ(sim.broker(1).stored().size(), 1U);
}

std::string check_mapping(const std::string& from, const std::string& to) {
  try {
    producer::check({.name_servers = "a:1", .broker_addresses = {{from, to}}});
  } catch (const producer::SettingsError& error) {
    return error.what();
  }
  return "valid";
}

// [PR-34]
TEST(SharedCluster, BothSidesOfAMappingHaveAPortOrNeither) {
  EXPECT_EQ(check_mapping("10.0.0.1:1", "b:2"), "valid");
  EXPECT_EQ(check_mapping("10.0.0.1", "b"), "valid");
  EXPECT_EQ(check_mapping("10.0.0.1:1", "b"),
            "broker_addresses: '10.0.0.1:1' to 'b': expected host:port, but the port is missing");
  EXPECT_NE(check_mapping("10.0.0.1", "b:2"), "valid");
  EXPECT_NE(check_mapping("", "b"), "valid");
}

// [PR-35] The names are those of NamespaceUtil in the published Java client 4.9.7.
TEST(SharedCluster, NamesInANamespaceAreThoseOfTheJavaClient) {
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
  for (const auto& [name, known] : names) EXPECT_EQ(protocol::in_namespace("ns", name), known);
  EXPECT_EQ(protocol::in_namespace("", "T"), "T");
}

// [PR-35]
TEST(SharedCluster, AProducerStaysInItsNamespace) {
  SimCluster sim(1, 1);
  sim.publish("ns%T", 1);
  sim.start({.group = "g", .name_space = "ns"});
  std::string groups;
  sim.broker(0).react([&groups](const protocol::Command& request) {
    if (request.code == to_int(protocol::RequestCode::heart_beat))
      groups = boost::json::parse(request.body)
                   .at("producerDataSet")
                   .at(0)
                   .at("groupName")
                   .as_string()
                   .c_str();
    return Reaction{};
  });
  ASSERT_TRUE(sim.send().ok());
  sim.environment.run_for(2000);
  EXPECT_EQ(sim.broker(0).stored().at(0).topic, "ns%T");
  EXPECT_EQ(sim.broker(0).stored().at(0).group, "ns%g");
  EXPECT_EQ(groups, "ns%g");
}

}  // namespace
}  // namespace sidestep::test
