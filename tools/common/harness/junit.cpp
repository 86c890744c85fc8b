#include "tools/common/harness/junit.h"

#include <map>
#include <pugixml.hpp>
#include <sstream>

#include "sidestep/support/json/printable.h"
#include "tools/common/files.h"

namespace sidestep::common {
namespace {

pugi::xml_node add_element(pugi::xml_node parent, const char* tag, const char* attribute,
                           const std::string& value) {
  pugi::xml_node element = parent.append_child(tag);
  element.append_attribute(attribute) = printable(value).c_str();
  return element;
}

void add_test(pugi::xml_node suite, const JUnitTest& test) {
  pugi::xml_node element = add_element(suite, "testcase", "classname", test.suite);
  element.append_attribute("name") = printable(test.name).c_str();
  if (!test.properties.empty()) element.append_child("properties");
  for (const auto& [name, value] : test.properties)
    add_element(element.child("properties"), "property", "name", name).append_attribute("value") =
        printable(value).c_str();
  if (test.skipped) add_element(element, "skipped", "message", *test.skipped);
  if (test.failure)
    add_element(element, "failure", "message", *test.failure).text() =
        printable(test.details).c_str();
}

void add_counts(pugi::xml_node element) {
  element.append_attribute("tests") = element.select_nodes(".//testcase").size();
  element.append_attribute("failures") = element.select_nodes(".//failure").size();
  element.append_attribute("skipped") = element.select_nodes(".//skipped").size();
}

}  // namespace

void write_junit(const std::string& title, const std::vector<JUnitTest>& tests,
                 const std::string& file) {
  pugi::xml_document document;
  const pugi::xml_node root = add_element(document.root(), "testsuites", "name", title);
  std::map<std::string, pugi::xml_node> suites;
  for (const JUnitTest& test : tests) {
    pugi::xml_node& suite = suites[test.suite];
    if (suite.empty()) suite = add_element(root, "testsuite", "name", test.suite);
    add_test(suite, test);
  }
  for (const auto& [name, suite] : suites) add_counts(suite);
  add_counts(root);
  std::ostringstream text;
  document.save(text, "  ");
  common::write_file(file, text.str());
}

}  // namespace sidestep::common
