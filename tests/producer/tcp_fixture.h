// A transport over TCP, and a test broker on the loopback interface.
#pragma once

#include <gtest/gtest.h>

#include <thread>

#include "sidestep/producer/transport.h"
#include "tools/test_cluster/cluster.h"

namespace sidestep::producer {

using namespace std::chrono_literals;
using test_cluster::Cluster;
using test_cluster::Reaction;

inline constexpr Duration kAmple = 60s;  ///< for calls that end by themselves
inline constexpr Duration kShort = 50ms;

class Tcp : public testing::Test {
 protected:
  Tcp() {
    cluster_.with([this](Cluster& servers) { server_ = servers.broker(0).address(); });
  }

  void react(const Reaction& reaction) {
    cluster_.with([&](Cluster& servers) {
      servers.broker(0).react([reaction](const protocol::Command&) { return reaction; });
    });
  }

  /// Makes one call. Any response counts as `response`.
  AttemptOutcome call(Duration limit = kAmple, Transport::Reuse reuse = Transport::Reuse::yes) {
    ++request_.opaque;
    try {
      const auto response = transport_->call(server_, request_, transport_->now() + limit, reuse);
      EXPECT_EQ(response.opaque, request_.opaque);
      EXPECT_TRUE(response.response);
      return AttemptOutcome::response;
    } catch (const TransportError& error) {
      reason_ = error.what();
      return error.outcome;
    }
  }

  /// Whether the server comes to have this number of connections. It notices a close a bit later.
  bool has_connections(std::size_t expected) {
    for (const Time end = transport_->now() + 10s; transport_->now() < end;) {
      std::size_t found = 0;
      cluster_.with([&](Cluster& servers) { found = servers.broker(0).connections(); });
      if (found == expected) return true;
      std::this_thread::sleep_for(1ms);
    }
    return false;
  }

  Cluster cluster_{1};
  protocol::Address server_;
  std::string reason_;  ///< of the latest failed call
  protocol::Command request_{.code = to_int(protocol::RequestCode::heart_beat)};
  std::shared_ptr<Transport> transport_ = make_tcp_transport({.connect_timeout = kAmple});
};

}  // namespace sidestep::producer
