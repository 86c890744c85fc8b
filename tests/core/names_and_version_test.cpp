// The names of enumerators, and the version macros.
#include <gtest/gtest.h>

#include "sidestep/publish_info.h"
#include "sidestep/send_types.h"

namespace sidestep {
namespace {

TEST(Names, QueriesAndRouteErrorsCanBePrinted) {
  std::ostringstream out;
  out << Query::template_topic << " " << RouteQueryFailure::timed_out << " "
      << RouteError::too_many_queues;
  EXPECT_EQ(out.str(), "template_topic timed_out too_many_queues");
}

TEST(Version, TheMacroHasTheVersionOfTheBuild) {
  std::ostringstream out;
  out << SIDESTEP_VERSION / 10000 << "." << SIDESTEP_VERSION / 100 % 100 << "."
      << SIDESTEP_VERSION % 100;
  EXPECT_EQ(out.str(), PROJECT_VERSION);
}

}  // namespace
}  // namespace sidestep
