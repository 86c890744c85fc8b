#include "release_flags.h"

#include <algorithm>

#include "sidestep/testing/java_release.h"

namespace sidestep::testing::vectors {
namespace {

struct Skip {
  const char* flag;
  const char* first_release;
  const char* last_release;
};

/// tests/external/jars/vectors.py confirms on the jars that no row is missing or needless.
constexpr Skip kSkips[]{
    {"CounterOverflow", "4.8.0", "5.1.3"},
    {"GoAwayRetried", "5.1.4", "5.3.0"},
    {"HotQueueInRetries", "4.8.0", "5.1.3"},
    {"IncompleteRoute", "4.6.0", "4.9.2"},
    {"JavaFails", "4.0.0", "5.1.4"},
    {"LaterSystemTopic", "4.0.0", "4.9.3"},
    {"LimitPerRequest", "5.1.4", "5.3.2"},
    {"ListKept", "4.0.0", "4.9.7"},
    {"ListKept", "5.0.0", "5.1.3"},
    {"ListOverwritten", "4.9.8", "4.9.8"},
    {"NegativeQueueId", "4.8.0", "4.9.3"},
    {"NegativeRandom", "5.0.0", "5.1.3"},
    {"ProbesAdvanceCounter", "4.0.0", "4.7.1"},
    {"RareKey", "4.0.0", "4.7.1"},
    {"RetryAvoidsLastBroker", "4.0.0", "5.1.0"},
    {"RetryIgnoresLastBroker", "4.0.0", "4.7.1"},
    {"RetryIgnoresLastBroker", "5.1.1", "5.1.3"},
    {"RetrySeeksLastBroker", "4.8.0", "5.1.3"},
    {"RocksDbTopic", "4.0.0", "5.3.3"},
    {"SharedTimeout", "4.0.0", "4.2.0"},
    {"Shuffle", "4.9.4", "5.1.3"},
    {"StaticTopic", "4.0.0", "4.9.8"},
    {"StuckAtOverflow", "4.8.0", "4.8.0"},
    {"SystemBusyRetried", "5.1.4", "5.2.0"},
    {"SystemTopic", "4.0.0", "4.7.0"},
    {"TemplateTopic", "4.3.0", "4.3.0"},
    {"TemplateTopic", "4.7.1", "5.5.1"},
    {"TimeoutPerAttempt", "4.3.0", "5.1.3"},
    {"TopicLength", "4.0.0", "4.6.0"},
    {"UnreachableIsAvailable", "5.1.4", "5.1.4"},
    {"UnwritableNotPicked", "4.9.8", "4.9.8"},
};

/// The place of a release in the order of the versions.
std::ptrdiff_t rank_of(const std::string& release) {
  const std::vector<JavaRelease> releases = java_releases();
  return std::ranges::find(releases, java_release(release).name, &JavaRelease::name) -
         releases.begin();
}

}  // namespace

Names flags_skipped_by(const std::string& release) {
  const std::ptrdiff_t rank = rank_of(release);
  Names flags;
  for (const Skip& skip : kSkips)
    if (rank_of(skip.first_release) <= rank && rank <= rank_of(skip.last_release))
      flags.insert(skip.flag);
  return flags;
}

}  // namespace sidestep::testing::vectors
