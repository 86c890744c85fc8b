#include "proptests/generators/generate.h"

#include <algorithm>
#include <array>
#include <utility>

#include "proptests/generators/generate_events.h"
#include "proptests/story.h"

namespace sidestep::proptests {

namespace {

std::string random_id(const GenerateOptions& options, std::uint64_t seed, std::uint64_t k) {
  return "random-" + std::string(options.rule->name) + "-" + std::to_string(seed) + "-" +
         std::to_string(k);
}

/// The Java client's updateFaultItem takes both flags. Without flags, the send loop decides.
bool has_one_flag(const core::Event& event) {
  const auto* seen = std::get_if<core::Observe>(&event);
  return seen != nullptr && seen->isolation.has_value() != seen->reachable.has_value();
}

}  // namespace

core::Settings random_settings(support::Random& random, const core::Rule& rule) {
  core::Settings settings;
  if (rule.strict()) {
    if (random.percent(15)) settings.tolerance = random.of<std::int64_t>({1, 10, 200, 5000});
    return settings;
  }
  settings.latency_switch = random.percent(85);
  if (rule.selection->choices.detector) settings.detector = random.percent(50);
  return settings;
}

spec::Case generate(const GenerateOptions& options, std::uint64_t seed, std::uint64_t k) {
  support::SeededRandom random(seed, k);
  spec::Case c;
  c.id = random_id(options, seed, k);
  c.group = "selection";
  c.settings = random_settings(random, *options.rule);
  EventSource source(random, options, c.settings);
  for (std::size_t tries = 0; tries < 20 * options.length && c.events.size() < options.length;
       ++tries) {
    if (auto event = source.next()) c.events.push_back(std::move(*event));
    const bool last = c.events.size() + 1 >= options.length;
    if (options.events.contains("state") && (last || random.percent(50)) &&
        c.events.size() < options.length)
      c.events.emplace_back(core::Inspect{});
  }
  return c;
}

spec::Case generate_story(const GenerateOptions& options, std::uint64_t seed, std::uint64_t k) {
  support::SeededRandom random(seed, k);
  const Story story = random_story(random);
  const bool latency_switch = random_settings(random, *options.rule).latency_switch;
  // Some bugs need hundreds of selections, but each event costs the port time.
  const std::size_t events = (random.percent(10) ? 60 : 10) * options.length;
  const StoryLimits limits{.events = events, .queues = 68};
  spec::Case c = for_adapters(case_of(story, *options.rule, latency_switch, limits), *options.rule);
  c.id = random_id(options, seed, k);
  if (options.events.contains("state")) c.events.emplace_back(core::Inspect{});
  return c;
}

bool allows_stories(const GenerateOptions& options) {
  constexpr std::array kNeeded{"clock", "cursor", "route", "begin", "observe", "timer", "remove"};
  return std::ranges::all_of(kNeeded,
                             [&](const char* word) { return options.events.contains(word); });
}

spec::Case for_adapters(spec::Case c, const core::Rule& rule) {
  core::Executor executor(rule, c.settings);
  for (core::Event& event : std::exchange(c.events, {})) {
    if (auto* begin = std::get_if<core::Begin>(&event)) begin->counter_slot.reset();
    if (!rule.strict() && has_one_flag(event)) continue;
    if (!spec::ill_formed(executor.step(event))) c.events.push_back(std::move(event));
  }
  return c;
}

}  // namespace sidestep::proptests
