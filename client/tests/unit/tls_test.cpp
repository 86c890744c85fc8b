// Encrypted connections on real sockets: which servers the producer trusts, and what it says about
// the others.
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_future.hpp>
#include <cstdlib>
#include <filesystem>
#include <thread>

#include "client/tests/unit/helpers.h"
#include "client/tests/unit/tls_proxy.h"

namespace sidestep::test {
namespace {

using client::Tls;

/// The files of tests/certificates.sh, as long as the tests run.
class Certificates {
 public:
  Certificates() { EXPECT_EQ(std::system((CERTIFICATES " " + folder).c_str()), 0); }
  ~Certificates() { std::filesystem::remove_all(folder); }
  Certificates(const Certificates&) = delete;
  Certificates& operator=(const Certificates&) = delete;

  const std::string folder =
      (std::filesystem::path(testing::TempDir()) / ("certificates-" + std::to_string(getpid())))
          .string();
};

const std::string& certificates() {
  static const Certificates made;
  return made.folder;
}

/// A name server and a broker, each behind a TlsProxy with the certificate `name`, unless the
/// broker has one of its own.
struct TlsCluster {
  explicit TlsCluster(const std::string& name = "server", bool wants_certificate = false,
                      const std::optional<std::string>& broker_name = std::nullopt)
      : names_proxy(context, certificates(), name, wants_certificate, names.address()),
        broker_proxy(context, certificates(), broker_name.value_or(name), wants_certificate,
                     broker.address()) {
    names.set_route("T", test_cluster::make_route({{"a", broker_proxy.address()}}, 2));
    thread = std::thread([this] { context.run(); });
  }
  ~TlsCluster() {
    context.stop();
    thread.join();
  }
  TlsCluster(const TlsCluster&) = delete;
  TlsCluster& operator=(const TlsCluster&) = delete;

  boost::asio::io_context context;
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard{
      context.get_executor()};
  test_cluster::AsioEnvironment environment{context};
  test_cluster::NameServer names{environment, {"127.0.0.1", 0}};
  test_cluster::Broker broker{environment, "a", {"127.0.0.1", 0}};
  TlsProxy names_proxy, broker_proxy;
  std::thread thread;
};

/// Sends a message and returns "stored", or the error's text.
std::string send_result(const protocol::Address& name_server, std::optional<Tls> tls,
                        std::string body = "hello") {
  Producer producer(
      {.name_servers = protocol::text(name_server), .timeout = 10s, .tls = std::move(tls)});
  producer.start();
  const client::SendResult result = producer.send({.topic = "T", .body = std::move(body)});
  return result.ok() ? "stored" : result.error->text;
}

Tls trusting_test_ca() { return {.ca_file = certificates() + "/ca.pem"}; }

// [PR-33]
TEST(Tls, SendsToServersThatItTrusts) {
  TlsCluster servers;
  EXPECT_EQ(send_result(servers.names_proxy.address(), trusting_test_ca()), "stored");
  EXPECT_EQ(send_result(servers.names_proxy.address(), trusting_test_ca(), random_body(3000000)),
            "stored");
  const protocol::Address by_name{"localhost", servers.names_proxy.address().port};
  EXPECT_CONTAINS(send_result(by_name, trusting_test_ca()),
                  "it is for another host; set Tls::server_name");
  Tls named = trusting_test_ca();
  named.server_name = "server";
  EXPECT_EQ(send_result(by_name, named), "stored");
  EXPECT_CONTAINS(send_result(servers.names_proxy.address(), Tls{}),
                  "no trusted authority has signed it; set Tls::ca_file");
  EXPECT_EQ(send_result(servers.names_proxy.address(), Tls{.verify = false}), "stored");
}

// [PR-33]
TEST(Tls, AnUnusualNameDoesNotTurnTheCheckOff) {
  TlsCluster servers;
  for (const std::string& name :
       {std::string("fe80::1%1"), std::string("a\0b", 3), std::string(1, '\0')}) {
    Tls named = trusting_test_ca();
    named.server_name = name;
    EXPECT_CONTAINS(send_result(servers.names_proxy.address(), named),
                    name.starts_with("fe80") ? "IP address mismatch" : "name is invalid");
  }
}

// [PR-33] The name server and the broker have certificates for different names.
TEST(Tls, CanVerifyTheAuthorityWithoutTheName) {
  TlsCluster servers("server", /*wants_certificate=*/false, "client");
  const protocol::Address name_server{"localhost", servers.names_proxy.address().port};
  Tls tls = trusting_test_ca();
  EXPECT_CONTAINS(send_result(name_server, tls), "turn Tls::verify_name off");
  tls.verify_name = false;
  EXPECT_EQ(send_result(name_server, tls), "stored");
  EXPECT_CONTAINS(send_result(TlsCluster("expired").names_proxy.address(), tls), "it has expired");
  tls.ca_file = certificates() + "/client.pem";
  EXPECT_CONTAINS(send_result(name_server, tls), "no trusted authority has signed it");
  EXPECT_THROW(send_result(name_server, Tls{.verify_name = false}), client::SettingsError);
}

// [PR-33] [PR-59]
TEST(Tls, TheErrorOfARejectedBrokerNamesOnlyItsCertificate) {
  TlsCluster servers("server", /*wants_certificate=*/false, "expired");
  const std::string text = send_result(servers.names_proxy.address(), trusting_test_ca());
  EXPECT_CONTAINS(text, "it has expired or is not valid yet; renew it");
  EXPECT_FALSE(contains(text, "broker_addresses")) << text;
}

TEST(Tls, NamesTheServerInTheHandshake) {
  TlsCluster servers;
  boost::asio::post(servers.context, [&servers] { servers.broker_proxy.require_server_name(); });
  Tls named = trusting_test_ca();
  named.server_name = "server";
  EXPECT_EQ(send_result(servers.names_proxy.address(), named), "stored");
}

TEST(Tls, TrustsTheAuthoritiesOfTheSystem) {
  setenv("SSL_CERT_FILE", trusting_test_ca().ca_file.c_str(), 1);
  EXPECT_EQ(send_result(TlsCluster().names_proxy.address(), Tls{}), "stored");
  unsetenv("SSL_CERT_FILE");
}

// [PR-23]
TEST(Tls, AGlobalProducerSendsItsMessagesAtTheEndOfTheProgram) {
  TlsCluster servers;
  EXPECT_EQ(std::system((GLOBAL_PRODUCER " " + protocol::text(servers.names_proxy.address()) + " " +
                         trusting_test_ca().ca_file)
                            .c_str()),
            0);
  EXPECT_EQ(boost::asio::post(servers.context, boost::asio::use_future(
                                                   [&servers] { return servers.broker.count(); }))
                .get(),
            1U);
}

// [PR-33]
TEST(Tls, AnExpiredCertificateIsRejected) {
  TlsCluster servers("expired");
  EXPECT_CONTAINS(send_result(servers.names_proxy.address(), trusting_test_ca()),
                  "it has expired or is not valid yet; renew it");
  EXPECT_EQ(send_result(servers.names_proxy.address(), Tls{.verify = false}), "stored");
}

// [PR-33]
TEST(Tls, TheErrorSaysWhichSideHasNoTls) {
  TlsCluster servers;
  EXPECT_CONTAINS(send_result(servers.names_proxy.address(), std::nullopt),
                  "if the server wants TLS, turn it on");
  EXPECT_CONTAINS(send_result(servers.names.address(), trusting_test_ca()),
                  "if the server does not use TLS, turn it off");
}

// [PR-33] Unlike a name server without TLS, this server does not close the connection.
TEST(Tls, TheErrorForAServerThatWritesPlainTextSuggestsTurningTlsOff) {
  using boost::asio::ip::tcp;
  boost::asio::io_context context;
  tcp::acceptor acceptor(context, {boost::asio::ip::address_v4::loopback(), 0});
  const protocol::Address address{"127.0.0.1", acceptor.local_endpoint().port()};
  tcp::socket socket(context);
  std::thread server([&] {
    acceptor.accept(socket);
    socket.send(boost::asio::buffer("a greeting in plain text"));
  });
  EXPECT_CONTAINS(send_result(address, trusting_test_ca()),
                  "if the server does not use TLS, turn it off");
  server.join();
}

// [PR-33]
TEST(Tls, ShowsItsOwnCertificateIfAServerWantsOne) {
  TlsCluster servers("server", true);
  EXPECT_CONTAINS(send_result(servers.names_proxy.address(), trusting_test_ca()),
                  "wants a client certificate that it trusts; set Tls::certificate_file");
  Tls own = trusting_test_ca();
  own.certificate_file = certificates() + "/client.pem";
  own.key_file = certificates() + "/client.key";
  EXPECT_EQ(send_result(servers.names_proxy.address(), own), "stored");
  own.key_file = certificates() + "/locked.key";
  own.key_password = "opensesame";
  EXPECT_EQ(send_result(servers.names_proxy.address(), own), "stored");
}

// [PR-120]
TEST(Tls, LaterConnectionsUseARenewedCertificate) {
  const auto identity = [](const std::string& certificate, const std::string& key) {
    Tls tls = trusting_test_ca();
    tls.certificate_file = certificates() + "/" + certificate + ".pem";
    tls.key_file = certificates() + "/" + key + ".key";
    return tls;
  };
  TlsCluster servers("server", true);
  Producer producer({.name_servers = protocol::text(servers.names_proxy.address()),
                     .tls = identity("expired", "expired")});
  producer.start();
  EXPECT_CONTAINS(error_of(producer.send(kMessage)).text, "the client certificate has expired");
  producer.set_tls(identity("client", "client"));
  for (const char* wrong_key : {"expired", "ed25519"})
    EXPECT_THROW(producer.set_tls(identity("client", wrong_key)), client::SettingsError);
  // A blocking send does not wait for the pause after a failed connect or query.
  EXPECT_NO_THROW(producer.async_send(kMessage, boost::asio::use_future).get());
  producer.set_tls(identity("expired", "expired"));
  EXPECT_TRUE(producer.send(kMessage).ok()) << "open connections stay open";
}

// [PR-120]
TEST(Tls, CannotBeTurnedOnLater) {
  Producer producer({.name_servers = "127.0.0.1:1"});
  EXPECT_THROW(producer.set_tls({}), client::SettingsError);
}

// [PR-33]
TEST(Tls, TheErrorSaysThatAServersVersionIsTooOld) {
  TlsCluster servers;
  boost::asio::post(servers.context, [&servers] { servers.names_proxy.limit_version(); });
  EXPECT_CONTAINS(send_result(servers.names_proxy.address(), trusting_test_ca()),
                  "too old; enable TLS 1.2 or later there");
}

TEST(Tls, AServerThatDoesNotRespondToTheHandshakeTimesOut) {
  boost::asio::io_context context;
  TlsProxy::tcp::acceptor silent(context, {boost::asio::ip::make_address("127.0.0.1"), 0});
  Producer producer({.name_servers = "127.0.0.1:" + std::to_string(silent.local_endpoint().port()),
                     .connect_timeout = 200ms,
                     .tls = Tls{.verify = false}});
  producer.start();
  EXPECT_CONTAINS(producer.send({.topic = "T", .body = "x"}).error->text, "connecting timed out");
}

std::string load_result(const Tls& tls) {
  try {
    const Producer producer({.name_servers = "a:1", .tls = tls});
  } catch (const client::SettingsError& error) {
    return error.what();
  }
  return "valid";
}

TEST(Tls, FilesThatCannotBeLoadedAreRejected) {
  const std::string folder = certificates();
  EXPECT_EQ(load_result(trusting_test_ca()), "valid");
  EXPECT_CONTAINS(load_result({.ca_file = "/no/such/file"}),
                  "tls.ca_file: '/no/such/file' could not be loaded as a PEM file");
  EXPECT_CONTAINS(load_result({.certificate_file = folder + "/client.pem"}),
                  "tls.key_file: set both");
  EXPECT_CONTAINS(
      load_result({.certificate_file = folder + "/client.pem", .key_file = folder + "/server.key"}),
      "tls.key_file: ");
  const std::string locked = load_result({.certificate_file = folder + "/client.pem",
                                          .key_file = folder + "/locked.key",
                                          .key_password = "hidden"});
  EXPECT_CONTAINS(locked, "tls.key_file: ");
  EXPECT_EQ(locked.find("hidden"), std::string::npos);
}

// [PR-33]
TEST(Tls, TheErrorForAKeyInAnOldEncryptionNamesACommandThatConvertsIt) {
  const std::string folder = certificates();
  Tls tls{.certificate_file = folder + "/client.pem",
          .key_file = folder + "/rc4.key",
          .key_password = "opensesame"};
  const std::string convert = "openssl pkcs8 -topk8 -provider legacy -provider default";
  EXPECT_CONTAINS(load_result(tls), convert + " -in OLD -out NEW");

  const std::string converted = folder + "/converted.key";
  const std::string command = convert + " -in " + tls.key_file + " -out " + converted +
                              " -passin pass:opensesame -passout pass:opensesame";
  ASSERT_EQ(std::system(command.c_str()), 0);
  tls.key_file = converted;
  EXPECT_EQ(load_result(tls), "valid");
}

}  // namespace
}  // namespace sidestep::test
