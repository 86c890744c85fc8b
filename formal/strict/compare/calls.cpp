// Runs `strict` on all vectors and on random sequences, with a core that prints its calls of the rule (record.h).
// usage: sidestep_calls VECTORS SEQUENCES SEED
#include <iostream>
#include <string>

#include "check/json/vectors.h"
#include "check/json/words.h"
#include "check/random/generate.h"

int main(int count, char** arguments) {
  using namespace sidestep;
  if (count != 4) {
    std::cerr << "usage: sidestep_calls VECTORS SEQUENCES SEED\n";
    return 2;
  }
  std::ios::sync_with_stdio(false);
  const core::Revision& strict = *core::find_revision("strict");
  for (const check::Case& c : check::load_vectors({arguments[1]})) core::run(strict, c.settings, c.events);
  const check::GenerateOptions options{&strict, {check::kEventWords.begin(), check::kEventWords.end()}, 60};
  for (std::uint64_t k = 0; k < std::stoull(arguments[2]); ++k) check::generate(options, std::stoull(arguments[3]), k);  // executes the events
}
