#include "tools/conform/tables.h"

#include <algorithm>
#include <regex>
#include <sstream>

#include "sidestep/support/json/parse.h"
#include "sidestep/testing/java_release.h"

namespace sidestep::conform {

using namespace testing;

namespace {

/// This many selections reveal an available broker, even if the port chooses at random.
constexpr std::size_t kSelectionsPerQueue = 16;
/// Above this latency, no tables are expected to have a further level.
constexpr Millis kMaxLatency = 1'000'000;
constexpr std::size_t kMaxLevels = 32;

/// The answers fit no tables.
struct NoTables {};

/// Whether the broker a gets no message after these calls, while b is healthy.
bool avoids_a(const Runner& runner, std::vector<Call> calls, std::int32_t queues_of_b = 1) {
  const std::vector<Broker> route{{"a", 1}, {"b", queues_of_b}};
  const std::vector<std::string> queues = queues_of(route);
  calls.insert(calls.begin(), SetRoute{"T", route});
  calls.insert(calls.end(), kSelectionsPerQueue * queues.size(), Select{"T"});
  const std::optional<Answers> answers =
      runner({.send_latency_fault_enable = true, .calls = calls});
  const auto is_known = [&](const std::string& answer) {
    return std::ranges::count(queues, answer) > 0;
  };
  if (!answers || !std::ranges::all_of(*answers, is_known)) throw NoTables{};
  return std::ranges::count(*answers, "a/0") == 0;
}

/// Infers a port's latency tables from the brokers that it avoids. Throws NoTables.
class Measurement {
 public:
  Measurement(const Runner& runner, const IsolationRule& expected, bool has_clock)
      : runner_(runner), expected_(expected), has_clock_(has_clock) {}

  IsolationRule run() {
    if (avoids_a(runner_, {})) throw NoTables{};
    std::set<Millis> latencies{0, kMaxLatency};
    for (const auto& level : expected_.levels)
      latencies.insert({std::max<Millis>(level.first - 1, 0), level.first});

    Millis below = -1, isolation_below = 0;
    for (const Millis latency : latencies) {
      const Millis isolation = after_latency(latency);
      find_levels(below, isolation_below, latency, isolation);
      below = latency;
      isolation_below = isolation;
    }
    measured_.after_failure =
        isolation_after({.broker = "a", .latency = 0, .failed = true}, expected_.after_failure);
    // A port that ignores failures, or all latencies, has a bug and not other tables.
    if (measured_.levels.empty()) measured_.levels = expected_.levels;
    if (measured_.after_failure == 0) measured_.after_failure = expected_.after_failure;
    return measured_;
  }

 private:
  Millis after_latency(Millis latency) {
    return isolation_after({"a", latency}, expected_.after_latency(latency));
  }

  /// Mostly the guess is right, and two more runs confirm it.
  Millis isolation_after(const Update& update, Millis guess) {
    if (!avoids_a(runner_, {update})) return 0;
    if (!has_clock_) return std::max(guess, shortest_isolation(expected_));
    const auto lasts_beyond = [&](Millis time) { return avoids_a(runner_, {update, Wait{time}}); };
    if (guess > 0 && lasts_beyond(guess - 1) && !lasts_beyond(guess)) return guess;
    if (lasts_beyond(kMaxWait)) throw NoTables{};
    Millis isolated = 0, available = kMaxWait;
    while (available - isolated > 1) {
      const Millis middle = (isolated + available) / 2;
      if (lasts_beyond(middle))
        isolated = middle;
      else
        available = middle;
    }
    return available;
  }

  /// Finds by bisection the levels that begin above `low`, up to `high`.
  void find_levels(Millis low, Millis isolation_at_low, Millis high, Millis isolation_at_high) {
    if (isolation_at_low == isolation_at_high) return;
    if (high - low == 1) {
      measured_.levels[high] = isolation_at_high;
      if (measured_.levels.size() > kMaxLevels) throw NoTables{};
      return;
    }
    const Millis middle = (low + high) / 2;
    const Millis isolation = isolation_after({"a", middle}, isolation_at_low);
    find_levels(low, isolation_at_low, middle, isolation);
    find_levels(middle, isolation, high, isolation_at_high);
  }

  const Runner& runner_;
  const IsolationRule& expected_;
  bool has_clock_;
  IsolationRule measured_{.levels = {}, .is_modern = expected_.is_modern};
};

}  // namespace

IsolationRule parse_tables(const std::string& text, model::Behaviour release) {
  static const std::regex kEntry(R"((failure|\d{1,6}):(\d{1,9}))");
  IsolationRule rule = isolation_rule_of(release);
  rule.levels.clear();
  std::optional<Millis> after_failure;
  std::istringstream entries(text);
  for (std::string entry; std::getline(entries, entry, ',');) {
    std::smatch parts;
    if (!std::regex_match(entry, parts, kEntry)) {
      throw InvalidInput(
          "--tables: \"" + entry +
          "\" is neither LATENCY:ISOLATION nor failure:ISOLATION, in ms. Example: --tables " +
          tables_as_text(isolation_rule_of(release)));
    }
    const Millis isolation = std::stoll(parts[2]);
    if (parts[1] == "failure") {
      if (after_failure) throw InvalidInput("--tables: failure occurs twice");
      after_failure = isolation;
      continue;
    }
    const Millis latency = std::stoll(parts[1]);
    if (rule.levels.contains(latency))
      throw InvalidInput("--tables: " + parts[1].str() + " occurs twice");
    rule.levels[latency] = isolation;
    const Millis highest = rule.levels.rbegin()->first;
    if (latency < highest)
      throw InvalidInput("--tables: the latencies must ascend, but " + parts[1].str() +
                         " follows " + std::to_string(highest));
  }
  rule.after_failure = after_failure.value_or(rule.after_latency(latency_of_a_failure(release)));
  return rule;
}

std::string tables_as_text(const IsolationRule& rule) {
  std::string text;
  for (const auto& [latency, isolation] : rule.levels)
    text += std::to_string(latency) + ":" + std::to_string(isolation) + ",";
  return text + "failure:" + std::to_string(rule.after_failure);
}

IsolationRule measure_tables(const Runner& runner, const IsolationRule& expected, bool has_clock) {
  try {
    return Measurement(runner, expected, has_clock).run();
  } catch (const NoTables&) {
    return expected;
  }
}

bool isolates_forever(const Runner& runner) {
  try {
    return !avoids_a(runner, {}) &&
           avoids_a(runner, {Update{.broker = "a", .latency = 0, .failed = true}, Wait{kMaxWait}});
  } catch (const NoTables&) {
    return false;
  }
}

bool never_isolates(const Runner& runner) {
  try {
    // A port that scans too few queues shows its isolation only in a longer list. If a gets no
    // message while b has failed, the port isolates the wrong broker.
    for (const std::int32_t queues_of_b : {1, 7})
      for (const Update& update :
           {Update{"a", kMaxLatency},
            Update{.broker = "a", .latency = 0, .failed = true, .reachable = false},
            Update{.broker = "b", .latency = 0, .failed = true, .reachable = false}})
        if (avoids_a(runner, {update}, queues_of_b)) return false;
    return true;
  } catch (const NoTables&) {
    return false;
  }
}

std::optional<std::string> first_difference(const IsolationRule& port,
                                            const IsolationRule& expected, bool has_clock) {
  const auto differ = [&](Millis one, Millis other) {
    return has_clock ? one != other : (one > 0) != (other > 0);
  };
  const auto sentence = [&](const std::string& cause, Millis got, Millis wanted) {
    const std::string isolates =
        has_clock ? "isolates a broker for " + std::to_string(got) + " ms" : "isolates a broker";
    return cause + " " + (got == 0 ? "does not isolate a broker" : isolates) + ", but should " +
           (wanted == 0 ? "not" : "isolate it for " + std::to_string(wanted) + " ms");
  };
  std::map<Millis, Millis> edges = port.levels;
  edges.insert(expected.levels.begin(), expected.levels.end());
  for (const auto& edge : edges) {
    const Millis got = port.after_latency(edge.first), wanted = expected.after_latency(edge.first);
    if (differ(got, wanted))
      return sentence("a latency of " + std::to_string(edge.first) + " ms", got, wanted);
  }
  if (!differ(port.after_failure, expected.after_failure)) return std::nullopt;
  return sentence("a failure", port.after_failure, expected.after_failure);
}

Millis shortest_isolation(const IsolationRule& rule) {
  Millis shortest = rule.after_failure > 0 ? rule.after_failure : kMaxWait;
  for (const auto& level : rule.levels)
    if (level.second > 0) shortest = std::min(shortest, level.second);
  return shortest;
}

}  // namespace sidestep::conform
