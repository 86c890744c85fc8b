// The addresses of the brokers, by name. The latest route that names a broker counts.
#pragma once

#include <set>

#include "producer/io/address.h"
#include "route_data.h"

namespace sidestep::producer {

/// "broker a at 10.0.0.1:10911", for errors and the log.
std::string describe_broker(const std::string& name, const std::optional<Address>& address);

class Brokers {
 public:
  /// `address_map`: see Settings::broker_addresses.
  explicit Brokers(std::map<std::string, std::string> address_map = {})
      : address_map_(std::move(address_map)) {}

  /// Takes the brokers' addresses from a topic's route. If the route names a broker without a
  /// master or with an invalid address, that broker has no address. A broker that no topic's route
  /// names any more is removed [PR-19]. Returns whether a master has got a new address.
  bool update(const std::string& topic, const RouteData& route);
  /// Whether some topic's route names this broker.
  bool has(const std::string& broker) const { return brokers_.contains(broker); }
  /// The address of a broker's master (broker id 0); nullopt if there is none.
  std::optional<Address> master(const std::string& broker) const;
  /// Explains for error messages why master() returns nullopt.
  std::string address_error(const std::string& broker) const;
  std::set<std::string> names() const;
  /// The addresses of all masters.
  std::set<Address> masters() const;
  /// The brokers of this route alone, with the same address map.
  Brokers of_route(const RouteData& route) const;

 private:
  struct Broker {
    /// Sets the master's address from a route; nullopt if the route has no master.
    void set_master(const std::optional<std::string>& address);

    std::optional<Address> master;
    std::string address_error;     ///< why the route's address is invalid, or empty
    std::set<std::string> topics;  ///< the topics whose routes name this broker
  };
  /// The address to connect to, for an address in a route. [PR-34]
  std::string mapped(const std::string& address) const;

  std::map<std::string, Broker> brokers_;
  std::map<std::string, std::string> address_map_;
};

}  // namespace sidestep::producer
