// The spellings of a request that real servers accept.
#include "tools/test_cluster/request_decoder.h"

#include <gtest/gtest.h>

#include "sidestep/protocol/bytes.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::test_cluster {
namespace {

using namespace std::string_literals;
using protocol::Command;

std::string json_frame(const std::string& header, const std::string& body) {
  std::string frame;
  for (const std::size_t word : {4 + header.size() + body.size(), header.size()})
    protocol::append_big_endian(frame, static_cast<std::uint32_t>(word));
  return frame + header + body;
}

std::vector<Command> requests_in(std::string_view bytes, std::size_t piece) {
  RequestDecoder decoder;
  std::vector<Command> requests;
  for (std::size_t at = 0; at < bytes.size(); at += piece) {
    decoder.feed(bytes.substr(at, piece));
    for (auto next = decoder.next(); next && *next; next = decoder.next())
      requests.push_back(**next);
  }
  return requests;
}

TEST(RequestDecoder, ChangesOnlyJsonHeadersHoweverTheBytesArrive) {
  const std::string raw = "\1\2\0"s;
  const Command json{.opaque = 7, .ext = {{"i", "x\1y\2"}}, .body = raw};
  const Command binary{.form = protocol::HeaderForm::binary, .ext = {{"i", raw}}, .body = raw};
  const std::string lax = json_frame("{\"opaque\":7,\"extFields\":{\"i\":\"x\1y\2\"}}\0"s, raw);
  const std::string bytes = lax + *protocol::encode(binary) + lax;
  for (std::size_t piece = 1; piece <= bytes.size(); ++piece)
    EXPECT_EQ(requests_in(bytes, piece), (std::vector{json, binary, json})) << piece;
}

TEST(RequestDecoder, AMissingIdIsNotZero) {
  EXPECT_EQ(requests_in(json_frame(R"({"code":105})", ""), 100).at(0).opaque, kMissingOpaque);
  EXPECT_EQ(requests_in(json_frame(R"({"opaque":0})", ""), 100).at(0).opaque, 0);
}

TEST(RequestDecoder, RefusesATooLongFrameBeforeItsHeaderArrives) {
  RequestDecoder decoder;
  decoder.feed("\x7f\0\0\0\0\0\1\0"s);
  EXPECT_FALSE(decoder.next());
}

TEST(RequestReader, AnOptionalNumberMayBeEmptyInBinaryAndMalformedWithTheOldCode) {
  Command command = to_command(protocol::SendRequest{.group = "g", .topic = "t"});
  command.ext["j"] = "";
  EXPECT_FALSE(read_send_request(command));
  command.form = protocol::HeaderForm::binary;
  EXPECT_TRUE(read_send_request(command));
  EXPECT_TRUE(read_send_request({.code = 10,
                                 .ext = {{"topic", "t"},
                                         {"queueId", "0"},
                                         {"sysFlag", "0"},
                                         {"bornTimestamp", "0"},
                                         {"flag", "0"},
                                         {"reconsumeTimes", "null"}}}));
}

}  // namespace
}  // namespace sidestep::test_cluster
