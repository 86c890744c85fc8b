#include "check/delivery/report.h"

#include <algorithm>
#include <fstream>
#include <pugixml.hpp>
#include <stdexcept>

#include "check/delivery/similar_bugs.h"
#include "check/text.h"
#include "json/printable.h"

namespace sidestep::check::delivery {
namespace {

/// What the adapter lacks, if that is why the requirement was not judged.
std::string why_not_judged(const DeliveryReport& report, const RequirementResult& result) {
  const std::string needs(result.requirement->needs);
  return report.adapter.lacks.contains(needs) ? "the adapter lacks \"" + needs + "\"" : "no case could show it";
}

std::vector<std::string> failure_lines(const RequirementResult& result) {
  std::vector<std::string> lines = summary_of(result);
  for (const std::string& line : tell(*result.failure)) lines.push_back("  " + line);
  return lines;
}

void set_text(pugi::xml_node node, const char* attribute, const std::string& text) {
  node.append_attribute(attribute) = printable(text).c_str();
}

void set_numbers(pugi::xml_node node, std::size_t tests, std::size_t failures, std::size_t skipped) {
  node.append_attribute("tests") = tests;
  node.append_attribute("failures") = failures;
  node.append_attribute("skipped") = skipped;
}

/// A failure that belongs to no requirement.
void add_incident(pugi::xml_node root, const std::string& text) {
  pugi::xml_node suite = root.append_child("testsuite");
  set_text(suite, "name", "incident");
  set_numbers(suite, 1, 1, 0);
  pugi::xml_node test = suite.append_child("testcase");
  set_text(test, "name", "incident");
  test.append_child("failure").text() = printable(text).c_str();
}

}  // namespace

std::string title_of(const Requirement& requirement) {
  return std::string(requirement.id) + " violated (" + std::string(requirement.harm) + "). Required: " + std::string(requirement.must);
}

std::vector<std::string> summary_of(const RequirementResult& result) {
  const Requirement& requirement = *result.requirement;
  std::vector<std::string> lines{"Users of this client: " + std::string(requirement.users)};
  if (const std::string_view bug = similar_bug(requirement.id, *result.failure); !bug.empty())
    lines.push_back("Similar bug: " + std::string(bug));
  lines.push_back("Fails in " + std::to_string(result.failed) + " of " + counted(result.judged, "case") +
                  ". The shortest: " + result.failure->name);
  return lines;
}

std::string state_of(const DeliveryReport& report, const RequirementResult& result) {
  return result.judged > 0 ? "holds in " + counted(result.judged, "case") : "not judged, " + why_not_judged(report, result);
}

std::string first_line(const DeliveryReport& report) {
  const auto failed = std::ranges::count_if(report.results, [](const RequirementResult& r) { return r.failed > 0; });
  const std::string about = report.adapter.name + " " + report.adapter.version + ", profile delivery: ";
  const bool judged = std::ranges::any_of(report.results, [](const RequirementResult& r) { return r.judged > 0; });
  if (!judged && report.adapter_failed > 0) return about + "nothing judged, because the adapter itself failed";
  return about + std::to_string(failed) + " of " + counted(report.results.size(), "requirement") + " violated" +
         (report.adapter_failed > 0 ? "; the adapter itself failed in " + counted(report.adapter_failed, "case") : "");
}

std::vector<std::string> incidents_of(const DeliveryReport& report) {
  std::vector<std::string> lines = report.incidents;
  if (report.not_run > 0)
    lines.push_back(counted(report.not_run, "case") + " not run: the adapter answered none of the first cases, or could not be restarted");
  return lines;
}

std::string report_text(const DeliveryReport& report) {
  std::string text = first_line(report) + "\n";
  for (const RequirementResult& result : report.results)
    if (result.failed > 0)
      text += "\n" + title_of(*result.requirement) + (result.known ? "  (known failure)" : "") + "\n  " +
              join(failure_lines(result), "\n  ") + "\n";
  text += "\n";
  for (const RequirementResult& result : report.results)
    if (result.failed == 0)
      text += std::string(result.requirement->id) + " " + state_of(report, result) + ": " + std::string(result.requirement->must) + "\n";
  for (const std::string& incident : incidents_of(report)) text += "\nincident: " + incident + "\n";
  return printable(text);
}

void write_junit(const DeliveryReport& report, const std::string& file) {
  pugi::xml_document document;
  pugi::xml_node declaration = document.append_child(pugi::node_declaration);
  declaration.append_attribute("version") = "1.0";
  declaration.append_attribute("encoding") = "UTF-8";
  pugi::xml_node root = document.append_child("testsuites");
  set_text(root, "name", "sidestep check");
  for (const RequirementResult& result : report.results) {
    pugi::xml_node suite = root.append_child("testsuite");
    set_text(suite, "name", "delivery." + std::string(result.requirement->id));
    const bool skipped = result.judged == 0 || result.known;
    set_numbers(suite, 1, result.failed > 0 && !result.known ? 1 : 0, skipped ? 1 : 0);
    pugi::xml_node test = suite.append_child("testcase");
    set_text(test, "classname", "delivery." + std::string(result.requirement->id));
    set_text(test, "name", std::string(result.requirement->must));
    if (skipped) set_text(test.append_child("skipped"), "message", result.known ? "known failure" : why_not_judged(report, result));
    if (result.failed == 0 || result.known) continue;
    pugi::xml_node failure = test.append_child("failure");
    set_text(failure, "message", std::string(result.requirement->harm) + ": " + result.failure->words);
    failure.text() = printable(join(failure_lines(result), "\n")).c_str();
  }
  for (const std::string& incident : incidents_of(report)) add_incident(root, incident);
  std::ofstream out(file, std::ios::binary);
  document.save(out, "  ");
  if (!out.flush()) throw std::runtime_error(file + ": can't be written");
}

}  // namespace sidestep::check::delivery
