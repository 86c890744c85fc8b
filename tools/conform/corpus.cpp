#include "conform/corpus.h"

#include "proptests/generators/fuzz_input.h"

namespace sidestep::conform {

std::vector<Case> cases_of(const FuzzCorpus& corpus, const core::Rule& rule) {
  const auto bytes_of = [](const support::TextFile& file) {
    return InputReader(reinterpret_cast<const std::uint8_t*>(file.text.data()), file.text.size());
  };
  std::vector<Case> cases;
  const auto add = [&](Case c, const std::string& input) {
    c.id = "corpus-" + std::string(rule.name) + "-" + input;
    cases.push_back(for_adapters(std::move(c), rule));
  };
  for (const support::TextFile& file : corpus.properties) {
    const Story story = story_of(bytes_of(file));
    Case c = case_of(story, rule, true, fuzzed_limits(story));
    c.events.emplace_back(core::Inspect{});
    add(std::move(c), "properties-" + file.name);
  }
  for (const support::TextFile& file : corpus.model) {
    Case c = ModelInput{bytes_of(file), &rule}.play();
    c.group = "selection";
    add(std::move(c), "model-" + file.name);
  }
  return cases;
}

}  // namespace sidestep::conform
