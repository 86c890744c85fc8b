#include "tools/test_cluster/request_decoder.h"

#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <cctype>

#include "sidestep/protocol/bytes.h"
#include "sidestep/protocol/header.h"

namespace sidestep::test_cluster {
namespace {

constexpr std::size_t kWordSize = 4;  ///< a frame begins with two words

/// The beginning of a frame, with this header in standard JSON.
std::string standard_head(std::string header, std::size_t body_size) {
  boost::trim_if(header, [](unsigned char c) { return c == '\0' || std::isspace(c) != 0; });
  boost::replace_all(header, "\x01", "\\u0001");
  boost::replace_all(header, "\x02", "\\u0002");
  if (header.find("\"opaque\"") == std::string::npos)
    boost::replace_first(header, "{", "{\"opaque\":" + std::to_string(kMissingOpaque) + ",");
  std::string head;
  for (const std::size_t word : {kWordSize + header.size() + body_size, header.size()})
    protocol::append_big_endian(head, static_cast<std::uint32_t>(word));
  return head + header;
}

}  // namespace

void RequestDecoder::feed(std::string_view bytes) {
  waiting_ += bytes;
  std::string_view rest = waiting_;
  while (true) {
    const std::string_view part = rest.substr(0, unchanged_);
    decoder_.feed(part);
    unchanged_ -= part.size();
    rest.remove_prefix(part.size());
    if (rest.size() < protocol::kFramePrefix) break;
    const std::size_t frame = kWordSize + protocol::load_big_endian<std::uint32_t>(&rest.front());
    // The header's type is the highest byte of its length, and is 0 only for JSON.
    const std::size_t header = protocol::load_big_endian<std::uint32_t>(&rest[kWordSize]);
    const std::size_t head = protocol::kFramePrefix + header;
    const bool has_json_header = head <= frame && frame <= protocol::kFrameLimit;
    if (!has_json_header) {
      unchanged_ = frame;
      continue;
    }
    if (rest.size() < head) break;
    unchanged_ = frame - head;
    decoder_.feed(
        standard_head(std::string(rest.substr(protocol::kFramePrefix, header)), unchanged_));
    rest.remove_prefix(head);
  }
  waiting_.erase(0, waiting_.size() - rest.size());
}

}  // namespace sidestep::test_cluster
