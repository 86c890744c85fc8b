#include "send_cases.h"

namespace sidestep::testing::vectors {
namespace {

using Cases = std::vector<SendCase>;
using NamedOutcomes = std::vector<std::pair<std::string, ScriptedOutcome>>;

const ScriptedOutcome kOk{.kind = "stored", .latency = 5};
const ScriptedOutcome kNotFlushed{.kind = "stored", .code = 10, .latency = 600};
const ScriptedOutcome kRefused{"connect_failed"};
const ScriptedOutcome kUnavailable{.kind = "error_code", .code = 14, .latency = 30};
const ScriptedOutcome kNotRetried{"error_code", 3};

ScriptedOutcome timed_out(model::Millis latency) {
  return {.kind = "timed_out", .latency = latency};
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
    cases.push_back({name + " with the default options", {"SL-36", "SL-50"}, {status}});
    cases.push_back(
        {name + " with retryAnotherBrokerWhenNotStoreOK", {"SL-36"}, {status, kOk}, retry_not_ok});
    if (status.code != 0)
      cases.push_back(
          {name + " outlasts two failures", {"SL-36"}, {status, kRefused}, retry_not_ok});
  }
  for (const auto& [name, failure] : kFailures) {
    const std::string retry = failure.kind == "invalid_response" ? "SL-29" : "SL-30";
    cases.push_back({.name = name + " at the first broker",
                     .requirements = {retry, "SL-21", "SL-50"},
                     .outcomes = {failure, kOk},
                     .expects_all_arguments = true});
    cases.push_back({name + " at every broker", {retry, "SL-20", "SL-32"}, {failure}});
    cases.push_back({name + " after two other failures",
                     {retry, "SL-32"},
                     {kRefused, {"error_code", 1}, failure}});
    cases.push_back(
        {name + " after FLUSH_DISK_TIMEOUT", {"SL-36"}, {kNotFlushed, failure}, retry_not_ok});
  }
  for (const auto& [code, name] : kErrorCodes) {
    cases.push_back(
        {name + " at the first broker", {"SL-30", "SL-31"}, {{"error_code", code}, kOk}});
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
                       {first, last},
                       {.retries = 1}});
    }
  }
  return cases;
}

Cases retries() {
  return {
      {"no retries are allowed", {"SL-20"}, {kUnavailable}, {.retries = 0}},
      {.name = "a client error without retries",
       .requirements = {"SL-50"},
       .outcomes = {{"client_error"}},
       .options = {.retries = 0},
       .expects_all_arguments = true},
      {.name = "each retry updates with its own flags",
       .requirements = {"SL-50"},
       .outcomes = {kRefused, kUnavailable, timed_out(700)},
       .expects_all_arguments = true},
      {.name = "SYSTEM_BUSY updates like any error code",
       .requirements = {"SL-50"},
       .outcomes = {{"error_code", 2}},
       .options = {.retries = 0},
       .expects_all_arguments = true},
      {"one retry is allowed", {"SL-20"}, {kRefused}, {.retries = 1}},
      {"there are more retries than brokers", {"SL-20"}, {kRefused}, {.retries = 4}},
      {"there are 17 retries",
       {"SL-20"},
       {{.kind = "connect_failed", .latency = 1}},
       {.retries = 17}},
      {"a code that is not retried ends a retry", {"SL-30"}, {kUnavailable, kNotRetried, kOk}},
      {"a store status ends a retry by default", {"SL-36"}, {kRefused, kNotFlushed, kOk}},
      {"a store status without retries",
       {"SL-20", "SL-36"},
       {kNotFlushed},
       {.retries = 0, .retry_not_ok = true}},
      {"the latest store status is the result even if its code is smaller",
       {"SL-36"},
       {{"stored", 12}, kNotFlushed, kRefused},
       {.retry_not_ok = true}},
      {"a store status outlasts a failure and a code that is not retried",
       {"SL-36"},
       {kNotFlushed, kRefused, kNotRetried},
       {.retry_not_ok = true}},
      {"a broker without an address does not end the send",
       {"SL-30"},
       {{.kind = "client_error", .latency = 0}, kOk}},
      {"the last attempt succeeds", {"SL-20", "SL-50"}, {kRefused, kUnavailable, kOk}},
      {.name = "the only broker is tried again",
       .requirements = {"SL-20"},
       .outcomes = {kRefused, kUnavailable, kOk},
       .brokers = 1},
      {"the latest store status is the result",
       {"SL-36"},
       {kNotFlushed, {"stored", 11}, {"stored", 12}},
       {.retry_not_ok = true}},
      {"a store status replaces an earlier error",
       {"SL-36"},
       {kRefused, kNotFlushed},
       {.retry_not_ok = true}},
      {"SUCCESS replaces a store status and an error",
       {"SL-36"},
       {kNotFlushed, kRefused, kOk},
       {.retry_not_ok = true}},
  };
}

Cases time_limits() {
  return {
      {"a response takes no time", {"SL-50"}, {{.kind = "stored", .latency = 0}}},
      {"a response after the timeout still counts",
       {"SL-21"},
       {{.kind = "stored", .latency = 3001}}},
      {"a longer timeout", {"SL-21"}, {timed_out(4000), kRefused, kOk}, {.timeout = 10000}},
      {"a shorter timeout", {"SL-21"}, {timed_out(30), kOk}, {.timeout = 50}},
      {"a timeout of two minutes",
       {"SL-21", "SL-50"},
       {timed_out(70000), kOk},
       {.timeout = 120000}},
      {"1 ms is left for a retry", {"SL-21"}, {timed_out(2999), {.kind = "stored", .latency = 1}}},
      {"0 ms are left for a retry",
       {"SL-21", "SL-22"},
       {timed_out(3000), {.kind = "stored", .latency = 0}}},
      {"the first attempt exceeds the timeout", {"SL-21", "SL-22"}, {timed_out(3001), kOk}},
      {"two attempts together exceed the timeout",
       {"SL-21", "SL-22"},
       {timed_out(1500), {.kind = "error_code", .code = 14, .latency = 1501}, kOk}},
      {"the last attempt exceeds the timeout", {"SL-32"}, {kRefused, kRefused, timed_out(3001)}},
      {"the last attempt uses all the time left", {"SL-32"}, {kRefused, kRefused, timed_out(2600)}},
      {"the last attempt gets an error code after the timeout",
       {"SL-32"},
       {kRefused, kRefused, {.kind = "error_code", .code = 14, .latency = 3001}}},
      {"a code that is not retried comes after the timeout",
       {"SL-30"},
       {{.kind = "error_code", .code = 3, .latency = 3001}, kOk}},
      {"a failed connect exceeds the timeout",
       {"SL-22"},
       {{.kind = "connect_failed", .latency = 3001}, kOk}},
      {"a store status to be retried comes after the timeout",
       {"SL-22", "SL-36"},
       {{.kind = "stored", .code = 10, .latency = 3001}, kOk},
       {.retry_not_ok = true}},
      {"the timeout passes after a store status",
       {"SL-22", "SL-36"},
       {kNotFlushed, timed_out(2401), kOk},
       {.retry_not_ok = true}},
  };
}

/// For a port of classic that skips TimeoutPerAttempt, these replace the cases with that flag.
Cases shared_timeouts() {
  Cases cases = time_limits();
  std::erase_if(cases, [](const SendCase& test) { return test.outcomes.size() == 1; });
  for (SendCase& test : cases) {
    test.name = "shared timeout: " + test.name;
    test.shares_timeout = true;
  }
  return cases;
}

Cases limits_per_request() {
  return {
      {"a limit per request of 0 ms", {"SL-23"}, {timed_out(0)}, {.attempt_timeout = 0}},
      {"a limit per request of 1 ms", {"SL-23"}, {timed_out(1)}, {.attempt_timeout = 1}},
      {"the limit per request spares the last attempt",
       {"SL-23"},
       {timed_out(700)},
       {.attempt_timeout = 700}},
      {"the limit per request with four attempts",
       {"SL-23"},
       {timed_out(500)},
       {.retries = 3, .attempt_timeout = 500}},
      {"the limit per request with two attempts",
       {"SL-23"},
       {kRefused, kOk},
       {.retries = 1, .attempt_timeout = 700}},
      {"the limit per request after a store status",
       {"SL-23", "SL-36"},
       {kNotFlushed},
       {.retry_not_ok = true, .attempt_timeout = 700}},
      {"the limit per request without retries",
       {"SL-23"},
       {kOk},
       {.retries = 0, .attempt_timeout = 700}},
      {"less time is left than the limit per request",
       {"SL-23"},
       {timed_out(2000), kOk},
       {.attempt_timeout = 2000}},
      {"the limit per request exceeds the timeout", {"SL-23"}, {kOk}, {.attempt_timeout = 5000}},
      {"oneway: the limit per request",
       {"SL-23"},
       {{"written"}},
       {.attempt_timeout = 700, .oneway = true}},
      {"named queue: the limit per request",
       {"SL-12"},
       {kOk},
       {.attempt_timeout = 700, .queue = {{"a"}}}},
  };
}

Cases single_attempts() {
  Cases cases{
      {.name = "oneway: the request is written",
       .requirements = {"SL-50"},
       .outcomes = {{"written"}},
       .options = {.oneway = true},
       .expects_all_arguments = true},
      {"oneway: a failed connect", {"SL-20", "SL-32"}, {kRefused}, {.oneway = true}},
      {"oneway: a client error", {"SL-20", "SL-32"}, {{"client_error"}}, {.oneway = true}},
      {.name = "oneway: a failed request",
       .requirements = {"SL-20", "SL-50"},
       .outcomes = {{"request_failed"}},
       .options = {.oneway = true},
       .expects_all_arguments = true},
      {"oneway: a timeout", {"SL-20", "SL-32"}, {timed_out(700)}, {.oneway = true}},
      {"oneway: an interruption", {"SL-30"}, {{"interrupted"}}, {.oneway = true}},
      {"oneway: other options",
       {"SL-20", "SL-21"},
       {{"written"}},
       {.timeout = 5000, .retries = 4, .retry_not_ok = true, .oneway = true}},
      {"named queue: a longer timeout", {"SL-12"}, {kOk}, {.timeout = 5000, .queue = {{"a"}}}},
  };
  const model::SendParameters named{.retry_not_ok = true, .queue = {{"a"}}};
  for (const NamedOutcomes& outcomes : {kStoreStatuses, kFailures})
    for (const auto& [name, outcome] : outcomes)
      cases.push_back({"named queue: " + name, {"SL-12", "SL-53"}, {outcome}, named});
  return cases;
}

}  // namespace

std::vector<SendCase> send_cases(model::Behaviour rule) {
  Cases cases;
  for (const Cases& group :
       {each_outcome(), latest_errors(), retries(), time_limits(),
        rule == model::modern ? limits_per_request() : shared_timeouts(), single_attempts()})
    cases.insert(cases.end(), group.begin(), group.end());
  return cases;
}

}  // namespace sidestep::testing::vectors
