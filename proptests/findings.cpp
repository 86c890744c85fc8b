#include "proptests/findings.h"

#include <algorithm>
#include <sstream>
#include <stdexcept>

#include "proptests/narrator.h"

namespace sidestep::proptests {

using namespace core;

Outcome CheckedCore::operator()(const Event& event) {
  Outcome outcome = core_.step(event, &isolated_);
  check_.step(event, outcome, isolated_);
  return outcome;
}

std::map<std::string_view, Finding::Kind> findings_in(const Story& story, const Rule& rule,
                                                      bool latency_switch) {
  const Settings settings = settings_of(story, rule, latency_switch);
  CheckedCore checked(rule, settings);
  std::vector<Event> events;
  play(story, rule, [&](const Event& event) { return checked(events.emplace_back(event)); });
  std::map<std::string_view, Finding::Kind> findings;
  for (std::size_t i = 0; i < kProperties.size(); ++i)
    findings[kProperties[i].name] = checked.check().findings()[i].kind;
  findings[kNamesAndDates] = properties::names_and_dates_do_not_matter(rule, settings, events).kind;
  return findings;
}

Finding finding_of(std::string_view property, const Rule& rule, const spec::Case& c) {
  if (property == kNamesAndDates)
    return properties::names_and_dates_do_not_matter(rule, c.settings, c.events);
  const auto* const found = std::ranges::find(kProperties, property, &Property::name);
  if (found == kProperties.end())
    throw std::invalid_argument("there is no property " + std::string(property));
  CheckedCore core(rule, c.settings);
  for (const Event& event : c.events) core(event);
  return core.check().findings()[static_cast<std::size_t>(found - kProperties.begin())];
}

spec::Case cut_at_break(std::string_view property, const Rule& rule, spec::Case c) {
  const Finding finding = finding_of(property, rule, c);
  c.events.resize(finding.event);
  c.why = finding.why;
  Executor core(rule, c.settings);
  std::vector<Event> kept;
  for (const Event& event : c.events) {
    if (!spec::ill_formed(core.step(event)) || &event == &c.events.back()) kept.push_back(event);
  }
  c.events = std::move(kept);
  return c;
}

std::string in_words(const Rule& rule, const spec::Case& c) {
  Executor core(rule, c.settings);
  std::ostringstream words;
  Narrator narrator(&words);
  narrator.tell(c.settings);
  for (const Event& event : c.events) {
    narrator.tell(event);
    narrator.tell(core.step(event));
  }
  return words.str() + "In the end " + c.why + ".\n";
}

}  // namespace sidestep::proptests
