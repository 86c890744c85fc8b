// Loads the user's certificates, and encrypts connections with them.

#include <openssl/x509v3.h>

#include <algorithm>
#include <array>
#include <boost/asio/ip/address.hpp>
#include <boost/asio/ssl/stream.hpp>

#include "producer/platform/platform.h"
#include "producer/secure/openssl.h"
#include "producer/secure/tls_stream.h"
#include "producer/settings.h"

namespace sidestep::producer {

namespace asio = boost::asio;
namespace ssl = boost::asio::ssl;
using boost::system::error_code;

class TlsContext {
 public:
  mutable ssl::context context{ssl::context::tls_client};  ///< Asio's streams take no const context
  std::string server_name;
};

namespace {

constexpr std::size_t kMaxRecordSize = 16384;  ///< the largest TLS record, in bytes

/// The operations in progress share ownership, because their next steps still use the stream after
/// it was closed.
struct TlsSocket {
  TlsSocket(Socket socket, ssl::context& context) : stream(std::move(socket), context) {
    error_code ignored;
    stream.lowest_layer().set_option(asio::ip::tcp::no_delay(true), ignored);
  }
  void close() {
    error_code ignored;
    stream.lowest_layer().close(ignored);
  }

  ssl::stream<Socket> stream;
  std::array<char, kMaxRecordSize> received{};
  std::size_t unwritten = 0;
};

int refuse_certificate(int, X509_STORE_CTX* check) {
  X509_STORE_CTX_set_error(check, X509_V_ERR_HOSTNAME_MISMATCH);
  return 0;
}

/// Sets the name that the server's certificate must have. Without a name, OpenSSL would accept the
/// certificate of any host [PR-33].
void expect_name(SSL* session, const std::string& name) {
  X509_VERIFY_PARAM* const expected = SSL_get0_param(session);
  error_code not_numeric;
  asio::ip::make_address(name, not_numeric);
  // certificates have no scope, as in fe80::1%eth0
  const std::string address = name.substr(0, name.find('%'));
  if (!not_numeric && X509_VERIFY_PARAM_set1_ip_asc(expected, address.c_str()) == 1) return;
  // the macro takes no const, and changes nothing
  SSL_set_tlsext_host_name(session, const_cast<char*>(name.c_str()));
  if (name.starts_with('\0') ||
      X509_VERIFY_PARAM_set1_host(expected, name.data(), name.size()) != 1)
    SSL_set_verify(session, SSL_get_verify_mode(session), refuse_certificate);
}

IoError reject_reason(long verified) {
  switch (verified) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
    case X509_V_ERR_CERT_NOT_YET_VALID: return IoError::certificate_expired;
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH: return IoError::certificate_of_another_host;
    default: return IoError::certificate_not_trusted;
  }
}

/// Returns nullopt if the error has nothing to do with certificates or versions.
std::optional<IoError> handshake_error(error_code error, SSL* session) {
  if (error.category() != asio::error::get_ssl_category()) return std::nullopt;
  switch (ERR_GET_REASON(static_cast<unsigned long>(error.value()))) {
    case SSL_R_CERTIFICATE_VERIFY_FAILED: return reject_reason(SSL_get_verify_result(session));
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA: return IoError::certificate_required;
    case SSL_R_UNSUPPORTED_PROTOCOL:
    case SSL_R_TLSV1_ALERT_PROTOCOL_VERSION: return IoError::tls_too_old;
    default: return std::nullopt;
  }
}

class TlsStream final : public Stream {
 public:
  explicit TlsStream(std::shared_ptr<TlsSocket> socket) : socket_(std::move(socket)) {}
  TlsStream(TlsStream&&) = delete;
  ~TlsStream() override { socket_->close(); }

  /// Reads into a buffer of its own, because a last step may run after `into` was destroyed.
  void read(std::span<char> into,
            std::function<void(std::optional<IoError>, std::size_t)> done) override {
    socket_->stream.async_read_some(
        asio::buffer(socket_->received.data(), std::min(into.size(), kMaxRecordSize)),
        [alive = alive_.watch(), held = socket_, into, done = std::move(done)](error_code error,
                                                                               std::size_t size) {
          if (alive.expired()) return;
          std::copy_n(held->received.data(), size, into.data());
          done(result(error, *held), size);
        });
  }

  void write(std::vector<Bytes> pieces, std::function<void(std::optional<IoError>)> done) override {
    write_pieces(
        socket_->stream, std::move(pieces), socket_->unwritten,
        [alive = alive_.watch(), held = socket_, done = std::move(done)](error_code error) {
          if (!alive.expired()) done(result(error, *held));
        });
  }

  /// The system counts encrypted bytes, which are slightly more.
  SocketQueue socket_queue() const override {
    return socket_queue_of(socket_->stream.next_layer(), socket_->unwritten);
  }

 private:
  static std::optional<IoError> result(error_code error, TlsSocket& socket) {
    if (!error) return std::nullopt;
    if (error == ssl::error::stream_truncated) return IoError::closed;
    return handshake_error(error, socket.stream.native_handle()).value_or(*io_error(error));
  }

  LifetimeToken alive_;
  std::shared_ptr<TlsSocket> socket_;
};

class Handshake final : public Connecting {
 public:
  Handshake(Socket socket, const TlsContext& tls, const std::string& host, Connected done)
      : socket_(std::make_shared<TlsSocket>(std::move(socket), tls.context)) {
    expect_name(socket_->stream.native_handle(), tls.server_name.empty() ? host : tls.server_name);
    socket_->stream.async_handshake(
        ssl::stream_base::client,
        [this, alive = alive_.watch(), held = socket_, done = std::move(done)](error_code error) {
          if (alive.expired()) return;
          if (error)
            return done(
                handshake_error(error, held->stream.native_handle()).value_or(IoError::no_tls));
          done(std::make_unique<TlsStream>(std::move(socket_)));
        });
  }
  Handshake(Handshake&&) = delete;
  ~Handshake() override {
    if (socket_) socket_->close();
  }

 private:
  LifetimeToken alive_;
  std::shared_ptr<TlsSocket> socket_;  ///< null after a successful handshake
};

/// Calls `load(file, error)`, unless the setting is empty.
template <class Load>
void load_file(const char* setting, const std::string& file, Load load) {
  error_code error;
  if (!file.empty()) load(file, error);
  if (error)
    throw SettingsError(setting,
                        "'" + file + "' could not be loaded as a PEM file: " + error.message());
}

}  // namespace

std::shared_ptr<const TlsContext> load_tls(const std::optional<Tls>& tls) {
  if (!tls) return nullptr;
  if (tls->certificate_file.empty() != tls->key_file.empty())
    throw SettingsError("tls.key_file", "set both certificate_file and key_file, or neither");
  auto loaded = std::make_shared<TlsContext>();
  loaded->server_name = tls->server_name;
  ssl::context& context = loaded->context;
  context.set_options(ssl::context::no_tlsv1 | ssl::context::no_tlsv1_1);
  context.set_verify_mode(tls->verify ? ssl::verify_peer : ssl::verify_none);
  error_code none;
  if (tls->verify && tls->ca_file.empty()) context.set_default_verify_paths(none);
  load_file("tls.ca_file", tls->ca_file, [&](const std::string& file, error_code& error) {
    context.load_verify_file(file, error);
  });
  load_file("tls.certificate_file", tls->certificate_file,
            [&](const std::string& file, error_code& error) {
              context.use_certificate_chain_file(file, error);
            });
  // Without this callback, OpenSSL would ask for the password on the terminal.
  context.set_password_callback(
      [password = tls->key_password](std::size_t, ssl::context::password_purpose) {
        return password;
      });
  load_file("tls.key_file", tls->key_file, [&](const std::string& file, error_code& error) {
    context.use_private_key_file(file, ssl::context::pem, error);
  });
  // Loading compares the two only if they use the same algorithm.
  if (!tls->key_file.empty() && SSL_CTX_check_private_key(context.native_handle()) != 1)
    throw SettingsError("tls.key_file", "'" + tls->key_file + "' is not the certificate's key");
  return loaded;
}

std::unique_ptr<Connecting> start_handshake(Socket socket, const TlsContext& tls,
                                            const std::string& host, Connected done) {
  return std::make_unique<Handshake>(std::move(socket), tls, host, std::move(done));
}

}  // namespace sidestep::producer
