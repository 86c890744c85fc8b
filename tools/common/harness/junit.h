// Writes results as JUnit XML, which CI services show.
#pragma once

#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sidestep::common {

/// The texts may have any bytes. A test with neither `skipped` nor `failure` has passed.
struct JUnitTest {
  std::string suite, name;
  std::optional<std::string> skipped{}, failure{};  ///< the reason, in one line
  std::string details{};                            ///< of the failure
  std::vector<std::pair<std::string, std::string>> properties{};
};

/// The suites are in the order of their first tests. Throws InvalidInput if the file cannot be
/// written.
void write_junit(const std::string& title, const std::vector<JUnitTest>& tests,
                 const std::string& file);

}  // namespace sidestep::common
