// Writes the report as one self-contained HTML page.
#include "conform/report/failure_groups.h"
#include "conform/report/page.h"
#include "conform/report/report.h"
#include "support/text.h"

namespace sidestep::conform {
namespace {

void add_table(pugi::xml_node body, const Report& report) {
  pugi::xml_node table = body.append_child("table");
  pugi::xml_node head = table.append_child("tr");
  for (const char* column : {"rule", "group", "executed", "passed", "failed", "skipped", "not run"})
    add_text(head, "th", column);
  for (const GroupCount& count : count_groups(report)) {
    pugi::xml_node row = table.append_child("tr");
    add_text(row, "td", count.rule);
    add_text(row, "td", count.group);
    add_text(row, "td", std::to_string(count.executed));
    add_text(row, "td", std::to_string(count.passed), "good");
    add_text(row, "td", std::to_string(count.failed), count.failed > 0 ? "bad" : nullptr);
    add_text(row, "td", std::to_string(count.skipped), count.skipped > 0 ? "skipped" : nullptr);
    add_text(row, "td", std::to_string(count.not_run), count.not_run > 0 ? "bad" : nullptr);
  }
}

void add_list(pugi::xml_node body, const std::string& title,
              const std::vector<std::string>& lines) {
  if (lines.empty()) return;
  add_text(body, "h2", title);
  pugi::xml_node list = body.append_child("ul");
  for (const std::string& line : lines) add_text(list.append_child("li"), "pre", line);
}

void add_cases(pugi::xml_node body, const std::vector<const CaseReport*>& cases) {
  for (const CaseReport* c : cases) {
    pugi::xml_node details = body.append_child("details");
    if (c == cases.front()) details.append_attribute("open") = "open";
    add_text(details, "summary",
             c->original->id + " (" + c->rule + ")" + (c->known ? ", known" : ""));
    if (!c->diagrams.empty()) add_diagrams(details, c->diagrams);
    add_text(details, "pre", support::join(c->description, "\n"));
  }
}

void add_failures(pugi::xml_node body, const Report& report) {
  for (const FailureGroup& group : group_failures(report)) {
    add_text(body, "h2", group.title());
    if (const std::string known_bug = group.known_bug(); !known_bug.empty())
      add_text(body, "p", known_bug);
    add_cases(body, group.cases);
  }
  add_list(body, std::string(kAdapterErrors), adapter_errors(report));
  add_cases(body, failures_of_adapter(report));
}

}  // namespace

void write_html(const Report& report, const std::string& file) {
  Page page(title_of(report));
  pugi::xml_node body = page.body();
  add_text(body, "p", summary_of(report), report.clean() ? "good" : "bad");
  add_table(body, report);
  std::vector<std::string> skips;
  for (const auto& [reason, number] : count_skips(report))
    skips.push_back(reason + ": " + support::counted(number, "case"));
  add_list(body, "Skipped", skips);
  add_list(body, "Stale known failures", report.stale);
  add_failures(body, report);
  page.save(file);
}

}  // namespace sidestep::conform
