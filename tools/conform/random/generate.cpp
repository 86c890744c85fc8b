#include "conform/random/generate.h"

#include "conform/random/generate_events.h"

namespace sidestep::conform {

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

Case generate(const GenerateOptions& options, std::uint64_t seed, std::uint64_t k) {
  support::SeededRandom random(seed, k);
  Case c;
  c.id = std::string(options.rule->name) + "-" + std::to_string(seed) + "-" + std::to_string(k);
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

}  // namespace sidestep::conform
