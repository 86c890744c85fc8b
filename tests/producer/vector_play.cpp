#include "tests/producer/vector_play.h"

#include <boost/json/serialize.hpp>

#include "core/strict/retry.h"
#include "producer/sends/sends.h"
#include "protocol/answers.h"
#include "protocol/frame.h"
#include "test_cluster/name_server.h"
#include "tests/producer/scripted_environment.h"

namespace sidestep::test {

namespace {

using core::Ending;
using core::Millis;
using core::ObservationKind;
using producer::SendErrorKind;

constexpr std::uint16_t kNameServerPort = 65535;

std::string to_text(const core::Outcome& outcome) {
  return boost::json::serialize(spec::to_json(outcome));
}

bool is_of_a_send(const core::Event& event) {
  const auto* route = std::get_if<core::SetRoute>(&event);
  const auto* observe = std::get_if<core::Observe>(&event);
  return std::holds_alternative<core::Begin>(event) || std::holds_alternative<core::Timer>(event) ||
         (route && route->for_send) || (observe && !observe->broker);
}

/// How the connect fails if an attempt ends in this way. `bad_argument`: this machine has no socket
/// left.
std::optional<producer::IoError> connect_error(ObservationKind what) {
  switch (what) {
    case ObservationKind::connect_refused: return producer::IoError::refused;
    case ObservationKind::connect_timed_out: return producer::IoError::timed_out;
    case ObservationKind::name_not_resolved: return producer::IoError::not_resolved;
    case ObservationKind::bad_argument: return producer::IoError::failed;
    default: return std::nullopt;
  }
}

/// An attempt of the case. It has a connection of its own: the port is its place among all
/// attempts, from 1 on.
struct PlannedAttempt {
  core::Attempt attempt;
  std::uint16_t port = 0;
  /// the case has the hand-over; otherwise the request is written at once
  bool is_handed_over = false;
  std::optional<ObservationKind> end{};  ///< absent: the send or the case ends first
  Millis ended = 0;
  protocol::Command request{};

  bool is_connected() const {
    return !end || (end != ObservationKind::no_address && !connect_error(*end));
  }
};

/// The kind of error that the user should get.
SendErrorKind kind_of(const core::Finished& end, core::ServiceState service, bool had_no_socket) {
  switch (end.ending) {
    case Ending::broker_error: return SendErrorKind::broker_error;
    case Ending::call_timeout: return SendErrorKind::timed_out;
    case Ending::cancelled: return SendErrorKind::cancelled;
    case Ending::invalid: return SendErrorKind::invalid_message;
    case Ending::not_running:
      return service == core::ServiceState::not_started ? SendErrorKind::not_started
                                                        : SendErrorKind::shut_down;
    default: break;
  }
  if (end.fault) return SendErrorKind::bad_route;
  if (end.route_query)
    return *end.route_query == core::RouteQueryFailure::unknown_topic
               ? SendErrorKind::no_route
               : SendErrorKind::no_name_server;
  switch (end.code) {
    case core::kClientConnectFailed: return SendErrorKind::connect_failed;
    case core::kClientTimeout: return SendErrorKind::no_answer;
    case core::kClientBrokerNotExist:
      return had_no_socket ? SendErrorKind::connect_failed : SendErrorKind::no_address;
    case core::kClientNoRoute: return SendErrorKind::no_route;
    default: return SendErrorKind::connection_lost;
  }
}

class CasePlayer {
 public:
  CasePlayer(const spec::Case& test_case, const std::vector<core::Outcome>& expected)
      : events_(test_case.events),
        expected_(expected),
        rule_(environment_, {.tolerance = test_case.settings.tolerance,
                             .watch = std::bind_front(&CasePlayer::watch, this)}),
        sends_({environment_, settings_, queue_, preparer_, rule_, routes_, brokers_, connections_,
                probes_, signer_}) {
    settings_.default_queue_nums = default_queue_nums();
    for (std::size_t i = 0; i < events_.size(); ++i) plan(i);
  }

  std::vector<std::string> run() {
    for (index_ = 0; index_ < events_.size() && differences_.empty(); ++index_) {
      const core::Event& event = events_[index_];
      if (const auto* clock = std::get_if<core::SetClock>(&event)) {
        if (clock->now < environment_.clock) throw Unplayable{"the clock goes backwards"};
        environment_.clock = clock->now;
      } else if (is_of_a_send(event)) {
        play_event();
      } else if (!std::holds_alternative<core::SupplyEntropy>(event)) {
        compare({rule_.step(event)});
      }
    }
    return differences_;
  }

 private:
  std::int32_t default_queue_nums() const {
    for (const core::Event& event : events_) {
      const auto* route = std::get_if<core::SetRoute>(&event);
      if (route && route->for_send && route->default_queue_nums) return *route->default_queue_nums;
    }
    return producer::Settings{}.default_queue_nums;
  }

  /// The network must know beforehand how an attempt ends.
  void plan(std::size_t i) {
    if (const auto* entropy = std::get_if<core::SupplyEntropy>(&events_[i]))
      environment_.random_numbers.insert(environment_.random_numbers.end(),
                                         entropy->random_numbers.begin(),
                                         entropy->random_numbers.end());
    const auto* seen = std::get_if<core::Observe>(&events_[i]);
    if (seen && !seen->broker && seen->what != ObservationKind::cancelled &&
        !std::holds_alternative<core::Fault>(expected_[i])) {
      const auto found =
          std::find_if(attempts_.rbegin(), attempts_.rend(), [seen](const PlannedAttempt& planned) {
            return !planned.end && (seen->attempt == 0 || seen->attempt == planned.attempt.attempt);
          });
      if (seen->what == ObservationKind::interrupted)
        throw Unplayable{"a producer never reports this observation"};
      if (found == attempts_.rend()) throw Unplayable{"several sends at a time"};
      if (seen->what != ObservationKind::handed_off) found->end = seen->what;
      if (seen->what == ObservationKind::handed_off && std::exchange(found->is_handed_over, true))
        throw Unplayable{"a hand-over is repeated"};
      if (found->is_handed_over &&
          (!found->is_connected() || found->end == ObservationKind::send_failed))
        throw Unplayable{"a request is handed over, and then fails to be sent"};
      observed_[i] = &*found;
    }
    if (const auto* next = std::get_if<core::Attempt>(&expected_[i]))
      started_[i] = &attempts_.emplace_back(
          PlannedAttempt{*next, static_cast<std::uint16_t>(attempts_.size() + 1)});
  }

  /// Gives the broker of a new attempt its address, just before the send asks for it.
  void watch(const core::Event& event, const core::Outcome& outcome) {
    if (!is_of_a_send(event)) return;
    reported_.push_back(outcome);
    std::visit(
        [this](const auto& action) {
          if constexpr (requires { action.limit; }) timer_at_ = environment_.clock + action.limit;
        },
        outcome);
    const auto* next = std::get_if<core::Attempt>(&outcome);
    if (!next || !started_.contains(index_)) return;
    core::RouteData route =
        test_cluster::make_route({{next->broker, {"broker", started_[index_]->port}}}, 1);
    if (started_[index_]->end == ObservationKind::no_address)
      route.broker_datas->front().broker_addrs.reset();
    brokers_.update("addresses", route);
  }

  void play_event() {
    const core::Event& event = events_[index_];
    const bool is_refused = std::holds_alternative<core::Fault>(expected_[index_]);
    if (is_refused && std::holds_alternative<core::Begin>(event))
      throw Unplayable{"a producer begins no such send"};
    if (is_refused) return drop_late_event();
    PlannedAttempt* const next = started_.contains(index_) ? started_[index_] : nullptr;
    if (next && next->end == ObservationKind::closed_reused) {
      connections_.get({"broker", next->port}, [](const producer::ConnectionOrError&) {});
      environment_.peers[next->port].accept();
    }
    if (const auto* begin = std::get_if<core::Begin>(&event)) cause(*begin);
    if (const auto* route = std::get_if<core::SetRoute>(&event)) cause(*route);
    if (const auto* seen = std::get_if<core::Observe>(&event)) cause(*seen);
    if (std::holds_alternative<core::Timer>(event)) {
      const auto* waiting = std::get_if<core::Waiting>(&expected_[index_]);
      if (environment_.clock < timer_at_ && waiting && !waiting->refresh) {
        run_timers(core::kTimeEnd);
        return require(reported_.empty() && results_.empty(),
                       "the producer acts before the limit of the vectors");
      }
      if (environment_.clock < timer_at_)
        throw Unplayable{"a timer comes before the rule needs it"};
      run_timers(core::kTimeEnd);
    }
    compare(std::exchange(reported_, {}));
    if (!differences_.empty()) return;
    if (next && next->is_connected()) connect(*next);
    if (const auto* end = std::get_if<core::Finished>(&expected_[index_])) check_result(*end);
  }

  void run_timers(Millis longest) {
    environment_.run(longest, [this] { return !reported_.empty(); });
  }

  /// No send waits for the event. The rule must not hear of a late route.
  void drop_late_event() {
    if (std::holds_alternative<core::SetRoute>(events_[index_]) && queue_.counters().in_flight == 0)
      answer_route_query({});
    require(std::exchange(reported_, {}).empty(), "the rule gets a late event");
  }

  void cause(const core::Begin& begin) {
    if (queue_.counters().in_flight > 0) throw Unplayable{"several sends at a time"};
    begin_ = begin;
    began_ = environment_.clock;
    results_.clear();
    of_the_send_.clear();
    settings_.async_retries = settings_.retries = begin.retries;
    settings_.retry_not_ok = begin.retry_not_ok;
    // The producer's async sends have another default than the rule.
    const bool is_strict_async = begin.mode == core::Mode::async && settings_.rule == "strict";
    settings_.attempt_cap =
        is_strict_async
            ? core::strict_attempt_timeout(begin.mode, begin.retries, begin.cap, begin.timeout)
            : begin.cap;
    const auto send = std::make_shared<producer::Send>(
        producer::Call{{producer::Message{}}, false, begin.mode, {.queue = begin.queue}});
    send->done = [this](producer::SendResult&& result) { results_.push_back(std::move(result)); };
    send->began = began_;
    send->timeout = begin.timeout;
    queue_.push(send);
    queue_.take(1);
    send->service = begin.service;
    send->facts = begin.message;
    send->body = "x";
    sends_.begin(*send);
  }

  /// An older route query or that of the template may come in between.
  void cause(const core::SetRoute& route) {
    if (route.failure && route.failure != core::RouteQueryFailure::unknown_topic &&
        route.failure != core::RouteQueryFailure::bad_answer)
      throw Unplayable{"the scripted name server always answers"};
    if (route.route && !protocol::read_route_answer(
                           protocol::answer_to({}, *route.route, protocol::IntegerKeys::quoted)))
      throw Unplayable{"the producer refuses the route before the rule gets it"};
    for (int i = 0; i < 3 && reported_.empty(); ++i) answer_route_query(route);
  }

  void answer_route_query(const core::SetRoute& route) {
    run_timers(0);
    if (!environment_.peers.contains(kNameServerPort)) return;
    ScriptedPeer& server = environment_.peers[kNameServerPort];
    server.accept();
    server.end_write();
    const std::optional<protocol::Command> request = *server.received.next();
    if (!request) return;
    const bool is_unknown = route.failure == core::RouteQueryFailure::unknown_topic;
    const auto code =
        is_unknown ? protocol::ResponseCode::topic_not_exist : protocol::ResponseCode::system_error;
    server.send(*protocol::encode(
        route.route ? answer_to(*request, *route.route, protocol::IntegerKeys::quoted)
                    : answer_to(*request, code)));
  }

  void cause(const core::Observe& seen) {
    if (seen.what == ObservationKind::cancelled) return sends_.cancel_all();
    PlannedAttempt& planned = *observed_.at(index_);
    planned.ended = environment_.clock;
    if (seen.what == ObservationKind::no_address) return run_timers(0);
    ScriptedPeer& broker = environment_.peers[planned.port];
    if (const auto error = connect_error(seen.what)) return broker.refuse(*error);
    switch (seen.what) {
      case ObservationKind::handed_off: return broker.end_write();
      case ObservationKind::send_failed: return broker.end_write(producer::IoError::failed);
      case ObservationKind::closed_fresh:
      case ObservationKind::closed_reused: return broker.close();
      case ObservationKind::undecodable: return broker.send("\xff\xff\xff\xff no frame");
      case ObservationKind::answer:
      case ObservationKind::broker_error:
        return broker.send(*protocol::encode(answer_of(seen, planned.request)));
      default: throw Unplayable{"a producer never reports this observation"};
    }
  }

  protocol::Command answer_of(const core::Observe& seen, const protocol::Command& request) const {
    if (begin_.mode == core::Mode::oneway) throw Unplayable{"a oneway message gets no answer"};
    const bool is_stored = seen.code == core::kSuccess || (seen.code >= core::kFlushDiskTimeout &&
                                                           seen.code <= core::kFlushSlaveTimeout);
    if (is_stored != (seen.what == ObservationKind::answer))
      throw Unplayable{"the code of an answer does not fit its kind"};
    protocol::SendAnswer stored;
    stored.message_id = "id";
    protocol::Command answer = answer_to(request, stored);
    answer.code = seen.code;
    answer.remark = "a remark";
    return answer;
  }

  void connect(PlannedAttempt& planned) {
    ScriptedPeer& broker = environment_.peers[planned.port];
    broker.accept();
    planned.request = broker.received.next()->value_or(protocol::Command{});
    const auto message = protocol::read_send_request(planned.request);
    require(message && message->queue_id == planned.attempt.queue.id,
            "the broker gets no request for the queue");
    if (planned.is_handed_over || planned.end == ObservationKind::send_failed ||
        begin_.mode == core::Mode::oneway)
      return;
    broker.end_write();
    const std::vector<core::Outcome> outcomes = std::exchange(reported_, {});
    require(outcomes.size() == 1 && std::holds_alternative<core::Waiting>(outcomes[0]),
            "the send does not wait after the hand-over");
  }

  void compare(const std::vector<core::Outcome>& outcomes) {
    std::string got;
    for (const core::Outcome& outcome : outcomes) got += to_text(outcome);
    require(outcomes == std::vector{expected_[index_]},
            "expected " + to_text(expected_[index_]) + ", got " + got);
    if (started_.contains(index_)) of_the_send_.push_back(started_[index_]);
  }

  /// The send must have exactly one result, which agrees with the rule's outcome.
  void check_result(const core::Finished& end) {
    if (results_.size() != 1 || results_[0].attempts.size() != of_the_send_.size())
      return require(false, "the result is missing or wrong");
    const producer::SendResult& result = results_[0];
    bool had_no_socket = false;
    for (std::size_t i = 0; i < of_the_send_.size(); ++i) {
      const PlannedAttempt& planned = *of_the_send_[i];
      const producer::AttemptRecord& record = result.attempts[i];
      require(record.queue == planned.attempt.queue, "a record has another queue");
      require(!planned.end || record.observation == planned.end, "a record has another end");
      require(began_ + record.ended == (planned.end ? planned.ended : environment_.clock),
              "a record has another time");
      had_no_socket = had_no_socket || planned.end == ObservationKind::bad_argument;
    }
    if (end.ending == Ending::answered || end.ending == Ending::handed_over)
      return require(result.ok() && static_cast<std::int32_t>(result.status) == end.code,
                     "the result has another status");
    require(result.error && result.error->kind == kind_of(end, begin_.service, had_no_socket) &&
                !result.error->text.empty() &&
                (end.ending != Ending::broker_error || result.error->code == end.code),
            "the result has another error");
  }

  void require(bool holds, const std::string& difference) {
    if (!holds) differences_.push_back("event " + std::to_string(index_) + ": " + difference);
  }

  const std::vector<core::Event>& events_;
  const std::vector<core::Outcome>& expected_;
  std::deque<PlannedAttempt> attempts_;
  /// by the event that starts or observes the attempt
  std::map<std::size_t, PlannedAttempt*> started_, observed_;
  std::size_t index_ = 0;                ///< of the current event
  std::vector<core::Outcome> reported_;  ///< by the producer's rule, for the current event
  Millis timer_at_ = 0;                  ///< when the rule needs its timer
  core::Begin begin_;                    ///< of the current send
  Millis began_ = 0;
  std::vector<const PlannedAttempt*> of_the_send_;
  std::vector<producer::SendResult> results_;
  std::vector<std::string> differences_;

  ScriptedEnvironment environment_;
  producer::RuleRunner rule_;
  producer::Brokers brokers_;
  producer::Signer signer_{std::nullopt};
  producer::Settings settings_;
  producer::SendQueue queue_{settings_, [] {}};
  producer::Preparer preparer_{settings_, signer_, {}};
  producer::Connections connections_{environment_, {}};
  producer::ConnectionProbes probes_{environment_, connections_, signer_, {"client", {"group"}}};
  producer::NameServers name_servers_{
      environment_, connections_, {{"names", kNameServerPort}}, core::kTimeEnd, core::kTimeEnd};
  producer::Routes routes_{
      environment_,
      rule_,
      brokers_,
      name_servers_,
      signer_,
      {.poll = core::kTimeEnd, .min_between = 0, .min_for_sends = 0, .min_unknown = 0},
      settings_.default_queue_nums};
  producer::Sends sends_;
};

}  // namespace

std::vector<std::string> play(const spec::Case& test_case,
                              const std::vector<core::Outcome>& expected) {
  return CasePlayer(test_case, expected).run();
}

}  // namespace sidestep::test
