// The parts that all HTML reports share. A report is one file without scripts.
#pragma once

#include <pugixml.hpp>
#include <string>
#include <vector>

#include "conform/report/diagram.h"

namespace sidestep::conform {

/// Appends an element with text of any origin. `style` is a class of the page's style sheet.
pugi::xml_node add_text(pugi::xml_node parent, const char* tag, const std::string& text,
                        const char* style = nullptr);

/// Draws the queues and brokers of each step.
void add_diagrams(pugi::xml_node parent, const std::vector<StepDiagram>& diagrams);

class Page {
 public:
  /// `title` is also the heading.
  explicit Page(const std::string& title);
  pugi::xml_node body() { return body_; }
  /// Throws std::runtime_error if the file can't be written.
  void save(const std::string& file) const;

 private:
  pugi::xml_document document_;
  pugi::xml_node body_;
};

}  // namespace sidestep::conform
