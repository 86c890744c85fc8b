// The JSON form of events, outcomes and cases. Spec: spec/adapter.md; schema:
// spec/vectors/schema.json.
#pragma once

#include <array>
#include <boost/json/object.hpp>
#include <boost/json/value.hpp>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "core/event.h"
#include "support/json/parse.h"

namespace sidestep::spec {

using sidestep::FormError;

/// The outcomes that are expected from the named rules.
struct Expectation {
  std::vector<std::string> rules;
  std::vector<core::Outcome> outcomes;  ///< one for each event
  /// the requirements of the case that apply to these rules
  std::vector<std::string> requirements{};
  bool operator==(const Expectation&) const = default;
};

/// A case: events and, in a vector file, the expected outcomes.
struct Case {
  std::string id;
  /// route, index, fault_table, pick, detector, selection, validation, send_loop
  std::string group;
  std::string why;
  std::vector<std::string> requirements;  ///< ids in spec/
  std::string issue;                      ///< public report, may be empty
  core::Settings settings;
  std::vector<core::Event> events;
  std::vector<Expectation> expect;
  bool operator==(const Case&) const = default;
};

boost::json::object to_json(const core::Event& event);
boost::json::object to_json(const core::Outcome& outcome);
boost::json::object to_json(const core::Settings& settings);
/// `vector`: all members, as in a vector file. Otherwise only the members for an adapter.
boost::json::object to_json(const Case& c, bool vector);

/// All throw FormError, also for an unknown member. A case needs only `events`.
core::Event event_from_json(const boost::json::value& value, const std::string& path);
core::Outcome outcome_from_json(const boost::json::value& value, const std::string& path);
Case case_from_json(const boost::json::value& value, const std::string& path);

/// Whether the event was impossible at this point.
inline bool ill_formed(const core::Outcome& outcome) {
  const auto* fault = std::get_if<core::Fault>(&outcome);
  return fault != nullptr && fault->kind == core::FaultKind::bad_event;
}

/// The groups of cases, in the order of reports.
inline constexpr std::array<std::string_view, 8> kGroups = {
    "route", "index", "fault_table", "pick", "detector", "selection", "validation", "send_loop"};

/// The version of vector files that this program reads and writes.
inline constexpr std::int64_t kVectorVersion = 1;

/// Reads the text of a vector file: {"version":1,"cases":[CASE,…]}. Each case has a unique id and
/// one of kGroups. Throws FormError that starts with `file`, the file's name.
std::vector<Case> read_cases(const std::string& file, std::string_view text);
std::vector<Case> load_cases(const std::string& file);
/// Writes a vector file with one case per line. Throws FormError if the file can't be written.
void save_cases(const std::string& file, const std::vector<Case>& cases);

}  // namespace sidestep::spec
