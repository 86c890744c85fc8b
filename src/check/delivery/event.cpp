#include "check/delivery/event.h"

#include <algorithm>
#include <map>

#include "check/delivery/event_form.h"
#include "check/json/form_events.h"

namespace sidestep::check::delivery {
namespace {

constexpr const char* kTopic = "T";
constexpr std::int32_t kReadWrite = 6, kReadOnly = 4;

/// Every broker has its own port on this machine. The ports beside it stay free, because some clients use port - 2.
std::string address_of(const std::string& broker) { return "127.0.0.1:" + std::to_string(10911 + 10 * (broker.front() - 'a')); }

/// The document of a name server from which a client makes this list.
core::RouteData document(const NewList& list) {
  std::map<std::string, std::int32_t> counts;
  for (const core::QueueName& queue : list.queues) ++counts[queue.broker];
  core::RouteData route;
  route.queue_datas.emplace();
  route.broker_datas.emplace();
  const auto add = [&](const std::string& broker, std::int32_t queues, std::int32_t perm) {
    route.queue_datas->push_back({.broker_name = broker, .read_queue_nums = queues, .write_queue_nums = queues, .perm = perm});
    route.broker_datas->push_back({.broker_name = broker, .broker_addrs = {{{0, address_of(broker)}}}});
  };
  for (const auto& [broker, queues] : counts) add(broker, queues, kReadWrite);
  for (const std::string& broker : list.read_only) add(broker, 1, kReadOnly);
  if (list.backwards) {
    std::ranges::reverse(*route.queue_datas);
    std::ranges::reverse(*route.broker_datas);
  }
  return route;
}

json::object written(const auto& event) {
  json::object out;
  write_members(event, out);
  return out;
}

/// Writes events and keeps the state that a send repeats.
class Writer {
 public:
  json::object operator()(const NewList& list) {
    queues_ = Form<Queues>::write(list.queues);
    return {{"topic", kTopic}, {"queues", queues_}, {"route", Form<core::RouteData>::write(document(list))}};
  }
  json::object operator()(const Down& down) {
    for (const std::string& broker : down.brokers) down_[broker] = word(down.how);
    return written(down);
  }
  json::object operator()(const Up& up) {
    for (const std::string& broker : up.brokers) down_.erase(broker);
    return written(up);
  }
  json::object operator()(const Later& later) const { return written(later); }
  json::object operator()(const SendOne& send) const {
    json::object event = written(send);
    event["topic"] = kTopic;
    event["queues"] = queues_;
    event["down"] = down_;
    return event;
  }

 private:
  json::value queues_ = json::array();
  json::object down_;
};

bool wants(const Wanted& wanted, const Event& event) { return wanted.empty() || wanted.contains(word(event)); }

SendAnswer answer_from_json(const json::value& value, const std::string& path) {
  Fields fields(value, path);
  SendAnswer answer;
  answer.attempts = Form<Queues>::read(fields.require("attempts"), fields.path_of("attempts"));
  if (const json::value* error = fields.find("error"))
    answer.error = Form<std::optional<std::string>>::read(*error, fields.path_of("error"));
  fields.done();
  return answer;
}

}  // namespace

Queues list_of(std::int32_t n, const std::string& brokers) {
  Queues queues;
  for (const char broker : brokers)
    for (std::int32_t id = 0; id < n; ++id) queues.push_back({std::string(1, broker), id});
  return queues;
}

std::string_view word(Outage how) { return check::word<Outage>(how); }

std::string_view word(const Event& event) {
  struct Words {
    std::string_view operator()(const NewList&) const { return "route"; }
    std::string_view operator()(const Down&) const { return "down"; }
    std::string_view operator()(const Up&) const { return "up"; }
    std::string_view operator()(const Later&) const { return "clock"; }
    std::string_view operator()(const SendOne&) const { return "send"; }
  };
  return std::visit(Words{}, event);
}

json::array for_adapter(const std::vector<Event>& events, const Wanted& wanted) {
  Writer writer;
  json::array all;
  for (const Event& event : events) {
    json::object members = std::visit(writer, event);
    if (!wants(wanted, event)) continue;
    members["do"] = word(event);
    all.push_back(std::move(members));
  }
  return all;
}

std::vector<SendAnswer> answers_from_json(const std::vector<Event>& events, const Wanted& wanted, const json::array& outcomes) {
  std::vector<SendAnswer> answers;
  std::size_t i = 0;
  for (const Event& event : events) {
    if (!wants(wanted, event)) continue;
    const std::string path = "outcomes[" + std::to_string(i) + "]";
    if (std::holds_alternative<SendOne>(event))
      answers.push_back(answer_from_json(outcomes[i], path));
    else
      Fields(outcomes[i], path).done();
    ++i;
  }
  return answers;
}

}  // namespace sidestep::check::delivery
