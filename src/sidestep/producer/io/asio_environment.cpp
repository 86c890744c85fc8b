#include "producer/io/asio_environment.h"

#include <boost/asio/post.hpp>
#include <chrono>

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
    using enum IoError;
    case refused: return "connection refused";
    case timed_out: return "connecting timed out";
    case not_resolved: return "host not found";
    case closed: return "connection closed";
    case no_tls: return "the TLS handshake failed; if the server does not use TLS, turn it off";
    case tls_too_old: return "the server's TLS version is too old; enable TLS 1.2 or later there";
    case certificate_expired: return "the server's certificate has expired, or is not valid yet";
    case certificate_not_trusted:
      return "no trusted authority has signed the server's certificate; see Tls::ca_file";
    case certificate_of_another_host:
      return "the server's certificate is for another host; see Tls::server_name";
    case certificate_required:
      return "the server wants a client certificate that it trusts; see Tls::certificate_file";
    default:
      return "this process has run out of file descriptors, ports, threads or memory; check its "
             "limits";
  }
}

AsioEnvironment::AsioEnvironment(asio::io_context& context)
    : strand_(asio::make_strand(context)),
      random_(std::random_device{}()),
      resolver_(std::make_unique<HostResolver>(strand_)) {
  // Otherwise the first timer would throw, on a thread that catches no exceptions [PR-53].
  StrandTimer opens_descriptors(strand_);
}

AsioEnvironment::~AsioEnvironment() = default;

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

}  // namespace sidestep::producer
