// Runs `strict` on all vectors and on random sequences, with a core that prints its calls of the
// rule (record.h).
// usage: sidestep_calls VECTORS SEQUENCES SEED
#include <iostream>
#include <string>

#include "proptests/generators/generate.h"
#include "spec/format/vectors.h"
#include "spec/format/words.h"

int main(int count, char** arguments) {
  using namespace sidestep;
  if (count != 4) {
    std::cerr << "usage: sidestep_calls VECTORS SEQUENCES SEED\n";
    return 2;
  }
  std::ios::sync_with_stdio(false);
  const core::Rule& strict = *core::find_rule("strict");
  for (const spec::Case& c : spec::load_vectors({arguments[1]}))
    core::run(strict, c.settings, c.events);
  const proptests::GenerateOptions options{
      &strict, {spec::kEventWords.begin(), spec::kEventWords.end()}, 60};
  for (std::uint64_t k = 0; k < std::stoull(arguments[2]); ++k)
    proptests::generate(options, std::stoull(arguments[3]), k);  // executes the events
}
