// Where completion handlers run and are destroyed, and what their exceptions do.
#include <boost/asio/any_completion_handler.hpp>
#include <boost/asio/as_tuple.hpp>
#include <boost/asio/bind_executor.hpp>
#include <boost/asio/co_spawn.hpp>
#include <boost/asio/experimental/awaitable_operators.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/strand.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <boost/asio/use_future.hpp>

#include "client/tests/unit/helpers.h"

namespace sidestep::test {
namespace {

namespace asio = boost::asio;

/// A producer on the test's context, and a broker.
class Handlers : public ::testing::Test {
 protected:
  void start(client::Settings settings = {}) {
    settings.name_servers = servers_.name_servers();
    producer_.emplace(context_, settings).start();
  }
  bool is_in_strand() const {
    using Strand = asio::strand<asio::io_context::executor_type>;
    return producer_->get_executor().target<Strand>()->running_in_this_thread();
  }
  /// Runs the context until it has no work, and returns how many exceptions have left it.
  int run() {
    context_.restart();
    for (int exceptions = 0;; ++exceptions) {
      try {
        context_.run_for(60s);
        EXPECT_TRUE(context_.stopped()) << "an operation does not end";
        return exceptions;
      } catch (const std::runtime_error&) {
      }
    }
  }
  static constexpr auto kThrow = [](const auto&...) { throw std::runtime_error("from a handler"); };

  RealCluster servers_;
  asio::io_context context_;
  std::optional<Producer> producer_;
};

// [PR-117] [PR-118]
TEST_F(Handlers, ACoroutineResumesOutsideTheStrandAndThrows) {
  start();
  const auto session = [this]() -> asio::awaitable<void> {
    co_await producer_->async_send(kMessage, asio::use_awaitable);
    EXPECT_FALSE(is_in_strand());
    co_await producer_->async_flush(asio::use_awaitable);
    EXPECT_FALSE(is_in_strand());
    co_await producer_->async_shutdown(asio::use_awaitable);
    EXPECT_FALSE(is_in_strand());
    co_await producer_->async_send(kMessage, asio::use_awaitable);
  };
  auto ended = asio::co_spawn(asio::make_strand(context_), session, asio::use_future);
  run();
  EXPECT_THROW(ended.get(), boost::system::system_error);
}

// [PR-116] [PR-143] GCC 12 destroys some temporaries twice in a co_await.
TEST_F(Handlers, ACoroutineMayWriteItsArgumentsInBraces) {
  start();
  const auto session = [this]() -> asio::awaitable<void> {
    const auto found = co_await producer_->async_queues("T", asio::use_awaitable);
    const std::string& broker = found.queues.at(0).broker_name;
    co_await producer_->async_send({.topic = "T", .body = "a body that needs the heap"},
                                   {.selector = by_key("a key that needs the heap")},
                                   asio::use_awaitable);
    co_await producer_->async_send(kMessage, {.queue = {{broker, 1}}}, asio::use_awaitable);
    co_await producer_->async_send(kMessage, {.queue = {broker, 1}}, asio::use_awaitable);
    co_await producer_->async_shutdown(asio::use_awaitable);
  };
  auto ended = asio::co_spawn(context_, session, asio::use_future);
  run();
  ended.get();
  EXPECT_EQ(producer_->counters().sent, 3U);
}

// [PR-48]
TEST_F(Handlers, ATimerCancelsAnAwaitedSend) {
  using asio::experimental::awaitable_operators::operator||;
  servers_.freeze(true);
  start();
  const auto session = [this]() -> asio::awaitable<void> {
    asio::steady_timer timer(context_, 50ms);
    co_await (producer_->async_send(kMessage, asio::as_tuple(asio::use_awaitable)) ||
              timer.async_wait(asio::use_awaitable));
    co_await producer_->async_shutdown(asio::use_awaitable);
  };
  auto ended = asio::co_spawn(context_, session, asio::use_future);
  run();
  ended.get();
  EXPECT_EQ(producer_->counters().failed[SendErrorKind::cancelled], 1U);
}

// [PR-118]
TEST_F(Handlers, OnlyThoseWithoutAnExecutorRunInTheStrand) {
  start();
  const auto expect = [this](bool in_strand) {
    return [this, in_strand](error_code, const SendResult&) {
      EXPECT_EQ(is_in_strand(), in_strand);
      kThrow();  // run() counts the calls
    };
  };
  producer_->async_send(kMessage, expect(true));
  producer_->async_send(kMessage, asio::bind_executor(context_, expect(false)));
  producer_->async_shutdown([] {});
  EXPECT_EQ(run(), 2);
}

// [PR-118]
TEST_F(Handlers, ATypeErasedOneKeepsItsExecutor) {
  start();
  const auto strand = asio::make_strand(context_);
  bool on_strand = false;
  asio::any_completion_handler<void(error_code, SendResult)> erased =
      asio::bind_executor(strand, [&](auto...) { on_strand = strand.running_in_this_thread(); });
  producer_->async_send(kMessage, std::move(erased));
  producer_->async_shutdown([] {});
  run();
  EXPECT_TRUE(on_strand);
}

// [PR-118]
TEST_F(Handlers, AFutureIsSetInTheStrand) {
  start();
  auto in_strand = producer_->async_send(
      kMessage, asio::use_future([this](error_code, const SendResult&) { return is_in_strand(); }));
  auto thrown = producer_->async_send(kMessage, asio::use_future(kThrow));
  producer_->async_shutdown([] {});
  EXPECT_EQ(run(), 0);
  EXPECT_TRUE(in_strand.get());
  EXPECT_THROW(thrown.get(), std::runtime_error);
}

// [PR-118]
TEST_F(Handlers, AreDestroyedOnTheirExecutor) {
  Producer own_thread({.name_servers = servers_.name_servers()});
  own_thread.start();
  std::atomic<int> destroyed_there = 0;
  for (int i = 0; i < 200; ++i) {
    asio::io_context context;
    {
      const auto strand = asio::make_strand(context);
      // It is const, so each move of the handler leaves a copy behind.
      const std::shared_ptr<void> session(nullptr, [&, strand](void*) {
        destroyed_there += strand.running_in_this_thread() ? 1 : 0;
      });
      own_thread.async_send(kMessage, asio::bind_executor(strand, [session](auto...) {}));
    }
    context.run();
  }
  EXPECT_EQ(destroyed_there, 200);
}

// [PR-119]
TEST_F(Handlers, EachSendEndsOnceAlthoughCallbacksThrow) {
  for (const auto linger : {0ms, 5ms}) {
    start({.linger = linger});
    std::vector<int> calls(200);
    for (std::size_t i = 0; i < calls.size(); ++i) {
      // An empty body fails before it reaches a connection.
      producer_->async_send({.topic = "T", .body = i < 10 ? "" : "x"}, [&calls, i](auto...) {
        ++calls[i];
        if (i % 2 == 0) kThrow();
      });
    }
    producer_->async_flush(kThrow);
    producer_->async_shutdown(kThrow);
    producer_->async_shutdown(kThrow);
    EXPECT_EQ(run(), 103);
    EXPECT_EQ(calls, std::vector(200, 1));
    EXPECT_EQ(producer_->counters().sent, 190U);
  }
}

// [PR-119]
TEST_F(Handlers, ALogThatThrowsLosesNoSend) {
  start({.log = kThrow});
  producer_->async_send(kMessage, [](auto...) {});
  producer_->async_shutdown([] {});
  EXPECT_GT(run(), 0);
  EXPECT_EQ(producer_->counters().sent, 1U);
}

// [PR-119]
TEST_F(Handlers, TheExceptionOfARefusalLeavesTheCall) {
  start({.max_pending = 1});
  producer_->async_send(kMessage, kThrow);
  EXPECT_THROW(producer_->async_send(kMessage, kThrow), std::runtime_error);
  producer_.reset();
  EXPECT_EQ(run(), 1);
}

// [PR-41] [PR-119]
TEST_F(Handlers, AFlushOutlivesTheProducer) {
  start();
  producer_->async_shutdown([] {});
  run();
  producer_->async_flush(kThrow);
  producer_.reset();
  EXPECT_EQ(run(), 1);
}

}  // namespace
}  // namespace sidestep::test
