// The language codes and flag bits shared by JSON and binary headers. Private to this library.
#pragma once

#include <cstdint>
#include <string_view>

#include "sidestep/protocol/command.h"

namespace sidestep::protocol {

constexpr std::string_view name_of(Language language) {
  switch (language) {
    case Language::java: return "JAVA";
    case Language::cpp: return "CPP";
    case Language::dotnet: return "DOTNET";
    case Language::python: return "PYTHON";
    case Language::delphi: return "DELPHI";
    case Language::erlang: return "ERLANG";
    case Language::ruby: return "RUBY";
    case Language::http: return "HTTP";
    case Language::go: return "GO";
    case Language::php: return "PHP";
    case Language::oms: return "OMS";
    case Language::rust: return "RUST";
    case Language::node_js: return "NODE_JS";
    case Language::other: break;
  }
  return "OTHER";
}

inline constexpr std::uint8_t kLastLanguage = static_cast<std::uint8_t>(Language::node_js);

constexpr Language language_of(std::uint8_t number) {
  return number <= kLastLanguage ? static_cast<Language>(number) : Language::other;
}

constexpr Language language_of(std::string_view name) {
  for (std::uint8_t number = 0; number <= kLastLanguage; ++number) {
    if (name_of(language_of(number)) == name) return language_of(number);
  }
  return Language::other;
}

/// Bits of a header's flag.
inline constexpr std::int32_t kResponseFlag = 1, kOnewayFlag = 2;

constexpr std::int32_t flag_of(const Command& command) {
  return (command.response ? kResponseFlag : 0) | (command.oneway ? kOnewayFlag : 0);
}

inline void set_flag(Command& command, std::int32_t flag) {
  command.response = (flag & kResponseFlag) != 0;
  command.oneway = (flag & kOnewayFlag) != 0;
}

}  // namespace sidestep::protocol
