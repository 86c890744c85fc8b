#include "send_cases.h"

#include "core/common/codes.h"

namespace sidestep::testing::vectors {
namespace {

using Cases = std::vector<SendCase>;
using NamedOutcomes = std::vector<std::pair<std::string, ScriptedOutcome>>;

const ScriptedOutcome kOk{"stored", 0, 5}, kNotFlushed{"stored", 10, 600},
    kRefused{"connect_failed"}, kUnavailable{"error_code", 14, 30}, kNotRetried{"error_code", 3};

ScriptedOutcome timed_out(model::Millis latency) { return {"timed_out", 0, latency}; }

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

const std::map<std::int32_t, std::string> kErrorCodes{
    {1, "SYSTEM_ERROR"},           {2, "SYSTEM_BUSY"},    {13, "MESSAGE_ILLEGAL"},
    {15, "VERSION_NOT_SUPPORTED"}, {16, "NO_PERMISSION"}, {17, "TOPIC_NOT_EXIST"},
    {29, "INVALID_PARAMETER"},     {204, "NO_BUYER_ID"},  {205, "NOT_IN_CURRENT_UNIT"},
    {215, "FLOW_CONTROL"},         {1500, "GO_AWAY"},     {9999, "an unknown code"}};

Cases each_outcome(model::Behaviour rule) {
  const model::SendOptions retry_not_ok{.retry_not_ok = true};
  Cases cases;
  for (const auto& [name, status] : kStoreStatuses) {
    cases.push_back({name + " with the default options", {"SL-36", "SL-50"}, {status}});
    cases.push_back(
        {name + " with retryAnotherBrokerWhenNotStoreOK", {"SL-36"}, {status, kOk}, retry_not_ok});
  }
  for (const auto& [name, failure] : kFailures) {
    const std::string retry = failure.kind == "invalid_response" ? "SL-29" : "SL-30";
    cases.push_back(
        {name + " at the first broker", {retry, "SL-21", "SL-50"}, {failure, kOk}, {}, true});
    cases.push_back({name + " at every broker", {retry, "SL-20", "SL-32"}, {failure}});
    cases.push_back({name + " after two other failures",
                     {retry, "SL-32"},
                     {kRefused, {"error_code", 1}, failure}});
    cases.push_back(
        {name + " after FLUSH_DISK_TIMEOUT", {"SL-36"}, {kNotFlushed, failure}, retry_not_ok});
  }
  for (const auto& [code, name] : kErrorCodes) {
    if (rule == model::modern && code == core::kGoAway) continue;  // its transport handles this
    cases.push_back(
        {name + " at the first broker", {"SL-30", "SL-31"}, {{"error_code", code}, kOk}});
  }
  return cases;
}

Cases retries() {
  return {
      {"no retries are allowed", {"SL-20"}, {kUnavailable}, {.retries = 0}},
      {"a client error without retries", {"SL-50"}, {{"client_error"}}, {.retries = 0}, true},
      {"one retry is allowed", {"SL-20"}, {kRefused}, {.retries = 1}},
      {"there are more retries than brokers", {"SL-20"}, {kRefused}, {.retries = 4}},
      {"a broker without an address does not end the send",
       {"SL-30"},
       {{"client_error", 0, 0}, kOk}},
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
      {"a response takes no time", {"SL-50"}, {{"stored", 0, 0}}},
      {"a response after the timeout still counts", {"SL-21"}, {{"stored", 0, 3001}}},
      {"a longer timeout", {"SL-21"}, {timed_out(4000), kRefused, kOk}, {.timeout = 10000}},
      {"1 ms is left for a retry", {"SL-21"}, {timed_out(2999), {"stored", 0, 1}}},
      {"0 ms are left for a retry", {"SL-21", "SL-22"}, {timed_out(3000), {"stored", 0, 0}}},
      {"the first attempt exceeds the timeout", {"SL-21", "SL-22"}, {timed_out(3001), kOk}},
      {"two attempts together exceed the timeout",
       {"SL-21", "SL-22"},
       {timed_out(1500), {"error_code", 14, 1501}, kOk}},
      {"the last attempt exceeds the timeout", {"SL-32"}, {kRefused, kRefused, timed_out(3001)}},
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
      {"oneway: the request is written", {"SL-50"}, {{"written"}}, {.oneway = true}, true},
      {"oneway: a failed connect", {"SL-20", "SL-32"}, {kRefused}, {.oneway = true}},
      {"oneway: a client error", {"SL-20", "SL-32"}, {{"client_error"}}, {.oneway = true}},
  };
  const model::SendOptions named{.retry_not_ok = true, .queue = {{"a"}}};
  for (const NamedOutcomes& outcomes : {kStoreStatuses, kFailures})
    for (const auto& [name, outcome] : outcomes)
      cases.push_back({"named queue: " + name, {"SL-12", "SL-53"}, {outcome}, named});
  return cases;
}

}  // namespace

std::vector<SendCase> send_cases(model::Behaviour rule) {
  Cases cases;
  for (const Cases& group :
       {each_outcome(rule), retries(), time_limits(),
        rule == model::modern ? limits_per_request() : shared_timeouts(), single_attempts()})
    cases.insert(cases.end(), group.begin(), group.end());
  return cases;
}

}  // namespace sidestep::testing::vectors
