#include <boost/asio/as_tuple.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/use_future.hpp>
#include <future>
#include <latch>
#include <vector>

#include "client/tests/real_servers/kinds.h"

namespace sidestep::interop {

namespace asio = boost::asio;
using client::Message;
using client::SendResult;

namespace {

// A failed send belongs in the log, so it must not throw.
const auto kFuture =
    asio::use_future([](boost::system::error_code, SendResult result) { return result; });

void sync(Sender& sender) {
  for (int i = 0; i < kMessagesPerKind; ++i) sender.send("sync", sender.message());
}

void callback(Sender& sender) {
  std::latch left(kMessagesPerKind);
  for (int i = 0; i < kMessagesPerKind; ++i) {
    Message message = sender.message();
    const MessageInfo info = sender.register_message("callback", message);
    sender.producer().async_send(
        std::move(message), {},
        [&sender, info, &left](boost::system::error_code, const SendResult& result) {
          sender.log().write(info, result);
          left.count_down();
        });
  }
  left.wait();
}

void future(Sender& sender) {
  std::vector<std::pair<MessageInfo, std::future<SendResult>>> in_flight;
  for (int i = 0; i < kMessagesPerKind; ++i) {
    Message message = sender.message();
    MessageInfo info = sender.register_message("future", message);
    in_flight.emplace_back(std::move(info),
                           sender.producer().async_send(std::move(message), {}, kFuture));
  }
  for (auto& [info, result] : in_flight) sender.log().write(info, result.get());
}

/// With a producer that uses the io_context of the caller.
void coroutine(Sender& sender) {
  asio::io_context context;
  client::Settings settings = sender.settings();
  settings.group = "interop_coroutine";
  client::Producer producer(context, std::move(settings));
  producer.start();
  const auto sends = [&]() -> asio::awaitable<void> {
    for (int i = 0; i < kMessagesPerKind; ++i) {
      Message message = sender.message();
      const MessageInfo info = sender.register_message("co_await", message);
      const auto done =
          co_await producer.async_send(std::move(message), asio::as_tuple(asio::use_awaitable));
      sender.log().write(info, std::get<SendResult>(done));
    }
    co_await producer.async_shutdown(asio::use_awaitable);
  };
  asio::co_spawn(context, sends, asio::detached);
  context.run();
}

void oneway(Sender& sender) {
  for (int i = 0; i < kMessagesPerKind; ++i) {
    Message message = sender.message();
    const MessageInfo info = sender.register_message("oneway", message);
    sender.log().write(info, sender.producer().send_oneway(std::move(message)));
  }
  for (int i = 0; i < kMessagesPerKind; ++i) {
    Message message = sender.message();
    const MessageInfo info = sender.register_message("oneway, async", message);
    sender.log().write(info,
                       sender.producer().async_send_oneway(std::move(message), {}, kFuture).get());
  }
}

/// The messages of a batch, and what to remember of them.
std::pair<std::vector<Message>, std::vector<MessageInfo>> parts(Sender& sender,
                                                                const std::string& kind) {
  std::pair<std::vector<Message>, std::vector<MessageInfo>> batch;
  for (int i = 0; i < kMessagesPerKind; ++i) {
    Message message = sender.message();
    message.tags = "part";
    message.keys = {"part-" + std::to_string(i)};
    batch.second.push_back(sender.register_message(kind, message));
    batch.first.push_back(std::move(message));
  }
  return batch;
}

void write(Sender& sender, const std::vector<MessageInfo>& infos, const SendResult& result) {
  for (std::size_t i = 0; i < infos.size(); ++i) sender.log().write(infos[i], result, i);
}

void batch(Sender& sender) {
  auto [messages, infos] = parts(sender, "batch");
  write(sender, infos, sender.producer().send_batch(std::move(messages)));
  auto [later, later_infos] = parts(sender, "batch, async");
  write(sender, later_infos,
        sender.producer().async_send_batch(std::move(later), {}, kFuture).get());
}

}  // namespace

void send_each_way(Sender& sender) {
  sync(sender);
  callback(sender);
  future(sender);
  coroutine(sender);
  oneway(sender);
  batch(sender);
}

}  // namespace sidestep::interop
