#include "tools/conform/verdict_report.h"

#include <algorithm>
#include <filesystem>

#include "sidestep/support/text.h"
#include "sidestep/testing/java_defects.h"
#include "sidestep/testing/java_release.h"
#include "tools/common/harness/junit.h"
#include "tools/common/text_layout.h"
#include "tools/conform/tables.h"

namespace sidestep::conform {

using namespace testing;

namespace {

std::string finding_name(const PortFinding& finding) {
  return std::string(text_of(finding.guarantee()).name);
}

std::string indented(const std::string& text) {
  std::string lines = "    ";
  for (const char c : text) lines += c == '\n' ? "\n    " : std::string(1, c);
  return lines + "\n";
}

std::string scenarios(std::uint64_t n) { return support::counted(n, "scenario"); }

}  // namespace

bool VerdictReport::applies(Guarantee guarantee) const {
  if (guarantee == Guarantee::last_resort && !verdict_.rule.is_modern) return false;
  const bool is_about_isolation =
      guarantee == Guarantee::avoids || guarantee == Guarantee::last_resort;
  return !is_about_isolation || verdict_.rule.isolates();
}

std::vector<std::string> VerdictReport::known(Guarantee guarantee) const {
  std::vector<std::string> entries;
  for (const auto& [entry, own] : verdict_.known)
    if (own == guarantee) entries.push_back(entry);
  return entries;
}

std::vector<std::string> VerdictReport::failures() const {
  std::vector<std::string> names;
  if (verdict_.other_tables) names.emplace_back(kTablesFinding);
  for (const PortFinding& finding : verdict_.findings)
    if (counts(finding)) names.push_back(finding_name(finding));
  return names;
}

std::string VerdictReport::entry_of(const PortFinding& finding) const {
  return known_failure_of(verdict_.rule, finding.evidence.script, finding.evidence.violation);
}

std::set<std::string> VerdictReport::entries() const {
  std::set<std::string> entries;
  for (const PortFinding& finding : verdict_.findings)
    if (counts(finding)) entries.insert(entry_of(finding));
  return entries;
}

std::vector<std::string> VerdictReport::stale() const {
  std::set<std::string> occurred;
  for (const auto& [entry, guarantee] : verdict_.known) occurred.insert(entry);
  std::set<std::string> entries = options_.known_failures.stale(occurred);
  std::erase_if(entries, [this](const std::string& entry) { return !can_find(entry); });
  return {entries.begin(), entries.end()};
}

bool VerdictReport::can_find(const std::string& entry) const {
  return options_.has_clock || entry.find(" wait") == std::string::npos;
}

std::string VerdictReport::tables_text() const {
  std::string text = *verdict_.other_tables + "\n";
  if (verdict_.better_rule)
    text += "The port has the tables of " + *verdict_.better_rule +
            ". Its selection was not judged.\n"
            "If it implements that rule, use --rule " +
            *verdict_.better_rule + ".\n";
  else
    text += "Its selection was judged by its own tables.\n";
  text += "If the difference is intended, name the tables";
  text += options_.has_clock ? ":\n--tables " + tables_as_text(verdict_.rule)
                             : " with --tables. A run with --clock shows them.";
  return "own finding, " + std::string(kTablesFinding) +
         ": the port uses different latency tables\n" + indented(text);
}

std::string VerdictReport::later_releases(const PortFinding& finding) const {
  std::string without, again;
  const std::vector<JavaRelease> releases = java_releases();
  const auto copied = std::ranges::find(releases, options_.release.name, &JavaRelease::name);
  for (auto later = copied + 1; later != releases.end(); ++later) {
    if (later->behaviour == later[-1].behaviour) continue;
    const IsolationRule own = isolation_rule_of(later->behaviour);
    const IsolationRule& rule = own.is_modern == verdict_.rule.is_modern ? verdict_.rule : own;
    const bool has_it =
        is_inherited(later->behaviour, rule, finding.evidence.script, finding.evidence.violation);
    if (!has_it && without.empty()) without = later->name;
    if (has_it && !without.empty() && again.empty()) again = later->name;
  }
  if (without.empty()) return "All later Java releases do the same.";
  return "The first Java release without this defect is " + without +
         (again.empty() ? "." : "; " + again + " has it again.");
}

std::string VerdictReport::finding_text(const PortFinding& finding) const {
  std::vector<std::string> lines = to_text(finding.evidence, verdict_.rule);
  const Search in_java{java_runner(options_.release.behaviour, verdict_.rule), verdict_.rule,
                       finding.guarantee()};
  if (finding.is_inherited && !in_java.in(finding.evidence.script, kReplays)) {
    lines.push_back("The model of Java " + options_.release.name +
                    " passes this scenario, and breaks the guarantee only in\nsimilar ones. So "
                    "this may be a bug of the port.");
  }
  lines.push_back(finding.is_inherited ? later_releases(finding)
                                       : "Found in " + finding.source + ".");
  if (counts(finding)) lines.push_back("As a known failure: " + entry_of(finding));
  return (finding.is_inherited ? "inherited finding, " : "own finding, ") + finding_name(finding) +
         ": " + std::string(text_of(finding.guarantee()).sentence) + "\n" +
         indented(support::join(lines, "\n"));
}

std::string VerdictReport::result_of(Guarantee guarantee) const {
  if (!applies(guarantee)) return "does not apply";
  const std::vector<std::string> entries = known(guarantee);
  for (const PortFinding& finding : verdict_.findings)
    if (finding.guarantee() == guarantee && (counts(finding) || entries.empty()))
      return finding.is_inherited ? "broken: inherited" : "broken: own";
  if (verdict_.consequences.contains(guarantee))
    return "broken: see " + std::string(text_of(verdict_.consequences.at(guarantee)).name);
  if (!entries.empty()) return "broken: known (" + support::join(entries, "; ") + ")";
  return verdict_.exercised.contains(guarantee) ? "holds" : "not judged";
}

std::string VerdictReport::summary() const {
  const auto& judged = verdict_.judged;
  std::string text = scenarios(judged.total()) + ": " + std::to_string(judged.fixed) + " fixed, " +
                     std::to_string(judged.saved) + " saved, " + std::to_string(judged.corpus) +
                     " from the corpus, " + std::to_string(judged.random) + " random";
  if (judged.random > 0)
    text += "; to continue: --seed " + std::to_string(options_.seed) + " --from " +
            std::to_string(verdict_.next);
  text += "\n";
  if (!verdict_.failed_exit.empty())
    text += "At the end of its input, the adapter " + verdict_.failed_exit + "\n";
  if (verdict_.was_cut_short)
    text += "The run ended early, because the adapter failed too often.\n";
  if (verdict_.ignores_the_clock)
    text +=
        "No isolation has ended. Does the adapter move the port's clock at `wait`? If not, "
        "leave\nout --clock.\n";
  if (verdict_.too_slow > 0)
    text += "Not judged: " + scenarios(verdict_.too_slow) +
            " took so long that an isolation could have ended.\n";
  if (verdict_.not_repeated > 0)
    text += "Not counted: " + scenarios(verdict_.not_repeated) +
            " failed once, but could not be reproduced.\n";
  if (verdict_.need_a_clock > 0)
    text += "Not run: " + scenarios(verdict_.need_a_clock) +
            " of the saved ones can run only with --clock.\n";
  if (!options_.has_clock && verdict_.rule.isolates())
    text +=
        "Not checked: how long an isolation lasts, and what happens after its end. For that, let\n"
        "the adapter move the port's clock, and add --clock.\n";
  if (verdict_.better_rule && !verdict_.other_tables)
    text += "In its own findings, the port behaves like " + *verdict_.better_rule +
            ". If it was copied from that rule,\nuse --rule " + *verdict_.better_rule +
            ". Otherwise these findings are bugs. With --clock, its tables show which it is.\n";
  return text;
}

std::string VerdictReport::text() const {
  std::string text;
  if (verdict_.other_tables) text += tables_text() + "\n";
  for (const PortFinding& finding : verdict_.findings) text += finding_text(finding) + "\n";
  std::vector<std::vector<std::string>> rows{{"guarantee", "verdict"}};
  for (const GuaranteeText& one : kGuarantees)
    rows.push_back({std::string(one.name), result_of(one.guarantee)});
  text += common::table(rows, /*left=*/2) + "\n";
  if (std::ranges::count(verdict_.findings, false, &PortFinding::is_inherited) > 0)
    text += "own: a bug in the port, which the reference rule does not have\n";
  if (std::ranges::count(verdict_.findings, true, &PortFinding::is_inherited) > 0)
    text += "inherited: a defect that the port shares with the Java release of --rule\n";
  return text + summary();
}

std::vector<std::string> VerdictReport::save(const std::string& folder) const {
  const std::vector<common::TextFile> saved = load_findings(folder);
  std::vector<std::string> files;
  for (const PortFinding& finding : verdict_.findings) {
    const std::string lines = lines_of(finding.evidence.script);
    const bool is_saved = std::ranges::any_of(saved, [&](const common::TextFile& file) {
      return file.name == finding.source || file.text == lines;
    });
    if (!counts(finding) || is_saved) continue;
    std::error_code error;
    std::filesystem::create_directories(folder, error);
    const std::string stem = (std::filesystem::path(folder) / finding_name(finding)).string();
    std::string file = stem + ".txt";
    for (int number = 2; std::filesystem::exists(file, error); ++number)
      file = stem + "-" + std::to_string(number) + ".txt";
    common::save_file(file, lines);
    files.push_back(file);
  }
  return files;
}

void VerdictReport::write_junit(const std::string& suite, const std::string& file) const {
  std::vector<common::JUnitTest> tests;
  for (const GuaranteeText& one : kGuarantees) {
    common::JUnitTest& test = tests.emplace_back(common::JUnitTest{suite, std::string(one.name)});
    if (!applies(one.guarantee) || verdict_.consequences.contains(one.guarantee) ||
        !known(one.guarantee).empty() || !verdict_.exercised.contains(one.guarantee))
      test.skipped = result_of(one.guarantee);
    for (const PortFinding& finding : verdict_.findings) {
      if (finding.guarantee() != one.guarantee) continue;
      if (finding.is_inherited)
        test.properties.emplace_back("inherited", finding.evidence.violation.why);
      if (!counts(finding)) continue;
      test.skipped.reset();
      test.failure = "broken: " + std::string(one.sentence);
      test.details += finding_text(finding);
    }
  }
  if (verdict_.other_tables) {
    common::JUnitTest& test =
        tests.emplace_back(common::JUnitTest{suite, std::string(kTablesFinding)});
    test.failure = *verdict_.other_tables;
    test.details = tables_text();
  }
  common::write_junit("sidestep conform", tests, file);
}

std::vector<common::TextFile> load_findings(const std::string& folder) {
  std::vector<common::TextFile> files;
  for (const std::string& file : common::files_in(folder, ".txt"))
    files.push_back({file, common::read_file(file)});
  return files;
}

}  // namespace sidestep::conform
