// The public class: it owns the thread and the pipeline, and turns callbacks into blocking calls.
#include "producer.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/strand.hpp>
#include <boost/asio/thread_pool.hpp>
#include <future>
#include <stdexcept>
#include <thread>
#include <tuple>

#include "assertion.h"
#include "sidestep/client/pipeline/pipeline.h"
#include "sidestep/client/sockets/openssl.h"
#include "sidestep/client/sockets/platform.h"
#include "sidestep/client/sockets/tcp_network.h"

namespace sidestep::client {

namespace {

using IoExecutor = asio::io_context::executor_type;

/// How long the destructor waits for the producer's own thread after the shutdown.
constexpr Duration kThreadExitLimit = 1s;
/// How long shutdown() waits for the user's context beyond its limit.
constexpr Duration kShutdownGrace = 2s;

constexpr const char* kForked = "a producer does not survive fork(); create one in the child";

SendError forked_error() { return {SendErrorKind::forked, 0, "", kForked}; }

/// The context of a producer with its own thread.
struct OwnThread {
  asio::io_context context{1};
  asio::executor_work_guard<IoExecutor> guard{context.get_executor()};
  std::promise<void> ended;
};

/// Null unless the executor has this type. (Before Boost 1.82, target() does not check that.)
template <class Executor>
const Executor* as(const asio::any_io_executor& executor) {
  return executor.target_type() == typeid(Executor) ? executor.target<Executor>() : nullptr;
}

template <class Executor>
std::shared_ptr<TcpNetwork> network_on(const Executor& serial, const auto& threads) {
  return std::make_shared<TcpNetwork>(serial,
                                      [threads] { return threads.running_in_this_thread(); });
}

/// Whether this thread runs the io_context or the thread pool below the executor's strands.
bool runs(const asio::any_io_executor& executor) {
  using PoolExecutor = asio::thread_pool::executor_type;
  const auto plain = asio::prefer(executor, asio::execution::outstanding_work.untracked);
  if (const auto* io = as<IoExecutor>(plain)) return io->running_in_this_thread();
  if (const auto* pool = as<PoolExecutor>(plain)) return pool->running_in_this_thread();
  const auto below = [](const auto* strand) {
    return strand && runs(strand->get_inner_executor());
  };
  return below(as<asio::strand<asio::any_io_executor>>(plain)) ||
         below(as<asio::strand<IoExecutor>>(plain)) || below(as<asio::strand<PoolExecutor>>(plain));
}

/// A blocking call may need any thread of a context. Of unknown executors, we cannot tell that.
std::shared_ptr<TcpNetwork> network_on(const asio::any_io_executor& executor) {
  if (!executor) throw SettingsError("executor", "must not be empty");
  if (const auto* plain = as<IoExecutor>(executor))
    return network_on(asio::make_strand(*plain), *plain);
  if (const auto* strand = as<asio::strand<IoExecutor>>(executor))
    return network_on(*strand, strand->get_inner_executor());
  const auto strand = asio::make_strand(executor);
  return std::make_shared<TcpNetwork>(
      strand, [strand, executor] { return strand.running_in_this_thread() || runs(executor); });
}

/// Starts an operation with a callback, and returns the future of the callback's argument. If the
/// context destroys the callback instead of calling it, the future has an exception.
template <class T>
std::future<T> future_of(const auto& start) {
  auto promise = std::make_shared<std::promise<T>>();
  std::future<T> future = promise->get_future();
  start([held = std::move(promise)](auto&&... value) { held->set_value(std::move(value)...); });
  return future;
}

/// Starts an operation with a callback, and waits for the callback's argument.
template <class Result>
Result result_of(const auto& start, Result if_context_gone) {
  try {
    return future_of<Result>(start).get();
  } catch (const std::future_error&) {
    if_context_gone.error = {SendErrorKind::cancelled, 0, "",
                             "the io_context of the producer was destroyed"};
    return if_context_gone;
  }
}

}  // namespace

struct Producer::Impl {
  Impl(std::shared_ptr<Network> network, Settings settings) {
    check(settings);
    if (settings.tls) {
      encrypted = std::dynamic_pointer_cast<TcpNetwork>(network);
      SIDESTEP_ASSERT(encrypted != nullptr);
      encrypted->set_streams(load_tls(*settings.tls));
    }
    pipeline = Pipeline::create(std::move(network), std::move(settings));
  }

  /// [PR-42] In a child process, another thread may have held any lock during the fork.
  bool is_in_child() const { return forks() != forks_at_creation; }
  void refuse_in_child() const {
    if (is_in_child()) throw std::logic_error(kForked);
  }
  void refuse_to_block(const std::string& function) const {
    if (!is_in_child() && pipeline->network().running_in_this_thread())
      throw std::logic_error("this thread runs the producer, so use async_" + function + "()");
  }

  const unsigned forks_at_creation = forks();
  std::shared_ptr<OwnThread> own;  ///< destroyed after the sockets and timers of the next members
  std::thread thread;
  std::shared_ptr<TcpNetwork> encrypted;  ///< the network, if the settings have TLS
  std::shared_ptr<Pipeline> pipeline;
};

Producer::Producer(Settings settings) {
  const auto own = std::make_shared<OwnThread>();
  const IoExecutor executor = own->context.get_executor();
  impl_ = std::make_unique<Impl>(network_on(executor, executor), std::move(settings));
  impl_->own = own;
  // Any exception on this thread ends the process, also a lack of memory.
  impl_->thread = start_thread([own] {
    own->context.run();
    own->ended.set_value();
  });
}

Producer::Producer(asio::io_context& context, Settings settings)
    : Producer(context.get_executor(), std::move(settings)) {}

Producer::Producer(const executor_type& executor, Settings settings)
    : Producer(network_on(executor), std::move(settings)) {}

Producer::Producer(std::shared_ptr<Network> network, Settings settings)
    : impl_(std::make_unique<Impl>(std::move(network), std::move(settings))) {}

Producer::~Producer() {
  if (impl_->is_in_child()) {
    std::ignore = impl_.release();  // its destructor might wait for a lock
    return;
  }
  const bool waits = impl_->own && !impl_->pipeline->network().running_in_this_thread();
  if (waits)
    shutdown();
  else if (!impl_->pipeline->has_ended())
    begin_shutdown({[] {}}, kMaxDuration);
  if (!impl_->own) return;
  impl_->own->guard.reset();
  if (!waits) {
    impl_->thread.detach();  // it ends after the shutdown
    return;
  }
  // Callbacks that keep starting new sends must not hold the destructor up forever.
  if (impl_->own->ended.get_future().wait_for(kThreadExitLimit) != std::future_status::ready)
    impl_->own->context.stop();
  impl_->thread.join();
}

Producer::executor_type Producer::get_executor() const noexcept {
  return impl_->pipeline->network().executor();
}

void Producer::start() {
  impl_->refuse_in_child();
  if (!impl_->pipeline->start())
    throw std::logic_error("this producer was shut down; create a new one");
}

// ---- Sends ----

SendResult Producer::send(Message message, SendOptions options) {
  return wait_for({.message = std::move(message), .options = std::move(options)});
}

SendResult Producer::send_batch(std::vector<Message> messages, SendOptions options) {
  return wait_for(
      {.batch_messages = std::move(messages), .as_batch = true, .options = std::move(options)});
}

SendResult Producer::send_oneway(Message message, SendOptions options) {
  return wait_for({.message = std::move(message),
                   .mode = core::strict::Mode::oneway,
                   .options = std::move(options)});
}

SendResult Producer::wait_for(Call call) {
  impl_->refuse_to_block("send");
  call.blocks = true;
  return result_of([&](auto done) { submit({std::move(done)}, std::move(call)); },
                   SendResult{.may_be_stored = true});
}

void Producer::submit(Callback<SendResult> callback, Call call) {
  if (impl_->is_in_child()) {
    const auto messages = call.messages();
    return callback.done({.error = forked_error(), .messages = {messages.begin(), messages.end()}});
  }
  impl_->pipeline->submit(std::make_unique<Job>(std::move(call), std::move(callback)));
}

std::shared_ptr<Cancellation> Producer::make_cancellation() const {
  auto cancellation = std::make_shared<Cancellation>();
  if (!impl_->is_in_child()) cancellation->pipeline = impl_->pipeline;
  return cancellation;
}

void cancel(const std::shared_ptr<Cancellation>& cancellation) {
  if (const auto pipeline = cancellation->pipeline.lock()) pipeline->cancel(cancellation);
}

// ---- The other operations ----

QueuesResult Producer::queues(std::string topic) {
  impl_->refuse_to_block("queues");
  if (impl_->pipeline->has_ended()) return {shut_down_error()};  // the context may have stopped
  return result_of([&](auto done) { begin_queues({std::move(done)}, std::move(topic)); },
                   QueuesResult());
}

void Producer::begin_queues(Callback<QueuesResult> callback, std::string topic) {
  if (impl_->is_in_child()) return callback.done({forked_error()});
  impl_->pipeline->find_queues(topic, std::move(callback));
}

bool Producer::flush(SaturatedDuration limit) {
  impl_->refuse_to_block("flush");
  if (impl_->is_in_child() || impl_->pipeline->has_ended()) return true;
  const auto cancellation = make_cancellation();
  const auto ended =
      future_of<void>([&](auto done) { begin_flush({std::move(done), cancellation}); });
  if (ended.wait_for(clamped(limit)) == std::future_status::ready) return true;
  cancel(cancellation);
  return impl_->pipeline->is_idle();
}

void Producer::begin_flush(Callback<> callback) {
  if (impl_->is_in_child()) return callback.done();
  impl_->pipeline->flush(std::move(callback));
}

void Producer::shutdown(SaturatedDuration limit) {
  impl_->refuse_to_block("shutdown");
  if (impl_->pipeline->has_ended()) return;  // the user's context may have stopped
  const auto ended = future_of<void>([&](auto done) { begin_shutdown({std::move(done)}, limit); });
  if (impl_->own) return ended.wait();
  // [PR-116] If the user's context runs, the shutdown ends soon after its limit. But it may not.
  ended.wait_for(clamped(limit) + kShutdownGrace);
}

void Producer::begin_shutdown(Callback<> callback, Duration limit) {
  if (impl_->is_in_child()) return callback.done();
  impl_->pipeline->shut_down(clamped(limit), std::move(callback));
}

void Producer::set_credentials(Credentials credentials) {
  impl_->refuse_in_child();
  check_credentials(credentials);
  impl_->pipeline->set_credentials(std::move(credentials));
}

void Producer::set_tls(Tls tls) {
  impl_->refuse_in_child();
  // [PR-33] The open connections would stay unencrypted.
  if (!impl_->encrypted) throw SettingsError("tls", "cannot be turned on later");
  impl_->pipeline->post(
      [tcp = impl_->encrypted, streams = load_tls(tls)] { tcp->set_streams(streams); });
}

Counters Producer::counters() const {
  return impl_->is_in_child() ? Counters() : impl_->pipeline->counters();
}

std::size_t Producer::pending() const {
  return impl_->is_in_child() ? 0 : impl_->pipeline->pending();
}

}  // namespace sidestep::client
