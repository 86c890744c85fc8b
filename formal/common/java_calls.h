// Random arguments and printed calls, for the files compare/calls.cpp of classic and modern.
#pragma once

#include <random>
#include <string>

#include "print.h"
#include "sidestep/core/java_common.h"
#include "sidestep/core/java_send.h"

/// Calls a pure function, prints the call for compare.ml, and returns its result.
#define PRINTED(function, ...) \
  printed(#function, [](const auto&... arguments) { return function(arguments...); }, __VA_ARGS__)

namespace sidestep::core::recording {

auto printed(const char* name, auto function, const auto&... arguments) {
  auto result = function(arguments...);
  std::cout << name;
  print_struct(arguments...);
  print(result);
  std::cout << '\n';
  return result;
}

class Random {
 public:
  explicit Random(std::uint64_t seed) : engine_(seed) {}

  template <class T>
  T below(T end) {
    return static_cast<T>(engine_() % static_cast<std::uint64_t>(end));
  }
  bool one_in(int n) { return below(n) == 0; }
  template <class T>
  T one_of(std::initializer_list<T> values) {
    return values.begin()[below(values.size())];
  }

  /// Any int. Most are close to a place where a counter overflows.
  std::int32_t any_int() {
    const std::int32_t offset = below(20);
    return one_of({static_cast<std::int32_t>(engine_()), offset, -offset, java::kIntMax - offset,
                   java::kIntMin + offset});
  }

  /// Java's latency tables, or shorter ones whose durations need not grow.
  template <class Config>
  Config config() {
    Config result{.send_latency_fault_enable = !one_in(4)};
    if (!one_in(4)) return result;
    result.latency_max.resize(below(result.latency_max.size()));
    result.not_available_duration.resize(result.latency_max.size());
    for (Millis& duration : result.not_available_duration) duration = 2000 * below(3);
    return result;
  }

  /// A latency at one of the levels, or just below it.
  Millis latency(const std::vector<Millis>& levels) {
    const Millis level = levels.empty() ? 0 : levels[below(levels.size())];
    return level - below(2);
  }

  java::SendLoop new_send(Millis now) {
    return {.begin_timestamp_first = now,
            .retry_times_when_send_failed = below(4),
            .retry_another_broker_when_not_store_ok = one_in(2),
            .oneway = one_in(8)};
  }

  java::AttemptReport attempt_report() {
    return {static_cast<AttemptOutcome>(below(static_cast<int>(AttemptOutcome::written) + 1)),
            one_of({0, 1, 2, 10, 13, 14, 16, 17, 204, 205, 1500})};
  }

 private:
  std::mt19937_64 engine_;
};

/// The main function of a program with the arguments SEQUENCES and SEED.
inline int print_sequences(int count, char** arguments, void print_sequence(Random&)) {
  if (count != 3) {
    std::cerr << "usage: " << arguments[0] << " SEQUENCES SEED\n";
    return 2;
  }
  std::ios::sync_with_stdio(false);
  Random random(std::stoull(arguments[2]));
  for (std::uint64_t left = std::stoull(arguments[1]); left > 0; --left) print_sequence(random);
  return 0;
}

}  // namespace sidestep::core::recording
