// The parts of a random scenario for the producer. The properties and the fuzzer `producer_model`
// share them.
#pragma once

#include <array>

#include "sidestep/support/random.h"
#include "tests/producer/scripted_servers.h"

namespace sidestep::proptests {

/// The settings that affect the requests. The times are in ms.
struct Options {
  core::Millis timeout = 0;
  core::Millis attempt_timeout = 0;  ///< 0: none
  std::int32_t retries = 0;
  bool retries_if_not_ok = false;
  bool isolates = false;
  std::int32_t random_number = 0;  ///< each counter starts and restarts there

  producer::ProducerSettings settings() const;
};

/// The producer has the first one, two or three of these name servers.
inline constexpr std::array kNameServers{"ns1", "ns2", "ns3"};

/// What each name server knows about the topic, apart from the addresses. None knows the template.
struct PublishedRoute {
  Route brokers;
  /// For a static topic: by scope, the owner of each queue, or "" if it has none. A broker owns
  /// queues of only one scope.
  std::map<std::string, std::vector<std::string>> scopes{};
};

/// Where the user wants a message to go. At most one member is set.
struct Destination {
  std::optional<MessageQueue> queue{};
  std::optional<std::string> key{};
};

/// One send, and what happens before it, in this order.
struct Round {
  std::optional<PublishedRoute> new_route;
  bool queues_move = false;  ///< in each scope, each queue goes to the owner of the next one
  std::string domain;        ///< now each master's host is its broker's name and this suffix
  /// For each of kNameServers, its reply to each query of this round.
  std::vector<producer::test::Reply> name_servers;
  core::Millis pause = 0;
  bool refreshes = false;
  Destination destination;
  /// To the send's requests in turn. Further requests get confirmations.
  std::deque<producer::test::Reply> replies;
};

std::ostream& operator<<(std::ostream& out, const Options& options);
std::ostream& operator<<(std::ostream& out, const PublishedRoute& route);
std::ostream& operator<<(std::ostream& out, const Destination& destination);
std::ostream& operator<<(std::ostream& out, const Round& round);

// The lowest choices of `random` give the simplest values.

Options random_options(support::Random& random, bool is_modern);
/// Up to four brokers, each with `least_queues` to 3 queues.
Route random_brokers(support::Random& random, std::int32_t least_queues);
PublishedRoute random_route(support::Random& random);
std::size_t random_number_of_name_servers(support::Random& random);
Destination random_destination(support::Random& random);
std::deque<producer::test::Reply> random_replies(support::Random& random);
Round random_round(support::Random& random);

}  // namespace sidestep::proptests
