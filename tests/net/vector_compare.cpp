#include "tests/net/vector_compare.h"

#include <algorithm>
#include <boost/json/serialize.hpp>
#include <concepts>

#include "check/json/words.h"

namespace sidestep::test {

namespace {

using core::Ending;
using core::What;
using net::SendErrorKind;

// From ClientErrorCode of the Java client.
constexpr std::int32_t kConnectBrokerException = 10001, kAccessBrokerTimeout = 10002, kBrokerNotExistException = 10003,
                       kNotFoundTopicException = 10005;

std::string to_text(const core::Outcome& outcome) { return boost::json::serialize(check::to_json(outcome)); }
std::string to_text(const TimedOutcome& timed) { return "at " + std::to_string(timed.at) + " " + to_text(timed.outcome); }
std::string to_text(What what) { return std::string(check::word(what)); }
std::string to_text(SendErrorKind kind) { return net::text(kind); }
template <std::integral T>
std::string to_text(T number) {
  return std::to_string(number);
}

/// The kind of error that the user should get for this ending.
SendErrorKind kind_of(const core::Finished& end, core::ServiceState service) {
  switch (end.ending) {
    case Ending::broker_error: return SendErrorKind::broker_error;
    case Ending::call_timeout: return SendErrorKind::timed_out;
    case Ending::cancelled: return SendErrorKind::cancelled;
    case Ending::invalid: return SendErrorKind::invalid_message;
    case Ending::not_running: return service == core::ServiceState::not_started ? SendErrorKind::not_started : SendErrorKind::shut_down;
    default: break;
  }
  if (end.fault) return SendErrorKind::bad_route;
  if (end.lookup) return *end.lookup == core::LookupFailure::unknown_topic ? SendErrorKind::no_route : SendErrorKind::no_name_server;
  switch (end.code) {
    case kConnectBrokerException: return SendErrorKind::connect_failed;
    case kAccessBrokerTimeout: return SendErrorKind::no_answer;
    case kBrokerNotExistException: return SendErrorKind::no_address;
    case kNotFoundTopicException: return SendErrorKind::no_route;
    default: return SendErrorKind::connection_lost;
  }
}

class Comparison {
 public:
  Comparison(const CasePlan& plan, const CaseResult& actual) : plan_(plan), actual_(actual) {}

  std::vector<std::string> differences() {
    compare_outcomes();
    compare_requests();
    compare_results();
    if (plan_.state) compare_state();
    if (!actual_.replays) add_difference("replaying the trace", "the same outcomes", "others");
    return std::move(differences_);
  }

 private:
  void add_difference(const std::string& what, const std::string& expected, const std::string& got) {
    differences_.push_back(what + ": expected " + expected + ", got " + got);
  }
  template <class T>
  void equal(const std::string& what, const T& expected, const T& got) {
    if (!(expected == got)) add_difference(what, to_text(expected), to_text(got));
  }

  /// Compares the rule's outcomes and their times, in order.
  void compare_outcomes() {
    const std::size_t n = std::max(plan_.outcomes.size(), actual_.outcomes.size());
    for (std::size_t i = 0; i < n; ++i) {
      const std::string expected = i < plan_.outcomes.size() ? to_text(plan_.outcomes[i]) : "nothing";
      const std::string got = i < actual_.outcomes.size() ? to_text(actual_.outcomes[i]) : "nothing";
      if (expected != got) add_difference("outcome " + std::to_string(i) + " of the rule", expected, got);
    }
  }

  void compare_requests() {
    std::vector<core::QueueName> expected;
    for (const AttemptPlan& planned : plan_.attempts) {
      const bool is_sent = !fails_to_connect(planned.what) && planned.what != What::no_address && planned.what != What::send_failed &&
                           !planned.stays_unwritten();
      const bool oneway = plan_.sends[0].first.mode == core::Mode::oneway;  // a oneway request can fail only before it is written
      if (oneway ? planned.what == What::handed_off : is_sent) expected.push_back({planned.broker, planned.attempt.queue.id});
    }
    if (expected == actual_.arrived) return;
    add_difference("requests at the brokers", text(expected), text(actual_.arrived));
  }

  static std::string text(const std::vector<core::QueueName>& queues) {
    std::string all;
    for (const core::QueueName& queue : queues) all += queue.broker + "/" + std::to_string(queue.id) + " ";
    return all;
  }

  /// Each send must have exactly one result, which agrees with the rule's outcome.
  void compare_results() {
    std::vector<core::Finished> ends;
    for (const TimedOutcome& timed : plan_.outcomes)
      if (const auto* end = std::get_if<core::Finished>(&timed.outcome)) ends.push_back(*end);
    equal("sends without an outcome", plan_.sends.size() - std::min(ends.size(), plan_.sends.size()), actual_.pending);
    std::size_t attempt = 0;
    for (std::size_t i = 0; i < actual_.results.size(); ++i) {
      equal("number of results of a send", std::size_t{1}, actual_.results[i].size());
      if (i < ends.size() && actual_.results[i].size() == 1) compare_result(ends[i], actual_.results[i][0], attempt);
    }
  }

  void compare_result(const core::Finished& end, const net::SendResult& result, std::size_t& attempt) {
    const bool good = end.ending == Ending::answered || end.ending == Ending::handed_over;
    equal("success", good, result.ok());
    if (good && result.ok()) equal("status", end.code, static_cast<std::int32_t>(result.status));
    if (!good && result.error) {
      const bool is_local_error =
          !result.attempts.empty() && result.attempts.back().what == What::bad_argument;  // this machine has no socket left
      const SendErrorKind kind = is_local_error ? SendErrorKind::connect_failed : kind_of(end, plan_.sends[0].first.service);
      equal("kind of error", kind, result.error->kind);
      if (end.ending == Ending::broker_error) equal("code", end.code, result.error->code);
    }
    equal("number of attempts", static_cast<std::size_t>(end.attempts), result.attempts.size());
    for (const net::AttemptRecord& record : result.attempts) {
      if (attempt == plan_.attempts.size()) break;
      const AttemptPlan& planned = plan_.attempts[attempt++];
      if (record.queue != planned.attempt.queue) add_difference("queue of an attempt", text({planned.attempt.queue}), text({record.queue}));
      equal("end of an attempt", planned.what, record.what);
      equal("duration of an attempt in ms", planned.at.value_or(0) - planned.begins, record.ended - record.started);
    }
  }

  /// Compares cursors and fault items. An item without any information counts like a missing one.
  void compare_state() {
    for (const auto& [name, topic] : plan_.state->topics) {
      const auto found = actual_.state.topics.find(name);
      if (found == actual_.state.topics.end()) continue;
      for (const auto& [slot, cursor] : found->second.cursors)
        if (topic.cursors.contains(slot)) equal("cursor", topic.cursors.at(slot), cursor);
    }
    std::map<std::string, core::ItemState> expected = plan_.state->items, got = actual_.state.items;
    for (auto& [name, item] : got) {
      if (item.until) *item.until -= actual_.shift;
      if (item.blamed_at) *item.blamed_at -= actual_.shift;
    }
    const auto is_plain = [](const auto& named) { return named.second == core::ItemState{}; };
    std::erase_if(expected, is_plain);
    std::erase_if(got, is_plain);
    if (expected == got) return;
    add_difference("fault table", to_text(core::Snapshot{{}, expected, {}}), to_text(core::Snapshot{{}, got, {}}));
  }

  const CasePlan& plan_;
  const CaseResult& actual_;
  std::vector<std::string> differences_;
};

}  // namespace

std::vector<std::string> compare(const CasePlan& plan, const CaseResult& actual) { return Comparison(plan, actual).differences(); }

}  // namespace sidestep::test
