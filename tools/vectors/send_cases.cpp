#include "send_cases.h"

namespace sidestep::testing::vectors {
namespace {

using Cases = std::vector<SendCase>;
using NamedOutcomes = std::vector<std::pair<std::string, ScriptedOutcome>>;

constexpr std::int32_t kManySends = 300;

const ScriptedOutcome kOk{.kind = "stored", .latency = 5};
const ScriptedOutcome kNotFlushed{.kind = "stored", .code = 10, .latency = 600};
const ScriptedOutcome kWritten{"written"};
const ScriptedOutcome kRefused{"connect_failed"};
const ScriptedOutcome kUnavailable{.kind = "error_code", .code = 14, .latency = 30};
const ScriptedOutcome kNotRetried{"error_code", 3};

ScriptedOutcome timed_out(model::Millis latency) {
  return {.kind = "timed_out", .latency = latency};
}

ScriptedSend blocking(const std::vector<ScriptedOutcome>& outcomes) { return {outcomes}; }

ScriptedSend oneway(const ScriptedOutcome& outcome) {
  return {.outcomes = {outcome}, .oneway = true};
}

ScriptedSend named(const ScriptedOutcome& outcome, const model::Queue& queue = {"b", 6}) {
  return {.outcomes = {outcome}, .queue = queue};
}

const NamedOutcomes kStoreStatuses{{"SUCCESS", kOk},
                                   {"FLUSH_DISK_TIMEOUT", kNotFlushed},
                                   {"SLAVE_NOT_AVAILABLE", {"stored", 11}},
                                   {"FLUSH_SLAVE_TIMEOUT", {"stored", 12}}};

/// One of each kind.
const NamedOutcomes kFailures{{"a failed connect", kRefused},
                              {"a failed request", {"request_failed"}},
                              {"a timeout", timed_out(700)},
                              {"a client error", {"client_error"}},
                              {"an invalid response", {"invalid_response"}},
                              {"an interruption", {"interrupted"}},
                              {"SERVICE_NOT_AVAILABLE", kUnavailable},
                              {"REQUEST_CODE_NOT_SUPPORTED", kNotRetried}};

/// The codes that some rule retries, their neighbours, and the others that a send can get.
const std::map<std::int32_t, std::string> kErrorCodes{{1, "SYSTEM_ERROR"},
                                                      {2, "SYSTEM_BUSY"},
                                                      {13, "MESSAGE_ILLEGAL"},
                                                      {15, "VERSION_NOT_SUPPORTED"},
                                                      {16, "NO_PERMISSION"},
                                                      {17, "TOPIC_NOT_EXIST"},
                                                      {18, "TOPIC_EXIST_ALREADY"},
                                                      {29, "INVALID_PARAMETER"},
                                                      {203, "TRANSACTION_STATE_GROUP_WRONG"},
                                                      {204, "NO_BUYER_ID"},
                                                      {205, "NOT_IN_CURRENT_UNIT"},
                                                      {206, "CONSUMER_NOT_ONLINE"},
                                                      {215, "FLOW_CONTROL"},
                                                      {501, "NOT_LEADER_FOR_QUEUE"},
                                                      {1500, "GO_AWAY"},
                                                      {9999, "an unknown code"}};

Cases each_outcome() {
  const model::SendParameters retry_not_ok{.retry_not_ok = true};
  Cases cases;
  for (const auto& [name, status] : kStoreStatuses) {
    cases.push_back({name + " with the default options", {"SL-36", "SL-50"}, {blocking({status})}});
    cases.push_back({name + " with retryAnotherBrokerWhenNotStoreOK",
                     {"SL-36"},
                     {blocking({status, kOk})},
                     retry_not_ok});
    if (status.code != 0)
      cases.push_back({name + " outlasts two failures",
                       {"SL-36"},
                       {blocking({status, kRefused})},
                       retry_not_ok});
  }
  for (const auto& [name, failure] : kFailures) {
    const std::string retry = failure.kind == "invalid_response" ? "SL-29" : "SL-30";
    cases.push_back({.name = name + " at the first broker",
                     .requirements = {retry, "SL-21", "SL-50"},
                     .sends = {blocking({failure, kOk})},
                     .expects_all_arguments = true});
    cases.push_back({name + " at every broker", {retry, "SL-20", "SL-32"}, {blocking({failure})}});
    cases.push_back({name + " after two other failures",
                     {retry, "SL-32"},
                     {blocking({kRefused, {"error_code", 1}, failure})}});
    cases.push_back({name + " after FLUSH_DISK_TIMEOUT",
                     {"SL-36"},
                     {blocking({kNotFlushed, failure})},
                     retry_not_ok});
  }
  for (const auto& [code, name] : kErrorCodes) {
    cases.push_back({name + " at the first broker",
                     {"SL-30", "SL-31"},
                     {blocking({{"error_code", code}, kOk})}});
    cases.push_back({name + " after FLUSH_DISK_TIMEOUT",
                     {"SL-36"},
                     {blocking({kNotFlushed, {"error_code", code}})},
                     retry_not_ok});
  }
  return cases;
}

/// A retry treats each outcome as the first attempt does.
Cases outcomes_of_retries() {
  NamedOutcomes outcomes = kFailures;
  for (const auto& [code, name] : kErrorCodes) outcomes.push_back({name, {"error_code", code}});
  Cases cases;
  for (const auto& [name, outcome] : outcomes) {
    cases.push_back({.name = "in a retry: " + name,
                     .requirements = {"SL-30", "SL-50"},
                     .sends = {blocking({outcome}), blocking({kRefused, outcome, kOk})},
                     .expects_all_arguments = true});
  }
  for (const auto& [name, status] : kStoreStatuses) {
    cases.push_back({"in a retry: " + name, {"SL-36"}, {blocking({kRefused, status, kOk})}});
    cases.push_back({"in a retry: " + name + " with retryAnotherBrokerWhenNotStoreOK",
                     {"SL-36"},
                     {blocking({kUnavailable, status, kOk}),
                      blocking({timed_out(700), kRefused, status}), blocking({status})},
                     {.retry_not_ok = true}});
  }
  return cases;
}

/// Each order of two failures, so that no kind of error can outrank the latest one.
Cases latest_errors() {
  const NamedOutcomes retried{
      {"a failed connect", kRefused},          {"a failed request", {"request_failed"}},
      {"a timeout", timed_out(700)},           {"a client error", {"client_error"}},
      {"SERVICE_NOT_AVAILABLE", kUnavailable}, {"NO_PERMISSION", {"error_code", 16}}};
  Cases cases;
  for (const auto& [first_name, first] : retried) {
    for (const auto& [last_name, last] : retried) {
      if (first_name == last_name) continue;
      cases.push_back({"the latest error counts: " + first_name + ", then " + last_name,
                       {"SL-32"},
                       {blocking({first, last})},
                       {.retries = 1}});
    }
  }
  return cases;
}

Cases retries() {
  return {
      {"no retries are allowed", {"SL-20"}, {blocking({kUnavailable})}, {.retries = 0}},
      {.name = "a client error without retries",
       .requirements = {"SL-50"},
       .sends = {blocking({{"client_error"}})},
       .options = {.retries = 0},
       .expects_all_arguments = true},
      {.name = "each retry updates with its own flags",
       .requirements = {"SL-50"},
       .sends = {blocking({kRefused, kUnavailable, timed_out(700)})},
       .expects_all_arguments = true},
      {.name = "SYSTEM_BUSY updates like any error code",
       .requirements = {"SL-50"},
       .sends = {blocking({{"error_code", 2}})},
       .options = {.retries = 0},
       .expects_all_arguments = true},
      {"one retry is allowed", {"SL-20"}, {blocking({kRefused})}, {.retries = 1}},
      {"there are more retries than brokers", {"SL-20"}, {blocking({kRefused})}, {.retries = 4}},
      {"there are 17 retries",
       {"SL-20"},
       {blocking({{.kind = "connect_failed", .latency = 1}})},
       {.retries = 17}},
      {"a code that is not retried ends a retry",
       {"SL-30"},
       {blocking({kUnavailable, kNotRetried, kOk})}},
      {"a store status ends a retry by default",
       {"SL-36"},
       {blocking({kRefused, kNotFlushed, kOk})}},
      {"a store status without retries",
       {"SL-20", "SL-36"},
       {blocking({kNotFlushed})},
       {.retries = 0, .retry_not_ok = true}},
      {"the latest store status is the result even if its code is smaller",
       {"SL-36"},
       {blocking({{"stored", 12}, kNotFlushed, kRefused})},
       {.retry_not_ok = true}},
      {"a store status outlasts a failure and a code that is not retried",
       {"SL-36"},
       {blocking({kNotFlushed, kRefused, kNotRetried})},
       {.retry_not_ok = true}},
      {"a broker without an address does not end the send",
       {"SL-30"},
       {blocking({{.kind = "client_error", .latency = 0}, kOk})}},
      {"the last attempt succeeds", {"SL-20", "SL-50"}, {blocking({kRefused, kUnavailable, kOk})}},
      {.name = "the only broker is tried again",
       .requirements = {"SL-20"},
       .sends = {blocking({kRefused, kUnavailable, kOk})},
       .queues = {{"a", 3}, {"a", 0}, {"a", 1}}},
      {"the latest store status is the result",
       {"SL-36"},
       {blocking({kNotFlushed, {"stored", 11}, {"stored", 12}})},
       {.retry_not_ok = true}},
      {"a store status replaces an earlier error",
       {"SL-36"},
       {blocking({kRefused, kNotFlushed})},
       {.retry_not_ok = true}},
      {"SUCCESS replaces a store status and an error",
       {"SL-36"},
       {blocking({kNotFlushed, kRefused, kOk})},
       {.retry_not_ok = true}},
  };
}

Cases time_limits() {
  return {
      {"a response takes no time", {"SL-50"}, {blocking({{.kind = "stored", .latency = 0}})}},
      {"a response after the timeout still counts",
       {"SL-21"},
       {blocking({{.kind = "stored", .latency = 3001}})}},
      {"a longer timeout",
       {"SL-21"},
       {blocking({timed_out(4000), kRefused, kOk})},
       {.timeout = 10000}},
      {"a shorter timeout", {"SL-21"}, {blocking({timed_out(30), kOk})}, {.timeout = 50}},
      {"a timeout of two minutes",
       {"SL-21", "SL-50"},
       {blocking({timed_out(70000), kOk})},
       {.timeout = 120000}},
      {"1 ms is left for a retry",
       {"SL-21"},
       {blocking({timed_out(2999), {.kind = "stored", .latency = 1}})}},
      {"0 ms are left for a retry",
       {"SL-21", "SL-22"},
       {blocking({timed_out(3000), {.kind = "stored", .latency = 0}})}},
      {"the first attempt exceeds the timeout",
       {"SL-21", "SL-22"},
       {blocking({timed_out(3001), kOk})}},
      {"two attempts together exceed the timeout",
       {"SL-21", "SL-22"},
       {blocking({timed_out(1500), {.kind = "error_code", .code = 14, .latency = 1501}, kOk})}},
      {"the last attempt exceeds the timeout",
       {"SL-32"},
       {blocking({kRefused, kRefused, timed_out(3001)})}},
      {"the last attempt uses all the time left",
       {"SL-32"},
       {blocking({kRefused, kRefused, timed_out(2600)})}},
      {"the last attempt gets an error code after the timeout",
       {"SL-32"},
       {blocking({kRefused, kRefused, {.kind = "error_code", .code = 14, .latency = 3001}})}},
      {"a code that is not retried comes after the timeout",
       {"SL-30"},
       {blocking({{.kind = "error_code", .code = 3, .latency = 3001}, kOk})}},
      {"a failed connect exceeds the timeout",
       {"SL-22"},
       {blocking({{.kind = "connect_failed", .latency = 3001}, kOk})}},
      {"a store status to be retried comes after the timeout",
       {"SL-22", "SL-36"},
       {blocking({{.kind = "stored", .code = 10, .latency = 3001}, kOk})},
       {.retry_not_ok = true}},
      {"a response to a retry comes after the timeout",
       {"SL-21"},
       {blocking({timed_out(700), {.kind = "stored", .latency = 2301}})}},
      {"a response takes more than a minute",
       {"SL-50"},
       {blocking({{.kind = "stored", .latency = 70000}})},
       {.timeout = 120000}},
      {.name = "an attempt that uses up the timeout updates like any other",
       .requirements = {"SL-50"},
       .sends = {blocking({timed_out(3001)})},
       .expects_all_arguments = true},
      {"each send has the whole timeout",
       {"SL-21", "SL-22"},
       {blocking({timed_out(2000), kOk}), blocking({timed_out(3001), kOk}),
        blocking({timed_out(2000), kOk})}},
      {"the timeout passes after a store status",
       {"SL-22", "SL-36"},
       {blocking({kNotFlushed, timed_out(2401), kOk})},
       {.retry_not_ok = true}},
  };
}

/// For a port of classic that skips TimeoutPerAttempt, these replace the cases with that flag.
Cases shared_timeouts() {
  Cases cases = time_limits();
  std::erase_if(cases, [](const SendCase& test) { return test.sends[0].outcomes.size() == 1; });
  for (SendCase& test : cases) {
    test.name = "shared timeout: " + test.name;
    test.shares_timeout = true;
  }
  return cases;
}

Cases limits_per_request() {
  return {
      {"a limit per request of 0 ms",
       {"SL-23"},
       {blocking({timed_out(0)})},
       {.attempt_timeout = 0}},
      {"a limit per request of 1 ms",
       {"SL-23"},
       {blocking({timed_out(1)})},
       {.attempt_timeout = 1}},
      {"the limit per request spares the last attempt",
       {"SL-23"},
       {blocking({timed_out(700)})},
       {.attempt_timeout = 700}},
      {"the limit per request with four attempts",
       {"SL-23"},
       {blocking({timed_out(500)})},
       {.retries = 3, .attempt_timeout = 500}},
      {"the limit per request with two attempts",
       {"SL-23"},
       {blocking({kRefused, kOk})},
       {.retries = 1, .attempt_timeout = 700}},
      {"the limit per request after a store status",
       {"SL-23", "SL-36"},
       {blocking({kNotFlushed})},
       {.retry_not_ok = true, .attempt_timeout = 700}},
      {"the limit per request without retries",
       {"SL-23"},
       {blocking({kOk})},
       {.retries = 0, .attempt_timeout = 700}},
      {"less time is left than the limit per request",
       {"SL-23"},
       {blocking({timed_out(2000), kOk})},
       {.attempt_timeout = 2000}},
      {"the limit per request exceeds the timeout",
       {"SL-23"},
       {blocking({kOk})},
       {.attempt_timeout = 5000}},
      {"oneway: the limit per request", {"SL-23"}, {oneway(kWritten)}, {.attempt_timeout = 700}},
      {"named queue: the limit per request", {"SL-12"}, {named(kOk)}, {.attempt_timeout = 700}},
      {"the limit per request after each kind of failure",
       {"SL-23"},
       {blocking({kRefused}), blocking({{"request_failed"}}), blocking({kUnavailable}),
        blocking({{"client_error"}})},
       {.attempt_timeout = 700}},
      {"a response after the limit per request still counts",
       {"SL-23"},
       {blocking({{.kind = "stored", .latency = 701}})},
       {.attempt_timeout = 700}},
      {"the limit per request outlasts other kinds of send",
       {"SL-23"},
       {oneway(kWritten), named(kOk), blocking({kRefused})},
       {.attempt_timeout = 700}},
      {"the limit per request applies to each send",
       {"SL-23"},
       {blocking({timed_out(1200), timed_out(1200), timed_out(600)}), blocking({kOk}),
        blocking({timed_out(1200), kOk}), blocking({kRefused})},
       {.attempt_timeout = 1200}},
      {"the time left shortens the limit per request for one send only",
       {"SL-23"},
       {blocking({timed_out(2000), kRefused}), blocking({kRefused})},
       {.attempt_timeout = 2000}},
      {"the timeout passes in spite of the limit per request",
       {"SL-22", "SL-23"},
       {blocking({timed_out(1600), timed_out(1401), kOk})},
       {.retries = 3, .attempt_timeout = 1600}},
  };
}

Cases single_attempts() {
  Cases cases{
      {.name = "oneway: the request is written",
       .requirements = {"SL-50"},
       .sends = {oneway(kWritten)},
       .expects_all_arguments = true},
      {"oneway: a failed connect", {"SL-20", "SL-32"}, {oneway(kRefused)}},
      {"oneway: a client error", {"SL-20", "SL-32"}, {oneway({"client_error"})}},
      {.name = "oneway: a failed request",
       .requirements = {"SL-20", "SL-50"},
       .sends = {oneway({"request_failed"})},
       .expects_all_arguments = true},
      {.name = "oneway: each failure updates with its own flags",
       .requirements = {"SL-50"},
       .sends = {oneway(kRefused), oneway(timed_out(3000)), oneway({"client_error"})},
       .expects_all_arguments = true},
      {"oneway: a timeout", {"SL-20", "SL-32"}, {oneway(timed_out(700))}},
      {"oneway: an interruption", {"SL-30"}, {oneway({"interrupted"})}},
      {"oneway: a slow write", {"SL-50"}, {oneway({.kind = "written", .latency = 3001})}},
      {"oneway: other options",
       {"SL-20", "SL-21"},
       {oneway(kWritten)},
       {.timeout = 5000, .retries = 4, .retry_not_ok = true}},
      {"named queue: a longer timeout", {"SL-12"}, {named(kOk)}, {.timeout = 5000}},
      {"named queue: a shorter timeout", {"SL-12"}, {named(kOk)}, {.timeout = 50}},
      {"named queue: each send names its own",
       {"SL-12"},
       {named(kOk, {"a", 1}), named(kRefused, {"a", 0}), named(kOk, {"a", 0}),
        named(kNotFlushed, {"b", 1}), named(kOk, {"RaftNode00", 1023})}},
  };
  for (const NamedOutcomes& outcomes : {kStoreStatuses, kFailures})
    for (const auto& [name, outcome] : outcomes)
      cases.push_back(
          {"named queue: " + name, {"SL-12", "SL-53"}, {named(outcome)}, {.retry_not_ok = true}});
  for (const auto& [code, name] : kErrorCodes)
    cases.push_back({"named queue: " + name, {"SL-12"}, {named({"error_code", code})}});
  return cases;
}

/// An attempt goes to the selected queue, whatever the earlier selections were.
Cases selected_queues() {
  const std::map<std::string, std::vector<model::Queue>> selections{
      {"the only queue is tried again", {{"a", 0}}},
      {"a retry returns to the first queue", {{"a", 2}, {"b", 1}}},
      {"a retry has the same id on another broker", {{"c", 1}, {"b", 1}, {"a", 1}}},
      {"the queue ids are large", {{"a", 1023}, {"b", 256}, {"c", 128}}},
      {"the names of the brokers are similar",
       {{"broker-a2", 1}, {"broker-a", 2}, {"Broker-A", 4}}}};
  Cases cases;
  for (const auto& [name, queues] : selections) {
    cases.push_back({.name = "queues: " + name,
                     .requirements = {"SL-20", "SL-50"},
                     .sends = {blocking({kRefused, kUnavailable, kOk}), blocking({kUnavailable}),
                               blocking({timed_out(700)})},
                     .queues = queues});
  }
  cases.push_back({.name = "queues: the only broker is tried again after a store status",
                   .requirements = {"SL-36"},
                   .sends = {blocking({kNotFlushed, kNotFlushed, kOk})},
                   .options = {.retry_not_ok = true},
                   .queues = {{"a", 1}, {"a", 2}}});
  return cases;
}

/// However a send ends, the next one starts afresh. That one fails at every broker, so it shows
/// each of its attempts, and any result that is left over. Repeating the first send shows a leak.
Cases later_sends() {
  Cases cases;
  const auto add = [&](const std::string& name, const ScriptedSend& first,
                       const model::SendParameters& options = {}) {
    ScriptedSend repeated = first;
    repeated.wait = 3457;
    repeated.times = kManySends;
    cases.push_back(
        {"the next send after " + name,
         {"SL-20", "SL-21", "SL-32"},
         {first, blocking({{"request_failed"}}), repeated, blocking({kNotFlushed, kOk})},
         options});
  };
  add("a success", blocking({kOk}));
  add("a slow success", blocking({{.kind = "stored", .latency = 2900}}));
  add("a successful retry", blocking({timed_out(700), kOk}));
  add("a store status", blocking({kNotFlushed}));
  add("failed connects", blocking({kRefused}));
  add("error codes", blocking({kUnavailable, {"error_code", 17}, {"error_code", 16}}));
  add("a code that is not retried", blocking({kRefused, kNotRetried}));
  add("client errors", blocking({{"client_error"}}));
  add("the timeout has passed", blocking({timed_out(3001)}));
  add("an invalid response", blocking({kRefused, {"invalid_response"}}));
  add("an interruption", blocking({kRefused, {"interrupted"}}));
  add("a oneway send", oneway(kWritten));
  add("a failed oneway send", oneway(kRefused));
  add("a send to a named queue", named(kOk));
  add("a failed send to a named queue", named(timed_out(3000)));

  const model::SendParameters retry_not_ok{.retry_not_ok = true};
  add("retried store statuses", blocking({kNotFlushed}), retry_not_ok);
  add("a store status and a success", blocking({kNotFlushed, kOk}), retry_not_ok);
  add("a store status and an error", blocking({kNotFlushed, kNotRetried}), retry_not_ok);
  add("a store status and a timeout", blocking({kNotFlushed, timed_out(2401)}), retry_not_ok);
  add("a store status and an interruption", blocking({kNotFlushed, {"interrupted"}}), retry_not_ok);
  add("a oneway send, with other options", oneway(kWritten), retry_not_ok);
  add("a send to a named queue, with other options", named(kNotFlushed), retry_not_ok);
  return cases;
}

/// Bugs that need a second topic, a long outage or a long life.
Cases long_lives() {
  const std::vector<ScriptedOutcome> recovers{kRefused, kUnavailable, kOk};
  constexpr model::Millis kMonth = model::Millis{30} * 24 * 3600 * 1000;  // more than an int32
  return {
      {"long life: sends alternate between two topics",
       {"SL-20"},
       {blocking(recovers), {.outcomes = recovers, .topic = "eu%Payments"}, blocking(recovers)}},
      {"long life: many sends succeed",
       {"SL-21", "SL-50"},
       {{.outcomes = {kOk}, .times = 1100}, blocking(recovers)}},
      {"long life: many sends need their retries",
       {"SL-20", "SL-50"},
       {{.outcomes = recovers, .times = kManySends}}},
      {"long life: many sends fail",
       {"SL-20", "SL-50"},
       {{.outcomes = {kRefused, timed_out(700), kUnavailable}, .times = kManySends},
        blocking(recovers)}},
      {.name = "long life: each send of an outage updates with the same flags",
       .requirements = {"SL-50"},
       .sends = {{.outcomes = {kRefused, timed_out(700), kUnavailable}, .times = kManySends},
                 blocking({kUnavailable, {"client_error"}, kOk})},
       .expects_all_arguments = true},
      {"long life: the producer is idle for a month",
       {"SL-21", "SL-50"},
       {blocking(recovers), {.outcomes = recovers, .wait = kMonth}}},
  };
}

}  // namespace

std::vector<SendCase> send_cases(model::Behaviour rule) {
  Cases cases;
  for (const Cases& group :
       {each_outcome(), outcomes_of_retries(), latest_errors(), retries(), time_limits(),
        rule == model::modern ? limits_per_request() : shared_timeouts(), single_attempts(),
        selected_queues(), later_sends(), long_lives()})
    cases.insert(cases.end(), group.begin(), group.end());
  return cases;
}

}  // namespace sidestep::testing::vectors
