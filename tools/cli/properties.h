// The properties of strict, as the numbered list in docs/properties.md describes them.
#pragma once

#include <regex>

#include "cli/built_in.h"

namespace sidestep::cli {

struct Property {
  std::string number;
  std::string name;
  std::string text;  ///< the whole item of the list, in Markdown
};

/// Each item of the list names its properties in parentheses.
inline std::vector<Property> documented_properties() {
  const std::string page = built_in_properties_page().front().text;
  const std::regex item(R"(\n((\d+)\. \*\*.*(\n .*)*))"), name(R"(\(\[?`(\w+)`)");
  std::vector<Property> all;
  for (std::sregex_iterator i(page.begin(), page.end(), item), end; i != end; ++i)
    for (std::sregex_iterator n((*i)[1].first, (*i)[1].second, name); n != end; ++n)
      all.push_back({i->str(2), n->str(1), i->str(1)});
  return all;
}

}  // namespace sidestep::cli
