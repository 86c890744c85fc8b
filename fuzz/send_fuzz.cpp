// Sends: the send loop alone must keep its promises (docs/properties.md). So every send has one result in time, makes few copies, gives up
// only if it must, and says that the message is stored if and only if a broker said so.
#include <map>
#include <optional>

#include "fuzz/send_caller.h"

using namespace sidestep::core;
using namespace sidestep::fuzz;

namespace {

/// Carries out the events of one send, and judges the actions. What it knows of the send comes from the events, not from the core.
class Judge {
 public:
  explicit Judge(Caller& caller) : caller_(caller) {}

  bool finished() const { return finished_; }

  void step(const SendEvent& event, const InputRecord& record) {
    const bool fits = !finished_ && follow(event);
    SendAction action = caller_.step(event);
    require(fits == (action.kind != SendActionKind::ignore), "the send ignores an event, or takes one that it does not wait for");
    if (!fits) return;
    if (action.kind == SendActionKind::select) {
      const SendEvent selected = caller_.select(record);
      next_queue_ = selected.queue;
      may_end_ = may_end_ || selected.selection == SelectResult::none;
      action = caller_.step(selected);
    }
    if (action.kind == SendActionKind::finish) return check_end(action.end);
    require(status_ != kSuccess, "the send goes on after a confirmation");
    require(0 < action.limit && action.limit <= caller_.left(), "a wait outlasts the timeout");
    if (action.kind == SendActionKind::attempt) check_attempt();
  }

 private:
  struct OpenAttempt {
    Queue queue;
    Millis since;
    bool is_repetition;
  };

  const SendRequest& request() const { return caller_.request; }
  std::int64_t allowed() const { return request().mode == Mode::oneway || request().retries < 0 ? 1 : std::int64_t{1} + request().retries; }

  /// Notes what the event says. Returns whether the send waits for it.
  bool follow(const SendEvent& event) {
    repeats_ = false;
    next_queue_ = request().queue;
    may_end_ = event.kind == SendEventKind::begin && (request().service != ServiceState::running || !request().verdict.ok);
    if (event.kind == SendEventKind::looked_up) may_end_ = attempts_ == 0 && event.lookup != LookupResult::queues;
    if (event.kind != SendEventKind::observed) return true;
    aborted_ = event.what == What::interrupted || event.what == What::cancelled;
    if (aborted_) return true;
    const auto attempt = open_.find(event.attempt == 0 && !open_.empty() ? open_.rbegin()->first : event.attempt);
    if (attempt == open_.end()) return false;
    if (event.what == What::handed_off) {
      attempt->second.since = caller_.now;
      handed_over_ = request().mode == Mode::oneway;
    } else {
      follow_result(event, attempt->second);
      open_.erase(attempt);
    }
    return true;
  }

  void follow_result(const SendEvent& event, const OpenAttempt& attempt) {
    const auto is_code = [&](std::int32_t code) { return event.what == What::broker_error && event.code == code; };
    repeats_ = is_code(kGoAway) && !attempt.is_repetition && !final_ && caller_.left() >= 10;  // [ST-33]
    if (repeats_) next_queue_ = attempt.queue;
    const bool not_connected = event.what >= What::connect_refused && event.what <= What::name_not_resolved;
    if (repeats_ || not_connected || event.what == What::no_address || event.what == What::no_time) --copies_;  // [ST-19]
    if (event.what == What::answer) status_ = event.code;
    confirmed_ = event.what == What::answer && (event.code == kSuccess || !request().retry_not_ok);
    final_ = final_ || event.what == What::bad_argument || event.what == What::flow_control || is_code(kMessageIllegal) || is_code(5) ||
             (request().explicit_queue && (is_code(kNoBuyerId) || is_code(kNotInCurrentUnit)));  // [ST-28]
  }

  void check_attempt() {
    const Millis cap = request().cap > 0 ? request().cap : request().timeout / allowed();  // [ST-20]
    require(caller_.left() >= 10 && !final_, "an attempt starts without time, or after a final error");
    require(++copies_ <= allowed(), "too many attempts may reach a broker");
    require(attempts_ != 1 || open_.empty() || caller_.now - open_.at(1).since >= cap,
            "a second attempt starts within the cap of the first");
    require(open_.empty() || !request().explicit_queue, "a named queue has two open attempts");
    require(caller_.attempts.back().queue == next_queue_, "the attempt goes to another queue than the selected or named one");
    open_[++attempts_] = {next_queue_, caller_.now, repeats_};
  }

  void check_end(const SendEnd& end) {
    finished_ = true;
    require((end.ending == Ending::answered ? std::optional(end.code) : std::nullopt) == status_,
            "the result differs from what the broker said");
    require((end.ending == Ending::handed_over) == handed_over_, "the result differs from what became of a oneway message");
    require(end.attempts == attempts_, "the result counts the attempts wrongly");
    if (confirmed_ || handed_over_ || aborted_) return;
    require(open_.empty() || caller_.left() <= 0, "the send fails while it has time and an open attempt");  // [ST-34]
    require(caller_.left() < 10 || copies_ >= allowed() || final_ || may_end_, "the send gives up too early");
  }

  Caller& caller_;
  std::map<std::int32_t, OpenAttempt> open_;  ///< by number
  std::int32_t attempts_ = 0;
  std::int64_t copies_ = 0;             ///< how many attempts may have reached a broker
  std::optional<std::int32_t> status_;  ///< the latest store status
  Queue next_queue_;                    ///< where the next attempt must go
  bool repeats_ = false;                ///< the next attempt is a repetition
  bool may_end_ = false;                ///< the latest event left the send without a valid message or without a queue
  bool final_ = false, confirmed_ = false, handed_over_ = false, aborted_ = false, finished_ = false;
};

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  InputReader input(data, size);
  Caller caller;
  while (!input.ended()) {
    Judge judge(caller);
    judge.step(caller.begin(input.next()), {});
    while (!input.ended() && !judge.finished()) {
      const InputRecord record = input.next();
      judge.step(caller.event_of(record), record);
    }
    while (!judge.finished()) {  // Only time passes from now on. The send must still end.
      caller.now = std::max(caller.now, caller.timer_at);
      judge.step(send_timer(), {});
    }
    judge.step(send_observed(What::answer, 0), {});
  }
  return 0;
}
