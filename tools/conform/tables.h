// The two tables of a port: as a user names them, and as the port's answers show them.
#pragma once

#include "sidestep/testing/judge.h"

namespace sidestep::conform {

/// Reads the value of --tables, such as "550:30000,1000:60000,failure:600000". Without `failure`, a
/// failure counts as the same latency as in the release. Throws InvalidInput that names the bad
/// part.
testing::IsolationRule parse_tables(const std::string& text, model::Behaviour release);
/// What parse_tables() reads.
std::string tables_as_text(const testing::IsolationRule& rule);

/// The tables that the port follows. Without a clock, the answers show only which updates isolate,
/// and the times come from `expected`. If the answers fit no tables, because the selection is
/// wrong, the result is `expected`.
testing::IsolationRule measure_tables(const testing::Runner& runner,
                                      const testing::IsolationRule& expected, bool has_clock);

/// Whether a failure still isolates a broker after the longest Wait.
bool isolates_forever(const testing::Runner& runner);

/// Whether a broker keeps getting messages after the worst updates.
bool never_isolates(const testing::Runner& runner);

/// Says in one sentence where the tables first differ. nullopt: they isolate alike.
std::optional<std::string> first_difference(const testing::IsolationRule& port,
                                            const testing::IsolationRule& expected, bool has_clock);

/// The shortest isolation that the tables give, in ms; kMaxWait if they give none.
testing::Millis shortest_isolation(const testing::IsolationRule& rule);

}  // namespace sidestep::conform
