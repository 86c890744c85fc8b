#include "outcome.h"

#include <chrono>
#include <cstddef>
#include <span>

#include "sidestep/core/strict/errors.h"
#include "sidestep/support/json/printable.h"

namespace sidestep::client {

namespace {

using core::kFlowControl, core::kInvalidParameter, core::kMessageIllegal,
    core::kServiceNotAvailable, core::kSystemError;

constexpr std::int32_t kAnyCode = -1;

/// [PR-74] An error response whose remark says more than its code. The rule's table then tells
/// from `counts_as` alone whether the message may be stored [PR-31].
struct Refusal {
  std::int32_t code;
  std::string_view remark;
  std::int32_t counts_as;
  enum Condition : std::uint8_t {
    always,
    /// A DLedger leader that loses its role in the middle of a batch calls itself busy.
    if_batch,
    /// A DLedger group also says this about a stored message, but only after it has waited for its
    /// followers, by default for 2.5 s.
    if_prompt,
    /// A proxy forgets a topic and its type while the topic's only broker restarts.
    if_worked_through_proxy,
  } condition = always;

  bool applies(const Circumstances& seen) const {
    switch (condition) {
      case always: break;
      case if_batch: return seen.is_batch;
      case if_prompt: return seen.latency < std::chrono::seconds(1);
      case if_worked_through_proxy: return seen.has_worked_through_proxy;
    }
    return true;
  }
};

/// The first match counts.
constexpr Refusal kRefusals[] = {
    {kAnyCode, "[PC_SYNCHRONIZED]", kSystemError, Refusal::if_batch},
    {kSystemError, "AclException", core::kNoPermission},
    {kSystemError, "broker busy", core::kSystemBusy, Refusal::if_prompt},
    {kSystemError, "in-sync replicas not enough", kServiceNotAvailable, Refusal::if_prompt},
    {kSystemError, "create mapped file failed", kServiceNotAvailable},
    {kSystemError, "broker unable to service", kServiceNotAvailable},
    {kSystemError, "connect to ", kServiceNotAvailable},
    {kSystemError, "timer message is under flow control", kFlowControl},
    {kSystemError, "size exceeded", kMessageIllegal},
    {kSystemError, "request queueId[", kInvalidParameter},
    {kSystemError, "accurate timer message is not enabled", kInvalidParameter},
    {kSystemError, "[LMQ_CONSUME_QUEUE_NUM_EXCEEDED]", kInvalidParameter},
    {core::kTopicNotExist, "", kServiceNotAvailable, Refusal::if_worked_through_proxy},
    {kMessageIllegal, "expected type is UNSPECIFIED", kServiceNotAvailable,
     Refusal::if_worked_through_proxy}};

/// A part of a remark that does not say what is wrong, with an explanation.
struct Remedy {
  std::string_view remark;
  const char* text;
};

/// [PR-32] The refusals of access control. The first match counts.
constexpr Remedy kAccessRemedies[] = {
    {"No accessKey is configured", "set Settings::credentials"},
    {"username cannot be null", "set Settings::credentials"},
    {"No acl config for", "the server does not know the access key"},
    {"User:", "the server does not know the access key, or it lacks a permission"},
    {"Check signature failed", "check the secret key"},   // 4.x
    {"check signature failed", "check the secret key"}};  // 5.x

/// [PR-67] A proxy's refusals of a message's type.
constexpr Remedy kTypeRemedies[] = {
    {"expected type is UNSPECIFIED", "the proxy cannot find the topic or its type"},
    {"expected type is FIFO", "send with by_key(), and without linger if the keys differ"},
    {"actual type is FIFO", "send without by_key(), or to a topic of the type FIFO"}};

bool contains(std::string_view text, std::string_view part) { return text.find(part) != text.npos; }

/// Returns null if no entry matches.
const char* find_remedy(std::span<const Remedy> remedies, std::string_view remark) {
  for (const Remedy& remedy : remedies) {
    if (contains(remark, remedy.remark)) return remedy.text;
  }
  return nullptr;
}

/// [PR-74] The code that describes an error response best.
std::int32_t effective_code(std::int32_t code, std::string_view remark, const Circumstances& seen) {
  for (const Refusal& refusal : kRefusals) {
    const bool has_code = refusal.code == code || refusal.code == kAnyCode;
    if (has_code && refusal.applies(seen) && contains(remark, refusal.remark))
      return refusal.counts_as;
  }
  return code;
}

}  // namespace

Outcome outcome_of(const protocol::Result<protocol::SendResponse>& response,
                   const Circumstances& circumstances) {
  if (response)
    return {AttemptOutcome::response, to_int(response->status), to_int(response->status)};
  const protocol::Error& error = response.error();
  if (!error.code)
    return {.what = AttemptOutcome::undecodable,
            .may_be_stored = true,
            .reason = "the response is invalid: " + printable_line(describe(error))};
  const std::int32_t counts_as = effective_code(*error.code, error.text, circumstances);
  const bool may_be_stored =
      core::strict::meaning_of_code(counts_as).copy == core::strict::Copy::possible;
  return {AttemptOutcome::broker_error, *error.code, counts_as, may_be_stored, explain(error.text)};
}

SendErrorKind kind_of(AttemptOutcome what) {
  switch (what) {
    case AttemptOutcome::broker_error: return SendErrorKind::broker_error;
    case AttemptOutcome::timed_out: return SendErrorKind::no_response;
    case AttemptOutcome::no_address: return SendErrorKind::no_address;
    case AttemptOutcome::bad_argument: return SendErrorKind::invalid_message;
    default:
      return connect_failed(what) ? SendErrorKind::connect_failed : SendErrorKind::connection_lost;
  }
}

std::string explain(std::string_view remark) {
  if (remark.empty()) return "the response gives no reason";
  constexpr std::size_t kMaxRemark = 600;
  const std::string line = printable_line(remark, kMaxRemark);
  const char* remedy = find_remedy(kAccessRemedies, remark);
  if (!remedy) remedy = find_remedy(kTypeRemedies, remark);
  return remedy ? remedy + (" (" + line + ")") : line;
}

bool denies_access(std::int32_t code, std::string_view remark) {
  return code == core::kNoPermission || find_remedy(kAccessRemedies, remark) != nullptr;
}

}  // namespace sidestep::client
