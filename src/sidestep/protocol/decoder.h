// Turns a stream of bytes, in pieces of any size, into commands. The decoder does no I/O: the
// connection's owner feeds it.
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "command.h"
#include "error.h"
#include "frame.h"

namespace sidestep::protocol {

/// Decodes the incoming bytes of one connection. Memory grows with the bytes that have arrived, not
/// with the length that a frame announces. The decoder uses at most twice the limit plus one piece.
///
/// After an error, close the connection: the decoder cannot find the next frame, and next() keeps
/// returning the same error.
class Decoder {
 public:
  /// `limit`: the largest frame, in bytes, including its length field. A larger frame fails with
  /// `frame_too_long`.
  explicit Decoder(std::size_t limit = kFrameLimit) : limit_(limit) {}

  /// Returns room for `size` bytes, valid until the next call. Write incoming bytes there, then
  /// call commit().
  std::span<char> prepare(std::size_t size);
  /// Adds the first `size` bytes of what prepare() returned to the stream.
  void commit(std::size_t size);
  /// Adds a copy of `bytes` to the stream, in place of prepare() and commit().
  void feed(std::string_view bytes);

  /// Returns the next command, or nullopt if more bytes are needed. After each piece, call next()
  /// until it returns nullopt. Errors name the part of the frame: `length`, `header length`,
  /// `serialize type`, `header`, `header.opaque`, `header.extFields.a`. If the connection's first
  /// bytes look like another protocol, the error's text names that protocol.
  ///
  /// If `fields` is not null, it gets the fields of a response to a send, and the command has no
  /// extension fields.
  Result<std::optional<Command>> next(ResponseFields* fields = nullptr);

  /// Bytes that have arrived for a command that is still incomplete.
  std::size_t pending() const { return end_ - begin_; }

 private:
  std::optional<Command> take(ResponseFields* fields);
  void consume(std::size_t size);

  std::size_t limit_;
  std::vector<char> buffer_;
  std::size_t begin_ = 0;  ///< of the bytes in buffer_ that are not decoded yet
  std::size_t end_ = 0;
  bool first_ = true;  ///< no frame has been decoded yet
  std::optional<Error> failed_;
};

}  // namespace sidestep::protocol
