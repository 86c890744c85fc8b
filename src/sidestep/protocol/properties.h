// Writes a message's properties as one text: name \x01 value \x02 name \x01 value \x02 …
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "error.h"

namespace sidestep::protocol {

using Properties = std::map<std::string, std::string, std::less<>>;

/// Properties with a meaning for brokers and consumers.
namespace property {
inline constexpr std::string_view kKeys = "KEYS";  ///< search keys, separated by spaces
inline constexpr std::string_view kTags = "TAGS";  ///< one word
/// "true": the broker responds after flushing and replicating as configured
inline constexpr std::string_view kWait = "WAIT";
/// the client's message id, see message_id.h
inline constexpr std::string_view kUniqueKey = "UNIQ_KEY";
}  // namespace property

inline constexpr char kNameEnd = '\x01', kValueEnd = '\x02';

/// Errors: `illegal`, naming the property, if a name or value contains a separator or is empty.
/// Servers drop empty ones.
Result<std::string> write_properties(const Properties& properties);

/// Appends one property, without the checks of write_properties().
void append_property(std::string& text, std::string_view name, std::string_view value);

/// Appends the property WAIT.
void append_wait(std::string& text, bool wait_stored);

/// Returns a user's own properties together with the tag and the search keys. `members` has the
/// names that the caller sets from other members of its message. Errors: `illegal` or `not_utf8`,
/// naming `properties.NAME`, `tags` or `keys`, for a reserved name, a tag that no subscription can
/// select, and a key that is not one word.
Result<Properties> user_properties(Properties own, std::string_view tags,
                                   std::span<const std::string> keys,
                                   std::span<const std::string_view> members);

/// Sets `text` to all that a message carries: these properties, its id, and WAIT. The memory of
/// `text` is reused. Errors: as write_properties(), and `out_of_range` above 32767 bytes.
std::optional<Error> write_message_properties(const Properties& properties, std::string_view id,
                                              bool wait_stored, std::string& text);

}  // namespace sidestep::protocol
