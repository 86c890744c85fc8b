// Adds queues, enumerators and the settings of a rule to the types that src/support/json/form.h
// reads and writes.
#pragma once

#include "core/event.h"
#include "strategy_types.h"
#include "support/json/form.h"
#include "support/words.h"

namespace sidestep {

/// `["a",0]`
template <>
struct Form<core::QueueName> {
  static core::QueueName read(const json::value& value, const std::string& path) {
    const json::array* pair = value.if_array();
    if (pair == nullptr || pair->size() != 2) reject(path, "must be a queue: [broker, id]");
    return {Form<std::string>::read((*pair)[0], path + "[0]"),
            Form<std::int32_t>::read((*pair)[1], path + "[1]")};
  }
  static json::value write(const core::QueueName& value) {
    return json::array{json::value(value.broker), value.id};
  }
};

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

template <>
struct Members<core::LatencyTable> {
  template <class V>
  static void list(V& v) {
    v.required("latency", &core::LatencyTable::latency);
    v.required("isolation", &core::LatencyTable::isolation);
  }
};
template <>
struct Members<core::Settings> {
  template <class V>
  static void list(V& v) {
    v.optional("latency_switch", &core::Settings::latency_switch);
    v.optional("detector", &core::Settings::detector);
    v.optional("latency_table", &core::Settings::latency_table);
    v.optional("tolerance", &core::Settings::tolerance);
  }
};

}  // namespace sidestep
