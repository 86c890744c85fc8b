// The guarantees on the classes of <sidestep/fault_strategy.h>. The property tests and the fuzzer
// share this check.
#pragma once

#include "proptests/guarantees/evidence.h"

namespace sidestep::guarantees {

enum class PublicRule : std::uint8_t { classic, modern };

/// The tables as spec/classic.md and spec/modern.md state them. They do not come from the headers,
/// so a wrong number there breaks a guarantee.
IsolationRule isolation_rule_of(PublicRule rule);

/// Plays scripts on the public classes. The seed decides where the counters start.
Player public_player(PublicRule rule, std::uint32_t seed);

/// Plays the story. If an answer breaks a guarantee that the rule keeps, returns the guarantee and
/// the shrunk story in words. `modern` keeps all seven. `classic` keeps `answers` and `exists`, and
/// the others until the switch is on and a selection is a retry, or finds all brokers isolated.
std::optional<std::string> broken_guarantee(PublicRule rule, const Player& play,
                                            const Story& story);

}  // namespace sidestep::guarantees
