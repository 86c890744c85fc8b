#include "tools/cli/help_formatter.h"

#include <algorithm>
#include <set>
#include <vector>

#include "sidestep/support/text.h"

namespace sidestep::cli {
namespace {

constexpr std::size_t kHelpColumns = 100;

std::string names_of(const std::set<CLI::Option*>& options) {
  std::vector<std::string> names;
  names.reserve(options.size());
  for (const CLI::Option* option : options) names.push_back(option->get_name());
  std::ranges::sort(names);
  return support::join(names, ", ");
}

std::vector<std::string> notes_on(const CLI::Option& option) {
  std::vector<std::string> notes;
  if (option.get_required()) notes.emplace_back("required");
  const bool takes_value = option.get_items_expected_max() > 0;
  if (takes_value && !option.get_default_str().empty())
    notes.push_back("default: " + option.get_default_str());
  if (!option.get_envname().empty()) notes.push_back("also read from $" + option.get_envname());
  if (!option.get_needs().empty()) notes.push_back("needs " + names_of(option.get_needs()));
  if (!option.get_excludes().empty())
    notes.push_back("not with " + names_of(option.get_excludes()));
  return notes;
}

}  // namespace

std::string HelpFormatter::make_option_opts(const CLI::Option* option) const {
  const std::string value = option->get_type_name();
  return value.empty() ? "" : " " + value;
}

std::string HelpFormatter::make_option_desc(const CLI::Option* option) const {
  const std::string& description = option->get_description();
  const std::vector<std::string> notes = notes_on(*option);
  if (notes.empty()) return description;
  const std::string suffix = "(" + support::join(notes, "; ") + ")";
  const bool fits = get_column_width() + description.size() + suffix.size() < kHelpColumns;
  return description + (fits ? " " : "\n") + suffix;
}

}  // namespace sidestep::cli
