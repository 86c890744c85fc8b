#include "test_cluster/asio_environment.h"

#include <boost/system/system_error.hpp>
#include <system_error>

#include "producer/io/asio_streams.h"

namespace sidestep::test_cluster {

namespace {

namespace asio = boost::asio;
using boost::system::error_code;
using producer::Strand;

/// The pause after a failed accept. It keeps the listener from spinning while the process is out of
/// file descriptors.
constexpr std::chrono::milliseconds kAcceptPause{100};

class AsioListener final : public Listener {
 public:
  AsioListener(const Strand& strand, const Address& at, Accepted accepted)
      : accepted_(std::move(accepted)), acceptor_(strand), pause_(strand) {
    asio::ip::tcp::resolver resolver(strand);
    const asio::ip::tcp::endpoint endpoint =
        *resolver.resolve(at.host, std::to_string(at.port)).begin();
    acceptor_.open(endpoint.protocol());
    acceptor_.set_option(asio::socket_base::reuse_address(true));
    acceptor_.bind(endpoint);
    acceptor_.listen();
    accept();
  }

  Address address() const override {
    const auto endpoint = acceptor_.local_endpoint();
    return {endpoint.address().to_string(), endpoint.port()};
  }

 private:
  void accept() {
    acceptor_.async_accept(
        [this, alive = alive_.watch()](error_code error, producer::Socket socket) {
          if (alive.expired() || error == asio::error::operation_aborted) return;
          if (error) return pause();
          accepted_(producer::make_stream(std::move(socket)));
          if (!alive.expired()) accept();
        });
  }

  void pause() {
    pause_.expires_after(kAcceptPause);
    pause_.async_wait([this, alive = alive_.watch()](error_code) {
      if (!alive.expired()) accept();
    });
  }

  producer::LifetimeToken alive_;
  Accepted accepted_;
  asio::basic_socket_acceptor<asio::ip::tcp, Strand> acceptor_;
  producer::StrandTimer pause_;
};

}  // namespace

std::unique_ptr<Listener> AsioEnvironment::listen(const Address& at, Accepted accepted) {
  try {
    return std::make_unique<AsioListener>(strand_, at, std::move(accepted));
  } catch (const boost::system::system_error& error) {
    throw std::system_error(error.code(), producer::text(at));
  }
}

}  // namespace sidestep::test_cluster
