// Random cases for `sidestep conform`, with many unusual values. Each case depends only on the seed
// and its number.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "core/executor.h"
#include "spec/format/json_form.h"
#include "support/random.h"

namespace sidestep::proptests {

struct GenerateOptions {
  /// executes the events, so that later events suit earlier outcomes
  const core::Rule* rule = nullptr;
  std::set<std::string, std::less<>> events;  ///< words of the events that may occur
  std::size_t length = 30;                    ///< events per case
};

/// Case `k` of `seed`. No event is ill-formed (bad_event) for the rule.
spec::Case generate(const GenerateOptions& options, std::uint64_t seed, std::uint64_t k);

/// Like generate(), but a story of the property tests, with up to ten times as many events. One
/// story in ten may have 60 times as many.
spec::Case generate_story(const GenerateOptions& options, std::uint64_t seed, std::uint64_t k);
/// Whether the options allow each kind of event that a story has.
bool allows_stories(const GenerateOptions& options);

/// The case without what only the core needs to understand, such as ill-formed events.
spec::Case for_adapters(spec::Case c, const core::Rule& rule);

core::Settings random_settings(support::Random& random, const core::Rule& rule);

/// The brokers and topics of one case.
struct NamePool {
  std::vector<std::string> brokers;  ///< 1 to 5; in `strict` sometimes 10 to 16
  std::vector<std::string> topics;
  bool static_topics = false;  ///< the rule knows queue mappings
  bool strict = false;
};

/// Route data of brokers with a master and `queues` queues each.
core::RouteData route_of(const std::vector<std::string>& brokers, std::int32_t queues);
/// Route data for some of the brokers: mostly valid, often unusual. Most have at most 12 queues,
/// and a few of `strict` have 32 to 500.
core::RouteData random_route(support::Random& random, const NamePool& names);
/// The same route, unchanged, in another order, or with another number.
core::RouteData changed_route(support::Random& random, core::RouteData route);
/// `strict`: the same as changed_route(), or a route without one of the brokers.
core::RouteData next_route(support::Random& random, core::RouteData route);
/// An order configuration, valid or not.
std::string random_order_conf(support::Random& random, const NamePool& names);
/// Topics for each rule of validation except the length, and valid topics.
const std::vector<std::string>& notable_topics();
/// A message to validate, mostly with an unusual part.
core::Validate random_message(support::Random& random);

}  // namespace sidestep::proptests
