#include <future>
#include <iostream>

#include "client/tests/real_servers/kinds.h"

namespace sidestep::interop {

namespace {

/// `key`: for by_key(); empty: none.
void start_send(Sender& sender, const std::string& key = "") {
  client::Message message = sender.message();
  MessageInfo info = sender.register_message("async", message);
  client::SendOptions options;
  if (!key.empty()) {
    info.properties["__SHARDINGKEY"] = key;
    options.selector = client::by_key(key);
  }
  sender.producer().async_send(
      std::move(message), options,
      [&log = sender.log(), info](boost::system::error_code, const client::SendResult& result) {
        log.write(info, result);
      });
}

void repeat_until_end_of_input(Duration interval, const std::function<void()>& action) {
  const auto input = std::async(std::launch::async, [] { std::cin.get(); });
  while (input.wait_for(interval) == std::future_status::timeout) action();
}

}  // namespace

void send_steadily(Sender& sender) {
  repeat_until_end_of_input(50ms, [&] { start_send(sender); });
}

void send_quickly(Sender& sender) {
  repeat_until_end_of_input(10ms, [&] { start_send(sender); });
}

void send_with_keys(Sender& sender) {
  constexpr int kKeys = 16;
  repeat_until_end_of_input(100ms, [&] {
    for (int i = 0; i < 2 * kKeys; ++i) start_send(sender, "key-" + std::to_string(i % kKeys));
  });
}

void send_burst(Sender& sender) {
  constexpr int kMessages = 10000;
  for (int i = 0; i < kMessages; ++i) start_send(sender);
}

void send_burst_of_batches(Sender& sender) {
  constexpr int kBatches = 300;
  constexpr std::size_t kSize = 100;
  for (int i = 0; i < kBatches; ++i) {
    std::vector<client::Message> messages(kSize, sender.message());
    std::vector<MessageInfo> infos;
    for (client::Message& message : messages)
      infos.push_back(sender.register_message("batch", message));
    sender.producer().async_send_batch(
        std::move(messages),
        [&log = sender.log(), infos](boost::system::error_code, const client::SendResult& result) {
          for (std::size_t part = 0; part < infos.size(); ++part)
            log.write(infos[part], result, part);
        });
  }
}

}  // namespace sidestep::interop
