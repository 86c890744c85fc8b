// sidestep replay: runs vector files and traces on the core, and checks the properties on traces.
#include <CLI/CLI.hpp>
#include <boost/json/serialize.hpp>
#include <iostream>
#include <memory>
#include <optional>

#include "cli/commands.h"
#include "cli/progress.h"
#include "cli/rule_named.h"
#include "conform/compare.h"
#include "conform/json/trace.h"
#include "conform/json/vectors.h"
#include "conform/properties.h"
#include "conform/report/describe.h"
#include "core/executor.h"
#include "support/text.h"

namespace sidestep::cli {
namespace {

struct ReplayCounts {
  std::size_t compared = 0, differences = 0;
  bool complete = true;        ///< every trace has its end mark
  bool breaks_strict = false;  ///< a trace of `strict` breaks a property
};

/// An adapter that exposes all state.
conform::Hello exposes_all() {
  conform::Hello hello;
  hello.events = {"cursor", "entropy"};  // without them the cursors would not be compared
  hello.exposes = {"queues", "cursor", "items", "pick"};
  return hello;
}

std::string as_json(const core::Outcome& outcome) {
  return boost::json::serialize(conform::to_json(outcome));
}

void show_difference(const conform::Case& c, const std::string& rule,
                     const conform::Difference& difference) {
  std::cout << c.id << ", " << rule << ", at event " << difference.event + 1 << " ("
            << conform::describe(c.events[difference.event]) << ")"
            << (difference.member.empty() ? "" : ", in " + difference.member) << ":\n  expected  "
            << as_json(difference.expected) << "\n  core      " << as_json(difference.got) << "\n";
}

/// Compares the core with every expectation of the cases.
ReplayCounts replay_vectors(const std::vector<std::string>& paths) {
  const conform::Hello hello = exposes_all();
  ReplayCounts counts;
  for (const conform::Case& c : conform::load_vectors(paths)) {
    for (const conform::Expectation& expectation : c.expect) {
      for (const std::string& rule : expectation.rules) {
        const std::vector<core::Outcome> got =
            core::run(*core::find_rule(rule), c.settings, c.events);
        const auto difference = conform::first_difference(expectation.outcomes, got, hello);
        ++counts.compared;
        if (!difference) continue;
        ++counts.differences;
        show_difference(c, rule, *difference);
      }
    }
  }
  return counts;
}

/// Compares the core with every step of a trace. Prints only the first difference: later ones may
/// be its consequences.
/// The properties are checked on the recorded outcomes. The Java releases lack most properties, so
/// there a broken one is no failure. `other`: the rule that executes the trace; nullptr: the one
/// that wrote it.
ReplayCounts replay_trace(const std::string& file, const core::Rule* other) {
  conform::TraceReader trace(file);
  const core::Rule& rule = other ? *other : trace.rule();
  core::Executor executor(rule, trace.settings());
  conform::PropertyCheck properties(trace.rule(), trace.settings());
  ReplayCounts counts;
  Progress progress;
  while (const auto step = trace.next()) {
    std::vector<std::string> isolated;
    // or else the producer isolates other brokers
    const bool knows_state = counts.differences == 0 && &rule == &trace.rule();
    const core::Outcome got = executor.step(step->event, knows_state ? &isolated : nullptr);
    properties.step(step->event, step->outcome, isolated);
    if (++counts.compared % 65536 == 0)
      progress.print([&] { return std::to_string(counts.compared) + " events"; });
    if (got == step->outcome) continue;
    if (++counts.differences > 1) continue;
    std::cout << file << ", " << rule.name << ", at event " << counts.compared << " ("
              << conform::describe(step->event) << "):\n  trace  " << as_json(step->outcome)
              << "\n  core   " << as_json(got) << "\n";
  }
  if (!properties.first_broken().empty()) {
    counts.breaks_strict = trace.rule().strict();
    std::cout << file
              << (counts.breaks_strict ? ""
                                       : ", which follows Java " + std::string(trace.rule().name) +
                                             " with its weaknesses")
              << ": " << properties.first_broken() << "\n";
  }
  counts.complete = trace.is_complete();
  return counts;
}

struct ReplayArguments {
  std::vector<std::string> paths;
  std::optional<std::string> rule;
};

int run_replay(const ReplayArguments& arguments) {
  const core::Rule* rule = arguments.rule ? &rule_named(*arguments.rule) : nullptr;
  std::vector<std::string> vectors;
  ReplayCounts events, expectations;
  for (const std::string& path : arguments.paths) {
    if (!conform::TraceReader::is_trace(path)) {
      vectors.push_back(path);
      continue;
    }
    const ReplayCounts counts = replay_trace(path, rule);
    events.compared += counts.compared;
    events.differences += counts.differences;
    events.breaks_strict = events.breaks_strict || counts.breaks_strict;
    if (!counts.complete)
      std::cout << path << ": the end mark is missing, so the trace may be incomplete\n";
  }
  if (!vectors.empty()) expectations = replay_vectors(vectors);
  if (events.compared > 0)
    std::cout << support::counted(events.compared, "event") << ", "
              << support::counted(events.differences, "difference") << "\n";
  if (!vectors.empty())
    std::cout << support::counted(expectations.compared, "expectation") << ", "
              << support::counted(expectations.differences, "difference") << "\n";
  if (events.compared + expectations.compared == 0)
    throw conform::FormError(vectors.empty() ? "the trace has no events, so nothing was compared"
                                             : "the cases have no expectations, so nothing was "
                                               "compared; see: sidestep explain FILE --rule NAME");
  return events.differences + expectations.differences == 0 && !events.breaks_strict ? kExitSuccess
                                                                                     : kExitFailure;
}

}  // namespace

void add_replay(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand(
      "replay", "Run vector files or traces on the core and show where its outcomes differ");
  const auto arguments = std::make_shared<ReplayArguments>();
  command
      ->add_option("FILE", arguments->paths,
                   "vector files, folders of them, or traces of sidestep send")
      ->required()
      ->type_name("");
  command
      ->add_option("--rule", arguments->rule, "execute a trace with this rule instead of its own")
      ->type_name("NAME");
  command->footer(
      "For a trace, it also names the first property that is broken.\nExit code: 0 no difference; "
      "1 a difference, or a broken property in "
      "a trace of strict; 2 the replay could not run.");
  command->callback([arguments, &exit_code] { exit_code = run_replay(*arguments); });
}

}  // namespace sidestep::cli
