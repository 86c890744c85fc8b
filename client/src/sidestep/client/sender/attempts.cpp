#include "attempts.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "attempt_records.h"
#include "old_brokers.h"
#include "sidestep/support/json/printable.h"

namespace sidestep::client {

namespace {

/// [PR-140] A master that leaves a request unconfirmed for so long counts as failing.
constexpr Duration kSuspectAfter = 1s;

/// [PR-142] An upper estimate of the bytes of a proxy's response to a send.
std::size_t proxy_response_bytes(std::size_t messages) {
  constexpr std::size_t kFrame = 284;
  constexpr std::size_t kIdAndComma = 57;  // an id has 56 digits if the broker uses IPv6
  return kFrame + kIdAndComma * messages;
}

/// [PR-54] A part of an id would be misleading, so a text that is far too long is dropped.
std::string unless_too_long(std::string&& text, std::size_t ids = 1) {
  constexpr std::size_t kMaxIdSize = 1024;
  return text.size() <= kMaxIdSize * ids ? std::move(text) : std::string();
}

/// [PR-74] The text names the code of the error, and also the server's if it differs.
std::string describe_failure(const Outcome& outcome) {
  if (outcome.what != AttemptOutcome::broker_error) return outcome.reason;
  std::string text = "response code " + std::to_string(outcome.counts_as);
  if (outcome.code != outcome.counts_as)
    text += " (mapped from " + std::to_string(outcome.code) + ")";
  return text + ": " + outcome.reason;
}

}  // namespace

void SendHandle::withdraw() {
  is_withdrawing_ = true;
  if (!attempts_ || attempts_->withdraw()) mailbox.cancel();
}

Attempts::Attempts(Context& context, Routes& routes, Pool& brokers, Topic& topic,
                   const Submission& submission, const Request& request, SendHandle& handle)
    : context_(context),
      routes_(routes),
      brokers_(brokers),
      topic_(topic),
      submission_(submission),
      request_(request),
      handle_(handle) {
  handle_.attempts_ = this;
}

void Attempts::start(const Step& step) {
  Attempt& attempt = open_.emplace_back();
  attempt.number = step.attempt;
  attempt.record = {.queue = *step.queue, .started = age()};
  attempt.endpoint.broker = step.broker;
  attempt.endpoint.is_timed = submission_.is_timed();
  const auto master = topic_.route.masters.find(step.broker);
  if (master == topic_.route.masters.end())
    return handle_.mailbox.post({Event::request, step.attempt, AttemptOutcome::no_address});

  attempt.endpoint.address = master->second;
  if (topic_.route.is_from_proxy) attempt.proxy_step = step;
  enqueue(attempt, step);
}

/// Passes the attempt's request to a connection.
void Attempts::enqueue(Attempt& attempt, const Step& step) {
  Exchange& exchange = attempt.exchange.emplace(handle_.mailbox, step.attempt);
  exchange.body = request_.body(submission_);
  exchange.is_oneway = submission_.mode == core::strict::Mode::oneway;
  // [ST-22] The write of a first attempt only postpones the send's deadline.
  exchange.write_can_wait = step.attempt == 1 && !exchange.is_oneway;
  if (!exchange.is_oneway)
    routes_.suspect(attempt.endpoint.address, context_.now() + kSuspectAfter);

  const bool is_to_proxy = attempt.proxy_step.has_value();
  const bool is_bulk =
      is_to_proxy && submission_.is_batch && submission_.mode == core::strict::Mode::async;
  if (is_to_proxy) {
    exchange.response_bytes = proxy_response_bytes(submission_.parts.size());
    exchange.on_sent = [this] { hold_unsent(); };
  }
  Connection& connection = is_bulk ? brokers_.for_batch(attempt.endpoint, exchange.response_bytes)
                                   : brokers_.to(attempt.endpoint);
  connection.send(exchange, context_.encoder.head(topic_.name, submission_, request_, step,
                                                  connection.next_opaque()));
}

std::optional<Step> Attempts::report(const Event& event, strict::Send& rule) {
  const auto attempt = std::ranges::find(open_, event.number, &Attempt::number);
  if (attempt == open_.end()) return std::nullopt;
  if (event.what == AttemptOutcome::written && submission_.mode != core::strict::Mode::oneway)
    return rule.report(event.number, event.what, /*code=*/0, event.time);
  const Outcome outcome = read_outcome(*attempt, event.what);
  // [PR-71] [ST-57] The rule limits the copies and keeps a key on its queue only if it knows this.
  SIDESTEP_ASSERT(outcome.may_be_stored ==
                  (core::strict::meaning_of(outcome.what, outcome.counts_as).copy ==
                   core::strict::Copy::possible));
  close(attempt, outcome);
  if (!is_delivered_) release_held();
  return rule.report(event.number, outcome.what, outcome.counts_as, context_.now());
}

/// [PR-142] A request may be hedged while it still waits for a proxy's buffer. Once one of the two
/// is written, the other would only store a duplicate, so it leaves its connection for now.
void Attempts::hold_unsent() {
  // It loses its place there, so later a timeout is a greater risk than a duplicate.
  if (age() >= max_optional_wait(submission_.timeout)) return;
  for (Attempt& attempt : open_) {
    if (!attempt.proxy_step || attempt.was_sent()) continue;
    if (!attempt.exchange->connection->withdraw(*attempt.exchange)) continue;
    attempt.is_held = true;
    held_until_ = context_.now() + kSuspectAfter;
    handle_.mailbox.post({Event::ready});  // so that the send loop sees the new time
  }
}

void Attempts::release_held() {
  held_until_ = Time::max();
  for (Attempt& attempt : open_) {
    if (std::exchange(attempt.is_held, false)) enqueue(attempt, *attempt.proxy_step);
  }
}

/// Gives up an open attempt without a response.
void Attempts::abandon(Open::iterator attempt, AttemptOutcome what) {
  Outcome outcome{.what = what, .may_be_stored = attempt->was_sent()};
  if (what == AttemptOutcome::timed_out) {
    if (attempt->was_sent()) {
      outcome.reason = "no response";
    } else if (attempt->exchange && !attempt->exchange->connection->is_established()) {
      outcome.what = AttemptOutcome::connect_timed_out;
      outcome.reason = "no connection";
    } else {
      outcome.reason = "the request could not be sent";
    }
    const milliseconds wait = age() - attempt->record.started;
    outcome.reason += " within " + std::to_string(wait.count()) + " ms";
  }
  close(attempt, outcome);
}

void Attempts::leave_replaced_masters() {
  const bool is_async = submission_.mode == core::strict::Mode::async;
  const std::int32_t retries =
      is_async ? context_.settings.async_retries : context_.settings.retries;
  const bool has_attempt_left = possible_copies_ + std::ssize(open_) <= retries;
  for (Attempt& attempt : open_) {
    const Endpoint& endpoint = attempt.endpoint;
    const auto master = topic_.route.masters.find(endpoint.broker);
    const bool is_replaced =
        master != topic_.route.masters.end() && master->second != endpoint.address;
    if (!is_replaced || !attempt.exchange) continue;
    if (attempt.was_sent() && topic_.worth_waiting.contains(endpoint.address)) continue;
    // A proxy that the route has left may only be slow, and nothing could replace the request.
    if (attempt.was_sent() && attempt.proxy_step && !has_attempt_left) continue;
    Exchange& exchange = *attempt.exchange;
    // The rule has no outcome for a replaced master; see spec/strict/caller.md.
    if (std::exchange(attempt.is_held, false) || exchange.connection->withdraw(exchange))
      exchange.fail(AttemptOutcome::connect_timed_out, "the broker has a new master");
  }
}

bool Attempts::withdraw() {
  if (is_delivered_ || result_.may_be_stored || std::ranges::any_of(open_, &Attempt::was_sent))
    return false;
  for (Attempt& attempt : open_) {
    if (attempt.exchange) attempt.exchange->connection->withdraw(*attempt.exchange);
  }
  return true;
}

SendResult Attempts::finish(const core::SendSummary& end) {
  if (has_stopped_at_old_broker()) {
    result_.error = refusal_;
    return std::move(result_);
  }
  while (!open_.empty()) {
    // An attempt that was overtaken by a later one has timed out, too.
    const std::int32_t number = open_.front().number;
    const bool is_cut_short =
        end.outcome == SendOutcome::cancelled || (is_delivered_ && number == end.attempts);
    abandon(open_.begin(), is_cut_short ? AttemptOutcome::cancelled : AttemptOutcome::timed_out);
  }
  if (is_delivered_)  // [PR-59]
    result_.may_be_stored = result_.error.has_value();
  else
    result_.error = error_at(end);
  return std::move(result_);
}

SendError Attempts::error_at(const core::SendSummary& end) const {
  if (end.outcome == SendOutcome::cancelled)
    return with_earlier_cause(cancelled_error(), latest_cause_);
  if (!latest_error_) return topic_.has_queues() ? no_time_error() : topic_.error();
  SendError error =
      end.outcome == SendOutcome::broker_error ? broker_errors_.at(end.code) : *latest_error_;
  // [PR-16] The attempts have followed a route which no name server has any longer.
  if (topic_.failure == RouteQueryFailure::unknown_topic) error.text += "; " + topic_.error().text;
  // [PR-34] A broker in a container often registers an address that only the cluster can reach.
  else if (has_missed_server_ && error.kind == SendErrorKind::connect_failed)
    error.text += "; if this address is not reachable from here, set Settings::broker_addresses";
  return error;
}

/// Also stores a confirmation in the result.
Outcome Attempts::read_outcome(Attempt& attempt, AttemptOutcome what) {
  if (!attempt.exchange) return {.what = what, .reason = "the route has no address for its master"};
  Exchange& exchange = *attempt.exchange;
  const AttemptRecord& record = attempt.record;
  if (what == AttemptOutcome::written) {
    is_delivered_ = true;
    result_.queue = record.queue;
    return {.what = what};
  }
  if (what != AttemptOutcome::response)
    return {.what = what, .may_be_stored = exchange.was_sent, .reason = exchange.reason};

  auto response = protocol::read_send_response(exchange.response, std::move(exchange.fields));
  const Circumstances circumstances{
      .latency = age() - record.started,
      .is_batch = submission_.is_batch,
      .has_worked_through_proxy = topic_.route.is_from_proxy && topic_.has_stored};
  Outcome outcome = outcome_of(response, circumstances);
  if (response) record_confirmation(record.queue.broker_name, std::move(*response));
  // [PR-155] Behind a proxy, only this response shows the broker's release.
  if (response && attempt.endpoint.is_timed && is_from_old_broker(exchange.response))
    result_.error = old_broker_error(submission_, attempt.endpoint.broker);
  return outcome;
}

void Attempts::record_confirmation(const std::string& broker, protocol::SendResponse&& response) {
  is_delivered_ = true;
  topic_.has_stored = true;
  result_.status = static_cast<SendStatus>(response.status);
  result_.queue = {broker, response.queue_id};
  result_.queue_offset = response.queue_offset;
  result_.offset_message_id =
      unless_too_long(std::move(response.message_id), submission_.parts.size());
  result_.transaction_id = unless_too_long(std::move(response.transaction_id));
  result_.region = unless_too_long(std::move(response.region));
  result_.recall_handle = unless_too_long(std::move(response.recall_handle));
}

/// Records how an attempt has ended.
void Attempts::close(Open::iterator attempt, const Outcome& outcome) {
  const std::int32_t code = outcome.counts_as;
  const Endpoint& endpoint = attempt->endpoint;
  AttemptRecord& record = attempt->record;
  record.ended = age();
  record.outcome = outcome.what;
  record.code = code;
  result_.may_be_stored |= outcome.may_be_stored;
  if (outcome.may_be_stored) ++possible_copies_;

  const bool is_too_old = outcome.what == AttemptOutcome::bad_argument &&
                          attempt->exchange->connection->has_old_broker();

  // [PR-140] What the attempt says about the master helps to choose among routes.
  if (outcome.what == AttemptOutcome::response || code == core::kMessageIllegal || is_too_old)
    routes_.on_confirmed(endpoint.address);
  else if (core::connect_failed(outcome.what) || outcome.counts_as == core::kServiceNotAvailable)
    routes_.suspect(endpoint.address, context_.now());

  std::string reason;
  if (!outcome.reason.empty()) {
    std::string place = "broker " + endpoint.broker;
    if (attempt->exchange) place += " at " + text(endpoint.address);
    reason = printable_line(place + ": " + describe_failure(outcome));
    if (is_too_old)
      refusal_ = old_broker_error(submission_, endpoint.broker);
    else
      record_error(*attempt, outcome, {kind_of(outcome.what), code, "", reason});
  }
  context_.observer.on_attempt(endpoint.broker, record, reason);
  add_record(std::move(record));
  open_.erase(attempt);
}

/// The records are in the order of their starts, although a hedge may end first.
void Attempts::add_record(AttemptRecord&& record) {
  std::vector<AttemptRecord>& records = result_.attempts;
  const auto next = std::ranges::upper_bound(records, record.started, {}, &AttemptRecord::started);
  records.insert(next, std::move(record));
  drop_middle_records(records);
}

/// [PR-59] Keeps the most telling error. The deadline usually cuts off the last attempt, and that
/// must not hide why the earlier ones have failed.
void Attempts::record_error(const Attempt& attempt, const Outcome& outcome, SendError error) {
  const bool knows_more = !latest_cause_.empty() || result_.may_be_stored;
  if (is_timeout(outcome.what) && !outcome.may_be_stored && knows_more) return;
  if (is_timeout(outcome.what))
    error = with_earlier_cause(std::move(error), latest_cause_);
  else
    latest_cause_ = error.text;

  has_missed_server_ = error.kind == SendErrorKind::connect_failed &&
                       !attempt.exchange->connection->has_reached_server();
  if (outcome.what == AttemptOutcome::broker_error) broker_errors_[error.code] = error;
  latest_error_ = std::move(error);
}

milliseconds Attempts::age() const {
  return std::chrono::floor<milliseconds>(context_.now() - submission_.called_at);
}

}  // namespace sidestep::client
