#include "producer/sends/attempt.h"

#include <algorithm>
#include <utility>

#include "producer/io/server_text.h"
#include "producer/sends/batch.h"
#include "producer/sends/outcome.h"
#include "producer/sends/prepare.h"
#include "protocol/responses.h"

namespace sidestep::producer {

namespace {

/// [PR-74] A response with the code 1 that a broker gives before it stores anything.
struct Refusal {
  std::string_view remark;
  std::int32_t counts_as;
  milliseconds within = milliseconds::max();
};
/// A DLedger group also uses two of the remarks for a message that it has stored, but only after
/// waiting for its followers, by default for 2.5 s.
constexpr milliseconds kMinQuorumWait{1000};
constexpr Refusal kRefusals[] = {
    {"broker busy", core::kSystemBusy, kMinQuorumWait},
    {"in-sync replicas not enough", core::kServiceNotAvailable, kMinQuorumWait},
    {"create mapped file failed", core::kServiceNotAvailable},
    {"broker unable to service", core::kServiceNotAvailable},
    {"timer message is under flow control", core::kFlowControl},
    {"request queueId[", core::kInvalidParameter},
    {"accurate timer message is not enabled", core::kInvalidParameter},
    {"[LMQ_CONSUME_QUEUE_NUM_EXCEEDED]", core::kInvalidParameter}};

/// [PR-132] An illegal message is the sender's fault.
Routes::MasterState master_state(AttemptOutcome what, std::int32_t code) {
  using enum Routes::MasterState;
  if (what == AttemptOutcome::response || code == core::kMessageIllegal) return working;
  return code == core::kSystemBusy || code == core::kFlowControl ? busy : failed;
}

bool was_closed(const AttemptRecord& attempt) {
  return attempt.outcome == AttemptOutcome::closed_fresh ||
         attempt.outcome == AttemptOutcome::closed_reused;
}

}  // namespace

Attempt::Attempt(const Dependencies& deps, Listener& listener, PendingSend& send, const Step& step,
                 Millis now)
    : deps_(deps),
      listener_(listener),
      send_(send),
      index_(send.result.attempts.size()),
      id_(++send.last_attempt_id),
      broker_(step.broker),
      address_(deps.brokers.master(broker_)),
      metrics_(deps.monitor.on_attempt_start(broker_, !send.open_attempts.empty(), now)),
      timeout_(in_ms(step.deadline.time_since_epoch()) - now),
      timeout_start_(now) {
  send.result.attempts.push_back({.queue = *step.queue, .started = send.age_at(now)});
}

/// Wraps a callback that cannot be cancelled, so that it is ignored once the attempt has ended.
template <class Handler>
auto Attempt::bind_while_open(Handler handler) {
  return [weak = send_.weak_from_this(), id = id_,
          handler = std::move(handler)](const auto&... result) {
    const SharedSend held = weak.lock();
    if (held && std::ranges::count(held->open_attempts, id, &Attempt::id_) > 0) handler(result...);
  };
}

AttemptRecord& Attempt::record() const { return send_.result.attempts[index_]; }

milliseconds Attempt::age_of_send() const { return send_.age_at(deps_.environment.now()); }

// ---- The request ----

void Attempt::start() {
  if (!address_)
    return post_failure(AttemptOutcome::no_address, deps_.brokers.address_error(broker_));
  connect();
}

void Attempt::connect() {
  if (auto connection = deps_.connections.find(*address_))
    return on_connected({std::move(connection), false});
  const auto handler = [this](const ConnectionOrError& result) {
    if (const auto* error = std::get_if<IoError>(&result))
      return fail(to_outcome(*error), text(*error));
    on_connected(std::get<OpenConnection>(result));
  };
  deps_.connections.get(*address_, bind_while_open(handler));
}

void Attempt::on_connected(OpenConnection opened) {
  connection_ = std::move(opened.connection);
  is_fresh_connection_ = opened.fresh;
  opaque_ = deps_.connections.next_opaque();  // so that a late response cannot match [PR-9]
  if (connection_->responses() == 0 && connection_->is_open() &&
      waits_for_brokers(deps_.settings, send_.mode) &&
      std::ranges::any_of(send_.result.attempts, was_closed))
    return send_heartbeat_first();
  record().connected = is_fresh_connection_ ? age_of_send() : record().started;
  if (!connection_->is_open())
    return post_failure(to_outcome(RequestError::closed, is_fresh_connection_),
                        text(IoError::closed));
  write_request();
}

/// [PR-73] A port forwarder accepts connections while its broker is down, and closes them. Each
/// message on such a connection would count as a possible duplicate.
void Attempt::send_heartbeat_first() {
  const auto handler = [this](const ResponseOrError& reply) {
    if (const auto* lost = std::get_if<RequestError>(&reply))
      return fail(AttemptOutcome::connect_refused, describe(*lost, *connection_));
    on_connected({connection_, is_fresh_connection_});
  };
  deps_.probes.ping(*connection_, opaque_, {.done = handler});
}

/// The callbacks can refer to the attempt, because the request is cancelled before it is destroyed.
void Attempt::write_request() {
  auto head = deps_.preparer.head(send_, broker_, record().queue.queue_id, opaque_);
  if (!head) return post_failure(AttemptOutcome::bad_argument, protocol::describe(head.error()));
  const bool oneway = send_.mode == core::Mode::oneway;
  RequestCallbacks callbacks{.written = [this] { on_written(); },
                             .done = [this](const ResponseOrError& reply) { on_response(reply); }};
  // [PR-28] Reports of progress keep a slow link from looking like an unresponsive broker.
  if (!oneway) callbacks.progress = [this] { report(AttemptOutcome::written); };
  connection_->send({std::move(head), opaque_, oneway},
                    Bytes(send_.shared_from_this(), &send_.request.body), std::move(callbacks));
  if (oneway) deps_.probes.on_oneway(connection_);
}

void Attempt::on_written() {
  record().sent = age_of_send();
  report(AttemptOutcome::written);
}

// ---- The outcome ----

void Attempt::on_response(const ResponseOrError& reply) {
  const RuleTraits& rule = traits_of(deps_.settings.rule);
  if (const auto* lost = std::get_if<RequestError>(&reply)) {
    // [SL-60] Java's transport closes the connection at a corrupt frame, and its loop retries.
    const bool counts_as_closed =
        *lost == RequestError::undecodable && rule.closes_at_corrupt_frame;
    return fail(to_outcome(counts_as_closed ? RequestError::closed : *lost, is_fresh_connection_),
                describe(*lost, *connection_));
  }
  const auto& command = std::get<protocol::Command>(reply);
  if (command.code == core::kGoAway && rule.resends_after_go_away) return resend_after_go_away();
  auto response = protocol::read_send_response(command, std::move(connection_->response_fields()));
  const std::size_t messages = std::max(send_.messages().size(), Batch::members_of(send_).size());
  if (!response) {
    const protocol::Error& error = response.error();
    if (!error.code) return fail(AttemptOutcome::undecodable, truncated(protocol::describe(error)));
    remark_ = deps_.signer.explain(error.text).value_or(explain_proxy(error.text));
    // [PR-31] A DLedger leader also says this if it fails in the middle of a batch.
    if (messages > 1 && error.text.find("[PC_SYNCHRONIZED]") != std::string::npos)
      send_.result.may_be_stored = true;
    return report(AttemptOutcome::broker_error, effective_code(command.code, error.text));
  }
  // [ST-27] [PR-59] The message is stored, so the send will succeed.
  SendResult& result = send_.result;
  result.queue = {record().queue.broker_name, response->queue_id};
  result.queue_offset = response->queue_offset;
  const std::size_t max_ids = messages * kMaxServerId;
  assign_unless_longer(result.offset_message_id, std::move(response->message_id), max_ids);
  assign_unless_longer(result.transaction_id, std::move(response->transaction_id), max_ids);
  assign_unless_longer(result.region, std::move(response->region), kMaxServerText);
  assign_unless_longer(result.recall_handle, std::move(response->recall_handle), kMaxServerText);
  report(AttemptOutcome::response, command.code);
}

/// [SL-61] The old connection is draining [PR-8], so the same attempt continues on a new one.
void Attempt::resend_after_go_away() {
  if (std::exchange(was_resent_, true))
    return fail(AttemptOutcome::send_failed, "the broker responded with GO_AWAY twice");
  record().connected.reset();
  record().sent.reset();
  connection_.reset();
  connect();
}

/// The code that the rule and the user get for an error response. The code 1 has many causes, which
/// only its remark tells apart.
std::int32_t Attempt::effective_code(std::int32_t code, std::string_view remark) const {
  if (code != core::kSystemError) return code;
  // [PR-63] With the code 1, the rule would retry the same oversized batch.
  if (send_.is_auto_batch() && remark.find("size exceeded") != remark.npos)
    return core::kMessageIllegal;
  // [PR-74] Java's rules get the code that the Java client gets.
  if (!traits_of(deps_.settings.rule).reads_remarks) return code;
  const milliseconds latency = age_of_send() - record().started;
  for (const Refusal& refusal : kRefusals) {
    if (remark.find(refusal.remark) != remark.npos && latency < refusal.within)
      return refusal.counts_as;
  }
  return code;
}

void Attempt::report(AttemptOutcome what, std::int32_t code) {
  listener_.on_attempt_event(*this, what, code);
}

void Attempt::fail(AttemptOutcome what, const std::string& remark) {
  remark_ = remark;
  report(what);
}

/// A failure inside start() is deferred. Otherwise each retry would deepen the call stack.
void Attempt::post_failure(AttemptOutcome what, const std::string& remark) {
  deps_.environment.post(bind_while_open([this, what, remark] { fail(what, remark); }));
}

std::optional<std::string> Attempt::close(AttemptOutcome what, std::int32_t code, Millis now) {
  AttemptRecord& own = record();
  own.ended = send_.age_at(now);
  own.outcome = what;
  own.code = code;
  send_.result.time.connecting += own.connected.value_or(own.ended) - own.started;
  if (own.sent) send_.result.time.in_flight += own.ended - *own.sent;
  if (what == AttemptOutcome::timed_out) {
    const std::string wait = std::to_string((own.ended - own.started).count()) + " ms";
    remark_ = (own.connected ? "no response within " : "no connection within ") + wait;
  }
  metrics_.on_attempt_end(own, remark_, now);
  const bool has_result =
      what == AttemptOutcome::response || what == AttemptOutcome::broker_error || !remark_.empty();
  if (address_ && has_result)
    deps_.routes.observe(send_.topic(), *address_, master_state(what, code));
  abandon();
  if (what == AttemptOutcome::broker_error) return remark_;
  if (remark_.empty()) return std::nullopt;
  return remark_ + ": " + describe_broker(broker_, address_);
}

void Attempt::abandon() {
  if (connection_) connection_->cancel(opaque_);
}

// ---- Dead connections and moved brokers ----

/// Connections often die together, as when a NAT forgets them, so the others are probed, too. If
/// they were found one after the other, each would cost the send an attempt.
void Attempt::probe_connections() const {
  if (!connection_ || !deps_.probes.suspect(connection_, timeout_start_)) return;
  for (const Address& master : deps_.brokers.masters()) {
    if (const auto other = deps_.connections.find(master))
      deps_.probes.suspect(other, timeout_start_);
  }
}

void Attempt::watch_route() {
  if (address_) deps_.routes.observe(send_.topic(), *address_, Routes::MasterState::failed);
  if (!route_watch_) route_watch_ = deps_.routes.watch(send_.topic());
}

void Attempt::check_address() {
  const std::optional<Address> master = deps_.brokers.master(broker_);
  has_old_address_ = master && address_ && master != address_;
}

}  // namespace sidestep::producer
