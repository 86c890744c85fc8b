// The implementation of Producer. Private to producer.cpp.
#pragma once

#include <algorithm>
#include <atomic>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <future>
#include <mutex>
#include <new>
#include <optional>
#include <thread>

#include "producer/client_instance.h"
#include "producer/io/asio_environment.h"
#include "producer/io/forks.h"
#include "producer/io/origin.h"
#include "producer/producer.h"
#include "producer/secure/openssl.h"
#include "producer/sends/outcome.h"

namespace sidestep::producer {

inline constexpr const char* kForkedMessage =
    "fork() does not copy the producer's thread; create a new producer in the child process";

/// How long a producer's destructor waits for callbacks that start new sends, which end at once.
/// After that they are no longer called.
inline constexpr std::chrono::seconds kCallbackGrace{1};

inline constexpr std::size_t kSendsPerTurn = 256;  ///< about as many as one read brings answers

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

  Impl(std::shared_ptr<OwnThread> own_thread, std::unique_ptr<AsioEnvironment> own_environment,
       Environment& environment, Settings settings)
      : own_thread_(std::move(own_thread)),
        own_environment_(std::move(own_environment)),
        environment_(environment),
        settings_(std::make_shared<const Settings>(std::move(settings))),
        gate_(std::make_shared<Gate>(*settings_)),
        origin_(settings_->origin
                    ? *settings_->origin
                    : local_origin(static_cast<std::uint32_t>(environment_.random_number()))) {
    make_client();
  }

  /// Starts the producer's own thread. A lack of memory does not end the process [PR-53].
  void start_thread() {
    thread_ = std::thread([held = own_thread_, weak = weak_from_this()] {
      for (bool finished = false, needs_restart = false; !finished;) {
        try {
          if (const auto self = needs_restart ? weak.lock() : nullptr) self->restart_client();
          needs_restart = false;
          held->context.run();
          finished = true;
        } catch (const std::bad_alloc&) {
          needs_restart = true;
          finished = held->context.stopped();
        }
      }
      held->ended.set_value();
    });
  }

  /// Resumes a send after a function of the user, which may return after the end of the producer.
  static void resume(const std::weak_ptr<Impl>& self, std::function<void()> next) {
    if (const auto held = self.lock(); held && !held->has_ended_)
      held->environment_.post(std::move(next));
  }

  /// Calls `step(sends, send)` on the producer's thread, if producer and send still exist.
  template <class F>
  static void continue_send(const std::weak_ptr<Impl>& self, const std::weak_ptr<Send>& weak,
                            F step) {
    resume(self, continuation(self, weak, std::move(step)));
  }

  /// The part of a send that runs on the caller's thread. `blocks`: the caller waits for the
  /// result.
  void begin(SharedSend send, bool blocks, SendCallback done) {
    if (is_in_child())
      return done({.error = SendError{SendErrorKind::forked, 0, "", kForkedMessage}});
    send->done = std::move(done);
    send->began = environment_.now();
    send->timeout =
        std::clamp(send->options.timeout.value_or(settings_->timeout), -kLongest, kLongest);
    send->is_unchecked = settings_->validate != nullptr;
    send->blocks = blocks;
    send->is_from_producer = environment_.running_in_this_thread();
    send->may_wait = settings_->wait_for_room && !send->is_from_producer;
    // the context may have stopped
    if (blocks && was_shut_down_ && uses_user_context())
      return gate_->refuse(*send, shut_down_error());
    compress(*send, *settings_);
    const Gate::Entry entry = gate_->admit(send);
    try {
      if (entry.must_wake) wake(send->number);
    } catch (
        const std::bad_alloc&) {  // [PR-53] the caller gets the exception instead of an outcome
      if (gate_->withdraw(*send)) throw;
    }
    if (entry.may_be_sent && settings_->validate) ask_user(std::exchange(send, nullptr));
  }

  /// [PR-23] The pending sends have `limit` ms to end. The pending shutdown owns this object.
  void begin_shutdown(Millis limit, std::function<void()> done) {
    if (is_in_child()) return done();
    was_shut_down_ = true;
    gate_->close();
    environment_.post([self = shared_from_this(), limit, done = std::move(done)] {
      self->take_sends(Gate::kAll);
      self->client_->sends().hurry(Gate::kAll);
      self->drain(std::min(limit, kLongest), [self, done] {
        self->client_->shut_down([self, done] { self->end(done); });
        // on the user's context, a lack of memory may have left sends behind [PR-53]
        self->gate_->mark_lost();
        self->gate_->end_lost();
      });
    });
  }

  /// [PR-41] Calls `done` once every send that has begun by now has ended. If there is none: at
  /// once, or later if `deferred` is true.
  void flush(bool deferred, std::function<void()> done) {
    if (is_in_child()) return done();
    if (settings_->linger > 0 && pending() > 0)
      post([last = gate_->last_number()](Impl& self) { self.client_->sends().hurry(last); });
    if (!deferred) return gate_->on_all_ended(std::move(done));
    gate_->on_all_ended(
        [&environment = environment_, done = std::move(done)] { environment.post(done); });
  }

  /// Ends the producer's own thread, if there is one. If a callback on that thread destroys the
  /// producer, the thread ends after the shutdown.
  void stop_thread() {
    if (!own_thread_) return;
    if (running_in_this_thread()) {
      thread_.detach();
      own_thread_->guard.reset();
    } else {
      own_thread_->guard.reset();
      if (own_thread_->ended.get_future().wait_for(kCallbackGrace) != std::future_status::ready)
        own_thread_->context.stop();
      thread_.join();
    }
  }

  /// Prevents the destruction of this object, without a lock and without memory. A static list
  /// keeps it reachable for leak checkers.
  void leak() {
    static std::atomic<Impl*> last_leaked = nullptr;
    leaked_ = {shared_from_this(), last_leaked.exchange(this)};
  }

  /// [PR-53] Replaces a shutdown that has no memory to begin. Nothing is destroyed, because closing
  /// the connections needs memory, too.
  void abandon() {
    leak();
    if (own_thread_ && running_in_this_thread()) own_thread_->context.stop();
    stop_thread();
    if (own_environment_) own_environment_->detach_helpers();
  }

  /// The latest list wins, also before start().
  void set_name_servers(const std::string& list) {
    check_name_servers(list);
    const std::lock_guard lock(setup_mutex_);
    name_servers_ = list;
    post(&Impl::set_up_client);
  }
  void start() {
    const std::lock_guard lock(setup_mutex_);
    Settings settings = *settings_;
    settings.name_servers = name_servers_;
    check(settings);
    if (!tls_) tls_ = load_tls(settings.tls);
    post(&Impl::set_up_client);
    gate_->open();
  }

  bool was_shut_down() const { return was_shut_down_; }
  /// Whether a shutdown has ended. From then on, nothing uses the environment, which may end before
  /// this object.
  bool has_ended() const { return has_ended_; }
  bool has_own_thread() const { return own_thread_ != nullptr; }
  /// Whether this is a child process of the one that created the producer [PR-42].
  bool is_in_child() const { return forks() != forks_; }
  bool running_in_this_thread() const {
    return !is_in_child() && environment_.running_in_this_thread();
  }
  /// In a child process, another thread may have held the gate's mutex during the fork.
  Counters counters() const { return is_in_child() ? Counters{} : gate_->counters(); }
  std::size_t pending() const { return is_in_child() ? 0 : gate_->pending(); }

 private:
  bool uses_user_context() const { return own_environment_ && !own_thread_; }
  template <class F>
  void post(F work) {
    environment_.post([self = shared_from_this(), work] { std::invoke(work, *self); });
  }
  template <class F>
  static std::function<void()> continuation(const std::weak_ptr<Impl>& self,
                                            const std::weak_ptr<Send>& weak, F step) {
    return [self, weak, step = std::move(step)] {
      const auto held = self.lock();
      if (const SharedSend send = weak.lock(); held && send)
        std::invoke(step, held->client_->sends(), *send);
    };
  }

  /// The posted work must not own this object, which owns the context: work that never runs would
  /// leave a reference cycle.
  void wake(std::uint64_t number = Gate::kAll) {
    environment_.post([weak = weak_from_this(), gate = gate_] {
      if (const auto self = weak.lock()) return self->take_sends(kSendsPerTurn);
      for (const SharedSend& send : gate->take(Gate::kAll).sends) {
        send->result.error = shut_down_error();
        gate->end(*send);
      }
    });
    gate_->note_wake(number);
  }
  /// [PR-20] The environment reads the answers of brokers between two turns.
  void take_sends(std::size_t most) {
    const Gate::Taken taken = gate_->take(most);
    if (taken.has_more) wake();
    for (const SharedSend& send : taken.sends) {
      // this turn has overtaken start()
      if (send->service == core::ServiceState::running && !client_->is_started()) set_up_client();
      client_->sends().start(*send);
    }
  }
  void set_up_client() {
    std::unique_lock lock(setup_mutex_);
    if (!tls_ || client_->was_shut_down()) return;
    auto addresses = check_name_servers(name_servers_);
    auto tls = *tls_;
    lock.unlock();
    client_->start(std::move(addresses), std::move(tls));
  }
  /// [PR-43] The user's check may take long, or never return. So it never runs on the producer's
  /// thread.
  void ask_user(std::weak_ptr<Send> weak) {
    try {
      auto work = [self = weak_from_this(), settings = settings_, weak] {
        const SharedSend send = weak.lock();  // null if the send has ended meanwhile
        const auto error = send ? ask_hook(*settings, send->messages) : std::nullopt;
        return continuation(
            self, weak, [error](Sends& sends, Send& checked) { sends.checked(checked, error); });
      };
      if (running_in_this_thread()) return environment_.run_blocking(std::move(work));
      const std::weak_ptr self = weak_from_this();
      resume(self, work());
    } catch (const std::bad_alloc&) {  // the send ends at its timeout
    }
  }
  /// [PR-53] After a lack of memory, the client instance may have lost a part of its state.
  /// Replaces it, and ends the sends that it had.
  void restart_client() {
    make_client();
    gate_->mark_lost();
    environment_.post([gate = gate_] { gate->end_lost(); });
    if (has_ended_) client_->shut_down([] {});
    set_up_client();
    wake();
  }

  using SharedCallback = std::shared_ptr<std::function<void()>>;
  struct Drain {
    std::unique_ptr<Timer> limit;  ///< owns `next`, which owns this object
    std::weak_ptr<SharedCallback::element_type> next;
  };
  static void run_once(const SharedCallback& next) {
    if (const auto callback = std::exchange(*next, nullptr)) callback();
  }
  /// Calls `done` when every send has ended, or after `limit` ms.
  void drain(Millis limit, std::function<void()> done) {
    if (limit <= 0) return done();
    const SharedCallback next = std::make_shared<std::function<void()>>(std::move(done));
    drains_.push_back({environment_.after(limit, [next] { run_once(next); }), next});
    gate_->on_all_ended([&environment = environment_, weak = std::weak_ptr(next)] {
      if (const SharedCallback held = weak.lock()) environment.post([held] { run_once(held); });
    });
  }
  void make_client() { client_.emplace(environment_, *gate_, *settings_, origin_); }
  /// Replaces the client instance, so that nothing uses the environment any more. Then calls
  /// `done`. This is deferred with post(): the instance that reports its end is still on the call
  /// stack.
  void end(const std::function<void()>& done) {
    environment_.post([self = shared_from_this(), done] {
      self->make_client();
      self->client_->shut_down([] {});
      self->has_ended_ = true;
      for (const Drain& other : std::exchange(self->drains_, {})) {
        if (const SharedCallback next = other.next.lock()) run_once(next);
      }
      done();
    });
  }

  unsigned forks_ = forks();
  std::shared_ptr<OwnThread> own_thread_;
  std::unique_ptr<AsioEnvironment> own_environment_;
  Environment& environment_;
  std::shared_ptr<const Settings> settings_;
  std::shared_ptr<Gate> gate_;
  std::mutex setup_mutex_;  ///< for the next two members
  std::string name_servers_ = settings_->name_servers;
  /// absent before start(); null without TLS
  std::optional<std::shared_ptr<const TlsContext>> tls_;
  std::atomic<bool> was_shut_down_{false}, has_ended_{false};
  protocol::ClientOrigin origin_;
  std::optional<ClientInstance> client_;  ///< always present; a shutdown replaces it
  std::vector<Drain> drains_;             ///< the shutdowns that wait for sends
  std::thread thread_;
  /// see leak(): this object, and the one that was leaked before
  std::pair<std::shared_ptr<Impl>, Impl*> leaked_{};
};

}  // namespace sidestep::producer
