// Writes the inputs of the harnesses `properties` and `model` as cases, so that clients in any
// language can be tested with them: sidestep_fuzz_cases CORPUS FOLDER, then sidestep conform --rule
// strict --cases FOLDER -- ADAPTER
#include <algorithm>
#include <filesystem>
#include <iostream>
#include <set>

#include "conform/plan.h"
#include "core/executor.h"
#include "fuzz/model_input.h"
#include "fuzz/story_input.h"
#include "support/files.h"

namespace sidestep::fuzz {
namespace {

using namespace core;

/// Collects the events of a case. An event that is impossible at its point is left out: kits skip
/// cases that have one.
class Recorder {
 public:
  Recorder(const Rule& rule, const Settings& settings) : executor_(rule, settings) {
    case_.settings = settings;
  }

  Outcome add(const core::Event& event) {
    Outcome outcome = executor_.step(event);
    keep(event, outcome);
    return outcome;
  }
  void keep(const core::Event& event, const Outcome& outcome) {
    if (!conform::ill_formed(outcome)) case_.events.push_back(event);
  }
  conform::Case finish(const std::string& harness, const std::string& input) {
    add(Inspect{});
    const bool sends = std::ranges::any_of(
        case_.events, [](const auto& e) { return std::holds_alternative<Begin>(e); });
    case_.group = sends ? "send_loop" : "selection";
    case_.id = harness + "/" + input;
    case_.why = "an input of the fuzzer";
    return std::move(case_);
  }

 private:
  core::Executor executor_;
  conform::Case case_;
};

conform::Case story_case(InputReader steps, const std::string& name) {
  const proptests::Story story = story_of(steps);
  const Rule& strict = rules().back();
  Recorder recorder(strict, proptests::settings_of(story, strict));
  proptests::play(
      story, strict, [&recorder](const core::Event& event) { return recorder.add(event); },
      kShortStory);
  return recorder.finish("properties", name);
}

conform::Case model_case(InputReader events, const std::string& name) {
  ModelInput input{events};
  Recorder recorder(input.rule, input.settings);
  input.play([&recorder](const core::Event& event, const Outcome& outcome) {
    recorder.keep(event, outcome);
  });
  return recorder.finish("model", name);
}

void convert(const std::filesystem::path& corpus, const std::filesystem::path& folder) {
  const std::pair<const char*, conform::Case (*)(InputReader, const std::string&)> harnesses[] = {
      {"properties", story_case}, {"model", model_case}};
  std::filesystem::create_directories(folder);
  for (const auto& [harness, convert_one] : harnesses) {
    std::vector<conform::Case> cases;
    const std::filesystem::directory_iterator inputs(corpus / harness);
    for (const std::filesystem::path& file :
         std::set<std::filesystem::path>(begin(inputs), end(inputs))) {
      const std::string bytes = support::read_file(file.string());
      cases.push_back(
          convert_one({reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()},
                      file.filename().string()));
    }
    conform::save_cases((folder / harness).string() + ".json", cases);
    std::cout << harness << ": " << cases.size() << " cases\n";
  }
}

}  // namespace
}  // namespace sidestep::fuzz

int main(int argc, char** argv) {
  try {
    if (argc != 3)
      throw std::runtime_error(
          "sidestep_fuzz_cases needs two arguments: the folder of the corpora, and a folder for "
          "the cases");
    sidestep::fuzz::convert(argv[1], argv[2]);
    return 0;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 1;
  }
}
