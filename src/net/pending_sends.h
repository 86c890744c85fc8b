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
#include "net/cancellation.h"
#include "net/in_flight.h"
#include "net/io/environment.h"
#include "net/meter.h"
#include "net/permits.h"
#include "net/sends/outcome.h"

namespace sidestep::net {

inline constexpr std::size_t kMaxErrorText = 4000;  ///< of an error, in bytes: servers choose a part of it [PR-54]

inline SendResult failed_result(SendError error) {
  SendResult result;
  result.error = std::move(error);
  return result;
}

/// One send. Once the producer's thread knows the send, only that thread ends it. Only the first end counts.
struct PendingSend {
  std::shared_ptr<Permits> permits;  ///< null if the send got no permit
  std::shared_ptr<InFlight> in_flight;
  std::shared_ptr<Meter> meter;
  std::uint64_t generation;
  std::size_t bytes;
  Millis called_at;                           ///< the time of the user's call
  bool after_shutdown;                        ///< the user had begun a shutdown before this call [PR-23]
  SendCallback done;                          ///< null once the send has ended
  std::unique_ptr<Timer> validation_timer{};  ///< set while the user's check of the message runs

  void end(SendResult&& result) {
    if (!done) return;
    const SendCallback callback = std::exchange(done, nullptr);
    validation_timer.reset();
    if (permits) permits->release(bytes);
    in_flight->mark_completed();
    shorten_and_count(result);
    try {
      callback(std::move(result));
    } catch (...) {  // otherwise a shutdown would wait for ever
      in_flight->end(generation);
      throw;
    }
    in_flight->end(generation);
  }

 private:
  void shorten_and_count(SendResult& result) const {
    try {
      if (result.error) {
        result.error->part = in_brief(result.error->part);
        result.error->text = in_brief(result.error->text, kMaxErrorText);
      }
      meter->add(result);
    } catch (const std::bad_alloc&) {  // [PR-53] the caller needs the outcome, even without its text
    }
  }
};

/// The sends that the producer's thread knows. Only that thread uses this object.
class PendingSends {
 public:
  explicit PendingSends(Environment& environment) : environment_(&environment) {}

  void add(const std::shared_ptr<PendingSend>& send) {
    send->validation_timer.reset();
    try {
      sends_.insert(send);
    } catch (const std::bad_alloc&) {  // [PR-53] mark_all_lost() would not find this send. The text is so short that it needs no memory.
      send->end(failed_result({SendErrorKind::out_of_memory, 0, "", "out of memory"}));
      throw;
    }
  }
  void end(const std::shared_ptr<PendingSend>& send, SendResult&& result) {
    sends_.erase(send);
    send->end(std::move(result));
  }

  /// [PR-43] Ends the send after `limit` ms from the call on, even if the user's check of the message never returns.
  void limit_validation(const std::shared_ptr<PendingSend>& send, Millis limit, const std::shared_ptr<Cancellation>& cancellation) {
    const auto fail = [this, weak = std::weak_ptr(send)](SendError error) {
      const auto pending = weak.lock();
      if (!pending) return;
      SendResult result = failed_result(std::move(error));
      result.time.total = environment_->now() - pending->called_at;
      end(pending, std::move(result));
    };
    add(send);
    send->validation_timer = environment_->after(std::max<Millis>(0, send->called_at + limit - environment_->now()), [fail] {
      fail({SendErrorKind::timed_out, 0, "", "the send timed out before Settings::validate returned"});
    });
    if (cancellation) cancellation->on_cancel = [fail] { fail(cancelled(true, false)); };
  }
  /// Ends the sends that wait for the user's check.
  void cancel_validations() {
    for (const auto& send : std::vector(sends_.begin(), sends_.end())) {
      if (send->validation_timer) end(send, failed_result(cancelled(false, false)));
    }
  }

  /// [PR-53] The producer has lost the state of all these sends. After this, end_lost() ends them. If it throws, call both again.
  void mark_all_lost() { lost_.merge(sends_); }
  void end_lost() {
    while (!lost_.empty()) {
      SendResult lost = failed_result({SendErrorKind::out_of_memory, 0, "", "the producer ran out of memory; the message may be stored"});
      lost.may_be_stored = true;
      lost_.extract(lost_.begin()).value()->end(std::move(lost));
    }
  }

 private:
  Environment* environment_;
  std::unordered_set<std::shared_ptr<PendingSend>> sends_, lost_;
};

}  // namespace sidestep::net
