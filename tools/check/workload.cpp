#include "tools/check/workload.h"

#include <algorithm>

#include "sidestep/support/random.h"

namespace sidestep::check {
namespace {

constexpr std::uint64_t kSeed = 1;
constexpr std::int32_t kBurst = 12;
constexpr std::int32_t kMinSendsToShare = 24;  ///< 12 queues for each of two topics

/// The id chooses the numbers, so that a new case leaves the work of the others as it is.
support::SeededRandom random_for(const Case& c) {
  std::uint64_t hash = 0;
  for (const char letter : c.id) hash = 31 * hash + static_cast<unsigned char>(letter);
  return {kSeed, hash};
}

bool names_second_topic(const Step& step) {
  const auto* send = std::get_if<SendMessages>(&step);
  return send != nullptr && std::ranges::count(send->topics, kSecondTopic) > 0;
}

/// [DL-17] Chance decides how many connections a burst opens, and each dropped one costs a timeout.
bool drops_connections(const Step& step) {
  const auto* set = std::get_if<SetState>(&step);
  return set != nullptr && set->state == State::dropped;
}

/// The other expectations, and `until`, have limits that are meant for one topic.
bool can_share(const SendMessages& send) {
  const auto holds_for_each_send = [](Expect expectation) {
    return expectation == Expect::stored || expectation == Expect::one_copy ||
           expectation == Expect::clear_error;
  };
  return send.topics == SendMessages{}.topics && !send.until && send.count >= kMinSendsToShare &&
         std::ranges::all_of(send.expect, holds_for_each_send);
}

/// Lets steps send to two topics in turn. Returns whether any step does.
bool share_with_second_topic(std::vector<Step>& steps) {
  if (std::ranges::any_of(steps, names_second_topic)) return false;  // the case needs it unknown
  bool is_shared = false;
  for (Step& step : steps) {
    auto* send = std::get_if<SendMessages>(&step);
    if (send == nullptr || !can_share(*send)) continue;
    send->topics.push_back(kSecondTopic);
    is_shared = true;
  }
  return is_shared;
}

}  // namespace

Case with_varied_workload(Case c) {
  support::SeededRandom random = random_for(c);
  const bool has_burst = random.percent(35);
  const bool has_idle_topic = random.percent(50);
  const bool has_second_topic = random.percent(50);
  const bool has_host_names = random.percent(15);
  c.host_names |= has_host_names && !c.ipv6;
  if (std::ranges::count_if(c.steps, is_a<Start>) != 1) return c;
  const auto at_start = std::ranges::find_if(c.steps, is_a<Start>);
  auto& start = std::get<Start>(*at_start);
  // No send of the burst may fail, so the servers must be healthy.
  const bool starts_healthy = std::none_of(c.steps.begin(), at_start, is_a<SetState>);
  if (has_burst && starts_healthy && std::ranges::none_of(c.steps, drops_connections))
    start.burst = kBurst;
  // [DL-7] A client must follow a new route for each of its topics.
  if (has_idle_topic || std::any_of(at_start, c.steps.end(), is_a<SetRoute>))
    start.other_topics.push_back(kIdleTopic);
  if (has_second_topic && share_with_second_topic(c.steps))
    start.other_topics.push_back(kSecondTopic);
  return c;
}

}  // namespace sidestep::check
