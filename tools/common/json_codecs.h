// JSON codecs for message queues and enumerators.
#pragma once

#include "sidestep/strategy_types.h"
#include "sidestep/support/json/codec.h"
#include "sidestep/support/text.h"
#include "tools/common/enum_table.h"

namespace sidestep {

/// `["a",0]`
template <>
struct JsonCodec<MessageQueue> {
  static MessageQueue read(const json::value& value, const std::string& path) {
    const json::array* pair = value.if_array();
    if (pair == nullptr || pair->size() != 2) reject(path, "must be a queue: [broker, id]");
    return {JsonCodec<std::string>::read((*pair)[0], path + "[0]"),
            JsonCodec<std::int32_t>::read((*pair)[1], path + "[1]")};
  }
  static json::value write(const MessageQueue& value) {
    return json::array{json::value(value.broker_name), value.queue_id};
  }
};

template <class E>
  requires std::is_enum_v<E>
struct JsonCodec<E> {
  static E read(const json::value& value, const std::string& path) {
    const std::string text = JsonCodec<std::string>::read(value, path);
    if (const auto known = parse_enum<E>(text)) return *known;
    std::vector<std::string> names;
    for (const auto& entry : kEnumNames<E>) names.emplace_back(entry.second);
    reject(path, "\"" + text + "\" is not one of " + support::join(names, ", "));
  }
  static json::value write(E value) { return json::value(enum_name(value)); }
};

}  // namespace sidestep
