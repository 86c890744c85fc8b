// The JSON form of outcomes. Spec: spec/adapter.md, "Events".
#include <algorithm>
#include <utility>

#include "spec/format/form_outcomes.h"

namespace sidestep::spec {
namespace {

template <class T>
bool has_tag_member(const json::object& object) {
  return std::ranges::any_of(
      kTagMembers<T>, [&](std::string_view tag) { return !tag.empty() && object.contains(tag); });
}

template <class T>
core::Outcome read_outcome(const json::value& value, const std::string& path) {
  if constexpr (!kWrapperName<T>.empty()) {
    Fields fields(value, path);
    T read = Form<T>::read(fields.require(kWrapperName<T>), fields.path_of(kWrapperName<T>));
    fields.done();
    return read;
  } else if constexpr (!kFlagName<T>.empty()) {
    Fields fields(value, path);
    Form<True>::read(fields.require(kFlagName<T>), fields.path_of(kFlagName<T>));
    T read{};
    if constexpr (Listed<T>) read_members(fields, read);
    fields.done();
    return read;
  } else if constexpr (Listed<T>) {
    return Form<T>::read(value, path);
  } else {
    static_assert(std::is_same_v<T, core::Done>);
    return T{};
  }
}

/// Reads the first kind of outcome for which `value` has a tag member.
template <std::size_t... I>
core::Outcome read_outcome_kind(const json::value& value, const std::string& path,
                                std::index_sequence<I...>) {
  std::optional<core::Outcome> outcome;
  const auto take = [&]<class T>(std::type_identity<T>) {
    if (!has_tag_member<T>(value.get_object())) return false;
    outcome = read_outcome<T>(value, path);
    return true;
  };
  if (!(take(std::type_identity<std::variant_alternative_t<I, core::Outcome>>()) || ...))
    reject(path, "unknown outcome");
  return *outcome;
}

template <class T>
void write_outcome(const T& outcome, json::object& out) {
  if constexpr (!kFlagName<T>.empty()) out[kFlagName<T>] = true;
  if constexpr (!kWrapperName<T>.empty())
    out[kWrapperName<T>] = Form<T>::write(outcome);
  else if constexpr (Listed<T>)
    write_members(outcome, out);
}

}  // namespace

json::object to_json(const core::Outcome& outcome) {
  json::object out;
  std::visit([&](const auto& one) { write_outcome(one, out); }, outcome);
  return out;
}

core::Outcome outcome_from_json(const json::value& value, const std::string& path) {
  if (!value.is_object()) reject(path, "must be an object");
  if (value.get_object().empty()) return core::Done{};
  return read_outcome_kind(value, path,
                           std::make_index_sequence<std::variant_size_v<core::Outcome>>());
}

}  // namespace sidestep::spec
