// Reports of the profile `delivery`: text, JUnit XML, HTML and Markdown.
#pragma once

#include <string>
#include <vector>

#include "../report/diagram.h"
#include "delivery.h"

namespace sidestep::check::delivery {

/// Shows a failing case step by step: what happens, and what the client does.
std::vector<StepDiagram> scenes_of(const Failure& failure);
/// The same in words, line by line.
std::vector<std::string> tell(const Failure& failure);

/// The requirements that do not hold, worst for users first, each with its shortest failing case.
std::string report_text(const DeliveryReport& report);

/// "DL-4 violated (sends fail). Required: no send fails while…"
std::string title_of(const Requirement& requirement);
/// Why the requirement matters, how often it fails, and the name of the shortest case.
std::vector<std::string> summary_of(const RequirementResult& result);
/// "holds in 12 cases", or why it was not judged.
std::string state_of(const DeliveryReport& report, const RequirementResult& result);
/// The adapter, and how many requirements are violated.
std::string first_line(const DeliveryReport& report);
/// Failures that belong to no requirement.
std::vector<std::string> incidents_of(const DeliveryReport& report);

/// All throw std::runtime_error if the file can't be written. JUnit has a suite for each requirement.
void write_junit(const DeliveryReport& report, const std::string& file);
void write_html(const DeliveryReport& report, const std::string& file);
/// A summary for a pull request.
void write_markdown(const DeliveryReport& report, const std::string& file);

}  // namespace sidestep::check::delivery
