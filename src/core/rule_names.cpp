// Finds a rule by the name that a user gives.
#include <algorithm>
#include <array>
#include <charconv>
#include <optional>

#include "core/rule.h"

namespace sidestep::core {

namespace {

/// A name that means the same as one of rules().
struct OtherName {
  std::string_view name, rule;
};

// A new release that behaves like an earlier one needs only a line here. `./dev slow java` then
// tests its published jar, and the vectors stay as they are.
constexpr std::array kOtherNames{
    OtherName{"classic", "4.2.0"}, OtherName{"4.3.2", "4.3.1"},  OtherName{"4.4.0", "4.3.1"},
    OtherName{"4.5.0", "4.3.1"},   OtherName{"4.5.1", "4.3.1"},  OtherName{"4.5.2", "4.3.1"},
    OtherName{"4.9.1", "4.9.0"},   OtherName{"4.9.5", "4.9.4"},  OtherName{"4.9.6", "4.9.4"},
    OtherName{"5.5.1", "5.5.0"},   OtherName{"modern", "5.5.0"},
};

using Version = std::array<std::uint32_t, 3>;

/// The numbers at the start of a name such as 4.9.8, 5.2 or 4.0.0-incubating. A missing one is 0.
std::optional<Version> version_of(std::string_view name) {
  Version version{};
  for (std::size_t i = 0; i < version.size(); ++i) {
    const auto [end, error] = std::from_chars(name.data(), name.data() + name.size(), version[i]);
    if (error != std::errc{} && i == 0) return std::nullopt;
    name.remove_prefix(static_cast<std::size_t>(end - name.data()));
    if (!name.starts_with('.')) break;
    name.remove_prefix(1);
  }
  return version;
}

}  // namespace

const Rule* find_rule(std::string_view name) {
  const auto other = std::ranges::find(kOtherNames, name, &OtherName::name);
  if (other != kOtherNames.end()) name = other->rule;
  const auto found = std::ranges::find(rules(), name, &Rule::name);
  return found == rules().end() ? nullptr : &*found;
}

std::vector<std::string_view> published_releases() {
  std::vector<std::string_view> names;
  for (const Rule& rule : rules()) names.push_back(rule.name);
  for (const OtherName& other : kOtherNames) names.push_back(other.name);
  std::erase_if(names, [](std::string_view name) { return !version_of(name); });
  std::ranges::sort(names, {}, version_of);
  return names;
}

std::string unknown_rule_message(std::string_view name) {
  const std::vector<std::string_view> releases = published_releases();
  const std::string oldest(releases.front()), newest(releases.back());
  const std::string unknown = std::string(name) + ": no such rule; ";
  const std::optional<Version> version = version_of(name);
  if (!version)
    return unknown + "use classic, modern, strict, or a Java release from " + oldest + " to " +
           newest;
  const auto next = std::ranges::lower_bound(releases, version, {}, version_of);
  if (next == releases.end()) return unknown + "the newest known release is " + newest;
  if (version_of(*next) == version) return unknown + "write " + std::string(*next);
  if (next == releases.begin()) return unknown + "the oldest release is " + oldest;
  return unknown + "the nearest releases are " + std::string(next[-1]) + " and " +
         std::string(*next);
}

}  // namespace sidestep::core
