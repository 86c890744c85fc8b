// Classic and Modern against their model: after each call, both have the same result and the same
// state. The first four bytes choose the start, and each further four are one call.
#include "fuzz/support/harness.h"
#include "proptests/model/call.h"
#include "sidestep/support/byte_random.h"

using namespace sidestep;
using namespace sidestep::fuzz;
using namespace sidestep::proptests;

namespace {

template <class Rule>
void compare(support::ByteRandom random, InputReader bytes) {
  const std::int32_t first_number = random.int32_edge();
  Classes<Rule> classes(first_number);
  ModelProducer model(classes.kBehaviour, first_number);
  trace("the rule is ", model.is_modern() ? "Modern" : "Classic");
  while (!bytes.ended()) {
    random.read(bytes.next());
    const commands::Call call(random, model);
    trace(call);
    call.compare(model, classes);
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader bytes(data, size);
  const InputRecord start = bytes.next();
  (start.kind % 2 == 0 ? compare<Classic> : compare<Modern>)(support::ByteRandom(start), bytes);
  return 0;
}
