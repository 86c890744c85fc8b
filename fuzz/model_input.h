// The inputs of the harness `model`: the events of the property tests, chosen by a fuzzer's bytes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <random>

#include "core/rule.h"
#include "fuzz/harness.h"
#include "proptests/edge_cases.h"
#include "support/random.h"

namespace sidestep::fuzz {

/// Four bytes decide all choices for one event.
class ByteRandom final : public support::Random {
 public:
  explicit ByteRandom(const InputRecord& bytes) { read(bytes); }
  void read(const InputRecord& bytes) {
    engine_.seed(static_cast<std::uint64_t>(bytes.kind) << 24 |
                 static_cast<std::uint64_t>(bytes.target) << 16 | bytes.x * 256U | bytes.y);
    engine_.discard(1);
  }
  std::size_t below(std::size_t n) override {
    return static_cast<std::size_t>(engine_() >> 32) % n;
  }

 private:
  std::linear_congruential_engine<std::uint64_t, 6364136223846793005U, 1442695040888963407U, 0>
      engine_;
};

/// `strict` or, as often, a Java release.
inline const core::Rule& any_rule(support::Random& random) {
  const auto all = core::rules();
  return random.percent(50) ? all.back() : all[random.below(all.size())];
}

/// The first four bytes decide the rule and the settings.
struct ModelInput {
  InputReader bytes;
  ByteRandom random{bytes.next()};
  const core::Rule& rule = any_rule(random);
  core::Settings settings = proptests::edge_case_settings(random, rule);
  proptests::EdgeCaseEvents core{random, rule, settings};  ///< executes the events, too

  core::Event next() {
    random.read(bytes.next());
    return core.draw();
  }

  /// Executes all events, and calls `on_event` with each event and its outcome.
  template <class Callback>
  void play(Callback on_event) {
    while (!bytes.ended()) {
      const core::Event event = next();
      on_event(event, core.step(event));
    }
  }
};

}  // namespace sidestep::fuzz
