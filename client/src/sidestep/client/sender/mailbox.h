// How the producer's coroutines wait for each other. Waking a coroutine never runs it inside the
// call, so no function of the producer is re-entered.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <memory>
#include <utility>

#include "network.h"
#include "sidestep/client/intrusive_list.h"
#include "sidestep/send_types.h"

namespace sidestep::client {

/// A condition variable for one coroutine.
class Signal {
 public:
  explicit Signal(Network& network) : timer_(network.make_timer()) {}

  /// Returns at the deadline, or after notify().
  awaitable<void> wait(Time deadline = Time::max()) {
    is_waiting_ = true;
    return timer_->wait(deadline);
  }
  void notify() {
    if (std::exchange(is_waiting_, false)) timer_->cancel();
  }

 private:
  std::unique_ptr<Timer> timer_;
  bool is_waiting_ = false;
};

struct Event {
  enum Kind : std::uint8_t {
    deadline,
    cancelled,
    request,  ///< a request was written, or has ended; the other members say more
    route,    ///< a route query has ended
    ready,    ///< whatever else the receiver waits for may have happened
  };
  Kind kind = deadline;
  std::int32_t number = 0;  ///< that the sender gave the request
  /// `written`, `response` with any code, or the reason why there will be no response.
  AttemptOutcome what = AttemptOutcome::response;
  Time time{};  ///< of a write
};

/// The events for one coroutine, such as a send.
class Mailbox : public ListHook {
 public:
  explicit Mailbox(Network& network) : network_(network), signal_(network) {}

  void post(const Event& event) {
    post_quietly(event);
    signal_.notify();
  }
  /// For an event that can wait until the receiver wakes up for another reason.
  void post_quietly(const Event& event) { events_.push_back(event); }

  /// From now on, receive() returns `cancelled` instead of waiting.
  void cancel() {
    is_cancelled_ = true;
    signal_.notify();
  }
  bool is_cancelled() const { return is_cancelled_; }

  /// Waits for the next event. One that has arrived counts even if the deadline has passed.
  awaitable<Event> receive(Time deadline) {
    if (is_idle()) co_await signal_.wait(deadline);
    // [PR-144] If the thread was blocked, a response may have arrived that has not been read yet.
    if (is_idle() && network_.now() - kBlockedAfter > deadline)
      co_await signal_.wait(network_.now() + kTimeToRead);
    Event event{is_cancelled_ ? Event::cancelled : Event::deadline};
    if (!events_.empty()) {
      event = events_.front();
      events_.erase(events_.begin());
    }
    co_return event;
  }

 private:
  static constexpr Duration kBlockedAfter = 100ms;
  static constexpr Duration kTimeToRead = 10ms;

  bool is_idle() const { return events_.empty() && !is_cancelled_; }

  const Network& network_;
  Signal signal_;
  boost::container::small_vector<Event, 2> events_;
  bool is_cancelled_ = false;
};

/// The mailboxes that wait for the same event, in the order of their arrival.
class WaitList {
 public:
  /// A mailbox is in at most one list, and only once.
  void add(Mailbox& mailbox) {
    mailbox.unlink();
    mailboxes_.push_back(mailbox);
  }
  bool empty() const { return mailboxes_.empty(); }
  /// Posts the event to all mailboxes, and empties the list.
  void post(Event::Kind kind) {
    mailboxes_.clear_and_dispose([kind](Mailbox* mailbox) { mailbox->post({kind}); });
  }

 private:
  IntrusiveList<Mailbox> mailboxes_;
};

}  // namespace sidestep::client
