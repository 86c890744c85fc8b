// Classic and Modern against the model, as a state machine of RapidCheck. After each call, both
// have the same result and the same state. commands.h has the operations.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>
#include <rapidcheck/state.h>

#include "proptests/model/call.h"
#include "proptests/rapid_random.h"

namespace sidestep::proptests {
namespace {

template <class Rule>
struct MakeCall : rc::state::Command<ModelProducer, Classes<Rule>> {
  explicit MakeCall(ModelProducer model) : call(random, model) {}

  void checkPreconditions(const ModelProducer& model) const override {
    RC_PRE(call.is_allowed(model));
  }
  void apply(ModelProducer& model) const override { call.apply(model); }
  void run(const ModelProducer& before, Classes<Rule>& classes) const override {
    ModelProducer model = before;
    call.compare(model, classes);
  }
  void show(std::ostream& out) const override { out << call; }

  RapidRandom random;
  commands::Call call;
};

template <class Rule>
void check_random_calls() {
  const std::int32_t first_number = RapidRandom().int32_edge();
  Classes<Rule> classes(first_number);
  rc::state::check(ModelProducer(classes.kBehaviour, first_number), classes,
                   rc::state::gen::execOneOfWithArgs<MakeCall<Rule>>());
}

RC_GTEST_PROP(Model, AgreesWithClassic, ()) { check_random_calls<Classic>(); }
RC_GTEST_PROP(Model, AgreesWithModern, ()) { check_random_calls<Modern>(); }

}  // namespace
}  // namespace sidestep::proptests
