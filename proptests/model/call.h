// A random command with its caller: one step of the state machine, or of the fuzzer `java_model`.
#pragma once

#include <variant>

#include "proptests/model/commands.h"

namespace sidestep::proptests::commands {

using Command = std::variant<Wait, SetRoute, SetCounter, SetSwitch, SetTables, Update, Remove, Pick,
                             Select, SelectInTurn, StartSend, Report, Timer, BadArgument>;

template <class One>
Command generate(Random& random, const ModelProducer& model) {
  if constexpr (std::is_empty_v<One>)
    return One{};
  else
    return One(random, model);
}

template <class... Some>
Command one_of(Random& random, const ModelProducer& model) {
  using Generator = Command (*)(Random&, const ModelProducer&);
  return random.of<Generator>({generate<Some>...})(random, model);
}

inline Command random_command(Random& random, const ModelProducer& model) {
  if (!model.has_queues(model.caller) && random.percent(80)) return SetRoute(random, model);
  if (random.percent(40))
    return model.is_sending(model.caller) ? generate<Report>(random, model)
                                          : StartSend(random, model);
  if (random.percent(65)) return one_of<Wait, Update, Select>(random, model);
  return one_of<SetRoute, SetCounter, SetSwitch, SetTables, Remove, Pick, SelectInTurn, Timer,
                BadArgument>(random, model);
}

class Call {
 public:
  /// A call that the model allows. It changes only the model's caller.
  Call(Random& random, ModelProducer& model)
      : caller_{.thread = random.percent(50) ? 0 : random.below(kThreads),
                .topic = random.percent(50) ? 0 : random.below(kTopics),
                .number = random.int32_edge()} {
    model.set_caller(caller_);
    do command_ = random_command(random, model);
    while (!is_allowed(model));
  }

  bool is_allowed(const ModelProducer& model) const {
    const auto check = [&](const auto& command) {
      if constexpr (requires { command.is_allowed(model, caller_); })
        return command.is_allowed(model, caller_);
      return true;
    };
    return std::visit(check, command_);
  }

  void apply(ModelProducer& model) const {
    model.set_caller(caller_);
    std::visit([&](const auto& command) { command.apply(model); }, command_);
  }

  /// Makes the call on both. Throws Mismatch unless they have the same result and the same state.
  void compare(ModelProducer& model, auto& classes) const {
    model.set_caller(caller_);
    classes.caller = caller_;
    const auto run_both = [&](const auto& command) {
      if constexpr (std::is_void_v<decltype(command.apply(model))>) {
        command.run(classes);
        command.apply(model);
      } else {
        expect_equal(command.run(classes), command.apply(model), "the result");
      }
    };
    std::visit(run_both, command_);
    classes.expect_state_of(model);
  }

  friend std::ostream& operator<<(std::ostream& out, const Call& call) {
    return out << std::visit([](const auto& command) { return command.show(); }, call.command_)
               << " (thread " << call.caller_.thread << ", topic " << call.caller_.topic
               << ", random number " << call.caller_.number << ")";
  }

 private:
  Caller caller_;
  Command command_ = Pick{};
};

}  // namespace sidestep::proptests::commands
