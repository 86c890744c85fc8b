#include "producer/routes/brokers.h"

#include <algorithm>

namespace sidestep::producer {

namespace {

std::optional<std::string> master_address(const BrokerData& broker) {
  constexpr std::int64_t kMasterId = 0;
  if (!broker.broker_addrs || !broker.broker_addrs->contains(kMasterId)) return std::nullopt;
  return broker.broker_addrs->at(kMasterId);
}

}  // namespace

std::string describe_broker(const std::string& name, const std::optional<Address>& address) {
  return "broker " + name + (address ? " at " + text(*address) : "");
}

bool Brokers::update(const std::string& topic, const RouteData& route) {
  bool has_moved = false;
  for (auto& [name, broker] : brokers_) broker.topics.erase(topic);
  if (route.broker_datas) {
    for (const BrokerData& data : *route.broker_datas) {
      if (!data.broker_name) continue;
      Broker& broker = brokers_[*data.broker_name];
      broker.topics.insert(topic);
      const auto address = master_address(data);
      const std::optional<Address> before = broker.master;
      broker.set_master(address ? std::optional(mapped(*address)) : std::nullopt);
      has_moved = has_moved || broker.master != before;
    }
  }
  std::erase_if(brokers_, [](const auto& entry) { return entry.second.topics.empty(); });
  return has_moved;
}

Brokers Brokers::of_route(const RouteData& route) const {
  Brokers listed(address_map_);
  listed.update("", route);
  return listed;
}

std::string Brokers::mapped(const std::string& address) const {
  if (const auto exact = address_map_.find(address); exact != address_map_.end())
    return exact->second;
  const std::size_t colon = std::min(address.rfind(':'), address.size());
  const auto host = address_map_.find(address.substr(0, colon));
  return host == address_map_.end() ? address : host->second + address.substr(colon);
}

void Brokers::Broker::set_master(const std::optional<std::string>& address) {
  master.reset();
  address_error.clear();
  if (!address) return;
  try {
    master = parse_address(*address);
  } catch (const AddressError& error) {
    address_error =
        "the route has an invalid master address, '" + error.part + "': " + error.message;
  }
}

std::string Brokers::address_error(const std::string& broker) const {
  const auto found = brokers_.find(broker);
  return found == brokers_.end() || found->second.address_error.empty()
             ? "no route has an address for the master"
             : found->second.address_error;
}

std::optional<Address> Brokers::master(const std::string& broker) const {
  const auto found = brokers_.find(broker);
  return found == brokers_.end() ? std::nullopt : found->second.master;
}

std::set<std::string> Brokers::names() const {
  std::set<std::string> all;
  for (const auto& [name, broker] : brokers_) all.insert(name);
  return all;
}

std::set<Address> Brokers::masters() const {
  std::set<Address> addresses;
  for (const auto& [name, broker] : brokers_) {
    if (broker.master) addresses.insert(*broker.master);
  }
  return addresses;
}

}  // namespace sidestep::producer
