// Describes events. Outcomes and states are in describe_outcome.cpp.
#include "spec/format/describe.h"

#include "spec/format/words.h"
#include "support/text.h"

namespace sidestep::spec {
namespace {

std::string quoted_or_null(const std::optional<std::string>& text) {
  return text ? "\"" + *text + "\"" : "null";
}

std::string of_slot(std::int32_t slot) {
  return slot == 0 ? "" : " (slot " + std::to_string(slot) + ")";
}

std::string describe_message(const core::Validate& message) {
  if (!message.message) return "a null message";
  return "a message to topic " + quoted_or_null(message.topic) + ", body " +
         (message.body_size ? std::to_string(*message.body_size) + " bytes" : std::string("null"));
}

std::string describe_result(core::ObservationKind what, std::int32_t code) {
  const bool coded =
      what == core::ObservationKind::answer || what == core::ObservationKind::broker_error;
  return std::string(word(what)) + (coded ? " " + std::to_string(code) : "");
}

std::string describe_route(const core::RouteData& route) {
  std::string description;
  if (route.order_topic_conf) description += "order \"" + *route.order_topic_conf + "\"; ";
  if (!route.queue_datas) description += "no queue data";
  std::vector<std::string> parts;
  for (const core::QueueData& data : route.queue_datas.value_or(std::vector<core::QueueData>{}))
    parts.push_back(data.broker_name.value_or("null") + " " +
                    std::to_string(data.write_queue_nums) + " write, " +
                    std::to_string(data.read_queue_nums) + " read, perm " +
                    std::to_string(data.perm));
  description += support::join(parts, "; ");
  std::vector<std::string> without_master;
  for (const core::BrokerData& data : route.broker_datas.value_or(std::vector<core::BrokerData>{}))
    if (!data.broker_addrs || !data.broker_addrs->contains(0))
      without_master.push_back(data.broker_name.value_or("null"));
  if (!route.broker_datas) description += "; no broker data";
  if (!without_master.empty())
    description += "; no master address: " + support::join(without_master, ", ");
  if (route.topic_queue_mapping)
    description += "; static queue mapping of " +
                   std::to_string(route.topic_queue_mapping->size()) + " brokers";
  return description;
}

struct EventDescriber {
  std::string operator()(const core::SetClock& event) const {
    return "the clock shows " + std::to_string(event.now) + " ms";
  }
  std::string operator()(const core::SupplyEntropy& event) const {
    std::string description =
        "next random numbers: " +
        (event.random_numbers.empty() ? "none" : support::join_numbers(event.random_numbers));
    if (event.shuffle)
      description += "; shuffles begin with: " + support::join(*event.shuffle, ", ");
    return description;
  }
  std::string operator()(const core::SetCursor& event) const {
    return (event.topic ? "the cursor of topic " + *event.topic
                        : std::string("the counter of pick")) +
           of_slot(event.slot) + " is set to " + std::to_string(event.value);
  }
  std::string operator()(const core::SetRoute& event) const {
    std::string description =
        std::string(event.for_send ? "the send's route query of topic " : "route of topic ") +
        event.topic + of_slot(event.slot);
    if (event.failure) return description + " fails: " + std::string(word(*event.failure));
    if (event.default_queue_nums)
      description +=
          " (the template's, at most " + std::to_string(*event.default_queue_nums) + " queues)";
    return description +
           (event.route ? ": " + describe_route(*event.route) : " has neither data nor a failure");
  }
  std::string operator()(const core::TurnSwitch& event) const {
    return std::string("turn the latency switch ") + (event.on ? "on" : "off");
  }
  std::string operator()(const core::Validate& event) const {
    return "check " + describe_message(event) + ", at most " +
           std::to_string(event.max_message_size) + " bytes";
  }
  std::string operator()(const core::Begin& event) const {
    std::string description = "begin a send (" + std::string(word(event.mode)) + ") of " +
                              describe_message(event.message) + of_slot(event.slot) + ": timeout " +
                              std::to_string(event.timeout) + " ms, retries " +
                              std::to_string(event.retries);
    if (event.cap != -1) description += ", cap " + std::to_string(event.cap) + " ms";
    if (event.retry_not_ok) description += ", retried if the status is not OK";
    if (event.queue) description += ", to queue " + describe(*event.queue);
    if (event.counter_slot)
      description += ", with the counters of slot " + std::to_string(*event.counter_slot);
    if (event.service != core::ServiceState::running)
      description += ", the producer is " + std::string(word(event.service));
    return description;
  }
  std::string operator()(const core::Select& event) const {
    std::string description = "select a queue of topic " + event.topic + of_slot(event.slot);
    if (event.last) description += ", last broker " + *event.last;
    if (event.reset) description += ", with reset";
    if (!event.tried.empty()) description += ", tried: " + support::join(event.tried, ", ");
    if (!event.refused.empty())
      description += ", refused by: " + support::join(event.refused, ", ");
    return description;
  }
  std::string operator()(const core::Observe& event) const {
    const std::string attempt =
        event.attempt == 0 ? "the attempt in flight" : "attempt " + std::to_string(event.attempt);
    if (!event.broker && event.what == core::ObservationKind::handed_off)
      return attempt + of_slot(event.slot) + " is handed to the socket";
    if (!event.broker)
      return attempt + of_slot(event.slot) + " ends: " + describe_result(event.what, event.code);
    std::string description = "observed of broker " + *event.broker + ": " +
                              describe_result(event.what, event.code) + ", sent at " +
                              std::to_string(event.sent);
    if (event.isolation)
      description += *event.isolation ? ", with isolation" : ", without isolation";
    if (event.reachable) description += *event.reachable ? ", reachable" : ", unreachable";
    return description;
  }
  std::string operator()(const core::Timer& event) const {
    return "the send's timer" + of_slot(event.slot) + " may have run out";
  }
  std::string operator()(const core::Detect& event) const {
    return "a round of the detector; with an address: " +
           (event.resolved.empty() ? "none" : support::join(event.resolved, ", ")) +
           "; alive: " + (event.alive.empty() ? "none" : support::join(event.alive, ", "));
  }
  std::string operator()(const core::Remove& event) const {
    return "remove the fault item of " + event.broker;
  }
  std::string operator()(const core::Pick&) const { return "pick a broker from the fault table"; }
  std::string operator()(const core::Inspect&) const { return "show the state"; }
};

}  // namespace

std::string describe(const core::QueueName& queue) {
  return queue.broker + "/" + std::to_string(queue.id);
}

std::string describe(const core::Event& event) { return std::visit(EventDescriber{}, event); }

std::string describe(const core::Settings& settings) {
  std::string tolerance = "tolerance " + std::to_string(settings.tolerance) + " ms";
  const bool has_tolerance = settings.tolerance != core::kDefaultTolerance;
  // a case of `strict`
  if (has_tolerance && settings.latency_switch && !settings.detector && !settings.latency_table)
    return tolerance;
  std::string description = settings.latency_switch ? "latency switch on" : "latency switch off";
  description += settings.detector ? ", detector on" : ", detector off";
  if (settings.latency_table)
    description += ", latencies [" + support::join_numbers(settings.latency_table->latency) +
                   "], isolations [" + support::join_numbers(settings.latency_table->isolation) +
                   "]";
  return has_tolerance ? description + ", " + tolerance : description;
}

}  // namespace sidestep::spec
