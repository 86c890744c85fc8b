#include "tools/check/report.h"

#include <boost/json/parse.hpp>
#include <boost/json/serialize.hpp>
#include <filesystem>
#include <span>
#include <sstream>

#include "sidestep/support/json/printable.h"
#include "sidestep/support/text.h"
#include "tools/common/harness/junit.h"
#include "tools/common/text_layout.h"

namespace sidestep::check {
namespace {

constexpr std::string_view kAdvice = "\n  - Instead: ";

std::string explanation_of(const Report& report, const Occurrence& occurrence) {
  const std::string& id = occurrence.violation->requirement;
  return evidence_of(*occurrence.violation, occurrence.verdict->record) + "Required by " + id +
         ": " + report.demand(id) + "\nInstead: " + report.advice(id) + "\n";
}

std::string explanation_of(const Report& report, const Verdict& failure) {
  std::string text = steps_of(failure);
  for (const Violation& violation : failure.judgement.violations)
    text += explanation_of(report, Occurrence{&failure, &violation});
  return text;
}

/// One example, and the names of the other cases.
std::string explanation_of(const Report& report, const Problem& problem) {
  const Verdict& example = *problem[0].verdict;
  std::string text = steps_of(example) + explanation_of(report, problem[0]);
  for (const Grade grade : {Grade::broken, Grade::weak}) {
    std::vector<std::string> ids;
    for (const Occurrence& other : std::span(problem).subspan(1))
      if (other.violation->grade == grade) ids.push_back(other.verdict->definition.id);
    if (!ids.empty()) text += "Also " + enum_name(grade) + ": " + support::join(ids, ", ") + "\n";
  }
  return text;
}

/// The changes of the servers, the sends and the program's log, in the order of their times.
std::string whole_log(const Record& record) {
  std::multimap<Millis, std::string> entries;
  for (const StateChange& change : record.changes)
    entries.emplace(change.at, "sidestep: " + change.server + " " + describe(change.state) + "\n");
  for (const LogPart& part : record.log) entries.emplace(part.at, part.lines);
  for (const SendRecord& send : record.sends)
    entries.emplace(send.ended, "sidestep: " + describe(record, send) + "\n");
  std::string text;
  for (const auto& [at, lines] : entries) text += "[" + std::to_string(at) + " ms] " + lines;
  return text;
}

/// Whether the case has a result that a list can have.
bool has_result(const Verdict& verdict) {
  return verdict.judgement.grade != Grade::not_judged || verdict.judgement.is_unsupported;
}

std::string listed_as(const std::string& id, const Severity& entry) {
  return " (listed as: " + entry_of(id, entry) + ")";
}

/// What the user can do about the exit code. Empty if it needs no comment.
std::string note_on_exit_code(const Report& report) {
  const auto is_unexpected = [&](const Verdict& one) { return report.is_unexpected(one); };
  if (report.has_list) {
    return std::ranges::none_of(report.verdicts, is_unexpected)
               ? ""
               : "To accept such a result, put its line into the list of known failures. "
                 "--write-known-failures does that.";
  }
  const bool passes = !report.has_unexpected_result() && report.why_inconclusive().empty();
  if (!passes || std::ranges::none_of(report.verdicts, &Verdict::has_failed)) return "";
  return "The exit code is 0 despite the weak cases. To gate them, pass --fail-on weak, or a list "
         "with --known-failures.";
}

/// The results that Report::problems() omits. Cases with the same result share a line.
std::vector<std::string> other_results(const Report& report) {
  std::vector<std::string> lines;
  std::map<std::string, std::vector<std::string>> ids;  // by result
  for (const Verdict& verdict : report.verdicts) {
    for (const Verdict& run : verdict.forgiven)
      lines.push_back("forgiven: " + verdict.definition.id + ": " + describe_forgiven(run));
    lines.push_back(report.comparison_with_entry(verdict));
    if (verdict.has_failed() && !report.is_known(verdict)) continue;
    const bool has_reason = verdict.judgement.grade == Grade::not_judged;
    const std::string reason = has_reason ? " (" + verdict.judgement.figures + ")" : "";
    ids[report.grade_of(verdict) + reason].push_back(verdict.definition.id);
  }
  for (const auto& [result, own] : ids) lines.push_back(result + ": " + support::join(own, ", "));
  for (const Limitation& limitation : report.limitations) lines.push_back(limitation.text);
  if (const std::string why = report.why_inconclusive(); !why.empty())
    lines.push_back("No verdict: " + why);
  lines.push_back(report.lost_labels());
  lines.push_back(report.rise_of_sum());
  lines.push_back(note_on_exit_code(report));
  std::erase(lines, "");
  return lines;
}

/// In bytes. GitHub rejects a comment of more than 65,536 characters.
constexpr std::size_t kMaxBlock = 4000;

/// On one line, with Markdown's special characters escaped.
std::string in_markdown(const std::string& text) {
  std::string out;
  for (const char c : printable_line(text)) {
    if (std::string_view("\\`*_[]<>#|~&").find(c) != std::string_view::npos) out += '\\';
    out += c;
  }
  return out;
}

/// A collapsible block.
std::string foldable(const std::string& title, const std::string& text) {
  const std::string whole = printable(text);
  return "\n<details><summary>" + title + "</summary>\n\n" +
         common::fenced(whole.size() > kMaxBlock ? printable(whole.substr(0, kMaxBlock)) + "…"
                                                 : whole) +
         "\n</details>\n";
}

}  // namespace

std::vector<const Verdict*> Report::sorted() const {
  std::vector<const Verdict*> all;
  for (const Verdict& verdict : verdicts) all.push_back(&verdict);
  std::ranges::stable_sort(all, std::greater(), [this](const Verdict* verdict) {
    return std::pair(verdict->judgement.grade, !is_known(*verdict));
  });
  return all;
}

std::vector<Problem> Report::problems() const {
  std::vector<Occurrence> all;
  for (const Verdict& verdict : verdicts)
    for (const Violation& violation : verdict.judgement.violations)
      if (!is_known(verdict)) all.push_back({&verdict, &violation});
  // A case that was written for the requirement is the clearest example.
  std::ranges::stable_sort(all, std::greater(), [](const Occurrence& one) {
    return std::pair(one.violation->grade,
                     one.violation->requirement == one.verdict->definition.requirement);
  });
  std::vector<Problem> found;
  std::map<std::string, std::size_t> places;  // by requirement
  for (const Occurrence& one : all) {
    const auto [place, is_new] = places.try_emplace(one.violation->requirement, found.size());
    if (is_new) found.emplace_back();
    found[place->second].push_back(one);
  }
  return found;
}

Severity Report::accepted(const Verdict& verdict) const {
  const auto entry = known_failures.cases.find(verdict.definition.id);
  return entry == known_failures.cases.end() ? Severity{} : entry->second;
}

bool Report::is_known(const Verdict& verdict) const {
  return (verdict.has_failed() || verdict.judgement.is_unsupported) &&
         verdict.severity().is_within(accepted(verdict));
}

bool Report::is_unexpected(const Verdict& verdict) const {
  const bool needs_entry =
      verdict.judgement.grade >= fail_on || (has_list && verdict.judgement.is_unsupported);
  return needs_entry && !is_known(verdict);
}

std::string Report::lost_labels() const {
  const std::string missing = missing_labels(known_failures.labels, labels.anywhere);
  if (missing.empty()) return "";
  return "worse than the list: no message has a " + missing +
         " any more. If the program still sets that, the client loses it. Otherwise change the "
         "line `labels:`.";
}

std::string Report::rise_of_sum() const {
  KnownFailures results;
  for (const Verdict& verdict : verdicts) results[verdict.definition.id] = verdict.severity();
  const std::string rise = joint_rise(results, known_failures.cases);
  if (rise.empty()) return "";
  return "worse than the list: " + rise + ". To accept that, pass --write-known-failures.";
}

bool Report::has_unexpected_result() const {
  return !lost_labels().empty() || !rise_of_sum().empty() ||
         std::ranges::any_of(verdicts, [this](const Verdict& one) { return is_unexpected(one); });
}

std::string Report::difference_from_entry(const Verdict& verdict) const {
  const std::string& id = verdict.definition.id;
  if (!has_list || !has_result(verdict)) return "";
  const std::string result = entry_of(id, verdict.worst());
  if (!known_failures.cases.contains(id))
    return is_unexpected(verdict) ? "not in the list: " + result : "";
  const std::string difference = result + listed_as(id, accepted(verdict));
  if (is_unexpected(verdict)) return "worse than its entry: " + difference;
  return accepted(verdict).is_within(verdict.worst()) ? "" : "better than its entry: " + difference;
}

std::string Report::comparison_with_entry(const Verdict& verdict) const {
  std::string difference = difference_from_entry(verdict);
  if (!difference.empty() || !verdict.has_failed() || !is_known(verdict)) return difference;
  const std::string& id = verdict.definition.id;
  return "within its entry: " + entry_of(id, verdict.severity()) + listed_as(id, accepted(verdict));
}

FailureList Report::updated(FailureList list) const {
  list.cases.insert(known_failures.cases.begin(), known_failures.cases.end());
  for (const Verdict& verdict : verdicts) {
    const std::string& id = verdict.definition.id;
    if (has_result(verdict)) list.cases.erase(id);
    const Severity worst = verdict.worst();
    if (worst.grade >= Grade::weak || worst.is_unsupported) list.cases.emplace(id, worst);
  }
  list.labels = labels.without_keys;
  return list;
}

std::string Report::why_inconclusive() const {
  if (has_unexpected_result()) return "";
  std::vector<std::string> in_doubt, skipped, torn;
  std::size_t judged = 0;
  for (const Verdict& verdict : verdicts) {
    const std::string& id = verdict.definition.id;
    if (verdict.judgement.grade != Grade::not_judged) ++judged;
    if (verdict.judgement.discard == Discard::too_busy) skipped.push_back(id);
    if (verdict.judgement.discard == Discard::torn_result) torn.push_back(id);
    const Grade suspected = verdict.judgement.suspected;
    Severity at_worst{.grade = suspected, .failed_sends = verdict.judgement.failed_sends};
    if (verdict.judgement.discard) at_worst.requirements = verdict.seen_requirements;
    if (suspected >= fail_on && !at_worst.is_within(accepted(verdict))) in_doubt.push_back(id);
  }
  if (!torn.empty())
    return describe(Discard::torn_result) + " in: " + support::join(torn, ", ") +
           ". Print each result with one write, as `ok BODY` or `error BODY TEXT`, and logs to "
           "stderr.";
  const std::string busy = "the machine was too busy for some cases";
  const std::string remedy = ". Stop other programs, or lower --jobs.";
  if (!in_doubt.empty())
    return busy + " that may fail the check: " + support::join(in_doubt, ", ") + remedy;
  if (skipped.size() > judged) return busy + ", and fewer than half were judged" + remedy;
  if (judged == 0) return "no case was judged.";
  if (!skipped.empty() && !allows_skips)
    return busy + remedy + " They showed nothing that would fail the check, so you can also pass " +
           "--allow-skips.";
  return "";
}

std::string Report::grade_of(const Verdict& verdict) const {
  return enum_name(verdict.judgement.grade) + (is_known(verdict) ? " (known)" : "");
}

std::string Report::summary() const {
  std::vector<std::string> counts;
  for (const Grade grade : {Grade::good, Grade::weak, Grade::broken, Grade::not_judged}) {
    const auto count = std::ranges::count(
        verdicts, grade, [](const Verdict& verdict) { return verdict.judgement.grade; });
    if (count > 0 || grade != Grade::not_judged)
      counts.push_back(std::to_string(count) + " " + enum_name(grade));
  }
  return support::join(counts, ", ") + (why_inconclusive().empty() ? "" : "; inconclusive");
}

std::string Report::requirement(const std::string& id) const {
  constexpr std::string_view kMust = "MUST: ";
  const std::string paragraph = common::requirement_in(specification, id);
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

std::string steps_of(const Verdict& verdict) {
  const Case& c = verdict.definition;
  const Record& record = verdict.record;
  const auto line = [](const std::string& words, const SendList& sends) {
    const Finding failed = count_of(sends, &SendRecord::has_failed, "sends fail");
    return words + (failed.witnesses.empty() ? "" : " (" + failed.figure + ")") + "\n";
  };
  std::string text;
  if (c.host_names) text = "All servers have the host name localhost.\n";
  if (c.ipv6) text = "All servers have the address [::1].\n";
  int process = 0;
  const auto is_of_start = [&process](const SendRecord& send) {
    return send.process == process && send.phase < Phase::step;
  };
  for (std::size_t i = 0; i < c.steps.size() - record.skipped_steps; ++i) {
    const bool is_start = is_a<Start>(c.steps[i]);
    if (is_start) ++process;
    text += line(describe(c.steps[i]),
                 is_start ? filter(all_sends(record), is_of_start) : sends_of_step(record, i));
  }
  if (record.skipped_steps == 0 && is_a<Stop>(c.steps.back())) return text;
  const auto is_of_recovery = [](const SendRecord& send) { return send.phase == Phase::recovery; };
  const SendList recovery = filter(all_sends(record), is_of_recovery);
  const SendList with_keys =
      filter(recovery, [](const SendRecord& send) { return !send.key.empty(); });
  // Figures such as "36 of 72 messages" count these, too.
  std::string amount = support::counted(recovery.size(), "message");
  if (!with_keys.empty()) amount += ", " + std::to_string(with_keys.size()) + " of them with keys";
  return text + line("All faults end, and the program sends " + amount + ".", recovery);
}

std::string evidence_of(const Violation& violation, const Record& record) {
  constexpr Millis kLogGracePeriod = 100;  // stderr may be read after the result
  const std::string figure = "=> " + printable_line(violation.figure) + "\n" +
                             describe_refusals(record) +
                             (record.failure ? describe_unknown_requests(record) : "");
  if (violation.sends.empty())
    return figure + (record.failure ? log_excerpt(record, {0, record.end}) : "");
  const SendRecord& example = record.sends[violation.sends.front()];
  return figure + "=> For example, at " + in_seconds(example.began) + ": " +
         describe(record, example) + "\n" +
         log_excerpt(record, {example.began, example.ended + kLogGracePeriod});
}

std::string describe_forgiven(const Verdict& run) {
  const Judgement& judgement = run.judgement;
  const std::string result = judgement.discard
                                 ? "discarded, because " + describe(*judgement.discard)
                                 : enum_name(judgement.grade);
  return "a run was " + result + ": " + judgement.figures;
}

std::string report_text(const Report& report) {
  std::string text;
  for (const Problem& problem : report.problems()) {
    const Case& example = problem[0].verdict->definition;
    text += enum_name(problem[0].violation->grade) + ": " + printable_line(example.title) + " (" +
            example.id + ")\n";
    std::istringstream lines(explanation_of(report, problem));
    for (std::string line; std::getline(lines, line);) text += "  " + line + "\n";
    text += "\n";
  }
  for (const std::string& line : other_results(report)) text += line + "\n";
  return text + report.summary() + "\n";
}

void write_junit(const Report& report, const std::string& file) {
  std::vector<common::JUnitTest> tests;
  for (const Verdict& verdict : report.verdicts) {
    const Grade grade = verdict.judgement.grade;
    common::JUnitTest test{"check", verdict.definition.id};
    const std::string result = report.grade_of(verdict) + ": " + verdict.judgement.figures;
    for (const Verdict& run : verdict.forgiven)
      test.properties.emplace_back("forgiven", describe_forgiven(run));
    const std::string comparison = report.comparison_with_entry(verdict);
    if (!comparison.empty()) test.properties.emplace_back("known failure", comparison);
    if (report.is_unexpected(verdict)) {
      test.failure = result;
      test.details = explanation_of(report, verdict) + comparison;
    } else if (grade != Grade::good) {
      test.skipped = result;
    }
    tests.push_back(std::move(test));
  }
  for (const Limitation& limitation : report.limitations)
    tests.emplace_back(common::JUnitTest{"limitations", limitation.id}).skipped = limitation.text;
  if (const std::string why = report.why_inconclusive(); !why.empty())
    tests.emplace_back(common::JUnitTest{"check", "verdict"}).failure = "inconclusive: " + why;
  if (const std::string lost = report.lost_labels(); !lost.empty())
    tests.emplace_back(common::JUnitTest{"check", "labels"}).failure = lost;
  if (const std::string rise = report.rise_of_sum(); !rise.empty())
    tests.emplace_back(common::JUnitTest{"check", "sum"}).failure = rise;
  common::write_junit("sidestep check", tests, file);
}

void write_json(const Report& report, const std::string& file) {
  boost::json::array cases;
  for (const Verdict& verdict : report.verdicts) {
    boost::json::array violations;
    for (const Violation& violation : verdict.judgement.violations)
      violations.push_back(
          boost::json::object{{"requirement", violation.requirement},
                              {"grade", enum_name(violation.grade)},
                              {"figure", violation.figure},
                              {"evidence", printable(evidence_of(violation, verdict.record))}});
    boost::json::array forgiven;
    for (const Verdict& run : verdict.forgiven)
      forgiven.emplace_back(printable(describe_forgiven(run)));
    cases.push_back(boost::json::object{
        {"id", verdict.definition.id},
        {"title", printable(verdict.definition.title)},
        {"grade", enum_name(verdict.judgement.grade)},
        {"known", report.is_known(verdict)},
        {"entry", report.known_failures.cases.contains(verdict.definition.id)
                      ? entry_of(verdict.definition.id, report.accepted(verdict))
                      : ""},
        {"failed_sends", verdict.judgement.failed_sends},
        {"difference_from_entry", report.difference_from_entry(verdict)},
        {"figures", printable(verdict.judgement.figures)},
        {"violations", violations},
        {"forgiven", forgiven},
        {"definition", boost::json::parse(write_case(verdict.definition)).at(0)}});
  }
  boost::json::object limitations;
  for (const Limitation& limitation : report.limitations)
    limitations[limitation.id] = limitation.text;
  const boost::json::object all{{"protocol", report.is_grpc ? "gRPC" : "remoting"},
                                {"limitations", limitations},
                                {"lost_labels", report.lost_labels()},
                                {"rise_of_sum", report.rise_of_sum()},
                                {"cases", cases}};
  common::write_file(file, boost::json::serialize(all) + "\n");
}

void write_markdown(const Report& report, const std::string& file) {
  std::string text = "### " + in_markdown(report.command) + ": " + report.summary() + "\n";
  for (const Problem& problem : report.problems()) {
    const auto& [verdict, violation] = problem[0];
    text += foldable(enum_name(violation->grade) + ": " + violation->requirement + " in " +
                         verdict->definition.id,
                     explanation_of(report, problem));
  }
  for (const std::string& line : other_results(report)) text += "\n" + in_markdown(line) + "\n";
  common::write_file(file, text);
}

std::vector<std::string> save_failures(const Report& report, const std::string& folder) {
  std::vector<std::string> files;
  const auto save = [&](const std::string& name, const std::string& text) {
    std::filesystem::create_directories(folder);
    files.push_back((std::filesystem::path(folder) / name).string());
    common::save_file(files.back(), text);
  };
  for (const Verdict* verdict : report.sorted()) {
    const std::string& id = verdict->definition.id;
    const bool is_new_failure = verdict->has_failed() && !report.is_known(*verdict);
    if (is_new_failure || !verdict->forgiven.empty())
      save(id + ".json", write_case(verdict->definition));
    if (is_new_failure) save(id + ".log", whole_log(verdict->record));
    for (std::size_t n = 0; n < verdict->forgiven.size(); ++n)
      save(id + ".forgiven-" + std::to_string(n + 1) + ".log",
           whole_log(verdict->forgiven[n].record));
  }
  return files;
}

}  // namespace sidestep::check
