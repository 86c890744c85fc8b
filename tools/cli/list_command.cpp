// sidestep list: lists the rules, and everything else that has an id.
#include <boost/json/serialize.hpp>
#include <iostream>
#include <map>
#include <memory>
#include <regex>
#include <sstream>

#include "check/case.h"
#include "cli/built_in.h"
#include "cli/commands.h"
#include "cli/options.h"
#include "cli/plain_text.h"
#include "cli/properties.h"
#include "cli/rules.h"
#include "common/text_layout.h"
#include "support/json/printable.h"
#include "testing/judge.h"

namespace sidestep::cli {
namespace {

/// The first row is the header.
using TextTable = std::vector<std::vector<std::string>>;

TextTable rules_table() {
  TextTable rows{{"rule", "about", "page"}};
  for (const auto& [name, about, page] : kRules) rows.push_back({name, about, page});
  return rows;
}

TextTable guarantees_table() {
  TextTable rows{{"id", "name", "text"}};
  for (const testing::GuaranteeText& entry : testing::kGuarantees)
    rows.push_back({std::string(entry.id), std::string(entry.name), std::string(entry.sentence)});
  return rows;
}

TextTable requirements_table() {
  const std::regex beginning(R"(^- \*\*([A-Z]+-\d+)\*\* )");
  TextTable rows{{"id", "text"}};
  std::istringstream lines(specification());
  std::smatch match;
  for (std::string line; std::getline(lines, line);)
    if (std::regex_search(line, match, beginning))
      rows.push_back({match.str(1), printable_line(without_markup(match.suffix()), 88)});
  return rows;
}

TextTable properties_table() {
  TextTable rows{{"number", "id"}};
  for (const Property& property : documented_properties())
    rows.push_back({property.number, property.name});
  return rows;
}

TextTable cases_table() {
  TextTable rows{{"id", "requirement", "title"}};
  for (const check::Case& c : check::read_cases(built_in_check_cases()))
    rows.push_back({c.id, c.requirement, c.title});
  return rows;
}

/// An object for each row of a table, with the column headers as keys.
boost::json::array objects(const TextTable& text) {
  boost::json::array rows;
  for (auto row = text.begin() + 1; row != text.end(); ++row) {
    boost::json::object object;
    for (std::size_t i = 0; i < row->size(); ++i) object[text.front()[i]] = (*row)[i];
    rows.push_back(std::move(object));
  }
  return rows;
}

struct ListArguments {
  std::string what = "rules";
  bool json = false;
};

void run_list(const ListArguments& arguments) {
  const std::map<std::string, std::function<TextTable()>> tables{
      {"rules", rules_table},
      {"guarantees", guarantees_table},
      {"requirements", requirements_table},
      {"properties", properties_table},
      {"cases", cases_table}};
  if (!tables.contains(arguments.what))
    throw InvalidInput(arguments.what + ": no such list; see: sidestep list --help");
  const TextTable rows = tables.at(arguments.what)();
  if (arguments.json) {
    std::cout << boost::json::serialize(objects(rows)) << "\n";
    return;
  }
  std::cout << common::table(rows, rows.front().size());
  if (arguments.what == "rules")
    std::cout << "\n`conform` also accepts round-robin, or a Java release such as 4.9.8.\n";
}

}  // namespace

void add_list(CLI::App& app, int& exit_code) {
  CLI::App* command =
      app.add_subcommand("list", "List rules, guarantees, requirements and test cases");
  command->footer("`check` runs the cases.");
  const auto arguments = std::make_shared<ListArguments>();
  command
      ->add_option("WHAT", arguments->what, "rules, guarantees, requirements, properties or cases")
      ->capture_default_str()
      ->type_name("");
  command->add_flag("--json", arguments->json, "print a JSON array with an object for each row");
  command->callback([arguments, &exit_code] {
    run_list(*arguments);
    exit_code = kExitSuccess;
  });
}

}  // namespace sidestep::cli
