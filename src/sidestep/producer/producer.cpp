#include "producer/producer.h"

#include <stdexcept>

#include "producer/impl.h"

namespace sidestep::producer {

namespace {

/// What the caller of a blocking send waits for. If the context is destroyed, so are the promises,
/// which ends the wait.
struct BlockingSend {
  /// Set while the caller waits for its turn to run the selector [PR-43].
  std::optional<std::promise<SelectorTask>> selector;
  std::promise<SendResult> outcome;

  void wake(SelectorTask work) {
    if (selector) std::exchange(selector, std::nullopt)->set_value(std::move(work));
  }
};

/// A running context ends a shutdown within this time after its limit [PR-23] [PR-24].
constexpr milliseconds kMaxShutdownOverrun{2000};

boost::asio::io_context& context_of(const Producer::executor_type& executor) {
  using Executor = boost::asio::io_context::executor_type;
  if (!executor || executor.target_type() != typeid(Executor))
    throw SettingsError("executor", "must be the result of io_context::get_executor()");
  return executor.target<Executor>()->context();
}

bool is_ready_within(const std::future<void>& future, Duration limit) {
  return future.wait_for(std::clamp(limit, Duration::zero(), kMaxDuration)) ==
         std::future_status::ready;
}

void call_unless_called(const std::shared_ptr<std::function<void()>>& handler) {
  if (handler && *handler) std::exchange(*handler, nullptr)();
}

}  // namespace

Producer::Producer(Settings settings) {
  const auto own = std::make_shared<Impl::OwnThread>();
  impl_ = std::make_shared<Impl>(own, &own->context, nullptr, std::move(settings));
  impl_->start_own_thread();
}

Producer::Producer(boost::asio::io_context& context, Settings settings)
    : impl_(std::make_shared<Impl>(nullptr, &context, nullptr, std::move(settings))) {}

Producer::Producer(const executor_type& executor, Settings settings)
    : Producer(context_of(executor), std::move(settings)) {}

Producer::Producer(Environment& environment, Settings settings)
    : impl_(std::make_shared<Impl>(nullptr, nullptr, &environment, std::move(settings))) {}

Producer::~Producer() {
  if (impl_->is_in_child()) {
    // [PR-42] its destructor could wait for a lock that another thread held during the fork
    impl_->leak();
    return;
  }
  if (!impl_->has_ended()) {
    if (!impl_->has_own_thread() || impl_->running_in_this_thread())
      begin_shutdown(kMaxDuration, [] {});
    else
      shutdown();
  }
  impl_->stop_thread();
}

Producer::executor_type Producer::get_executor() const noexcept { return impl_->get_executor(); }
Producer::executor_type Producer::inner_executor() const { return impl_->inner_executor(); }

void Producer::start() { impl_->start(); }

void Producer::shutdown(SaturatedDuration limit) {
  if (impl_->running_in_this_thread())
    throw std::logic_error(
        "shutdown() would block forever on the producer's own thread; use async_shutdown()");
  if (impl_->has_ended()) return;  // the user's context may have stopped
  const boost::asio::io_context* const context = impl_->external_context();
  auto ended = std::make_shared<std::promise<void>>();
  std::future<void> end = ended->get_future();
  begin_shutdown(limit, [held = std::move(ended)] { held->set_value(); });
  if (context == nullptr) return end.wait();
  // also returns if the context is destroyed, because the promise is destroyed with it
  if (is_ready_within(end, limit)) return;
  // [PR-116] Only a running context can cancel the remaining sends. Asio does not tell whether a
  // context that has not stopped is being run, so this wait is bounded, too.
  if (!context->stopped()) end.wait_for(kMaxShutdownOverrun);
}

bool Producer::flush(SaturatedDuration limit) {
  if (impl_->running_in_this_thread())
    throw std::logic_error("flush() would block the producer's own thread; use async_flush()");
  auto ended = std::make_shared<std::promise<void>>();
  std::future<void> end = ended->get_future();
  impl_->flush(false, [held = std::move(ended)] { held->set_value(); });
  return is_ready_within(end, limit);
}

void Producer::set_name_servers(const std::string& list) { impl_->set_name_servers(list); }
void Producer::set_credentials(Credentials credentials) {
  impl_->set_credentials(std::move(credentials));
}
void Producer::set_tls(Tls tls) { impl_->set_tls(std::move(tls)); }

SendResult Producer::send(Message message, SendOptions options) {
  return wait_for(
      {.message = std::move(message), .mode = core::Mode::sync, .options = std::move(options)});
}

SendResult Producer::send_batch(std::vector<Message> messages, SendOptions options) {
  return wait_for({{}, std::move(messages), true, core::Mode::sync, std::move(options)});
}

SendResult Producer::send_oneway(Message message, SendOptions options) {
  return wait_for(
      {.message = std::move(message), .mode = core::Mode::oneway, .options = std::move(options)});
}

Counters Producer::counters() const { return impl_->counters(); }
std::size_t Producer::pending() const { return impl_->pending(); }

SharedSend Producer::make_send(Call&& call) {
  return std::make_shared<PendingSend>(std::move(call));
}

completion::Canceller Producer::make_canceller(const SharedSend& send) {
  return [impl = std::weak_ptr(impl_), weak = std::weak_ptr(send)](bool is_total) {
    Impl::cancel(impl, weak, is_total);
  };
}

completion::Canceller Producer::make_canceller(const std::shared_ptr<FlushHandler>& flush) {
  return [impl = std::weak_ptr(impl_), weak = std::weak_ptr(flush)](bool) {
    Impl::resume(impl, [weak] { call_unless_called(weak.lock()); });
  };
}

completion::Canceller Producer::make_shutdown_canceller() {
  return [impl = std::weak_ptr(impl_)](bool is_total) {
    if (is_total) return;  // a shutdown cannot be undone
    if (const auto held = impl.lock(); held && !held->has_ended()) held->begin_shutdown({}, [] {});
  };
}

void Producer::submit(SharedSend send, bool is_cancellable, SendCallback done) {
  if (is_cancellable) done = impl_->defer_refusal(std::move(done));
  impl_->submit(std::move(send), false, std::move(done));
}
void Producer::begin_flush(const std::shared_ptr<FlushHandler>& flush) {
  impl_->flush(true, [flush] { call_unless_called(flush); });
}
void Producer::begin_shutdown(Duration limit, std::function<void()> done) {
  impl_->begin_shutdown(limit, std::move(done));
}

SendResult Producer::wait_for(Call call) {
  if (impl_->running_in_this_thread())
    throw std::logic_error(
        "send() would block forever on the producer's own thread; use async_send()");
  auto blocking = std::make_shared<BlockingSend>();
  std::future<SendResult> outcome = blocking->outcome.get_future();
  std::future<SelectorTask> selector_work;
  SharedSend send = make_send(std::move(call));
  if (send->options.selector) {
    selector_work = blocking->selector.emplace().get_future();
    send->caller.run_selector = [blocking](SelectorTask work) { blocking->wake(std::move(work)); };
  }
  const std::weak_ptr impl(impl_);
  impl_->submit(std::move(send), true, [held = std::move(blocking)](SendResult&& result) {
    held->outcome.set_value(std::move(result));
    held->wake(nullptr);
  });
  try {
    if (const SelectorTask select = selector_work.valid() ? selector_work.get() : nullptr)
      Impl::resume(impl, select());
    return outcome.get();
  } catch (const std::future_error&) {
    SendResult lost;
    lost.may_be_stored = true;
    lost.error =
        SendError{SendErrorKind::cancelled, 0, "", "the io_context of the producer was destroyed"};
    return lost;
  }
}

}  // namespace sidestep::producer
