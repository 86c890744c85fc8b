// Grades the record of one run. Spec: spec/check.md.
#pragma once

#include "tools/check/findings.h"

namespace sidestep::check {

/// What a program that stops sending counts as failed: more than a step of a built-in case has.
inline constexpr std::size_t kSendsLostForEver = 1000;

/// Ids, such as DL-4.
using Requirements = std::set<std::string>;

/// A requirement that a run has violated.
struct Violation {
  std::string requirement;
  Grade grade = Grade::weak;
  /// "3 of 24 sends fail, slowest 3.0 s". Other symptoms follow after semicolons.
  std::string figure;
  /// The sends that decide the grade, as indices of Record::sends. Empty if no single send is
  /// wrong.
  std::vector<std::size_t> sends{};
};

/// Why a run with a failure does not count.
enum class Discard : std::uint8_t {
  too_busy,    ///< the machine may have caused the failure
  torn_result  ///< the program has printed what may be a result, but cannot be read
};

struct Judgement {
  Grade grade = Grade::good;
  std::string figures{};  ///< of the violations, or else all; or why the case is not judged
  std::vector<Violation> violations{};  ///< at most one for each requirement, the worst first
  std::set<DataLoss> data_loss{};
  std::optional<Discard> discard{};  ///< with the grade `not_judged`
  /// The worst grade of the failures that do not count, for a reason in Discard.
  Grade suspected = Grade::good;
  Requirements suspected_requirements{};  ///< of those failures
  /// Of those that could have succeeded. If the program has crashed or hung, the sends that it has
  /// not made count, too.
  std::size_t failed_sends = 0;
  std::size_t counted_sends = 0;  ///< the same, with those that have succeeded
  bool is_unsupported = false;    ///< with the grade `not_judged`: the program lacks a feature

  /// That of the worst violation; empty if there is none.
  std::string requirement() const { return violations.empty() ? "" : violations[0].requirement; }
  Requirements requirements() const;
};

/// "the machine was too busy to judge"
std::string describe(Discard discard);

Judgement judge(const Case& c, const Record& record);
/// For a run that was cut short: broken if it has lost data, and otherwise good.
Judgement judge_data_loss(const Record& record);

/// Whether a message arrived while a broker had yet to confirm another one. Absent if the program
/// never had two lines at once.
std::optional<bool> sends_overlap(const Record& record);

/// Whether the program or the servers waited for a processor during a quarter of the send.
bool was_cpu_starved(const Record& record, const SendRecord& send);

/// On one line: "msg-17: a/2 (busy), b/0; ok after 0.1 s"
std::string describe(const Record& record, const SendRecord& send);

/// A line that names the requests which the servers do not implement; empty if there was none.
std::string describe_unknown_requests(const Record& record);

/// A line for each reason why a server has refused a request.
std::string describe_refusals(const Record& record);

/// The lines that the program has logged within this time. Of many lines, the first and the last
/// ones.
std::string log_excerpt(const Record& record, const Span& time);

}  // namespace sidestep::check
