// Writes the reports of the profile `delivery` that people read outside of a terminal: HTML and Markdown.
#include "check/delivery/report.h"
#include "check/report/markdown.h"
#include "check/report/page.h"
#include "check/text.h"

namespace sidestep::check::delivery {
namespace {

void add_violation(pugi::xml_node body, const RequirementResult& result) {
  add_text(body, "h2", title_of(*result.requirement) + (result.known ? " (known failure)" : ""));
  for (const std::string& line : summary_of(result)) add_text(body, "p", line);
  add_diagrams(body, scenes_of(*result.failure));
  add_text(body, "pre", "=> " + result.failure->words, "bad");
}

void add_requirements(pugi::xml_node body, const DeliveryReport& report) {
  pugi::xml_node table = body.append_child("table");
  table.append_attribute("class") = "texts";
  for (const RequirementResult& result : report.results) {
    pugi::xml_node row = table.append_child("tr");
    add_text(row, "td", std::string(result.requirement->id));
    add_text(row, "td", std::string(result.requirement->must));
    if (result.failed > 0)
      add_text(row, "td", "violated", "bad");
    else
      add_text(row, "td", state_of(report, result), result.judged > 0 ? "good" : "skipped");
  }
}

}  // namespace

void write_html(const DeliveryReport& report, const std::string& file) {
  Page page(report.adapter.name + " " + report.adapter.version);
  pugi::xml_node body = page.body();
  add_text(body, "p", first_line(report), report.clean() ? "good" : "bad");
  add_requirements(body, report);
  add_text(body, "p", "In the pictures, a coloured number tells which attempt of a send went to a queue. 12× stands for twelve attempts.",
           "faint");
  for (const RequirementResult& result : report.results)
    if (result.failed > 0) add_violation(body, result);
  for (const std::string& incident : incidents_of(report)) add_text(body, "pre", "incident: " + incident, "bad");
  page.save(file);
}

void write_markdown(const DeliveryReport& report, const std::string& file) {
  std::string text = "### " + in_markdown(first_line(report)) + "\n";
  for (const RequirementResult& result : report.results) {
    if (result.failed == 0) continue;
    text += "\n**" + in_markdown(title_of(*result.requirement)) + "**" + (result.known ? " (known failure)" : "") + "\n\n";
    for (const std::string& line : summary_of(result)) text += "- " + in_markdown(line) + "\n";
    text += foldable("The shortest case", join(tell(*result.failure), "\n"));
  }
  for (const RequirementResult& result : report.results)
    if (result.judged == 0) text += "\n" + std::string(result.requirement->id) + ": " + in_markdown(state_of(report, result)) + "\n";
  for (const std::string& incident : incidents_of(report)) text += "\nIncident: " + in_markdown(incident) + "\n";
  write_text(text, file);
}

}  // namespace sidestep::check::delivery
