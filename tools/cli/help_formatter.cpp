#include "tools/cli/help_formatter.h"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <set>
#include <utility>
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

/// One row of two columns. The description begins on the next line if the name leaves no room.
std::string row(const std::string& name, const std::string& description, std::size_t left_width) {
  std::string left = "  " + name;
  if (description.empty()) return left + "\n";
  const std::string new_line = "\n" + std::string(left_width, ' ');
  if (left.size() < left_width)
    left.resize(left_width, ' ');
  else
    left += new_line;
  return left + boost::replace_all_copy(description, "\n", new_line) + "\n";
}

}  // namespace

std::string HelpFormatter::make_help(const CLI::App* app, std::string name,
                                     CLI::AppFormatMode mode) const {
  std::string usage = boost::trim_copy(make_usage(app, std::move(name)));
  if (!usage.starts_with("Usage:")) usage = "Usage: " + usage;  // newer releases omit the word
  std::string help = app->get_description() + "\n" + usage + "\n";
  for (const std::string& section : {make_positionals(app), make_groups(app, mode),
                                     make_subcommands(app, mode), app->get_footer()})
    if (!section.empty()) help += "\n" + boost::trim_copy(section) + "\n";
  return help;
}

std::string HelpFormatter::make_subcommand(const CLI::App* command) const {
  return row(command->get_name(), command->get_description(), get_column_width());
}

std::string HelpFormatter::make_option(const CLI::Option* option, bool is_positional) const {
  return row(make_option_name(option, is_positional) + make_option_opts(option),
             make_option_desc(option), get_column_width());
}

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
