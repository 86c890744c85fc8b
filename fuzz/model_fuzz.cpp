// Classic and Modern against their model: after each call, both have the same result and the same
// state. The first four bytes choose the start, and each further four are one call.
#include "fuzz/support/harness.h"
#include "proptests/model/classes.h"
#include "support/byte_random.h"

using namespace sidestep;
using namespace sidestep::fuzz;
using namespace sidestep::proptests;

namespace {

enum Bug {
  keeps_old_route = 1,
  acts_before_it_throws,
  forgets_last_broker,
  counter_never_overflows,
  ignores_latency,
  threads_share_a_counter,
  one_retry_too_many,
};

/// The call as the classes get it.
Call with_injected_bug(Call call, const ModelProducer& model) {
  const Route& old_route = model.versions[model.current[call.topic]].route;
  if (injected == keeps_old_route && !old_route.empty()) call.route = old_route;
  if (injected == acts_before_it_throws && call.kind == Call::bad_argument)
    call.kind = Call::update;
  if (injected == forgets_last_broker) call.last.clear();
  if (injected == counter_never_overflows && call.number == INT32_MAX) --call.number;
  if (injected == ignores_latency && call.kind == Call::update) call.time = 0;
  if (injected == threads_share_a_counter && call.kind == Call::select) call.thread = 0;
  if (injected == one_retry_too_many && call.options.retries == 2) call.options.retries = 3;
  return call;
}

template <class Rule>
void compare(support::ByteRandom random, InputReader bytes) {
  const std::int32_t first_number = random.int32_edge();
  Classes<Rule> classes(first_number);
  ModelProducer model(classes.kBehaviour, first_number);
  if (scenario_out)
    *scenario_out << "the rule is " << (classes.kIsModern ? "Modern\n" : "Classic\n");
  while (!bytes.ended()) {
    random.read(bytes.next());
    const Call call = random_call(random, model);
    if (scenario_out) *scenario_out << describe(call) << std::endl;
    const std::string result = classes.apply(with_injected_bug(call, model));
    if (scenario_out && !result.empty()) *scenario_out << "    " << result << std::endl;
    expect_equal(result, model.apply(call), "the result");
    classes.expect_state_of(model);
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader bytes(data, size);
  const InputRecord start = bytes.next();
  (start.kind % 2 == 0 ? compare<Classic> : compare<Modern>)(support::ByteRandom(start), bytes);
  return 0;
}
