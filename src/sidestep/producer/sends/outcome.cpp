#include "producer/sends/outcome.h"

#include <algorithm>

#include "core/java_send.h"

namespace sidestep::producer {

namespace {

const char* cause(RouteQueryFailure why) {
  switch (why) {
    using enum core::RouteQueryFailure;
    case no_name_server: return "no name server is set";
    case connect_failed: return "could not connect to any name server";
    case timed_out: return "no name server responded in time";
    case bad_response: return "no name server gave a usable response";
    default: return "no name server knows the topic; create the topic, or start its brokers";
  }
}

std::string describe_name_servers(const NameServerStatus& servers) {
  std::string text;
  for (const Address& address : servers.list)
    text += (text.empty() ? "; name servers: " : ", ") + producer::text(address);
  return text;
}

SendErrorKind kind_of_client_error(std::int32_t code) {
  switch (code) {
    case core::kClientConnectFailed: return SendErrorKind::connect_failed;
    case core::kClientTimeout: return SendErrorKind::no_response;
    case core::kClientBrokerNotExist: return SendErrorKind::no_address;
    default: return SendErrorKind::connection_lost;
  }
}

SendError error_of_route(const RouteError& error) {
  if (error.kind == RouteError::too_many_queues)
    return {SendErrorKind::bad_route, 0, error.part,
            "the topic has more message queues than this producer takes: the limit is " +
                std::to_string(kMaxQueues)};
  return {SendErrorKind::bad_route, 0, error.part, "the name server's route data is invalid"};
}

/// [ST-35] Describes the last attempt that had the send's error. Later attempts may have had other
/// errors.
SendError error_of_attempt(const PendingSend& send, const core::SendSummary& finished,
                           const FailureDetails& failures) {
  const bool is_broker_error = finished.outcome == SendOutcome::broker_error;
  SendError error{
      is_broker_error ? SendErrorKind::broker_error : kind_of_client_error(finished.code),
      is_broker_error ? finished.code : 0, "", ""};
  for (const auto& [index, remark] : failures.attempt_errors) {
    const AttemptRecord& attempt = send.result.attempts[index];
    if ((attempt.outcome == AttemptOutcome::broker_error) != is_broker_error) continue;
    if (core::java::error_code(attempt.outcome, attempt.code) != finished.code) continue;
    error.text = remark;
    if (attempt.outcome == AttemptOutcome::bad_argument)
      error.kind =
          attempt.connected ? SendErrorKind::invalid_message : SendErrorKind::connect_failed;
  }
  if (is_broker_error && error.text.empty()) error.text = "the broker's response gives no reason";
  return error;
}

SendError error_of_outcome(const PendingSend& send, const core::SendSummary& finished,
                           const FailureDetails& failures, const NameServerStatus& servers) {
  switch (finished.outcome) {
    case SendOutcome::client_error:
      if (finished.attempts > 0) return error_of_attempt(send, finished, failures);
      return failures.route_error.value_or(no_writable_queue_error());
    case SendOutcome::broker_error: return error_of_attempt(send, finished, failures);
    case SendOutcome::call_timeout: return expired_error(servers);
    default: return cancelled_error(send);
  }
}

}  // namespace

/// A broker that was connected may have received the whole request, even if the producer does not
/// know it. A DLedger group returns the code 1 if its followers do not confirm in time, and keeps
/// the message.
bool may_have_stored(const AttemptRecord& attempt) {
  switch (attempt.outcome) {
    using enum core::AttemptOutcome;
    case broker_error: return attempt.code == core::kSystemError;
    case timed_out:
    case send_failed:
    case undecodable:
    case closed_fresh:
    case closed_reused:
    case interrupted:
    case cancelled: return attempt.connected.has_value();
    default: return false;
  }
}

std::int32_t possible_copies(const PendingSend& send) {
  return send.earlier_copies() +
         static_cast<std::int32_t>(std::ranges::count_if(send.result.attempts, may_have_stored));
}

/// The record of an open attempt says `timed_out`, so it counts once it has a connection.
bool may_be_stored(const PendingSend& send) {
  return send.stage() == Stage::batched || send.result.may_be_stored || possible_copies(send) > 0;
}

const char* text(AttemptOutcome what) {
  switch (what) {
    using enum core::AttemptOutcome;
    case response: return "the broker stored the message";
    case broker_error: return "the broker responded with an error";
    case connect_refused: return "connection refused";
    case connect_timed_out: return "connecting timed out";
    case name_not_resolved: return "host not found";
    case send_failed: return "the request could not be written";
    case undecodable: return "the response is invalid";
    case closed_fresh:
    case closed_reused: return "connection closed";
    case timed_out: return "no response in time";
    case no_address: return "the broker has no address";
    case flow_control: return "too many requests are in flight";
    case written: return "the request was handed to the socket";
    case interrupted:
    case cancelled: return "cancelled";
    default: return "the request could not be sent from this machine";
  }
}

SendError cancelled_error(const PendingSend& send) {
  const std::string cause =
      send.is_cancelled ? "the caller cancelled the send" : "the producer was shut down";
  return {SendErrorKind::cancelled, 0, "",
          cause + (send.result.may_be_stored ? "; the message may be stored"
                                             : "; the message was not sent")};
}

SendError error_of(RouteQueryFailure why, const NameServerStatus& servers) {
  const bool is_unknown = why == RouteQueryFailure::unknown_topic;
  return {is_unknown ? SendErrorKind::no_route : SendErrorKind::no_name_server, 0,
          is_unknown ? "topic" : "name_servers",
          cause(why) + describe_name_servers(servers) +
              (servers.errors.empty() ? "" : " (" + std::string(servers.errors) + ")")};
}

SendError expired_error(const NameServerStatus& servers) {
  return {SendErrorKind::expired_unsent, 0, "",
          "the send timed out before its first attempt" + describe_name_servers(servers)};
}

std::optional<SendError> error_if_no_queues(const QueuesResult& found,
                                            const NameServerStatus& servers) {
  if (const auto* failure = std::get_if<RouteQueryFailure>(&found))
    return error_of(*failure, servers);
  if (const auto* error = std::get_if<RouteError>(&found)) return error_of_route(*error);
  if (const auto& queues = std::get<SharedQueues>(found); !queues || queues->empty())
    return no_writable_queue_error();
  return std::nullopt;
}

AttemptOutcome to_outcome(IoError connecting) {
  switch (connecting) {
    case IoError::timed_out: return AttemptOutcome::connect_timed_out;
    case IoError::not_resolved: return AttemptOutcome::name_not_resolved;
    // the producer itself stopped connecting
    case IoError::closed: return AttemptOutcome::cancelled;
    // the broker was not contacted: this machine has no socket or port left
    case IoError::failed: return AttemptOutcome::bad_argument;
    default: return AttemptOutcome::connect_refused;
  }
}

AttemptOutcome to_outcome(RequestError why, bool fresh) {
  switch (why) {
    case RequestError::send_failed: return AttemptOutcome::send_failed;
    case RequestError::undecodable: return AttemptOutcome::undecodable;
    default: return fresh ? AttemptOutcome::closed_fresh : AttemptOutcome::closed_reused;
  }
}

SendError invalid(std::string part, const std::string& problem) {
  return {SendErrorKind::invalid_message, 0, part, part + ": " + problem};
}

SendError shut_down_error() {
  return {SendErrorKind::shut_down, 0, "", "the producer was shut down before the send"};
}

SendError no_writable_queue_error() {
  return {SendErrorKind::no_route, 0, "", "the topic has no writable message queue"};
}

SendError lost_queue_error(const MessageQueue& queue) {
  return {SendErrorKind::no_route, 0, "",
          "the key's message queue on broker " + queue.broker_name +
              " has left the route, and a retry in another queue could break the key's order"};
}

std::string explain_proxy(const std::string& remark) {
  const auto contains = [&remark](std::string_view text) {
    return remark.find(text) != std::string::npos;
  };
  if (!contains("TopicMessageType validate failed")) return remark;
  const char* remedy = "send to a topic of that type";
  if (contains("actual type is FIFO"))
    remedy = "send without by_key(), or to a topic of the type FIFO";
  if (contains("expected type is FIFO"))
    remedy = "send with by_key(), and without Settings::linger if the keys differ";
  return std::string("the proxy takes only messages of the topic's type; ") + remedy + " (" +
         remark + ")";
}

void fill_result(PendingSend& send, const core::SendSummary& finished,
                 const FailureDetails& failures, const Routes& routes) {
  SendResult& result = send.result;
  if (finished.outcome == SendOutcome::written) {
    result.queue = result.attempts.back().queue;
  } else if (finished.outcome == SendOutcome::stored) {
    result.status = static_cast<SendStatus>(finished.code);
    result.may_be_stored = false;
  } else {
    result.may_be_stored |= std::ranges::any_of(result.attempts, may_have_stored);
    result.error = error_of_outcome(send, finished, failures, routes.name_server_status());
    const std::string skipped = finished.attempts > 0 ? routes.skipped_entries(send.topic()) : "";
    if (!skipped.empty())  // otherwise an unused broker could go unnoticed [PR-29]
      result.error->text +=
          "; the topic's order configuration has invalid entries, which get no messages: " +
          skipped;
  }
}

}  // namespace sidestep::producer
