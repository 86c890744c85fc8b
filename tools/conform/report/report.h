// The reports of `sidestep conform`: text and JUnit XML.
#pragma once

#include <string>

#include "conform/runner.h"

namespace sidestep::conform {

/// The broken properties, a table of the vectors' results, their failures by requirement, the
/// errors of the adapter, and the differences in the corpus and in random cases.
std::string report_text(const Report& report);

/// Has a suite for each group of vectors. Throws FormError if the file can't be written.
void write_junit(const Report& report, const std::string& file);

}  // namespace sidestep::conform
