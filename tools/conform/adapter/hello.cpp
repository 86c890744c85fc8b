// Reads the answer to hello. Spec: spec/adapter.md, "hello".
#include <algorithm>
#include <span>

#include "conform/adapter/adapter.h"
#include "core/rule.h"
#include "spec/format/json_form.h"
#include "spec/format/words.h"
#include "support/form.h"
#include "support/json/printable.h"

namespace sidestep::conform {

namespace {

constexpr auto kExposed = std::to_array<std::string_view>({"queues", "cursor", "items", "pick"});

constexpr auto kLacks = std::to_array<std::string_view>(
    {"route_conversion", "validation", "named_queue", "handed_off", "closed_fresh"});

using WordSet = std::set<std::string, std::less<>>;

WordSet words_of(Fields& fields, std::string_view name, std::span<const std::string_view> known) {
  const auto all = Form<std::vector<std::string>>::read(fields.require(name), fields.path_of(name));
  for (const std::string& one : all)
    if (std::ranges::find(known, one) == known.end())
      reject(fields.path_of(name), "unknown word \"" + one + "\"");
  return {all.begin(), all.end()};
}

template <class T>
T member(Fields& fields, std::string_view name) {
  return Form<T>::read(fields.require(name), fields.path_of(name));
}

constexpr std::size_t kLongestText = 200;

/// A name or a version. Its length is limited because reports repeat it.
std::string short_text(Fields& fields, std::string_view name) {
  auto text = member<std::string>(fields, name);
  if (text.size() > kLongestText)
    reject(fields.path_of(name), "is longer than " + std::to_string(kLongestText) + " bytes");
  return text;
}

}  // namespace

Hello hello_from_json(const json::value& value) {
  Fields answer(value, "");
  if (const json::value* error = answer.find("error"))
    throw FormError("the adapter refused: " +
                    in_brief(Form<std::string>::read(*error, "error"), 1000));
  Fields fields(answer.require("hello"), "hello");
  answer.done();
  if (const auto protocol = member<std::int64_t>(fields, "protocol"); protocol != 1)
    reject("hello.protocol", "is " + std::to_string(protocol) + "; this program supports 1");
  Hello hello;
  hello.name = short_text(fields, "name");
  hello.version = short_text(fields, "version");
  hello.rule = short_text(fields, "rule");
  // The vectors know each rule by only one of its names.
  if (const core::Rule* rule = core::find_rule(hello.rule)) hello.rule = rule->name;
  if (const json::value* edition = fields.find("edition"))
    hello.edition = Form<std::int64_t>::read(*edition, "hello.edition");
  if (fields.find("lacks") != nullptr) hello.lacks = words_of(fields, "lacks", kLacks);
  hello.events = words_of(fields, "events", spec::kEventWords);
  hello.exposes = words_of(fields, "exposes", kExposed);
  fields.done();
  return hello;
}

}  // namespace sidestep::conform
