#include "sidestep/protocol/batch.h"

#include "sidestep/protocol/bytes.h"

namespace sidestep::protocol {

void append_to_batch(std::string& batch, std::int32_t flag, std::string_view body,
                     std::string_view properties) {
  char head[kBatchBodyOffset] = {};  // magic and checksum, at 4 and 8, stay 0
  store_big_endian(head,
                   static_cast<std::int32_t>(kBatchOverhead + body.size() + properties.size()));
  store_big_endian(head + 12, flag);
  store_big_endian(head + 16, static_cast<std::int32_t>(body.size()));
  batch.append(head, sizeof head);
  batch += body;
  append_big_endian(batch, static_cast<std::int16_t>(properties.size()));
  batch += properties;
}

}  // namespace sidestep::protocol
