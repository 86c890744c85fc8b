// The producer against its model: both make the same send requests, and get the same
// results, while routes, owners and addresses change. The first four bytes choose the rule, the
// settings, a route and the number of name servers, and each further four are a round with a send.
#include "fuzz/support/harness.h"
#include "proptests/producer/comparison.h"
#include "sidestep/support/byte_random.h"

using namespace sidestep;
using namespace sidestep::fuzz;
using namespace sidestep::proptests;

namespace {

template <class Rule>
void compare(support::ByteRandom random, InputReader bytes) {
  constexpr bool kIsModern = std::same_as<Rule, Modern>;
  const Options options = random_options(random, kIsModern);
  const PublishedRoute route = random_route(random);
  const std::size_t name_servers = random_number_of_name_servers(random);
  trace(kIsModern ? "Modern: " : "Classic: ", options, "; ", route,
        "; name servers: ", name_servers);
  Comparison<Rule> comparison(options, route, name_servers);
  while (!bytes.ended()) {
    random.read(bytes.next());
    const Round round = random_round(random);
    trace(round);
    const auto [expected, actual] = comparison.play(round);
    if (actual != expected)
      fail("the producer differs from its model\n  model:    ", expected, "\n  producer: ", actual);
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader bytes(data, size);
  const InputRecord start = bytes.next();
  (start.kind % 2 == 0 ? compare<Classic> : compare<Modern>)(support::ByteRandom(start), bytes);
  return 0;
}
