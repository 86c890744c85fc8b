// The reports of a check: terminal, JUnit XML, Markdown and HTML.
#pragma once

#include "check/check.h"

namespace sidestep::check {

struct Report {
  std::string command;
  bool is_grpc = false;
  std::vector<Verdict> verdicts;
  std::set<std::string> known_failures;  ///< ids of cases
  std::string specification;             ///< the pages of spec/, from which the reports quote

  /// The weak and the broken cases, the worst first.
  std::vector<const Verdict*> failures() const;
  bool is_known(const Verdict& verdict) const {
    return verdict.has_failed() && known_failures.contains(verdict.played.id);
  }
  /// The known failures that are good.
  std::vector<std::string> stale() const;
  /// Whether there is a failure that is not known, or a stale one.
  bool has_news() const;
  /// "30 good, 2 weak, 1 broken"
  std::string summary() const;
  /// The steps of a failure, a send that shows it, and the end of the log.
  std::string story(const Verdict& failure) const;
  /// The paragraph of a requirement, without its id; empty if there is no such requirement.
  std::string requirement(const std::string& id) const;
  /// What a requirement of spec/check.md demands, and what a client should do instead of violating
  /// it.
  std::string demand(const std::string& id) const;
  std::string advice(const std::string& id) const;
};

std::string report_text(const Report& report);

/// All throw std::runtime_error if a file can't be written.
void write_junit(const Report& report, const std::string& file);
void write_markdown(const Report& report, const std::string& file);
void write_html(const Report& report, const std::string& file);
/// Writes each failure that is not known to a file of its own. Returns the names of the files.
std::vector<std::string> save_failures(const Report& report, const std::string& folder);

}  // namespace sidestep::check
