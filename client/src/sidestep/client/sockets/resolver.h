// Looks host names up. Asio's resolver takes one name at a time, so a lookup that hangs would block
// all others [PR-12]. Here each name has a thread.
#pragma once

#include <functional>
#include <list>
#include <optional>
#include <string>
#include <thread>

#include "sidestep/client/sender/network.h"
#include "sidestep/dns/host_cache.h"

namespace sidestep::client {

/// Use it on its executor. The destructor waits for the lookups in progress, so that no thread runs
/// the code of a library that has been unloaded.
class Resolver {
 public:
  using LookUp = std::function<dns::Answer(const std::string& host)>;

  explicit Resolver(asio::any_io_executor executor, LookUp look_up = dns::look_up);
  Resolver(Resolver&&) = delete;

  /// See Network::resolve(). Concurrent calls for one host share a lookup.
  awaitable<dns::Addresses> resolve(std::string host, std::optional<Time> deadline);

 private:
  struct Worker {
    ~Worker();

    dns::PendingAnswer answer;
    std::thread thread;
  };

  dns::PendingAnswer start(const std::string& host);

  const asio::any_io_executor executor_;
  const LookUp look_up_;
  std::list<Worker> workers_;  ///< only start() uses it
  dns::HostCache hosts_;       ///< its thread calls start(), so it must end first
};

}  // namespace sidestep::client
