#include "conform/corpus.h"

#include "proptests/generators/fuzz_input.h"

namespace sidestep::conform {

std::vector<spec::Case> cases_of(const FuzzCorpus& corpus, const core::Rule& rule) {
  const auto bytes_of = [](const support::TextFile& file) {
    return proptests::InputReader(reinterpret_cast<const std::uint8_t*>(file.text.data()),
                                  file.text.size());
  };
  std::vector<spec::Case> cases;
  const auto add = [&](spec::Case c, const std::string& input) {
    c.id = "corpus-" + std::string(rule.name) + "-" + input;
    cases.push_back(proptests::for_adapters(std::move(c), rule));
  };
  for (const support::TextFile& file : corpus.properties) {
    const proptests::Story story = proptests::story_of(bytes_of(file));
    spec::Case c = proptests::case_of(story, rule, true, proptests::fuzzed_limits(story));
    c.events.emplace_back(core::Inspect{});
    add(std::move(c), "properties-" + file.name);
  }
  for (const support::TextFile& file : corpus.model) {
    spec::Case c = proptests::ModelInput{bytes_of(file), &rule}.play();
    c.group = "selection";
    add(std::move(c), "model-" + file.name);
  }
  return cases;
}

}  // namespace sidestep::conform
