// sidestep explain: explains a file with cases of `sidestep check`, or anything that has an id.
#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <filesystem>
#include <iostream>
#include <memory>
#include <sstream>

#include "check/case.h"
#include "cli/built_in.h"
#include "cli/commands.h"
#include "cli/options.h"
#include "cli/plain_text.h"
#include "cli/properties.h"
#include "cli/rules.h"
#include "common/text_layout.h"
#include "support/text.h"
#include "testing/judge.h"

namespace sidestep::cli {
namespace {

constexpr const char* kExplainFooter =
    R"(Examples: sidestep explain ST-14
          sidestep explain one-killed
          sidestep explain pickOneAtLeast

Exit code: 0 on success; 2 if the subject is unknown or cannot be read.)";

std::string requirement_text(std::string id) {
  boost::algorithm::to_upper(id);
  const std::string paragraph = common::requirement_in(specification(), id);
  return paragraph.empty() ? "" : plain_text(id + " " + paragraph);
}

std::string check_case_text(const check::Case& c) {
  std::string text = common::wrapped(c.id + ", a case of sidestep check: " + c.title);
  std::istringstream lines(check::steps_of(c));
  for (std::string line; std::getline(lines, line);) text += plain_text("  " + line);
  return text + requirement_text(c.requirement);
}

/// Reports write the name of a property with spaces, and without the trailing underscore of
/// `return_`.
std::string to_text(std::string name) {
  std::ranges::replace(name, '_', ' ');
  return CLI::detail::trim_copy(name);
}

/// The sections of classic.md, modern.md and send.md on a Java class or method, such as
/// pickOneAtLeast or MQFaultStrategy.updateFaultItem(). A method may have several. A name without a
/// section of its own, such as a field, gets the sections that mention it.
std::vector<std::string> java_name_texts(const std::string& subject) {
  std::string name = subject.substr(0, subject.find('('));
  name.erase(0, name.find_last_of(".#") + 1);
  if (name.empty()) return {};
  std::vector<std::string> own, mentions;
  for (const auto& [file, page] : built_in_pages()) {
    if (file != "classic.md" && file != "modern.md" && file != "send.md") continue;
    for (std::size_t at = page.find("\n##"), end = 0; at != std::string::npos; at = end) {
      end = page.find("\n##", at + 1);
      const std::size_t begin = page.find(' ', at) + 1;
      const std::string section = page.substr(begin, end - begin);
      const std::string text = "spec/" + file + ": " + CLI::detail::trim_copy(section);
      const std::string heading = section.substr(0, section.find_first_of("(\n"));
      if (heading == name)
        own.push_back(plain_text(text));
      else if (heading.ends_with(": " + name) ||
               section.find('`' + name + '`') != std::string::npos)
        mentions.push_back(plain_text(text));
    }
  }
  return own.empty() ? mentions : own;
}

/// One explanation for each item with this id.
std::vector<std::string> texts_about(const std::string& id) {
  std::vector<std::string> texts;
  for (const testing::GuaranteeText& guarantee : testing::kGuarantees)
    if (guarantee.name == id) texts.push_back(requirement_text(std::string(guarantee.id)));
  if (std::string text = requirement_text(id); !text.empty()) texts.push_back(std::move(text));
  for (const check::Case& c : check::read_cases(built_in_check_cases()))
    if (c.id == id) texts.push_back(check_case_text(c));
  for (const Property& property : documented_properties())
    if (to_text(property.name) == to_text(id))
      texts.push_back(plain_text("Property " + property.text));
  for (const auto& [name, about, page] : kRules)
    if (name == id) texts.push_back(id + ", a rule: " + about + ". See " + page + ".\n");
  return texts.empty() ? java_name_texts(id) : texts;
}

/// Whether the user means a file, existing or not.
bool names_a_file(const std::string& subject) {
  std::error_code error;
  return subject.ends_with(".json") || (std::filesystem::exists(subject, error) &&
                                        !std::filesystem::is_directory(subject, error));
}

int explain_file(const std::string& name) {
  if (name.ends_with(".txt"))
    throw InvalidInput(name + ": a saved scenario needs its port; replay it with " +
                       "`sidestep conform --part saved`");
  const std::vector<check::Case> cases = check::read_cases({{name, common::read_file(name)}});
  if (cases.empty()) throw InvalidInput(name + ": contains no case");
  for (const check::Case& c : cases) std::cout << check_case_text(c);
  return kExitSuccess;
}

int run_explain(const std::string& subject) {
  if (names_a_file(subject)) return explain_file(subject);
  const std::vector<std::string> texts = texts_about(subject);
  if (texts.empty())
    throw InvalidInput(subject + ": unknown file, id or Java name; see: sidestep list --help");
  std::cout << support::join(texts, "\n");
  return kExitSuccess;
}

}  // namespace

void add_explain(CLI::App& app, int& exit_code) {
  CLI::App* command =
      app.add_subcommand("explain", "Explain an id from a report, a Java name or a saved case");
  command->footer(kExplainFooter);
  const auto subject = std::make_shared<std::string>();
  command
      ->add_option("SUBJECT", *subject,
                   "a file, an id from `sidestep list`, a guarantee, or a Java name")
      ->required()
      ->type_name("");
  command->callback([subject, &exit_code] { exit_code = run_explain(*subject); });
}

}  // namespace sidestep::cli
