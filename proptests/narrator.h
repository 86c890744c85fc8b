// Tells a story in words while it happens. A line is out before its event runs, so the story of a
// crash ends with the event that crashed.
#pragma once

#include <ostream>

#include "core/executor.h"

namespace sidestep::proptests {

class Narrator {
 public:
  /// With null, the narrator says nothing and costs nothing.
  explicit Narrator(std::ostream* out) : out_(out) {}

  /// Says nothing about the default settings.
  void tell(const core::Settings& settings);
  /// An event of the clock only changes the time of the later lines.
  void tell(const core::Event& event);
  /// Says nothing if the outcome adds nothing to its event.
  void tell(const core::Outcome& outcome);

  /// One line with the time, for what is no event.
  void say(const auto&... parts) {
    if (out_ != nullptr) ((*out_ << now_ << " ms: ") << ... << parts) << std::endl;
  }

 private:
  std::ostream* out_;
  core::Millis now_ = 0;
};

}  // namespace sidestep::proptests
