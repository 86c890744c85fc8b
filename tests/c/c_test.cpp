// Tests the C interface against the embedded servers.
#include <gtest/gtest.h>

#include <atomic>
#include <string>
#include <utility>
#include <vector>

#include "c/producer.h"
#include "embedded/cluster.h"
#include "wire/properties.h"

namespace sidestep::test {
namespace {

struct CInterface : testing::Test {
  CInterface() {
    cluster.with([](embedded::Cluster& servers) { servers.publish("T", 2); });
  }
  ~CInterface() override { sidestep_destroy(producer); }

  /// Creates the producer with these settings in addition to the address of the name server.
  bool create(std::vector<const char*> settings = {}) {
    const std::string address = cluster.name_servers();
    settings.insert(settings.begin(), {"name_servers", address.c_str()});
    settings.push_back(nullptr);
    producer = sidestep_create(settings.data(), &result);
    return producer != nullptr;
  }
  /// The text that create() gives for a wrong setting.
  std::string settings_error(std::vector<const char*> settings) {
    EXPECT_FALSE(create(std::move(settings)));
    EXPECT_STREQ(result.error, "bad_setting");
    return result.text;
  }
  wire::SendRequest stored() {
    std::vector<wire::SendRequest> all;
    cluster.with([&](embedded::Cluster& servers) {
      for (std::size_t i = 0; i < servers.size(); ++i)
        for (const wire::SendRequest& request : servers.broker(i).stored()) all.push_back(request);
    });
    EXPECT_EQ(all.size(), 1);
    return all.empty() ? wire::SendRequest{} : all.front();
  }

  embedded::Cluster cluster{2};
  sidestep_result result{};
  sidestep_producer* producer = nullptr;
};

TEST_F(CInterface, SendsAllPartsOfAMessage) {
  ASSERT_TRUE(create({"group", "shop", "timeout", "60000"})) << result.text;
  const char* properties[] = {"colour", "red", nullptr};
  const sidestep_message message{
      .topic = "T", .body = "a\0b", .body_size = 3, .tag = "new", .key = "k", .order_key = "7", .delay = 0, .properties = properties};
  EXPECT_EQ(sidestep_send(producer, &message, &result), 0) << result.text;
  EXPECT_STREQ(result.error, "");
  const wire::SendRequest request = stored();
  EXPECT_EQ(request.group, "shop");
  EXPECT_EQ(request.body, std::string("a\0b", 3));
  EXPECT_EQ(request.queue_id, result.queue);
  const wire::Properties sent = *wire::read_properties(request.properties);
  EXPECT_EQ(sent.at("TAGS"), "new");
  EXPECT_EQ(sent.at("KEYS"), "k");
  EXPECT_EQ(sent.at("__SHARDINGKEY"), "7");
  EXPECT_EQ(sent.at("colour"), "red");
  EXPECT_EQ(sent.at("UNIQ_KEY"), result.message_id);
}

TEST_F(CInterface, ReportsAnAsyncSendOnceAndFlushWaitsForIt) {
  ASSERT_TRUE(create({"timeout", "60000"})) << result.text;
  struct CallbackLog {
    std::atomic<int> calls = 0;
    std::string error = "none";
  } log;
  const sidestep_message message{
      .topic = "T", .body = "hello", .body_size = 5, .tag = {}, .key = {}, .order_key = {}, .delay = 0, .properties = {}};
  const auto on_done = [](void* context, const sidestep_result* sent) {
    auto* to = static_cast<CallbackLog*>(context);
    to->error = sent->error;
    ++to->calls;
  };
  sidestep_send_async(producer, &message, on_done, &log);
  EXPECT_EQ(sidestep_flush(producer, 60000), 0);
  EXPECT_EQ(log.calls, 1);
  EXPECT_EQ(log.error, "");
}

TEST_F(CInterface, NamesTheErrorOfASend) {
  ASSERT_TRUE(create()) << result.text;
  const char* properties[] = {"colour", nullptr};
  const sidestep_message no_value{
      .topic = "T", .body = {}, .body_size = 0, .tag = {}, .key = {}, .order_key = {}, .delay = 0, .properties = properties};
  EXPECT_EQ(sidestep_send(producer, &no_value, &result), 1);
  EXPECT_STREQ(result.error, "invalid_message");
  EXPECT_STREQ(result.text, "the property 'colour' has no value");
  const char* reserved[] = {"REAL_TOPIC", "U", nullptr};
  const sidestep_message copied{
      .topic = "T", .body = "x", .body_size = 1, .tag = {}, .key = {}, .order_key = {}, .delay = 0, .properties = reserved};
  EXPECT_EQ(sidestep_send(producer, &copied, &result), 1);
  EXPECT_NE(std::string(result.text).find("REAL_TOPIC"), std::string::npos) << result.text;
  const sidestep_message no_topic{
      .topic = {}, .body = "x", .body_size = 1, .tag = {}, .key = {}, .order_key = {}, .delay = 0, .properties = {}};
  EXPECT_EQ(sidestep_send(producer, &no_topic, &result), 1);
  EXPECT_STREQ(result.error, "invalid_message");
  EXPECT_EQ(result.may_be_stored, 0);
}

TEST_F(CInterface, ReadsSettingsWithSeveralValues) {
  const std::vector<const char*> ladder{"rule", "5.5.0", "ladder.latency", "550,3000", "ladder.isolation", "2000,6000"};
  ASSERT_TRUE(create(ladder)) << result.text;
  sidestep_destroy(std::exchange(producer, nullptr));
  ASSERT_TRUE(create({"broker_addresses", "10.1.2.3=example.com,127.0.0.1=127.0.0.2", "timeout", "500"})) << result.text;
  const sidestep_message message{
      .topic = "T", .body = "x", .body_size = 1, .tag = {}, .key = {}, .order_key = {}, .delay = 0, .properties = {}};
  EXPECT_EQ(sidestep_send(producer, &message, &result), 1);
  EXPECT_STREQ(result.error, "connect_failed") << "each broker is looked for at another address: " << result.text;
}

TEST_F(CInterface, ReadsTheSettingsOfAJavaRelease) {
  EXPECT_EQ(settings_error({"rule", "4.9.8", "detector", "true"}).substr(0, 31), "detector: 4.9.8 has no detector");
  EXPECT_TRUE(create({"rule", "5.5.0", "latency_switch", "true", "detector", "true"})) << result.text;
}

TEST_F(CInterface, ReadsTheTolerance) {
  EXPECT_EQ(settings_error({"tolerance", "0"}), "tolerance: must be from 1 to 1000000, not 0");
  EXPECT_EQ(settings_error({"ladder.latency", "5", "ladder.isolation", "100"}),
            "ladder: strict has no ladder; set tolerance instead, or set rule to a Java release, such as 5.5.0");
  EXPECT_TRUE(create({"tolerance", "200"})) << result.text;
}

TEST_F(CInterface, NamesAWrongSetting) {
  EXPECT_EQ(settings_error({"tiemout", "3"}), "tiemout: there is no such setting");
  EXPECT_EQ(settings_error({"timeout", "3s"}), "timeout: must be a number, not '3s'");
  EXPECT_EQ(settings_error({"tls", "yes"}), "tls: must be true or false, not 'yes'");
  EXPECT_EQ(settings_error({"retries"}), "retries: has no value");
  EXPECT_EQ(settings_error({"ladder.latency", "5,x"}), "ladder.latency: must be a number, not 'x'");
  EXPECT_EQ(settings_error({"rule", "5.5.0", "ladder.latency", "5,50", "ladder.isolation", "100"}).substr(0, 34),
            "ladder: needs as many isolations a");
  EXPECT_EQ(settings_error({"broker_addresses", "10.1.2.3"}), "broker_addresses: must consist of FROM=TO, not '10.1.2.3'");
  EXPECT_EQ(settings_error({"timeout", "1"}), "timeout: must be from 10 to 1099511627776, not 1") << "checked by the producer itself";
}

}  // namespace
}  // namespace sidestep::test
