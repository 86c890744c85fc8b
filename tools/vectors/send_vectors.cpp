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
    {"InvalidResponseEscapes", "Java neither retries nor isolates after an invalid response."},
    {"LimitPerRequest", "The case sets sendMsgMaxTimeoutPerRequest."},
    {"MessageErrorIsolates", "Java isolates a broker that rejects one invalid message."},
    {"NamedQueue", "The user names the queue."},
    {"Oneway", "The send expects no response."},
    {"ReachableInverted",
     "Java marks a broker unreachable if it responds with an error, but not if it is down."},
    {"ReachableWithoutResponse", "Java marks a broker reachable without having heard from it."},
    {"RetryNotStoreOK", "The case needs retryAnotherBrokerWhenNotStoreOK."},
    {"SelectsAfterTimeout",
     "Java selects before it checks the timeout. If your port checks first, do not skip the case, "
     "but drop its last expected call."},
    {"SharedTimeout",
     "The attempts share one timeout, as in Java since 4.3.0. Replaces TimeoutPerAttempt: if you "
     "skip both, nothing tests the time limit of a retry."},
    {"StoreStatusLost", "Java reports an error although it knows that a broker has the message."},
    {"SystemBusyRetried", "SYSTEM_BUSY is retried, as in Java since 5.3.0."},
    {"TimeoutPerAttempt", "Java gives each attempt the whole timeout, so a send can exceed it."},
    {"TransientCodeNotRetried", "Java gives up although another broker could take the message."},
    {"ZeroLimit", "In Java, a limit per request of 0 ms is a limit, and does not mean none."}};

/// One send of the model. Isolation is off, so that the selections return a, b, c in turn.
class RecordedSend {
 public:
  RecordedSend(model::Behaviour rule, const SendCase& test)
      : test_(test),
        is_modern_(rule == model::modern),
        requirements_(test.requirements.begin(), test.requirements.end()) {
    if (!is_modern_ && !test.shares_timeout) requirements_.erase("SL-22");  // it has no deadline
    std::map<std::string, std::int32_t> route;
    for (std::int32_t i = 0; i < test.brokers; ++i) route[broker(i)] = 1;
    model::Topic topic(route);
    // A shared timeout works as in modern, and its cases avoid the other differences.
    model::Strategy strategy{test.shares_timeout ? model::modern : rule,
                             /*send_latency_fault_enable=*/false,
                             [&] { return test.brokers - 1; },
                             {}};
    strategy.on_select = std::bind_front(&RecordedSend::record_select, this);
    strategy.on_update = std::bind_front(&RecordedSend::record_update, this);

    model::Send send(strategy, topic, test.options);
    while (!send.end) {
      outcome_ = test.outcomes[std::min(outcomes_.size(), test.outcomes.size() - 1)];
      record_attempt(send.attempt);
      strategy.now += outcome_.latency;
      send.report(strategy, topic, kOutcomesByName.at(outcome_.kind), outcome_.code);
    }
    record_result(*send.end);
    flag_options();
  }

  const Names& flags() const { return flags_; }

  json::object to_json() const {
    json::object test{{"name", test_.name},
                      {"requirements", json::value_from(requirements_)},
                      {"flags", json::value_from(flags_)},
                      {"options", options()},
                      {"selections", selections_},
                      {"outcomes", outcomes_},
                      {"expectedCalls", calls_},
                      {"expectedResult", result_}};
    if (!java_error_.empty()) {
      test["expectedCause"] = cause_;
      test["javaError"] = java_error_;
    }
    if (test_.shares_timeout) test["javaRelease"] = "4.9.8";
    return test;
  }

 private:
  std::string broker(std::ptrdiff_t selection) const {
    return {static_cast<char>('a' + selection % test_.brokers)};
  }

  json::object options() const {
    const model::SendParameters& given = test_.options;
    const char* mode = given.queue ? "named" : "sync";
    if (given.oneway) mode = "oneway";
    json::object all{{"mode", mode},
                     {"sendMsgTimeout", given.timeout},
                     {"retryTimesWhenSendFailed", given.retries},
                     {"retryAnotherBrokerWhenNotStoreOK", given.retry_not_ok}};
    if (given.attempt_timeout) all["sendMsgMaxTimeoutPerRequest"] = *given.attempt_timeout;
    return all;
  }

  void flag_options() {
    const model::SendParameters& given = test_.options;
    if (given.oneway) flags_.insert("Oneway");
    if (given.queue) flags_.insert("NamedQueue");
    if (given.retry_not_ok && !given.queue) flags_.insert("RetryNotStoreOK");
    if (given.attempt_timeout) flags_.insert("LimitPerRequest");
    if (given.attempt_timeout == 0) flags_.insert("ZeroLimit");
    if (test_.shares_timeout) flags_.insert("SharedTimeout");
  }

  void record_select(const std::string& last, bool reset) {
    json::object call{{"call", "select"}, {"lastBroker", nullptr}};
    if (!last.empty()) call["lastBroker"] = last;
    if (is_modern_) call["resetIndex"] = reset;
    if (is_modern_ && reset) requirements_.insert("SL-28");
    calls_.push_back(call);
    selections_.emplace_back(broker(std::ssize(selections_)));
  }

  void record_attempt(const model::Send::Attempt& attempt) {
    json::object call{{"call", "send"}, {"broker", attempt.queue.broker}};
    const bool exceeds_timeout = attempt.start + attempt.timeout > test_.options.timeout;
    if (!exceeds_timeout || expects_defect("TimeoutPerAttempt"))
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
    if (is_modern_ && outcome_.code == core::kSystemBusy) flags_.insert("SystemBusyRetried");
    if (is_modern_ && outcome_.code == core::kGoAway) flags_.insert("GoAwayRetried");
  }

  void record_update(const std::string& name, Millis latency, bool isolation, bool reachable) {
    json::object call{{"call", "update"}, {"broker", name}, {"latencyMs", latency}};
    if (!isolation || outcome_.kind != "client_error" || expects_defect("ClientErrorIsolates"))
      call["isolation"] = isolation;
    const char* const defect = isolation ? "ReachableInverted" : "ReachableWithoutResponse";
    if (is_modern_ && (outcome_.kind == "stored" || expects_defect(defect)))
      call["reachable"] = reachable;
    if (outcome_.code == core::kMessageIllegal) flags_.insert("MessageErrorIsolates");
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
    const std::set transient{core::kSystemBusy, core::kFlowControl, core::kGoAway};
    if (end.outcome == broker_error && transient.contains(end.code))
      flags_.insert("TransientCodeNotRetried");
  }

  /// Whether the case expects an argument that depends on this defect. If so, it gets the flag.
  bool expects_defect(const char* flag) {
    if (test_.expects_all_arguments) flags_.insert(flag);
    return test_.expects_all_arguments;
  }

  const SendCase& test_;
  bool is_modern_;
  ScriptedOutcome outcome_;  ///< of the latest attempt
  bool is_stored_ = false;
  Names requirements_, flags_;
  json::array selections_, outcomes_, calls_;
  json::object result_, cause_, java_error_;
};

}  // namespace

json::object send_vectors(const std::string& rule_name) {
  const JavaRelease release = java_release(rule_name);
  json::array cases;
  json::object notes;
  for (const SendCase& test : send_cases(release.behaviour)) {
    const RecordedSend send(release.behaviour, test);
    cases.push_back(send.to_json());
    for (const std::string& flag : send.flags()) notes[flag] = kFlagNotes.at(flag);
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
