// The requests that the client encodes itself, compared with the protocol library and with frames
// recorded from the Java client.
#include <gtest/gtest.h>

#include <boost/json/parse.hpp>

#include "sidestep/client/sender/registration.h"
#include "sidestep/client/sender/send_head.h"
#include "sidestep/protocol/frame.h"
#include "tests/protocol/recorded.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::client {
namespace {

using protocol::Command;
using protocol::RequestCode;
using protocol::test::decoded;
using protocol::test::java_requests;

template <class T>
std::string encoding_error(const protocol::Result<T>& result) {
  return result ? "" : std::string(name_of(result.error().kind)) + " " + result.error().part;
}

TEST(Encoding, APreparedHeadWritesTheExactBytesOfJavasSends) {
  int sends = 0;
  for (const auto& frame : java_requests()) {
    const Command command = decoded(frame.bytes);
    const bool is_send = command.code == to_int(RequestCode::send_message_v2) ||
                         command.code == to_int(RequestCode::send_batch_message);
    if (!is_send || command.form != protocol::HeaderForm::json) continue;
    const protocol::SendRequest request = *test_cluster::read_send_request(command);
    const SendFields own{request.sys_flag, request.born, request.flag, request.properties};
    const SendHead head = *SendHead::prepare(command);
    EXPECT_EQ(*head.encode(own, command.opaque, command.body.size()) + command.body, frame.bytes)
        << testing::PrintToString(frame);
    ++sends;
  }
  EXPECT_EQ(sends, 16);
}

TEST(Encoding, APreparedHeadHasTheErrorsOfEncodeHead) {
  const SendHead head = *SendHead::prepare(to_command(protocol::SendRequest{"g", "t"}));
  EXPECT_EQ(encoding_error(head.encode({}, 10, protocol::kFrameLimit)), "frame_too_long length");
  EXPECT_EQ(encoding_error(head.encode({.properties = "\xff"}, 10, 5)),
            "not_utf8 header.extFields.i");
  EXPECT_EQ(encoding_error(SendHead::prepare(to_command(protocol::SendRequest{"g", "\xff"}))),
            "not_utf8 header.extFields.b");
}

/// Without the members that 5.x has added for consumers.
boost::json::value heartbeat_body(const Command& command) {
  boost::json::value body = boost::json::parse(command.body);
  for (const char* member : {"heartbeatFingerprint", "withoutSub"}) body.as_object().erase(member);
  return body;
}

Heartbeat heartbeat_of(const Command& command) {
  const boost::json::value body = heartbeat_body(command);
  Heartbeat request{body.at("clientID").as_string().c_str(), {}};
  for (const auto& producer : body.at("producerDataSet").as_array())
    request.producer_groups.emplace_back(producer.at("groupName").as_string().c_str());
  return request;
}

TEST(Encoding, HeartbeatsAndUnregistrationsHaveJavasFields) {
  int requests = 0;
  for (const auto& frame : java_requests()) {
    SCOPED_TRACE(testing::PrintToString(frame));
    const Command java = decoded(frame.bytes);
    Command own;
    if (java.code == to_int(RequestCode::heart_beat)) {
      own = to_command(heartbeat_of(java));
      EXPECT_EQ(boost::json::parse(own.body), heartbeat_body(java));
    } else if (java.code == to_int(RequestCode::unregister_client)) {
      own = to_command(UnregisterRequest{java.ext.at("clientID"), java.ext.at("producerGroup")});
      EXPECT_EQ(own.body, java.body);
    } else {
      continue;
    }
    EXPECT_EQ(own.code, java.code);
    EXPECT_EQ(own.ext, java.ext);
    ++requests;
  }
  EXPECT_EQ(requests, 8);
}

TEST(Encoding, UnregistersWithoutAGroup) {
  EXPECT_EQ(to_command(UnregisterRequest{.client_id = "c"}).ext,
            (protocol::ExtFields{{"clientID", "c"}}));
}

}  // namespace
}  // namespace sidestep::client
