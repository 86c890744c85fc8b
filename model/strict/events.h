// The calls of <sidestep/strict.h> as values, so that tests can generate, shrink and print them.
// The model and the test driver both execute them. Times are in ms.
#pragma once

#include <variant>

#include "sidestep/core/common/outcomes.h"
#include "sidestep/strategy_types.h"

namespace sidestep::events {

using core::AttemptOutcome;
using core::Millis;
using core::RouteQueryFailure;
using core::SendOutcome;

struct Settings {
  Millis tolerance = 25;           ///< [ST-8] smaller differences between brokers are ignored
  std::int32_t random_number = 0;  ///< [ST-13] the only one that the rule gets
};

/// The clock starts at 0, and may go back.
struct SetClock {
  Millis now = 0;
};
struct SetRoute {
  std::string topic;
  QueueList list;
};
/// Does nothing if the topic has no route.
struct SetCursor {
  std::string topic;
  std::int32_t value = 0;
};
/// Removes a fault item. The theorems allow this at any time.
struct Forget {
  std::string broker;
};

// The events of a send. A slot has one send at a time.

struct Begin {
  std::int32_t slot = 0;
  std::string topic{};
  bool oneway = false;
  Millis timeout = 3000;
  std::int32_t retries = 2;
  bool retry_not_ok = false;
  Millis attempt_timeout = 0;  ///< SendParameters::attempt_timeout
  std::optional<MessageQueue> queue{};
  bool blocking = true;
  bool queries_routes = false;  ///< if not, a topic without a route first gets an empty one
  bool retry_until_timeout = false;
  std::optional<std::string> key{};
  bool follows_route = false;
  bool jitter = false;
};
struct Report {
  std::int32_t slot = 0;
  std::int32_t attempt = 0;  ///< 0: the last one that is open
  AttemptOutcome what = AttemptOutcome::response;
  std::int32_t code = 0;

  /// The call cancel(), which needs no open attempt.
  bool is_cancel() const { return what == AttemptOutcome::cancelled && attempt == 0; }
};
struct Timer {
  std::int32_t slot = 0;
};
/// A route query has ended. If it has brought a route, SetRoute comes first.
struct RouteQueried {
  std::int32_t slot = 0;
  std::optional<RouteQueryFailure> failure{};
};

using Event =
    std::variant<SetClock, SetRoute, SetCursor, Forget, Begin, Report, Timer, RouteQueried>;

// What a send does next. It needs a timer after `limit` [ST-26], and `refresh` asks for an early
// refresh of the route [ST-30].

/// The event belongs to no send, or its send does not wait for it.
struct NoAction {
  bool operator==(const NoAction&) const = default;
};
struct RouteQuery {
  bool from_template = false;
  Millis limit = 0;
  bool operator==(const RouteQuery&) const = default;
};
struct Attempt {
  MessageQueue queue;
  std::string broker;  ///< the queue's owner [QL-16]
  std::int32_t number = 1;
  Millis limit = 0;
  bool refresh = false;
  bool operator==(const Attempt&) const = default;
};
struct Waiting {
  Millis limit = 0;
  bool refresh = false;
  bool operator==(const Waiting&) const = default;
};
struct Finished {
  SendOutcome outcome = SendOutcome::stored;
  std::int32_t code = 0;
  std::int32_t attempts = 0;
  bool refresh = false;
  bool operator==(const Finished&) const = default;
};

using Action = std::variant<NoAction, RouteQuery, Attempt, Waiting, Finished>;

}  // namespace sidestep::events
