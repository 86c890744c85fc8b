// Adds queues and enumerators to the types that src/sidestep/support/json/form.h reads and writes.
#pragma once

#include "strategy_types.h"
#include "support/json/form.h"
#include "support/words.h"

namespace sidestep {

/// `["a",0]`
template <>
struct Form<MessageQueue> {
  static MessageQueue read(const json::value& value, const std::string& path) {
    const json::array* pair = value.if_array();
    if (pair == nullptr || pair->size() != 2) reject(path, "must be a queue: [broker, id]");
    return {Form<std::string>::read((*pair)[0], path + "[0]"),
            Form<std::int32_t>::read((*pair)[1], path + "[1]")};
  }
  static json::value write(const MessageQueue& value) {
    return json::array{json::value(value.broker_name), value.queue_id};
  }
};

template <class E>
  requires std::is_enum_v<E>
struct Form<E> {
  static E read(const json::value& value, const std::string& path) {
    const std::string text = Form<std::string>::read(value, path);
    if (const auto known = from_word<E>(text)) return *known;
    reject(path, "unknown word \"" + text + "\"");
  }
  static json::value write(E value) { return json::value(word(value)); }
};

}  // namespace sidestep
