// The public classes of all three rules give the right result for any calls, while routes change.
// A bad argument throws an error that names it, and changes nothing. Planted faults 1 to 3 are
// ClassFault::keeps_old_route in each rule, and 4 to 6 are ClassFault::acts_before_it_throws.
#include "fuzz/harness.h"
#include "proptests/classes/calls.h"
#include "proptests/generators/fuzz_input.h"

using namespace sidestep;
using namespace sidestep::fuzz;

namespace {

constexpr int kClassic = 0, kStrict = 2, kRules = 3;  // 1 is `modern`

proptests::ClassFault fault_in(int rule) {
  if (planted == 0 || (planted - 1) % kRules != rule) return proptests::ClassFault::none;
  return planted <= kRules ? proptests::ClassFault::keeps_old_route
                           : proptests::ClassFault::acts_before_it_throws;
}

}  // namespace

/// The first four bytes choose the rule and the start. Each further four are one call, or for
/// `strict` one step of a story.
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader bytes(data, size);
  const InputRecord start = bytes.next();
  const int rule = start.kind % kRules;
  proptests::ByteRandom random(start);
  proptests::Narrator narrator(story_out);
  if (rule == kStrict) {
    const proptests::Story story = proptests::story_of(bytes);
    compare_strict_with_executor(story, fuzzed_limits(story), random, narrator, fault_in(rule));
    return 0;
  }
  const auto has_next_call = [&] {
    if (bytes.ended()) return false;
    random.read(bytes.next());
    return true;
  };
  if (rule == kClassic)
    compare_classic_with_model(random, has_next_call, narrator, fault_in(rule));
  else
    compare_modern_with_model(random, has_next_call, narrator, fault_in(rule));
  return 0;
}
