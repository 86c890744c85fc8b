#include "tools/tour/classic_trace.h"

#include "sidestep/send.h"
#include "sidestep/support/text.h"
#include "sidestep/validation.h"

namespace sidestep::tour {
namespace {

using namespace std::chrono_literals;

/// A producer with one topic and a virtual clock, which prints what its sends do.
class TracedProducer {
 public:
  /// How a broker reacts to one attempt.
  struct Reaction {
    AttemptOutcome outcome;
    std::chrono::milliseconds latency;
  };

  explicit TracedProducer(std::ostream& out) : out_(out) {}

  /// Sends one message. `reactions` has an element for each attempt.
  void send(std::chrono::milliseconds start, const std::vector<Reaction>& reactions) {
    now_ = Time(start);
    out_ << "A send at " << start.count() << " ms\n";
    if (!validate("Orders", "hello")) return;
    find_route();
    Send send(strategy_, topic_);
    std::int32_t counter = topic_.send_which_queue();
    Step step = send.start(now_);
    while (!step.end) {
      print_selection(step, counter);
      counter = topic_.send_which_queue();
      const auto [outcome, latency] = reactions.at(static_cast<std::size_t>(step.attempt - 1));
      now_ += latency;
      step = send.report(step.attempt, outcome, /*code=*/0, now_);
      out_ << "  4. send      " << (step.stored() ? "stored" : "failed") << " after "
           << latency.count() << " ms";
      if (!step.stored())
        out_ << ", which isolates like a latency of " << core::classic::kErrorLatency << " ms";
      out_ << "\n";
      print_fault_table();
    }
  }

 private:
  bool validate(std::string_view topic, std::string_view body) {
    const std::optional<MessageError> error = validate_message(topic, std::ssize(body));
    out_ << "  1. validate  " << (error ? error->problem : "the topic and the body are valid")
         << "\n";
    return !error;
  }

  void find_route() {
    out_ << "  2. route     " << (topic_.ok() ? "cached:" : "from the name server:");
    if (!topic_.ok()) {
      topic_.set_route(route_);
      topic_.set_send_which_queue(-1);  // start at the first queue instead of a random one
    }
    for (const MessageQueue& queue : topic_.message_queue_list()) out_ << " " << queue;
    out_ << "\n";
  }

  /// Infers the reason from the counter, which the search advances once [SE-7] and the fallback
  /// further [SE-12].
  void print_selection(const Step& step, std::int32_t counter_before) {
    const std::vector<MessageQueue> list = topic_.message_queue_list();
    const MessageQueue& next = list[static_cast<std::size_t>(counter_before + 1) % list.size()];
    out_ << "  3. select    " << *step.queue << ", ";
    if (topic_.send_which_queue() != counter_before + 1)
      out_ << "from pickOneAtLeast: "
           << (step.attempt > 1 ? "by a bug, a retry first looks only at the failed broker"
                                : "every broker is isolated")
           << "\n";
    else if (next == *step.queue)
      out_ << "the next queue in round-robin order\n";
    else
      out_ << "because the next queue, " << next << ", is on an isolated broker\n";
  }

  void print_fault_table() {
    const LatencyFaultTolerance<Classic>& table = strategy_.latency_fault_tolerance();
    std::vector<std::string> rows;
    for (const auto& [broker, queues] : route_) {
      const std::optional<FaultItem> item = table.fault_item(broker);
      if (!item) continue;
      const std::string end = std::to_string(item->start_timestamp.time_since_epoch() / 1ms);
      rows.push_back(
          broker + ": latency " + std::to_string(item->current_latency.count()) + " ms, " +
          (table.is_available(broker, now_) ? "available" : "isolated until " + end + " ms"));
    }
    out_ << "  fault table  " << support::join(rows, "\n               ") << "\n";
  }

  std::ostream& out_;
  const Route route_{{"a", 2}, {"b", 2}};
  MQFaultStrategy<Classic> strategy_{{.send_latency_fault_enable = true}};
  TopicPublishInfo<Classic> topic_{strategy_, {}};
  Time now_;
};

}  // namespace

void trace_classic_sends(std::ostream& out) {
  out << "The rule classic, with sendLatencyFaultEnable on (Java's default: off).\n";
  TracedProducer producer(out);
  producer.send(0ms, {{AttemptOutcome::response, 600ms}});
  producer.send(1s, {{AttemptOutcome::response, 20ms}});
  producer.send(31s, {{AttemptOutcome::timed_out, 3s}, {AttemptOutcome::response, 20ms}});
}

}  // namespace sidestep::tour
