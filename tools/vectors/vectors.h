// The contents of the files in spec/vectors. Format: spec/vectors/README.md.
#pragma once

#include <boost/json/object.hpp>
#include <string>

namespace sidestep::testing::vectors {

/// The header of each file has these.
inline constexpr const char* kVersion = "sidestep " PROJECT_VERSION;
inline constexpr const char* kLicense = "Apache-2.0";
inline constexpr const char* kFormat = "see spec/vectors/README.md in sidestep";

/// `rule_name` is "classic" or "modern".
boost::json::object selection_vectors(const std::string& rule_name);
boost::json::object send_vectors(const std::string& rule_name);
/// Returns the file of exact vectors with new cases for the states of a selection, with each
/// expectation replaced by the model's, and with the flag QueueOrder on each case that another
/// order of the queue list would fail.
boost::json::object exact_vectors(const std::string& rule_name, boost::json::object file);

}  // namespace sidestep::testing::vectors
