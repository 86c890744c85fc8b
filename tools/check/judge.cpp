#include "check/judge.h"

#include <algorithm>
#include <functional>
#include <regex>

#include "support/text.h"

namespace sidestep::check {
namespace {

constexpr Millis kLongWait = 500;          ///< [DL-13] a healthy broker answers much sooner
constexpr Millis kSafelyInTime = 1000;     ///< [DL-11] no client's timeout is so short
constexpr std::size_t kMostAttempts = 30;  ///< [DL-15] ten for each broker …
constexpr Millis kStormTime = 3000;        ///< … within the usual timeout

using Sends = std::vector<const Sent*>;
using SendTest = std::function<bool(const Sent&)>;

/// [DL-15] A client with a long timeout may make more attempts, if it pauses between them.
bool is_retry_storm(const Sent& send) {
  for (std::size_t i = kMostAttempts; i < send.attempts.size(); ++i) {
    if (send.attempts[i].at - send.attempts[i - kMostAttempts].at < kStormTime) return true;
  }
  return false;
}

/// The figure for one expectation, and the sends that violate it.
struct Measure {
  std::string figure;
  Sends witnesses{};
};

struct Finding {
  Measure measure;
  Grade grade;
  std::string requirement;
};

Sends those(Sends sends, const SendTest& test) {
  std::erase_if(sends, [&](const Sent* send) { return !test(*send); });
  return sends;
}

/// "3 of 24 sends fail"
Measure count_of(const Sends& sends, const SendTest& test, const std::string& words) {
  Sends found = those(sends, test);
  return {std::to_string(found.size()) + " of " + std::to_string(sends.size()) + " " + words,
          std::move(found)};
}

std::ptrdiff_t copies(const Sent& send) {
  return std::ranges::count_if(send.attempts, &Attempt::is_stored);
}

bool has_failed(const Sent& send) { return send.answers > 0 && !send.is_ok; }

std::string slowest(const Sends& sends) {
  return ", slowest " + in_seconds(std::ranges::max(sends, {}, &Sent::took)->took());
}

// ---- Expectations of a step ----

/// [DL-2, DL-3, DL-4, DL-18]
Measure are_stored(const Sends& sends) {
  Measure measure = count_of(sends, has_failed, "sends fail");
  measure.figure += slowest(sends);
  return measure;
}

/// [DL-13] A sender with one thread can't send while it waits.
Measure are_quick(const Sends& sends) {
  Measure measure = count_of(
      sends, [](const Sent& send) { return send.took() > kLongWait; }, "sends wait");
  Millis lost = 0;
  for (const Sent* send : measure.witnesses) lost += send->took();
  const Millis percent =
      100 * lost / std::max<Millis>(sends.back()->ended - sends.front()->began, 1);
  measure.figure += ", " + std::to_string(percent) + " % of the throughput is lost";
  if (percent <= 25) measure.witnesses.clear();
  return measure;
}

/// [DL-1, DL-12] While a client goes on trying a sick broker, all its retries may go to the next
/// queue.
Measure are_spread(const Sends& sends, const std::set<QueueName>& usable,
                   const std::string& places) {
  std::map<std::string, std::map<QueueName, std::size_t>> stored;  // by topic
  for (const Sent* send : sends) {
    for (const QueueName& queue : usable) stored[send->topic].try_emplace(queue, 0);
    for (const Attempt& attempt : send->attempts)
      if (attempt.is_stored && usable.contains(attempt.queue)) ++stored[send->topic][attempt.queue];
  }
  std::size_t used = usable.size(), most = 0;
  for (const auto& [topic, counts] : stored) {
    used = std::min(
        used, counts.size() - static_cast<std::size_t>(std::ranges::count(
                                  counts, 0U, [](const auto& count) { return count.second; })));
    for (const auto& [queue, count] : counts) most = std::max(most, count);
  }
  const bool keeps_trying =
      10 * those(sends, [](const Sent& send) { return send.attempts.size() > 1; }).size() >
      sends.size();
  const bool is_uneven = !keeps_trying && most * usable.size() * stored.size() > 3 * sends.size();
  return {std::to_string(used) + " of " + std::to_string(usable.size()) + " " + places +
              " are used, the fullest gets " +
              std::to_string(100 * most * stored.size() / sends.size()) + " %",
          used < usable.size() || is_uneven ? sends : Sends{}};
}

/// [DL-9] `all` also has the sends of earlier processes.
Measure keep_their_queue(const Sends& sends, const Sends& all) {
  const auto has_moved = [&](const Sent& send) {
    const Sends same = those(
        all, [&](const Sent& other) { return other.key == send.key && !other.attempts.empty(); });
    return !send.attempts.empty() &&
           send.attempts.front().queue != same.front()->attempts.front().queue;
  };
  return count_of(sends, has_moved, "messages leave their key's queue");
}

/// [DL-10] Only here the warm-up counts.
Measure start_elsewhere(const std::vector<Sent>& all) {
  Sends first;  // of each process
  std::set<QueueName> queues;
  for (const Sent& send : all) {
    if (send.attempts.empty() || (!first.empty() && first.back()->process == send.process))
      continue;
    first.push_back(&send);
    queues.insert(send.attempts.front().queue);
  }
  return {std::to_string(first.size()) + " new processes start at " +
              support::counted(queues.size(), "queue"),
          queues.size() == 1 && first.size() > 1 ? first : Sends{}};
}

/// [DL-8]
bool is_runtime_error(const Sent& send) {
  static const std::regex kWords(
      "by zero|divisor of zero|ZeroDivision|properties of (undefined|null)|index ?(out|error)|null "
      "?pointer|nil "
      "pointer|NoneType|TypeError|panic",
      std::regex::icase);
  return has_failed(send) && (send.error.empty() || std::regex_search(send.error, kWords));
}

/// [DL-5, DL-6, DL-7, DL-17]
Finding reach(const SendMessages& step, const Sends& sends, const std::string& requirement) {
  const std::string what = step.until->id > 0 ? "a new queue" : "broker " + step.until->broker;
  const Millis time = sends.back()->ended - sends.front()->began;
  if (!has_reached(*sends.back(), *step.until))
    return {{what + " gets nothing in " + std::to_string(kPatience / 1000) + " s", sends},
            step.grade,
            requirement};
  return {{what + " gets a message after " + in_seconds(time), time > kSoon ? sends : Sends{}},
          Grade::weak,
          requirement};
}

class Judge {
 public:
  Judge(const Case& c, const Record& record) : case_(c), record_(record) {
    for (const Sent& send : record.sends)
      if (send.step) judged_.push_back(&send);
  }

  Judgement judgement() const {
    const Sends keyed = those(judged_, [](const Sent& send) { return !send.key.empty(); });
    if (!keyed.empty() && those(keyed, [](const Sent& send) {
                            return has_failed(send) && send.attempts.empty();
                          }) == keyed)
      return {Grade::not_judged,
              "the program sends no message with a key: " + keyed.front()->error};
    std::vector<Finding> findings = of_every_send();
    std::erase_if(findings,
                  [](const Finding& finding) { return finding.measure.witnesses.empty(); });
    if (record_.sends.empty())
      return {Grade::broken, "the program " + record_.fault, "DL-16", "before its first send"};
    if (!record_.fault.empty())  // [DL-16]
      findings.push_back(
          {{"the program " + record_.fault, {&unanswered_send()}}, Grade::broken, "DL-16"});
    else
      for (const auto& [step, usable] : record_.usable) add_findings(step, findings);
    return conclude(findings);
  }

 private:
  Judgement conclude(const std::vector<Finding>& findings) const {
    Judgement result;
    std::vector<std::string> figures;
    for (const auto& [measure, grade, requirement] : findings) {
      if (std::ranges::count(figures, measure.figure) == 0) figures.push_back(measure.figure);
      if (measure.witnesses.empty()) continue;
      const Sends sure = those(measure.witnesses,
                               [this](const Sent& send) { return !was_held_up(record_, send); });
      const bool needs_no_speed =
          requirement == "DL-10" || (requirement == "DL-16" && !record_.is_fault_slowness);
      if (!needs_no_speed && 2 * sure.size() < measure.witnesses.size())
        result.was_too_busy = true;
      else if (grade > result.grade)
        result = {grade, "", requirement,
                  describe(record_, *(needs_no_speed ? measure.witnesses : sure).back())};
    }
    if (result.grade == Grade::good && result.was_too_busy) return kTooBusy;
    result.was_too_busy = false;
    result.figures = support::join(figures, "; ");
    return result;
  }

  /// The first send without an answer, or else the last send.
  const Sent& unanswered_send() const {
    const auto open = std::ranges::find(record_.sends, 0, &Sent::answers);
    return open == record_.sends.end() ? record_.sends.back() : *open;
  }

  /// Whether all servers were healthy from the beginning of the play to the end of the send.
  bool met_no_trouble(const Sent& send) const {
    return std::ranges::none_of(record_.changes, [&](const StateChange& change) {
      return change.at <= send.ended && change.state != State::healthy;
    });
  }

  /// What no case allows.
  std::vector<Finding> of_every_send() const {
    const auto never = [this](const char* requirement, const char* words, const SendTest& test) {
      return Finding{count_of(judged_, test, words), Grade::broken, requirement};
    };
    const auto was_confirmed = [](const Sent& send) {
      return std::ranges::any_of(send.attempts, [&](const Attempt& a) {
        return a.is_stored && a.met == State::healthy && a.at <= send.ended &&
               a.at - send.began < kSafelyInTime;
      });
    };
    return {
        // [DL-11]
        never("DL-11", "sends say ok, but are not stored",
              [](const Sent& send) { return send.is_ok && copies(send) == 0; }),
        never("DL-11", "sends fail, but were confirmed",
              [&](const Sent& send) { return has_failed(send) && was_confirmed(send); }),
        never("DL-11", "sends have several results",
              [](const Sent& send) { return send.answers > 1; }),
        // [DL-14]
        never("DL-14", "messages are copied without any trouble",
              [this](const Sent& send) { return copies(send) > 1 && met_no_trouble(send); }),
        // [DL-15]
        never("DL-15", "sends make more than 30 attempts", is_retry_storm),
        // [DL-1]
        never("DL-1", "sends go to a queue that no route offers",
              [](const Sent& send) {
                return !std::ranges::all_of(send.attempts, &Attempt::was_offered);
              }),
    };
  }

  void add_findings(std::size_t number, std::vector<Finding>& findings) const {
    const auto& step = std::get<SendMessages>(case_.steps[number]);
    const Sends sends = those(judged_, [number](const Sent& send) { return send.step == number; });
    if (sends.empty()) return;
    if (step.until) findings.push_back(reach(step, sends, case_.requirement));
    for (const Expect expectation : step.expect) {
      const char* own = expectation == Expect::quick      ? "DL-13"
                        : expectation == Expect::one_copy ? "DL-14"
                                                          : nullptr;
      findings.push_back({measure(expectation, sends, number), step.grade,
                          own != nullptr ? own : case_.requirement});
    }
  }

  Measure measure(Expect expectation, const Sends& sends, std::size_t step) const {
    switch (expectation) {
      case Expect::stored: return are_stored(sends);
      case Expect::quick: return are_quick(sends);
      case Expect::one_copy:
        return count_of(
            sends, [](const Sent& send) { return copies(send) > 1; }, "messages are stored twice");
      case Expect::spread:
        return are_spread(sends, record_.usable.at(step), record_.is_grpc ? "brokers" : "queues");
      case Expect::current_route:
        return count_of(
            sends,
            [](const Sent& send) {
              return !std::ranges::all_of(send.attempts, &Attempt::is_in_route);
            },
            "sends use the old route");
      case Expect::same_queue: return keep_their_queue(sends, judged_);
      case Expect::other_start: return start_elsewhere(record_.sends);
      case Expect::clear_error: break;
    }
    Measure measure = count_of(sends, is_runtime_error, "errors are unclear");
    measure.figure += slowest(sends);
    return measure;
  }

  const Case& case_;
  const Record& record_;
  Sends judged_;
};

}  // namespace

Judgement judge(const Case& c, const Record& record) { return Judge(c, record).judgement(); }

bool was_held_up(const Record& record, const Sent& send) {
  Millis overlap = 0;
  for (const Span& span : record.held_up)
    overlap +=
        std::max<Millis>(std::min(span.end, send.ended + 1) - std::max(span.begin, send.began), 0);
  return 4 * overlap > send.took();
}

std::string describe(const Record& record, const Sent& send) {
  constexpr std::size_t kShown = 6;
  std::vector<std::string> attempts;
  for (const Attempt& attempt : send.attempts)
    attempts.push_back(attempt.queue.broker +
                       (record.is_grpc ? "" : "/" + std::to_string(attempt.queue.id)) +
                       (attempt.met == State::healthy ? "" : " (" + word(attempt.met) + ")"));
  if (attempts.size() > kShown) {
    attempts[kShown - 1] = std::to_string(attempts.size() - kShown + 1) + " more";
    attempts.resize(kShown);
  }
  const std::string result = send.answers == 0 ? "no answer" : send.is_ok ? "ok" : "error";
  return body_of(static_cast<std::size_t>(&send - record.sends.data())) +
         (send.key.empty() ? "" : " with the key " + send.key) +
         (attempts.empty() ? " was read by no broker"
                           : " reached " + support::join(attempts, ", ")) +
         "; " + result + " after " + in_seconds(send.took()) +
         (send.error.empty() ? "" : ": " + send.error);
}

}  // namespace sidestep::check
