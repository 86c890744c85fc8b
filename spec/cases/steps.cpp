#include "steps.h"

namespace sidestep::vectors {

Steps in_order(std::initializer_list<Steps> parts) {
  Steps all;
  for (const Steps& part : parts) all.insert(all.end(), part.begin(), part.end());
  return all;
}

Steps repeated(std::int64_t times, const Steps& steps) {
  Steps all;
  for (std::int64_t i = 0; i < times; ++i) all.insert(all.end(), steps.begin(), steps.end());
  return all;
}

Draft with_steps(Draft d, const Steps& steps) {
  for (const Step& step : steps) {
    if (step.outcome) d.by_hand.emplace(d.c.events.size(), *step.outcome);
    d.c.events.push_back(step.event);
  }
  return d;
}

Draft strict_case(const std::string& id, const std::string& group, const std::string& why,
                  std::vector<std::string> requirements, const Steps& steps) {
  return with_steps(draft("strict " + id, group, why, std::move(requirements), {}, For::strict),
                    steps);
}

Draft strict_send(const std::string& id, const std::string& why,
                  std::vector<std::string> requirements, std::size_t n, const Steps& steps) {
  return strict_case(id, "send_loop", why, std::move(requirements),
                     in_order({{clock(10000), route(brokers(n, 1)), cursor(0)}, steps, {state()}}));
}

core::Outcome q(const std::string& broker, std::int32_t id) { return core::Chosen{{broker, id}}; }

core::Outcome published(const std::vector<std::pair<std::string, std::int32_t>>& blocks, bool order,
                        bool changed) {
  core::Published p{{}, order, changed};
  for (const auto& [broker, n] : blocks) {
    for (std::int32_t id = 0; id < n; ++id) p.queues.push_back({broker, id});
  }
  return p;
}

core::Outcome refused_event(const std::string& part) {
  return core::Fault{core::FaultKind::bad_event, part, std::nullopt};
}

core::Outcome attempt(const std::string& broker, std::int32_t id, Millis limit,
                      std::int32_t number) {
  return core::Attempt{{broker, id}, limit, number};
}

core::Outcome waiting(Millis limit) { return core::Waiting{limit, false}; }
core::Outcome asking(Millis limit) { return core::RouteQuery{"T", false, limit}; }
core::Outcome asking_for_template(Millis limit) { return core::RouteQuery{"TBW102", true, limit}; }

core::Outcome ended(core::Ending ending, std::int32_t code,
                    const std::vector<std::string>& brokers) {
  return core::Finished{
      ending,       code, static_cast<std::int32_t>(brokers.size()), 1, brokers, std::nullopt,
      std::nullopt, false};
}

core::Outcome stored(const std::vector<std::string>& brokers) {
  return ended(core::Ending::answered, 0, brokers);
}

core::Outcome unrouted(std::int32_t code, core::RouteQueryFailure why) {
  return core::Finished{core::Ending::client_error, code, 0, 1, {}, std::nullopt, why, false};
}

core::Outcome refreshing(core::Outcome outcome) {
  if (auto* next = std::get_if<core::Attempt>(&outcome)) next->refresh = true;
  if (auto* wait = std::get_if<core::Waiting>(&outcome)) wait->refresh = true;
  if (auto* end = std::get_if<core::Finished>(&outcome)) end->refresh = true;
  return outcome;
}

}  // namespace sidestep::vectors
