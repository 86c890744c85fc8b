// Simulates time and a network inside the test. Nothing really waits, all events have a fixed
// order, and every step can be made to fail.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "sidestep/dns/answer.h"
#include "tools/test_cluster/environment.h"

namespace sidestep::client {
class Network;
}

namespace sidestep::test {

using core::Millis;
using protocol::Address;

/// A step on the client's side.
enum class IoStep { resolve, connect, read, write };

/// What goes wrong with a step.
struct IoFault {
  enum class Kind {
    none,
    failed,   ///< the name is unknown, the server refuses, or the connection is closed
    half,     ///< read, write: only half of the bytes get through, then the connection is closed
    garbage,  ///< read: the bytes are replaced by others
    /// resolve: fails after 10 s. connect, read: never ends. write: the connection is dead from
    /// then on, as if a NAT had forgotten it.
    silence,
    late,  ///< the step takes `delay` ms longer
  };
  Kind kind = Kind::none;
  Millis delay = 0;
};

class SimEnvironment final : public test_cluster::Environment {
 public:
  SimEnvironment();
  ~SimEnvironment() override;

  /// The network for a producer, which must be destroyed before this object.
  std::shared_ptr<client::Network> network();

  Millis now() const override { return now_; }
  void after(Millis delay, std::function<void()> work) override {
    at(now_ + delay, std::move(work));
  }
  void at(Millis moment, std::function<void()> work);
  std::unique_ptr<test_cluster::Listener> listen(const Address& at,
                                                 test_cluster::Accepted accepted) override;
  /// Connects one server to another, without latency or faults. Returns null if nobody listens.
  std::unique_ptr<test_cluster::Socket> connect_locally(const Address& to);
  /// Passes the connections to `from` on to `to`, like a port mapping, while the result exists.
  std::unique_ptr<test_cluster::Listener> forward(const Address& from, const Address& to);

  /// Runs all events up to `moment`, in order. Then the clock shows `moment`.
  void run_until(Millis moment);
  void run_for(Millis span) { run_until(now_ + span); }
  /// Runs events until `done` returns true, at most up to `moment`. Returns the last result of
  /// `done`.
  bool run_until(Millis moment, const std::function<bool()>& done);
  /// Moves the clock, and runs nothing meanwhile, as in a suspended process.
  void pause(Millis span) { now_ += span; }

  /// Called before each step of a client, with the step's kind, its number from 0 on, and the peer.
  using FaultInjector = std::function<IoFault(IoStep, std::size_t, const Address&)>;
  void inject(FaultInjector faults) { faults_ = std::move(faults); }
  std::size_t steps() const { return steps_; }
  /// `on_write` gets all bytes that a client writes, even if they never arrive.
  void capture(std::function<void(std::string_view)> on_write) { on_write_ = std::move(on_write); }
  /// The clients' streams that are not closed.
  std::size_t open_streams() const { return open_streams_; }
  /// From now on, the addresses of each lookup count as withdrawn once this returns true.
  void set_withdrawal(std::function<bool()> has_happened) { withdrawal_ = std::move(has_happened); }
  /// Lets a host name stand for several hosts. Any other name stands for itself.
  void set_host(const std::string& name, std::vector<std::string> hosts) {
    hosts_[name] = std::move(hosts);
  }
  /// The producers take their random numbers from here, instead of from a fixed sequence.
  void set_random(std::function<std::int32_t()> random) { random_ = std::move(random); }
  /// Bytes and connects take `latency` ms.
  void set_latency(Millis latency) { latency_ = latency; }
  /// A client's connection sends `rate` bytes per ms. Its writes end at once, and their bytes wait
  /// in the send queue. 0: no limit.
  void set_link_rate(Millis rate) { link_rate_ = rate; }

 private:
  class Network;
  class Timer;
  class Stream;
  class ServerSocket;
  struct Context;

  bool run_next(Millis until);
  void run_handlers();
  IoFault fault_of(IoStep step, const Address& peer);

  Millis now_ = 1000;
  std::uint64_t order_ = 0;
  std::map<std::pair<Millis, std::uint64_t>, std::function<void()>> due_;
  std::map<Address, std::shared_ptr<test_cluster::Accepted>> listeners_;
  std::uint16_t next_port_ = 40000;
  std::function<std::int32_t()> random_;
  Millis latency_ = 0, link_rate_ = 0;
  FaultInjector faults_;
  std::size_t steps_ = 0;
  std::function<void(std::string_view)> on_write_;
  std::size_t open_streams_ = 0;
  std::map<std::string, std::vector<std::string>> hosts_;
  std::function<bool()> withdrawal_;
  bool is_closing_ = false;
  std::unique_ptr<Context> context_;  ///< runs the producers' handlers between two events
};

}  // namespace sidestep::test
