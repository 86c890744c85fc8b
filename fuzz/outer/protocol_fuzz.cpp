// Frames: the input is a stream of bytes from the network. The decoder must give the same commands
// however the stream is cut, every command must survive writing and reading, and memory must stay
// in proportion to the input. protocol_parts.cpp checks what the commands contain.
#include <random>

#include "fuzz/outer/protocol_parts.h"
#include "sidestep/protocol/decoder.h"
#include "tests/protocol/largest_allocation.h"

using namespace sidestep;
using namespace sidestep::fuzz;

namespace {

struct DecoderOutput {
  std::vector<protocol::Command> commands;
  std::optional<protocol::Error> error;
  std::size_t pending = 0;
  bool operator==(const DecoderOutput&) const = default;
};

/// Decodes a stream in pieces of at most `most` bytes.
DecoderOutput decode(std::string_view stream, std::size_t most) {
  protocol::Decoder decoder;
  DecoderOutput all;
  std::minstd_rand random(static_cast<std::uint32_t>(most));
  while (!stream.empty() && !all.error) {
    const std::string_view piece =
        stream.substr(0, most < stream.size() ? 1 + random() % most : most);
    stream.remove_prefix(piece.size());
    decoder.feed(piece);
    for (auto next = decoder.next();; next = decoder.next()) {
      if (!next) all.error = next.error();
      if (!next || !*next) break;
      all.commands.push_back(std::move(**next));
    }
  }
  all.pending = decoder.pending();
  return all;
}

void check_written_again(const protocol::Command& command) {
  const protocol::Result<std::string> frame = protocol::encode(command);
  require(frame.has_value(), "a decoded command cannot be encoded");
  const DecoderOutput again = decode(*frame, frame->size());
  require(again.commands.size() == 1 && again.commands[0] == command,
          "a command changes when it is written and read");
  protocol::Decoder decoder;
  protocol::ResponseFields fields;
  decoder.feed(*frame);
  require(decoder.next(&fields) && fields == protocol::ResponseFields::of(command.ext),
          "the fields of a response differ without a map");
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  if (size < 3) return 0;
  const std::string stream =
      stream_of({reinterpret_cast<const char*>(data) + 3, size - 3}, data[0], data[2]);
  const protocol::test::LargestAllocation largest;
  const DecoderOutput whole = decode(stream, stream.size());
  require(whole == decode(stream, 1 + data[1] % 64U), "the commands depend on the pieces");
  require(largest.bytes() <= 65536 + 64 * stream.size(),
          "an allocation is too large for the input");
  for (const protocol::Command& command : whole.commands) {
    check_written_again(command);
    check_parts(command);
  }
  return 0;
}
