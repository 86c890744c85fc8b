// Connects to whichever address of a host accepts first [PR-4], in the way of RFC 8305.
#pragma once

#include <exception>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include "context.h"

namespace sidestep::client {

/// For one connect. Create it with std::make_shared.
class Connector : public std::enable_shared_from_this<Connector> {
 public:
  Connector(Context& context, Address server) : context_(context), server_(std::move(server)) {}

  /// Tries the addresses in order. The next one starts after a failure or a short delay, while the
  /// earlier ones go on. Returns null after cancel(). If all fail, it throws one of their errors.
  awaitable<std::shared_ptr<Stream>> connect(std::vector<std::string> ips);
  /// Closes the streams that are still connecting.
  void cancel();

 private:
  awaitable<void> try_address(std::shared_ptr<Connector> self, std::shared_ptr<Stream> stream,
                              std::string ip);

  Context& context_;
  const Address server_;
  Signal changed_{context_.network};
  std::vector<std::shared_ptr<Stream>> connecting_;
  std::shared_ptr<Stream> winner_;
  std::exception_ptr error_;
  bool is_over_ = false;  ///< it has a winner, or was cancelled
};

}  // namespace sidestep::client
