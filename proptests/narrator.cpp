#include "proptests/narrator.h"

#include "spec/format/describe.h"

namespace sidestep::proptests {

void Narrator::tell(const core::Settings& settings) {
  if (out_ != nullptr && settings != core::Settings{})
    *out_ << spec::describe(settings) << std::endl;
}

void Narrator::tell(const core::Event& event) {
  if (const auto* clock = std::get_if<core::SetClock>(&event))
    now_ = clock->now;
  else if (out_ != nullptr)
    say(spec::describe(event));
}

void Narrator::tell(const core::Outcome& outcome) {
  const bool says_more = !std::holds_alternative<core::Done>(outcome) &&
                         !std::holds_alternative<core::Published>(outcome);
  if (out_ != nullptr && says_more) *out_ << "    " << spec::describe(outcome) << std::endl;
}

}  // namespace sidestep::proptests
