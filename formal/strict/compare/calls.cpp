// Runs `strict` on random sequences of events, and on one fixed scenario for every ten of them. The
// driver of this program prints its calls of the rule (record.h).
// usage: sidestep_calls SEQUENCES SEED
#include <iostream>

#include "proptests/strict/random_events.h"
#include "proptests/strict/search.h"

int main(int count, char** arguments) {
  using namespace sidestep;
  using namespace sidestep::proptests;
  if (count != 3) {
    std::cerr << "usage: sidestep_calls SEQUENCES SEED\n";
    return 2;
  }
  std::ios::sync_with_stdio(false);
  for (std::uint64_t k = 0; k < std::stoull(arguments[1]); ++k) {
    support::SeededRandom random(std::stoull(arguments[2]), k);
    model::strict::Producer model{random_settings(random)};
    strict::Driver driver(model.settings);
    for (int left = 40; left > 0; --left) {
      const Event event = random_event(random, model);
      step(model, event);
      driver.step(event);
    }
    if (k % 10 == 0) history_of(fixed_scenario(k / 10).value(), {.events = 200, .queues = 68});
  }
}
