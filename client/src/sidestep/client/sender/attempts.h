// The attempts of one send, and what they mean for its result.
#pragma once

#include <cstdint>
#include <list>
#include <map>
#include <optional>
#include <string>

#include "context.h"
#include "outcome.h"
#include "pool.h"
#include "routes.h"
#include "rule.h"

namespace sidestep::client {

class Attempts;

/// Lets the caller of Sender::send() end the send early. It must outlive the send.
class SendHandle {
 public:
  explicit SendHandle(Network& network) : mailbox(network) {}

  /// Cancels the send as soon as no broker can have its message.
  void withdraw();
  bool is_withdrawing() const { return is_withdrawing_; }

  Mailbox mailbox;  ///< cancel it to cancel the send, whatever it may have stored

 private:
  friend class Attempts;
  Attempts* attempts_ = nullptr;  ///< while they exist
  bool is_withdrawing_ = false;
};

class Attempts {
 public:
  /// All arguments must outlive this object.
  Attempts(Context& context, Routes& routes, Pool& brokers, Topic& topic,
           const Submission& submission, const Request& request, SendHandle& handle);
  Attempts(Attempts&&) = delete;
  ~Attempts() { handle_.attempts_ = nullptr; }

  /// Hands the request to the connection of the step's broker. The mailbox gets the outcome.
  /// Java: sendKernelImpl.
  void start(const Step& step);
  /// Records an Event::request, and reports it to the rule.
  /// Returns nothing if the attempt has already ended.
  std::optional<Step> report(const Event& event, strict::Send& rule);

  /// [PR-142] When to call release_held(), because the written request is overdue by then.
  Time held_until() const { return held_until_; }
  /// Enqueues the requests again that hold_unsent() has taken from their connections.
  void release_held();

  /// [PR-19] Ends the attempts that wait at a master which the route has replaced.
  void leave_replaced_masters();
  /// Takes back all requests, or returns false if a broker may have the message.
  bool withdraw();

  /// [PR-155] Whether the rule has given up because it had chosen an old broker.
  bool has_stopped_at_old_broker() const { return refusal_ && open_.empty() && !is_delivered_; }
  /// Lets the send go on after that, with a new strict::Send.
  void resume() { refusal_.reset(); }
  std::int32_t possible_copies() const { return possible_copies_; }

  /// Gives up the open attempts, and returns the result of the send.
  SendResult finish(const core::SendSummary& end);

 private:
  struct Attempt {
    bool was_sent() const { return exchange && exchange->was_sent; }

    std::int32_t number = 0;
    AttemptRecord record;  ///< which the result gets when the attempt has ended
    Endpoint endpoint;
    std::optional<Exchange> exchange;  ///< absent if the broker has no address
    std::optional<Step> proxy_step;    ///< only for a proxy, to enqueue the request again
    bool is_held = false;              ///< see hold_unsent()
  };
  using Open = std::list<Attempt>;

  void enqueue(Attempt& attempt, const Step& step);
  void hold_unsent();
  Outcome read_outcome(Attempt& attempt, AttemptOutcome what);
  void record_confirmation(const std::string& broker, protocol::SendResponse&& response);
  void abandon(Open::iterator attempt, AttemptOutcome what);
  void close(Open::iterator attempt, const Outcome& outcome);
  void add_record(AttemptRecord&& record);
  void record_error(const Attempt& attempt, const Outcome& outcome, SendError error);
  SendError error_at(const core::SendSummary& end) const;
  milliseconds age() const;

  Context& context_;
  Routes& routes_;
  Pool& brokers_;
  Topic& topic_;
  const Submission& submission_;
  const Request& request_;
  SendHandle& handle_;

  Time held_until_ = Time::max();
  Open open_;
  SendResult result_;
  std::int32_t possible_copies_ = 0;  ///< from the attempts that have failed
  bool is_delivered_ = false;
  std::optional<SendError> refusal_;       ///< by the connection to an old broker
  std::optional<SendError> latest_error_;  ///< see record_error()
  bool has_missed_server_ = false;         ///< that error is of a connect that nobody has accepted
  std::string latest_cause_;               ///< the text of the latest error that is not a timeout
  std::map<std::int32_t, SendError> broker_errors_;  ///< the latest one with each response code
};

}  // namespace sidestep::client
