// Requests for servers with access control: how they are signed, and what a refusal says. The
// signatures were computed once by AclClientRPCHook of the published Java client 4.9.7.
#include <gtest/gtest.h>

#include <map>

#include "producer/secure/openssl.h"
#include "producer/secure/signer.h"
#include "protocol/frame.h"
#include "protocol/signature.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

using producer::Credentials;

const Credentials kAccount{.access_key = "producer-1", .secret_key = "s3cret-key"};

std::string signature_of(protocol::Command request, std::string_view body,
                         const Credentials& account = kAccount) {
  producer::Signer(account).sign(request, body);
  EXPECT_EQ(request.ext.at("AccessKey"), account.access_key);
  return request.ext.at("Signature");
}

protocol::SendRequest java_send() {
  return {.group = "orders",
          .topic = "Greetings",
          .default_topic = "TBW102",
          .queue_id = 3,
          .born = 1700000000000,
          .flag = -1,
          .properties = "TAGS\x01\u4f60\u597d\x02"};
}

// [PR-32]
TEST(Access, SignaturesAreThoseOfTheJavaClient) {
  const std::string body = "hello \u4e16";
  EXPECT_EQ(signature_of(protocol::to_command(java_send()), body), "rc59BjfM5jEAHLnJfE3yYL9f+p8=");
  Credentials temporary = kAccount;
  temporary.security_token = "token-7";
  EXPECT_EQ(signature_of(protocol::to_command(java_send()), body, temporary),
            "ZoLMXWUXFMAfTVKyQZZjd5BJhMc=");
  EXPECT_EQ(
      signature_of(
          protocol::to_command(protocol::UnregisterRequest{"10.0.0.1@DEFAULT@7", "orders"}), ""),
      "Ic6YcnhZMUu7L+IagXgvEejdee8=");
  EXPECT_EQ(signature_of({.code = to_int(protocol::RequestCode::heart_beat)}, "{}"),
            "YaHekemal/fSZciKsXp0WNQnAE4=");
}

// [PR-32]
TEST(Access, ASignedSendHasTheSameFieldsInBothForms) {
  for (const auto form : {protocol::HeaderForm::json, protocol::HeaderForm::binary}) {
    protocol::Command command = protocol::to_command(java_send());
    command.form = form;
    producer::Signer(kAccount).sign(command, "");
    protocol::Decoder decoder;
    decoder.feed(*protocol::encode(command));
    EXPECT_EQ((**decoder.next()).ext, command.ext);
  }
}

/// Counts the requests with a valid signature, by code. An invalid one fails the test.
struct SignatureChecker {
  Reaction operator()(const protocol::Command& request) const {
    const auto signature = request.ext.find("Signature");
    EXPECT_NE(signature, request.ext.end()) << "unsigned request " << request.code;
    if (signature == request.ext.end()) return refusal(kSystemError);
    EXPECT_EQ(signature->second, producer::hmac_sha1(kAccount.secret_key)(
                                     protocol::signed_bytes(request.ext, request.body)))
        << request.code;
    ++(*counts)[request.code];
    return {};
  }
  std::shared_ptr<std::map<std::int32_t, int>> counts =
      std::make_shared<std::map<std::int32_t, int>>();
};

// [PR-32]
TEST(Access, EveryRequestIsSigned) {
  SimCluster sim(1, 1);
  const SignatureChecker checker;
  sim.name_server.react(checker);
  sim.broker(0).react(checker);
  sim.start({.credentials = kAccount});
  ASSERT_TRUE(sim.send({.topic = "T", .body = std::string(10000, 'x')}).ok()) << "compressed";
  sim.producer->async_send_oneway({.topic = "T", .body = "x"}, {}, kIgnoreResult);
  sim.producer->async_send_batch({{.topic = "T", .body = "x"}, {.topic = "T", .body = "y"}}, {},
                                 kIgnoreResult);
  sim.environment.run_for(2000);
  sim.producer->async_shutdown([] {});
  sim.environment.run_for(2000);
  for (const std::int32_t code : {to_int(protocol::RequestCode::get_routeinfo_by_topic),
                                  to_int(protocol::RequestCode::send_message_v2),
                                  to_int(protocol::RequestCode::send_batch_message),
                                  to_int(protocol::RequestCode::unregister_client),
                                  to_int(protocol::RequestCode::heart_beat)})
    EXPECT_GT((*checker.counts)[code], 0) << code;
  EXPECT_EQ((*checker.counts)[to_int(protocol::RequestCode::send_message_v2)], 2);
}

std::string error_text_for(const std::string& remark, std::optional<Credentials> credentials) {
  SimCluster sim(1, 1);
  sim.start({.credentials = std::move(credentials)});
  sim.broker(0).react([remark](const protocol::Command&) { return refusal(kSystemError, remark); });
  return sim.send().error->text;
}

// [PR-32] The remarks are those of brokers 4.9.7 and 5.4.0.
TEST(Access, ARefusalNamesTheCause) {
  const std::string none =
      "the broker has access control, and this producer sends no access key; set "
      "Settings::credentials";
  EXPECT_EQ(
      error_text_for(
          "org.apache.rocketmq.acl.common.AclException: No accessKey is configured, org.apache",
          std::nullopt),
      none);
  EXPECT_EQ(error_text_for("username cannot be null.", std::nullopt), none);
  const std::string unknown = "the broker does not know the access key 'producer-1'";
  EXPECT_EQ(
      error_text_for(
          "org.apache.rocketmq.acl.common.AclException: No acl config for producer-1, org.apache",
          kAccount),
      unknown);
  EXPECT_EQ(error_text_for("User:producer-1 is not found.", kAccount), unknown);
  const std::string wrong =
      "the signature does not match the access key 'producer-1'; check the secret key";
  EXPECT_EQ(error_text_for("org.apache.rocketmq.acl.common.AclException: Check signature failed "
                           "for accessKey=producer-1, org",
                           kAccount),
            wrong);
  EXPECT_EQ(error_text_for("check signature failed.", kAccount), wrong);
  EXPECT_EQ(error_text_for("no space left", kAccount), "no space left");
  EXPECT_EQ(error_text_for("no space left", std::nullopt), "no space left");
}

template <class T>
concept Printable = requires(std::ostream& out, const T& value) { out << value; };
static_assert(Printable<std::string> && !Printable<Credentials> && !Printable<producer::Settings> &&
                  !Printable<producer::Tls>,
              "these have secrets, which might get into a log");

std::string credentials_error(const Credentials& credentials) {
  try {
    producer::check({.name_servers = "a:1", .credentials = credentials});
  } catch (const producer::SettingsError& error) {
    return error.what();
  }
  return "valid";
}

TEST(Access, IncompleteCredentialsAreRejectedWithoutShowingThem) {
  EXPECT_EQ(credentials_error(kAccount), "valid");
  EXPECT_EQ(credentials_error({.access_key = "", .secret_key = "hidden"}),
            "credentials.access_key: must not be empty");
  EXPECT_EQ(credentials_error({.access_key = "me", .secret_key = ""}),
            "credentials.secret_key: must not be empty");
  EXPECT_EQ(credentials_error(
                {.access_key = "me", .secret_key = "hidden", .security_token = "hidden\xff"}),
            "credentials.security_token: must be valid UTF-8");
}

// [PR-32]
TEST(Access, AServerThatQuotesTheTokenDoesNotRevealIt) {
  const Credentials account{"me", "hidden-1", "hidden-2"};
  EXPECT_EQ(error_text_for("token hidden-2 has expired", account), "token *** has expired");
  SimCluster sim(1, 1);
  sim.start({.credentials = account});
  sim.name_server.react(always(refusal(kSystemError, "bad token hidden-2")));
  const std::string text = sim.send().error->text;
  EXPECT_NE(text.find("bad token ***"), std::string::npos) << text;
}

TEST(Access, TheLogShowsNoSecret) {
  std::string logged;
  SimCluster sim(1, 1);
  sim.start({.credentials = Credentials{"me", "hidden-1", "hidden-2"},
             .log = [&logged](const auto& record) { logged += record.text; },
             .log_level = producer::LogLevel::debug});
  EXPECT_TRUE(sim.send().ok());
  const auto refuse = [](const protocol::Command&) {
    return refusal(kSystemError, "check signature failed.");
  };
  sim.name_server.react(refuse);
  sim.broker(0).react(refuse);
  EXPECT_FALSE(sim.send().ok());
  sim.environment.run_for(60000);
  EXPECT_NE(logged.find("check signature failed"), std::string::npos) << logged;
  EXPECT_EQ(logged.find("hidden"), std::string::npos) << logged;
}

// [PR-120]
TEST(Access, NewCredentialsSignAllLaterRequests) {
  SimCluster sim(1, 1);
  sim.start({.credentials = Credentials{"old", "old-secret", "old-token"}});
  sim.broker(0).react(always(test_cluster::busy()));
  sim.stream(1, 10);
  sim.broker(0).react([](const protocol::Command& request) {
    EXPECT_EQ(request.ext.at("AccessKey"), kAccount.access_key);
    EXPECT_FALSE(request.ext.contains("SecurityToken"));
    return SignatureChecker()(request);
  });
  // This send has already woken the producer, which will take the next one along with it.
  sim.producer->async_send({.topic = "T", .body = "x"}, [](auto...) {});
  sim.producer->set_credentials(kAccount);
  EXPECT_THROW(sim.producer->set_credentials({"no secret", ""}), producer::SettingsError);
  EXPECT_TRUE(sim.send().ok());
  sim.environment.run_for(5000);
  EXPECT_EQ(sim.broker(0).count(), 3U);
}

// [PR-32] [PR-54] [PR-120]
TEST(Access, ALongTokenIsRedactedEvenAfterItsRenewal) {
  const std::string token(5000, 't');
  SimCluster sim(1, 1);
  sim.create().set_credentials({"account", "secret", token});
  sim.producer->start();
  sim.broker(0).react([token](const auto&) {
    return delayed(50, refusal(kMessageIllegal, token + " has expired"));
  });
  const auto results = sim.stream(1, 10);
  sim.producer->set_credentials(kAccount);
  sim.environment.run_for(1000);
  EXPECT_EQ(results->at(0).error.value().text, "*** has expired");
}

}  // namespace
}  // namespace sidestep::test
