// Writes a summary in Markdown, short enough for a comment on a pull request.
#include "conform/report/failure_groups.h"
#include "conform/report/markdown.h"
#include "conform/report/report.h"
#include "support/text.h"

namespace sidestep::conform {
namespace {

constexpr std::size_t kMaxGroups = 10;

std::string table_of(const std::vector<std::vector<std::string>>& rows) {
  std::string text;
  for (const auto& row : rows) {
    text += "|";
    for (const std::string& cell : row) text += " " + in_markdown(cell) + " |";
    text += "\n";
    if (&row != &rows.front()) continue;
    text += "|---|---|";
    for (std::size_t column = 2; column < row.size(); ++column) text += "---:|";
    text += "\n";
  }
  return text;
}

std::string example(const std::vector<const CaseReport*>& cases) {
  return foldable("The shortest case", support::join(cases.front()->description, "\n"));
}

std::string bullets(const std::string& title, const std::vector<std::string>& lines) {
  std::string text = lines.empty() ? "" : "\n**" + title + "**\n\n";
  for (const std::string& line : lines) text += "- " + in_markdown(line) + "\n";
  return text;
}

}  // namespace

void write_markdown(const Report& report, const std::string& file) {
  std::string text = "### " + in_markdown(title_of(report)) +
                     (report.clean() ? " conforms" : " does not conform") + "\n\n" +
                     summary_of(report) + "\n\n" + table_of(count_rows(report));
  const std::vector<FailureGroup> groups = group_failures(report);
  for (std::size_t i = 0; i < groups.size() && i < kMaxGroups; ++i) {
    text += "\n**" + in_markdown(groups[i].title()) + "**  \n" +
            in_markdown(groups[i].known_bug()) + "\n" + example(groups[i].cases);
  }
  if (groups.size() > kMaxGroups)
    text += "\n" + support::counted(groups.size() - kMaxGroups, "more requirement") + " failed.\n";
  text += bullets("Stale known failures", report.stale) +
          bullets(std::string(kAdapterErrors), adapter_errors(report));
  if (const auto cases = failures_of_adapter(report); !cases.empty()) text += example(cases);
  write_text(text, file);
}

}  // namespace sidestep::conform
