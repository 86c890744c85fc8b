// The tables of the Java releases.
#include <fstream>
#include <iterator>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "core/releases/validation_rows.h"
#include "core/rule.h"
#include "send_driver.h"

namespace sidestep::core::test {
namespace {

/// Expects the rows to be sorted by release, oldest first.
template <class Rows>
void expect_ordered(const Rows& table) {
  std::string before;
  for (const auto& row : table) {
    EXPECT_LT(before, std::string(row.name));
    before = row.name;
  }
}

TEST(SendRows, AreSortedOldestFirst) {
  expect_ordered(send_rows());
  expect_ordered(kValidationRows);
}

/// The releases that ./dev slow conversation runs.
std::vector<std::string> compared_releases() {
  std::ifstream script(SIDESTEP_PLAYED);
  const std::string head = "all=\"";
  for (std::string line; std::getline(script, line);) {
    if (!line.starts_with(head)) continue;
    std::istringstream words(line.substr(head.size(), line.size() - head.size() - 1));
    return {std::istream_iterator<std::string>(words), {}};
  }
  return {};
}

TEST(SendRows, AreConfirmedIfAReleaseWithThemIsCompared) {
  std::set<std::string> rows, confirmed;
  for (const std::string& release : compared_releases())
    rows.insert(std::string(find_rule(release)->send->name));
  for (const SendRow& row : send_rows())
    if (row.confirmed) confirmed.insert(std::string(row.name));
  EXPECT_GT(rows.size(), 5U);
  EXPECT_EQ(confirmed, rows);
}

}  // namespace
}  // namespace sidestep::core::test
