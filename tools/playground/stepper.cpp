// The classes of <sidestep/fault_strategy.h> and the judge of the guarantees, as a WebAssembly
// module. producer.js calls it. A broker is a number here: 0 is a, 1 is b, and 2 is c.
#include <cstdlib>

#include "sidestep/fault_strategy.h"
#include "sidestep/support/text.h"
#include "sidestep/testing/judge.h"

using namespace sidestep;
using std::chrono::milliseconds;

namespace {

constexpr const char* kTopic = "the topic";
constexpr std::int32_t kQueuesPerBroker = 2;
const std::vector<testing::Broker> kBrokers = {
    {"a", kQueuesPerBroker}, {"b", kQueuesPerBroker}, {"c", kQueuesPerBroker}};

// Boost.JSON would dominate the module's size. No string here needs escaping.
std::string json_text(std::string_view text) { return '"' + std::string(text) + '"'; }
std::string json_number(milliseconds time) { return std::to_string(time.count()); }
std::string json_array(const auto& items, auto json_of) {
  std::vector<std::string> parts;
  for (const auto& item : items) parts.push_back(json_of(item));
  return "[" + support::join(parts, ",") + "]";
}
std::string json_object(const std::map<std::string, std::string>& members) {
  std::vector<std::string> parts;
  for (const auto& [name, value] : members) parts.push_back(json_text(name) + ":" + value);
  return "{" + support::join(parts, ",") + "}";
}

std::string name_of(const MessageQueue& queue) {
  return testing::name_of({queue.broker_name, queue.queue_id});
}

/// A strategy with one topic and a clock. It records each call for the judge.
template <class Rule>
class Stepper {
 public:
  explicit Stepper(bool send_latency_fault_enable)
      : strategy_({.send_latency_fault_enable = send_latency_fault_enable, .seed = 1}),
        topic_(strategy_, {}),
        script_{send_latency_fault_enable, {testing::SetRoute{kTopic, kBrokers}}} {
    Route route;
    for (const testing::Broker& broker : kBrokers) route[broker.name] = broker.queues;
    topic_.set_route(route);
    // The first message goes to the first queue.
    topic_.set_send_which_queue(std::ssize(topic_.message_queue_list()) - 1);
  }

  void select(const std::string& last) {
    script_.calls.push_back(testing::Select{kTopic, last});
    answers_.push_back(name_of(strategy_.select_one_message_queue(topic_, last, Time(now_))));
  }

  void update(const std::string& broker, milliseconds latency, bool failed) {
    script_.calls.push_back(testing::Update{broker, latency.count(), failed});
    strategy_.update_fault_item(broker, latency, failed, Time(now_));
  }

  void wait(milliseconds time) {
    script_.calls.push_back(testing::Wait{time.count()});
    now_ += time;
  }

  std::string state() const {
    const auto queue = [](const MessageQueue& entry) { return json_text(name_of(entry)); };
    const auto item = [&](const testing::Broker& broker) { return fault_item(broker.name); };
    const auto violation = [&](const testing::GuaranteeViolation& found) {
      const testing::GuaranteeText& text = testing::text_of(found.guarantee);
      return json_object({{"name", json_text(text.name)},
                          {"sentence", json_text(text.sentence)},
                          {"why", json_text(found.why)},
                          {"time", json_number(time_of(found.call))}});
    };
    return json_object(
        {{"now", json_number(now_)},
         {"counter", std::to_string(topic_.send_which_queue())},
         {"queues", json_array(topic_.message_queue_list(), queue)},
         {"chosen", json_array(answers_, json_text)},
         {"faultItems", json_array(kBrokers, item)},
         {"latencyMax", json_array(strategy_.latency_max(), json_number)},
         {"notAvailableDuration", json_array(strategy_.not_available_duration(), json_number)},
         {"errorLatency", json_number(kErrorLatency)},
         {"violations",
          json_array(testing::judge(isolation_rule(), script_, answers_), violation)}});
  }

 private:
  static constexpr bool kIsModern = std::same_as<Rule, Modern>;
  static constexpr milliseconds kErrorLatency{kIsModern ? core::modern::kErrorLatency
                                                        : core::classic::kErrorLatency};

  milliseconds time_of(std::size_t call) const {
    milliseconds time{};
    for (std::size_t i = 0; i < call; ++i)
      if (const auto* waited = std::get_if<testing::Wait>(&script_.calls[i]))
        time += milliseconds(waited->time);
    return time;
  }

  std::string fault_item(const std::string& broker) const {
    const LatencyFaultTolerance<Rule>& table = strategy_.latency_fault_tolerance();
    const std::optional<FaultItem> item = table.fault_item(broker);
    if (!item) return "null";
    const auto start = duration_cast<milliseconds>(item->start_timestamp.time_since_epoch());
    return json_object({{"currentLatency", json_number(item->current_latency)},
                        {"startTimestamp", json_number(start)},
                        {"available", table.is_available(broker, Time(now_)) ? "true" : "false"}});
  }

  testing::IsolationRule isolation_rule() const {
    testing::IsolationRule rule{
        .levels = {},
        .after_failure = strategy_.compute_not_available_duration(kErrorLatency).count(),
        .is_modern = kIsModern};
    for (const milliseconds latency : strategy_.latency_max())
      rule.levels[latency.count()] = strategy_.compute_not_available_duration(latency).count();
    return rule;
  }

  MQFaultStrategy<Rule> strategy_;
  TopicPublishInfo<Rule> topic_;
  milliseconds now_{};
  testing::Script script_;
  testing::Answers answers_;
};

std::variant<Stepper<Classic>, Stepper<Modern>> stepper(std::in_place_index<0>,
                                                        /*send_latency_fault_enable=*/true);

}  // namespace

extern "C" {

// The C++ library for WebAssembly cannot unwind the stack. Only a defect of the page throws here.
void* __cxa_allocate_exception(std::size_t) { std::abort(); }
void __cxa_throw(void*, void*, void*) { std::abort(); }

// The module has one thread, which never exits.
int __cxa_thread_atexit(void (*)(void*), void*, void*) { return 0; }

/// Starts anew, at the time 0 and with an empty fault table.
[[clang::export_name("start")]] void stepper_start(bool is_modern, bool send_latency_fault_enable) {
  if (is_modern)
    stepper.emplace<Stepper<Modern>>(send_latency_fault_enable);
  else
    stepper.emplace<Stepper<Classic>>(send_latency_fault_enable);
}

/// selectOneMessageQueue. `last`: the broker of the last attempt, or -1 for a first attempt.
[[clang::export_name("select")]] void stepper_select(int last) {
  std::visit([&](auto& one) { one.select(last < 0 ? "" : kBrokers.at(last).name); }, stepper);
}

/// updateFaultItem. `latency` is in ms.
[[clang::export_name("update")]] void stepper_update(int broker, int latency, bool failed) {
  const std::string& name = kBrokers.at(broker).name;
  std::visit([&](auto& one) { one.update(name, milliseconds(latency), failed); }, stepper);
}

/// Moves the clock on by `time` ms.
[[clang::export_name("wait")]] void stepper_wait(int time) {
  std::visit([&](auto& one) { one.wait(milliseconds(time)); }, stepper);
}

/// All that the page shows, as JSON with times in ms. The string is valid until the next call.
[[clang::export_name("state")]] const char* stepper_state() {
  static std::string text;
  text = std::visit([](const auto& one) { return one.state(); }, stepper);
  return text.c_str();
}
}
