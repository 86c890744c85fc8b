// What all parts of a producer share, and the places where the pipeline can extend or observe the
// sender.
#pragma once

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>
#include <exception>
#include <memory>
#include <string>
#include <utility>

#include "encoder.h"
#include "mailbox.h"
#include "route_choice.h"

namespace sidestep::client {

/// Sees what happens, and has no influence on it.
class Observer {
 public:
  virtual ~Observer() = default;
  /// An attempt at `broker` has ended. `reason` describes a failure, and is otherwise empty.
  virtual void on_attempt(const std::string& broker, const AttemptRecord& attempt,
                          const std::string& reason) = 0;
  virtual void on_route_change(const std::string& topic, const TopicRoute& route) = 0;
  virtual void on_route_failure(const std::string& topic, const SendError& error) = 0;
};

struct Context {
  Network& network;
  const Settings& settings;
  Observer& observer;
  Encoder encoder{settings};
  /// Returns the address to connect to for one that a route names.
  MapAddress map_address{};
  /// The object that has all parts of the producer. Each coroutine keeps it alive.
  std::weak_ptr<void> owner{};

  Time now() const { return network.now(); }

  /// Calls a function soon. Thread-safe.
  void post(auto function) const {
    asio::post(network.executor(),
               [kept = owner.lock(), function = std::move(function)]() mutable { function(); });
  }

  /// Starts a coroutine, perhaps inside this call, and passes its result, if it has one, to `done`.
  /// An exception leaves the executor's run().
  template <class Done = void (*)()>
  void start(auto task, Done done = [] {}) const {
    auto on_end = [kept = owner.lock(), done = std::move(done)](const std::exception_ptr& thrown,
                                                                auto&&... result) {
      if (thrown) std::rethrow_exception(thrown);
      done(std::move(result)...);
    };
    asio::co_spawn(network.executor(), std::move(task), std::move(on_end));
  }

  /// Calls start() soon. Thread-safe.
  void spawn(auto... arguments) const {
    post([this, ... held = std::move(arguments)]() mutable { start(std::move(held)...); });
  }
};

}  // namespace sidestep::client
