// Loads the user's certificates, and encrypts connections with them.

#include <boost/asio/ip/address.hpp>
#include <boost/asio/ssl/stream.hpp>
#include <cstddef>
#include <memory>
#include <span>
#include <stdexcept>
#include <string>
#include <string_view>
#include <utility>

#include "openssl.h"

namespace sidestep::client {

namespace ssl = asio::ssl;

namespace {

/// Tells the server its name. If `verifies`, its certificate must have that name. Otherwise OpenSSL
/// accepts the certificate of any host [PR-33].
void set_server_name(SSL* session, std::string name, bool verifies) {
  // Certificates have no scope, as in fe80::1%eth0.
  const std::string ip = name.substr(0, name.find('%'));
  error_code is_no_ip;
  asio::ip::make_address(ip, is_no_ip);
  if (is_no_ip) SSL_set_tlsext_host_name(session, name.data());
  if (!verifies) return;

  X509_VERIFY_PARAM* const expected = SSL_get0_param(session);
  if (X509_VERIFY_PARAM_set1_ip_asc(expected, ip.c_str()) == 1) return;
  if (name.starts_with('\0') || !X509_VERIFY_PARAM_set1_host(expected, name.data(), name.size()))
    throw std::runtime_error("the server's name is invalid");
}

/// [PR-33] Why the server's certificate is rejected, with the remedy.
const char* explain_rejection(long verified) {
  switch (verified) {
    case X509_V_ERR_CERT_HAS_EXPIRED:
    case X509_V_ERR_CERT_NOT_YET_VALID:
      return "it has expired or is not valid yet; renew it, or check this machine's clock";
    case X509_V_ERR_HOSTNAME_MISMATCH:
    case X509_V_ERR_IP_ADDRESS_MISMATCH:
      return "it is for another host; set Tls::server_name, or turn Tls::verify_name off if each "
             "server has a name of its own";
    default: return "no trusted authority has signed it; set Tls::ca_file";
  }
}

/// [PR-33] Why the server has refused us, with the remedy. Null if the error does not tell.
const char* explain_refusal(error_code error) {
  if (error.category() != asio::error::get_ssl_category()) return nullptr;
  switch (ERR_GET_REASON(static_cast<unsigned long>(error.value()))) {
    case SSL_R_SSLV3_ALERT_BAD_CERTIFICATE:
    case SSL_R_SSLV3_ALERT_CERTIFICATE_UNKNOWN:
    case SSL_R_TLSV13_ALERT_CERTIFICATE_REQUIRED:
    case SSL_R_TLSV1_ALERT_UNKNOWN_CA:
      return "the server wants a client certificate that it trusts; set Tls::certificate_file";
    case SSL_R_SSLV3_ALERT_CERTIFICATE_EXPIRED:
      return "the client certificate has expired; renew Tls::certificate_file";
    case SSL_R_UNSUPPORTED_PROTOCOL:
    case SSL_R_TLSV1_ALERT_PROTOCOL_VERSION:
      return "the server's TLS version is too old; enable TLS 1.2 or later there";
    default: return nullptr;
  }
}

/// [PR-33] RocketMQ's TLS guide makes such keys. OpenSSL 3 cannot read them, and does not say why.
constexpr const char* kConvertOldKey =
    "; if key_password is right, the key may have an old encryption such as PBE-SHA1-RC4-128. "
    "To convert it, run: openssl pkcs8 -topk8 -provider legacy -provider default -in OLD -out NEW";

class TlsStream final : public TcpStream {
 public:
  TlsStream(const asio::any_io_executor& executor, std::shared_ptr<ssl::context> context,
            std::string server_name, bool verifies_name)
      : TcpStream(executor),
        context_(std::move(context)),
        server_name_(std::move(server_name)),
        verifies_name_(verifies_name),
        stream_(socket_, *context_) {}

  awaitable<void> connect(const Address& server, const std::string& ip) override {
    co_await TcpStream::connect(server, ip);
    set_server_name(stream_.native_handle(), server_name_.empty() ? server.host : server_name_,
                    verifies_name_);
    error_code error;
    co_await stream_.async_handshake(ssl::stream_base::client, error_into(error));
    const long verified = SSL_get_verify_result(stream_.native_handle());
    if (error && verified != X509_V_OK && SSL_get_verify_mode(stream_.native_handle()))
      throw std::runtime_error(std::string("the server's certificate is rejected: ") +
                               explain_rejection(verified) + " (" +
                               X509_verify_cert_error_string(verified) + ")");
    check(error, "the TLS handshake failed; if the server does not use TLS, turn it off");
  }

  /// With TLS 1.3, a server refuses our certificate only after the handshake.
  awaitable<std::size_t> read(std::span<char> into) override {
    error_code error;
    const std::size_t size =
        co_await stream_.async_read_some(asio::buffer(into.data(), into.size()), error_into(error));
    check(error, "connection closed");
    co_return size;
  }

  awaitable<void> write(std::string_view bytes) override {
    error_code error;
    co_await asio::async_write(stream_, asio::buffer(bytes), error_into(error));
    check(error, "connection closed");
  }

 private:
  /// `otherwise` describes an error whose cause is not known.
  static void check(error_code error, const char* otherwise) {
    if (!error) return;
    const char* const cause = explain_refusal(error);
    throw std::runtime_error((cause ? cause : otherwise) + (" (" + error.message() + ")"));
  }

  std::shared_ptr<ssl::context> context_;  ///< a renewal may replace the producer's
  std::string server_name_;
  bool verifies_name_;
  ssl::stream<Socket&> stream_;
};

}  // namespace

MakeStream load_tls(const Tls& tls) {
  if (tls.certificate_file.empty() != tls.key_file.empty())
    throw SettingsError("tls.key_file", "set both certificate_file and key_file, or neither");
  // Anybody can get a certificate from one of the system's authorities.
  if (tls.verify && !tls.verify_name && tls.ca_file.empty())
    throw SettingsError("tls.verify_name", "may be off only with your own authority in ca_file");
  const auto loaded = std::make_shared<ssl::context>(ssl::context::tls_client);
  ssl::context& context = *loaded;
  context.set_options(ssl::context::no_tlsv1 | ssl::context::no_tlsv1_1);
  context.set_verify_mode(tls.verify ? ssl::verify_peer : ssl::verify_none);
  // Without this callback, OpenSSL would ask for the password on the terminal.
  context.set_password_callback([password = tls.key_password](auto...) { return password; });
  error_code error;
  if (tls.verify && tls.ca_file.empty()) context.set_default_verify_paths(error);
  const auto check = [&error](const char* setting, const std::string& file,
                              const char* remedy = "") {
    if (error)
      throw SettingsError(
          setting, "'" + file + "' could not be loaded as a PEM file: " + error.message() + remedy);
  };
  if (!tls.ca_file.empty()) {
    context.load_verify_file(tls.ca_file, error);
    check("tls.ca_file", tls.ca_file);
  }
  if (!tls.key_file.empty()) {
    context.use_certificate_chain_file(tls.certificate_file, error);
    check("tls.certificate_file", tls.certificate_file);
    context.use_private_key_file(tls.key_file, ssl::context::pem, error);
    check("tls.key_file", tls.key_file, tls.key_password.empty() ? "" : kConvertOldKey);
    // Loading compares the two only if they use the same algorithm.
    if (SSL_CTX_check_private_key(context.native_handle()) != 1)
      throw SettingsError("tls.key_file", "'" + tls.key_file + "' is not the certificate's key");
  }
  return [loaded, name = tls.server_name,
          verifies_name = tls.verify_name](const asio::any_io_executor& executor) {
    return std::make_unique<TlsStream>(executor, loaded, name, verifies_name);
  };
}

}  // namespace sidestep::client
