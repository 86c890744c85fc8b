#include "check/report.h"

#include <filesystem>
#include <pugixml.hpp>
#include <sstream>

#include "conform/report/markdown.h"
#include "protocol/json/printable.h"
#include "support/text.h"

namespace sidestep::check {
namespace {

constexpr std::string_view kAdvice = "\n  - Instead: ";

std::string grade_of(const Report& report, const Verdict& verdict) {
  return word(verdict.judgement.grade) + (report.is_known(verdict) ? " (known)" : "");
}

std::string heading_of(const Report& report, const Verdict& failure) {
  return grade_of(report, failure) + ": " + failure.played.title + " (" + failure.played.id + ")";
}

std::string explanation_of(const Report& report, const Verdict& failure) {
  const std::string& id = failure.judgement.requirement;
  return report.story(failure) + "Required by " + id + ": " + report.demand(id) +
         "\nInstead: " + report.advice(id) + "\n";
}

std::string stale_words(const std::string& id) {
  return id + " is good now; remove it from the known failures";
}

}  // namespace

std::vector<const Verdict*> Report::failures() const {
  std::vector<const Verdict*> found;
  for (const Grade grade : {Grade::broken, Grade::weak})
    for (const Verdict& verdict : verdicts)
      if (verdict.judgement.grade == grade) found.push_back(&verdict);
  return found;
}

std::vector<std::string> Report::stale() const {
  std::vector<std::string> ids;
  for (const Verdict& verdict : verdicts)
    if (verdict.judgement.grade == Grade::good && known_failures.contains(verdict.played.id))
      ids.push_back(verdict.played.id);
  return ids;
}

bool Report::has_news() const {
  return !stale().empty() || std::ranges::any_of(failures(), [this](const Verdict* failure) {
    return !is_known(*failure);
  });
}

std::string Report::summary() const {
  std::vector<std::string> counts;
  for (const Grade grade : {Grade::good, Grade::weak, Grade::broken, Grade::not_judged}) {
    const auto count = std::ranges::count(
        verdicts, grade, [](const Verdict& verdict) { return verdict.judgement.grade; });
    if (count > 0 || grade != Grade::not_judged)
      counts.push_back(std::to_string(count) + " " + word(grade));
  }
  return support::join(counts, ", ");
}

std::string Report::story(const Verdict& failure) const {
  std::string text;
  for (const Step& step : failure.played.steps) text += describe(step) + "\n";
  text +=
      "=> " + failure.judgement.figures + "\n=> For example, " + failure.judgement.example + "\n";
  std::istringstream log(support::last_lines(failure.record.log, 8));
  for (std::string line; std::getline(log, line);) text += "log: " + in_brief(line, 200) + "\n";
  return text;
}

std::string Report::requirement(const std::string& id) const {
  const std::string mark = "\n- **" + id + "** MUST: ";
  const std::size_t at = specification.find(mark);
  if (at == std::string::npos) return "";
  const std::size_t begin = at + mark.size(), end = std::min(specification.find("\n- **", begin),
                                                             specification.find("\n#", begin));
  const std::string paragraph = specification.substr(begin, end - begin);
  return paragraph.substr(0, paragraph.find_last_not_of('\n') + 1);
}

std::string Report::demand(const std::string& id) const {
  return requirement(id).substr(0, requirement(id).find(kAdvice));
}

std::string Report::advice(const std::string& id) const {
  const std::string paragraph = requirement(id);
  const std::size_t at = paragraph.find(kAdvice);
  return at == std::string::npos ? "" : paragraph.substr(at + kAdvice.size());
}

std::string report_text(const Report& report) {
  std::vector<std::vector<std::string>> rows{{"grade", "case", "figures"}};
  for (const Verdict& verdict : report.verdicts)
    rows.push_back({grade_of(report, verdict), verdict.played.id, verdict.judgement.figures});
  std::string text = support::table(rows, 3);
  for (const Verdict* failure : report.failures()) {
    if (report.is_known(*failure)) continue;
    text += "\n" + heading_of(report, *failure) + "\n";
    std::istringstream lines(explanation_of(report, *failure));
    for (std::string line; std::getline(lines, line);) text += "  " + line + "\n";
  }
  for (const std::string& id : report.stale()) text += "\n" + stale_words(id) + "\n";
  return text + "\n" + report.summary() + "\n";
}

void write_junit(const Report& report, const std::string& file) {
  const auto set = [](pugi::xml_node node, const char* name, const std::string& text) {
    node.append_attribute(name) = printable(text).c_str();
    return node;
  };
  pugi::xml_document document;
  const pugi::xml_node suite = set(
      set(document.append_child("testsuites"), "name", "sidestep check").append_child("testsuite"),
      "name", "check");
  for (const Verdict& verdict : report.verdicts) {
    const Judgement& judgement = verdict.judgement;
    pugi::xml_node test =
        set(set(pugi::xml_node(suite).append_child("testcase"), "classname", "check"), "name",
            verdict.played.id);
    pugi::xml_node properties = test.append_child("properties");
    for (const auto& [name, value] : {std::pair{"title", verdict.played.title},
                                      {"grade", word(judgement.grade)},
                                      {"figures", judgement.figures},
                                      {"requirement", judgement.requirement},
                                      {"protocol", report.is_grpc ? "gRPC" : "remoting"}})
      set(set(properties.append_child("property"), "name", name), "value", value);
    if (judgement.grade == Grade::not_judged || report.is_known(verdict))
      set(test.append_child("skipped"), "message",
          grade_of(report, verdict) + ": " + judgement.figures);
    else if (verdict.has_failed())
      set(test.append_child("failure"), "message", word(judgement.grade) + ": " + judgement.figures)
          .text() = printable(explanation_of(report, verdict)).c_str();
    else if (report.known_failures.contains(verdict.played.id))
      set(test.append_child("failure"), "message", stale_words(verdict.played.id));
  }
  for (const auto& [name, path] : {std::pair{"tests", "testcase"},
                                   {"failures", "testcase/failure"},
                                   {"skipped", "testcase/skipped"}})
    set(suite, name, std::to_string(suite.select_nodes(path).size()));
  std::ostringstream text;
  document.save(text, "  ");
  conform::write_text(text.str(), file);
}

void write_markdown(const Report& report, const std::string& file) {
  using conform::in_markdown;
  std::string text = "### " + in_markdown(report.command) + ": " + report.summary() +
                     "\n\n| grade | case | figures |\n|---|---|---|\n";
  for (const Verdict& verdict : report.verdicts)
    text += "| " + grade_of(report, verdict) + " | " + in_markdown(verdict.played.title) + " | " +
            in_markdown(verdict.judgement.figures) + " |\n";
  for (const std::string& id : report.stale()) text += "\n" + stale_words(id) + "\n";
  for (const Verdict* failure : report.failures())
    if (!report.is_known(*failure))
      text += conform::foldable(word(failure->judgement.grade) + ": " + failure->played.id,
                                explanation_of(report, *failure));
  conform::write_text(text, file);
}

std::vector<std::string> save_failures(const Report& report, const std::string& folder) {
  std::vector<std::string> files;
  for (const Verdict* failure : report.failures()) {
    if (report.is_known(*failure)) continue;
    std::filesystem::create_directories(folder);
    conform::write_text(
        write_case(failure->played),
        files.emplace_back(
            (std::filesystem::path(folder) / (failure->played.id + ".json")).string()));
  }
  return files;
}

}  // namespace sidestep::check
