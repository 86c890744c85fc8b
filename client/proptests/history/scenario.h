// A scenario for the producer: its settings, and a list of calls and faults.
//
// The cluster has two name servers and three brokers. The brokers a and b suffer faults, and c
// never does. Each default value is the simplest one, and a failure shrinks towards it.
#pragma once

#include <boost/describe/class.hpp>
#include <boost/describe/enum.hpp>
#include <cstddef>
#include <optional>
#include <ostream>
#include <variant>
#include <vector>

#include "sidestep/client/settings.h"
#include "sidestep/support/random.h"

namespace sidestep::proptests::history {

using core::Millis;

// ---- Calls ----

/// Named after its brokers.
BOOST_DEFINE_ENUM_CLASS(Topic, ab, abc, c, unknown)
BOOST_DEFINE_ENUM_CLASS(Mode, async, blocking, oneway, batch)
/// The two keys are on different brokers, except in the topic `c`.
BOOST_DEFINE_ENUM_CLASS(Target, any, key_0, key_3, named_queue, selector)
/// Brokers refuse an `illegal` message, and the producer an `empty` one or a `reserved_property`.
BOOST_DEFINE_ENUM_CLASS(Content, plain, tagged, timed, large, illegal, empty, reserved_property)

/// One or more equal calls of a send function.
struct Send {
  Topic topic = Topic::ab;
  Mode mode = Mode::async;
  Target target = Target::any;
  Content content = Content::plain;
  int count = 1;
  Millis gap = 0;              ///< between two calls
  Millis timeout = 0;          ///< 0: the producer's default
  bool timeouts_vary = false;  ///< with `timeout`: each call gets from 40 to 100 % of it
  Millis cancel_after = 0;     ///< 0: never
  bool operator==(const Send&) const = default;
};
BOOST_DESCRIBE_STRUCT(Send, (),
                      (topic, mode, target, content, count, gap, timeout, timeouts_vary,
                       cancel_after))

struct Cancel {
  std::size_t sends_back = 0;  ///< 0: the latest send
};
BOOST_DESCRIBE_STRUCT(Cancel, (), (sends_back))

struct Flush {};
BOOST_DESCRIBE_STRUCT(Flush, (), ())

struct GetQueues {};
BOOST_DESCRIBE_STRUCT(GetQueues, (), ())

struct SetCredentials {};
BOOST_DESCRIBE_STRUCT(SetCredentials, (), ())

struct Shutdown {
  Millis limit = 0;
};
BOOST_DESCRIBE_STRUCT(Shutdown, (), (limit))

// ---- Faults ----

/// The state of a server. An `unreachable` one gets no packets, a `responding` one gives each send
/// the same Response, a `flaky` one reacts to each send at random, and a `corrupt` one changes a
/// byte of each response.
BOOST_DEFINE_ENUM_CLASS(Fault, none, stopped, frozen, unreachable, slow, slow_connects, busy,
                        responding, no_permission, going_away, flaky, corrupt)
/// [PR-74] The responses of the table, apart from code 0. responses.cpp has their codes and
/// remarks.
BOOST_DEFINE_ENUM_CLASS(Response, other_system_error, flush_disk_timeout, slave_not_available,
                        flush_slave_timeout, synchronized_as_busy, synchronized_as_error,
                        access_denied, prompt_busy, late_busy, prompt_lack_of_replicas,
                        late_lack_of_replicas, no_mapped_file, unable_to_service,
                        proxy_cannot_connect, timer_flow_control, size_exceeded, illegal_queue_id,
                        timer_disabled, too_many_light_queues, unknown_topic, unknown_type,
                        other_code)
BOOST_DEFINE_ENUM_CLASS(Servers, a_and_b, a, b, name_servers, first_name_server)

/// Replaces the previous fault of these servers.
struct SetFault {
  Servers servers = Servers::a_and_b;
  Fault fault = Fault::none;
  Millis lasts = 0;           ///< 0: until it is replaced
  bool leaves_route = false;  ///< for `a` or `b`: the routes lack the broker meanwhile
  Response response = Response::other_system_error;  ///< for `responding`
};
BOOST_DESCRIBE_STRUCT(SetFault, (), (servers, fault, lasts, leaves_route, response))

/// With `a_drained`, the broker leaves the routes and refuses messages. With `a_failed_over`, it
/// has a master at another address, which has no faults.
BOOST_DEFINE_ENUM_CLASS(Route, initial, without_a, without_b, a_drained, no_queues, more_queues,
                        a_failed_over)

struct SetRoute {
  Route route = Route::initial;
  bool first_name_server_is_stale = false;  ///< it keeps its previous routes
};
BOOST_DESCRIBE_STRUCT(SetRoute, (), (route, first_name_server_is_stale))

// ---- Scenarios ----

struct Step {
  std::variant<Send, Cancel, Flush, GetQueues, SetCredentials, Shutdown, SetFault, SetRoute> action;
  /// The time that passes afterwards. Without it, the producer does not run before the next step.
  std::optional<Millis> wait{};
};

struct Setup {
  Millis linger = 0;
  std::size_t window = client::Settings().window;
  std::size_t max_pending = client::Settings().max_pending;
  std::size_t batch_size = client::Settings().batch_size;
  int retries = client::Settings().retries;
  bool retry_not_ok = false;

  Millis latency = 1;           ///< of the network, one way
  bool is_cold = false;         ///< the producer has no routes or connections at the first step
  bool has_proxy = false;       ///< which uses the second name server
  Send background{.count = 0};  ///< starts in each second of a wait
};
BOOST_DESCRIBE_STRUCT(Setup, (),
                      (linger, window, max_pending, batch_size, retries, retry_not_ok, latency,
                       is_cold, has_proxy, background))

struct Scenario {
  Setup setup;
  std::vector<Step> steps;
};

/// Lower random numbers give simpler values.
Response random_response(support::Random& random);
Setup random_setup(support::Random& random);
Step random_step(support::Random& random);

/// These print only the members that differ from their defaults, and a line for each step.
std::ostream& operator<<(std::ostream& out, const Send& send);
std::ostream& operator<<(std::ostream& out, const Scenario& scenario);

}  // namespace sidestep::proptests::history
