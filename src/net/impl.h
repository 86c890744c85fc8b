// The inside of a producer. Private to producer.cpp.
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

#include "net/begun.h"
#include "net/io/asio_environment.h"
#include "net/io/forks.h"
#include "net/io/origin.h"
#include "net/meter.h"
#include "net/producer.h"
#include "net/secure/openssl.h"
#include "net/sends/prepare.h"
#include "net/shell.h"

namespace sidestep::net {

inline std::size_t bytes_of(const std::vector<Message>& messages) {
  std::size_t bytes = 0;
  for (const Message& message : messages) bytes += message.body.size();
  return bytes;
}

inline SendError late() { return {SendErrorKind::shut_down, 0, "", "the producer was shut down before the send"}; }

inline constexpr const char* kForked = "fork() does not copy the producer's thread; create a new producer in the child process";

/// How long a producer's destructor waits for callbacks that start new sends, which end at once. After that they are no longer called.
inline constexpr std::chrono::seconds kLastCallbacks{1};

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
        origin_(settings_->origin ? *settings_->origin : own_origin(static_cast<std::uint32_t>(environment_.draw()))) {
    make_shell();
  }

  /// Starts the producer's own thread. A lack of memory does not end the process [PR-53].
  void begin_thread() {
    thread_ = std::thread([held = own_thread_, weak = weak_from_this()] {
      for (bool is_over = false, is_broken = false; !is_over;) {
        try {
          if (const auto self = is_broken ? weak.lock() : nullptr) self->begin_anew();
          is_broken = false;
          held->context.run();
          is_over = true;
        } catch (const std::bad_alloc&) {
          is_broken = true;
          is_over = held->context.stopped();
        }
      }
      held->ended.set_value();
    });
  }

  /// Runs `work` on the producer's thread.
  template <class F>
  void post(F work) {
    environment_.post([self = shared_from_this(), work = std::move(work)]() mutable { work(*self->shell_); });
  }

  /// Goes on with a send after a function of the user, which may return after the end of the producer.
  static void resume(const std::weak_ptr<Impl>& self, std::function<void()> next) {
    if (const auto held = self.lock(); held && !held->has_ended_) held->environment_.post(std::move(next));
  }

  /// `waits`: the caller blocks until the send ends. There are never more such sends than threads, so the limits do not apply.
  void begin(Call&& call, bool waits, Done done) {
    if (is_in_child()) return done(refusal({SendErrorKind::forked, 0, "", kForked}));
    if (waits && was_shut_down_ && has_context_of_user()) {  // that context may have stopped [PR-23]
      meter_->add(refusal(late()));
      return done(refusal(late()));
    }
    const std::size_t bytes = bytes_of(call.messages);
    const std::uint64_t round = unended_->begin();
    const auto permits = permits_->take(bytes, waits) ? permits_ : nullptr;
    try {
      // Must not own this object, which owns the pending sends: a send that never ends would leave a reference cycle.
      const auto send =
          std::make_shared<Begun>(Begun{permits, unended_, meter_, round, bytes, environment_.now(), was_shut_down_, std::move(done)});
      if (!permits) return refuse(send);
      if (settings_->validate) return ask_first(send, std::move(call));
      call.compressed = compressed_body(call, *settings_);
      environment_.post(hand_over(weak_from_this(), send, std::move(call), std::nullopt));
    } catch (...) {  // out of memory: the caller gets the exception instead of an outcome
      if (permits) permits->give_back(bytes);
      unended_->settle();
      unended_->end(round);
      throw;
    }
  }

  /// [PR-23] The pending sends have `limit` ms to end. The pending shutdown owns this object.
  void begin_shutdown(Millis limit, std::function<void()> done) {
    if (is_in_child()) return done();
    was_shut_down_ = true;
    environment_.post([self = shared_from_this(), limit, done = std::move(done)] {
      self->drain(std::min(limit, kLongest), [self, done] {
        self->begun_.end_checks();
        self->shell_->shut_down([self, done] { self->end(done); });
      });
    });
  }

  /// [PR-41] Calls `done` once every send that has begun by now has ended. If there is none: at once, or later if `posts` is true.
  void flush(bool posts, std::function<void()> done) {
    if (is_in_child()) return done();
    if (!posts) return unended_->when_ended(std::move(done));
    unended_->when_ended([&environment = environment_, done = std::move(done)] { environment.post(done); });
  }

  /// Ends the producer's own thread, if there is one. If a callback on that thread destroys the producer, the thread ends after the
  /// shutdown.
  void end_thread() {
    if (!own_thread_) return;
    if (is_here()) {
      thread_.detach();
      own_thread_->guard.reset();
    } else {
      own_thread_->guard.reset();
      if (own_thread_->ended.get_future().wait_for(kLastCallbacks) != std::future_status::ready) own_thread_->context.stop();
      thread_.join();
    }
  }

  /// Prevents the destruction of this object, without a lock and without memory. The list keeps leak checkers quiet.
  void keep_for_ever() {
    static std::atomic<Impl*> last_kept = nullptr;
    kept_ = {shared_from_this(), last_kept.exchange(this)};
  }

  /// [PR-53] Replaces a shutdown that has no memory to begin. Nothing is destroyed, because closing the connections needs memory, too.
  void abandon() {
    keep_for_ever();
    if (own_thread_ && is_here()) own_thread_->context.stop();
    end_thread();
    if (own_environment_) own_environment_->leave_helpers();
  }

  /// The latest list counts, also before start(). The mutex is held during post(), so that the shell gets concurrent changes in order.
  void set_name_servers(const std::string& list) {
    std::vector<Address> addresses = check_name_servers(list);
    const std::lock_guard lock(name_servers_mutex_);
    name_servers_ = list;
    post([addresses = std::move(addresses)](Shell& shell) mutable { shell.set_name_servers(std::move(addresses)); });
  }
  void start() {
    const std::lock_guard lock(name_servers_mutex_);
    Settings settings = *settings_;
    settings.name_servers = name_servers_.value_or(settings.name_servers);
    post([addresses = check(settings), tls = load_tls(settings.tls)](Shell& shell) mutable {
      shell.start(std::move(addresses), std::move(tls));
    });
  }

  bool was_shut_down() const { return was_shut_down_; }
  /// Whether a shutdown has ended. From then on, nothing uses the environment, which may end before this object.
  bool has_ended() const { return has_ended_; }
  bool has_own_thread() const { return own_thread_ != nullptr; }
  /// Whether this is a child process of the one that created the producer [PR-42].
  bool is_in_child() const { return forks() != forks_; }
  bool is_here() const { return !is_in_child() && environment_.is_here(); }
  Counters counters() const {
    if (is_in_child()) return {};  // another thread may have held the mutex during the fork
    Counters now = meter_->read();
    now.in_flight = pending();
    return now;
  }
  std::size_t pending() const { return is_in_child() ? 0 : unended_->count(); }

 private:
  bool has_context_of_user() const { return own_environment_ && !own_thread_; }
  /// [PR-43] The user's check may take long, or never return. So it never runs on the producer's thread.
  void ask_first(const std::shared_ptr<Begun>& send, Call&& call) {
    const Millis limit = std::clamp<Millis>(call.options.timeout.value_or(settings_->timeout), 0, kLongest);
    const std::weak_ptr self = weak_from_this();
    environment_.post([self, send, limit, stop = call.stop] {
      const auto held = self.lock();
      if (held && !held->has_ended_) return held->begun_.limit_check(send, limit, stop);
      send->end(refusal(late()));
    });
    try {
      auto work = [self, settings = settings_, weak = std::weak_ptr(send), call = std::move(call)]() mutable {
        const auto pending = weak.lock();
        if (!pending) return std::function<void()>([] {});  // the send has ended meanwhile
        auto complaint = ask_hook(*settings, call.messages);
        if (!complaint) call.compressed = compressed_body(call, *settings);
        return hand_over(self, pending, std::move(call), std::move(complaint));
      };
      if (is_here()) return environment_.run_blocking(std::move(work));
      resume(self, work());
    } catch (const std::bad_alloc&) {  // the send ends at its limit
    }
  }
  /// Returns the work for the producer's thread that begins a prepared send, or ends it with a complaint.
  static std::function<void()> hand_over(std::weak_ptr<Impl> self, std::shared_ptr<Begun> send, Call&& call,
                                         std::optional<SendError> complaint) {
    return [self = std::move(self), send = std::move(send), call = std::move(call), complaint = std::move(complaint)]() mutable {
      const auto held = self.lock();
      if (!held) return send->end(refusal(late()));
      if (complaint) return held->begun_.end(send, refusal(std::move(*complaint)));
      if (send->done) held->enter(send, std::move(call));  // otherwise the user's check took too long
    };
  }
  void enter(const std::shared_ptr<Begun>& send, Call&& call) {
    begun_.add(send);
    shell_->send(std::move(call), send->called, send->is_late, [this, send](SendResult&& result) { begun_.end(send, std::move(result)); });
  }
  /// [PR-53] After a lack of memory, the shell may have lost a part of its state. Replaces it, and ends the sends that it had.
  void begin_anew() {
    begun_.lose();
    environment_.post([self = shared_from_this()] { self->begun_.end_lost(); });
    if (!restart_) restart_ = shell_->as_started();  // otherwise the last attempt ran out of memory, too
    make_shell();
    shell_->start_like(*restart_);
    restart_.reset();
  }

  void refuse(std::shared_ptr<Begun> send) {
    SendResult refused =
        refusal({SendErrorKind::too_much_in_flight, 0, "",
                 "too many async sends are in flight; wait, or raise max_in_flight (" + std::to_string(settings_->max_in_flight) +
                     ") or max_bytes_in_flight (" + std::to_string(settings_->max_bytes_in_flight) + ")"});
    environment_.post([send = std::move(send), refused = std::move(refused)]() mutable { send->end(std::move(refused)); });
  }
  using Next = std::shared_ptr<std::function<void()>>;
  struct Drain {
    std::unique_ptr<Timer> limit;  ///< owns `next`, which owns this object
    std::weak_ptr<Next::element_type> next;
  };
  static void go_on(const Next& next) {
    if (const auto act = std::exchange(*next, nullptr)) act();
  }
  /// Calls `done` when every send has ended, or after `limit` ms.
  void drain(Millis limit, std::function<void()> done) {
    if (limit <= 0) return done();
    const Next next = std::make_shared<std::function<void()>>(std::move(done));
    drains_.push_back({environment_.after(limit, [next] { go_on(next); }), next});
    unended_->when_ended([&environment = environment_, weak = std::weak_ptr(next)] {
      if (const Next held = weak.lock()) environment.post([held] { go_on(held); });
    });
  }
  /// The shell of a new producer, or after a shutdown a new one that only refuses sends.
  void make_shell() {
    shell_.emplace(environment_, *settings_, origin_);
    shell_->report_isolated([meter = meter_](const std::set<std::string>& brokers) { meter->set_isolated(brokers); });
  }
  /// Replaces the shell, so that nothing uses the environment any more. Then calls `done`. This is deferred with post(): the shell that
  /// reports its end is still on the call stack.
  void end(const std::function<void()>& done) {
    environment_.post([self = shared_from_this(), done] {
      self->make_shell();
      self->shell_->refuse_sends();
      self->begun_.end_checks();
      self->has_ended_ = true;
      for (const Drain& other : std::exchange(self->drains_, {})) {
        if (const Next next = other.next.lock()) go_on(next);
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
  std::shared_ptr<Unended> unended_ = std::make_shared<Unended>();
  std::shared_ptr<Meter> meter_ = std::make_shared<Meter>();
  std::mutex name_servers_mutex_;
  std::optional<std::string> name_servers_;  ///< set later, replaces the list of the settings
  std::atomic<bool> was_shut_down_{false}, has_ended_{false};
  wire::ClientOrigin origin_;
  std::optional<Shell> shell_;           ///< always present; a shutdown replaces it
  std::optional<Shell::Start> restart_;  ///< see begin_anew()
  std::vector<Drain> drains_;            ///< the shutdowns that wait for sends
  BegunSends begun_{environment_};
  std::thread thread_;
  std::pair<std::shared_ptr<Impl>, Impl*> kept_{};  ///< see keep_for_ever(): this object, and the one that was kept before
};

}  // namespace sidestep::net
