#include "client/proptests/history/promises.h"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>
#include <iterator>
#include <map>
#include <sstream>
#include <tuple>
#include <utility>
#include <vector>

#include "client/proptests/history/history.h"

namespace sidestep::proptests::history {

namespace {

using enum client::SendErrorKind;

// ---- Every call ends, whatever the servers do ----

/// [PR-23] Also if it is cancelled, or the producer shuts down.
bool send_ends_once(const History&, const SendRecord& send) { return send.results == 1; }

/// [PR-1] [PR-48]
bool send_ends_in_time(const History&, const SendRecord& send) {
  return send.duration() <= send.timeout && send.ended_at <= send.cancelled_at;
}

/// [PR-59] [PR-68] The user can log the error, and send the message again.
bool failure_has_its_cause_and_message(const History&, const SendRecord& send) {
  const client::SendResult& result = send.result;
  if (result.ok()) return true;
  return !result.error->text.empty() && result.messages.size() == 1 &&
         result.messages.front().id == send.id;
}

/// [PR-41] [PR-24] Neither waits for later sends, but a shutdown unregisters for up to 500 ms.
bool flush_and_shutdown_wait_for_earlier_sends(const History& run) {
  return std::ranges::all_of(run.waits, [&](const WaitRecord& wait) {
    Millis last_end = wait.called_at;
    for (std::size_t i = 0; i < wait.earlier_sends; ++i)
      last_end = std::max(last_end, run.sends[i].ended_at);
    constexpr Millis kTimeToShutDown = 500;
    return wait.results == 1 && !wait.has_overtaken_a_send &&
           wait.ended_at <= last_end + (wait.is_shutdown ? kTimeToShutDown : 0);
  });
}

/// [PR-143] Never both, and never neither.
bool queues_gives_a_list_or_an_error(const History& run) {
  return std::ranges::all_of(run.queue_lists, [](const client::QueuesResult& result) {
    return result.error.has_value() == result.queues.empty();
  });
}

/// [PR-61] Only blocking sends may exceed the limit.
bool pending_sends_are_bounded(const History& run) {
  return run.max_pending <= run.setup.max_pending;
}

/// [PR-111] Each send is counted once.
bool counters_add_up(const History& run) {
  std::uint64_t counted = run.counters.sent;
  for (const auto& [kind, count] : run.counters.failed) counted += count;
  return counted == run.sends.size() && run.counters.pending == 0;
}

/// [PR-141] [PR-23] An idle producer has no connections, and a destroyed one no memory.
bool resources_are_released(const History& run) {
  return run.open_connections == 0 && run.is_freed;
}

// ---- Results are true ----

bool is_confirmed(const SendRecord& send) {
  return send.result.ok() && send.call.mode != Mode::oneway;
}

/// Two masters of one broker may both have the message at the confirmed offset.
std::vector<Copy> confirmed_copies(const SendRecord& send) {
  std::vector<Copy> copies;
  std::ranges::copy_if(send.copies, std::back_inserter(copies), [&](const Copy& copy) {
    return copy.topic == send.topic && copy.queue == send.result.queue &&
           copy.offset == send.result.queue_offset;
  });
  return copies;
}

/// [PR-59] It is in the queue and at the offset that the result names.
bool confirmed_message_is_stored(const History&, const SendRecord& send) {
  return !is_confirmed(send) || !confirmed_copies(send).empty();
}

/// [PR-31] So a resend creates no duplicate, unless the result warns of it.
bool failed_message_is_absent(const History&, const SendRecord& send) {
  return send.result.ok() || send.result.may_be_stored || send.copies.empty();
}

/// [PR-31] [PR-48] [PR-63] The exception is a send that ends while its batch goes on.
bool unsent_message_is_not_in_doubt(const History& run, const SendRecord& send) {
  const bool has_timed_out = send.call.target != Target::any && send.failed_with(no_response) &&
                             send.duration() == send.timeout;
  const bool may_stay_in_batch =
      run.setup.linger > 0 && (send.failed_with(cancelled) || has_timed_out);
  return !send.result.may_be_stored || send.requests > 0 || may_stay_in_batch;
}

/// [PR-63] Also those of a batch from which the message has gone back to the send queue. [PR-154]
/// Of many requests, it may leave out those in the middle that have stored nothing.
bool result_lists_the_requests(const History&, const SendRecord& send) {
  constexpr int kFirstAndLatest = 20;
  const std::ptrdiff_t listed = std::ssize(send.result.attempts);
  return !send.result.ok() || listed >= std::min(send.requests, kFirstAndLatest);
}

// ---- The brokers come to no harm ----

/// [PR-71] A oneway message is never repeated once it is written.
bool copies_are_bounded(const History& run, const SendRecord& send) {
  return std::ssize(send.copies) <= (send.call.mode == Mode::oneway ? 1 : 1 + run.setup.retries);
}

/// [PR-25] [ST-57] A copy in each of two queues would break the order of the key.
bool key_stays_after_a_possible_copy(const History&, const SendRecord& send) {
  return !send.has_key() || std::ranges::all_of(send.copies, [&](const Copy& copy) {
    return copy.queue == send.copies.front().queue;
  });
}

/// [ST-37] After a few quick attempts, a waiting message causes about three requests a second. Only
/// a split batch or a moved key starts anew.
bool requests_are_bounded(const History& run, const SendRecord& send) {
  constexpr Millis kQuickAttempts = 12;
  constexpr Millis kPerSecond = 4;
  const int moves = run.setup.linger > 0 && send.has_key() ? send.cluster.route_changes : 0;
  const int starts = 1 + moves + send.refusals_as_illegal;
  return send.requests <= starts * kQuickAttempts + send.duration() * kPerSecond / 1000;
}

/// [ST-4] By broker: how long the user has waited for responses before cancelling. The rule adds up
/// these waits, because it cannot tell such a broker from a hung one.
std::map<std::string, Millis> cancelled_waits(const History& run) {
  std::map<std::string, Millis> waits;
  for (const SendRecord& send : run.sends) {
    if (!send.failed_with(cancelled)) continue;
    for (const client::AttemptRecord& attempt : send.result.attempts) {
      if (attempt.outcome == core::AttemptOutcome::cancelled)
        waits[attempt.queue.broker_name] += (attempt.ended - attempt.started).count();
    }
  }
  return waits;
}

/// [PR-56] [ST-4] Neither a burst nor up to seven illegal messages count against a broker.
bool strict_isolates_only_faulty_brokers(const History& run) {
  std::set<std::string> faulty = run.faulty;
  for (const auto& [broker, refusals] : run.refusals_as_illegal) {
    if (refusals > 7) faulty.insert(broker);
  }
  const Millis round_trip = 2 * run.setup.latency;  // the cost of a broker before those waits
  for (const auto& [broker, wait] : cancelled_waits(run)) {
    if (round_trip + wait > core::strict::kDefaultTolerance) faulty.insert(broker);
  }
  return std::ranges::includes(faulty, run.isolated);
}

// ---- With `linger`, confirmed messages keep their order ----

/// Whether these of the confirmed sends are in call order in each queue.
bool are_stored_in_order(const History& run, const auto& is_included) {
  std::map<std::tuple<std::string, std::string, MessageQueue>, std::vector<std::int64_t>> offsets;
  for (const SendRecord& send : run.sends) {
    if (!is_confirmed(send) || !is_included(send)) continue;
    if (const std::vector<Copy> copies = confirmed_copies(send); copies.size() == 1)
      offsets[{copies[0].host, send.topic, copies[0].queue}].push_back(copies[0].offset);
  }
  return std::ranges::all_of(
      offsets, [](const auto& queue) { return std::ranges::is_sorted(queue.second); });
}

/// [PR-63] So do the messages to a named queue.
bool key_is_stored_in_order(const History& run) {
  const std::array targets{Target::key_0, Target::key_3, Target::named_queue};
  return run.setup.linger == 0 || std::ranges::all_of(targets, [&](Target target) {
           return are_stored_in_order(
               run, [target](const SendRecord& send) { return send.call.target == target; });
         });
}

/// [PR-63] Until the route changes: a key that moves may arrive behind later messages.
bool queue_is_stored_in_order(const History& run) {
  return run.setup.linger == 0 || are_stored_in_order(run, [](const SendRecord& send) {
           return send.call.target != Target::any && send.cluster.route_changes == 0;
         });
}

/// [PR-25] [PR-63] Even if the key moves to another queue.
bool key_is_confirmed_in_order(const History& run) {
  std::map<std::pair<Topic, Target>, std::vector<Millis>> ends;
  for (const SendRecord& send : run.sends) {
    if (run.setup.linger > 0 && send.has_key() && is_confirmed(send))
      ends[{send.call.topic, send.call.target}].push_back(send.ended_at);
  }
  return std::ranges::all_of(ends,
                             [](const auto& key) { return std::ranges::is_sorted(key.second); });
}

// ---- Sends succeed ----

/// Whether the send is valid, has room, and is not cancelled. Only then is success promised.
bool is_eligible(const History& run, const SendRecord& send) {
  const Content content = send.call.content;
  const bool is_valid = send.call.topic != Topic::unknown && content != Content::illegal &&
                        content != Content::empty && content != Content::reserved_property &&
                        !(content == Content::timed && send.call.mode == Mode::batch);
  const bool has_no_room =
      send.failed_with(queue_full) && std::cmp_greater_equal(send.ahead, run.setup.max_pending);
  const bool is_cancelled = send.failed_with(cancelled) && send.ended_at == send.cancelled_at;
  return is_valid && !has_no_room && !is_cancelled && !send.is_after_shutdown;
}

/// How long healthy servers may need for this send and the earlier ones, one request at a time.
Millis time_needed(const History& run, const SendRecord& send) {
  constexpr int kToConnect = 10;
  constexpr int kToSplitABatch = 16;
  constexpr int kSmallBatch = 16;
  int round_trips = kToConnect + send.ahead;
  if (run.setup.linger > 0) {
    const int per_batch = run.setup.batch_size == Setup().batch_size ? kSmallBatch : 1;
    const int others = send.ahead - send.batchable_ahead;
    round_trips = kToConnect + send.batchable_ahead / per_batch + (1 + others) * kToSplitABatch;
  }
  return round_trips * 2 * run.setup.latency;
}

bool has_time(const History& run, const SendRecord& send) {
  return time_needed(run, send) <= send.timeout / 3;
}

/// [PR-71] Whether the send waits for its brokers, with the default timeout.
bool retries_until_timeout(const History& run, const SendRecord& send) {
  return run.setup.retries > 0 && send.is_async() && send.call.timeout == 0;
}

bool follows_route(const SendRecord& send) {
  return send.call.target == Target::any || send.has_key();
}

bool has_met_no_fault(const SendRecord& send) {
  return send.cluster.faults == 0 && send.cluster.route_changes == 0;
}

/// [PR-150] Nor does any send create a duplicate.
bool succeeds_without_faults(const History& run, const SendRecord& send) {
  if (!has_met_no_fault(send)) return true;
  const bool must_succeed = is_eligible(run, send) && has_time(run, send);
  return send.copies.size() <= 1 && (send.result.ok() || !must_succeed);
}

/// [PR-150] No response shows that, so only the broker can tell.
bool oneway_arrives_without_faults(const History& run, const SendRecord& send) {
  if (send.call.mode != Mode::oneway || !run.faulty.empty() || !is_eligible(run, send)) return true;
  return !send.result.ok() || send.cluster.faults > 0 || send.copies.size() == 1;
}

/// [PR-150] A producer that falls behind would fail the sends of a longer burst.
bool keeps_up_without_faults(const History& run, const SendRecord& send) {
  if (!has_met_no_fault(send) || !send.result.ok()) return true;
  return send.duration() <= run.setup.linger + time_needed(run, send);
}

/// [PR-151] The broker c has no faults. A cold producer would need a name server.
bool succeeds_beside_another_topics_fault(const History& run, const SendRecord& send) {
  if (send.call.topic != Topic::c || run.setup.is_cold) return true;
  return !is_eligible(run, send) || !has_time(run, send) || send.result.ok();
}

/// [PR-152] A drain, a new master, or another number of queues.
bool succeeds_across_a_route_change(const History& run, const SendRecord& send) {
  if (send.cluster.faults > 0 || send.cluster.route_changes != 1) return true;
  if (!retries_until_timeout(run, send) || !follows_route(send)) return true;
  return !is_eligible(run, send) || !has_time(run, send) || send.result.ok();
}

/// Whether the send has expired in a window that leads to c, too, and is larger than the number of
/// queues of a and b. A cold producer's window may wait for a name server.
bool has_expired_beside_c(const History& run, const SendRecord& send) {
  if (send.cluster.has_c_refused) return false;  // the rule may choose only a and b
  constexpr std::size_t kSendsPerBatch = 32;
  constexpr std::size_t kMaxQueuesOfAAndB = 6;
  const std::size_t requests = run.setup.window / (run.setup.linger > 0 ? kSendsPerBatch : 1);
  return send.failed_with(expired_unsent) && send.call.topic == Topic::abc &&
         send.call.target == Target::any && requests > kMaxQueuesOfAAndB && !run.setup.is_cold;
}

/// [PR-55] A send may expire behind a backlog, but not because all requests wait for a or b: in the
/// second half of its wait, its topic has had a confirmation.
bool hung_broker_leaves_the_window(const History& run, const SendRecord& send) {
  if (!has_expired_beside_c(run, send) || send.call.timeout != 0) return true;
  return std::ranges::any_of(run.sends, [&](const SendRecord& other) {
    return other.topic == send.topic && is_confirmed(other) && other.ended_at <= send.ended_at &&
           other.ended_at >= send.called_at + send.duration() / 2;
  });
}

/// [PR-71] A batch may leave a message only two thirds of its timeout.
bool waits_for_an_unreachable_broker(const History& run, const SendRecord& send) {
  if (!retries_until_timeout(run, send) || send.result.may_be_stored) return true;
  return !send.failed_with(connect_failed, no_response) || send.duration() >= send.timeout / 2;
}

/// [PR-153] How long the servers must have worked before a waiting send must succeed.
constexpr Millis kRecovery = 15000;

/// Whether one request of the send was open throughout the kRecovery ms before `time`. No working
/// server takes so long, so its response is lost, however the attempt ends later.
bool awaited_lost_response(const SendRecord& send, Millis time) {
  if (send.requests == 0) return false;
  const Millis elapsed = time - send.called_at;
  return std::ranges::any_of(send.result.attempts, [&](const client::AttemptRecord& attempt) {
    return attempt.started.count() <= elapsed - kRecovery && elapsed <= attempt.ended.count();
  });
}

/// [ST-24] Whether the send has waited for a window in which an earlier one never got its response.
/// If that one has retried afterwards, only its attempts show it.
bool is_behind_lost_response(const History& run, const SendRecord& send) {
  if (!send.failed_with(expired_unsent) || (run.setup.linger > 0 && send.has_key())) return false;
  return std::ranges::any_of(run.sends, [&](const SendRecord& other) {
    const bool is_ahead =
        other.topic == send.topic && other.number < send.number && other.ended_at > send.called_at;
    const bool has_ended_unanswered =
        other.failed_with(no_response, cancelled) && other.result.may_be_stored;
    return is_ahead && (has_ended_unanswered || awaited_lost_response(other, send.ended_at));
  });
}

/// [PR-153] A send does not wait in vain for 15 s in which the servers of its route work.
bool waiting_send_succeeds_after_recovery(const History& run, const SendRecord& send) {
  if (!retries_until_timeout(run, send) || !follows_route(send)) return true;
  if (!is_eligible(run, send) || !has_time(run, send)) return true;
  if (std::min(send.duration(), send.cluster.healthy_for) < kRecovery) return true;
  return send.result.ok() || send.result.may_be_stored || is_behind_lost_response(run, send);
}

/// [PR-153] No fault leaves the producer broken, with any settings.
bool new_send_succeeds_after_recovery(const History& run, const SendRecord& send) {
  return !send.is_control || !is_eligible(run, send) || send.result.ok();
}

// ---- The judge ----

/// Keeps the first promise that a history breaks.
struct Judge {
  void check(const char* name, bool (*holds)(const History&)) {
    if (!broken && !holds(run)) broken = std::string(name) + " is broken";
  }

  void check(const char* name, bool (*holds)(const History&, const SendRecord&)) {
    for (const SendRecord& send : run.sends) {
      if (broken || holds(run, send)) continue;
      std::ostringstream text;
      text << name << " is broken by send " << send.number << ", Send" << send.call << ": after "
           << send.duration() << " ms, " << send.requests << " requests and " << send.copies.size()
           << " copies, " << (send.result.ok() ? "it succeeded" : send.result.error->text);
      broken = text.str();
    }
  }

  const History& run;
  std::optional<std::string> broken{};
};

std::optional<std::string> judge_history(const History& run) {
  Judge judge{run};
#define CHECK(promise) judge.check(#promise, promise)
  CHECK(send_ends_once);
  CHECK(send_ends_in_time);
  CHECK(failure_has_its_cause_and_message);
  CHECK(flush_and_shutdown_wait_for_earlier_sends);
  CHECK(queues_gives_a_list_or_an_error);
  CHECK(pending_sends_are_bounded);
  CHECK(counters_add_up);
  CHECK(resources_are_released);
  if (run.has_corruption) return judge.broken;  // the others need servers that tell the truth

  CHECK(confirmed_message_is_stored);
  CHECK(failed_message_is_absent);
  CHECK(unsent_message_is_not_in_doubt);
  CHECK(result_lists_the_requests);
  CHECK(copies_are_bounded);
  CHECK(key_stays_after_a_possible_copy);
  CHECK(requests_are_bounded);
  CHECK(strict_isolates_only_faulty_brokers);
  CHECK(key_is_stored_in_order);
  CHECK(queue_is_stored_in_order);
  CHECK(key_is_confirmed_in_order);
  CHECK(succeeds_without_faults);
  CHECK(oneway_arrives_without_faults);
  CHECK(keeps_up_without_faults);
  CHECK(succeeds_beside_another_topics_fault);
  CHECK(succeeds_across_a_route_change);
  CHECK(hung_broker_leaves_the_window);
  CHECK(waits_for_an_unreachable_broker);
  CHECK(waiting_send_succeeds_after_recovery);
  CHECK(new_send_succeeds_after_recovery);
#undef CHECK
  return judge.broken;
}

/// The same calls at the same times.
Scenario without_faults(Scenario scenario) {
  for (Step& step : scenario.steps) {
    if (holds_alternative<SetFault>(step.action) || holds_alternative<SetRoute>(step.action))
      step.action = Send{.count = 0};
  }
  return scenario;
}

}  // namespace

std::optional<std::string> find_broken_promise(const Scenario& scenario) {
  if (auto broken = judge_history(run(scenario))) return broken;
  if (auto broken = judge_history(run(without_faults(scenario))))
    return "without the faults, " + *broken;
  return std::nullopt;
}

}  // namespace sidestep::proptests::history
