// The index: each kind of counter at its critical values, for lists of 1 to 8 queues.
#include "build.h"

namespace sidestep::vectors {

namespace {

std::vector<RouteBroker> brokers_for(std::int32_t n) {
  return n % 2 == 0 ? std::vector<RouteBroker>{{"a", n / 2}, {"b", n / 2}}
                    : std::vector<RouteBroker>{{"a", n}};
}

/// Selections from a preset counter. The state after each selection shows the stored value.
Draft walk(const std::string& id, const std::string& why, std::int32_t n, std::int32_t from,
           bool on) {
  std::vector<Event> events = {route(brokers_for(n)), cursor(from)};
  for (int i = 0; i < 4; ++i) {
    events.push_back(select());
    events.push_back(state());
  }
  Draft d =
      draft(id, "index", why,
            {"IX-1", "IX-2", "IX-3", "IX-4", "IX-5", "IX-6", "IX-7", "ST-13", "SE-3"}, events);
  return on ? d : switched_off(d);
}

}  // namespace

std::vector<Draft> index_cases() {
  std::vector<Draft> all;
  const std::pair<std::int32_t, const char*> starts[] = {
      {0, "at a small value"},
      {kMax - 2, "two steps before its largest value"},
      {kMax - 1, "one step before its largest value"},
      {kMax, "at its largest value"},
      {kMin, "at its smallest value"},
      {kMin + 1, "one step above its smallest value"},
      {-2, "at -2"},
      {-1, "at -1"}};
  for (std::int32_t n = 1; n <= 8; ++n) {
    for (const auto& [from, what] : starts) {
      const std::string id = "n=" + std::to_string(n) + " from " + std::to_string(from);
      all.push_back(walk(id,
                         std::string("four selections give the queues and the counter values of "
                                     "the rule, starting with a counter ") +
                             what,
                         n, from, false));
      if (n == 3 || n == 4)
        all.push_back(walk(id,
                           std::string("four selections with the latency switch on give the queues "
                                       "and the counter values of the rule, "
                                       "starting with a counter ") +
                               what,
                           n, from, true));
    }
  }
  for (std::int32_t drawn : {0, 7, -7, kMax, kMin, kMin + 1}) {
    all.push_back(draft(
        "first use at " + std::to_string(drawn), "index",
        "a new counter starts from the random number, and the second selection goes on from there",
        {"IX-2", "IX-3", "IX-4", "IX-5", "IX-6", "ST-13"},
        {route({{"a", 2}, {"b", 3}}), entropy({drawn, 3}), select(), state(), select(), state()}));
    all.push_back(
        draft("reset at " + std::to_string(drawn), "index",
              "from 5.1.4 a retry resets the counter to a value made from the random number; other "
              "rules take no random number",
              {"IX-8", "SE-7", "SE-20", "ST-14"},
              {route({{"a", 2}, {"b", 3}}), cursor(1), entropy({drawn}), retry("a"), state()}));
  }
  all.push_back(
      draft("no random number left", "index",
            "if no random number is left, a new counter starts as if the random number were 0",
            {"IX-2", "IX-3", "IX-4", "IX-5", "IX-6", "ST-13"},
            {route({{"a", 2}, {"b", 3}}), select(), state()}));
  all.push_back(draft(
      "slots", "index",
      "each caller slot has its own counter for each topic; strict has one cursor for each topic",
      {"ST-13", "RT-1"},
      {route({{"a", 4}}), route({{"a", 4}}, "U"), cursor(0), cursor(1, "T", 1), cursor(2, "U"),
       select(), state(), select("U"), state()}));
  return all;
}

}  // namespace sidestep::vectors
