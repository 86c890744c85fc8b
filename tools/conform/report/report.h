// Reports of a check: text, JUnit XML, HTML and Markdown.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "conform/runner.h"

namespace sidestep::conform {

/// Counts the results of one group with one rule.
struct GroupCount {
  std::string rule, group;
  std::size_t executed = 0, passed = 0, failed = 0, skipped = 0, not_run = 0;
};
/// Ordered by rule, then as in kGroups. Groups without cases are left out.
std::vector<GroupCount> count_groups(const Report& report);

/// The number of skipped cases for each reason.
std::vector<std::pair<std::string, std::size_t>> count_skips(const Report& report);

/// The table of these counts, with a head and a total.
std::vector<std::vector<std::string>> count_rows(const Report& report);

/// The name and version of the adapter, and how many cases passed, failed and were skipped.
std::string title_of(const Report& report);
std::string summary_of(const Report& report);

/// The heading of errors that are no verdict about the client.
inline constexpr std::string_view kAdapterErrors =
    "Errors of the adapter (a crash may also be one of the client)";
/// Describes how often and how the adapter crashed, hung, refused a case or violated the protocol:
/// the first case, and the last line of stderr. Then come the failures that no case caused.
std::vector<std::string> adapter_errors(const Report& report);

/// A table of the results, the skipped cases, the failures by requirement, and the errors of the
/// adapter.
std::string report_text(const Report& report);

/// All throw std::runtime_error if the file can't be written.
void write_junit(const Report& report, const std::string& file);
void write_html(const Report& report, const std::string& file);
/// A summary for a pull request.
void write_markdown(const Report& report, const std::string& file);

}  // namespace sidestep::conform
