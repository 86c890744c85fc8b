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

#include "net/client_instance.h"
#include "net/io/asio_environment.h"
#include "net/io/forks.h"
#include "net/io/origin.h"
#include "net/meter.h"
#include "net/pending_sends.h"
#include "net/producer.h"
#include "net/secure/openssl.h"
#include "net/sends/prepare.h"

namespace sidestep::net {

inline std::size_t bytes_of(const std::vector<Message>& messages) {
  std::size_t bytes = 0;
  for (const Message& message : messages) bytes += message.body.size();
  return bytes;
}

inline SendError shut_down_error() { return {SendErrorKind::shut_down, 0, "", "the producer was shut down before the send"}; }

inline constexpr const char* kForkedMessage = "fork() does not copy the producer's thread; create a new producer in the child process";

/// How long a producer's destructor waits for callbacks that start new sends, which end at once. After that they are no longer called.
inline constexpr std::chrono::seconds kCallbackGrace{1};

/// Everything that still runs for the producer shares this object, which may therefore outlive the Producer.
class Producer::Impl : public std::enable_shared_from_this<Impl> {
 public:
  /// The context of a producer with its own thread.
  struct OwnThread {
    boost::asio::io_context context;
    boost::asio::executor_work_guard<boost::asio::io_context::executor_type> guard{context.get_executor()};
    std::promise<void> ended;
  };

  Impl(std::shared_ptr<OwnThread> own_thread, std::unique_ptr<AsioEnvironment> own_environment, Environment& environment, Settings settings)
      : own_thread_(std::move(own_thread)),
        own_environment_(std::move(own_environment)),
        environment_(environment),
        settings_(std::make_shared<const Settings>(std::move(settings))),
        permits_(std::make_shared<Permits>(settings_->max_in_flight, settings_->max_bytes_in_flight)),
        origin_(settings_->origin ? *settings_->origin : local_origin(static_cast<std::uint32_t>(environment_.draw()))) {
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

  /// Runs `work` on the producer's thread.
  template <class F>
  void post(F work) {
    environment_.post([self = shared_from_this(), work = std::move(work)]() mutable { work(*self->client_); });
  }

  /// Resumes a send after a function of the user, which may return after the end of the producer.
  static void resume(const std::weak_ptr<Impl>& self, std::function<void()> next) {
    if (const auto held = self.lock(); held && !held->has_ended_) held->environment_.post(std::move(next));
  }

  /// `waits`: the caller blocks until the send ends. There are never more such sends than threads, so the limits do not apply.
  void begin(Call&& call, bool waits, SendCallback done) {
    if (is_in_child()) return done(failed_result({SendErrorKind::forked, 0, "", kForkedMessage}));
    if (waits && was_shut_down_ && uses_user_context()) {  // that context may have stopped [PR-23]
      meter_->add(failed_result(shut_down_error()));
      return done(failed_result(shut_down_error()));
    }
    const std::size_t bytes = bytes_of(call.messages);
    const std::uint64_t generation = in_flight_->begin();
    const auto permits = permits_->acquire(bytes, waits) ? permits_ : nullptr;
    try {
      // Must not own this object, which owns the pending sends: a send that never ends would leave a reference cycle.
      const auto send = std::make_shared<PendingSend>(
          PendingSend{permits, in_flight_, meter_, generation, bytes, environment_.now(), was_shut_down_, std::move(done)});
      if (!permits) return refuse(send);
      if (settings_->validate) return validate_first(send, std::move(call));
      call.compressed = compressed_body(call, *settings_);
      environment_.post(make_start_task(weak_from_this(), send, std::move(call), std::nullopt));
    } catch (...) {  // out of memory: the caller gets the exception instead of an outcome
      if (permits) permits->release(bytes);
      in_flight_->mark_completed();
      in_flight_->end(generation);
      throw;
    }
  }

  /// [PR-23] The pending sends have `limit` ms to end. The pending shutdown owns this object.
  void begin_shutdown(Millis limit, std::function<void()> done) {
    if (is_in_child()) return done();
    was_shut_down_ = true;
    environment_.post([self = shared_from_this(), limit, done = std::move(done)] {
      self->drain(std::min(limit, kLongest), [self, done] {
        self->pending_sends_.cancel_validations();
        self->client_->shut_down([self, done] { self->end(done); });
      });
    });
  }

  /// [PR-41] Calls `done` once every send that has begun by now has ended. If there is none: at once, or later if `deferred` is true.
  void flush(bool deferred, std::function<void()> done) {
    if (is_in_child()) return done();
    if (!deferred) return in_flight_->on_all_ended(std::move(done));
    in_flight_->on_all_ended([&environment = environment_, done = std::move(done)] { environment.post(done); });
  }

  /// Ends the producer's own thread, if there is one. If a callback on that thread destroys the producer, the thread ends after the
  /// shutdown.
  void stop_thread() {
    if (!own_thread_) return;
    if (running_in_this_thread()) {
      thread_.detach();
      own_thread_->guard.reset();
    } else {
      own_thread_->guard.reset();
      if (own_thread_->ended.get_future().wait_for(kCallbackGrace) != std::future_status::ready) own_thread_->context.stop();
      thread_.join();
    }
  }

  /// Prevents the destruction of this object, without a lock and without memory. A static list keeps it reachable for leak checkers.
  void leak() {
    static std::atomic<Impl*> last_leaked = nullptr;
    leaked_ = {shared_from_this(), last_leaked.exchange(this)};
  }

  /// [PR-53] Replaces a shutdown that has no memory to begin. Nothing is destroyed, because closing the connections needs memory, too.
  void abandon() {
    leak();
    if (own_thread_ && running_in_this_thread()) own_thread_->context.stop();
    stop_thread();
    if (own_environment_) own_environment_->detach_helpers();
  }

  /// The latest list wins, also before start(). The mutex is held during post(), so that the client instance gets concurrent changes in
  /// order.
  void set_name_servers(const std::string& list) {
    std::vector<Address> addresses = check_name_servers(list);
    const std::lock_guard lock(name_servers_mutex_);
    name_servers_ = list;
    post([addresses = std::move(addresses)](ClientInstance& client) mutable { client.set_name_servers(std::move(addresses)); });
  }
  void start() {
    const std::lock_guard lock(name_servers_mutex_);
    Settings settings = *settings_;
    settings.name_servers = name_servers_.value_or(settings.name_servers);
    post([addresses = check(settings), tls = load_tls(settings.tls)](ClientInstance& client) mutable {
      client.start(std::move(addresses), std::move(tls));
    });
  }

  bool was_shut_down() const { return was_shut_down_; }
  /// Whether a shutdown has ended. From then on, nothing uses the environment, which may end before this object.
  bool has_ended() const { return has_ended_; }
  bool has_own_thread() const { return own_thread_ != nullptr; }
  /// Whether this is a child process of the one that created the producer [PR-42].
  bool is_in_child() const { return forks() != forks_; }
  bool running_in_this_thread() const { return !is_in_child() && environment_.running_in_this_thread(); }
  Counters counters() const {
    if (is_in_child()) return {};  // another thread may have held the mutex during the fork
    Counters now = meter_->read();
    now.in_flight = pending();
    return now;
  }
  std::size_t pending() const { return is_in_child() ? 0 : in_flight_->count(); }

 private:
  bool uses_user_context() const { return own_environment_ && !own_thread_; }
  /// [PR-43] The user's check may take long, or never return. So it never runs on the producer's thread.
  void validate_first(const std::shared_ptr<PendingSend>& send, Call&& call) {
    const Millis limit = std::clamp<Millis>(call.options.timeout.value_or(settings_->timeout), 0, kLongest);
    const std::weak_ptr self = weak_from_this();
    environment_.post([self, send, limit, cancellation = call.cancellation] {
      const auto held = self.lock();
      if (held && !held->has_ended_) return held->pending_sends_.limit_validation(send, limit, cancellation);
      send->end(failed_result(shut_down_error()));
    });
    try {
      auto work = [self, settings = settings_, weak = std::weak_ptr(send), call = std::move(call)]() mutable {
        const auto pending = weak.lock();
        if (!pending) return std::function<void()>([] {});  // the send has ended meanwhile
        auto error = ask_hook(*settings, call.messages);
        if (!error) call.compressed = compressed_body(call, *settings);
        return make_start_task(self, pending, std::move(call), std::move(error));
      };
      if (running_in_this_thread()) return environment_.run_blocking(std::move(work));
      resume(self, work());
    } catch (const std::bad_alloc&) {  // the send ends at its limit
    }
  }
  /// Returns the work for the producer's thread that begins a prepared send, or ends it with an error.
  static std::function<void()> make_start_task(std::weak_ptr<Impl> self, std::shared_ptr<PendingSend> send, Call&& call,
                                               std::optional<SendError> error) {
    return [self = std::move(self), send = std::move(send), call = std::move(call), error = std::move(error)]() mutable {
      const auto held = self.lock();
      if (!held) return send->end(failed_result(shut_down_error()));
      if (error) return held->pending_sends_.end(send, failed_result(std::move(*error)));
      if (send->done) held->start_send(send, std::move(call));  // otherwise the user's check took too long
    };
  }
  void start_send(const std::shared_ptr<PendingSend>& send, Call&& call) {
    pending_sends_.add(send);
    client_->send(std::move(call), send->called_at, send->after_shutdown,
                  [this, send](SendResult&& result) { pending_sends_.end(send, std::move(result)); });
  }
  /// [PR-53] After a lack of memory, the client instance may have lost a part of its state. Replaces it, and ends the sends that it had.
  void restart_client() {
    pending_sends_.mark_all_lost();
    environment_.post([self = shared_from_this()] { self->pending_sends_.end_lost(); });
    if (!saved_state_) saved_state_ = client_->start_state();  // otherwise the last attempt ran out of memory, too
    make_client();
    client_->restore(*saved_state_);
    saved_state_.reset();
  }

  void refuse(std::shared_ptr<PendingSend> send) {
    SendResult refused =
        failed_result({SendErrorKind::too_much_in_flight, 0, "",
                       "too many async sends are in flight; wait, or raise max_in_flight (" + std::to_string(settings_->max_in_flight) +
                           ") or max_bytes_in_flight (" + std::to_string(settings_->max_bytes_in_flight) + ")"});
    environment_.post([send = std::move(send), refused = std::move(refused)]() mutable { send->end(std::move(refused)); });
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
    in_flight_->on_all_ended([&environment = environment_, weak = std::weak_ptr(next)] {
      if (const SharedCallback held = weak.lock()) environment.post([held] { run_once(held); });
    });
  }
  /// The client instance of a new producer, or after a shutdown a new one that only refuses sends.
  void make_client() {
    client_.emplace(environment_, *settings_, origin_);
    client_->report_isolated([meter = meter_](const std::set<std::string>& brokers) { meter->set_isolated(brokers); });
  }
  /// Replaces the client instance, so that nothing uses the environment any more. Then calls `done`. This is deferred with post(): the
  /// instance that reports its end is still on the call stack.
  void end(const std::function<void()>& done) {
    environment_.post([self = shared_from_this(), done] {
      self->make_client();
      self->client_->refuse_sends();
      self->pending_sends_.cancel_validations();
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
  std::shared_ptr<Permits> permits_;
  std::shared_ptr<InFlight> in_flight_ = std::make_shared<InFlight>();
  std::shared_ptr<Meter> meter_ = std::make_shared<Meter>();
  std::mutex name_servers_mutex_;
  std::optional<std::string> name_servers_;  ///< set later, replaces the list of the settings
  std::atomic<bool> was_shut_down_{false}, has_ended_{false};
  wire::ClientOrigin origin_;
  std::optional<ClientInstance> client_;                   ///< always present; a shutdown replaces it
  std::optional<ClientInstance::StartState> saved_state_;  ///< see restart_client()
  std::vector<Drain> drains_;                              ///< the shutdowns that wait for sends
  PendingSends pending_sends_{environment_};
  std::thread thread_;
  std::pair<std::shared_ptr<Impl>, Impl*> leaked_{};  ///< see leak(): this object, and the one that was leaked before
};

}  // namespace sidestep::net
