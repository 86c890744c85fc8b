#include "proptests/wrong_rules/verdicts.h"

#include <algorithm>
#include <map>
#include <ostream>
#include <set>

#include "core/common/send_events.h"

namespace sidestep::wrong_rules {
namespace {

using namespace core;

/// The functions of Coq are slow on long stories and long lists.
constexpr proptests::StoryLimits kComparedStory{.events = 300, .brokers = 5, .queues = 20};

/// A story names its brokers a, b, c …, and its topics T and U.
int number_of(const std::string& name) { return name.at(0) - 'a'; }
int topic_number(const std::string& name) { return name.at(0) - 'T'; }

/// Turns the events of the executor into the happenings of formal/strict/History.v.
class VerdictPrinter {
 public:
  VerdictPrinter(const Rule& rule, const Settings& settings, std::ostream& out)
      : core_(rule, settings), check_(rule, settings), out_(out) {
    print("story", settings.tolerance);
  }

  Outcome operator()(const Event& event) {
    Outcome outcome = core_.step(event, &isolated_);
    check_.step(event, outcome, isolated_);
    if (const auto* clock = std::get_if<SetClock>(&event)) now_ = clock->now;
    if (const auto* removed = std::get_if<Remove>(&event))
      print("forget", number_of(removed->broker));
    if (const auto* cursor = std::get_if<SetCursor>(&event)) print_list(*cursor->topic);
    if (const auto* begin = std::get_if<Begin>(&event)) print_begin(*begin, outcome);
    if (const auto* route = std::get_if<SetRoute>(&event)) print_route(*route, outcome);
    if (const auto* timer = std::get_if<Timer>(&event))
      print_event(timer->slot, send_timer(), outcome);
    if (const auto* seen = std::get_if<Observe>(&event))
      print_event(seen->slot, send_observed(seen->what, seen->code, seen->attempt), outcome);
    return outcome;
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

  void print_list(const std::string& topic) {
    out_ << "list " << topic_number(topic);
    for (const QueueName& queue : lists_[topic]) out_ << ' ' << number_of(queue.broker);
    out_ << '\n';
  }

  /// [ST-6] A broker that no list has any more is forgotten.
  void take_route(const std::string& topic, const RouteData& route) {
    std::vector<QueueName> list;
    for (const QueueData& data : *route.queue_datas) {
      for (std::int32_t id = 0; id < data.write_queue_nums; ++id)
        list.push_back({*data.broker_name, id});
    }
    if (list == lists_[topic]) return;
    std::set<std::string> lost;
    for (const QueueName& queue : std::exchange(lists_[topic], list)) lost.insert(queue.broker);
    for (const auto& [_, queues] : lists_) {
      for (const QueueName& queue : queues) lost.erase(queue.broker);
    }
    for (const std::string& broker : lost) print("forget", number_of(broker));
    print_list(topic);
  }

  void print_route(const SetRoute& event, const Outcome& outcome) {
    if (event.route && !std::holds_alternative<Fault>(outcome))
      take_route(event.topic, *event.route);
    if (!event.for_send) return;
    print_event(event.slot,
                event.failure ? send_route_query_failed(*event.failure)
                              : send_looked_up(!lists_[event.topic].empty()),
                outcome);
  }

  void print_begin(const Begin& begin, const Outcome& outcome) {
    sends_[begin.slot] = {++latest_id_, begin};
    const Cached cached = lists_[*begin.message.topic].empty() ? Cached::empty : Cached::queues;
    const QueueName named = begin.queue.value_or(QueueName{"a", 0});
    print("request", begin.mode, begin.service, begin.message.body_size > 0, begin.timeout,
          begin.retries, begin.retry_not_ok, begin.cap, begin.queue.has_value(),
          number_of(named.broker), named.id, cached);
    print_event(begin.slot, send_begin({}), outcome);
  }

  /// Coq names a chosen queue by its place in the list.
  void print_attempt(const Begin& request, const Attempt& attempt) {
    const std::vector<QueueName>& list = lists_[*request.message.topic];
    const auto place = std::ranges::find_if(list, [&](const QueueName& queue) {
      return queue.broker == attempt.queue.broker && queue.id == attempt.queue.id;
    });
    print("action", SendActionKind::attempt, attempt.limit, number_of(attempt.queue.broker),
          request.queue ? attempt.queue.id : place - list.begin());
  }

  void print_event(std::int32_t slot, const SendEvent& event, const Outcome& outcome) {
    if (!sends_.contains(slot)) return;
    const Send& send = sends_[slot];
    if (const auto* attempt = std::get_if<Attempt>(&outcome))
      print_attempt(send.request, *attempt);
    else if (const auto* waiting = std::get_if<Waiting>(&outcome))
      print("action", SendActionKind::wait, waiting->limit, 0, 0);
    else if (const auto* query = std::get_if<RouteQuery>(&outcome))
      print("action", SendActionKind::route_query, query->limit, 0, 0);
    else if (const auto* end = std::get_if<Finished>(&outcome))
      print("action", SendActionKind::finish, 0, end->ending, end->code);
    else
      print("action", SendActionKind::ignore, 0, 0, 0);
    out_ << "isolated";
    for (const std::string& broker : isolated_) out_ << ' ' << number_of(broker);
    out_ << "\nbroken";
    for (std::size_t i = 0; i < proptests::kProperties.size(); ++i) {
      if (check_.findings()[i].kind == proptests::Finding::broken)
        out_ << ' ' << proptests::kProperties[i].name;
    }
    out_ << '\n';
    print("event", send.id, topic_number(*send.request.message.topic), now_, event.kind,
          event.route_query, event.what, event.code, event.attempt);
  }

  Executor core_;
  proptests::PropertyCheck check_;
  std::ostream& out_;
  std::vector<std::string> isolated_;
  std::map<std::string, std::vector<QueueName>> lists_;  ///< by topic
  std::map<std::int32_t, Send> sends_;                   ///< by slot
  int latest_id_ = 0;
  Millis now_ = 0;
};

}  // namespace

void print_verdicts(const proptests::Story& story, std::ostream& out) {
  const Rule& strict = *find_rule("strict");
  VerdictPrinter printer(strict, proptests::settings_of(story, strict), out);
  proptests::play(story, strict, std::ref(printer), kComparedStory);
}

}  // namespace sidestep::wrong_rules
