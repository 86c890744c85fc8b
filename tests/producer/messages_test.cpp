#include <gtest/gtest.h>

#include "scripted_servers.h"

namespace sidestep::producer::test {
namespace {

TEST(Messages, TheRequestHasAllParts) {
  auto [servers, producer] = Scripted<Modern>({.producer_group = "shop"});
  const SendResult result = producer.send({.topic = "T",
                                           .body = std::string("a\0b", 3),
                                           .tags = "paid",
                                           .keys = {"k1", "k2"},
                                           .properties = {{"city", "杭州"}, {"DELAY", "2"}},
                                           .wait_store_msg_ok = false});
  const ScriptedServers::Call& call = servers->sends.at(0);
  EXPECT_EQ(call.message().group, "shop");
  EXPECT_EQ(call.message().topic, "T");
  EXPECT_EQ(call.message().broker_name, call.host);
  EXPECT_EQ(call.message().body, std::string("a\0b", 3));
  EXPECT_EQ(call.properties(), (protocol::Properties{{"TAGS", "paid"},
                                                     {"KEYS", "k1 k2"},
                                                     {"city", "杭州"},
                                                     {"DELAY", "2"},
                                                     {"WAIT", "false"},
                                                     {"UNIQ_KEY", result.msg_id}}));
}

// [TP-4]
TEST(Messages, AnInvalidOneReachesNoServerAndItsErrorNamesThePart) {
  auto [servers, producer] = Scripted<Modern>({.max_message_size = 5});
  const std::pair<Message, std::string> cases[] = {
      {{"a b", "x"}, "topic: "},
      {{"rmq_sys_wheel_timer", "x"}, "topic: "},
      {{"T", ""}, "body: "},
      {{"T", "123456"}, "body: "},
      {{.topic = "T", .body = "x", .tags = "a||b"}, "tags: "},
      {{.topic = "T", .body = "x", .keys = {"two words"}}, "keys: "},
      {{.topic = "T", .body = "x", .properties = {{"TRAN_MSG", "true"}}}, "properties.TRAN_MSG: "},
      {{.topic = "T", .body = "x", .properties = {{"TAGS", "a"}}}, "properties.TAGS: "},
      {{.topic = "T", .body = "x", .properties = {{"p", "\x01"}}}, "properties.p: "},
      {{.topic = "T", .body = "x", .properties = {{"p", std::string(32768, 'x')}}}, "properties: "},
      {{.topic = "T", .body = "x", .msg_id = "mine"}, "msg_id: "}};
  for (const auto& [message, part] : cases) {
    const SendError error = error_of(producer, message);
    EXPECT_EQ(error.cause, SendFailure::invalid_message);
    EXPECT_EQ(std::string(error.what()).substr(0, part.size()), part);
  }
  EXPECT_EQ(error_of(producer, kMessage, MessageQueue{"a", -1}).cause,
            SendFailure::invalid_message);
  EXPECT_TRUE(servers->queries.empty());
  EXPECT_TRUE(servers->sends.empty());
}

// [TP-5]
TEST(Messages, EachSendHasANewIdUnlessTheUserRepeatsOne) {
  auto [servers, producer] = Scripted<Modern>();
  servers->script = {kHangs};
  Message again = kMessage;
  again.msg_id = error_of(producer).msg_id;
  EXPECT_EQ(producer.send(again).msg_id, again.msg_id);
  EXPECT_EQ(servers->copies.front().msg_id, servers->copies.back().msg_id);
  EXPECT_NE(producer.send(kMessage).msg_id, again.msg_id);
  EXPECT_NE(Scripted<Modern>().producer.send(kMessage).msg_id.substr(0, 20),
            again.msg_id.substr(0, 20));
}

}  // namespace
}  // namespace sidestep::producer::test
