// What a release of the Java client does with a script, according to its row in the core.
#pragma once

#include "core/rule.h"
#include "proptests/guarantees/judge.h"

namespace sidestep::guarantees {

/// The default tables of a Java release, without the levels that isolate for 0 ms.
IsolationRule isolation_rule_of(const core::Rule& release);

/// The latency that a failed attempt counts as, in ms.
Millis latency_of_a_failure(const core::Rule& release);

/// Plays scripts on the release's row, which gets the tables of `rule`. Each play starts the
/// counters at other numbers, far from their overflow. Two players give the same series of answers.
Player java_player(const core::Rule& release, const IsolationRule& rule);

}  // namespace sidestep::guarantees
