#include "proptests/mutants/verdicts.h"

#include <algorithm>
#include <map>
#include <ostream>
#include <utility>

#include "sidestep/core/strict/send_events.h"

namespace sidestep::mutants {
namespace {

using namespace proptests;
using core::strict::SendActionKind;

/// A scenario names its brokers a, b, c …, and its topics T and U.
int number_of(const std::string& name) { return name.at(0) - 'a'; }
int topic_number(const std::string& name) { return name.at(0) - 'T'; }

/// Turns events into the inputs of formal/strict/History.v.
class VerdictPrinter {
 public:
  VerdictPrinter(const Settings& settings, std::ostream& out) : checked_{settings}, out_(out) {
    print("scenario", settings.tolerance);
  }

  void step(const Event& event) {
    outcome_ = checked_.step(event);
    std::visit([this](const auto& one) { take(one); }, event);
    for (const std::string& broker : outcome_.forgotten) take(Forget{broker});
  }

 private:
  struct Send {
    int id = 0;  ///< a slot is used again, an id is not
    Begin request;
  };

  template <class... Numbers>
  void print(const char* word, Numbers... numbers) {
    out_ << word;
    ((out_ << ' ' << static_cast<std::int64_t>(numbers)), ...);
    out_ << '\n';
  }

  void take(const SetClock& event) { now_ = event.now; }
  void take(const Forget& event) { print("forget", number_of(event.broker)); }
  void take(const Timer& event) { print_event(event.slot, core::strict::send_timer()); }
  void take(const Report& event) {
    if (outcome_.action == Action{NoAction{}}) return;  // [ST-50] the loop has not seen it
    print_event(event.slot,
                core::strict::send_observed(event.what, event.code, outcome_.reported_attempt));
  }

  void take(const SetCursor& event) {
    if (!lists_[event.topic].empty()) print_list(event.topic);
  }

  /// [ST-6] A broker that no list has any more is forgotten.
  void take(const SetRoute& event) {
    if (event.list.queues == lists_[event.topic]) return;
    std::set<std::string> lost;
    for (const MessageQueue& queue : std::exchange(lists_[event.topic], event.list.queues))
      lost.insert(queue.broker_name);
    for (const auto& [_, queues] : lists_) {
      for (const MessageQueue& queue : queues) lost.erase(queue.broker_name);
    }
    for (const std::string& broker : lost) take(Forget{broker});
    print_list(event.topic);
  }

  void take(const RouteQueried& event) {
    if (outcome_.action == Action{NoAction{}}) return;  // the driver has not passed it on
    const bool has_queues = !lists_[sends_[event.slot].request.topic].empty();
    print_event(event.slot, event.failure ? core::strict::send_route_query_failed(*event.failure)
                                          : core::strict::send_route_query_succeeded(has_queues));
  }

  void take(const Begin& begin) {
    using namespace core;
    using namespace core::strict;
    sends_[begin.slot] = {++latest_id_, begin};
    const MessageQueue named = begin.queue.value_or(MessageQueue{"a", 0});
    print("request", begin.oneway ? Mode::oneway : Mode::sync, begin.timeout, begin.retries,
          begin.retry_not_ok, begin.attempt_timeout, begin.queue.has_value(),
          number_of(named.broker_name), named.queue_id,
          lists_[begin.topic].empty() ? Cached::empty : Cached::queues, begin.retry_until_timeout);
    print_event(begin.slot, send_begin({}));
  }

  void print_list(const std::string& topic) {
    print("cursor", checked_.driver.cursor(topic).value_or(0));
    out_ << "ids";
    for (const MessageQueue& queue : lists_[topic]) out_ << ' ' << queue.queue_id;
    out_ << "\nlist " << topic_number(topic);
    for (const MessageQueue& queue : lists_[topic]) out_ << ' ' << number_of(queue.broker_name);
    out_ << '\n';
  }

  /// Coq names a chosen queue by its position in the list.
  void print_attempt(const Begin& request, const Attempt& attempt) {
    const std::vector<MessageQueue>& list = lists_[request.topic];
    const auto position = std::ranges::find(list, attempt.queue);
    print("action", SendActionKind::attempt, attempt.limit, number_of(attempt.broker),
          attempt.queue.queue_id, position - list.begin());
  }

  void print_event(std::int32_t slot, const core::strict::SendEvent& event) {
    if (!sends_.contains(slot)) return;
    const Send& send = sends_[slot];
    if (const auto* attempt = std::get_if<Attempt>(&outcome_.action))
      print_attempt(send.request, *attempt);
    else if (const auto* waiting = std::get_if<Waiting>(&outcome_.action))
      print("action", SendActionKind::wait, waiting->limit);
    else if (const auto* query = std::get_if<RouteQuery>(&outcome_.action))
      print("action", SendActionKind::route_query, query->limit);
    else if (const auto* end = std::get_if<Finished>(&outcome_.action))
      print("action", SendActionKind::finish, 0, end->outcome, end->code);
    else
      print("action", SendActionKind::ignore);
    out_ << "isolated";
    for (const std::string& broker : outcome_.isolated) out_ << ' ' << number_of(broker);
    out_ << "\nbroken";
    for (std::size_t i = 0; i < kProperties.size(); ++i) {
      if (checked_.check.findings()[i].kind == Finding::broken) out_ << ' ' << kProperties[i].name;
    }
    out_ << '\n';
    print("event", send.id, topic_number(send.request.topic), now_, event.kind, event.route_query,
          event.what, event.code, event.attempt);
  }

  CheckedDriver checked_;
  std::ostream& out_;
  Outcome outcome_;                                         ///< of the latest event
  std::map<std::string, std::vector<MessageQueue>> lists_;  ///< by topic
  std::map<std::int32_t, Send> sends_;                      ///< by slot
  int latest_id_ = 0;
  Millis now_ = 0;
};

}  // namespace

void print_verdicts(const History& history, std::ostream& out) {
  VerdictPrinter printer(history.settings, out);
  for (const Event& event : history.events) printer.step(event);
}

}  // namespace sidestep::mutants
