#include "producer/io/host_resolver.h"

#include <algorithm>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ip/udp.hpp>
#include <boost/asio/post.hpp>
#include <deque>
#include <map>
#include <mutex>
#include <optional>
#include <system_error>
#include <utility>

#include "producer/io/process.h"

namespace sidestep::producer {

namespace asio = boost::asio;

/// The callers that wait for names. The look-up threads share ownership, because they may outlive
/// the HostResolver object and its io_context.
struct HostResolver::SharedState {
  using Callback = std::function<void(const ResolveResult&)>;

  /// Returns true if this is the first caller that waits for the name.
  bool add(const std::string& host, Callback done) {
    const std::lock_guard lock(mutex);
    auto& all = callbacks[host];
    all.push_back(std::move(done));
    return all.size() == 1;
  }
  std::vector<Callback> take(const std::string& host) {
    const std::lock_guard lock(mutex);
    const auto node = callbacks.extract(host);
    return node ? std::move(node.mapped()) : std::vector<Callback>();
  }
  /// Returns true if the caller may start a thread for this name. Otherwise the name waits for a
  /// thread that has finished another one.
  bool begin(const std::string& host) {
    const std::lock_guard lock(mutex);
    const bool is_free = running < kMaxThreads;
    if (is_free)
      ++running;
    else
      queued.push_back(host);
    return is_free;
  }
  /// Returns the next name for a thread that has finished one, or nullopt if the thread should end.
  std::optional<std::string> next() {
    const std::lock_guard lock(mutex);
    if (queued.empty()) {
      --running;
      return std::nullopt;
    }
    std::string host = std::move(queued.front());
    queued.pop_front();
    return host;
  }
  void detach() {
    const std::lock_guard lock(mutex);
    strand = nullptr;
    callbacks.clear();
    queued.clear();
  }
  /// Passes the result to the waiting callers, on the strand. Does nothing if the HostResolver
  /// object was destroyed.
  static void post_result(const std::shared_ptr<SharedState>& self, const std::string& host,
                          ResolveResult result) {
    const std::lock_guard lock(self->mutex);
    if (!self->strand) return;
    asio::post(*self->strand, [self, host, result = std::move(result)] {
      for (const auto& done : self->take(host)) done(result);
    });
  }

  static constexpr int kMaxThreads = 64;
  std::mutex mutex;
  int running = 0;                 ///< number of threads
  std::deque<std::string> queued;  ///< names that wait for a thread
  const Strand* strand = nullptr;  ///< nullptr: the HostResolver object was destroyed
  std::map<std::string, std::vector<Callback>> callbacks;
};

HostResolver::HostResolver(const Strand& strand, ResolveFunction resolve_host)
    : strand_(strand),
      resolve_host_(std::move(resolve_host)),
      state_(std::make_shared<SharedState>()) {
  state_->strand = &strand_;
}

HostResolver::~HostResolver() { state_->detach(); }

std::size_t HostResolver::address_count(const std::string& host) const {
  const auto found = rotations_.find(host);
  return found == rotations_.end() ? 1 : std::max<std::size_t>(1, found->second.addresses.size());
}

/// The system may return the same addresses in another order each time. [PR-50]
void HostResolver::apply_rotation(const std::string& host,
                                  std::vector<boost::asio::ip::address>& addresses) {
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

void HostResolver::resolve(const std::string& host,
                           std::function<void(const ResolveResult&)> done) {
  auto ordered = [this, host, done = std::move(done)](const ResolveResult& found) {
    ResolveResult result = found;
    if (auto* addresses = std::get_if<std::vector<asio::ip::address>>(&result))
      apply_rotation(host, *addresses);
    done(result);
  };
  if (!state_->add(host, std::move(ordered)) || !state_->begin(host)) return;
  try {
    start_thread([state = state_, resolve_host = resolve_host_, host] {
      run_worker(state, resolve_host, host);
    }).detach();
  } catch (const std::system_error&) {  // the system has no thread left
    state_->next();
    SharedState::post_result(state_, host, IoError::failed);
  }
}

void HostResolver::run_worker(const std::shared_ptr<SharedState>& state,
                              const ResolveFunction& resolve_host, const std::string& first) {
  for (std::optional host(first); host; host = state->next()) {
    ResolveResult result = IoError::failed;
    try {
      result = resolve_host(*host);
    } catch (const std::exception&) {  // out of memory or file descriptors
    }
    SharedState::post_result(state, *host, result);
  }
}

namespace {

/// When the process is out of file descriptors, getaddrinfo() reports "host not found". This
/// function finds out whether that is the reason.
bool has_free_descriptor(asio::io_context& context) {
  boost::system::error_code error;
  asio::ip::udp::socket(context).open(asio::ip::udp::v4(), error);
  return error != asio::error::no_descriptors &&
         error != boost::system::errc::too_many_files_open_in_system;
}

}  // namespace

ResolveResult HostResolver::system_resolve(const std::string& host) {
  asio::io_context context;
  boost::system::error_code error;
  const auto results = asio::ip::tcp::resolver(context).resolve(host, "", error);
  std::vector<asio::ip::address> addresses;
  for (const auto& result : results) addresses.push_back(result.endpoint().address());
  if (is_local_resource_error(error) || (error && !has_free_descriptor(context)))
    return IoError::failed;
  if (error || addresses.empty()) return IoError::not_resolved;
  return addresses;
}

}  // namespace sidestep::producer
