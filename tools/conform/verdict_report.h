// Shows a verdict: as text, as JUnit, and as saved findings.
#pragma once

#include "tools/conform/verdict.h"

namespace sidestep::conform {

/// The name of the finding that the port follows other tables.
inline constexpr std::string_view kTablesFinding = "tables";

class VerdictReport {
 public:
  VerdictReport(const VerdictOptions& options, const Verdict& verdict)
      : options_(options), verdict_(verdict) {}

  /// The findings with their scenarios, a line for each guarantee, and what was not checked.
  std::string text() const;
  /// The names of the findings that fail the run.
  std::vector<std::string> failures() const;
  /// The known failures that would accept those findings, apart from the one about tables.
  std::set<std::string> entries() const;
  /// The known failures that did not occur.
  std::vector<std::string> stale() const;
  /// Whether the run could show this known failure: the condition `wait` needs a clock.
  bool can_find(const std::string& entry) const;

  /// Writes the lines of each finding that fails the run to a file NAME.txt, unless the folder has
  /// them. Returns the new files. Throws InvalidInput.
  std::vector<std::string> save(const std::string& folder) const;
  /// One test for each guarantee. Throws InvalidInput.
  void write_junit(const std::string& suite, const std::string& file) const;

 private:
  bool counts(const PortFinding& finding) const {
    return !finding.is_inherited || options_.fails_on_inherited;
  }
  std::string entry_of(const PortFinding& finding) const;
  bool applies(testing::Guarantee guarantee) const;
  /// The known failures of the guarantee that have occurred.
  std::vector<std::string> known(testing::Guarantee guarantee) const;
  std::string tables_text() const;
  std::string finding_text(const PortFinding& finding) const;
  std::string later_releases(const PortFinding& finding) const;
  std::string result_of(testing::Guarantee guarantee) const;
  std::string summary() const;

  const VerdictOptions& options_;
  const Verdict& verdict_;
};

/// The files that VerdictReport::save() has written. The folder need not exist. Throws
/// InvalidInput.
std::vector<common::TextFile> load_findings(const std::string& folder);

}  // namespace sidestep::conform
