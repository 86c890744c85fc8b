#include "tools/check/judge.h"

#include <algorithm>
#include <deque>
#include <sstream>

#include "sidestep/support/json/printable.h"
#include "sidestep/support/text.h"
#include "tools/check/findings.h"

namespace sidestep::check {
namespace {

/// No client gives up an attempt so soon, so a busy machine cannot have spoilt a faster send.
constexpr Millis kMinTimeout = 200;

/// The requirement whose advice helps against the program's failure.
std::string requirement_of_fault(const Case& c, const Record& record) {
  if (c.host_names && !record.has_success()) return kHostNameRequirement;  // [DL-27] unresolved
  if (record.failure->kind != ProgramFailure::Kind::no_success) return "DL-16";
  const auto is_earlier_success = [&](const SendRecord& send) {
    return send.is_ok && send.process == record.sends.back().process;
  };
  // If another topic works, the case's fault is not what keeps the program from sending.
  return std::ranges::any_of(record.sends, is_earlier_success) ? "DL-21" : c.requirement;
}

/// [DL-16] The witness is the first send without a result, or else the last send.
Finding finding_of_failure(const Case& c, const Record& record) {
  const auto open = std::ranges::find(record.sends, 0, &SendRecord::results);
  const SendRecord& witness = open == record.sends.end() ? record.sends.back() : *open;
  return {.figure = "the program " + record.failure->words,
          .witnesses = {&witness},
          .requirement = requirement_of_fault(c, record),
          .grade = Grade::broken,
          .load_tolerance = record.failure->kind == ProgramFailure::Kind::crash
                                ? LoadTolerance::none
                                : LoadTolerance::slow_sends,
          .shows_witnesses = !witness.is_ok};
}

/// [DL-1] A send that goes to a slave fails for that reason. Any other advice would mislead.
bool follows_from_wrong_queue(const Finding& finding) {
  const auto has_failed_misrouted = [](const SendRecord* send) {
    return send->has_failed() && is_misrouted(*send);
  };
  return finding.requirement != "DL-1" && !finding.witnesses.empty() &&
         std::ranges::all_of(finding.witnesses, has_failed_misrouted);
}

/// The worst first.
std::vector<Finding> findings_of(const Case& c, const Record& record) {
  std::vector<Finding> findings = findings_of_every_send(record);
  const auto add = [&](std::vector<Finding> more) {
    std::ranges::move(more, std::back_inserter(findings));
  };
  if (record.failure) add({finding_of_failure(c, record)});
  add(findings_of_burst(record));
  for (const auto& [index, counts] : record.steps) add(findings_of_step(c, index, record));
  add(findings_of_recovery(record));
  std::erase_if(findings, follows_from_wrong_queue);
  for (Finding& finding : findings) finding.grade = std::min(finding.grade, c.at_most);
  std::ranges::stable_sort(findings, std::greater(), &Finding::grade);
  return findings;
}

/// The witnesses that a busy machine does not explain.
SendList reliable_witnesses(const Finding& finding, const Record& record) {
  return filter(finding.witnesses, [&](const SendRecord& send) {
    if (finding.load_tolerance == LoadTolerance::none) return true;
    if (finding.load_tolerance == LoadTolerance::slow_sends && send.took() < kMinTimeout)
      return true;
    return !was_cpu_starved(record, send);
  });
}

/// The fault that the attempt has met, or the OK of a healthy broker.
std::string annotation_of(const Attempt& attempt) {
  if (attempt.met != State::healthy) return " (" + enum_name(attempt.met) + ")";
  return attempt.confirmed_at ? " (returned OK)" : "";
}

}  // namespace

Judgement judge(const Case& c, const Record& record) {
  if (record.unsupported) return {Grade::not_judged, "unsupported: " + *record.unsupported};
  if (record.sends.empty()) {
    const std::string figure = "the program " + record.failure.value().words;
    return {.grade = c.at_most,
            .figures = figure,
            .violations = {{.requirement = "DL-16", .grade = c.at_most, .figure = figure}}};
  }
  std::vector<Violation> violations;
  std::vector<std::string> figures_of_violations, other_figures;
  Grade suspected = Grade::good;
  for (const Finding& finding : findings_of(c, record)) {
    const SendList sure = reliable_witnesses(finding, record);
    if (finding.witnesses.empty()) {
      if (std::ranges::count(other_figures, finding.figure) == 0)
        other_figures.push_back(finding.figure);
    } else if (2 * sure.size() < finding.witnesses.size()) {
      suspected = std::max(suspected, finding.grade);  // the load explains most of the witnesses
    } else if (std::ranges::count(violations, finding.requirement, &Violation::requirement) == 0) {
      violations.push_back({finding.requirement, finding.grade, finding.figure});
      if (finding.shows_witnesses)
        for (const SendRecord* send : sure)
          violations.back().sends.push_back(record.number_of(*send));
      figures_of_violations.push_back(finding.figure);
    }
  }
  if (!violations.empty())
    return {.grade = violations.front().grade,
            .figures = support::join(figures_of_violations, "; "),
            .violations = violations,
            .suspected = suspected};
  if (suspected != Grade::good) return too_busy(suspected);
  if (other_figures.empty()) other_figures.push_back(support::counted(record.sends.size(), "send"));
  return {Grade::good, support::join(other_figures, "; ")};
}

bool was_cpu_starved(const Record& record, const SendRecord& send) {
  Millis overlap = 0;
  for (const Span& span : record.held_up)
    overlap +=
        std::max<Millis>(std::min(span.end, send.ended + 1) - std::max(span.begin, send.began), 0);
  return 4 * overlap > send.took();
}

std::string describe(const Record& record, const SendRecord& send) {
  constexpr std::size_t kShown = 6;
  std::vector<std::string> attempts;
  for (const Attempt& attempt : send.attempts)
    attempts.push_back(attempt.queue.broker_name +
                       (record.is_grpc ? "" : "/" + std::to_string(attempt.queue.queue_id)) +
                       annotation_of(attempt) + (attempt.is_in_route ? "" : " (not in the route)") +
                       (attempt.topic == send.topic ? "" : " in " + attempt.topic) +
                       (attempt.is_intact ? "" : " with another body"));
  if (attempts.size() > kShown) {
    attempts[kShown - 1] = std::to_string(attempts.size() - kShown + 1) + " more";
    attempts.resize(kShown);
  }
  std::string result = send.is_ok ? "ok" : "error";
  if (send.results == 0) result = "no result";
  return name_of(record.number_of(send)) + (send.key.empty() ? "" : " with the key " + send.key) +
         (send.process > 1 ? " of process " + std::to_string(send.process) : "") +
         (attempts.empty() ? " was read by no broker"
                           : " reached " + support::join(attempts, ", ")) +
         "; " + result + " after " + in_seconds(send.took()) +
         (send.error.empty() ? "" : ": " + send.error);
}

/// A stack trace has its cause at the beginning in some languages, and at the end in others.
std::string log_excerpt(const Record& record, const Span& time) {
  constexpr std::size_t kAtEachEnd = 6;
  std::vector<std::string> first;
  std::deque<std::string> last;
  std::size_t left_out = 0;
  for (const LogPart& part : record.log) {
    if (part.at < time.begin || part.at > time.end) continue;
    std::istringstream lines(part.lines);
    for (std::string line; std::getline(lines, line);) {
      line = "log: " + printable_line(line, /*max_bytes=*/200) + "\n";
      if (first.size() < kAtEachEnd)
        first.push_back(line);
      else
        last.push_back(line);
      if (last.size() <= kAtEachEnd) continue;
      last.pop_front();
      ++left_out;
    }
  }
  if (left_out > 0) first.push_back("… " + support::counted(left_out, "more line") + "\n");
  first.insert(first.end(), last.begin(), last.end());
  return support::join(first, "");
}

}  // namespace sidestep::check
