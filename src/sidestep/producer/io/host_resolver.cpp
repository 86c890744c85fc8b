#include "producer/io/host_resolver.h"

#include <algorithm>
#include <boost/asio/post.hpp>

#include "producer/platform/platform.h"

namespace sidestep::producer {

namespace asio = boost::asio;

HostResolver::HostResolver(const Strand& strand, ResolveFunction resolve_host)
    : strand_(strand), resolve_host_(std::move(resolve_host)) {
  shared_->resolver = this;
}

HostResolver::~HostResolver() {
  const std::lock_guard lock(shared_->mutex);
  shared_->resolver = nullptr;
}

std::size_t HostResolver::address_count(const std::string& host) const {
  const auto found = rotations_.find(host);
  return found == rotations_.end() ? 1 : std::max<std::size_t>(1, found->second.addresses.size());
}

/// The system may return the same addresses in another order each time. [PR-50]
void HostResolver::apply_rotation(const std::string& host, IpAddresses& addresses) {
  if (addresses.size() < 2) {
    rotations_.erase(host);
    return;
  }
  if (rotations_.size() >= kMaxRotations && !rotations_.contains(host)) rotations_.clear();
  Rotation& rotation = rotations_[host];
  if (!std::ranges::is_permutation(rotation.addresses, addresses)) rotation = {addresses};
  addresses = rotation.addresses;
  std::rotate(addresses.begin(),
              addresses.begin() + static_cast<std::ptrdiff_t>(rotation.first % addresses.size()),
              addresses.end());
}

void HostResolver::resolve(const std::string& host, Callback done) {
  if (!callbacks_.contains(host)) waiting_.push_back(host);
  callbacks_[host].push_back(std::move(done));
  begin_next();
}

void HostResolver::begin_next() {
  if (waiting_.empty() || callbacks_.size() - waiting_.size() >= kMaxThreads) return;
  const std::string host = waiting_.front();
  waiting_.pop_front();
  try {
    start_thread([shared = shared_, resolve_host = resolve_host_, host] {
      ResolveResult result = IoError::failed;
      try {
        result = resolve_host(host);
      } catch (const std::exception&) {  // the process has no file descriptor left
      }
      const std::lock_guard lock(shared->mutex);
      if (shared->resolver) shared->resolver->post_result(host, std::move(result));
    }).detach();
  } catch (const std::system_error&) {  // the system has no thread left
    post_result(host, IoError::failed);
  }
}

void HostResolver::post_result(const std::string& host, ResolveResult result) {
  asio::post(strand_, [this, shared = shared_, host, result]() mutable {
    std::unique_lock lock(shared->mutex);
    if (!shared->resolver) return;
    if (auto* addresses = std::get_if<IpAddresses>(&result)) apply_rotation(host, *addresses);
    const auto waiting = callbacks_.extract(host);
    begin_next();
    lock.unlock();
    for (const Callback& done : waiting.mapped()) done(result);
  });
}

namespace {

/// When the process is out of file descriptors, getaddrinfo() reports "host not found". This
/// function finds out whether that is the reason.
bool has_free_descriptor(asio::io_context& context) {
  Socket socket(asio::make_strand(context));
  open_uninherited(socket, asio::ip::tcp::v4());
  return socket.is_open();
}

}  // namespace

ResolveResult HostResolver::system_resolve(const std::string& host) {
  asio::io_context context;
  boost::system::error_code error;
  const auto results = asio::ip::tcp::resolver(context).resolve(host, "", error);
  IpAddresses addresses;
  for (const auto& result : results) addresses.push_back(result.endpoint().address());
  if (is_local_resource_error(error) || (error && !has_free_descriptor(context)))
    return IoError::failed;
  if (error || addresses.empty()) return IoError::not_resolved;
  return addresses;
}

}  // namespace sidestep::producer
