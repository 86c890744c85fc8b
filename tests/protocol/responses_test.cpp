// Reads and writes responses, including those that report an error.
#include "sidestep/protocol/responses.h"

#include <gtest/gtest.h>

#include <set>

#include "recorded.h"
#include "sidestep/protocol/decoder.h"
#include "sidestep/protocol/frame.h"
#include "sidestep/protocol/send_status.h"
#include "tools/test_cluster/response_writer.h"

namespace sidestep::protocol {
namespace {

using namespace test_cluster;
using test::recorded;

Command recorded_response(const char* servers, const char* id) {
  return test::decoded(recorded(servers, id, false).bytes);
}

TEST(Responses, ReadsTheResponseToASend) {
  EXPECT_EQ(*read_send_response(recorded_response("5.4.0", "java/json/send-async")),
            (SendResponse{.message_id = "7F000001000051AF0000000000000309",
                          .queue_id = 3,
                          .queue_offset = 1,
                          .transaction_id = "C00002026BE930946E09982422560003",
                          .region = "DefaultRegion"}));
  EXPECT_EQ(
      read_send_response(recorded_response("4.9.7", "java/binary/send-async"))->transaction_id, "");
}

TEST(Responses, ReadsEveryRecordedResponseToASend) {
  int read = 0, refused = 0;
  for (const test::Recorded& frame : recorded()) {
    if (frame.request || frame.id.find("/send-") == std::string::npos) continue;
    const Command response = test::decoded(frame.bytes);
    const Result<SendResponse> result = read_send_response(response);
    EXPECT_EQ(result.has_value(), response.code == to_int(ResponseCode::success))
        << testing::PrintToString(frame);
    EXPECT_TRUE(result || result.error().code == response.code) << testing::PrintToString(frame);
    if (result)
      ++read;
    else
      ++refused;
  }
  EXPECT_EQ(read, 55);
  EXPECT_EQ(refused, 37);
}

TEST(Responses, AcceptsTheFourStoreStatusesAndNoOtherCode) {
  Command response =
      response_to({.opaque = 5}, SendResponse{.message_id = "m", .queue_id = 1, .queue_offset = 2});
  for (const std::int32_t status : {0, 10, 11, 12}) {
    response.code = status;
    EXPECT_EQ(read_send_response(response)->status, static_cast<ResponseCode>(status));
  }
  for (const std::int32_t code : {1, 2, 13, 14, 16, 17, 29, 215, 1500, -1, 4711}) {
    response.code = code;
    EXPECT_EQ(read_send_response(response).error().code, code);
  }
}

TEST(Responses, ErrorsShowTheServersCodeItsNameAndItsRemark) {
  const auto text = [](const char* servers, const char* id) {
    return describe(read_send_response(recorded_response(servers, id)).error());
  };
  EXPECT_EQ(text("4.9.7", "broker/send-longtopic"),
            "code 1 SYSTEM_ERROR: The specified topic is longer than topic max length.");
  EXPECT_EQ(text("5.4.0", "broker/send-longtopic").substr(0, 26), "code 29 INVALID_PARAMETER:");
  EXPECT_EQ(text("5.4.0", "broker/send-systopic").substr(0, 22), "code 16 NO_PERMISSION:");
  EXPECT_EQ(text("5.4.0", "broker/send-too-big").substr(0, 24), "code 13 MESSAGE_ILLEGAL:");
  EXPECT_EQ(text("4.9.7", "broker/send-unknown-topic").substr(0, 24), "code 17 TOPIC_NOT_EXIST:");
  EXPECT_EQ(describe(*error_of({.code = 4711})), "code 4711 UNKNOWN");
}

TEST(Responses, ErrorsNameTheMissingOrInvalidField) {
  const auto part = [](const ExtFields& ext) {
    const Result<SendResponse> result = read_send_response({.ext = ext});
    return result ? "" : std::string(name_of(result.error().kind)) + " " + result.error().part;
  };
  EXPECT_EQ(part({}), "missing extFields.msgId");
  EXPECT_EQ(part({{"msgId", "m"}}), "missing extFields.queueId");
  EXPECT_EQ(part({{"msgId", "m"}, {"queueId", "x"}}), "wrong_type extFields.queueId");
  EXPECT_EQ(part({{"msgId", "m"}, {"queueId", "4294967296"}}), "out_of_range extFields.queueId");
  EXPECT_EQ(part({{"msgId", "m"}, {"queueId", "1"}, {"queueOffset", "99999999999999999999"}}),
            "wrong_type extFields.queueOffset");
}

TEST(Responses, Report_ClientCpp222_AMissingBodyIsNoUnknownTopic) {
  EXPECT_EQ(
      read_route_response(recorded_response("4.9.7", "java/json/route-T4"))->queue_datas->size(),
      2U);
  for (const char* servers : {"4.9.7", "5.4.0"}) {
    for (const char* id :
         {"java/json/route-TBW102", "java/binary/route-notexist", "name-server/route-notopic",
          "name-server/route-emptytopic", "name-server/route-noext"})
      EXPECT_EQ(read_route_response(recorded_response(servers, id)).error().code,
                to_int(ResponseCode::topic_not_exist))
          << servers << id;
  }
  EXPECT_EQ(read_route_response({}).error().kind, ErrorKind::not_json);
  EXPECT_EQ(read_route_response({}).error().code, std::nullopt);
  EXPECT_EQ(read_route_response({.code = 1, .body = "{}"}).error().code, 1);
  EXPECT_EQ(read_route_response({.body = R"({"queueDatas":[],"brokerDatas":[]})"}).error().kind,
            ErrorKind::missing);
  EXPECT_TRUE(read_route_response(
      {.body =
           R"({"queueDatas":[],"brokerDatas":[{"brokerName":"a","brokerAddrs":{"0":"h:1"}}]})"}));
}

TEST(Responses, ChecksResponsesWithoutData) {
  EXPECT_EQ(error_of(recorded_response("5.4.0", "java/json/heartbeat-producer")), std::nullopt);
  EXPECT_EQ(error_of(recorded_response("4.9.7", "java/binary/unregister-producer")), std::nullopt);
  EXPECT_EQ(error_of(recorded_response("4.9.7", "broker/heartbeat-bad"))->code,
            to_int(ResponseCode::system_error));
  EXPECT_EQ(error_of(recorded_response("5.4.0", "broker/unknown-code"))->code,
            to_int(ResponseCode::request_code_not_supported));
}

TEST(Responses, ClientsReadBackWhatServersWrite) {
  const Command request{.form = HeaderForm::binary, .code = 310, .opaque = -9};
  SendResponse stored{.status = ResponseCode::flush_slave_timeout,
                      .message_id = "m",
                      .queue_id = 1,
                      .queue_offset = 1LL << 40,
                      .transaction_id = "t",
                      .region = "r",
                      .recall_handle = "h",
                      .trace_on = false};
  const Command response = response_to(request, stored);
  EXPECT_EQ(*read_send_response(response), stored);
  EXPECT_EQ(response.form, HeaderForm::binary);
  EXPECT_EQ(response.opaque, -9);
  EXPECT_TRUE(response.response);
  RouteData route;
  route.order_topic_conf = "a:1";
  for (const IntegerKeys keys : {IntegerKeys::quoted, IntegerKeys::bare})
    EXPECT_EQ(*read_route_response(response_to(request, route, keys)), route);
  EXPECT_EQ(error_of(response_to(request, ResponseCode::go_away, "gone")),
            (Error{ErrorKind::refused, "code", "gone", 1500}));
}

/// People search logs for these names, so no two codes may share one.
TEST(Codes, EveryCodeHasItsOwnName) {
  std::set<std::string_view> names;
  for (const auto& entry : kResponseNames) names.insert(name_of(entry.first));
  EXPECT_EQ(names.size(), std::size(kResponseNames));
  EXPECT_EQ(name_of(ResponseCode::flow_control), "FLOW_CONTROL");
}

TEST(Responses, EachSendStatusHasTheNameOfItsEnumerator) {
  const std::pair<SendStatus, const char*> names[] = {
      {SendStatus::ok, "ok"},
      {SendStatus::flush_disk_timeout, "flush_disk_timeout"},
      {SendStatus::slave_not_available, "slave_not_available"},
      {SendStatus::flush_slave_timeout, "flush_slave_timeout"}};
  for (const auto& [status, name] : names) EXPECT_STREQ(name_of(status), name);
}

TEST(Responses, TheDecoderReadsTheFieldsOfASendResponseWithoutAMap) {
  const SendResponse stored{.message_id = "id",
                            .queue_id = 3,
                            .queue_offset = 7,
                            .transaction_id = "t",
                            .region = "r",
                            .recall_handle = "h"};
  Decoder decoder;
  ResponseFields fields;
  for (const HeaderForm form : {HeaderForm::json, HeaderForm::binary}) {
    decoder.feed(*encode(response_to(Command{.form = form}, stored)));
    const Command response = **decoder.next(&fields);
    EXPECT_TRUE(response.ext.empty());
    EXPECT_EQ(*read_send_response(response, ResponseFields(fields)), stored);
    decoder.feed(*encode(response_to(Command{.form = form}, ResponseCode::success)));
    ASSERT_TRUE(decoder.next(&fields));
    EXPECT_EQ(fields, ResponseFields{}) << "nothing is left of the earlier response";
  }
}

}  // namespace
}  // namespace sidestep::protocol
