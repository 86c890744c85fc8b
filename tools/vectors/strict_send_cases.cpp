// Sends in `strict` during everyday events of a cluster. The outcomes are derived by hand from the specification.
#include "report_cases.h"
#include "send_cases.h"

namespace sidestep::vectors {

namespace {

using core::Ending;
using core::LookupFailure;
using core::Mode;
using core::What;

const core::Outcome kAsks = core::Lookup{"T", false};

/// Adds a case: the clock is at 10000, the topic has queues on `brokers`, and the cursor is 0. Then comes the story `more`.
void add(std::vector<Draft>& all, const std::string& id, const std::string& why, std::vector<std::string> ids,
         const std::vector<std::pair<std::string, std::int32_t>>& brokers, const ExpectedSteps& more) {
  std::vector<RouteBroker> named;
  for (const auto& [name, queues] : brokers) named.push_back({name, queues});
  ExpectedSteps story = {{clock(10000), kDone}, {route(named), published(brokers)}, {cursor(0), kDone}};
  extend(story, more);
  Draft d = draft("strict " + id, "send_loop", why, std::move(ids), {}, For::strict);
  for (const auto& [event, outcome] : story) {
    d.c.events.push_back(event);
    d.by_hand.push_back(outcome);
  }
  all.push_back(std::move(d));
}

/// A pause that begins at `now`, with timer events just before its end and at its end. `next`: the outcome at its end.
ExpectedSteps pause(Millis now, Millis length, const core::Outcome& next) {
  return {{clock(now + length - 1), kDone}, {timer(), kWaiting}, {clock(now + length), kDone}, {timer(), next}};
}

void fresh_routes(std::vector<Draft>& all) {
  for (const std::int32_t code : {core::kSystemBusy, core::kServiceNotAvailable}) {
    ExpectedSteps story = {{begun(), attempt("a", 0, 1000, 1)}, {seen(What::broker_error, code), kAsks}, {found({{"a", 2}}), kWaiting}};
    extend(story, pause(10000, 100, attempt("a", 1, 1000, 2)));
    extend(story, {{seen(What::answer), ended(Ending::answered, 0, {"a", "a"})}});
    add(all, "demoted master answers " + std::to_string(code), "if the only broker can't serve, the send waits for a fresh route",
        {"ST-31", "ST-32"}, {{"a", 2}}, story);
  }
  ExpectedSteps shrunk = {{cursor(7), kDone},
                          {begun(), attempt("a", 7, 1000, 1)},
                          {seen(What::broker_error, core::kInvalidParameter), kAsks},
                          {found({{"a", 2}}), kWaiting}};
  extend(shrunk, pause(10000, 100, attempt("a", 0, 1000, 2)));
  add(all, "queue is gone", "a broker that no longer has the queue gets the message for another queue", {"ST-28", "ST-31"}, {{"a", 8}},
      shrunk);
  add(all, "queue is gone, another broker", "another broker gets the message at once", {"ST-28", "ST-30"}, {{"a", 8}, {"b", 8}},
      {{begun(), attempt("a", 0, 1000, 1)}, {seen(What::broker_error, core::kInvalidParameter), refreshing(attempt("b", 0, 1000, 2))}});
  add(all, "fresh route after all refused", "with a fresh route, every broker may take the message again", {"ST-29", "ST-31"},
      {{"a", 1}, {"b", 1}},
      {{begun(), attempt("a", 0, 1000, 1)},
       {seen(What::broker_error, core::kNoPermission), refreshing(attempt("b", 0, 1000, 2))},
       {seen(What::broker_error, core::kTopicNotExist), kAsks},
       {found({{"a", 1}, {"b", 1}}), attempt("a", 0, 3000, 3)}});
  const ExpectedSteps stale = {{begun(), attempt("a", 0, 1000, 1)},
                               {seen(What::broker_error, core::kInvalidParameter), refreshing(attempt("b", 0, 1000, 2))}};
  ExpectedSteps last = stale;
  extend(last,
         {{seen(What::broker_error, core::kInvalidParameter), kAsks}, {found({{"a", 2}, {"b", 2}, {"c", 2}}), attempt("c", 1, 3000, 3)}});
  add(all, "fresh route for the last attempt", "if the route is out of date, the last attempt waits for a fresh one", {"ST-21", "ST-31"},
      {{"a", 8}, {"b", 8}, {"c", 8}}, last);
  ExpectedSteps busy = stale;
  extend(busy, {{seen(What::broker_error, core::kSystemBusy), attempt("c", 0, 3000, 3)}});
  add(all, "busy before the last attempt", "after \"system busy\" the last attempt doesn't wait for a fresh route", {"ST-30", "ST-31"},
      {{"a", 8}, {"b", 8}, {"c", 8}}, busy);
  add(all, "no fresh route", "if the look-up fails, the send goes on with the old list", {"ST-34", "ST-31"}, {{"a", 1}},
      {{begun(), attempt("a", 0, 1000, 1)},
       {seen(What::broker_error, core::kNoPermission), kAsks},
       {lookup_fails(LookupFailure::timed_out), ended(Ending::broker_error, core::kNoPermission, {"a"})}});
  add(all, "cancelled during a look-up", "the user can cancel a send that waits for a fresh route", {"ST-34", "ST-31"}, {{"a", 1}},
      {{begun(), attempt("a", 0, 1000, 1)},
       {seen(What::broker_error, core::kServiceNotAvailable), kAsks},
       {seen(What::cancelled), ended(Ending::cancelled, 0, {"a"})}});
  add(all, "no answer to a look-up", "a send waits for a fresh route no longer than the cap, and then goes on with the old list",
      {"ST-31", "ST-32"}, {{"a", 1}},
      {{begun(), attempt("a", 0, 1000, 1)},
       {seen(What::broker_error, core::kServiceNotAvailable), kAsks},
       {clock(10999), kDone},
       {timer(), kWaiting},
       {clock(11000), kDone},
       {timer(), kWaiting},
       {clock(11100), kDone},
       {timer(), attempt("a", 0, 1000, 2)}});
  add(all, "no time for a fresh route", "a send that waits for a fresh route until its time is over ends with its last error",
      {"ST-18", "ST-31"}, {{"a", 1}},
      {{begun(), attempt("a", 0, 1000, 1)},
       {clock(12500), kDone},
       {seen(What::broker_error, core::kServiceNotAvailable), kAsks},
       {clock(12999), kDone},
       {timer(), kWaiting},
       {clock(13000), kDone},
       {timer(), ended(Ending::broker_error, core::kServiceNotAvailable, {"a"})}});
}

void first_routes(std::vector<Draft>& all) {
  all.push_back(draft("strict no answer about the template topic", "send_loop",
                      "a send waits for the template topic's route until its time is over", {"ST-17", "ST-18"},
                      {clock(10000), begun(), lookup_fails(LookupFailure::unknown_topic), clock(12990), timer(), clock(12991), timer()},
                      For::strict));
}

void pauses(std::vector<Draft>& all) {
  ExpectedSteps alone = {{begun(), attempt("a", 0, 1000, 1)}, {seen(What::connect_refused), kWaiting}};
  extend(alone, pause(10000, 100, refreshing(attempt("a", 0, 1000, 2))));
  extend(alone, {{seen(What::connect_refused), kWaiting}});
  extend(alone, pause(10100, 200, refreshing(attempt("a", 0, 1000, 3))));
  extend(alone, {{seen(What::connect_refused), kWaiting}});
  extend(alone, pause(10300, 400, refreshing(attempt("a", 0, 1000, 4))));
  extend(alone, {{seen(What::answer), ended(Ending::answered, 0, {"a", "a", "a", "a"})}});
  add(all, "only broker refuses connects", "refused connects use up no retries, and each pause takes twice as long", {"ST-19", "ST-32"},
      {{"a", 1}}, alone);
  core::Begin patient = message();
  patient.timeout = 180000;
  ExpectedSteps long_outage = {{patient, attempt("a", 0, 60000, 1)}};
  Millis now = 10000;
  std::int32_t number = 1;
  std::vector<Millis> lengths = {100, 200, 400, 800};
  lengths.resize(64, 1000);
  for (const Millis length : lengths) {
    extend(long_outage, {{seen(What::connect_refused), kWaiting}});
    extend(long_outage, pause(now, length, refreshing(attempt("a", 0, 60000, ++number))));
    now += length;
  }
  add(all, "long outage", "a pause takes at most 1 s, also after a minute: a length that doubled each time would overflow", {"ST-32"},
      {{"a", 1}}, long_outage);
  ExpectedSteps both = {{begun(), attempt("a", 0, 1000, 1)},
                        {seen(What::connect_refused), refreshing(attempt("b", 0, 1000, 2))},
                        {seen(What::connect_refused), kWaiting}};
  extend(both, pause(10000, 100, refreshing(attempt("a", 0, 1000, 3))));
  extend(both, {{seen(What::connect_refused), refreshing(attempt("b", 0, 1000, 4))}, {seen(What::connect_refused), kWaiting}});
  add(all, "both brokers refuse connects", "after a pause the send tries every broker again", {"ST-19", "ST-32", "ST-14"},
      {{"a", 1}, {"b", 1}}, both);
  add(all, "end of the last pause", "a pause takes at most half of the remaining time", {"ST-18", "ST-32"}, {{"a", 1}},
      {{begun(), attempt("a", 0, 1000, 1)},
       {clock(12960), kDone},
       {seen(What::connect_refused), kWaiting},
       {clock(12979), kDone},
       {timer(), kWaiting},
       {clock(12980), kDone},
       {timer(), refreshing(attempt("a", 0, 20, 2))},
       {seen(What::connect_refused), kWaiting},
       {clock(12991), kDone},
       {timer(), refreshing(ended(Ending::client_error, core::kClientConnectFailed, {"a", "a"}))}});
  add(all, "interrupted during a pause", "the user can interrupt a send that pauses", {"ST-34", "ST-32"}, {{"a", 1}},
      {{begun(), attempt("a", 0, 1000, 1)},
       {seen(What::connect_refused), kWaiting},
       {seen(What::interrupted), refreshing(ended(Ending::interrupted, 0, {"a"}))}});
  add(all, "third attempt", "with two busy brokers, the third attempt goes to the one that was not tried last", {"ST-14", "ST-32"},
      {{"a", 4}, {"b", 4}},
      {{begun(), attempt("a", 0, 1000, 1)},
       {seen(What::broker_error, core::kSystemBusy), attempt("b", 0, 1000, 2)},
       {seen(What::broker_error, core::kSystemBusy), attempt("a", 0, 3000, 3)}});
}

void unreached(std::vector<Draft>& all) {
  for (const Mode mode : {Mode::sync, Mode::oneway}) {
    const Millis limit = mode == Mode::sync ? 1000 : 3000;
    add(all, "three brokers without an address, " + word(mode), "brokers without an address use up no attempts", {"ST-19", "ST-29"},
        {{"a", 1}, {"b", 1}, {"c", 1}, {"z", 1}},
        {{message(mode), attempt("a", 0, limit, 1)},
         {seen(What::no_address), refreshing(attempt("b", 0, limit, 2))},
         {seen(What::no_address), refreshing(attempt("c", 0, limit, 3))},
         {seen(What::no_address), refreshing(attempt("z", 0, limit, 4))}});
  }
}

void queues_by_name(std::vector<Draft>& all) {
  add(all, "go away, named queue", "the message goes to the same queue over a new connection", {"ST-33", "ST-24"}, {{"a", 1}, {"b", 1}},
      {{to_queue(Mode::sync, "a", 0), attempt("a", 0, 3000, 1)},
       {seen(What::handed_off), kWaiting},
       {clock(10100), kDone},
       {seen(What::broker_error, core::kGoAway), attempt("a", 0, 2900, 2)},
       {seen(What::answer), ended(Ending::answered, 0, {"a", "a"})}});
  add(all, "go away twice", "a broker that asks for a new connection twice is left for another one", {"ST-33"}, {{"a", 1}, {"b", 1}},
      {{begun(), attempt("a", 0, 1000, 1)},
       {seen(What::broker_error, core::kGoAway), attempt("a", 0, 1000, 2)},
       {seen(What::broker_error, core::kGoAway), attempt("b", 0, 1000, 3)}});
  add(all, "go away too late", "without 10 ms left in the attempt's limit, the send goes on elsewhere", {"ST-33"}, {{"a", 1}, {"b", 1}},
      {{begun(), attempt("a", 0, 1000, 1)}, {clock(10991), kDone}, {seen(What::broker_error, core::kGoAway), attempt("b", 0, 1000, 2)}});
  add(all, "retry at a named queue", "the retries of a send go to the queue that the user named", {"ST-19", "ST-20", "ST-24"},
      {{"a", 1}, {"b", 1}},
      {{to_queue(Mode::async, "b", 0), attempt("b", 0, 1000, 1)},
       {seen(What::handed_off), kWaiting},
       {seen(What::closed_reused), attempt("b", 0, 1000, 2)}});
  add(all, "named queue, not for this unit", "a broker that can't take the message for a named queue ends the send", {"ST-28", "ST-24"},
      {{"a", 1}, {"b", 1}},
      {{to_queue(Mode::sync, "a", 0), attempt("a", 0, 3000, 1)},
       {seen(What::broker_error, core::kNotInCurrentUnit), ended(Ending::broker_error, core::kNotInCurrentUnit, {"a"})}});
  add(all, "named queue, no permission", "a send to a named queue waits for a fresh route, too", {"ST-28", "ST-31", "ST-24"},
      {{"a", 1}, {"b", 1}},
      {{to_queue(Mode::sync, "a", 0), attempt("a", 0, 3000, 1)}, {seen(What::broker_error, core::kNoPermission), kAsks}});
}

core::RouteData static_topic() {
  core::RouteData data = route_of({{"a", 2}, {"b", 2}});
  data.topic_queue_mapping.emplace();
  (*data.topic_queue_mapping)["a"] = {"a", "__global__", 1, 4, std::map<std::int32_t, std::int32_t>{{0, 0}, {1, 1}}};
  (*data.topic_queue_mapping)["b"] = {"b", "__global__", 1, 4, std::map<std::int32_t, std::int32_t>{{2, 0}, {3, 1}}};
  return data;
}

void owned_queues(std::vector<Draft>& all) {
  const std::vector<std::string> ids = {"QL-16", "ST-25"};
  all.push_back(draft("strict static topic", "send_loop", "a static topic's queue belongs to its owner, who is blamed and counts as tried",
                      ids, {route(static_topic()), cursor(0), begun(), seen(What::connect_refused), state()}, For::strict));
  all.push_back(
      draft("strict static topic, named queue", "send_loop", "the owner of a named queue is blamed", ids,
            {route(static_topic()), cursor(0), to_queue(Mode::oneway, "__syslo__global__", 3), seen(What::connect_refused), state()},
            For::strict));
  all.push_back(draft("strict static topic, unknown queue", "send_loop",
                      "a queue that the list does not have belongs to the broker that the user named", ids,
                      {route(static_topic()), to_queue(Mode::oneway, "a", 0), seen(What::connect_refused), state()}, For::strict));
  all.push_back(draft("strict static topic, trial", "send_loop", "the owner of the queue gets the trial", {"QL-16", "FT-28"},
                      {clock(10000), observed("a", 8000, What::silent), clock(20000), route(static_topic()), cursor(0), begun(), state()},
                      For::strict));
  core::RouteData moved = static_topic();
  moved.topic_queue_mapping->at("b").curr_id_map->emplace(0, 2);
  moved.topic_queue_mapping->at("b").epoch = 2;
  all.push_back(draft("strict static topic, moved queue", "send_loop", "the entry with the largest epoch owns a queue", ids,
                      {route(static_topic()), route(moved), cursor(0), begun(), seen(What::connect_refused), state()}, For::strict));
}

}  // namespace

std::vector<Draft> strict_send_cases() {
  std::vector<Draft> all;
  fresh_routes(all);
  first_routes(all);
  pauses(all);
  unreached(all);
  queues_by_name(all);
  owned_queues(all);
  return all;
}

}  // namespace sidestep::vectors
