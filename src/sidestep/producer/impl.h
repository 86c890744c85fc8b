// The implementation of Producer. Private to producer.cpp.
#pragma once

#include <atomic>
#include <future>

#include "producer/client_instance.h"
#include "producer/io/asio_environment.h"
#include "producer/platform/platform.h"
#include "producer/producer.h"
#include "producer/sends/outcome.h"

namespace sidestep::producer {

inline constexpr const char* kForkedMessage =
    "fork() does not copy the producer's thread; create a new producer in the child process";

/// How long a shutdown waits for callbacks that keep starting new sends, which end at once. The
/// destructor waits as long again; after that they are no longer called.
inline constexpr std::chrono::milliseconds kCallbackGrace{1000};

/// Sends dispatched per event loop iteration: about the number of responses in one socket read.
inline constexpr std::size_t kSendsPerIteration = 256;

/// Everything that still runs for the producer shares this object, which may therefore outlive the
/// Producer.
class Producer::Impl : public std::enable_shared_from_this<Impl> {
 public:
  /// The context of a producer with its own thread.
  struct OwnThread {
    boost::asio::io_context context;
    boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard{
        context.get_executor()};
    std::promise<void> ended;
  };

  /// Exactly one of `context` and `environment` is null.
  Impl(std::shared_ptr<OwnThread> own_thread, boost::asio::io_context* context,
       Environment* environment, Settings settings)
      : own_thread_(std::move(own_thread)),
        own_environment_(context ? std::make_unique<AsioEnvironment>(*context) : nullptr),
        environment_(context ? *own_environment_ : *environment),
        settings_(std::move(settings)),
        queue_(std::make_shared<SendQueue>(
            settings_, [this] { wake(); }, make_poster())),
        origin_(settings_.origin
                    ? *settings_.origin
                    : local_origin(static_cast<std::uint32_t>(environment_.random_number()))) {
    make_client();
  }

  /// Any exception on this thread ends the process, also a lack of memory [PR-53].
  void start_own_thread() {
    thread_ = start_thread([held = own_thread_] {
      held->context.run();
      held->ended.set_value();
    });
  }

  /// Resumes a send after its selector, which may return after the end of the producer.
  static void resume(const std::weak_ptr<Impl>& self, std::function<void()> next) {
    if (const auto held = self.lock(); held && !held->has_ended_)
      held->environment_.post(std::move(next));
  }

  /// Cancels a send on the producer's thread, if producer and send still exist.
  static void cancel(const std::weak_ptr<Impl>& self, const std::weak_ptr<PendingSend>& weak,
                     bool is_total) {
    resume(self, [self, weak, is_total] {
      const auto held = self.lock();
      const SharedSend send = weak.lock();
      if (held && send && !(is_total && may_be_stored(*send)))
        held->client_->dispatcher().cancel(*send);
    });
  }

  /// The part of a send that runs on the caller's thread. `blocks`: the caller waits for the
  /// result.
  void submit(SharedSend send, bool blocks, SendCallback&& done) {
    if (is_in_child())
      return done({.error = SendError{SendErrorKind::forked, 0, "", kForkedMessage},
                   .messages = send->take_messages()});
    send->caller.callback = std::move(done);
    send->called_at = environment_.now();
    send->timeout =
        in_ms(std::clamp<Duration>(send->options.timeout.value_or(timeout_of(settings_, blocks)),
                                   -kMaxDuration, kMaxDuration));
    if (blocks) send->caller.thread = ThreadKey::current();
    send->caller.is_producer_thread = environment_.running_in_this_thread();
    send->caller.blocks_when_full = settings_.block_when_full && !send->caller.is_producer_thread;
    // The user's context may have stopped.
    if (blocks && was_shut_down_ && external_context() != nullptr)
      return queue_->refuse(*send, shut_down_error());
    if (settings_.validate && !was_shut_down_)
      send->result.error =
          run_validator(settings_, send->messages());  // on the caller's thread [PR-43]
    compress(*send, settings_);
    queue_->push(send);
  }

  /// [PR-20] Makes a refused send complete on the producer's thread, like any other. An adapter
  /// such as cancel_after has a timer there, and would lose its handler in a race with the caller.
  SendCallback defer_refusal(SendCallback done) {
    return [weak = weak_from_this(), done = std::move(done)](SendResult&& result) mutable {
      const auto self = SendQueue::is_refusing() ? weak.lock() : nullptr;
      if (!self) return done(std::move(result));
      self->environment_.post([held = std::move(done), refusal = std::move(result)]() mutable {
        held(std::move(refusal));
      });
    };
  }

  /// [PR-23] The pending sends must end within `limit`. The pending shutdown owns this object.
  void begin_shutdown(Duration limit, std::function<void()> done) {
    if (is_in_child()) return done();
    was_shut_down_ = true;
    queue_->close();
    environment_.post([self = shared_from_this(), limit, done = std::move(done)] {
      self->dispatch_queued(SendQueue::kAll);
      self->client_->dispatcher().flush_up_to(SendQueue::kAll);
      self->drain(in_ms(std::min(limit, kMaxDuration)), done);
    });
  }

  /// [PR-41] Calls `done` once every send that has begun by now has ended. If there is none: at
  /// once, or later if `deferred` is true.
  void flush(bool deferred, std::function<void()> done) {
    if (is_in_child()) return done();
    if (settings_.linger > Duration::zero() && pending() > 0)
      post([last = queue_->last_sequence()](Impl& self) {
        self.client_->dispatcher().flush_up_to(last);
      });
    if (!deferred) return queue_->on_all_ended(std::move(done));
    queue_->on_all_ended([poster = make_poster(), done = std::move(done)] { poster(done); });
  }

  /// Ends the producer's own thread, if there is one. If a callback on that thread destroys the
  /// producer, the thread ends after the shutdown.
  void stop_thread() {
    if (!own_thread_) return;
    own_thread_->guard.reset();
    if (running_in_this_thread()) return thread_.detach();
    if (own_thread_->ended.get_future().wait_for(kCallbackGrace) != std::future_status::ready)
      own_thread_->context.stop();
    thread_.join();
  }

  /// Prevents the destruction of this object, without a lock. A static list
  /// keeps it reachable for leak checkers.
  void leak() {
    static std::atomic<Impl*> last_leaked = nullptr;
    leaked_ = {shared_from_this(), last_leaked.exchange(this)};
  }

  // In these three functions, the latest call wins, also before start().
  void set_name_servers(const std::string& list) {
    refuse_in_child();
    check_name_servers(list);
    const std::lock_guard lock(setup_mutex_);
    name_servers_ = list;
    request_setup();
  }
  void set_credentials(Credentials credentials) {
    refuse_in_child();
    check_credentials(credentials);
    const std::lock_guard lock(setup_mutex_);
    credentials_ = std::move(credentials);
    request_setup();
  }
  void set_tls(Tls tls) {
    refuse_in_child();
    // [PR-33] The open connections would stay unencrypted.
    if (!settings_.tls)
      throw SettingsError("tls",
                          "cannot be turned on later; create the producer with Settings::tls");
    auto loaded = load_tls(tls);
    const std::lock_guard lock(setup_mutex_);
    tls_settings_ = std::move(tls);
    if (tls_) tls_ = std::move(loaded);
    request_setup();
  }

  void start() {
    refuse_in_child();
    if (was_shut_down_) throw std::logic_error("this producer was shut down; create a new one");
    const std::lock_guard lock(setup_mutex_);
    Settings settings = settings_;
    settings.name_servers = name_servers_;
    settings.credentials = credentials_;
    settings.tls = tls_settings_;
    check(settings);
    if (!tls_) tls_ = load_tls(settings.tls);
    request_setup();
    queue_->open();
  }

  /// Whether a shutdown has ended. From then on, nothing uses the environment, which may end before
  /// this object.
  bool has_ended() const { return has_ended_; }
  bool has_own_thread() const { return own_thread_ != nullptr; }
  /// Whether this is a child process of the one that created the producer [PR-42].
  bool is_in_child() const { return forks() != forks_; }
  bool running_in_this_thread() const {
    return !is_in_child() && environment_.running_in_this_thread();
  }
  /// In a child process, another thread may have held the queue's mutex during the fork.
  std::size_t pending() const { return is_in_child() ? 0 : queue_->pending(); }
  Counters counters() const {
    if (is_in_child()) return {};
    Counters all = queue_->counters();
    monitor_.add_to(all);
    return all;
  }
  executor_type get_executor() const {
    return own_environment_ ? own_environment_->get_executor() : executor_type();
  }
  executor_type inner_executor() const {
    if (!own_environment_ || is_in_child()) return {};
    return own_environment_->get_executor().get_inner_executor();
  }
  /// The user's context, if the producer runs on one.
  const boost::asio::io_context* external_context() const {
    if (!own_environment_ || own_thread_) return nullptr;
    return &own_environment_->get_executor().get_inner_executor().context();
  }

 private:
  template <class F>
  void post(F work) {
    environment_.post([self = shared_from_this(), work] { std::invoke(work, *self); });
  }

  /// Returns a function that posts without this object, which the send queue may outlive: see
  /// wake().
  SendQueue::Post make_poster() const {
    if (!own_environment_) return std::bind_front(&Environment::post, &environment_);
    return [strand = own_environment_->get_executor()](std::function<void()> work) {
      boost::asio::post(strand, std::move(work));
    };
  }

  void refuse_in_child() const {
    if (is_in_child()) throw std::logic_error(kForkedMessage);
  }

  /// The posted work must not own this object, which owns the context: work that never runs would
  /// leave a reference cycle.
  void wake() {
    environment_.post([weak = weak_from_this(), queue = queue_] {
      if (const auto self = weak.lock()) return void(self->dispatch_queued(kSendsPerIteration));
      for (const SharedSend& send : queue->take(SendQueue::kAll)) {
        send->result.error = shut_down_error();
        queue->complete(*send);
      }
    });
  }
  /// [PR-20] Dispatches up to `most` sends, and returns their number. The limit lets the event loop
  /// read responses between two calls.
  std::size_t dispatch_queued(std::size_t most) {
    const std::vector<SharedSend> taken = queue_->take(most);
    if (needs_setup_)
      set_up_client();  // this call has overtaken the one that request_setup() posted
    for (const SharedSend& send : taken) client_->dispatcher().dispatch(*send);
    return taken.size();
  }
  /// Needs `setup_mutex_`.
  void request_setup() {
    needs_setup_ = true;
    post(&Impl::set_up_client);
  }
  void set_up_client() {
    std::unique_lock lock(setup_mutex_);
    if (!needs_setup_.exchange(false) || !tls_ || client_->was_shut_down()) return;
    auto addresses = check_name_servers(name_servers_);
    auto tls = *tls_;
    if (credentials_) client_->set_credentials(*credentials_);
    lock.unlock();
    client_->start(std::move(addresses), std::move(tls));
  }

  /// State shared by concurrent shutdown calls. Their timeout timers own it, so that the callbacks
  /// are destroyed with the context.
  struct Shutdown {
    std::shared_ptr<Impl> self;
    std::vector<std::function<void()>> callbacks{};
    bool is_stopping = false;
  };
  /// Stops the client when every send has ended, or after `limit` ms.
  void drain(Millis limit, const std::function<void()>& done) {
    std::shared_ptr<Shutdown> shutdown = shutdown_.lock();
    if (!shutdown) shutdown_ = shutdown = std::make_shared<Shutdown>(Shutdown{shared_from_this()});
    shutdown->callbacks.push_back(done);
    if (limit <= 0) return stop(shutdown);
    limits_.push_back(environment_.after(limit, [this, shutdown] { stop(shutdown); }));
    queue_->on_all_ended([this, weak = shutdown_] {
      if (const auto held = weak.lock(); held && !held->is_stopping)
        environment_.post([this, held] { stop(held); });
    });
  }
  /// In the end a new client replaces the old one, so that nothing uses the environment any more.
  /// That is deferred with post(): the client that reports its end is still on the call stack.
  void stop(const std::shared_ptr<Shutdown>& shutdown) {
    if (std::exchange(shutdown->is_stopping, true)) return;
    client_->shut_down([this, shutdown] {
      environment_.post([this, shutdown] {
        make_client();
        client_->shut_down([] {});
        // A callback may have sent again. Its next call must come before the shutdown returns.
        const Millis limit = environment_.now() + kCallbackGrace.count();
        while (dispatch_queued(SendQueue::kAll) > 0 && environment_.now() < limit) continue;
        limits_.clear();
        shutdown_.reset();
        has_ended_ = true;
        for (const auto& done : std::exchange(shutdown->callbacks, {})) {
          try {
            done();
          } catch (...) {
            environment_.post(make_rethrower());
          }
        }
      });
    });
  }
  void make_client() { client_.emplace(environment_, *queue_, monitor_, settings_, origin_); }

  unsigned forks_ = forks();
  std::shared_ptr<OwnThread> own_thread_;
  std::unique_ptr<AsioEnvironment> own_environment_;
  Environment& environment_;
  const Settings settings_;
  std::shared_ptr<SendQueue> queue_;
  ServerMonitor monitor_;
  std::mutex setup_mutex_;  ///< for the next four members
  std::string name_servers_ = settings_.name_servers;
  std::optional<Credentials> credentials_ = settings_.credentials;
  std::optional<Tls> tls_settings_ = settings_.tls;
  /// absent before start(); null without TLS
  std::optional<std::shared_ptr<const TlsContext>> tls_;
  std::atomic<bool> needs_setup_{false}, was_shut_down_{false}, has_ended_{false};
  protocol::ClientOrigin origin_;
  std::optional<ClientInstance> client_;  ///< always present; a shutdown replaces it
  std::weak_ptr<Shutdown> shutdown_;
  std::vector<std::unique_ptr<Timer>> limits_;
  std::thread thread_;
  /// see leak(): this object, and the one that was leaked before
  std::pair<std::shared_ptr<Impl>, Impl*> leaked_{};
};

}  // namespace sidestep::producer
