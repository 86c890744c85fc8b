// From route data to the queue list: cases for each requirement of spec/route.md, on both sides of
// each limit.
#include "build.h"

namespace sidestep::vectors {

namespace {

const std::vector<RouteBroker> kPlain = {{"b", 2}, {"a", 1}};

core::RouteData with_conf(std::optional<std::string> conf) {
  core::RouteData data = route_of({{"a", 2}, {"b", 2}});
  data.order_topic_conf = std::move(conf);
  return data;
}

core::QueueMapping mapping(const std::string& bname, std::optional<std::string> scope,
                           std::int64_t epoch, std::int32_t total,
                           std::map<std::int32_t, std::int32_t> ids) {
  return {bname, std::move(scope), epoch, total, std::move(ids)};
}

core::RouteData with_mapping(std::map<std::string, core::QueueMapping> mappings) {
  core::RouteData data = route_of(kPlain);
  data.topic_queue_mapping = std::move(mappings);
  return data;
}

void order_confs(std::vector<Draft>& all) {
  const std::pair<const char*, const char*> confs[] = {
      {"a:2;b:1", "the list has the brokers in the order of the configuration"},
      {"b:1;a:2", "the list keeps the order of the configuration and is not sorted"},
      {"a:1;b:1;a:2", "a broker that is named twice has two blocks, and its queue ids repeat"},
      {"z:1", "a broker without queue data is in the list: permission and master do not matter"},
      {"a:2;", "an empty entry at the end is dropped"},
      {";a:2", "an empty entry at the start is an index error (strict: bad_route)"},
      {"a:4;;b:2", "an empty entry in the middle is an index error (strict: bad_route)"},
      {";", "a configuration of separators alone gives an empty list"},
      {"a", "an entry without a colon is an index error (strict: bad_route)"},
      {"a:", "an entry without a number after the colon is an index error (strict: bad_route)"},
      {":", "an entry of a colon alone is an index error (strict: bad_route)"},
      {" ", "an entry of a blank alone is an index error (strict: bad_route)"},
      {":2", "Java allows an empty broker name; strict leaves the entry out"},
      {"a b:2;c:1", "Java allows a broker name with a blank; strict leaves the entry out"},
      {"a:x", "a letter in place of the number is a number error (strict: bad_route)"},
      {"a: 2", "a blank before the number is a number error (strict: bad_route)"},
      {"a:2 ", "a blank after the number is a number error (strict: bad_route)"},
      {"a:+2", "a plus sign before the number is allowed"},
      {"a:+-2", "a number with two signs is a number error (strict: bad_route)"},
      {"a:-", "a sign without digits is a number error (strict: bad_route)"},
      {"a:-1", "a negative number gives no queue"},
      {"a:0", "the number zero gives no queue"},
      {"a:2:9", "the third piece of an entry is ignored"},
      {"a:2147483648", "a number above the largest int32 is a number error (strict: bad_route)"},
      {"a:-2147483648", "the smallest int32 is a valid number and gives no queue"},
  };
  for (const auto& [conf, why] : confs) {
    all.push_back(route_case(std::string("order-conf ") + conf, why,
                             {"QL-1", "QL-2", "QL-3", "QL-4", "QL-15", "RT-7"}, with_conf(conf)));
  }
  all.push_back(
      route_case("order-conf too many",
                 "an order configuration of more than 65536 queues is refused as too_many_queues",
                 {"QL-14"}, with_conf("a:65537"), For::strict));
  all.push_back(
      route_case("order-conf empty",
                 "an empty order configuration is ignored, and the list comes from the queue data",
                 {"QL-1", "QL-9"}, with_conf("")));
  all.push_back(route_case("order-conf none",
                           "without an order configuration the list comes from the queue data",
                           {"QL-1", "QL-9"}, with_conf(std::nullopt)));
}

void queue_datas(std::vector<Draft>& all) {
  all.push_back(route_case("sorted by broker",
                           "queue data are sorted by broker name, so that each broker is one block",
                           {"QL-9", "QL-13"}, route_of(kPlain)));
  all.push_back(route_case("string order", "broker names are sorted by character: B, a, a10, a2, b",
                           {"QL-9"},
                           route_of({{"b", 1}, {"a2", 1}, {"B", 1}, {"a10", 1}, {"a", 1}})));
  all.push_back(route_case(
      "utf-16 order",
      "broker names are compared by UTF-16 units, so that a character above U+FFFF comes before "
      "U+FF41",
      {"QL-9"}, route_of({{"\xEF\xBD\x81", 1}, {"\xF0\x9F\x90\x99", 1}, {"\xC3\xA9", 1}})));
  for (std::int32_t perm : {0, 1, 2, 3, 4, 6, 7}) {
    all.push_back(route_case("perm " + std::to_string(perm),
                             "a broker has queues only if its permission has the write bit, 2",
                             {"QL-10"}, route_of({{"a", 2, perm}, {"b", 1}})));
  }
  for (std::int32_t n : {-1, 0, 1, 5}) {
    all.push_back(route_case("write queues " + std::to_string(n),
                             "a broker has the queue ids 0 to n-1, and none if n is below 1",
                             {"QL-13"}, route_of({{"a", n}, {"b", 1}})));
  }
  all.push_back(route_case("too many queues",
                           "a broker with more than 65536 queues is refused as too_many_queues",
                           {"QL-14"}, route_of({{"a", 65537}}), For::strict));
  all.push_back(route_case("too many queues together",
                           "the limit of 65536 queues counts all brokers of the route together",
                           {"QL-14"}, route_of({{"a", 65536}, {"b", 1}}), For::strict));
  all.push_back(route_case("no master", "a broker that has a slave but no master gives no queue",
                           {"QL-11"}, route_of({{"a", 2, 6, false}, {"b", 1}})));
  all.push_back(route_case("no master anywhere", "the list is empty if no broker has a master",
                           {"QL-11"}, route_of({{"a", 2, 6, false}})));

  core::RouteData data = route_of({{"a", 2}, {"b", 1}});
  (*data.broker_datas)[0].broker_addrs =
      std::map<std::int64_t, std::optional<std::string>>{{0, std::nullopt}};
  all.push_back(route_case("null master address", "a master counts even if its address is null",
                           {"QL-11"}, data));

  data = route_of({{"a", 2}, {"b", 1}});
  data.broker_datas->erase(data.broker_datas->begin());
  all.push_back(route_case("no broker data",
                           "queue data whose broker has no broker data give no queue", {"QL-11"},
                           data));

  data = route_of({{"a", 2, 6, false}, {"a", 2}, {"b", 1}});
  data.queue_datas->erase(data.queue_datas->begin());
  all.push_back(
      route_case("first broker data counts",
                 "of two broker data with one name the first counts, and here it has no master",
                 {"QL-12"}, data));

  data = route_of({{"a", 2}, {"b", 1}});
  data.queue_datas->push_back({"a", 1, 3, 6, 0});
  all.push_back(route_case("repeated queue data",
                           "a broker with two queue data has repeated queue ids in its block",
                           {"QL-9"}, data));
  all.push_back(route_case("nothing",
                           "a route with an empty list of queue data gives an empty queue list",
                           {"QL-9"}, route_of({})));
}

void null_parts(std::vector<Draft>& all) {
  core::RouteData data;
  all.push_back(route_case("null everything",
                           "missing queue data are a null error (strict: bad_route)", {"RT-7"},
                           data));

  data = route_of(kPlain);
  data.broker_datas.reset();
  all.push_back(route_case("null broker datas",
                           "missing broker data are a null error (strict: bad_route), because a "
                           "writable queue needs them",
                           {"RT-7"}, data));
  data.queue_datas->clear();
  all.push_back(route_case(
      "null broker datas unread",
      "missing broker data are an error in Java only: without queue data strict does not need them",
      {"RT-7"}, data));
  data = route_of({{"a", 2, 4}});
  data.broker_datas.reset();
  all.push_back(route_case("null broker datas, read only",
                           "missing broker data are an error in Java only: without a writable "
                           "queue strict does not need them",
                           {"RT-7", "QL-10"}, data));

  data = route_of(kPlain);
  (*data.queue_datas)[1].broker_name.reset();
  all.push_back(route_case("null name in two queue datas",
                           "a missing name in one of two queue data is a null error (strict: "
                           "bad_route), because the sort compares names",
                           {"RT-8", "RT-7"}, data));
  data = route_of({{"a", 1}});
  (*data.queue_datas)[0].broker_name.reset();
  all.push_back(route_case(
      "null name in one queue data",
      "a single queue data without a name gives an empty list in Java, and is bad_route in strict",
      {"RT-8", "RT-7"}, data));

  data = route_of({{"a", 2}});
  (*data.broker_datas)[0].broker_name.reset();
  all.push_back(route_case("null name in broker data",
                           "broker data without a name are a null error (strict: bad_route)",
                           {"RT-7"}, data));
  data = route_of({{"a", 2}});
  (*data.broker_datas)[0].broker_addrs.reset();
  all.push_back(route_case("null addresses",
                           "broker data without addresses are a null error (strict: bad_route)",
                           {"RT-7"}, data));
  data = with_conf("a:1");
  data.queue_datas.reset();
  all.push_back(route_case("order conf without queue datas",
                           "an order configuration needs no queue data, but up to 4.9.2 the "
                           "refresh still ends with a null error",
                           {"QL-1", "SE-21"}, data));
}

void static_topics(std::vector<Draft>& all) {
  const std::vector<std::string> ids = {"QL-5", "QL-6", "QL-7", "QL-9"};
  all.push_back(route_case(
      "static", "a scope that two brokers share is one list of queues of a mock broker", ids,
      with_mapping({{"a", mapping("a", "s", 1, 4, {{0, 0}, {2, 1}})},
                    {"b", mapping("b", "s", 1, 4, {{1, 0}, {3, 1}})}})));
  all.push_back(route_case("static global",
                           "the mock broker of the scope __global__ is __syslo__global__", ids,
                           with_mapping({{"a", mapping("a", "__global__", 1, 2, {{0, 0}})}})));
  all.push_back(route_case("static missing ids", "a queue id that no broker has is filled in", ids,
                           with_mapping({{"a", mapping("a", "s", 1, 3, {{0, 0}, {2, 1}})}})));
  all.push_back(route_case("static ids above the total",
                           "a queue id that is not below the total is dropped", ids,
                           with_mapping({{"a", mapping("a", "s", 1, 2, {{0, 0}, {2, 1}})}})));
  all.push_back(route_case("static totals differ",
                           "the largest total of a scope counts, whatever its epoch", ids,
                           with_mapping({{"a", mapping("a", "s", 2, 1, {{0, 0}})},
                                         {"b", mapping("b", "s", 1, 3, {{0, 0}})}})));
  all.push_back(route_case("static epoch -2",
                           "the total of an entry with an epoch below -1 does not count", ids,
                           with_mapping({{"a", mapping("a", "s", -2, 3, {{0, 0}})}})));
  all.push_back(route_case("static epoch -1", "the total of an entry with the epoch -1 counts", ids,
                           with_mapping({{"a", mapping("a", "s", -1, 3, {{0, 0}})}})));
  all.push_back(route_case("static newer epoch", "a queue id that two brokers have is one queue",
                           ids,
                           with_mapping({{"a", mapping("a", "s", 1, 2, {{0, 0}})},
                                         {"b", mapping("b", "s", 2, 2, {{0, 0}})}})));
  all.push_back(route_case("static two scopes", "a scope with a total of zero gives no queue", ids,
                           with_mapping({{"a", mapping("a", "s", 1, 2, {{0, 0}})},
                                         {"b", mapping("b", "t", 1, 0, {})}})));
  all.push_back(route_case(
      "static null scope",
      "a mapping entry without a scope gives no queue in Java, and is bad_route in strict",
      {"QL-8", "RT-7"}, with_mapping({{"a", mapping("a", std::nullopt, 1, 2, {{0, 0}})}})));
  core::QueueMapping no_ids = mapping("a", "s", 1, 2, {});
  no_ids.curr_id_map.reset();
  all.push_back(
      route_case("static null ids",
                 "a mapping entry without ids is a null error from 5.0.0 (strict: bad_route)",
                 {"QL-8", "RT-7"}, with_mapping({{"a", no_ids}})));
  core::QueueMapping nameless = mapping("a", "s", 1, 2, {{1, 0}, {7, 0}, {-1, 0}});
  nameless.bname.reset();
  all.push_back(route_case("static null owner",
                           "an owner without a name is a null error from 5.0.0 (strict: bad_route) "
                           "if its id is below the total",
                           {"QL-8", "RT-7"}, with_mapping({{"a", nameless}})));
  nameless.curr_id_map = std::map<std::int32_t, std::int32_t>{{7, 0}, {-1, 0}};
  all.push_back(route_case("static null owner unread",
                           "an owner without a name is no error in Java if its ids are outside the "
                           "total; in strict it is bad_route",
                           {"QL-8", "RT-7"}, with_mapping({{"a", nameless}})));
  all.push_back(route_case(
      "static too many", "a mapping of more than 65536 queues is refused as too_many_queues",
      {"QL-14"}, with_mapping({{"a", mapping("a", "s", 1, 65537, {})}}), For::strict));
  core::RouteData unused = with_mapping({{"a", mapping("a", "s", 1, 65537, {})}});
  unused.order_topic_conf = "b:1";
  all.push_back(route_case(
      "static too many, unused",
      "a mapping may have too many queues if the list comes from the order configuration",
      {"QL-1", "QL-14", "RT-11"}, unused));
  all.push_back(route_case("static empty mapping",
                           "an empty mapping is ignored, and the list comes from the queue data",
                           {"QL-5", "QL-9"}, with_mapping({})));
  core::RouteData data = with_mapping({{"a", mapping("a", "s", 1, 2, {{0, 0}})}});
  data.order_topic_conf = "";
  all.push_back(route_case("static with empty order conf",
                           "an empty order configuration makes the mapping ignored, and the list "
                           "comes from the queue data",
                           {"QL-5", "QL-9"}, data));
}

void templates(std::vector<Draft>& all) {
  for (std::int32_t n : {3, 4, 5}) {
    core::RouteData data = route_of({{"a", 4}});
    (*data.queue_datas)[0].write_queue_nums = 8;
    all.push_back(draft("template " + std::to_string(n), "route",
                        "the template topic's read and write numbers both become the smaller of "
                        "the default and the read number",
                        {"RT-5"}, {template_route(data, n), state()}));
  }
  core::RouteData none;
  all.push_back(
      draft("template null", "route",
            "a template topic's route without queue data is a null error (strict: bad_route)",
            {"RT-5", "RT-7", "RT-12"}, {template_route(none, 4), state()}));
}

/// A refresh after a selection has moved the cursor: is the publish info replaced?
Draft refresh(const std::string& id, const std::string& why, core::RouteData first,
              core::RouteData second) {
  return draft("refresh " + id, "route", why, {"RT-6"},
               {route(std::move(first)), cursor(0), select(), route(std::move(second)), state(),
                entropy({5}), select(), state()});
}

void refreshes(std::vector<Draft>& all) {
  const core::RouteData base = route_of({{"a", 2}, {"b", 2}});
  all.push_back(refresh("equal", "an equal route is no change, and the cursor stays", base, base));
  all.push_back(refresh("permuted",
                        "the same route in another order is no change, and the cursor stays", base,
                        route_of({{"b", 2}, {"a", 2}})));
  all.push_back(refresh("grown", "one more queue is a change, and the cursor starts anew", base,
                        route_of({{"a", 3}, {"b", 2}})));
  all.push_back(refresh(
      "perm", "a write permission taken away is a change: the broker's queues leave the list", base,
      route_of({{"a", 2, 4}, {"b", 2}})));
  all.push_back(refresh(
      "read queues",
      "another read queue number is a change in Java only: strict compares the queue lists", base,
      changed({{"a", 2}, {"b", 2}},
              [](core::RouteData& d) { (*d.queue_datas)[0].read_queue_nums = 9; })));
  all.push_back(refresh(
      "address", "another broker address is a change in Java only: strict compares the queue lists",
      base, changed({{"a", 2}, {"b", 2}}, [](core::RouteData& d) {
        (*(*d.broker_datas)[0].broker_addrs)[0] = "127.0.0.1:10921";
      })));
  all.push_back(refresh(
      "order conf",
      "an order configuration of the same queues is a change, because the order flag differs", base,
      changed({{"a", 2}, {"b", 2}}, [](core::RouteData& d) { d.order_topic_conf = "a:2;b:2"; })));
  all.push_back(refresh(
      "mapping", "a new queue mapping is a change, except before 5.0.0, where mappings are ignored",
      base, changed({{"a", 2}, {"b", 2}}, [](core::RouteData& d) {
        d.topic_queue_mapping = {{"a", mapping("a", "s", 1, 2, {{0, 0}})}};
      })));
  const auto mapped = [](std::int64_t epoch) {
    core::RouteData data = route_of({{"a", 2}, {"b", 2}});
    data.topic_queue_mapping = {{"a", mapping("a", "s", epoch, 2, {{0, 0}})}};
    return data;
  };
  all.push_back(refresh("equal mapping",
                        "an equal queue mapping is no change, and the cursor stays", mapped(1),
                        mapped(1)));
  all.push_back(
      refresh("mapping epoch",
              "another epoch in the mapping is a change in Java from 5.0.0, but not in strict",
              mapped(1), mapped(2)));
  const std::pair<const char*, void (*)(core::QueueMapping&)> mapping_changes[] = {
      {"owner", [](core::QueueMapping& m) { m.bname = "b"; }},
      {"scope", [](core::QueueMapping& m) { m.scope = "t"; }},
      {"total", [](core::QueueMapping& m) { m.total_queues = 3; }},
      {"ids",
       [](core::QueueMapping& m) { m.curr_id_map = std::map<std::int32_t, std::int32_t>{{1, 0}}; }},
  };
  for (const auto& [what, change] : mapping_changes) {
    core::RouteData other = mapped(1);
    change(other.topic_queue_mapping->at("a"));
    all.push_back(refresh(std::string("mapping ") + what,
                          "one differing member of the mapping is a change in Java from 5.0.0; in "
                          "strict only the queue list counts",
                          mapped(1), other));
  }
  all.push_back(refresh("write queues",
                        "another write queue number is a change, because the list is another one",
                        base, changed({{"a", 2}, {"b", 2}}, [](core::RouteData& d) {
                          (*d.queue_datas)[0].write_queue_nums = 1;
                        })));
  all.push_back(refresh("broker name", "another broker in place of an old one is a change", base,
                        route_of({{"a", 2}, {"c", 2}})));
  all.push_back(refresh("broker data name", "a broker that loses its broker data leaves the list",
                        base, changed({{"a", 2}, {"b", 2}}, [](core::RouteData& d) {
                          (*d.broker_datas)[1].broker_name = "c";
                        })));
  all.push_back(refresh(
      "flag", "another system flag is a change in Java only: strict compares the queue lists", base,
      changed({{"a", 2}, {"b", 2}},
              [](core::RouteData& d) { (*d.queue_datas)[0].topic_sys_flag = 1; })));
  all.push_back(
      refresh("null broker datas",
              "a refresh without broker data is an error, and the list and the cursor stay", base,
              changed({{"a", 2}, {"b", 2}}, [](core::RouteData& d) { d.broker_datas.reset(); })));
  all.push_back(refresh("emptied", "a route without queues is a change and empties the list", base,
                        route_of({})));
  const core::RouteData conf_only = changed({{"a", 2}, {"b", 2}}, [](core::RouteData& d) {
    d.order_topic_conf = "b:1";
    d.queue_datas.reset();
  });
  all.push_back(draft("refresh to an order conf without queue data", "route",
                      "up to 4.9.2 the list is replaced before the refresh fails, and later routes "
                      "are compared with the one before",
                      {"QL-1", "RT-13"},
                      {route(base), cursor(0), route(conf_only), state(), route(base), state()}));
  const core::RouteData two_nameless = changed({{"a", 2}, {"b", 2}}, [](core::RouteData& d) {
    d.order_topic_conf = "a:1";
    (*d.queue_datas)[0].broker_name.reset();
  });
  all.push_back(draft("refresh unsortable", "route",
                      "the first route is not compared with another; the second comparison sorts "
                      "by name and ends with a null error",
                      {"RT-10"},
                      {route(two_nameless), state(), route(two_nameless), route(base), state()},
                      For::java));
  all.push_back(refresh("nameless broker data",
                        "a missing name in one of two broker data is a null error in Java (strict: "
                        "bad_route), because the comparison sorts them",
                        base, changed({{"a", 2}, {"b", 2}}, [](core::RouteData& d) {
                          (*d.broker_datas)[1].broker_name.reset();
                        })));
  all.push_back(draft("order conf, broken broker data", "route",
                      "missing addresses are a null error in Java even if the list does not need "
                      "them; strict accepts the route",
                      {"QL-1", "RT-11"},
                      {route(changed({{"a", 2}},
                                     [](core::RouteData& d) {
                                       d.order_topic_conf = "a:1";
                                       (*d.broker_datas)[0].broker_addrs.reset();
                                     })),
                       state()}));
  all.push_back(
      draft("order conf, broken mapping", "route",
            "a mapping without ids is a null error from 5.0.0 even if the list does not need it; "
            "strict accepts the route",
            {"QL-1", "RT-11"},
            {route(changed({{"a", 2}},
                           [](core::RouteData& d) {
                             d.order_topic_conf = "a:1";
                             d.topic_queue_mapping = {{"a", {"a", "s", 1, 2, std::nullopt}}};
                           })),
             state()}));
  core::RouteData bad = base;
  bad.queue_datas.reset();
  all.push_back(draft(
      "refresh bad", "route",
      "bad route data changes nothing: the list, the cursor and the route stay", {"RT-7", "RT-1"},
      {route(base), cursor(0), select(), route(bad), state(), select(), route(base), state()}));
  all.push_back(draft("refresh empty twice", "route",
                      "in Java every refresh of an empty list is a change and starts a new "
                      "counter; in strict an equal list is no change",
                      {"RT-6"}, {route(route_of({})), cursor(7), route(route_of({})), state()}));
  core::SetRoute failed_route_query;
  failed_route_query.topic = "T";
  failed_route_query.failure = core::RouteQueryFailure::unknown_topic;
  all.push_back(draft("refresh failed", "route", "a failed route query changes nothing", {"RT-9"},
                      {route(base), cursor(0), Event(failed_route_query), state(), select()}));
}

}  // namespace

std::vector<Draft> route_cases() {
  std::vector<Draft> all;
  order_confs(all);
  queue_datas(all);
  null_parts(all);
  static_topics(all);
  templates(all);
  refreshes(all);
  return all;
}

}  // namespace sidestep::vectors
