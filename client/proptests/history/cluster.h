// The servers of a scenario, and their faults.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "client/proptests/history/history.h"
#include "client/tests/unit/sim_environment.h"
#include "client/tests/unit/sim_proxy.h"
#include "tools/test_cluster/broker.h"
#include "tools/test_cluster/name_server.h"

namespace sidestep::proptests::history {

/// Brokers refuse a request that contains this.
inline constexpr const char* kIllegalBody = "illegal";

std::string name_of(Topic topic);

/// The id of the message of a send.
std::string id_of(std::size_t number);
/// The numbers of the sends whose ids are in these bytes.
std::vector<std::size_t> sends_in(std::string_view bytes);

class Cluster {
 public:
  /// Adds what the servers see to `history`.
  Cluster(test::SimEnvironment& environment, History& history);
  Cluster(Cluster&&) = delete;

  /// For Settings::name_servers.
  std::string name_servers() const;
  void apply(const SetFault& step);
  void apply(const SetRoute& step);
  /// Ends all faults, and restores the routes.
  void recover();
  ClusterState state() const;
  /// Sets SendRecord::copies.
  void record_copies() const;

 private:
  void set_fault(test_cluster::Server& server, const SetFault& step);
  Fault fault_at(const protocol::Address& address) const;
  test::IoFault network_fault(test::IoStep step, const protocol::Address& peer) const;
  test_cluster::Reaction react(const test_cluster::Server& server,
                               const protocol::Command& request);
  test_cluster::Reaction respond_with(Response response, const protocol::Command& request);
  void count_refusal_as_illegal(const protocol::Command& request);
  test_cluster::Reaction random_reaction(const protocol::Command& request);
  std::vector<std::pair<std::string, protocol::Address>> masters_of_ab() const;
  void publish_routes(test_cluster::NameServer& server) const;

  test::SimEnvironment& environment_;
  History& history_;
  test_cluster::NameServer first_names_{environment_, {"first", 9876}};
  test_cluster::NameServer second_names_{environment_, {"second", 9876}};
  test_cluster::Broker a_{environment_, "a", {"host-a", 10911}};
  test_cluster::Broker b_{environment_, "b", {"host-b", 10911}};
  test_cluster::Broker c_{environment_, "c", {"host-c", 10911}};
  test_cluster::Broker new_a_{environment_, "a", {"new-a", 10911}};
  test::SimProxy proxy_{environment_, {"proxy", 8080}, second_names_.address()};

  std::map<protocol::Address, SetFault> faults_;
  SetRoute routes_;
  ClusterState state_;
  Millis changed_at_ = 0;
  support::SeededRandom random_{/*seed=*/1, /*stream=*/0};
};

}  // namespace sidestep::proptests::history
