// Requests for servers with access control: how they are signed, and what a refusal says.
#include <set>

#include "client/tests/unit/helpers.h"
#include "sidestep/client/sockets/openssl.h"
#include "sidestep/protocol/signature.h"

namespace sidestep::test {
namespace {

using client::Credentials;

const Credentials kAccount{.access_key = "producer-1", .secret_key = "s3cret-key"};

std::string signature_of(const protocol::ExtFields& fields, std::string_view body) {
  return client::hmac_sha1(kAccount.secret_key)(protocol::signed_bytes(fields, body));
}

bool has_valid_signature(const protocol::Command& request) {
  return request.ext.at("AccessKey") == kAccount.access_key &&
         request.ext.at("Signature") == signature_of(request.ext, request.body);
}

// [PR-32] The signatures were computed by AclClientRPCHook of the published Java client 4.9.7.
TEST(Access, SignaturesAreThoseOfTheJavaClient) {
  const protocol::SendRequest request{.group = "orders",
                                      .topic = "Greetings",
                                      .default_topic = "TBW102",
                                      .queue_id = 3,
                                      .born = 1700000000000,
                                      .flag = -1,
                                      .properties = "TAGS\x01\u4f60\u597d\x02"};
  protocol::ExtFields fields = protocol::to_command(request).ext;
  fields["AccessKey"] = kAccount.access_key;
  EXPECT_EQ(signature_of(fields, "hello \u4e16"), "rc59BjfM5jEAHLnJfE3yYL9f+p8=");
  fields["SecurityToken"] = "token-7";
  EXPECT_EQ(signature_of(fields, "hello \u4e16"), "ZoLMXWUXFMAfTVKyQZZjd5BJhMc=");
  EXPECT_EQ(signature_of({{"AccessKey", kAccount.access_key}}, "{}"),
            "YaHekemal/fSZciKsXp0WNQnAE4=");
}

// [PR-32]
TEST(Access, EveryRequestIsSigned) {
  std::set<std::int32_t> codes;
  SimCluster sim(1, 1);
  const auto check = [&codes](const protocol::Command& request) {
    EXPECT_TRUE(has_valid_signature(request)) << request.code;
    EXPECT_EQ(request.ext.at("SecurityToken"), "token");
    codes.insert(request.code);
    return Reaction{};
  };
  sim.name_server.react(check);
  sim.broker(0).react(check);
  sim.start({.credentials = {{kAccount.access_key, kAccount.secret_key, "token"}}});
  EXPECT_TRUE(sim.send({.topic = "T", .body = std::string(10000, 'x'), .tags = "\u4f60"}).ok());
  EXPECT_TRUE(sim.send_oneway().ok());
  EXPECT_TRUE(send_batch(sim, {kMessage, kMessage}).ok());
  sim.producer->async_shutdown([] {});
  sim.environment.run_for(1000);
  EXPECT_EQ(codes.size(), 5U) << "route query, heartbeat, send, batch and unregistration";
}

// [PR-32] The remarks are those of brokers 4.9.7 and 5.4.0.
TEST(Access, ARefusalNamesTheCause) {
  const std::pair<const char*, const char*> cases[] = {
      {"AclException: No accessKey is configured, org.apache", "set Settings::credentials"},
      {"username cannot be null.", "set Settings::credentials"},
      {"AclException: No acl config for producer-1, org.apache", "does not know the access key"},
      {"User:producer-1 is not found.", "does not know the access key"},
      {"AclException: Check signature failed for accessKey=producer-1", "check the secret key"},
      {"check signature failed.", "check the secret key"}};
  for (const auto& [remark, remedy] : cases) {
    SimCluster sim(1, 1);
    sim.start({.credentials = kAccount});
    sim.broker(0).react(always(refusal(kSystemError, remark)));
    EXPECT_CONTAINS(error_of(sim.send_sync()).text, remedy);
    sim.name_server.react(always(refusal(kSystemError, remark)));  // as a proxy does
    EXPECT_CONTAINS(error_of(sim.send_sync({"U", "x"})).text, remedy);
  }
}

template <class T>
concept Printable = requires(std::ostream& out, const T& value) { out << value; };
static_assert(Printable<std::string> && !Printable<Credentials> && !Printable<client::Settings> &&
                  !Printable<client::Tls>,
              "these have secrets, which might get into a log");

// [PR-32] [PR-120]
TEST(Access, AServerThatQuotesTheTokenDoesNotRevealItEvenAfterARenewal) {
  const std::string token = "hidden" + std::string(5000, 't');
  std::string texts;
  SimCluster sim(1, 1);
  sim.start({.credentials = {{"me", "hidden-key", token}},
             .log = [&texts](const auto& record) { texts += record.text; }});
  const Reaction quote = delayed(50, refusal(kMessageIllegal, token + " has expired"));
  sim.broker(0).react(always(quote));
  const auto results = sim.stream(1, 10);
  sim.producer->set_credentials(kAccount);
  sim.name_server.react(always(quote));
  texts += error_of(sim.send_sync({"U", "x"})).text;
  EXPECT_CONTAINS(error_of(results->at(0)).text, "*** has expired");
  sim.environment.run_for(1);
  EXPECT_CONTAINS(texts, "*** has expired");
  EXPECT_FALSE(contains(texts, "hidden")) << texts;
}

// [PR-120]
TEST(Access, NewCredentialsSignAllLaterRequests) {
  SimCluster sim(1, 1);
  sim.start({.credentials = {{"old", "old-secret", "old-token"}}});
  sim.broker(0).react([](const protocol::Command& request) {
    const bool is_new = has_valid_signature(request) && !request.ext.contains("SecurityToken");
    return is_new ? Reaction{} : test_cluster::busy();
  });
  const auto waiting = sim.stream(1, 10);
  sim.producer->set_credentials(kAccount);
  EXPECT_THROW(sim.producer->set_credentials({"no secret", ""}), client::SettingsError);
  EXPECT_EQ(brokers_tried(sim.send()), "a");
  finish(sim);
  EXPECT_TRUE(waiting->at(0).ok());
}

}  // namespace
}  // namespace sidestep::test
