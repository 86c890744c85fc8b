// Accepts TLS connections and forwards their bytes to a server without TLS.
#pragma once

#include <array>
#include <boost/asio/awaitable.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>
#include <memory>
#include <string>

#include "sidestep/client/address.h"

namespace sidestep::test {

class TlsProxy {
 public:
  using tcp = boost::asio::ip::tcp;

  /// `folder` has the files that tests/certificates.sh writes; `name` is one of its certificates. A
  /// proxy that `requires_certificate` refuses clients without one. All proxies of a context need a
  /// single thread.
  TlsProxy(boost::asio::io_context& context, const std::string& folder, const std::string& name,
           bool requires_certificate, const protocol::Address& backend)
      : acceptor_(context, {boost::asio::ip::make_address("127.0.0.1"), 0}),
        backend_(boost::asio::ip::make_address(backend.host), backend.port) {
    tls_.use_certificate_chain_file(folder + "/" + name + ".pem");
    tls_.use_private_key_file(folder + "/" + name + ".key", boost::asio::ssl::context::pem);
    tls_.load_verify_file(folder + "/ca.pem");
    if (requires_certificate)
      tls_.set_verify_mode(boost::asio::ssl::verify_peer |
                           boost::asio::ssl::verify_fail_if_no_peer_cert);
    boost::asio::co_spawn(context, accept(), boost::asio::detached);
  }
  protocol::Address address() const { return {"127.0.0.1", acceptor_.local_endpoint().port()}; }
  /// From now on, refuses clients that do not name a server in their handshake.
  void require_server_name() {
    const auto check = [](SSL* session, void*) {
      return SSL_get_servername(session, TLSEXT_NAMETYPE_host_name) != nullptr ? 1 : 0;
    };
    SSL_CTX_set_cert_cb(tls_.native_handle(), check, nullptr);
  }
  /// From now on, supports no version after TLS 1.1.
  void limit_version() { SSL_CTX_set_max_proto_version(tls_.native_handle(), TLS1_1_VERSION); }

 private:
  struct Session {
    Session(tcp::socket socket, boost::asio::ssl::context& tls)
        : client(std::move(socket), tls), server(client.get_executor()) {}
    boost::asio::ssl::stream<tcp::socket> client;
    tcp::socket server;
  };

  boost::asio::awaitable<void> accept() {
    for (;;) {
      tcp::socket socket = co_await acceptor_.async_accept(boost::asio::use_awaitable);
      const auto session = std::make_shared<Session>(std::move(socket), tls_);
      boost::asio::co_spawn(acceptor_.get_executor(), serve(session, backend_),
                            boost::asio::detached);
    }
  }

  static boost::asio::awaitable<void> serve(std::shared_ptr<Session> session,
                                            tcp::endpoint backend) {
    co_await session->client.async_handshake(boost::asio::ssl::stream_base::server,
                                             boost::asio::use_awaitable);
    co_await session->server.async_connect(backend, boost::asio::use_awaitable);
    boost::asio::co_spawn(session->server.get_executor(),
                          forward(session, session->server, session->client),
                          boost::asio::detached);
    co_await forward(session, session->client, session->server);
  }

  /// Ends with an exception, which detached drops, after either side has closed its connection.
  template <class From, class To>
  static boost::asio::awaitable<void> forward(std::shared_ptr<Session> session, From& from,
                                              To& to) {
    std::array<char, 65536> bytes{};
    try {
      for (;;) {
        const std::size_t size =
            co_await from.async_read_some(boost::asio::buffer(bytes), boost::asio::use_awaitable);
        co_await boost::asio::async_write(to, boost::asio::buffer(bytes.data(), size),
                                          boost::asio::use_awaitable);
      }
    } catch (const boost::system::system_error&) {
      session->client.lowest_layer().close();
      session->server.close();
    }
  }

  boost::asio::ssl::context tls_{boost::asio::ssl::context::tls_server};
  tcp::acceptor acceptor_;
  tcp::endpoint backend_;
};

}  // namespace sidestep::test
