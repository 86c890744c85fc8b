// The one way into the private members of the public classes, for checks that inspect their state
// or run them in virtual time. Not part of the public interface.
#pragma once

#include <utility>

namespace sidestep::detail {

struct Access {
  /// The state behind a strict::Strategy or a strict::Send. It is not locked.
  static auto& state_of(const auto& object) { return *object.state_; }

  /// Starts a send of a client::Producer, and does not wait even if it is a blocking one.
  static void submit(auto& producer, auto callback, auto call) {
    producer.submit(std::move(callback), std::move(call));
  }
};

}  // namespace sidestep::detail
