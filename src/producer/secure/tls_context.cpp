#include "producer/secure/tls_context.h"

#include "producer/secure/openssl.h"
#include "producer/settings.h"

namespace sidestep::producer {

namespace {

namespace ssl = boost::asio::ssl;
using boost::system::error_code;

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
  return loaded;
}

}  // namespace sidestep::producer
