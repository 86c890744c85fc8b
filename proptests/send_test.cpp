// The send loops of `classic` and `modern`. Spec: spec/send.md.
#include "proptests/cluster.h"
#include "proptests/reply.h"

namespace sidestep::proptests {
namespace {

using core::SendOutcome;
using core::java::SendLoop;

/// The options of a send, and how its attempts end. The replies repeat.
struct Script {
  Millis timeout;
  int retries;
  bool oneway;
  bool retry_not_ok;
  Millis limit_per_request;    ///< only `modern` has it
  bool isolates;               ///< sendLatencyFaultEnable
  std::vector<Reply> replies;  ///< a negative latency sets the clock back

  Reply reply_to(const SendLoop& attempt) const {
    return replies[static_cast<std::size_t>(attempt.times - 1) % replies.size()];
  }
  SendLoop start(Millis now) const { return {now, timeout, retries, retry_not_ok, oneway}; }
};

std::ostream& operator<<(std::ostream& out, const Script& script) {
  return out << "timeout " << script.timeout << " ms, per request " << script.limit_per_request
             << " ms, " << script.retries << " retries" << (script.oneway ? ", oneway" : "")
             << (script.retry_not_ok ? ", retry_not_ok" : "")
             << (script.isolates ? ", with" : ", without") << " isolation\n"
             << rc::toString(script.replies);
}

rc::Gen<Script> any_script() {
  using enum AttemptOutcome;
  const auto reply = any_reply({{response, 0},
                                {response, 10},
                                {connect_refused},
                                {timed_out},
                                {no_address},
                                {broker_error, 1},
                                {broker_error, 2},
                                {broker_error, 13},
                                {broker_error, 14}},
                               around({1, 100, 1000, 3000, -500}));
  return rc::gen::construct<Script>(one_of<Millis>({3000, 0, 1000, 60000}), between(0, 5),
                                    one_of<bool>({false, false, false, true}),
                                    any_flag("retry_not_ok"), one_of<Millis>({-1, 0, 1000}),
                                    any_flag("isolation is on"), list_of(reply, 6))
      .as("send");
}

/// The loop's variables at the start of each attempt, and at the end of the send.
struct Trace {
  std::vector<SendLoop> attempts;
  SendLoop end;
};

/// Turns an endless loop into a failure.
constexpr std::size_t kTooManyAttempts = 100;

Trace run_send(ModernState state, const Script& script, Millis now) {
  auto& [config, table, topic, counter] = state;
  config.send_latency_fault_enable = script.isolates;
  modern::Send send{script.start(now), counter, script.limit_per_request};
  std::vector<SendLoop> attempts;
  while (true) {
    send = next_attempt(config, send, table, topic, {counter.value, now});
    if (!has_attempt(send)) break;
    RC_ASSERT(attempts.size() < kTooManyAttempts);
    const auto [what, code, latency] = script.reply_to(attempts.emplace_back(send.progress));
    now = std::max<Millis>(now + latency, 0);
    std::tie(send, table) = report(config, send, table, {what, code}, now);
  }
  return {attempts, send.progress};
}

Trace run_send(ClassicState state, const Script& script, Millis now) {
  auto& [config, table, topic, counters] = state;
  config.send_latency_fault_enable = script.isolates;
  classic::Send send{script.start(now), counters};
  std::vector<SendLoop> attempts;
  while (!is_over(send.progress)) {
    RC_ASSERT(attempts.size() < kTooManyAttempts);
    std::tie(send, table, topic) = next_attempt(config, send, table, topic, now);
    const auto [what, code, latency] = script.reply_to(attempts.emplace_back(send.progress));
    now = std::max<Millis>(now + latency, 0);
    std::tie(send, table) = report(config, send, table, {what, code}, now);
  }
  return {attempts, send.progress};
}

// [SL-20] A send has 1 + retries attempts, and a oneway send has one.
BOTH_RULES_PROP(send_ends_within_its_attempts) {
  const Cluster cluster = *any_cluster();
  const Script script = *any_script();

  const Trace trace = run_send(State(cluster), script, cluster.now);
  RC_ASSERT(std::ssize(trace.attempts) <= (script.oneway ? 1 : 1 + script.retries));
}

// [SL-30] [SL-31] [SL-32] A retryable error ends a send only when its budget is spent.
BOTH_RULES_PROP(send_uses_its_retries) {
  const Cluster cluster = *any_cluster();
  const Script script = *any_script();
  const auto [attempts, end] = run_send(State(cluster), script, cluster.now);
  RC_PRE(end.outcome == SendOutcome::client_error || end.outcome == SendOutcome::broker_error);

  const bool is_final_code = end.code == 13 || (end.code == 2 && std::same_as<State, ClassicState>);
  RC_ASSERT(is_final_code || std::ssize(attempts) == (script.oneway ? 1 : 1 + script.retries));
}

// [SL-36] The converse holds too, because these sends are not interrupted.
BOTH_RULES_PROP(stored_requires_a_store_status) {
  const Cluster cluster = *any_cluster();
  const Script script = *any_script();
  const auto is_confirmed = [&](const SendLoop& attempt) {
    return script.reply_to(attempt).what == AttemptOutcome::response;
  };

  const auto [attempts, end] = run_send(State(cluster), script, cluster.now);
  RC_ASSERT((end.outcome == SendOutcome::stored) == std::ranges::any_of(attempts, is_confirmed));
}

// [SL-21] [SL-22] All attempts share one timeout.
RC_GTEST_PROP(Modern, attempts_end_within_the_timeout, ()) {
  const Cluster cluster = *any_cluster();
  const Script script = *any_script();

  for (const SendLoop& attempt : run_send(ModernState(cluster), script, cluster.now).attempts) {
    RC_ASSERT(attempt.attempt_timeout >= 0);
    RC_ASSERT(attempt.begin_timestamp_prev + attempt.attempt_timeout <=
              cluster.now + script.timeout);
  }
}

// [SL-21] Java's defect, which `classic` must reproduce.
RC_GTEST_PROP(Classic, each_attempt_gets_the_whole_timeout, ()) {
  const Cluster cluster = *any_cluster();
  const Script script = *any_script();
  const Trace trace = run_send(ClassicState(cluster), script, cluster.now);
  RC_PRE(trace.attempts.size() > 1U);

  for (const SendLoop& attempt : trace.attempts)
    RC_ASSERT(attempt.attempt_timeout == script.timeout);
}

}  // namespace
}  // namespace sidestep::proptests
