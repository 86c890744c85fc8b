// A RocketMQ producer: the full client, which follows the rule `strict`.
//
//   sidestep::client::Producer producer({.name_servers = "127.0.0.1:9876"});
//   producer.start();
//   const auto result = producer.send({.topic = "T", .body = "hello"});
//
// All member functions may be called from any thread. Every send has exactly one outcome, even
// during a shutdown. However, if your io_context is destroyed first, the callbacks of pending async
// sends are destroyed without being called.
//
// A producer does not work in a child process after fork(): every send ends at once with `forked`,
// on the calling thread. The destructor returns at once, too, and leaves memory and sockets as they
// are. Create producers after the fork.
#pragma once

#include <concepts>
#include <cstddef>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <sidestep/version.h>
#include "completion.h"
#include "counters.h"
#include "message_ref.h"
#include "settings.h"

namespace boost::asio {
class io_context;  // its header takes long to compile
}

namespace sidestep::test {
struct SimProducer;  // runs a producer in virtual time
}

namespace sidestep::client {

class Network;

/// Distinguishes a completion token from the optional argument before it.
template <class T>
concept IsToken = !std::convertible_to<T, OptionsRef> && !std::convertible_to<T, Duration>;

/// Sends messages to RocketMQ brokers. Call start() before the first send. Thread-safe.
///
/// Each constructor throws SettingsError for the first invalid setting or TLS file.
class Producer {
 public:
  using executor_type = boost::asio::any_io_executor;

  /// Runs on its own thread.
  explicit Producer(Settings settings);
  /// Runs on the threads that run `context`, which must outlive the producer and all calls of it.
  /// Before a shutdown, send() and a shutdown() without a limit block until some thread runs it.
  Producer(boost::asio::io_context& context, Settings settings);
  /// The same for any executor, such as a strand or that of a thread pool.
  Producer(const executor_type& executor, Settings settings);
  /// Shuts the producer down if you have not, and waits for pending sends like shutdown(). If the
  /// producer does not have its own thread, the destructor does not wait: then the context must
  /// exist until the shutdown has ended and all handlers have run.
  ~Producer();
  Producer(const Producer&) = delete;
  Producer& operator=(const Producer&) = delete;

  /// [PR-116] Runs the producer and the handlers without an executor of their own, one at a time.
  /// Do not block it, and destroy its copies before the producer.
  executor_type get_executor() const noexcept;

  /// Lets the producer accept sends. The first send opens the first connection.
  /// A second start() has no effect; after a shutdown it throws std::logic_error.
  void start();
  /// Waits until every pending send has ended, unregisters from the brokers, and closes the
  /// connections. Later sends end with `shut_down`. Sends that have not ended after `limit` end
  /// with `cancelled`; SendResult::may_be_stored tells what became of the message. If no thread
  /// runs your context, the call returns 2 s after `limit`, and the shutdown continues later.
  void shutdown(SaturatedDuration limit = kMaxDuration);
  /// Waits until every send that has begun by now has ended, but at most `limit`. Returns
  /// whether they all have.
  [[nodiscard]] bool flush(SaturatedDuration limit);
  /// [PR-120] Signs all later requests with these credentials, including the retries of pending
  /// sends. Throws SettingsError if they are malformed, and then keeps the old ones.
  void set_credentials(Credentials credentials);
  /// [PR-120] Reads the files now, and uses them for all later connections; open ones stay open.
  /// Throws SettingsError if a file is invalid or Settings::tls was not set, and then changes
  /// nothing.
  void set_tls(Tls tls);

  /// Sends a message and waits for the outcome. On a thread that runs the producer, this would
  /// block forever: there it throws std::logic_error.
  [[nodiscard]] SendResult send(Message message, SendOptions options = {});
  /// Sends several messages of one topic in one request.
  [[nodiscard]] SendResult send_batch(std::vector<Message> messages, SendOptions options = {});
  /// Sends a message without asking the broker for a response. Waits until the request was handed
  /// to the socket.
  [[nodiscard]] SendResult send_oneway(Message message, SendOptions options = {});

  /// [PR-143] Returns the topic's writable queues, from which to choose SendOptions::queue. It asks
  /// the name servers unless it knows some, for at most Settings::timeout. So it can serve as a
  /// readiness check.
  [[nodiscard]] QueuesResult queues(std::string topic);

  /// Sends a message without waiting for the outcome.
  ///
  /// `token` is a Boost.Asio completion token for void(boost::system::error_code, SendResult). The
  /// code is that of SendError::kind. Futures and coroutines throw it as a
  /// boost::system::system_error; with `as_tuple` or `redirect_error` you get the result of a
  /// failed send, too [PR-117].
  ///
  /// A handler with an executor, such as a coroutine, runs and is destroyed there [PR-118]. A plain
  /// function runs on the producer's strand, so it must not block. If it throws, the exception
  /// leaves run() of your context, which you may call again [PR-119]. On the producer's own thread,
  /// it ends the process.
  ///
  /// The default token is `deferred`, so `co_await producer.async_send(message)` works.
  /// Adapters such as `cancel_after` need Boost 1.86 [PR-116]. Their timers run on
  /// get_executor(), so the producer must exist until your handler has run. Use them on the
  /// executor that runs your handler: elsewhere, an early expiry races with the start of the send.
  /// If several threads run the context, a coroutine or a future needs a strand as its executor, or
  /// the adapter may lose the completion. SendOptions::timeout has none of these conditions.
  ///
  /// If the send is refused with `queue_full`, `not_started` or `shut_down`, its function runs on
  /// your thread, inside async_send() [PR-20]. So do not hold a mutex that the function locks.
  /// With Settings::block_when_full, async_send() first waits [PR-62]. After any error,
  /// SendResult::messages has the message.
  ///
  /// Asio's cancellation ends the send with `operation_aborted`, except that the type
  /// `total` is ignored [PR-48]. Use `as_tuple` with the operator
  /// `||`, which would discard the exception of a failed send and wait for the other operand.
  ///
  /// In a co_await, write `{.topic = "T"}` or the name of a variable, not `Message{.topic = "T"}`,
  /// which GCC 12 destroys twice. The same holds for `SendOptions{…}`.
  template <IsMessage M = MessageRef, class Token = boost::asio::deferred_t>
  auto async_send(M&& message, OptionsRef options = {}, Token&& token = {}) {
    return initiate<Token>(token, &Producer::submit,
                           Call{.message = std::forward<M>(message),
                                .mode = core::strict::Mode::async,
                                .options = options.copy()});
  }
  /// The same without options.
  template <IsMessage M = MessageRef, IsToken Token>
  auto async_send(M&& message, Token&& token) {
    return async_send(std::forward<M>(message), {}, std::forward<Token>(token));
  }
  /// Sends several messages of one topic in one request.
  template <class Token = boost::asio::deferred_t>
  auto async_send_batch(std::vector<Message> messages, OptionsRef options = {},
                        Token&& token = {}) {
    return initiate<Token>(token, &Producer::submit,
                           Call{.batch_messages = std::move(messages),
                                .as_batch = true,
                                .mode = core::strict::Mode::async,
                                .options = options.copy()});
  }
  /// The same with the default options.
  template <IsToken Token>
  auto async_send_batch(std::vector<Message> messages, Token&& token) {
    return async_send_batch(std::move(messages), {}, std::forward<Token>(token));
  }
  /// Completes when the request was handed to the socket.
  template <IsMessage M = MessageRef, class Token = boost::asio::deferred_t>
  auto async_send_oneway(M&& message, OptionsRef options = {}, Token&& token = {}) {
    return initiate<Token>(token, &Producer::submit,
                           Call{.message = std::forward<M>(message),
                                .mode = core::strict::Mode::oneway,
                                .options = options.copy()});
  }
  /// The same with the default options.
  template <IsMessage M = MessageRef, IsToken Token>
  auto async_send_oneway(M&& message, Token&& token) {
    return async_send_oneway(std::forward<M>(message), {}, std::forward<Token>(token));
  }
  /// queues() without blocking. `token` is a completion token for void(boost::system::error_code,
  /// QueuesResult).
  template <class Token = boost::asio::deferred_t>
  auto async_queues(std::string topic, Token&& token = {}) {
    return initiate<Token>(token, &Producer::begin_queues, std::move(topic));
  }
  /// shutdown() without blocking. `token` is a completion token for void(). A cancellation acts as
  /// if `limit` had expired.
  template <class Token = boost::asio::deferred_t>
  auto async_shutdown(SaturatedDuration limit = kMaxDuration, Token&& token = {}) {
    return initiate<Token>(token, &Producer::begin_shutdown, Duration(limit));
  }
  /// The same without a limit.
  template <IsToken Token>
  auto async_shutdown(Token&& token) {
    return async_shutdown(kMaxDuration, std::forward<Token>(token));
  }
  /// flush() without blocking. `token` is a completion token for void(). A cancellation ends only
  /// the wait; see pending().
  template <class Token = boost::asio::deferred_t>
  auto async_flush(Token&& token = {}) {
    return initiate<Token>(token, &Producer::begin_flush);
  }

  /// Returns the current metrics. client/examples/prometheus.h exports them to Prometheus.
  Counters counters() const;
  /// The number of pending sends.
  std::size_t pending() const;

 private:
  friend struct test::SimProducer;
  struct Impl;

  /// Settings::tls needs a TcpNetwork.
  Producer(std::shared_ptr<Network> network, Settings settings);

  /// Starts a send of any mode, by passing it to Pipeline::submit() in pipeline/pipeline.h.
  void submit(Callback<SendResult> callback, Call call);

  /// Starts an operation as Asio expects it, with one of the functions that take a Callback.
  template <class Token, class... Result, class... Arguments>
  auto initiate(Token& token, void (Producer::*begin)(Callback<Result...>, Arguments...),
                Arguments&&... arguments) {
    const auto start = [this, begin](auto handler, auto&&... own) {
      auto cancellation =
          completion::connect_cancellation(handler, [this] { return make_cancellation(); });
      (this->*begin)({completion::once<void(Result && ...)>(std::move(handler)), cancellation},
                     std::forward<decltype(own)>(own)...);
    };
    return boost::asio::async_initiate<Token, void(completion::CodeOf<Result>..., Result...)>(
        completion::Initiation<Producer, decltype(start)>{start, this}, token,
        std::move(arguments)...);
  }
  std::shared_ptr<Cancellation> make_cancellation() const;
  void begin_queues(Callback<QueuesResult> callback, std::string topic);
  void begin_flush(Callback<> callback);
  void begin_shutdown(Callback<> callback, Duration limit);
  SendResult wait_for(Call call);

  std::unique_ptr<Impl> impl_;
};

}  // namespace sidestep::client
