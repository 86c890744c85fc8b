// The send vectors: runs each case on the model, and writes down the calls of its loop.
#include "members.h"
#include "send_cases.h"
#include "send_names.h"
#include "sidestep/core/common/codes.h"
#include "sidestep/testing/java_release.h"
#include "vectors.h"

namespace sidestep::testing::vectors {
namespace {

const std::map<std::string, std::string> kFlagNotes{
    {"AttemptWithoutTime",
     "Java makes an attempt with 0 ms left, which isolates a healthy broker."},
    {"ClientErrorIsolates", "Java isolates a broker for an error inside the client."},
    {"GoAwayRetried",
     "The loop retries GO_AWAY, as in Java since 5.3.1. Skip it if your transport never passes "
     "this code on."},
    {"Interruption", "The sending thread is interrupted."},
    {"InvalidResponseEscapes",
     "Java neither retries nor isolates after an invalid response. The broker has stored the "
     "message, so a retry makes a duplicate, and an isolation avoids a broker that works."},
    {"LimitPerRequest", "The case sets sendMsgMaxTimeoutPerRequest."},
    {"MessageErrorIsolates",
     "Java isolates a broker that rejects one invalid message. Without that, a broker whose own "
     "limits reject every message keeps its share, and those sends fail."},
    {"NamedQueue", "The user names the queue."},
    {"Oneway", "The send expects no response."},
    {"ReachableInverted",
     "Java marks a broker unreachable if it responds with an error, but not if it is down. "
     "Swapping the two, or marking both, saves sends under some faults and fails more under "
     "others."},
    {"ReachableWithoutResponse",
     "Java marks a broker reachable without having heard from it. Marking it unreachable can make "
     "sends prefer brokers that are down."},
    {"RetryNotStoreOK", "The case needs retryAnotherBrokerWhenNotStoreOK."},
    {"SelectsAfterTimeout",
     "Java selects before it checks the timeout. If your port checks first, do not skip the case, "
     "but drop each selection that is the last expected call of its send. With isolation off, "
     "such a port can fail several times as many sends while a broker hangs."},
    {"SharedTimeout",
     "The attempts share one timeout, as in Java since 4.3.0. Replaces TimeoutPerAttempt: if you "
     "skip both, nothing tests the time limit of a retry."},
    {"StoreStatusLost", "Java reports an error although it knows that a broker has the message."},
    {"SystemBusyRetried", "SYSTEM_BUSY is retried, as in Java since 5.3.0."},
    {"TimeoutPerAttempt", "Java gives each attempt the whole timeout, so a send can exceed it."},
    {"TransientCodeNotRetried",
     "Java gives up although another broker could take the message. Retrying FLOW_CONTROL triples "
     "the requests if all brokers throttle."},
    {"ZeroLimit", "In Java, a limit per request of 0 ms is a limit, and does not mean none."}};

json::object queue_of(const model::Queue& queue) {
  return {{"broker", queue.broker}, {"queueId", queue.id}};
}

/// One send of the model, whose clock starts at 0. Nothing in a send depends on an earlier one.
class RecordedSend {
 public:
  RecordedSend(model::Behaviour rule, const SendCase& test, const ScriptedSend& script,
               std::size_t earlier_selections)
      : test_(test),
        script_(script),
        earlier_selections_(earlier_selections),
        is_modern_(rule == model::modern),
        // A shared timeout works as in modern, and its cases avoid the other differences.
        strategy_{test.shares_timeout ? model::modern : rule,
                  /*send_latency_fault_enable=*/false, [] { return 0; }} {
    strategy_.on_select = std::bind_front(&RecordedSend::record_select, this);
    strategy_.on_update = std::bind_front(&RecordedSend::record_update, this);
    model::SendParameters options = test.options;
    options.oneway = script.oneway;
    options.queue = script.queue;

    model::Send send(strategy_, topic_, options);
    while (!send.end) {
      outcome_ = script.outcomes[std::min(outcomes_.size(), script.outcomes.size() - 1)];
      record_attempt(send.attempt);
      strategy_.now += outcome_.latency;
      send.report(strategy_, topic_, kOutcomesByName.at(outcome_.kind), outcome_.code);
    }
    record_result(*send.end);
    flag_options();
  }

  const Names& flags() const { return flags_; }
  std::size_t selections() const { return selections_.size(); }

  json::object to_json() const {
    const char* mode = script_.queue ? "named" : "sync";
    if (script_.oneway) mode = "oneway";
    json::object send{{"mode", mode}, {"topic", script_.topic}};
    if (script_.queue) send["queue"] = queue_of(*script_.queue);
    if (script_.wait > 0) send["waitMs"] = script_.wait;
    if (script_.times > 1) send["times"] = script_.times;
    send["selections"] = selections_;
    send["outcomes"] = outcomes_;
    send["expectedCalls"] = calls_;
    send["expectedResult"] = result_;
    if (!java_error_.empty()) {
      send["expectedCause"] = cause_;
      send["javaError"] = java_error_;
    }
    return send;
  }

 private:
  void flag_options() {
    const model::SendParameters& given = test_.options;
    if (script_.oneway) flags_.insert("Oneway");
    if (script_.queue) flags_.insert("NamedQueue");
    if (given.retry_not_ok && !script_.queue) flags_.insert("RetryNotStoreOK");
    if (given.attempt_timeout) flags_.insert("LimitPerRequest");
    if (given.attempt_timeout == 0) flags_.insert("ZeroLimit");
    if (test_.shares_timeout) flags_.insert("SharedTimeout");
  }

  /// Also leaves the model no other queue to select than the case's next one.
  void record_select(const std::string& last, bool reset) {
    json::object call{{"call", "select"}, {"topic", script_.topic}, {"lastBroker", nullptr}};
    if (!last.empty()) call["lastBroker"] = last;
    if (is_modern_) call["resetIndex"] = reset;
    call["atMs"] = strategy_.now;
    calls_.push_back(call);
    topic_.queues = {
        test_.queues[(earlier_selections_ + selections_.size()) % test_.queues.size()]};
    selections_.push_back(queue_of(topic_.queues[0]));
  }

  void record_attempt(const model::Send::Attempt& attempt) {
    json::object call{
        {"call", "send"}, {"broker", attempt.queue.broker}, {"queueId", attempt.queue.id}};
    const bool exceeds_timeout = attempt.start + attempt.timeout > test_.options.timeout;
    if (!exceeds_timeout || expects_flagged("TimeoutPerAttempt"))
      call["timeLimitMs"] = attempt.timeout;
    if (attempt.start >= test_.options.timeout)
      flags_.insert(attempt.timeout == 0 ? "AttemptWithoutTime" : "TimeoutPerAttempt");
    calls_.push_back(call);

    json::object outcome{{"kind", outcome_.kind}};
    if (outcome_.kind == "stored" || outcome_.kind == "error_code") outcome["code"] = outcome_.code;
    cause_ = outcome;
    outcome["latencyMs"] = outcome_.latency;
    outcomes_.push_back(outcome);
    if (outcome_.kind == "stored") is_stored_ = true;
    if (outcome_.kind == "interrupted") flags_.insert("Interruption");
    if (is_modern_ && outcome_.code == core::kSystemBusy && !script_.queue)
      flags_.insert("SystemBusyRetried");
    if (is_modern_ && outcome_.code == core::kGoAway) flags_.insert("GoAwayRetried");
  }

  void record_update(const std::string& name, Millis latency, bool isolation, bool reachable) {
    json::object call{{"call", "update"}, {"broker", name}, {"latencyMs", latency}};
    if (!isolation || outcome_.kind != "client_error" || expects_flagged("ClientErrorIsolates"))
      call["isolation"] = isolation;
    const char* const flag = isolation ? "ReachableInverted" : "ReachableWithoutResponse";
    if (is_modern_ && (outcome_.kind == "stored" || expects_flagged(flag)))
      call["reachable"] = reachable;
    if (outcome_.code == core::kMessageIllegal) flags_.insert("MessageErrorIsolates");
    call["atMs"] = strategy_.now;
    calls_.push_back(call);
  }

  void record_result(model::Send::End end) {
    using enum core::SendOutcome;
    result_["kind"] = kResultNames.at(end.outcome);
    if (has_code(end.outcome)) result_["code"] = end.code;
    if (end.outcome != stored && end.outcome != written)
      java_error_ = std::exchange(result_, json::object{{"kind", "failed"}});
    if (end.outcome == call_timeout) cause_ = {{"kind", "call_timeout"}};
    if (calls_.back().at("call") == "select") flags_.insert("SelectsAfterTimeout");
    if (end.outcome == unchecked) flags_.insert("InvalidResponseEscapes");
    if (end.outcome != stored && is_stored_) flags_.insert("StoreStatusLost");
    const bool only_modern_retries =
        outcome_.code == core::kSystemBusy || outcome_.code == core::kGoAway;
    const bool gives_up =
        outcome_.code == core::kFlowControl || (only_modern_retries && !is_modern_);
    if (gives_up && !script_.queue) flags_.insert("TransientCodeNotRetried");
  }

  /// Whether the case expects an argument that this flag describes. If so, it gets the flag.
  bool expects_flagged(const char* flag) {
    if (test_.expects_all_arguments) flags_.insert(flag);
    return test_.expects_all_arguments;
  }

  const SendCase& test_;
  const ScriptedSend& script_;
  std::size_t earlier_selections_;
  bool is_modern_;
  model::Strategy strategy_;
  model::Topic topic_{std::map<std::string, std::int32_t>{{"a", 1}}};
  ScriptedOutcome outcome_;  ///< of the latest attempt
  bool is_stored_ = false;
  Names flags_;
  json::array selections_, outcomes_, calls_;
  json::object result_, cause_, java_error_;
};

json::object options_of(const model::SendParameters& given) {
  json::object options{{"sendMsgTimeout", given.timeout},
                       {"retryTimesWhenSendFailed", given.retries},
                       {"retryAnotherBrokerWhenNotStoreOK", given.retry_not_ok}};
  if (given.attempt_timeout) options["sendMsgMaxTimeoutPerRequest"] = *given.attempt_timeout;
  return options;
}

json::object recorded_case(model::Behaviour rule, const SendCase& test) {
  Names requirements(test.requirements.begin(), test.requirements.end()), flags;
  if (rule != model::modern && !test.shares_timeout) requirements.erase("SL-22");  // no deadline
  json::array sends;
  std::size_t selections = 0;
  for (const ScriptedSend& script : test.sends) {
    const RecordedSend send(rule, test, script, selections);
    selections += send.selections();
    sends.push_back(send.to_json());
    flags.insert(send.flags().begin(), send.flags().end());
    if (rule == model::modern && send.selections() > 1) requirements.insert("SL-28");
  }
  json::object recorded{{"name", test.name},
                        {"requirements", json::value_from(requirements)},
                        {"flags", json::value_from(flags)},
                        {"options", options_of(test.options)},
                        {"sends", sends}};
  if (test.shares_timeout) recorded["javaRelease"] = "4.9.8";
  return recorded;
}

}  // namespace

json::object send_vectors(const std::string& rule_name) {
  const JavaRelease release = java_release(rule_name);
  json::array cases;
  json::object notes;
  for (const SendCase& test : send_cases(release.behaviour)) {
    cases.push_back(recorded_case(release.behaviour, test));
    for (const std::string& flag : member<Names>(cases.back(), "flags"))
      notes[flag] = kFlagNotes.at(flag);
  }
  return {{"description", "Test vectors for the send loop of the rule " + rule_name},
          {"javaRelease", release.name},
          {"version", kVersion},
          {"license", kLicense},
          {"format", kFormat},
          {"clockStartMs", kClockStartMs},
          {"flags", notes},
          {"cases", cases}};
}

}  // namespace sidestep::testing::vectors
