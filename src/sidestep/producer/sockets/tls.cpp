// Loads the user's certificates, and encrypts connections with them.

#include <openssl/x509v3.h>

#include <boost/asio/redirect_error.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/write.hpp>

#include "openssl.h"

namespace sidestep::producer {

namespace ssl = asio::ssl;
using boost::system::error_code;

namespace {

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

const char* describe_rejection(long verified) {
  switch (verified) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return "the server's certificate has expired, or is not valid yet";
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
      return "the server's certificate is for another host; see Tls::server_name";
    default: return "no trusted authority has signed the server's certificate; see Tls::ca_file";
  }
}

/// Returns null if the error has nothing to do with certificates or versions.
const char* describe_tls_error(error_code error, SSL* session) {
  if (error.category() != asio::error::get_ssl_category()) return nullptr;
  switch (ERR_GET_REASON(static_cast<unsigned long>(error.value()))) {
    case SSL_R_CERTIFICATE_VERIFY_FAILED: return describe_rejection(SSL_get_verify_result(session));
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
      return "the server wants a client certificate that it trusts; see Tls::certificate_file";
    case SSL_R_UNSUPPORTED_PROTOCOL:
    case SSL_R_TLSV1_ALERT_PROTOCOL_VERSION:
      return "the server's TLS version is too old; enable TLS 1.2 or later there";
    default: return nullptr;
  }
}

class TlsStream final : public TcpStream {
 public:
  TlsStream(const asio::any_io_executor& executor, std::shared_ptr<ssl::context> context,
            std::string server_name)
      : TcpStream(executor),
        context_(std::move(context)),
        server_name_(std::move(server_name)),
        stream_(socket_, *context_) {}

  awaitable<void> connect(const Address& server, const std::string& ip) override {
    co_await TcpStream::connect(server, ip);
    expect_name(stream_.native_handle(), server_name_.empty() ? server.host : server_name_);
    error_code error;
    co_await stream_.async_handshake(ssl::stream_base::client,
                                     asio::redirect_error(asio::use_awaitable, error));
    check(error, "the TLS handshake failed; if the server does not use TLS, turn it off");
  }

  /// With TLS 1.3, a server refuses our certificate only after the handshake.
  awaitable<std::size_t> read(std::span<char> into) override {
    error_code error;
    const std::size_t size = co_await stream_.async_read_some(
        asio::buffer(into.data(), into.size()), asio::redirect_error(asio::use_awaitable, error));
    check(error, "connection closed");
    co_return size;
  }

  awaitable<void> write(std::string_view bytes) override {
    error_code error;
    co_await asio::async_write(stream_, asio::buffer(bytes),
                               asio::redirect_error(asio::use_awaitable, error));
    check(error, "connection closed");
  }

 private:
  void check(error_code error, const char* otherwise) {
    if (!error) return;
    const char* const cause = describe_tls_error(error, stream_.native_handle());
    throw std::runtime_error(cause ? cause : otherwise);
  }

  std::shared_ptr<ssl::context> context_;  ///< a renewal may replace the producer's
  std::string server_name_;
  ssl::stream<asio::ip::tcp::socket&> stream_;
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

MakeStream load_tls(const Tls& tls) {
  if (tls.certificate_file.empty() != tls.key_file.empty())
    throw SettingsError("tls.key_file", "set both certificate_file and key_file, or neither");
  const auto loaded = std::make_shared<ssl::context>(ssl::context::tls_client);
  ssl::context& context = *loaded;
  context.set_options(ssl::context::no_tlsv1 | ssl::context::no_tlsv1_1);
  context.set_verify_mode(tls.verify ? ssl::verify_peer : ssl::verify_none);
  error_code none;
  if (tls.verify && tls.ca_file.empty()) context.set_default_verify_paths(none);
  load_file("tls.ca_file", tls.ca_file, [&](const std::string& file, error_code& error) {
    context.load_verify_file(file, error);
  });
  load_file("tls.certificate_file", tls.certificate_file,
            [&](const std::string& file, error_code& error) {
              context.use_certificate_chain_file(file, error);
            });
  // Without this callback, OpenSSL would ask for the password on the terminal.
  context.set_password_callback(
      [password = tls.key_password](std::size_t, ssl::context::password_purpose) {
        return password;
      });
  load_file("tls.key_file", tls.key_file, [&](const std::string& file, error_code& error) {
    context.use_private_key_file(file, ssl::context::pem, error);
  });
  // Loading compares the two only if they use the same algorithm.
  if (!tls.key_file.empty() && SSL_CTX_check_private_key(context.native_handle()) != 1)
    throw SettingsError("tls.key_file", "'" + tls.key_file + "' is not the certificate's key");
  return [loaded, name = tls.server_name](const asio::any_io_executor& executor) {
    return std::make_unique<TlsStream>(executor, loaded, name);
  };
}

}  // namespace sidestep::producer
