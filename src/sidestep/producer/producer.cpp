// The public class: it owns the thread and the pipeline, and turns callbacks into blocking calls.
#include "producer.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/strand.hpp>
#include <future>

#include "producer/layers/pipeline.h"
#include "producer/sockets/openssl.h"
#include "producer/sockets/platform.h"

namespace sidestep::producer {

namespace {

using IoExecutor = asio::io_context::executor_type;

constexpr const char* kForked =
    "fork() does not copy the producer's thread; create a new producer in the child process";

SendError forked_error() { return {SendErrorKind::forked, 0, "", kForked}; }
SendError context_gone_error() {
  return {SendErrorKind::cancelled, 0, "", "the io_context of the producer was destroyed"};
}

Duration checked_limit(Duration limit) { return std::clamp(limit, Duration::zero(), kMaxDuration); }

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

/// A blocking call may need any thread of an io_context. Of other executors, we cannot tell that.
std::shared_ptr<TcpNetwork> network_on(const asio::any_io_executor& executor) {
  if (!executor) throw SettingsError("executor", "must not be empty");
  if (const auto* plain = as<IoExecutor>(executor))
    return network_on(asio::make_strand(*plain), *plain);
  if (const auto* strand = as<asio::strand<IoExecutor>>(executor))
    return network_on(*strand, strand->get_inner_executor());
  const auto strand = asio::make_strand(executor);
  return network_on(strand, strand);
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

}  // namespace

struct Producer::Impl {
  Impl(std::shared_ptr<Network> network, Settings settings)
      : tcp(std::dynamic_pointer_cast<TcpNetwork>(network)), has_tls(settings.tls.has_value()) {
    try {
      check(settings);
      if (has_tls && !tcp) throw SettingsError("tls", "needs the producer's own network");
      if (has_tls) tcp->set_streams(load_tls(*settings.tls));
      pipeline = Pipeline::create(network, std::move(settings));
    } catch (const SettingsError&) {  // start() reports it, so no send uses these settings
      invalid_settings = std::current_exception();
      pipeline = Pipeline::create(network, {.name_servers = "localhost:9876"});
    }
  }

  /// [PR-42] In a child process, another thread may have held any lock during the fork.
  bool is_in_child() const { return forks() != forks_at_creation; }
  void refuse_in_child() const {
    if (is_in_child()) throw std::logic_error(kForked);
  }
  void refuse_to_block(const std::string& function) const {
    if (!is_in_child() && pipeline->network().running_in_this_thread())
      throw std::logic_error(function + "() would block forever on a thread that runs the " +
                             "producer; use async_" + function + "()");
  }

  const unsigned forks_at_creation = forks();
  std::shared_ptr<OwnThread> own;  ///< destroyed after the sockets and timers of the next members
  std::thread thread;
  const std::shared_ptr<TcpNetwork> tcp;
  const bool has_tls;
  std::shared_ptr<Pipeline> pipeline;
  std::exception_ptr invalid_settings;
  Impl* leaked_before = nullptr;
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
    // Its destructor might wait for a lock. The list keeps it reachable for leak checkers.
    static std::atomic<Impl*> last_leaked = nullptr;
    impl_->leaked_before = last_leaked.exchange(impl_.get());
    std::ignore = impl_.release();
    return;
  }
  const bool waits = impl_->own && !impl_->pipeline->network().running_in_this_thread();
  if (waits)
    shutdown();
  else if (!impl_->pipeline->has_ended())
    begin_shutdown(kMaxDuration, [] {}, nullptr);
  if (!impl_->own) return;
  impl_->own->guard.reset();
  if (!waits) {
    impl_->thread.detach();  // it ends after the shutdown
    return;
  }
  // Callbacks that keep starting new sends must not hold the destructor up forever.
  if (impl_->own->ended.get_future().wait_for(1s) != std::future_status::ready)
    impl_->own->context.stop();
  impl_->thread.join();
}

Producer::executor_type Producer::get_executor() const noexcept {
  return impl_->pipeline->network().executor();
}

void Producer::start() {
  impl_->refuse_in_child();
  if (impl_->invalid_settings) std::rethrow_exception(impl_->invalid_settings);
  if (!impl_->pipeline->start())
    throw std::logic_error("this producer was shut down; create a new one");
}

// ---- Sends ----

SendResult Producer::send(Message message, SendOptions options) {
  return wait_for({std::move(message), {}, false, core::Mode::sync, std::move(options)});
}

SendResult Producer::send_batch(std::vector<Message> messages, SendOptions options) {
  return wait_for({{}, std::move(messages), true, core::Mode::sync, std::move(options)});
}

SendResult Producer::send_oneway(Message message, SendOptions options) {
  return wait_for({std::move(message), {}, false, core::Mode::oneway, std::move(options)});
}

SendResult Producer::wait_for(Call call) {
  impl_->refuse_to_block("send");
  auto result = future_of<SendResult>(
      [&](SendCallback done) { submit(std::move(call), /*blocks=*/true, std::move(done)); });
  try {
    return result.get();
  } catch (const std::future_error&) {
    return {.error = context_gone_error(), .may_be_stored = true};
  }
}

void Producer::submit(Call call, bool blocks, SendCallback done,
                      std::shared_ptr<Cancellation> cancellation) {
  if (impl_->is_in_child()) {
    const auto messages = call.messages();
    return done({.error = forked_error(), .messages = {messages.begin(), messages.end()}});
  }
  auto job = std::make_shared<Job>(std::move(call));
  job->blocks = blocks;
  job->done = std::move(done);
  job->cancellation = std::move(cancellation);
  impl_->pipeline->submit(std::move(job));
}

std::shared_ptr<Cancellation> Producer::make_cancellation() const {
  auto cancellation = std::make_shared<Cancellation>();
  if (!impl_->is_in_child()) cancellation->pipeline = impl_->pipeline;
  return cancellation;
}

void cancel(const std::shared_ptr<Cancellation>& cancellation) {
  if (const auto pipeline = cancellation->pipeline.lock())
    asio::post(pipeline->network().executor(), [cancellation] {
      if (const auto mailbox = cancellation->mailbox.lock()) mailbox->cancel();
    });
}

// ---- The other operations ----

QueuesResult Producer::queues(std::string topic) {
  impl_->refuse_to_block("queues");
  if (impl_->pipeline->has_ended()) return {shut_down_error()};  // the context may have stopped
  auto result = future_of<QueuesResult>(
      [&](auto done) { begin_queues(std::move(topic), std::move(done), nullptr); });
  try {
    return result.get();
  } catch (const std::future_error&) {
    return {context_gone_error()};
  }
}

void Producer::begin_queues(std::string topic, std::function<void(QueuesResult&&)> done,
                            std::shared_ptr<Cancellation> cancellation) {
  if (impl_->is_in_child()) return done({forked_error()});
  impl_->pipeline->find_queues(std::move(topic), std::move(done), std::move(cancellation));
}

bool Producer::flush(SaturatedDuration limit) {
  impl_->refuse_to_block("flush");
  if (impl_->is_in_child() || impl_->pipeline->has_ended()) return true;
  const auto cancellation = make_cancellation();
  const auto ended =
      future_of<void>([&](auto done) { begin_flush(std::move(done), cancellation); });
  if (ended.wait_for(checked_limit(limit)) == std::future_status::ready) return true;
  cancel(cancellation);
  return pending() == 0;
}

void Producer::begin_flush(std::function<void()> done, std::shared_ptr<Cancellation> cancellation) {
  if (impl_->is_in_child()) return done();
  impl_->pipeline->flush(std::move(done), std::move(cancellation));
}

void Producer::shutdown(SaturatedDuration limit) {
  impl_->refuse_to_block("shutdown");
  if (impl_->pipeline->has_ended()) return;  // the user's context may have stopped
  const auto ended =
      future_of<void>([&](auto done) { begin_shutdown(limit, std::move(done), nullptr); });
  if (impl_->own) return ended.wait();
  // [PR-116] If the user's context runs, the shutdown ends soon after its limit. But it may not.
  ended.wait_for(checked_limit(limit) + 2s);
}

void Producer::begin_shutdown(Duration limit, std::function<void()> done,
                              std::shared_ptr<Cancellation> cancellation) {
  if (impl_->is_in_child()) return done();
  impl_->pipeline->shut_down(checked_limit(limit), std::move(done), std::move(cancellation));
}

void Producer::set_credentials(Credentials credentials) {
  impl_->refuse_in_child();
  check_credentials(credentials);
  impl_->pipeline->set_credentials(std::move(credentials));
}

void Producer::set_tls(Tls tls) {
  impl_->refuse_in_child();
  // [PR-33] The open connections would stay unencrypted.
  if (!impl_->has_tls || !impl_->tcp)
    throw SettingsError("tls", "cannot be turned on later; create the producer with Settings::tls");
  asio::post(get_executor(),
             [tcp = impl_->tcp, streams = load_tls(tls)] { tcp->set_streams(streams); });
}

Counters Producer::counters() const {
  return impl_->is_in_child() ? Counters() : impl_->pipeline->counters();
}

std::size_t Producer::pending() const {
  return impl_->is_in_child() ? 0 : impl_->pipeline->pending();
}

}  // namespace sidestep::producer
