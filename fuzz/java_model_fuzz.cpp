// Classic and Modern against their model: after each call, both have the same result and the same
// state. The first four bytes choose the start, and each further four are one call.
#include "fuzz/support/harness.h"
#include "fuzz/support/states.h"
#include "proptests/model/call.h"
#include "sidestep/support/byte_random.h"

using namespace sidestep;
using namespace sidestep::fuzz;
using namespace sidestep::proptests;

namespace {

/// Shows the fuzzer in which state a queue is selected.
void reach_selection(const ModelProducer& model, bool is_retry) {
  const model::Topic& topic = model.topic();
  const auto available = std::ranges::count_if(topic.queues, [&](const model::Queue& queue) {
    return model.strategy.is_available(queue.broker);
  });
  reach("selection", model.is_modern(), model.strategy.send_latency_fault_enable, is_retry,
        shape_of(topic.route), available == 0, available == std::ssize(topic.queues),
        topic.queues == topic.route);
}

template <class Rule>
void compare(support::ByteRandom random, InputReader bytes) {
  const std::int32_t first_number = random.int32_edge();
  Classes<Rule> classes(first_number);
  ModelProducer model(classes.kBehaviour, first_number);
  model.strategy.on_select = [&](const std::string& last, bool /*reset*/) {
    reach_selection(model, !last.empty());
  };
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
