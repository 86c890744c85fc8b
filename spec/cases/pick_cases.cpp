// Java's pickOneAtLeast, and the rounds of the detector.
#include "build.h"

namespace sidestep::vectors {

namespace {

/// A table of n items with latencies 10, 20, … (none isolated), then n + 2 picks.
Draft rotation(std::int32_t n, std::int32_t from) {
  std::vector<Event> events = {clock(1000)};
  const std::vector<std::string> names = {"a", "b", "c", "d", "e"};
  for (std::int32_t i = 0; i < n; ++i)
    events.push_back(answered(names[static_cast<std::size_t>(i)], 990 - 10 * i));
  if (from != 0) events.push_back(pick_cursor(from));
  for (std::int32_t i = 0; i < n + 2; ++i) events.push_back(pick());
  events.push_back(state());
  return draft(std::to_string(n) + " items from " + std::to_string(from), "pick",
               "up to 5.1.3 pick takes turns among the better half of the items; of two or three "
               "items it always takes the best",
               {"FT-20", "FT-21", "FT-23", "FT-24", "FT-25"}, events);
}

}  // namespace

std::vector<Draft> pick_cases() {
  std::vector<Draft> all;
  for (std::int32_t n = 0; n <= 5; ++n) all.push_back(rotation(n, 0));
  for (std::int32_t from : {kMax - 1, kMax, kMin, -2})
    all.push_back(rotation(4, from)), all.push_back(rotation(5, from));
  // Half of six items is three, which is no power of two. So a negative counter gives a negative
  // rank.
  for (std::int32_t from : {kMax - 2, kMax - 1, kMax, kMin}) {
    std::vector<Event> events = {clock(1000)};
    for (const char* name : {"a", "b", "c", "d", "e", "f"})
      events.push_back(answered(name, 990 - 10 * (name[0] - 'a')));
    append(events, {pick_cursor(from), pick(), pick(), pick(), state()});
    all.push_back(draft("6 items from " + std::to_string(from), "pick",
                        "from 4.8.0 to 4.9.3 the counter may become negative after its largest "
                        "value, and pick then ends with an index fault",
                        {"FT-23", "FT-24", "FT-25"}, events));
  }
  all.push_back(
      draft("first use", "pick",
            "the counter of pick takes its random number only once there are two items or more",
            {"FT-23", "FT-25"},
            {clock(1000), entropy({1, -5}), answered("a", 990), pick(), state(), answered("b", 980),
             answered("c", 970), answered("d", 960), pick(), state()}));
  all.push_back(
      draft("available first", "pick",
            "up to 5.1.3 an available item with a high latency comes before an isolated one with a "
            "low latency",
            {"FT-21", "FT-25"},
            {clock(100000), failed("a", 99990), answered("b", 99500), pick(), pick(), state()}));
  all.push_back(draft(
      "latency before end", "pick",
      "up to 5.1.3 the item with the lower latency comes first, even if its isolation ends later",
      {"FT-21", "FT-22", "FT-25"},
      {clock(100000), failed("x", 99900), answered("y", 98000), pick(), state()}));
  all.push_back(draft(
      "earlier end", "pick",
      "up to 5.1.3, of two items with equal latencies the one whose isolation ends earlier comes "
      "first",
      {"FT-21", "FT-25"},
      {clock(100000), failed("x", 99400), clock(100000), answered("y", 99400), pick(), state()}));
  all.push_back(draft(
      "full ties", "pick",
      "up to 5.1.3 equal items keep the order of the hash table, which follows from their names",
      {"FT-22", "FT-25"},
      {clock(1000), answered("a10", 990), answered("B", 990), answered("a2", 990),
       answered("b", 990), cursor(0), pick_cursor(-1), pick(), pick(), pick(), state()}));
  all.push_back(
      draft("one bucket", "pick",
            "up to 5.1.3 equal items in one hash bucket keep the order in which they came",
            {"FT-22", "FT-25"},
            {clock(1000), answered("BB", 990), answered("Aa", 990), pick(), remove("BB"),
             answered("BB", 990), pick(), state()}));
  all.push_back(draft(
      "shuffled ties", "pick", "a rule that shuffles takes equal items in the order of the shuffle",
      {"FT-22", "FT-25"},
      {clock(1000), answered("a", 990), answered("b", 990), answered("c", 990), shuffle({"c", "b"}),
       pick(), pick_cursor(0), pick(), shuffle({}), pick(), state()}));
  all.push_back(draft("reachable", "pick",
                      "from 5.1.4 pick returns the first reachable item, or none",
                      {"FT-21", "FT-25"},
                      {clock(1000), failed("a", 990, false), failed("b", 990, true), pick(),
                       failed("b", 990, false), pick(), state()}));
  std::vector<Event> many = {clock(1000)};
  for (int i = 0; i < 24; ++i) many.push_back(answered("broker-" + std::to_string(i), 990));
  append(many, {pick_cursor(-1), pick(), pick(), pick(), pick(), state()});
  all.push_back(
      draft("24 items", "pick",
            "with 24 items the hash table has grown, which changes the order of equal items",
            {"FT-22", "FT-25"}, many));
  return all;
}

std::vector<Draft> detector_cases() {
  std::vector<Draft> all;
  const std::vector<Event> two_down = {clock(1000), failed("a", 900), failed("b", 900, true),
                                       answered("c", 990)};
  auto with = [&](std::vector<Event> more) {
    std::vector<Event> events = two_down;
    append(events, more);
    return events;
  };
  all.push_back(draft("switched off", "detector",
                      "a round of Java's detector does nothing while the detector is switched off",
                      {"DT-1"}, with({detect({"a", "b", "c"}, {"a"}), state()})));
  all.push_back(with_detector(draft(
      "finds one alive", "detector",
      "a broker that answers becomes reachable, and a broker that does not answer stays as it was",
      {"DT-1", "DT-2", "DT-4"}, with({detect({"a", "b", "c"}, {"a", "b"}), state()}))));
  all.push_back(with_detector(
      draft("never says unreachable", "detector",
            "a reachable broker stays reachable even if it does not answer the detector",
            {"DT-1", "DT-4"}, with({detect({"a", "b", "c"}, {}), state()}))));
  all.push_back(with_detector(draft("no address", "detector",
                                    "a broker without an address loses its fault item  in Java",
                                    {"DT-1", "DT-3"}, with({detect({"b"}, {}), state()}))));
  for (Millis later : {1999, 2000, 2999, 3000}) {
    all.push_back(with_detector(draft("next check after " + std::to_string(later), "detector",
                                      "a round leaves a broker alone until its next check is due",
                                      {"DT-1", "DT-2", "DT-4"},
                                      with({detect({"a", "b", "c"}, {}), clock(1000 + later),
                                            detect({"a", "b", "c"}, {"a"}), state()}))));
  }
  all.push_back(with_detector(draft(
      "clock set back, next check", "detector",
      "after the clock was set back, no check is due before its old time", {"DT-1", "DT-2", "DT-4"},
      {clock(1000), failed("a", 900), failed("b", 900, true), detect({"a", "b"}), clock(500),
       detect({"a", "b"}, {"a", "b"}), state(), clock(3000), detect({"a", "b"}, {"a", "b"}),
       state()})));
  all = only_for_java(all);
  all.push_back(
      with_detector(draft("strict has no detector", "detector",
                          "in strict a round does nothing, whatever the setting `detector` says",
                          {"DT-1"}, with({detect({"a"}, {"a"}), state()}), For::strict)));
  return all;
}

}  // namespace sidestep::vectors
