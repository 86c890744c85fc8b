// The one way into the private members of the public classes, for checks that inspect their state.
// Not part of the public interface.
#pragma once

namespace sidestep::detail {

struct Access {
  /// The state behind a strict::Strategy or a strict::Send. It is not locked.
  static auto& state_of(const auto& object) { return *object.state_; }
};

}  // namespace sidestep::detail
