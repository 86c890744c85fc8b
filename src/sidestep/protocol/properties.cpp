#include "sidestep/protocol/properties.h"

#include <algorithm>

#include "sidestep/protocol/failure.h"
#include "sidestep/protocol/names.h"
#include "sidestep/protocol/utf8.h"

namespace sidestep::protocol {
namespace {

/// `part` returns the name of the checked text. It is called only if the check fails.
template <class Part>
void check(std::string_view text, Part part) {
  if (text.empty()) fail(ErrorKind::illegal, part(), "is empty");
  if (text.find(kNameEnd) != std::string_view::npos ||
      text.find(kValueEnd) != std::string_view::npos)
    fail(ErrorKind::illegal, part(), "contains a separator: \\x01 or \\x02");
}

std::string write_pairs(const Properties& properties) {
  std::string out;
  std::size_t size = 0;
  for (const auto& [name, value] : properties) size += name.size() + value.size() + 2;
  out.reserve(size);
  for (const auto& [name, value] : properties) {
    check(name, [&key = name] { return "properties, name \"" + key + "\""; });
    check(value, [&key = name] { return "properties." + key; });
    append_property(out, name, value);
  }
  return out;
}

void require_valid_utf8(std::string_view text, std::string_view part) {
  if (!is_utf8(text)) fail(ErrorKind::not_utf8, std::string(part), "must be valid UTF-8");
}

/// With a reserved property, a broker might store the message but never deliver it.
void check_user_property(const std::string& name, const std::string& value,
                         std::span<const std::string_view> members) {
  const std::string part = "properties." + name;
  if (std::ranges::count(members, name) > 0)
    fail(ErrorKind::illegal, part, "is reserved; set its member of Message");
  if (is_internal_property(name))
    fail(ErrorKind::illegal, part, "is reserved for RocketMQ; leave it out");
  require_valid_utf8(name + "=" + value, part);
}

/// Subscriptions list tags as `a || b`, and consumers remove the blanks around each tag.
void check_tag(std::string_view tag) {
  const auto is_trimmed = [](char c) { return c == '|' || static_cast<unsigned char>(c) <= ' '; };
  if (tag == "*" || tag.find("||") != tag.npos || is_trimmed(tag.front()) || is_trimmed(tag.back()))
    fail(ErrorKind::illegal, "tags",
         "no subscription can select a tag that is *, contains ||, or has | or a blank at an end");
  require_valid_utf8(tag, "tags");
}

void check_key(std::string_view key) {
  if (key.empty() || key.find(' ') != key.npos)
    fail(ErrorKind::illegal, "keys", "each key must be one word");
  require_valid_utf8(key, "keys");
}

}  // namespace

void append_property(std::string& text, std::string_view name, std::string_view value) {
  text.append(name).push_back(kNameEnd);
  text.append(value).push_back(kValueEnd);
}

Result<std::string> write_properties(const Properties& properties) {
  return catch_as_result([&] { return write_pairs(properties); });
}

void append_wait(std::string& text, bool wait_stored) {
  append_property(text, property::kWait, wait_stored ? "true" : "false");
}

Result<Properties> user_properties(Properties own, std::string_view tags,
                                   std::span<const std::string> keys,
                                   std::span<const std::string_view> members) {
  return catch_as_result([&] {
    for (const auto& [name, value] : own) check_user_property(name, value, members);
    if (!tags.empty()) {
      check_tag(tags);
      own.emplace(property::kTags, tags);
    }
    for (const std::string& key : keys) {
      check_key(key);
      std::string& words = own[std::string(property::kKeys)];
      words += words.empty() ? key : ' ' + key;
    }
    return std::move(own);
  });
}

std::optional<Error> write_message_properties(const Properties& properties, std::string_view id,
                                              bool wait_stored, std::string& text) {
  constexpr std::size_t kRoomForIdAndWait = 80;
  const Result<std::string> written = write_properties(properties);
  if (!written) return written.error();
  text.reserve(written->size() + kRoomForIdAndWait);
  text.assign(*written);
  append_property(text, property::kUniqueKey, id);
  append_wait(text, wait_stored);
  if (text.size() <= INT16_MAX) return std::nullopt;  // brokers store the length in two bytes
  return Error{ErrorKind::out_of_range, "properties",
               "must take at most 32767 bytes, with names, keys and tags"};
}

}  // namespace sidestep::protocol
