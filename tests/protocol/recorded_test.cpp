// Decodes frames recorded from real clients and servers, and checks that this library writes the
// same frames.
#include "recorded.h"

#include <gtest/gtest.h>

#include <map>

#include "sidestep/protocol/decoder.h"
#include "sidestep/protocol/requests.h"
#include "sidestep/protocol/responses.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::protocol {
namespace {

using namespace test_cluster;
using test::java_requests;
using test::Recorded;
using test::recorded;

enum class DecodeStatus : std::uint8_t { command, more, error };
struct DecodeOutcome {
  DecodeStatus status = DecodeStatus::command;
  ErrorKind kind = ErrorKind::refused;
};

/// What the decoder makes of the recorded bad frames. Servers behave alike: they respond to a
/// command, wait if more bytes are needed, and close the connection on an error. The only exception
/// is `json-bigcode`, which servers read as the largest possible code.
const std::map<std::string, DecodeOutcome> kBadFrames = {
    {"bad-aftergood-json-array", {DecodeStatus::error, ErrorKind::wrong_type}},
    {"bad-aftergood-json-bigcode", {DecodeStatus::error, ErrorKind::out_of_range}},
    {"bad-aftergood-json-empty", {}},
    {"bad-aftergood-json-nocode", {}},
    {"bad-aftergood-len0", {DecodeStatus::error, ErrorKind::frame_too_short}},
    {"bad-aftergood-len16M-3", {DecodeStatus::error, ErrorKind::frame_too_long}},
    {"bad-aftergood-len16M-4", {DecodeStatus::more}},
    {"bad-aftergood-len3", {DecodeStatus::error, ErrorKind::frame_too_short}},
    {"bad-aftergood-len4", {DecodeStatus::error, ErrorKind::cut}},
    {"bad-aftergood-neg", {DecodeStatus::error, ErrorKind::frame_too_long}},
    {"bad-aftergood-unknown-resp", {}},
    {"bad-binhdr-short", {DecodeStatus::error, ErrorKind::cut}},
    {"bad-full-16M", {DecodeStatus::more}},
    {"bad-full-16M+1", {DecodeStatus::error, ErrorKind::frame_too_long}},
    {"bad-half", {DecodeStatus::more}},
    {"bad-hdr-ffffff", {DecodeStatus::error, ErrorKind::header_too_long}},
    {"bad-hdr-gt-frame", {DecodeStatus::error, ErrorKind::header_too_long}},
    {"bad-hdr0", {DecodeStatus::error, ErrorKind::cut}},
    {"bad-http", {DecodeStatus::error, ErrorKind::frame_too_long}},
    {"bad-json", {DecodeStatus::error, ErrorKind::not_json}},
    {"bad-json-array", {DecodeStatus::error, ErrorKind::wrong_type}},
    {"bad-json-empty", {}},
    {"bad-json-null", {DecodeStatus::error, ErrorKind::wrong_type}},
    {"bad-len0", {DecodeStatus::error, ErrorKind::frame_too_short}},
    {"bad-len0-then-good", {DecodeStatus::error, ErrorKind::frame_too_short}},
    {"bad-len16M+1", {DecodeStatus::error, ErrorKind::frame_too_long}},
    {"bad-len16M-3", {DecodeStatus::error, ErrorKind::frame_too_long}},
    {"bad-len16M-exact-4", {DecodeStatus::more}},
    {"bad-len1G", {DecodeStatus::error, ErrorKind::frame_too_long}},
    {"bad-len3", {DecodeStatus::error, ErrorKind::frame_too_short}},
    {"bad-len4", {DecodeStatus::error, ErrorKind::cut}},
    {"bad-neg", {DecodeStatus::error, ErrorKind::frame_too_long}},
    {"bad-tls", {DecodeStatus::error, ErrorKind::frame_too_long}},
    {"bad-type2", {DecodeStatus::error, ErrorKind::serialize_type}},
    {"bad-type255", {DecodeStatus::error, ErrorKind::serialize_type}},
};

std::string request_name_of(const Recorded& frame) {
  return frame.id.substr(frame.id.find('/') + 1);
}

DecodeOutcome expected_of(const Recorded& frame) {
  const std::string request_name = request_name_of(frame);
  if (frame.request && request_name.starts_with("bad-")) return kBadFrames.at(request_name);
  return {frame.original_size ? DecodeStatus::more : DecodeStatus::command};
}

DecodeOutcome decode_outcome(const Recorded& frame) {
  Decoder decoder;
  decoder.feed(frame.bytes);
  const Result<std::optional<Command>> next = decoder.next();
  if (!next) return {DecodeStatus::error, next.error().kind};
  return {*next ? DecodeStatus::command : DecodeStatus::more};
}

TEST(Recorded, EveryFrameDecodesOrFailsAsExpected) {
  ASSERT_EQ(recorded().size(), 548U);
  for (const Recorded& frame : recorded()) {
    const DecodeOutcome expected = expected_of(frame), found = decode_outcome(frame);
    EXPECT_EQ(found.status, expected.status) << testing::PrintToString(frame);
    EXPECT_EQ(name_of(found.kind), name_of(expected.kind)) << testing::PrintToString(frame);
  }
}

TEST(Recorded, ResponsesRepeatTheIdOfTheirRequest) {
  int exchanges = 0;
  for (const Recorded& response : recorded()) {
    if (response.request || request_name_of(response).starts_with("bad-")) continue;
    if (response.id == "broker/send-bigprops") continue;  // its request was not recorded
    const Recorded& request = recorded(response.servers, response.id, true);
    if (request.original_size) continue;
    EXPECT_EQ(test::decoded(response.bytes).opaque, test::decoded(request.bytes).opaque)
        << testing::PrintToString(response);
    EXPECT_TRUE(test::decoded(response.bytes).response);
    EXPECT_FALSE(test::decoded(request.bytes).response &&
                 response.id.find("respflag") == std::string::npos);
    ++exchanges;
  }
  EXPECT_GT(exchanges, 180);
}

/// Reads a recorded request as a typed value, and writes that value as a new command. Returns
/// nothing if the library has no such type.
std::optional<Command> rebuilt(const Command& command) {
  switch (static_cast<RequestCode>(command.code)) {
    case RequestCode::send_message_v2:
    case RequestCode::send_batch_message: return to_command(*read_send_request(command));
    case RequestCode::get_routeinfo_by_topic: return to_command(*read_route_request(command));
    default: return std::nullopt;
  }
}

TEST(Recorded, Report_ClientGo1160_WritesJavasRequestsWithTheSameFields) {
  int typed = 0;
  for (const Recorded& frame : java_requests()) {
    const Command command = test::decoded(frame.bytes);
    const std::optional<Command> own = rebuilt(command);
    if (!own) continue;
    EXPECT_EQ(own->code, command.code) << testing::PrintToString(frame);
    EXPECT_EQ(own->ext, command.ext) << testing::PrintToString(frame);
    EXPECT_EQ(own->body, command.body) << testing::PrintToString(frame);
    ++typed;
  }
  EXPECT_EQ(typed, 52);
}

TEST(Recorded, ReencodedJavaFramesDecodeToTheSameCommands) {
  for (const Recorded& frame : recorded()) {
    if (!frame.id.starts_with("java/") || frame.original_size) continue;
    const Command command = test::decoded(frame.bytes);
    EXPECT_EQ(test::decoded(*encode(command)), command) << testing::PrintToString(frame);
  }
}

/// Java writes fields in the order of its hash table. For names of one letter this order is
/// alphabetical, as in this library.
TEST(Recorded, WritesTheExactBytesOfJavasSends) {
  int sends = 0;
  for (const Recorded& frame : java_requests()) {
    const Command command = test::decoded(frame.bytes);
    if (command.code != to_int(RequestCode::send_message_v2) &&
        command.code != to_int(RequestCode::send_batch_message))
      continue;
    EXPECT_EQ(*encode(command), frame.bytes) << testing::PrintToString(frame);
    ++sends;
  }
  EXPECT_EQ(sends, 32);
}

}  // namespace
}  // namespace sidestep::protocol
