#include "check/report.h"

#include <filesystem>
#include <sstream>

#include "protocol/json/printable.h"
#include "support/junit.h"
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

/// bytes; GitHub refuses a comment of more than 65,536 characters
constexpr std::size_t kLongestBlock = 4000;

/// A block of text between fences that are longer than any in it.
std::string fenced(const std::string& text) {
  std::string fence = "```";
  while (text.find(fence) != std::string::npos) fence += '`';
  return fence + "text\n" + text + "\n" + fence + "\n";
}

/// On one line, so that every character shows itself.
std::string in_markdown(const std::string& text) {
  std::string out;
  for (const char c : in_brief(text, 300)) {
    if (std::string_view("\\`*_[]<>#|~&").find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  return out;
}

/// A block that a reader can open.
std::string foldable(const std::string& title, const std::string& text) {
  const std::string whole = printable(text);
  return "\n<details><summary>" + title + "</summary>\n\n" +
         fenced(whole.size() > kLongestBlock ? printable(whole.substr(0, kLongestBlock)) + "…"
                                             : whole) +
         "\n</details>\n";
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
  constexpr std::string_view kMust = "MUST: ";
  const std::string paragraph = support::requirement_in(specification, id);
  return paragraph.starts_with(kMust) ? paragraph.substr(kMust.size()) : "";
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
  std::vector<support::JUnitTest> tests;
  for (const Verdict& verdict : report.verdicts) {
    const Judgement& judgement = verdict.judgement;
    support::JUnitTest test{"check", verdict.played.id};
    test.properties = {{"title", verdict.played.title},
                       {"grade", word(judgement.grade)},
                       {"figures", judgement.figures},
                       {"requirement", judgement.requirement},
                       {"protocol", report.is_grpc ? "gRPC" : "remoting"}};
    const std::string result = grade_of(report, verdict) + ": " + judgement.figures;
    if (judgement.grade == Grade::not_judged || report.is_known(verdict)) {
      test.skipped = result;
    } else if (verdict.has_failed()) {
      test.failure = result;
      test.details = explanation_of(report, verdict);
    } else if (report.known_failures.contains(verdict.played.id)) {
      test.failure = stale_words(verdict.played.id);
    }
    tests.push_back(std::move(test));
  }
  support::write_junit("sidestep check", tests, file);
}

void write_markdown(const Report& report, const std::string& file) {
  std::string text = "### " + in_markdown(report.command) + ": " + report.summary() +
                     "\n\n| grade | case | figures |\n|---|---|---|\n";
  for (const Verdict& verdict : report.verdicts)
    text += "| " + grade_of(report, verdict) + " | " + in_markdown(verdict.played.title) + " | " +
            in_markdown(verdict.judgement.figures) + " |\n";
  for (const std::string& id : report.stale()) text += "\n" + stale_words(id) + "\n";
  for (const Verdict* failure : report.failures())
    if (!report.is_known(*failure))
      text += foldable(word(failure->judgement.grade) + ": " + failure->played.id,
                       explanation_of(report, *failure));
  support::write_file(file, text);
}

std::vector<std::string> save_failures(const Report& report, const std::string& folder) {
  std::vector<std::string> files;
  for (const Verdict* failure : report.failures()) {
    if (report.is_known(*failure)) continue;
    std::filesystem::create_directories(folder);
    files.push_back((std::filesystem::path(folder) / (failure->played.id + ".json")).string());
    support::write_file(files.back(), write_case(failure->played));
  }
  return files;
}

}  // namespace sidestep::check
