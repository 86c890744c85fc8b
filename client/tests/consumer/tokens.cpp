// Sends with each kind of completion token. Asio's headers come after the producer's, which does
// not include most of them.
#include <sidestep/client/producer.h>

#include <boost/asio/any_completion_handler.hpp>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/io_context_strand.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/strand.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/use_future.hpp>
#if BOOST_VERSION >= 108600
#include <boost/asio/cancel_after.hpp>
#include <boost/asio/ip/tcp.hpp>
#endif

#include <iostream>
#include <thread>

namespace asio = boost::asio;
using namespace std::chrono_literals;
using boost::system::error_code;
using sidestep::client::Producer;
using sidestep::client::SendErrorKind;
using sidestep::client::SendResult;

namespace {

error_code thrown_by(std::future<SendResult> future) {
  try {
    future.get();
  } catch (const boost::system::system_error& error) {
    return error.code();
  }
  return {};
}

/// Whether the context runs until the send has ended, and the callback runs on `executor`.
template <class Executor>
bool calls_on(Producer& producer, asio::io_context& context, Executor executor) {
  const auto on_executor = std::make_shared<bool>(false);
  producer.async_send({.topic = "T", .body = "x"}, {},
                      asio::bind_executor(executor, [=](error_code, const SendResult&) {
                        *on_executor = executor.running_in_this_thread();
                      }));
  context.restart();
  context.run();
  return *on_executor;
}

asio::awaitable<void> await_send(Producer& producer, asio::io_context& context, bool& on_executor) {
  error_code error;
  const SendResult result = co_await producer.async_send(
      {.topic = "T", .body = "x"}, {}, asio::redirect_error(asio::use_awaitable, error));
  on_executor =
      error == result.error.value().kind && context.get_executor().running_in_this_thread();
}

#if BOOST_VERSION >= 108600
/// Throws if a completion is lost, as happens without the strand.
void cancel_after_on_two_threads() {
  asio::io_context context;
  auto work = asio::make_work_guard(context);
  const auto run = [&context] { context.run(); };
  std::thread first(run), second(run);
  Producer producer(context, {.name_servers = "127.0.0.1:1"});
  producer.start();
  const auto on_strand = asio::bind_executor(producer.get_executor(), asio::use_future);
  for (int i = 0; i < 1000; ++i) producer.async_flush(asio::cancel_after(1s, on_strand)).get();
  producer.shutdown();
  work.reset();
  first.join();
  second.join();
}
#endif

}  // namespace

int main() {
  asio::io_context context;
  Producer producer({.name_servers = "127.0.0.1:1", .async_timeout = 50ms});
  producer.start();
  bool all = true;
  const auto expect = [&all](bool works, const char* token) {
    if (!works) std::cerr << "a send does not end as expected with " << token << "\n";
    all = all && works;
  };
  expect(thrown_by(producer.async_send({.topic = "T", .body = "x"}, {}, asio::use_future)).failed(),
         "use_future");
  expect(calls_on(producer, context, context.get_executor()), "an io_context");
  expect(calls_on(producer, context, asio::make_strand(context)), "a strand");
  expect(calls_on(producer, context, asio::io_context::strand(context)), "io_context::strand");
  bool on_executor = false;
  asio::co_spawn(context, await_send(producer, context, on_executor), asio::detached);
  context.restart();
  context.run();
  expect(on_executor, "use_awaitable");
  std::promise<bool> ok;
  asio::any_completion_handler<void(error_code, SendResult)> erased =
      [&ok](error_code, const SendResult& result) { ok.set_value(result.ok()); };
  producer.async_send({.topic = "T", .body = "x"}, {}, std::move(erased));
  expect(!ok.get_future().get(), "any_completion_handler");
  const sidestep::client::Message message{.topic = "T", .body = "x"};
  const sidestep::client::SendOptions options;
  expect(thrown_by(producer.async_send(message)(asio::use_future)).failed() &&
             thrown_by(producer.async_send(message, options)(asio::use_future)).failed() &&
             thrown_by(producer.async_send_batch({message})(asio::use_future)).failed(),
         "the default token");
#if BOOST_VERSION >= 108600
  // This name server accepts connections, and never responds.
  const asio::ip::tcp::acceptor server(context, {asio::ip::address_v4::loopback(), 0});
  Producer waiting({.name_servers = "127.0.0.1:" + std::to_string(server.local_endpoint().port())});
  waiting.start();
  auto late = waiting.async_send(message, asio::cancel_after(50ms, asio::use_future));
  expect(thrown_by(std::move(late)) == SendErrorKind::cancelled, "cancel_after");
  // Each completion cancels a timer. In a race between the two, the promise would be broken.
  for (int i = 0; i < 1000; ++i)
    producer.async_flush(asio::cancel_after(1s, asio::use_future)).get();
  cancel_after_on_two_threads();
#endif
  producer.shutdown();
  return all ? 0 : 1;
}
