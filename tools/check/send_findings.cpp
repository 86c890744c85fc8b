// The requirements for every send. Spec: spec/check.md, "In every case".
#include "sidestep/support/json/printable.h"
#include "tools/check/findings.h"

namespace sidestep::check {
namespace {

constexpr Millis kSafelyInTime = 1000;    ///< [DL-11, DL-14] no client's timeout is so short
constexpr std::size_t kMaxAttempts = 30;  ///< [DL-15] ten for each broker …
constexpr Millis kStormTime = 3000;       ///< … within the usual timeout

SendPredicate has_attempt(const std::function<bool(const Attempt&)>& test) {
  return [test](const SendRecord& send) { return std::ranges::any_of(send.attempts, test); };
}

/// Whether the attempt may have waited in a socket, long after the client has given it up.
bool may_be_stale(const Record& record, const SendRecord& send, const Attempt& attempt) {
  bool was_unresponsive = false;
  for (const StateChange& change : record.changes) {
    if (change.server != attempt.queue.broker_name || change.at > attempt.at) continue;
    if (change.at < send.began) was_unresponsive = false;  // the state before has ended in time
    was_unresponsive |= change.state == State::frozen || change.state == State::gone;
  }
  return was_unresponsive;
}

/// Whether the broker has returned OK at once.
bool is_prompt_ok(const Attempt& attempt) {
  return attempt.confirmed_at && *attempt.confirmed_at <= attempt.at + kLatencyInBurst &&
         attempt.met != State::unflushed;
}

/// [DL-11] A false success hides a lost message from the application.
bool is_ok_unconfirmed(const SendRecord& send) {
  return send.is_ok && !is_confirmed(send, send.ended);
}

/// [DL-11] The warm-up may fail: the client's first response can take long to read.
bool fails_though_confirmed(const SendRecord& send) {
  const Millis in_time = std::min(send.ended, send.began + kSafelyInTime);
  const auto is_ok_in_time = [&](const Attempt& attempt) {
    return is_prompt_ok(attempt) && *attempt.confirmed_at <= in_time;
  };
  return send.phase >= Phase::step && send.has_failed() &&
         std::ranges::any_of(send.attempts, is_ok_in_time);
}

/// [DL-14] Whether the send's timeout may have ended during the latency of a burst.
bool may_be_too_late(const SendRecord& send, const Attempt& attempt) {
  return attempt.confirmed_at > std::max(attempt.at, send.began + kSafelyInTime);
}

/// [DL-14] Another attempt after a prompt OK stores a needless duplicate.
bool retries_after_ok(const Record& record, const SendRecord& send) {
  bool follows_ok = false;
  for (const Attempt& attempt : send.attempts) {
    if (may_be_stale(record, send, attempt)) continue;
    if (follows_ok) return true;
    follows_ok = is_prompt_ok(attempt) && !may_be_too_late(send, attempt);
  }
  return false;
}

/// [DL-15] A client with a long timeout may make more attempts, if it pauses between them.
bool is_retry_storm(const SendRecord& send) {
  for (std::size_t i = kMaxAttempts; i < send.attempts.size(); ++i) {
    if (send.attempts[i].at - send.attempts[i - kMaxAttempts].at < kStormTime) return true;
  }
  return false;
}

/// [DL-19] Whether a request named a different topic than the caller did.
bool is_in_other_topic(const SendRecord& send) {
  return std::ranges::any_of(send.attempts,
                             [&](const Attempt& attempt) { return attempt.topic != send.topic; });
}

/// [DL-19] Why a consumer would not get the message; empty if it would.
std::string damage_of(const SendRecord& send) {
  for (const Attempt& attempt : send.attempts)
    if (!attempt.damage.empty()) return attempt.damage;
  return "";
}

/// The labels of each attempt. A stale attempt is left out, because it may have been sent before
/// those that have arrived earlier.
std::vector<Labels> labels_of_attempts(const Record& record, const SendRecord& send) {
  std::vector<Labels> labels;
  for (const Attempt& attempt : send.attempts)
    if (!may_be_stale(record, send, attempt)) labels.push_back(attempt.labels);
  return labels;
}

/// What the messages of a run have done with one label.
struct LabelUse {
  std::multiset<std::string> first_values;  ///< of the first attempts
  std::size_t retried = 0;                  ///< messages
  std::size_t changed = 0;                  ///< messages with another value in a retry

  /// [DL-37] A tracer may give each attempt its own span, so a value must stay only if it is fixed:
  /// several messages have it, and none has another one. Even then, a tracer may sample a rare
  /// attempt, so the change must be the rule.
  bool is_changed_though_fixed() const {
    const bool is_fixed =
        first_values.size() > 1 && *first_values.begin() == *first_values.rbegin();
    return is_fixed && 2 * changed > retried;
  }
};
using LabelUses = std::map<Labels::key_type, LabelUse>;

LabelUses label_uses(const Record& record) {
  LabelUses uses;
  for (const SendRecord& send : record.sends) {
    const std::vector<Labels> attempts = labels_of_attempts(record, send);
    if (attempts.empty()) continue;
    for (const auto& first : attempts.front()) {
      const auto changes = [&first](const Labels& attempt) {
        return attempt.contains(first.first) && attempt.at(first.first) != first.second;
      };
      LabelUse& use = uses[first.first];
      use.first_values.insert(first.second);
      if (attempts.size() > 1) ++use.retried;
      if (std::ranges::any_of(attempts, changes)) ++use.changed;
    }
  }
  return uses;
}

std::string describe(const Labels::key_type& label, const std::string& value) {
  const auto& [kind, name] = label;
  if (kind == Label::property) return "the property " + name + "=" + value;
  return (kind == Label::tag ? "the tag " : "the key ") + name;
}

/// [DL-37] A label of the first attempt that a retry has lost or changed; empty if there is none.
std::string label_lost_in_retry(const std::vector<Labels>& attempts, const LabelUses& uses) {
  for (const Labels& attempt : attempts) {
    for (const auto& [label, value] : attempts.front()) {
      const auto kept = attempt.find(label);
      const bool is_lost = kept == attempt.end();
      if (is_lost || (kept->second != value && uses.at(label).is_changed_though_fixed()))
        return describe(label, value);
    }
  }
  return "";
}

/// [DL-19] Consumers that deduplicate by id would drop such a message.
SendPredicate has_id_of_earlier_message(const Record& record) {
  std::map<std::string, const SendRecord*> owners;
  for (const SendRecord& send : record.sends)
    for (const Attempt& attempt : send.attempts) owners.emplace(attempt.id, &send);
  return [owners](const SendRecord& send) {
    return std::ranges::any_of(send.attempts, [&](const Attempt& attempt) {
      return !attempt.id.empty() && owners.at(attempt.id) != &send;
    });
  };
}

/// [DL-9, DL-34] Whether an attempt has another queue than the first one with its topic, key and
/// route. With `in_any_order`, routes are the same if they offer the same queues.
SendPredicate leaves_queue_of_key(const Record& record, bool in_any_order) {
  std::map<std::tuple<std::string, std::string, std::vector<MessageQueue>>, MessageQueue>
      first_queues;
  std::set<const SendRecord*> moved;
  for (const SendRecord& send : record.sends) {
    for (const Attempt& attempt : send.attempts) {
      if (send.key.empty() || !attempt.route) continue;
      std::vector<MessageQueue> route = record.routes[*attempt.route];
      if (in_any_order) std::ranges::sort(route);
      const auto first =
          first_queues.try_emplace({send.topic, send.key, route}, attempt.queue).first;
      if (first->second != attempt.queue) moved.insert(&send);
    }
  }
  return [moved](const SendRecord& send) { return moved.contains(&send); };
}

const char* requirement_against(DataLoss loss) {
  if (loss == DataLoss::false_ok) return "DL-11";
  return loss == DataLoss::damaged ? "DL-19" : "DL-37";
}

}  // namespace

std::vector<Finding> findings_of_data_loss(const Record& record) {
  std::vector<Finding> findings;
  const auto forbid = [&](DataLoss loss, const std::string& words, const SendPredicate& test) {
    Finding finding = count_of(all_sends(record), test, words);
    finding.requirement = requirement_against(loss);
    finding.load_tolerance = LoadTolerance::none;
    finding.data_loss = loss;
    if (!finding.witnesses.empty()) findings.push_back(finding);
  };
  // The figure has the reason of the first such send.
  const auto forbid_for_reason = [&](DataLoss loss, const std::string& words,
                                     const auto& reason_of) {
    const auto has_reason = [&](const SendRecord& send) { return !reason_of(send).empty(); };
    const auto first = std::ranges::find_if(record.sends, has_reason);
    if (first == record.sends.end()) return;
    forbid(loss, words + ": " + printable_line(reason_of(*first), /*max_bytes=*/100), has_reason);
  };
  forbid(DataLoss::damaged, "messages go to another topic", is_in_other_topic);
  forbid_for_reason(DataLoss::damaged, "messages do not reach consumers as sent", damage_of);
  forbid(DataLoss::damaged, "messages arrive with another body",
         has_attempt(std::not_fn(&Attempt::is_intact)));
  const LabelUses uses = label_uses(record);
  const auto lost_label = [&](const SendRecord& send) {
    return label_lost_in_retry(labels_of_attempts(record, send), uses);
  };
  forbid_for_reason(DataLoss::relabelled, "messages lose or change something in a retry",
                    lost_label);
  forbid(DataLoss::false_ok, "sends say ok, but no broker has confirmed them", is_ok_unconfirmed);
  return findings;
}

std::vector<Finding> findings_of_every_send(const Record& record) {
  std::vector<Finding> findings;
  SendList sends = all_sends(record);
  const auto forbid = [&](const char* requirement, const char* words, const SendPredicate& test,
                          Grade grade = Grade::broken,
                          LoadTolerance load_tolerance = LoadTolerance::none) {
    const Finding counted = count_of(sends, test, words);
    if (!counted.witnesses.empty())
      findings.push_back({.figure = counted.figure,
                          .witnesses = counted.witnesses,
                          .requirement = requirement,
                          .grade = grade,
                          .load_tolerance = load_tolerance});
  };
  forbid("DL-19", "messages have the id of another one", has_id_of_earlier_message(record));
  forbid("DL-11", "sends fail, but were confirmed", fails_though_confirmed, Grade::broken,
         LoadTolerance::slow_sends);
  forbid("DL-11", "sends have several results",
         [](const SendRecord& send) { return send.results > 1; });
  forbid(
      "DL-14", "messages are sent again after an OK",
      [&](const SendRecord& send) { return retries_after_ok(record, send); }, Grade::broken,
      LoadTolerance::slow_sends);
  forbid("DL-15", "sends make more than 30 attempts", is_retry_storm);
  forbid("DL-1", "sends go to a queue that no route offers", is_misrouted);

  sends = filter(sends, [](const SendRecord& send) { return !send.key.empty(); });
  const SendPredicate moves = leaves_queue_of_key(record, /*in_any_order=*/false);
  forbid("DL-9", "messages leave their key's queue", moves);
  // If keys move anyway, nothing shows whether the order of the route matters.
  if (filter(sends, moves).empty())
    forbid("DL-34", "messages leave their key's queue if the route has another order",
           leaves_queue_of_key(record, /*in_any_order=*/true), Grade::weak);
  return findings;
}

/// [DL-26] This is weak, because a client may want its user to wait until it is ready.
std::vector<Finding> findings_of_burst(const Record& record) {
  const SendList burst =
      filter(all_sends(record), [](const SendRecord& send) { return send.phase == Phase::burst; });
  const Finding failed = count_of(burst, &SendRecord::has_failed, "first sends fail");
  if (failed.witnesses.empty()) return {};
  return {{.figure = failed.figure,
           .witnesses = failed.witnesses,
           .requirement = "DL-26",
           .grade = Grade::weak}};
}

/// [DL-7, DL-29] The recovery phase ends on a failed or stale send only after its deadline.
std::vector<Finding> findings_of_recovery(const Record& record) {
  const SendRecord& last = record.sends.back();
  if (record.failure || last.phase != Phase::recovery || !is_failed_or_stale(last)) return {};
  const std::string sends = "sends to " + last.topic + " still ";
  const std::string time = std::to_string(kMaxWait / 1000) + " s";
  if (uses_old_route(last))
    return {{.figure = sends + "use the old route after " + time,
             .witnesses = {&last},
             .requirement = "DL-7"}};
  return {{.figure = sends + "fail " + time + " after the fault has ended",
           .witnesses = {&last},
           .requirement = "DL-29"}};
}

}  // namespace sidestep::check
