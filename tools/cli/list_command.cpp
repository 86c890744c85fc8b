// sidestep rules: lists the rules and their differences.
#include <CLI/CLI.hpp>
#include <boost/json/array.hpp>
#include <boost/json/object.hpp>
#include <boost/json/serialize.hpp>
#include <iostream>
#include <memory>

#include "cli/choice_tables.h"
#include "cli/commands.h"
#include "core/rule.h"
#include "support/text.h"

namespace sidestep::cli {
namespace {

void show(const std::string& title, const TextTable& text) {
  std::cout << title << "\n" << support::table(text, text.front().size()) << "\n";
}

void show_tables() {
  show("Rules: a release is one row of each table", release_table());
  show("Rows of selection and fault table, by the first release that shows them",
       selection_table());
  show("Rows of the send loop (strict has a loop of its own)", send_table());
  show("Rows of validation", validation_table());
}

/// An object for each row of a table, with the heads of the columns as names.
boost::json::array objects(const TextTable& text) {
  boost::json::array rows;
  for (auto row = text.begin() + 1; row != text.end(); ++row) {
    boost::json::object object;
    for (std::size_t i = 0; i < row->size(); ++i) object[text.front()[i]] = (*row)[i];
    rows.push_back(std::move(object));
  }
  return rows;
}

boost::json::array releases() {
  TextTable text{{"rule", "selection", "send_loop", "validation"}};
  for (const core::Rule& r : core::rules())
    text.push_back({std::string(r.name), std::string(r.selection_name()),
                    std::string(r.send_name()), std::string(r.validation->name)});
  return objects(text);
}

void show_json() {
  std::cout << boost::json::serialize(
                   boost::json::object{{"rules", releases()},
                                       {"selection", objects(selection_table())},
                                       {"send_loop", objects(send_table())},
                                       {"validation", objects(validation_table())}})
            << "\n";
}

}  // namespace

void add_rules(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand("rules", "List the rules and their choices");
  const auto json = std::make_shared<bool>(false);
  command->add_flag("--json", *json, "print the tables as one JSON object, for programs");
  command->callback([json, &exit_code] {
    if (*json)
      show_json();
    else
      show_tables();
    exit_code = kExitSuccess;
  });
}

}  // namespace sidestep::cli
