// Refreshes: what the comparison of two routes notices, and which of two faults is reported.
#include "build.h"

namespace sidestep::vectors {

namespace {

/// A refresh after the cursor was set: is the publish info replaced?
Draft refresh_at_cursor(const std::string& id, const std::string& why,
                        std::vector<std::string> requirements, core::RouteData first,
                        core::RouteData second) {
  return draft("refresh " + id, "route", why, std::move(requirements),
               {route(std::move(first)), cursor(1), route(std::move(second)), state(), entropy({5}),
                select(), state()});
}

void names(std::vector<Draft>& all) {
  const core::RouteData two = route_of({{"a", 2}, {"b", 2}});
  const core::RouteData single = route_of({{"a", 2}});
  const std::vector<std::string> ids = {"RT-7", "RT-10", "RT-11"};
  all.push_back(refresh_at_cursor("to nameless queue data",
                                  "a missing name in one of two queue data is a null error in "
                                  "Java, whose comparison sorts them; strict needs no names here",
                                  ids, two, changed({{"a", 2}, {"b", 2}}, [](core::RouteData& d) {
                                    d.order_topic_conf = "a:1";
                                    (*d.queue_datas)[1].broker_name.reset();
                                  })));
  all.push_back(refresh_at_cursor(
      "to one nameless queue data",
      "a single queue data without a name is no error, because there is nothing to sort", ids,
      single, changed({{"a", 2}}, [](core::RouteData& d) {
        d.order_topic_conf = "a:1";
        (*d.queue_datas)[0].broker_name.reset();
      })));
  const core::RouteData nameless = changed({{"a", 2}}, [](core::RouteData& d) {
    d.order_topic_conf = "a:2";
    (*d.queue_datas)[0].broker_name.reset();
  });
  all.push_back(refresh_at_cursor("of one nameless queue data",
                                  "an equal route with a single nameless queue data is no change",
                                  ids, nameless, nameless));
  all.push_back(refresh_at_cursor("to one nameless broker data",
                                  "broker data without a name are a null error in Java even if "
                                  "there is nothing to sort; strict needs no names here",
                                  ids, single, changed({{"a", 2}}, [](core::RouteData& d) {
                                    d.order_topic_conf = "a:1";
                                    (*d.broker_datas)[0].broker_name.reset();
                                  })));
  all.push_back(refresh_at_cursor(
      "permuted, beyond the BMP",
      "the same route in another order is no change, whatever characters the names have",
      {"RT-6", "QL-9"}, route_of({{"\uFF41", 2}, {"\U0001F419", 1}, {"\u00e9", 1}}),
      route_of({{"\U0001F419", 1}, {"\u00e9", 1}, {"\uFF41", 2}})));
}

void comparisons(std::vector<Draft>& all) {
  const core::RouteData plain = route_of({{"a", 2}, {"b", 2}});
  const core::RouteData empty_conf =
      changed({{"a", 2}, {"b", 2}}, [](core::RouteData& d) { d.order_topic_conf = ""; });
  all.push_back(refresh_at_cursor("to an empty order conf",
                                  "an empty order configuration in place of none is a change in "
                                  "Java only: strict compares the queue lists",
                                  {"RT-6", "QL-1"}, plain, empty_conf));
  all.push_back(refresh_at_cursor("from an empty order conf",
                                  "no order configuration in place of an empty one is a change in "
                                  "Java only: strict compares the queue lists",
                                  {"RT-6", "QL-1"}, empty_conf, plain));
  all.push_back(refresh_at_cursor("equal, empty order conf",
                                  "an equal route with an empty order configuration is no change",
                                  {"RT-6", "QL-1"}, empty_conf, empty_conf));
  const core::RouteData no_queues = changed({{"a", 2}}, [](core::RouteData& d) {
    d.order_topic_conf = "a:2";
    d.queue_datas->clear();
  });
  core::RouteData absent = no_queues;
  absent.queue_datas.reset();
  all.push_back(refresh_at_cursor("to absent queue data",
                                  "absent queue data in place of an empty list are no change",
                                  {"RT-6", "QL-1"}, no_queues, absent));
  all.push_back(refresh_at_cursor(
      "from absent queue data", "an empty list of queue data in place of absent ones is no change",
      {"RT-6", "QL-1"}, absent, no_queues));
}

/// The route of the template topic is kept with both numbers reduced.
void template_edges(std::vector<Draft>& all) {
  core::RouteData wide = route_of({{"a", 4}});
  (*wide.queue_datas)[0].write_queue_nums = 8;
  all.push_back(draft("template, then its own route", "route",
                      "the template's route is kept with its reduced numbers, so that an equal "
                      "route of the topic is no change",
                      {"RT-5", "RT-6"},
                      {template_route(wide, 3), cursor(1), route({{"a", 3}}), state()}));
  all.push_back(draft(
      "template twice", "route", "the same template route with the same default is no change",
      {"RT-5", "RT-6"}, {template_route(wide, 3), cursor(1), template_route(wide, 3), state()}));
  core::RouteData no_queue_datas = route_of({{"a", 4}});
  no_queue_datas.queue_datas.reset();
  no_queue_datas.order_topic_conf = "a:1";
  all.push_back(draft("template without queue data, order conf", "route",
                      "a template route without queue data is a null error in Java even if the "
                      "list does not need them; strict accepts it",
                      {"RT-5", "RT-7", "RT-12"}, {template_route(no_queue_datas, 4), state()}));
}

/// Two faults in one route: Java stores the addresses of the brokers before it makes the list.
void first_fault(std::vector<Draft>& all) {
  const auto add = [&](const std::string& id, const std::string& why, core::RouteData data) {
    all.push_back(draft(id, "route", why, {"RT-7", "RT-11", "QL-3", "QL-4"},
                        {route(std::move(data)), state()}));
  };
  add("no number, no addresses",
      "Java reports the missing addresses before the bad number; strict reports the bad number",
      changed({{"a", 2}}, [](core::RouteData& d) {
        d.order_topic_conf = "a:x";
        (*d.broker_datas)[0].broker_addrs.reset();
      }));
  add("no colon, no broker data",
      "Java reports the missing broker data before the missing colon; strict reports the missing "
      "colon",
      changed({{"a", 2}}, [](core::RouteData& d) {
        d.order_topic_conf = "a";
        d.broker_datas.reset();
      }));
  add("no number, no ids of a mapping",
      "from 5.0.0 Java reports the missing ids of the mapping before the bad number; strict "
      "reports the bad number",
      changed({{"a", 2}}, [](core::RouteData& d) {
        d.order_topic_conf = "a:x";
        d.topic_queue_mapping = {{"a", {"a", "s", 1, 2, std::nullopt}}};
      }));
}

}  // namespace

std::vector<Draft> refresh_edge_cases() {
  std::vector<Draft> all;
  names(all);
  comparisons(all);
  template_edges(all);
  first_fault(all);
  return all;
}

}  // namespace sidestep::vectors
