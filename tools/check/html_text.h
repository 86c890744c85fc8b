// Adds text to an HTML page. No text becomes markup by itself.
#pragma once

#include <pugixml.hpp>
#include <set>
#include <string>

namespace sidestep::check {

/// Appends an element with text of any origin. `style` is its class.
pugi::xml_node add_text(pugi::xml_node parent, const char* tag, const std::string& text,
                        const char* style = nullptr);

/// Appends a requirement of spec/, whose Markdown has only lists, tables, emphasis and code. With
/// `cited`, each id of a requirement becomes a link within the page, and is added there.
void add_markdown(pugi::xml_node parent, const std::string& markdown,
                  std::set<std::string>* cited = nullptr);

}  // namespace sidestep::check
