#include "connector.h"

#include <algorithm>
#include <iterator>
#include <stdexcept>

#include <boost/system/system_error.hpp>

#include "sidestep/client/assertion.h"

namespace sidestep::client {

awaitable<std::shared_ptr<Stream>> Connector::connect(std::vector<std::string> ips) {
  SIDESTEP_ASSERT(!ips.empty());
  constexpr Duration kUsualDelay = 250ms;
  // Even the last address must start before the timeout.
  const Duration delay =
      std::min<Duration>(kUsualDelay, context_.settings.connect_timeout / std::ssize(ips));
  for (const std::string& ip : ips) {
    if (is_over_) break;
    connecting_.push_back(context_.network.make_stream());
    context_.spawn(try_address(shared_from_this(), connecting_.back(), ip));
    co_await changed_.wait(context_.now() + delay);
  }
  while (!is_over_ && !connecting_.empty()) co_await changed_.wait();
  if (!is_over_) std::rethrow_exception(error_);
  co_return std::move(winner_);
}

void Connector::cancel() {
  is_over_ = true;
  for (const std::shared_ptr<Stream>& stream : connecting_) stream->close();
  changed_.notify();
}

/// The first argument keeps this object alive.
awaitable<void> Connector::try_address(std::shared_ptr<Connector>, std::shared_ptr<Stream> stream,
                                       std::string ip) {
  try {
    if (!is_over_) co_await stream->connect(server_, ip);
  } catch (const std::runtime_error& error) {
    std::erase(connecting_, stream);
    // [PR-33] A rejected certificate says more than the refusal of another address.
    const bool is_from_socket = dynamic_cast<const boost::system::system_error*>(&error) != nullptr;
    if (!error_ || !is_from_socket) error_ = std::current_exception();
    changed_.notify();
    co_return;
  }
  std::erase(connecting_, stream);
  if (is_over_) co_return;
  winner_ = std::move(stream);
  cancel();  // the others
}

}  // namespace sidestep::client
