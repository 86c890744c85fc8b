#include <boost/asio/io_context.hpp>
#include <stdexcept>

#include "client/tests/real_servers/kinds.h"

namespace sidestep::interop {

namespace {

/// A producer with `linger` that sends to the topic of a sender. It runs only during finish().
class Batching {
 public:
  explicit Batching(Sender& sender) : sender_(sender), producer_(context_, settings()) {
    producer_.start();
  }

  /// `key`: for by_key(); empty: none. `stored`: whether the servers should store the message.
  void send(const std::string& kind, client::Message message, const std::string& key,
            bool stored = true) {
    MessageInfo info = sender_.register_message(kind, message);
    info.stored = stored;
    if (!key.empty()) info.properties["__SHARDINGKEY"] = info.key = key;
    const client::SendOptions options{.selector =
                                          key.empty() ? client::Selector() : client::by_key(key)};
    producer_.async_send(std::move(message), options,
                         [this, info](boost::system::error_code, const client::SendResult& result) {
                           sender_.log().write(info, result);
                         });
    messages_ += stored ? 1 : 0;
  }
  void finish() {
    producer_.async_shutdown([] {});
    context_.run();
    // Refused batches do not count, because the producer splits them down to single messages.
    std::int64_t requests = 0;
    for (const auto& [name, broker] : producer_.counters().brokers)
      requests += static_cast<std::int64_t>(broker.attempts.at(client::AttemptStatus::stored));
    if (requests * 4 > messages_)
      throw std::runtime_error("linger has made too few batches, so the test shows nothing");
  }

 private:
  client::Settings settings() {
    client::Settings settings = sender_.settings();
    settings.group = "interop_linger";
    settings.async_timeout = 60s;
    settings.linger = 200ms;
    settings.batch_size = 4000;
    return settings;
  }

  Sender& sender_;
  int messages_ = 0;
  boost::asio::io_context context_;
  client::Producer producer_;
};

}  // namespace

void send_with_linger(Sender& sender) {
  Batching batching(sender);
  for (int i = 0; i < 20 * kMessagesPerKind; ++i) {
    client::Message message = sender.message();
    message.tags = "tag-" + std::to_string(i % 3);
    message.keys = {"key-" + std::to_string(i), "all"};
    message.flag = i;
    message.properties = {{"colour", "no. " + std::to_string(i)}};
    if (i % 100 == 0) message.delay_level = 1;
    const bool is_keyed = i % 2 == 1;
    batching.send(is_keyed ? "linger, by key" : "linger", std::move(message),
                  is_keyed ? "order-" + std::to_string(i % 7) : "");
  }
  batching.finish();
}

void send_through_proxy(Sender& sender, bool is_fifo) {
  Batching batching(sender);
  for (const std::string key : {"", "order-1"}) {
    const bool stored = is_fifo != key.empty();
    const std::string suffix = key.empty() ? "" : ", by key";
    const client::SendOptions options{
        .timeout = 10s, .selector = key.empty() ? client::Selector() : client::by_key(key)};
    std::vector<client::Message> messages{sender.message("alone"), sender.message("first"),
                                          sender.message("second")};
    std::vector<MessageInfo> infos;
    for (client::Message& message : messages) {
      infos.push_back(
          sender.register_message((infos.empty() ? "sync" : "batch") + suffix, message));
      infos.back().stored = stored;
      if (!key.empty()) infos.back().properties["__SHARDINGKEY"] = key;
    }
    sender.send(infos[0], messages[0], options);
    const client::SendResult result =
        sender.producer().send_batch({messages[1], messages[2]}, options);
    for (const std::size_t part : {0U, 1U}) sender.log().write(infos[1 + part], result, part);
    for (int i = 0; i < kMessagesPerKind; ++i)
      batching.send("linger" + suffix, sender.message(), key, stored);
  }
  batching.finish();
}

}  // namespace sidestep::interop
