// Looks host names up. Asio's resolver takes one name at a time, so a lookup that hangs would block
// all others [PR-12]. Here each name has a thread.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "sidestep/client/sender/network.h"

namespace sidestep::client {

/// Asks the system, and blocks meanwhile. Throws std::runtime_error if the host has no address.
std::vector<std::string> look_up_host(const std::string& host);

/// Use it on its executor. The destructor waits for the lookups in progress, so that no thread runs
/// the code of a library that has been unloaded.
class Resolver {
 public:
  using LookUp = std::function<std::vector<std::string>(const std::string& host)>;

  explicit Resolver(asio::any_io_executor executor, LookUp look_up = look_up_host)
      : executor_(std::move(executor)), look_up_(std::move(look_up)) {}

  /// See Network::resolve(). Concurrent calls for one host share a lookup.
  awaitable<std::vector<std::string>> resolve(std::string host);

 private:
  class Lookup;

  const asio::any_io_executor executor_;
  const LookUp look_up_;
  std::map<std::string, std::shared_ptr<Lookup>> lookups_;  ///< by host; only those in progress
};

}  // namespace sidestep::client
