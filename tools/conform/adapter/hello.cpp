// Reads the answer to hello. Spec: spec/adapter.md, "hello".
#include <algorithm>

#include "conform/adapter/adapter.h"
#include "conform/json/form.h"
#include "protocol/json/printable.h"

namespace sidestep::conform {

template <>
inline constexpr auto kWords<Hello::Cursor> =
    std::to_array<Word<Hello::Cursor>>({{Hello::Cursor::set, "set"},
                                        {Hello::Cursor::random, "random"},
                                        {Hello::Cursor::random, "none"}});

namespace {

constexpr auto kExposed = std::to_array<std::string_view>({"queues", "cursor", "items", "pick"});

/// What a client may lack, besides kinds of observations.
constexpr auto kFeatures = std::to_array<std::string_view>(
    {"clock", "isolation", "limit", "named_queue", "route_conversion", "static_topics", "switch",
     "thread_cursor", "validation"});

using WordSet = std::set<std::string, std::less<>>;

template <class Known>
WordSet words_of(Fields& fields, std::string_view name, Known known) {
  const auto all = Form<std::vector<std::string>>::read(fields.require(name), fields.path_of(name));
  for (const std::string& one : all)
    if (!known(one)) reject(fields.path_of(name), "unknown word \"" + one + "\"");
  return {all.begin(), all.end()};
}

template <std::size_t N>
auto one_of(const std::array<std::string_view, N>& known) {
  return [&known](std::string_view text) { return std::ranges::find(known, text) != known.end(); };
}

WordSet read_lacks(Fields& fields, const Hello& hello) {
  WordSet lacks;
  if (fields.find("lacks") != nullptr)
    lacks = words_of(fields, "lacks", [](std::string_view text) {
      return one_of(kFeatures)(text) || from_word<core::ObservationKind>(text).has_value();
    });
  if (hello.rule == "strict" && lacks.contains("isolation"))
    reject("hello.lacks",
           "strict isolates brokers; a client that does not isolate any follows a Java release");
  if (const json::value* clock = fields.find("clock")) {
    const auto text = Form<std::string>::read(*clock, "hello.clock");
    if (text != "set" && text != "none") reject("hello.clock", "must be \"set\" or \"none\"");
    if (text == "none") lacks.emplace("clock");
  }
  return lacks;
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
  if (const json::value* edition = fields.find("edition"))
    hello.edition = Form<std::int64_t>::read(*edition, "hello.edition");
  hello.lacks = read_lacks(fields, hello);
  hello.cursor = member<Hello::Cursor>(fields, "cursor");
  hello.events = words_of(fields, "events", one_of(kEventWords));
  hello.exposes = words_of(fields, "exposes", one_of(kExposed));
  const auto selection = member<std::string>(fields, "selection");
  if (selection != "queue" && selection != "broker")
    reject("hello.selection", "must be \"queue\" or \"broker\"");
  hello.broker_only = selection == "broker";
  fields.done();
  return hello;
}

}  // namespace sidestep::conform
