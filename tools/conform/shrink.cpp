// Simplifies values in their JSON form. The JSON reader then refuses the variants that are not
// events.
#include "conform/shrink.h"

#include <algorithm>
#include <boost/json/array.hpp>

#include "support/delete_parts.h"

namespace sidestep::conform {

namespace json = boost::json;

namespace {

using Deadline = std::chrono::steady_clock::time_point;

bool expired(Deadline deadline) { return std::chrono::steady_clock::now() >= deadline; }

bool delete_events(spec::Case& c, const StillFails& still_fails, Deadline deadline) {
  const auto rest_fails = [&](const std::vector<std::vector<core::Event>>& rests) {
    spec::Case candidate = c;
    std::vector<bool> fails;
    for (const std::vector<core::Event>& rest : rests) {
      candidate.events = rest;
      fails.push_back(still_fails(candidate));
      if (fails.back()) break;  // only the first one is taken
    }
    return fails;
  };
  return support::delete_parts(c.events, rest_fails, deadline);
}

/// Variants with one event or one setting simplified.
std::vector<spec::Case> simplified(const spec::Case& c) {
  std::vector<spec::Case> candidates;
  const auto add = [&](std::size_t i, const json::value& value) {
    try {
      spec::Case candidate = c;
      candidate.events[i] = spec::event_from_json(value, "");
      if (candidate != c) candidates.push_back(std::move(candidate));
    } catch (const FormError&) {
    }
  };
  for (std::size_t i = 0; i < c.events.size(); ++i)
    for (const json::value& value : simpler(spec::to_json(c.events[i]))) add(i, value);
  for (bool core::Settings::*flag : {&core::Settings::latency_switch, &core::Settings::detector}) {
    if (c.settings.*flag == core::Settings{}.*flag) continue;
    spec::Case candidate = c;
    candidate.settings.*flag = core::Settings{}.*flag;
    candidates.push_back(std::move(candidate));
  }
  if (c.settings.tolerance != core::kDefaultTolerance) {
    spec::Case candidate = c;
    candidate.settings.tolerance = core::kDefaultTolerance;
    candidates.push_back(std::move(candidate));
  }
  return candidates;
}

bool simplify_values(spec::Case& c, const StillFails& still_fails, Deadline deadline) {
  bool any = false;
  while (!expired(deadline)) {
    const std::vector<spec::Case> candidates = simplified(c);
    const auto found = std::ranges::find_if(candidates, still_fails);
    if (found == candidates.end()) break;
    c = *found;
    any = true;
  }
  return any;
}

void simpler_integers(std::int64_t value, std::vector<json::value>& out) {
  if (value == 0) return;
  out.emplace_back(0);
  if (value < 0 && value != INT64_MIN) out.emplace_back(-value);
  if (value / 2 != 0) out.emplace_back(value / 2);
  const std::int64_t nearer = value > 0 ? value - 1 : value + 1;
  if (nearer != 0 && nearer != value / 2) out.emplace_back(nearer);
}

void simpler_arrays(const json::array& array, std::vector<json::value>& out) {
  for (std::size_t i = 0; i < array.size(); ++i) {
    json::array shorter = array;
    shorter.erase(shorter.begin() + static_cast<std::ptrdiff_t>(i));
    out.emplace_back(std::move(shorter));
  }
  for (std::size_t i = 0; i < array.size(); ++i) {
    for (json::value& part : simpler(array[i])) {
      json::array changed = array;
      changed[i] = std::move(part);
      out.emplace_back(std::move(changed));
    }
  }
}

void simpler_objects(const json::object& object, std::vector<json::value>& out) {
  for (const auto& member : object) {
    json::object fewer = object;
    fewer.erase(member.key());
    out.emplace_back(std::move(fewer));
  }
  for (const auto& member : object) {
    for (json::value& part : simpler(member.value())) {
      json::object changed = object;
      changed[member.key()] = std::move(part);
      out.emplace_back(std::move(changed));
    }
  }
}

}  // namespace

std::vector<json::value> simpler(const json::value& value) {
  std::vector<json::value> out;
  if (value.is_int64()) simpler_integers(value.get_int64(), out);
  if (value.is_bool() && value.get_bool()) out.emplace_back(false);
  if (value.is_array()) simpler_arrays(value.get_array(), out);
  if (value.is_object()) simpler_objects(value.get_object(), out);
  return out;
}

spec::Case shrink(spec::Case c, const StillFails& still_fails, Deadline deadline) {
  c.expect.clear();
  while (!expired(deadline)) {
    const bool fewer = delete_events(c, still_fails, deadline);
    const bool simpler_now = simplify_values(c, still_fails, deadline);
    if (!fewer && !simpler_now) break;
  }
  return c;
}

}  // namespace sidestep::conform
