#include "protocol/properties.h"

#include "protocol/failure.h"

namespace sidestep::protocol {
namespace {

constexpr char kNameEnd = '\x01', kValueEnd = '\x02';

/// `part` returns the name of the checked text. It is called only if the check fails.
template <class Part>
void check(std::string_view text, Part part) {
  if (text.empty()) fail(ErrorKind::illegal, part(), "is empty");
  if (text.find(kNameEnd) != std::string_view::npos ||
      text.find(kValueEnd) != std::string_view::npos)
    fail(ErrorKind::illegal, part(), "contains a separator: \\x01 or \\x02");
}

std::string write_pairs(const Properties& properties, PropertiesEnd end) {
  std::string out;
  std::size_t size = 0;
  for (const auto& [name, value] : properties) size += name.size() + value.size() + 2;
  out.reserve(size);
  for (const auto& [name, value] : properties) {
    check(name, [&key = name] { return "properties, name \"" + key + "\""; });
    check(value, [&key = name] { return "properties." + key; });
    append_property(out, name, value);
  }
  if (end == PropertiesEnd::bare && !out.empty()) out.pop_back();
  return out;
}

void read_entry(Properties& properties, std::string_view entry, const std::string& part) {
  const std::size_t end = entry.find(kNameEnd);
  if (end == std::string_view::npos)
    fail(ErrorKind::illegal, part, "has no \\x01 between name and value");
  if (end == 0) fail(ErrorKind::illegal, part, "has an empty name");
  const std::string_view value = entry.substr(end + 1);
  if (value.find(kNameEnd) != std::string_view::npos)
    fail(ErrorKind::illegal, part, "has a second \\x01");
  if (!value.empty())
    properties.insert_or_assign(std::string(entry.substr(0, end)), std::string(value));
}

Properties read(std::string_view text) {
  Properties properties;
  for (std::size_t number = 0; !text.empty(); ++number) {
    const std::size_t end = text.find(kValueEnd);
    read_entry(properties, text.substr(0, end), "properties[" + std::to_string(number) + "]");
    text.remove_prefix(end == std::string_view::npos ? text.size() : end + 1);
  }
  return properties;
}

}  // namespace

void append_property(std::string& text, std::string_view name, std::string_view value) {
  text.append(name).push_back(kNameEnd);
  text.append(value).push_back(kValueEnd);
}

Result<std::string> write_properties(const Properties& properties, PropertiesEnd end) {
  return catch_as_result([&] { return write_pairs(properties, end); });
}

Result<Properties> read_properties(std::string_view text) {
  return catch_as_result([&] { return read(text); });
}

}  // namespace sidestep::protocol
