// The sends that have begun and have no outcome yet. Private to producer.h.
#pragma once

#include <algorithm>
#include <memory>
#include <new>
#include <unordered_set>
#include <utility>
#include <vector>

#include "json/printable.h"
#include "net/call.h"
#include "net/io/environment.h"
#include "net/meter.h"
#include "net/permits.h"
#include "net/sends/outcome.h"
#include "net/stop.h"
#include "net/unended.h"

namespace sidestep::net {

inline constexpr std::size_t kLongestText = 4000;  ///< of an error, in bytes: servers choose a part of it [PR-54]

inline SendResult refusal(SendError error) {
  SendResult refused;
  refused.error = std::move(error);
  return refused;
}

/// One send. Once the producer's thread knows the send, only that thread ends it. Only the first end counts.
struct Begun {
  std::shared_ptr<Permits> permits;  ///< null if the send got no permit
  std::shared_ptr<Unended> unended;
  std::shared_ptr<Meter> meter;
  std::uint64_t round;
  std::size_t bytes;
  Millis called;                         ///< the time of the user's call
  bool is_late;                          ///< the user had begun a shutdown before this call [PR-23]
  Done done;                             ///< null once the send has ended
  std::unique_ptr<Timer> check_limit{};  ///< set while the user's check of the message runs

  void end(SendResult&& result) {
    if (!done) return;
    const Done last = std::exchange(done, nullptr);
    check_limit.reset();
    if (permits) permits->give_back(bytes);
    unended->settle();
    shorten_and_count(result);
    try {
      last(std::move(result));
    } catch (...) {  // otherwise a shutdown would wait for ever
      unended->end(round);
      throw;
    }
    unended->end(round);
  }

 private:
  void shorten_and_count(SendResult& result) const {
    try {
      if (result.error) {
        result.error->part = in_brief(result.error->part);
        result.error->text = in_brief(result.error->text, kLongestText);
      }
      meter->add(result);
    } catch (const std::bad_alloc&) {  // [PR-53] the caller needs the outcome, even without its text
    }
  }
};

/// The sends that the producer's thread knows. Only that thread uses this object.
class BegunSends {
 public:
  explicit BegunSends(Environment& environment) : environment_(&environment) {}

  void add(const std::shared_ptr<Begun>& send) {
    send->check_limit.reset();
    try {
      sends_.insert(send);
    } catch (const std::bad_alloc&) {  // [PR-53] lose() would not find this send. The text is so short that it needs no memory.
      send->end(refusal({SendErrorKind::out_of_memory, 0, "", "out of memory"}));
      throw;
    }
  }
  void end(const std::shared_ptr<Begun>& send, SendResult&& result) {
    sends_.erase(send);
    send->end(std::move(result));
  }

  /// [PR-43] Ends the send after `limit` ms from the call on, even if the user's check of the message never returns.
  void limit_check(const std::shared_ptr<Begun>& send, Millis limit, const std::shared_ptr<Stop>& stop) {
    const auto give_up = [this, weak = std::weak_ptr(send)](SendError error) {
      const auto held = weak.lock();
      if (!held) return;
      SendResult result = refusal(std::move(error));
      result.time.total = environment_->now() - held->called;
      end(held, std::move(result));
    };
    add(send);
    send->check_limit = environment_->after(std::max<Millis>(0, send->called + limit - environment_->now()), [give_up] {
      give_up({SendErrorKind::timed_out, 0, "", "the send timed out before Settings::validate returned"});
    });
    if (stop) stop->act = [give_up] { give_up(cancelled(true, false)); };
  }
  /// Ends the sends that wait for the user's check.
  void end_checks() {
    for (const auto& send : std::vector(sends_.begin(), sends_.end())) {
      if (send->check_limit) end(send, refusal(cancelled(false, false)));
    }
  }

  /// [PR-53] The producer has lost the state of all these sends. After this, end_lost() ends them. If it throws, call both again.
  void lose() { lost_.merge(sends_); }
  void end_lost() {
    while (!lost_.empty()) {
      SendResult lost = refusal({SendErrorKind::out_of_memory, 0, "", "the producer ran out of memory; the message may be stored"});
      lost.may_be_stored = true;
      lost_.extract(lost_.begin()).value()->end(std::move(lost));
    }
  }

 private:
  Environment* environment_;
  std::unordered_set<std::shared_ptr<Begun>> sends_, lost_;
};

}  // namespace sidestep::net
