#include "conform/report/failure.h"

#include <boost/json/serialize.hpp>

#include "conform/plan.h"
#include "conform/report/describe.h"
#include "protocol/json/printable.h"
#include "support/text.h"

namespace sidestep::conform {
namespace {

/// Bytes of a line that are kept.
constexpr std::size_t kLongestLine = 4000;

void add_events(const FailedCase& failure, std::vector<std::string>& lines) {
  const std::size_t shown =
      failure.difference ? failure.difference->event + 1 : failure.sent.size();
  for (std::size_t i = 0; i < shown; ++i) {
    std::string line = "  " + std::to_string(i + 1) + ". " + describe(failure.sent[i]);
    const bool show_outcome = failure.difference && i + 1 < shown &&
                              !std::holds_alternative<core::Done>(failure.result.outcomes[i]);
    if (show_outcome) line += "  ->  " + describe(failure.result.outcomes[i]);
    lines.push_back(in_brief(line, kLongestLine));
  }
}

}  // namespace

std::vector<std::string> difference_lines(const Difference& difference) {
  const auto as_json = [](const core::Outcome& outcome) {
    return boost::json::serialize(to_json(outcome));
  };
  std::vector<std::string> lines = {
      "  expected  " + describe(difference.expected), "            " + as_json(difference.expected),
      "  got       " + describe(difference.got), "            " + as_json(difference.got)};
  for (std::string& line : lines) line = in_brief(line, kLongestLine);
  return lines;
}

std::vector<std::string> describe_failure(const FailedCase& failure) {
  const Case& c = failure.original;
  std::vector<std::string> lines{c.id + "  (" + c.group + ", rule " + failure.rule + ")"};
  if (!c.why.empty()) lines.push_back(c.why);
  const std::vector<std::string>& requirements = requirements_of(c, failure.rule);
  if (!requirements.empty()) lines.push_back("requirements: " + support::join(requirements, ", "));
  if (!c.issue.empty()) lines.push_back("public report: " + c.issue);
  if (c.settings != core::Settings{}) lines.push_back(describe(c.settings));
  add_events(failure, lines);
  if (!failure.difference) {
    lines.push_back(failure.result.detail);
    return lines;
  }
  const std::string& member = failure.difference->member;
  lines.push_back("at event " + std::to_string(failure.difference->event + 1) +
                  (member.empty() ? "" : ", in " + in_brief(member, 200)) + ":");
  for (std::string& line : difference_lines(*failure.difference)) lines.push_back(std::move(line));
  return lines;
}

}  // namespace sidestep::conform
