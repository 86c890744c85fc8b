// TLS around another protocol.
#include <openssl/err.h>
#include <openssl/rsa.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>

#include <array>
#include <stdexcept>

#include "tools/check/servers/protocol.h"

namespace sidestep::check {
namespace {

template <class T>
auto owned(T* object, void (*free)(T*)) {
  if (object == nullptr) throw std::runtime_error("OpenSSL cannot create an object");
  return std::unique_ptr<T, void (*)(T*)>(object, free);
}

/// The callback for ALPN. A gRPC client gives up unless the server selects h2.
int choose_http2(SSL*, const unsigned char** chosen, unsigned char* size,
                 const unsigned char* offered, unsigned offered_size, void*) {
  static constexpr std::array<unsigned char, 3> kHttp2{2, 'h', '2'};
  const int found = SSL_select_next_proto(const_cast<unsigned char**>(chosen), size, kHttp2.data(),
                                          kHttp2.size(), offered, offered_size);
  return found == OPENSSL_NPN_NEGOTIATED ? SSL_TLSEXT_ERR_OK : SSL_TLSEXT_ERR_NOACK;
}

/// A server context with a new key and a self-signed certificate for localhost.
auto make_context() {
  constexpr long kX509Version3 = 2;
  constexpr long kHour = 3600, kMonth = kHour * 24 * 30;  // in seconds
  const auto generator = owned(EVP_PKEY_CTX_new_id(EVP_PKEY_RSA, nullptr), EVP_PKEY_CTX_free);
  EVP_PKEY* generated = nullptr;
  EVP_PKEY_keygen_init(generator.get());
  EVP_PKEY_keygen(generator.get(), &generated);
  const auto key = owned(generated, EVP_PKEY_free);
  const auto certificate = owned(X509_new(), X509_free);
  X509* const signed_by_itself = certificate.get();
  X509_set_version(signed_by_itself, kX509Version3);
  ASN1_INTEGER_set(X509_get_serialNumber(signed_by_itself), 1);
  X509_gmtime_adj(X509_getm_notBefore(signed_by_itself), -kHour);
  X509_gmtime_adj(X509_getm_notAfter(signed_by_itself), kMonth);
  X509_NAME* const name = X509_get_subject_name(signed_by_itself);
  X509_NAME_add_entry_by_txt(name, "CN", MBSTRING_ASC,
                             reinterpret_cast<const unsigned char*>("localhost"), /*len=*/-1,
                             /*loc=*/-1, /*set=*/0);
  X509_set_issuer_name(signed_by_itself, name);
  X509_set_pubkey(signed_by_itself, key.get());
  X509_sign(signed_by_itself, key.get(), EVP_sha256());
  auto context = owned(SSL_CTX_new(TLS_server_method()), SSL_CTX_free);
  if (SSL_CTX_use_certificate(context.get(), signed_by_itself) != 1 ||
      SSL_CTX_use_PrivateKey(context.get(), key.get()) != 1)
    throw std::runtime_error("OpenSSL cannot use the certificate");
  SSL_CTX_set_alpn_select_cb(context.get(), choose_http2, nullptr);
  return context;
}

class Tls final : public Protocol, Link {
 public:
  Tls(Link& link, const ServerContext& server, SSL_CTX* context)
      : link_(link), server_(server), ssl_(owned(SSL_new(context), SSL_free)) {
    SSL_set_bio(ssl_.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
    SSL_set_accept_state(ssl_.get());
  }

  void receive(std::string_view bytes) override {
    BIO_write(SSL_get_rbio(ssl_.get()), bytes.data(), static_cast<int>(bytes.size()));
    ERR_clear_error();
    std::string plain;
    std::array<char, 16384> chunk{};
    int size = 0;
    do {
      size = SSL_read(ssl_.get(), chunk.data(), chunk.size());
      if (size > 0) plain.append(chunk.data(), static_cast<std::size_t>(size));
    } while (size > 0);
    const bool has_ended = SSL_get_error(ssl_.get(), size) != SSL_ERROR_WANT_READ;
    flush();
    if (!plain.empty() && !inner_) inner_ = detect_protocol(plain.front(), *this, server_);
    if (!plain.empty()) inner_->receive(plain);
    if (has_ended) close();
  }

 private:
  void write(std::string_view bytes) override {
    if (!bytes.empty()) SSL_write(ssl_.get(), bytes.data(), static_cast<int>(bytes.size()));
    flush();
  }
  void close() override { link_.close(); }
  void after(Millis delay, std::function<void()> work) override {
    link_.after(delay, std::move(work));
  }

  void flush() {
    std::string encrypted(BIO_ctrl_pending(SSL_get_wbio(ssl_.get())), '\0');
    BIO_read(SSL_get_wbio(ssl_.get()), encrypted.data(), static_cast<int>(encrypted.size()));
    link_.write(encrypted);
  }

  Link& link_;
  const ServerContext& server_;
  std::unique_ptr<SSL, void (*)(SSL*)> ssl_;
  std::unique_ptr<Protocol> inner_;
};

}  // namespace

std::unique_ptr<Protocol> make_tls(Link& link, const ServerContext& server) {
  static const auto context = make_context();
  return std::make_unique<Tls>(link, server, context.get());
}

}  // namespace sidestep::check
