// Decodes frames from a stream that arrives in pieces, and rejects each kind of bad frame.
#include "sidestep/protocol/decoder.h"

#include <gtest/gtest.h>

#include <boost/endian/conversion.hpp>
#include <random>

#include "largest_allocation.h"
#include "recorded.h"

namespace sidestep::protocol {
namespace {

using namespace std::string_literals;
using test::recorded;

/// The commands decoded from a stream, and the error that ended it.
struct DecodedStream {
  std::vector<Command> commands;
  std::optional<Error> error;
  bool operator==(const DecodedStream&) const = default;
};

DecodedStream decode_stream(const std::vector<std::string_view>& pieces,
                            std::size_t limit = kFrameLimit) {
  DecodedStream result;
  Decoder decoder(limit);
  for (const std::string_view piece : pieces) {
    decoder.feed(piece);
    while (true) {
      Result<std::optional<Command>> next = decoder.next();
      if (!next) result.error = next.error();
      if (!next || !*next) break;
      result.commands.push_back(std::move(**next));
    }
  }
  return result;
}

ErrorKind kind_of(std::string_view bytes, std::size_t limit = kFrameLimit) {
  const DecodedStream result = decode_stream({bytes}, limit);
  EXPECT_TRUE(result.error) << "no error";
  return result.error ? result.error->kind : ErrorKind::refused;
}

std::string text_of(std::string_view bytes) {
  return decode_stream({bytes}).error.value_or(Error{}).text;
}

std::string frame(std::uint32_t length, std::uint32_t type_and_size, const std::string& rest) {
  std::string words(8, '\0');
  boost::endian::store_big_u32(reinterpret_cast<unsigned char*>(words.data()), length);
  boost::endian::store_big_u32(reinterpret_cast<unsigned char*>(words.data()) + 4, type_and_size);
  return words + rest;
}

TEST(Decoder, SplitsAFrameIntoHeaderAndBody) {
  const DecodedStream result = decode_stream({frame(15, 7, R"({"a":1}body)")});
  ASSERT_EQ(result.commands.size(), 1U);
  EXPECT_EQ(result.commands[0].body, "body");
}

TEST(Decoder, ReadsBothHeaderFormsOnOneConnection) {
  const std::string json = recorded("4.9.7", "java/json/route-T4", true).bytes,
                    binary = recorded("4.9.7", "java/binary/route-T4", true).bytes;
  const DecodedStream result = decode_stream({json + binary + json});
  ASSERT_EQ(result.commands.size(), 3U);
  EXPECT_EQ(result.commands[0].form, HeaderForm::json);
  EXPECT_EQ(result.commands[1].form, HeaderForm::binary);
  EXPECT_EQ(result.commands[1].ext, result.commands[2].ext);
}

TEST(Decoder, DecodesTheSameCommandsWhereverTheStreamIsSplit) {
  const std::string stream = recorded("5.4.0", "java/json/send-sync", true).bytes +
                             recorded("5.4.0", "java/binary/send-sync", true).bytes;
  const DecodedStream whole = decode_stream({stream});
  ASSERT_EQ(whole.commands.size(), 2U);
  for (std::size_t at = 1; at < stream.size(); ++at) {
    const std::string_view view = stream;
    EXPECT_EQ(decode_stream({view.substr(0, at), view.substr(at)}), whole) << at;
  }
}

TEST(Decoder, DecodesTheSameCommandsFromSingleBytes) {
  const std::string stream = recorded("4.9.7", "java/binary/send-batch", true).bytes +
                             recorded("4.9.7", "java/json/route-T4", false).bytes;
  std::vector<std::string_view> bytes;
  for (std::size_t at = 0; at < stream.size(); ++at)
    bytes.push_back(std::string_view(stream).substr(at, 1));
  EXPECT_EQ(decode_stream(bytes), decode_stream({stream}));
}

TEST(Decoder, DecodesTheSameCommandsFromRandomPieces) {
  std::string stream;
  for (const test::Recorded& recording : recorded()) {
    if (recording.id.starts_with("java/") && !recording.original_size) stream += recording.bytes;
  }
  const DecodedStream whole = decode_stream({stream});
  ASSERT_GT(whole.commands.size(), 100U);
  std::mt19937 random(1);
  for (int round = 0; round < 50; ++round) {
    std::vector<std::string_view> pieces;
    for (std::string_view rest = stream; !rest.empty(); rest.remove_prefix(pieces.back().size()))
      pieces.push_back(rest.substr(0, 1 + random() % (round % 2 == 0 ? 9 : 5000)));
    ASSERT_EQ(decode_stream(pieces), whole) << round;
  }
}

TEST(Decoder, TakesBytesThatWereReadIntoItsBuffer) {
  const std::string& stream = recorded("4.9.7", "java/json/send-sync", true).bytes;
  Decoder decoder;
  const std::span<char> buffer = decoder.prepare(65536);
  EXPECT_EQ(buffer.size(), 65536U);
  std::ranges::copy(stream, buffer.begin());
  decoder.commit(stream.size());
  EXPECT_EQ(**decoder.next(), test::decoded(stream));
}

TEST(Decoder, RejectsABadFrameLengthBeforeTheRestArrives) {
  EXPECT_EQ(kind_of("\0\0\0\0"s), ErrorKind::frame_too_short);
  EXPECT_EQ(kind_of("\0\0\0\2"s), ErrorKind::frame_too_short);
  EXPECT_EQ(kind_of("\0\0\0\3"s), ErrorKind::frame_too_short);
  EXPECT_EQ(kind_of("\xFF\xFF\xFF\xFF"), ErrorKind::frame_too_long);
  EXPECT_EQ(kind_of("\x00\xFF\xFF\xFD"s), ErrorKind::frame_too_long)
      << "a frame of 16777217 bytes, including its length field";
  EXPECT_EQ(decode_stream({"\x00\xFF\xFF\xFC"s}), DecodedStream{}) << "a frame of 16777216 bytes";
}

TEST(Decoder, EnforcesTheGivenLimit) {
  const std::string good = recorded("4.9.7", "java/json/route-T4", true).bytes;
  EXPECT_EQ(decode_stream({good}, good.size()).commands.size(), 1U);
  EXPECT_EQ(kind_of(good, good.size() - 1), ErrorKind::frame_too_long);
}

TEST(Decoder, Report_3474_10832_RejectsABadHeaderEarly) {
  EXPECT_EQ(kind_of(frame(8, 0xFF, "{}{}")), ErrorKind::header_too_long);
  EXPECT_EQ(kind_of(frame(8, 5, "")), ErrorKind::header_too_long);
  EXPECT_EQ(kind_of(frame(6, 0x07000002, "")), ErrorKind::serialize_type);
  EXPECT_EQ(kind_of(frame(6, 0x02000002, "")), ErrorKind::serialize_type);
  EXPECT_EQ(kind_of(frame(100, 0, "")), ErrorKind::cut);
}

TEST(Decoder, RepeatsItsErrorAfterAFailure) {
  Decoder decoder;
  decoder.feed("\0\0\0\0"s);
  const Error error = decoder.next().error();
  decoder.feed(recorded("4.9.7", "java/json/route-T4", true).bytes);
  const Result<std::optional<Command>> again = decoder.next();
  ASSERT_FALSE(again);
  EXPECT_EQ(again.error(), error);
  EXPECT_EQ(decoder.pending(), 0U);
}

TEST(Decoder, DecodesGoodFramesBeforeABadOne) {
  const std::string good = recorded("4.9.7", "java/json/route-T4", true).bytes;
  const DecodedStream result = decode_stream({good + good + "\0\0\0\0"s + good});
  EXPECT_EQ(result.commands.size(), 2U);
  ASSERT_TRUE(result.error);
  EXPECT_EQ(result.error->part, "length");
}

TEST(Decoder, ErrorsNameThePartOfTheFrame) {
  const auto part = [](const std::string& header) {
    const DecodedStream result =
        decode_stream({frame(static_cast<std::uint32_t>(4 + header.size()),
                             static_cast<std::uint32_t>(header.size()), header)});
    return result.error ? result.error->part : "none";
  };
  EXPECT_EQ(part("[]"), "header");
  EXPECT_EQ(part(R"({"opaque":"x"})"), "header.opaque");
  EXPECT_EQ(part(R"({"extFields":{"a":[]}})"), "header.extFields.a");
}

TEST(Decoder, Report_6784_NamesAnotherProtocolByItsFirstBytes) {
  EXPECT_EQ(text_of("PRI * HTTP/2.0"),
            "length 1347569952 is above the limit 16777212; the bytes look like HTTP/2: wrong port "
            "or protocol");
  EXPECT_EQ(text_of("\0\0\x12\4\0\0\0\0\0"s),
            "is empty; the bytes look like HTTP/2: wrong port or protocol")
      << "a SETTINGS frame";
  EXPECT_NE(text_of("GET / HTTP/1.1\r\n").find("HTTP/1"), std::string::npos);
  EXPECT_NE(text_of("HTTP/1.1 400 Bad Request\r\n").find("HTTP/1"), std::string::npos);
  EXPECT_NE(text_of("\x16\x03\x01\x02"s).find("TLS"), std::string::npos);
  EXPECT_NE(text_of("\x15\x03\x03\x00\x02"s).find("TLS"), std::string::npos) << "a TLS alert";
  EXPECT_EQ(text_of("\xFF\xFF\xFF\xFF").find("look like"), std::string::npos);
  const std::string good = recorded("4.9.7", "java/json/route-T4", true).bytes;
  EXPECT_EQ(text_of(good + "GET / HTTP/1.1\r\n").find("look like"), std::string::npos)
      << "only the first bytes of a connection count";
}

TEST(Decoder, AllocatesOnlyForBytesThatHaveArrived) {
  const std::string announced = frame(kFrameLimit - 4, 100, std::string(1000, ' '));
  const std::string header(R"({"code":1,"remark":")"), binary(9, '\0');
  test::LargestAllocation largest;
  EXPECT_EQ(decode_stream({announced}), DecodedStream{});
  decode_stream({frame(static_cast<std::uint32_t>(4 + binary.size() + 8), 0x01000011,
                       binary + "\x7F\xFF\xFF\xFF"s + "\x7F\xFF\xFF\xFF"s)});
  EXPECT_LT(largest.bytes(), 8192U);
}

TEST(Decoder, FreesALargeBufferOnceItIsEmpty) {
  const std::string large = frame(8 + (8U << 20), 2, "{}" + std::string((8U << 20) + 2, 'x'));
  Decoder decoder;
  decoder.feed(large);
  ASSERT_TRUE(decoder.next());
  EXPECT_EQ(decoder.pending(), 0U);
  test::LargestAllocation largest;
  decoder.prepare(1000);
  EXPECT_EQ(largest.bytes(), 1000U);
}

}  // namespace
}  // namespace sidestep::protocol
