#include "tools/check/html_text.h"

#include <map>
#include <regex>
#include <sstream>

#include "sidestep/support/json/printable.h"

namespace sidestep::check {
namespace {

void add_plain(pugi::xml_node parent, const std::string& text) {
  parent.append_child(pugi::node_pcdata).set_value(printable(text).c_str());
}

/// Appends the text of one line.
void add_inline(pugi::xml_node parent, std::string text, std::set<std::string>* cited) {
  static const std::regex kMarkup(R"((`|\*\*?)(.+?)\1|[A-Z]{2}-\d+)");
  static const std::map<std::string, const char*> kTags{{"`", "code"}, {"*", "em"}, {"**", "b"}};
  std::smatch found;
  while (std::regex_search(text, found, kMarkup)) {
    add_plain(parent, found.prefix());
    if (found[1].matched) {
      add_text(parent, kTags.at(found[1]), found[2]);
    } else if (cited == nullptr) {
      add_plain(parent, found.str());
    } else {
      add_text(parent, "a", found.str()).append_attribute("href") = ("#" + found.str()).c_str();
      cited->insert(found.str());
    }
    text = found.suffix();
  }
  add_plain(parent, text);
}

/// Continues the list or table at the end of `parent`, or begins one.
pugi::xml_node open_block(pugi::xml_node parent, const std::string& tag) {
  return parent.last_child().name() == tag ? parent.last_child() : parent.append_child(tag.c_str());
}

void add_row(pugi::xml_node table, const std::string& line, std::set<std::string>* cited) {
  if (line.starts_with("|-")) return;  // the rule below the header
  const char* const tag = table.first_child().empty() ? "th" : "td";
  pugi::xml_node row = table.append_child("tr");
  std::istringstream cells(line.substr(1));
  for (std::string cell; std::getline(cells, cell, '|');)
    add_inline(row.append_child(tag), cell, cited);
}

}  // namespace

pugi::xml_node add_text(pugi::xml_node parent, const char* tag, const std::string& text,
                        const char* style) {
  pugi::xml_node node = parent.append_child(tag);
  if (style != nullptr) node.append_attribute("class") = style;
  add_plain(node, text);
  return node;
}

void add_markdown(pugi::xml_node parent, const std::string& markdown,
                  std::set<std::string>* cited) {
  static const std::regex kItem(R"(  ( *)(-|\d+\.) (.*))");
  std::istringstream lines(markdown);
  for (std::string line; std::getline(lines, line);) {
    if (std::smatch item; std::regex_match(line, item, kItem)) {
      const bool is_nested = item.length(1) > 0;
      const pugi::xml_node owner = is_nested ? parent.last_child().last_child() : parent;
      pugi::xml_node list = open_block(owner, item[2] == "-" ? "ul" : "ol");
      add_inline(list.append_child("li"), item[3], cited);
    } else if (line.starts_with('|')) {
      add_row(open_block(parent, "table"), line, cited);
    } else if (!line.empty()) {
      add_inline(parent.append_child("p"), line, cited);
    }
  }
}

}  // namespace sidestep::check
