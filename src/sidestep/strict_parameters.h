// The parameters of a send of <sidestep/strict.h>. Spec: spec/strict/send.md,
// spec/strict/caller.md.
#pragma once

#include <optional>
#include <string>

#include "send_types.h"

namespace sidestep::strict {

/// The timeouts, retries and mode of one send of `strict`.
struct SendParameters {
  /// [ST-18] For the whole send. 1 ms to 100 years, or 0 if the time is already up.
  SaturatedDuration timeout = std::chrono::seconds(3);
  /// [ST-19] The maximum number of retries, 0 or more. Only attempts that may have reached a broker
  /// count, so a failed connect costs no retry.
  std::int32_t retries = 2;
  /// Set to true if your transport waits for one attempt and abandons it at the deadline, or to
  /// false if an event loop runs many sends and calls timer() at each deadline. In an event loop,
  /// an attempt stays open while the send makes the next one [ST-23].
  bool blocking = true;
  /// [ST-20] The longest time from an attempt's start to its deadline. 0 means no limit, or
  /// without `blocking`, timeout / (1 + retries).
  SaturatedDuration attempt_timeout{};
  std::optional<MessageQueue> queue{};  ///< [ST-24] send only to this queue
  bool oneway = false;                  ///< the send ends when you report `written`
  bool retry_not_ok = false;            ///< [ST-27] retry after a store status other than OK
  /// Set if you query a name server on Step::query. The topic then needs no initial route.
  bool queries_routes = false;
  /// [ST-37] Wait for busy brokers: the codes 2 (system busy), 14 (service not available) and 215
  /// (flow control) cost no retry, and the send backs off until its timeout.
  bool retry_until_timeout = false;
  /// [ST-57] Send only to the queue of this sharding key; see position_of_key(). `queue` must not
  /// be set, too.
  std::optional<std::string> key{};
  /// [ST-56] The send keeps asking for a fresh route while an attempt is overdue. [ST-55] With
  /// `retry_until_timeout` and `queries_routes`, it also waits while the topic has no queue. It
  /// then repeats Step::query at once, so pause between your queries.
  bool follows_route = false;
  /// [ST-54] Lengthens the waits after a failure at random, so that sends which were refused
  /// together do not return together. It needs `retry_until_timeout`.
  bool jitter = false;
};

}  // namespace sidestep::strict
