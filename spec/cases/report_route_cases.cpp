// Public reports about routes, the queue list and validation.
#include "report_cases.h"

namespace sidestep::vectors {

namespace {

using core::FaultKind;
using core::Outcome;

core::RouteData with_order_conf(const char* conf) {
  core::RouteData data = route_of({{"a", 2}, {"b", 1}});
  data.order_topic_conf = conf;
  return data;
}

Event failed_refresh(core::RouteQueryFailure failure) {
  core::SetRoute e;
  e.topic = "T";
  e.failure = failure;
  return e;
}

/// A template's route: 32 read and 8 write queues on a.
Event from_template(std::int32_t default_queue_nums) {
  core::SetRoute e;
  e.topic = "T";
  e.route = route_of({{"a", 8}});
  (*e.route->queue_datas)[0].read_queue_nums = 32;
  e.default_queue_nums = default_queue_nums;
  return e;
}

Outcome refusal(FaultKind kind, std::int32_t code) { return core::Fault{kind, "", code}; }
Event check(std::optional<std::string> topic, std::optional<std::int64_t> body) {
  return core::Validate{true, std::move(topic), body};
}

}  // namespace

void add_route_reports(std::vector<Draft>& all) {
  const Outcome as_it_came = core::Published{{{"b2", 0}, {"b2", 1}, {"b1", 0}}, false, true};
  all.push_back(
      report("C18", "apache/rocketmq#1999", "route",
             "the queue list does not depend on the order in which a name server sends the brokers",
             {"QL-9", "RT-6"},
             {{route({{"b2", 2}, {"b1", 1}}), published({{"b1", 1}, {"b2", 2}})},
              {route({{"b1", 1}, {"b2", 2}}), published({{"b1", 1}, {"b2", 2}}, false, false)}}));
  const Outcome unread = published({{"a", 2}, {"b", 1}}, false, false);
  all.push_back(
      report("C76", "apache/rocketmq-client-go#1187", "route",
             "a new order configuration is a change and sets the order flag, even if the "
             "queues are the same",
             {"QL-1", "RT-6"},
             {{route({{"a", 2}, {"b", 1}}), published({{"a", 2}, {"b", 1}})},
              {route(with_order_conf("a:2;b:1")), published({{"a", 2}, {"b", 1}}, true)}}));
  const Outcome kept = q("a", 0);
  all.push_back(
      report("C78 refresh", "apache/rocketmq-client-cpp#222", "route",
             "a failed route query leaves the queue list as it was, also if the answer had no body "
             "or the topic is unknown",
             {"RT-9"},
             {{route({{"a", 2}}), published({{"a", 2}})},
              cursor(0),
              failed_refresh(core::RouteQueryFailure::bad_answer),
              failed_refresh(core::RouteQueryFailure::unknown_topic),
              {select(), kept},
              {route({{"a", 2}}), published({{"a", 2}}, false, false)}}));
  const Outcome slaves_too = published({{"a", 4}, {"b", 2}});
  all.push_back(
      report("C83", "apache/rocketmq#3003", "route",
             "a broker without a master gives no queue, and without any master the list is empty",
             {"QL-11", "ST-14", "SE-4"},
             {{route({{"a", 4, 6, false}, {"b", 2}}), published({{"b", 2}})},
              {route({{"a", 4, 6, false}}), published({})},
              {select(), kNone}}));
  const Outcome unchanged = published({{"a", 2}, {"b", 2}}, false, false);
  all.push_back(report("C85", "apache/rocketmq#1377", "route",
                       "a broker that becomes read-only leaves the list with the next refresh, and "
                       "a send that it refused avoids it before that",
                       {"QL-10", "RT-6", "ST-14"},
                       {{route({{"a", 2}, {"b", 2}}), published({{"a", 2}, {"b", 2}})},
                        cursor(0),
                        {select_refused({"a"}), q("b", 0)},
                        {route({{"a", 2, 4}, {"b", 2}}), published({{"b", 2}})},
                        cursor(0),
                        {select(), q("b", 0)}}));
  const std::vector<Outcome> larger = {published({{"a", 8}}), published({{"a", 32}})};
  all.push_back(report(
      "C87", "apache/rocketmq#2423", "route",
      "an unknown topic gets the smaller of the default and the template's read queue number, "
      "whatever the write queue number",
      {"RT-5"},
      {{from_template(4), published({{"a", 4}})}, {from_template(16), published({{"a", 16}})}}));
}

void add_validation_reports(std::vector<Draft>& all) {
  const Outcome accepted = core::Done{};
  all.push_back(
      report("C95", "apache/rocketmq#1110", "validation",
             "a topic of 127 characters is accepted, and one of 128 is refused", {"VA-4"},
             {{check(std::string(127, 't'), 1), accepted},
              {check(std::string(128, 't'), 1), refusal(FaultKind::topic_too_long, -1)}}));
  all.push_back(
      report("C99", "apache/rocketmq-clients#858", "validation",
             "a null or an empty body is refused, and a body of one byte is accepted", {"VA-11"},
             {{check("T", std::nullopt), refusal(FaultKind::body_null, core::kMessageIllegal)},
              {check("T", 0), refusal(FaultKind::body_empty, core::kMessageIllegal)},
              {check("T", 1), accepted}}));
  all.push_back(
      report("C100", "apache/rocketmq#1976", "validation",
             "the client itself refuses a message to a system topic",
             {"VA-1", "VA-7", "VA-8", "VA-9", "VA-14"},
             {{check("SCHEDULE_TOPIC_XXXX", 1), refusal(FaultKind::topic_forbidden, -1)},
              {check("RMQ_SYS_TRANS_HALF_TOPIC", 1), refusal(FaultKind::topic_forbidden, -1)},
              {check("TBW102", 1), refusal(FaultKind::topic_conflict, -1)},
              {check("RMQ_SYS_TRACE_TOPIC", 1), refusal(FaultKind::topic_forbidden, -1)}}));
  all.push_back(report(
      "C101", "apache/rocketmq#1843", "validation",
      "a retry topic is a valid topic for the client, and the broker decides about the message",
      {"VA-5"}, {{check("%RETRY%group", 1), accepted}}));
}

}  // namespace sidestep::vectors
