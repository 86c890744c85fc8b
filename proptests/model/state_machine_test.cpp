// Classic and Modern against the model, as a state machine of RapidCheck. After each call, both
// have the same result and the same state.
#include <gtest/gtest.h>  // before RapidCheck, which refers to it
#include <rapidcheck/gtest.h>
#include <rapidcheck/state.h>

#include "proptests/model/classes.h"
#include "proptests/rapid_random.h"

namespace sidestep::proptests {
namespace {

template <class Rule>
struct MakeCall : rc::state::Command<ModelProducer, Classes<Rule>> {
  explicit MakeCall(const ModelProducer& model) {
    RapidRandom random;
    call = random_call(random, model);
  }

  void checkPreconditions(const ModelProducer& model) const override { RC_PRE(model.allows(call)); }
  void apply(ModelProducer& model) const override { model.apply(call); }
  void run(const ModelProducer& before, Classes<Rule>& classes) const override {
    ModelProducer model = before;
    expect_equal(classes.apply(call), model.apply(call), "the result");
    classes.expect_state_of(model);
  }
  void show(std::ostream& out) const override { out << describe(call); }

  Call call;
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
