// The simulator as a WebAssembly module. worker.js calls it, with JSON texts in both directions.
#include <boost/json/src.hpp>
#include <cstdlib>

#include "fault_strategy.h"
#include "simulator/report.h"

namespace json = boost::json;
using namespace sidestep;

namespace {

/// The returned string is valid until the next call.
const char* respond(const json::value& value) {
  static std::string text;
  text = json::serialize(value);
  return text.c_str();
}

double in_ms(double time) { return time / simulator::kMillisecond; }

json::value figures_of(const simulator::Statistics& statistics) {
  json::array seconds;
  for (const simulator::SecondStats& second : statistics.seconds()) {
    std::vector<simulator::Micros> times = second.times();
    seconds.push_back({{"attempts", json::value_from(second.attempts)},
                       {"failed", second.failed.size()},
                       {"p99", in_ms(simulator::percentile(times, 99))}});
  }
  const simulator::Summary summary = statistics.summary();
  return {{"messages", summary.messages},
          {"failed", summary.failed},
          {"mean", in_ms(summary.mean)},
          {"seconds", seconds}};
}

template <class Rule>
json::object tables_of() {
  const typename Rule::Pure rule;
  const auto row = [&](const core::Millis* levels) {
    return json::array(levels, levels + rule.levels);
  };
  return {{"latency", row(rule.latency_max)}, {"isolation", row(rule.not_available_duration)}};
}

}  // namespace

extern "C" {

[[noreturn, clang::import_module("page"), clang::import_name("fail")]] void fail(const char* text);

// The C++ library for WebAssembly cannot unwind the stack. So an exception goes straight to the
// page, which starts the module anew for each call.
void* __cxa_allocate_exception(std::size_t size) { return std::malloc(size); }
void __cxa_throw(void* thrown, void*, void*) { fail(static_cast<std::exception*>(thrown)->what()); }

// The module has one thread, which never exits.
int __cxa_thread_atexit(void (*)(void*), void*, void*) { return 0; }

[[clang::export_name("allocate")]] void* allocate(std::size_t size) { return std::malloc(size); }

/// `classic` and `modern`, with their two tables in ms.
[[clang::export_name("java_rules")]] const char* java_rules() {
  return respond({{"classic", tables_of<Classic>()}, {"modern", tables_of<Modern>()}});
}

/// Does what `sidestep simulate scenario.json --clients clients.json` does with these two texts.
[[clang::export_name("run")]] const char* run(const char* scenario, const char* clients) {
  simulator::ScenarioRuns results{{"scenario", simulator::read_scenario(scenario)}, {}};
  json::array runs;
  for (const simulator::ClientConfig& client : simulator::read_clients(clients)) {
    const simulator::Statistics statistics =
        simulator::simulate(results.scenario, client, simulator::RunOptions{}.seed);
    results.runs.push_back({client, statistics.summary()});
    runs.push_back(figures_of(statistics));
  }
  return respond({{"report", simulator::scenario_report(results)}, {"runs", runs}});
}
}
