#include "producer/io/asio_environment.h"

#include <boost/asio/post.hpp>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <new>
#include <system_error>
#include <thread>

#include "producer/io/asio_streams.h"
#include "producer/io/host_resolver.h"

namespace sidestep::producer {

namespace asio = boost::asio;

namespace {

class AsioTimer final : public Timer {
 public:
  AsioTimer(const Strand& strand, Millis delay, std::function<void()> work)
      : timer_(strand, std::chrono::milliseconds(delay)) {
    timer_.async_wait(
        [alive = alive_.watch(), work = std::move(work)](boost::system::error_code error) {
          if (!error && !alive.expired()) work();
        });
  }

 private:
  LifetimeToken alive_;
  StrandTimer timer_;
};

template <class Clock>
Millis since_epoch() {
  return std::chrono::duration_cast<std::chrono::milliseconds>(Clock::now().time_since_epoch())
      .count();
}

}  // namespace

const char* text(IoError error) {
  switch (error) {
    case IoError::refused: return "connection refused";
    case IoError::timed_out: return "connecting timed out";
    case IoError::not_resolved: return "host not found";
    case IoError::closed: return "connection closed";
    case IoError::no_tls:
      return "the TLS handshake failed; if the server does not use TLS, unset Settings::tls";
    case IoError::certificate_expired:
      return "the server's certificate has expired, or is not valid yet";
    case IoError::certificate_not_trusted:
      return "no trusted authority has signed the server's certificate; see Tls::ca_file";
    case IoError::certificate_of_another_host:
      return "the server's certificate is for another host; see Tls::server_name";
    case IoError::certificate_required:
      return "the server wants a client certificate that it trusts; see Tls::certificate_file";
    case IoError::failed:
    default:
      return "this process has run out of file descriptors, ports, threads or memory; check its "
             "limits";
  }
}

/// Runs the user's functions on threads that nobody joins, because a function may hang. The threads
/// share ownership of this object.
struct AsioEnvironment::HelperPool {
  using Work = std::function<std::function<void()>()>;

  static constexpr std::size_t kMaxThreads = 256;  ///< how many functions may run at a time
  /// how long a thread waits for the next function
  static constexpr std::chrono::seconds kIdleTimeout{5};

  explicit HelperPool(const Strand& owner_strand) : strand(&owner_strand) {}

  /// The work of a thread.
  void run() {
    std::unique_lock lock(mutex);
    const auto has_work = [this] { return !queue.empty() || strand == nullptr; };
    for (++idle; changed.wait_for(lock, kIdleTimeout, has_work) && !queue.empty();) {
      Work work = std::move(queue.front());
      queue.pop_front();
      --idle;
      lock.unlock();
      perform(std::exchange(work, nullptr));
      lock.lock();
      ++idle;
      changed.notify_all();
    }
    --idle;
    --threads;
  }
  void perform(Work work) {
    try {
      std::function<void()> continuation = work();
      const std::lock_guard lock(mutex);
      if (strand) asio::post(*strand, std::move(continuation));
    } catch (const std::bad_alloc&) {  // the user's send ends at its time limit
    }
  }

  std::mutex mutex;
  std::condition_variable changed;
  std::deque<Work> queue;
  std::size_t threads = 0, idle = 0;
  const Strand* strand;  ///< nullptr: the environment was destroyed
};

AsioEnvironment::AsioEnvironment(asio::io_context& context, Millis helper_timeout)
    : strand_(asio::make_strand(context)),
      random_(std::random_device{}()),
      resolver_(std::make_unique<HostResolver>(strand_)),
      helper_timeout_(helper_timeout),
      helpers_(std::make_shared<HelperPool>(strand_)) {
  // otherwise the first timer would throw, on a thread that catches no exceptions [PR-53]
  StrandTimer opens_descriptors(strand_);
}

AsioEnvironment::~AsioEnvironment() { detach_helpers(); }

void AsioEnvironment::detach_helpers() {
  std::unique_lock lock(helpers_->mutex);
  helpers_->changed.wait_for(lock, std::chrono::milliseconds(helper_timeout_), [this] {
    return helpers_->queue.empty() && helpers_->idle == helpers_->threads;
  });
  helpers_->strand = nullptr;
  helpers_->queue.clear();
  helpers_->changed.notify_all();
}

void AsioEnvironment::run_blocking(std::function<std::function<void()>()> work) {
  const std::lock_guard lock(helpers_->mutex);
  helpers_->queue.push_back(std::move(work));
  helpers_->changed.notify_all();
  if (helpers_->queue.size() <= helpers_->idle || helpers_->threads == HelperPool::kMaxThreads)
    return;
  try {
    std::thread([held = helpers_] { held->run(); }).detach();
    ++helpers_->threads;
  } catch (const std::system_error&) {  // the system has no thread left: the work waits, and its
                                        // send ends at its time limit
  }
}

Millis AsioEnvironment::now() const { return since_epoch<std::chrono::steady_clock>(); }
Millis AsioEnvironment::wall_clock() const { return since_epoch<std::chrono::system_clock>(); }
std::int32_t AsioEnvironment::random_number() { return static_cast<std::int32_t>(random_()); }
void AsioEnvironment::post(std::function<void()> work) { asio::post(strand_, std::move(work)); }

bool AsioEnvironment::running_in_this_thread() const {
  return strand_.get_inner_executor().running_in_this_thread();
}

std::unique_ptr<Timer> AsioEnvironment::after(Millis delay, std::function<void()> work) {
  return std::make_unique<AsioTimer>(strand_, delay, std::move(work));
}

std::unique_ptr<Connecting> AsioEnvironment::connect(const Address& to,
                                                     std::shared_ptr<const TlsContext> tls,
                                                     Millis limit, Connected done) {
  return asio_connect(strand_, *resolver_, to, std::move(tls), limit, std::move(done));
}

std::size_t AsioEnvironment::address_count(const std::string& host) const {
  return resolver_->address_count(host);
}
void AsioEnvironment::rotate_addresses(const std::string& host) { resolver_->rotate(host); }

std::unique_ptr<Listener> AsioEnvironment::listen(
    const Address& at, std::function<void(std::unique_ptr<Stream>)> accepted) {
  return asio_listen(strand_, at, std::move(accepted));
}

}  // namespace sidestep::producer
