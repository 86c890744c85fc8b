// Judges that look at one send after the other.
#include "check/delivery/judge_sends.h"

#include <algorithm>
#include <array>

#include "json/printable.h"

namespace sidestep::check::delivery {
namespace {

/// A message with a key may stay on its queue although the broker is down, so it is not judged here.
template <class Visit>
void each_plain_send(const History& history, Visit visit) {
  for (const Phase& phase : history)
    for (const Sent& send : phase.sends)
      if (phase.settled && !phase.queues.empty() && !send.key) visit(phase, send);
}

std::set<std::string> tried_by(const Sent& send) {
  std::set<std::string> tried;
  for (const core::QueueName& queue : send.answer.attempts) tried.insert(queue.broker);
  return tried;
}

/// A broker of the list that the send did not try. With `only_up`, one that is up.
const std::string* untried(const Phase& phase, const std::set<std::string>& tried, bool only_up) {
  const auto found = std::ranges::find_if(
      phase.brokers, [&](const std::string& broker) { return !tried.contains(broker) && !(only_up && phase.is_down(broker)); });
  return found == phase.brokers.end() ? nullptr : &*found;
}

std::string number_of(std::size_t attempts) { return std::to_string(attempts) + (attempts == 1 ? " attempt" : " attempts"); }

/// Words that a runtime uses for an error that nobody handled.
constexpr auto kUnhandled = std::to_array<std::string_view>({"by zero",
                                                             "divided by 0",
                                                             "divisor of zero",
                                                             "IndexError",
                                                             "index out of range",
                                                             "IndexOutOfBounds",
                                                             "out of bounds",
                                                             "RangeError",
                                                             "NoSuchElement",
                                                             "TypeError",
                                                             "KeyError",
                                                             "AttributeError",
                                                             "NoneType",
                                                             "undefined method",
                                                             "of undefined",
                                                             "NullPointer",
                                                             "NullReference",
                                                             "nil pointer",
                                                             "unwrap()",
                                                             "panic",
                                                             "Segmentation fault",
                                                             "modulus zero"});

bool is_clear(const std::string& error) {
  const bool blank = std::ranges::all_of(error, [](char c) { return c == ' ' || c == '\n'; });
  return !blank && std::ranges::none_of(kUnhandled, [&](std::string_view word) { return error.find(word) != std::string::npos; });
}

}  // namespace

/// While a broker is silent, the time of a send may end before a late answer comes. Then the client can't know that the message was stored.
/// [DL-11]
void judge_truth(const History& history, std::size_t, Finding& finding) {
  for (const Phase& phase : history) {
    for (const Sent& send : phase.sends) {
      const bool stored = phase.stored(send);
      if (stored && phase.silence()) continue;
      finding.expect(stored != send.answer.error.has_value(), phase, send, [&] {
        return stored ? "a broker stored the message, but the client reports an error"
                      : "no broker stored the message, but the client reports success";
      });
    }
  }
}

/// [DL-4]
void judge_success(const History& history, std::size_t attempts, Finding& finding) {
  each_plain_send(history, [&](const Phase& phase, const Sent& send) {
    const std::set<std::string> tried = tried_by(send);
    const std::string* left = untried(phase, tried, true);
    if (!phase.any_up()) return;
    finding.expect(phase.stored(send) || tried.size() >= attempts, phase, send,
                   [&] { return "the send fails, although broker " + (left ? *left : "") + " is up and was not tried"; });
  });
}

/// [DL-3]
void judge_retry(const History& history, std::size_t attempts, Finding& finding) {
  each_plain_send(history, [&](const Phase& phase, const Sent& send) {
    const std::size_t made = send.answer.attempts.size();
    if (made == 0 || phase.stored(send) || !send.answer.error) return;
    finding.expect(made >= attempts, phase, send,
                   [&] { return "the send gives up after " + number_of(made) + ", although it may make " + std::to_string(attempts); });
  });
}

/// [DL-2]
void judge_variety(const History& history, std::size_t, Finding& finding) {
  each_plain_send(history, [&](const Phase& phase, const Sent& send) {
    std::set<std::string> tried;
    for (const core::QueueName& queue : send.answer.attempts) {
      const std::string* left = untried(phase, tried, false);
      if (!tried.empty())
        finding.expect(!tried.contains(queue.broker) || left == nullptr, phase, send,
                       [&] { return "the send returns to broker " + queue.broker + ", which failed, before it tries broker " + *left; });
      tried.insert(queue.broker);
    }
  });
}

/// [DL-8]
void judge_empty_list(const History& history, std::size_t, Finding& finding) {
  for (const Phase& phase : history) {
    if (!phase.queues.empty() || !phase.first_list) continue;
    for (const Sent& send : phase.sends) {
      const std::string error = send.answer.error.value_or("");
      finding.expect(send.answer.attempts.empty() && is_clear(error), phase, send, [&]() -> std::string {
        if (!send.answer.attempts.empty()) return "the topic has no queue, but the client sends to one";
        return error.empty() ? "the topic has no queue, but the client reports no error"
                             : "the error does not say what is wrong: " + in_brief(error, 100);
      });
    }
  }
}

}  // namespace sidestep::check::delivery
