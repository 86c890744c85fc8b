#include <random>
#include <span>
#include <vector>

#include "client/tests/real_servers/kinds.h"

namespace sidestep::interop {

using client::Message;

namespace {

constexpr std::size_t kMaxBodySize = 4194304;  ///< bytes; the largest allowed body
// é, the euro sign, a smiley: 2, 3 and 4 bytes in UTF-8
const std::string kNonAscii = "\xC3\xA9\xE2\x82\xAC\xF0\x9F\x98\x80";

/// Random bytes, which cannot be compressed.
std::string random_bytes(std::size_t size) {
  std::mt19937 random(1);
  std::string body(size, '\0');
  for (char& c : body) c = static_cast<char>(random());
  return body;
}

/// To each queue of the topic, by name.
void named_queue(Sender& sender) {
  std::vector<MessageQueue> queues;
  sender.send("selector", sender.message(),
              {.selector = [&queues](std::span<const MessageQueue> all) {
                queues.assign(all.begin(), all.end());
                return all.size() - 1;
              }});
  for (const MessageQueue& queue : queues)
    sender.send("queue " + queue.broker_name + "/" + std::to_string(queue.queue_id),
                sender.message(), {.queue = queue});
}

void by_key(Sender& sender) {
  for (int i = 0; i < kMessagesPerKind; ++i) {
    Message message = sender.message();
    MessageInfo info = sender.register_message("by key", message);
    info.key = "order-" + kNonAscii + std::to_string(i % 7);
    info.properties["__SHARDINGKEY"] = info.key;
    sender.send(info, std::move(message), {.selector = client::by_key(info.key)});
  }
}

void properties(Sender& sender) {
  Message message = sender.message();
  message.tags = "red";
  message.keys = {"k1", "k2", kNonAscii};
  message.flag = 7;
  message.properties = {{"colour", "blue"},
                        {kNonAscii, kNonAscii},
                        {"blanks", " a  b "},
                        {"json", R"({"a":[1,"x"]})"}};
  sender.send("properties", std::move(message));
  Message many = sender.message();
  for (int i = 0; i < 200; ++i)
    many.properties["name-" + std::to_string(i)] = std::string(100, 'v');
  sender.send("properties, 20 KiB", std::move(many));
  Message unsafe = sender.message();
  unsafe.wait_stored = false;
  sender.send("wait_stored off", std::move(unsafe));
}

/// [PR-155] Old brokers must get only the first message.
void delayed(Sender& sender, bool has_old_brokers) {
  const auto send_timed = [&](const std::string& kind, Message message) {
    MessageInfo info = sender.register_message(kind, message);
    info.stored = !has_old_brokers;
    sender.send(info, std::move(message));
  };
  Message message = sender.message();
  message.delay_level = 1;
  message.tags = "later";
  sender.send("delay level 1", std::move(message));
  Message timed = sender.message();
  timed.delay = 3s;
  send_timed("delay 3 s", std::move(timed));
  Message dated = sender.message();
  dated.deliver_at = std::chrono::system_clock::now() + 4s;
  send_timed("delivery at a time of day", std::move(dated));
}

void bodies(Sender& sender) {
  sender.send("one byte", sender.message("x"));
  Message text = sender.message(std::string(200000, 'x'));
  MessageInfo compressed = sender.register_message("compressed, 200 KB", text);
  compressed.compressed = true;
  sender.send(compressed, std::move(text));
  Message half =
      sender.message(random_bytes(kMaxBodySize / 2) + std::string(kMaxBodySize / 2, 'x'));
  MessageInfo large = sender.register_message("compressed, 4 MiB", half);
  large.compressed = true;
  sender.send(large, std::move(half));
  Message raw = sender.message(random_bytes(kMaxBodySize));
  const MessageInfo largest = sender.register_message("4 MiB", raw);
  sender.send(largest, std::move(raw));
}

/// The producer refuses the first message, the broker the second.
void refused(Sender& sender) {
  Message large = sender.message(std::string(kMaxBodySize + 1, 'x'));
  MessageInfo too_large = sender.register_message("4 MiB + 1 byte", large);
  too_large.stored = false;
  sender.send(too_large, std::move(large));
  Message nowhere = sender.message();
  MessageInfo no_queue = sender.register_message("nonexistent queue", nowhere);
  no_queue.stored = false;
  sender.send(no_queue, std::move(nowhere), {.queue = MessageQueue{"broker-a", 99}});
}

}  // namespace

void send_each_content(Sender& sender, bool has_old_brokers) {
  named_queue(sender);
  by_key(sender);
  properties(sender);
  delayed(sender, has_old_brokers);
  bodies(sender);
  refused(sender);
}

}  // namespace sidestep::interop
