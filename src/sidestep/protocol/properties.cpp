#include "sidestep/protocol/properties.h"

#include "sidestep/protocol/failure.h"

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

}  // namespace

void append_property(std::string& text, std::string_view name, std::string_view value) {
  text.append(name).push_back(kNameEnd);
  text.append(value).push_back(kValueEnd);
}

Result<std::string> write_properties(const Properties& properties) {
  return catch_as_result([&] { return write_pairs(properties); });
}

}  // namespace sidestep::protocol
