// Reads and writes a producer's requests, with missing and invalid fields.
#include "sidestep/protocol/requests.h"

#include <gtest/gtest.h>

#include "recorded.h"
#include "sidestep/protocol/codes.h"
#include "sidestep/protocol/compression.h"
#include "sidestep/protocol/properties.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::protocol {
namespace {

using namespace test_cluster;
using test::recorded;

template <class T>
std::string request_error(const Result<T>& result) {
  EXPECT_FALSE(result);
  return result ? "" : std::string(name_of(result.error().kind)) + " " + result.error().part;
}

Command command_of(const char* servers, const char* id) {
  return test::decoded(recorded(servers, id, true).bytes);
}

TEST(Requests, ReadsASendFromJava) {
  const SendRequest request =
      *read_send_request(command_of("5.4.0", "java/json/send-delay-props-utf8"));
  EXPECT_EQ(request.group, "PG_TEST");
  EXPECT_EQ(request.topic, "T4");
  EXPECT_EQ(request.default_topic, "TBW102");
  EXPECT_EQ(request.default_queue_nums, 4);
  EXPECT_EQ(request.queue_id, 2);
  EXPECT_EQ(request.born, 1796043704585);
  EXPECT_FALSE(request.batch);
  EXPECT_EQ(request.broker_name, "broker-a");
  EXPECT_EQ(request.body, "props \u4f60\u597d");
  EXPECT_EQ(*read_properties(request.properties),
            (Properties{{"KEYS", "key1 key2"},
                        {"u-\u4e2d", "v-\u6587"},
                        {"ua", "va"},
                        {"WAIT", "true"},
                        {"DELAY", "1"},
                        {"TAGS", "TagA"},
                        {"UNIQ_KEY", "C00002026BE930946E09982421090001"}}));
}

TEST(Requests, ReadsFromTheSysFlagWhatTheBodyIs) {
  const SendRequest request = *read_send_request(command_of("4.9.7", "java/json/send-compressed"));
  EXPECT_EQ(request.sys_flag, kZlibBody);
  EXPECT_EQ(*decompress(request.body, request.sys_flag, 1 << 20), std::string(8000, 'z'));
  EXPECT_EQ(read_send_request(command_of("4.9.7", "java/json/send-transaction-half"))->sys_flag,
            sys_flag::kPrepared);
}

TEST(Requests, ASendNeedsOnlySomeOfItsFields) {
  for (const char* servers : {"4.9.7", "5.4.0"}) {
    EXPECT_TRUE(read_send_request(command_of(servers, "broker/send-v2-std-min")));
    EXPECT_EQ(read_send_request(command_of(servers, "broker/send-no-a"))->group, "");
    EXPECT_EQ(read_send_request(command_of(servers, "broker/send-no-n"))->broker_name,
              std::nullopt);
    EXPECT_EQ(request_error(read_send_request(command_of(servers, "broker/send-no-b"))),
              "missing extFields.b");
    EXPECT_EQ(request_error(read_send_request(command_of(servers, "broker/send-no-e"))),
              "missing extFields.e");
    EXPECT_EQ(request_error(read_send_request(command_of(servers, "broker/send-e-nan"))),
              "wrong_type extFields.e");
    EXPECT_EQ(request_error(read_send_request(command_of(servers, "broker/send-d-nan"))),
              "wrong_type extFields.g");
    EXPECT_EQ(request_error(read_send_request(command_of(servers, "broker/send-noext"))),
              "missing extFields.b");
    EXPECT_EQ(read_send_request(command_of(servers, "broker/send-numext"))->queue_id, 0);
    EXPECT_EQ(read_send_request(command_of(servers, "broker/send-queue-1"))->queue_id, -1);
  }
}

TEST(Requests, ReadsTheLongFieldNamesOfTheOldSendCode) {
  Command command = command_of("5.4.0", "broker/send-v1");
  EXPECT_EQ(*read_send_request(command), (SendRequest{.group = "PG_PY",
                                                      .topic = "T4",
                                                      .default_topic = "TBW102",
                                                      .queue_id = 1,
                                                      .born = 1796043914869,
                                                      .properties = "TAGS\x01V1",
                                                      .body = "v1"}));
  command.ext.erase("queueId");
  EXPECT_EQ(request_error(read_send_request(command)), "missing extFields.queueId");
}

TEST(Requests, RejectsNumbersThatDoNotFit) {
  Command command = to_command(SendRequest{.group = "g", .topic = "t"});
  command.ext["e"] = "2147483648";
  EXPECT_EQ(request_error(read_send_request(command)), "out_of_range extFields.e");
  command.ext["e"] = "+1";
  EXPECT_EQ(request_error(read_send_request(command)), "wrong_type extFields.e");
}

TEST(Requests, ReadsBackTheSendsThatItWrites) {
  SendRequest request{.group = "g",
                      .topic = "t",
                      .default_topic = "d",
                      .default_queue_nums = 8,
                      .queue_id = 3,
                      .sys_flag = 769,
                      .born = 1234567890123,
                      .flag = -1,
                      .properties =
                          "a\x01"
                          "b",
                      .reconsume_times = 2,
                      .unit_mode = true,
                      .broker_name = "b",
                      .body = "x"};
  EXPECT_EQ(*read_send_request(to_command(request)), request);
  EXPECT_EQ(to_command(request).code, 310);
  request.batch = true;
  request.broker_name.reset();
  EXPECT_EQ(*read_send_request(to_command(request)), request);
  EXPECT_EQ(to_command(request).code, 320);
}

TEST(Requests, ARouteRequestMayAskForStandardJson) {
  const Command command = to_command(RouteRequest{.topic = "T"});
  EXPECT_EQ(command.code, 105);
  EXPECT_EQ(command.ext, (ExtFields{{"topic", "T"}, {"acceptStandardJsonOnly", "true"}}));
  for (const bool standard : {true, false}) {
    const RouteRequest request{.topic = "T", .standard_json = standard};
    EXPECT_EQ(*read_route_request(to_command(request)), request);
  }
  EXPECT_EQ(*read_route_request(command_of("4.9.7", "name-server/route-nonstring-ext")),
            (RouteRequest{.topic = "T4"}))
      << "a boolean in place of a text";
  EXPECT_FALSE(
      read_route_request(command_of("4.9.7", "name-server/route-v0-stdfalse"))->standard_json);
  EXPECT_EQ(request_error(read_route_request(command_of("4.9.7", "name-server/route-notopic"))),
            "missing extFields.topic");
}

}  // namespace
}  // namespace sidestep::protocol
