// sidestep replay: runs vector files and traces on the core, and checks the properties on traces.
#include <CLI/CLI.hpp>
#include <boost/json/serialize.hpp>
#include <iostream>
#include <memory>
#include <optional>

#include "check/compare.h"
#include "check/json/trace.h"
#include "check/json/vectors.h"
#include "check/properties.h"
#include "check/report/describe.h"
#include "check/text.h"
#include "cli/commands.h"
#include "cli/progress.h"
#include "cli/revision_named.h"
#include "core/executor.h"

namespace sidestep::cli {
namespace {

struct ReplayCounts {
  std::size_t compared = 0, differences = 0;
  bool complete = true;        ///< every trace has its end mark
  bool breaks_strict = false;  ///< a trace of `strict` breaks a property
};

/// An adapter that exposes all state.
check::Hello exposes_all() {
  check::Hello hello;
  hello.events = {"cursor", "entropy"};  // without them the cursors would not be compared
  hello.exposes = {"queues", "cursor", "items", "pick"};
  return hello;
}

std::string as_json(const core::Outcome& outcome) { return boost::json::serialize(check::to_json(outcome)); }

void show_difference(const check::Case& c, const std::string& revision, const check::Difference& difference) {
  std::cout << c.id << ", " << revision << ", at event " << difference.event + 1 << " (" << check::describe(c.events[difference.event])
            << ")" << (difference.member.empty() ? "" : ", in " + difference.member) << ":\n  expected  " << as_json(difference.expected)
            << "\n  core      " << as_json(difference.got) << "\n";
}

/// Compares the core with every expectation of the cases.
ReplayCounts replay_vectors(const std::vector<std::string>& paths) {
  const check::Hello hello = exposes_all();
  ReplayCounts counts;
  for (const check::Case& c : check::load_vectors(paths)) {
    for (const check::Expectation& expectation : c.expect) {
      for (const std::string& revision : expectation.revisions) {
        const std::vector<core::Outcome> got = core::run(*core::find_revision(revision), c.settings, c.events);
        const auto difference = check::first_difference(expectation.outcomes, got, hello);
        ++counts.compared;
        if (!difference) continue;
        ++counts.differences;
        show_difference(c, revision, *difference);
      }
    }
  }
  return counts;
}

/// Compares the core with every step of a trace. Prints only the first difference: later ones may be its consequences.
/// The properties are checked on the recorded outcomes. The Java releases lack most properties, so there a broken one is no failure.
/// `other`: the revision that executes the trace; nullptr: the one that wrote it.
ReplayCounts replay_trace(const std::string& file, const core::Revision* other) {
  check::TraceReader trace(file);
  const core::Revision& revision = other ? *other : trace.revision();
  core::Executor executor(revision, trace.settings());
  check::PropertyCheck properties(trace.revision(), trace.settings());
  ReplayCounts counts;
  Progress progress;
  while (const auto step = trace.next()) {
    std::vector<std::string> isolated;
    const bool knows_state = counts.differences == 0 && &revision == &trace.revision();  // or else the producer isolates other brokers
    const core::Outcome got = executor.step(step->event, knows_state ? &isolated : nullptr);
    properties.step(step->event, step->outcome, isolated);
    if (++counts.compared % 65536 == 0) progress.print([&] { return std::to_string(counts.compared) + " events"; });
    if (got == step->outcome) continue;
    if (++counts.differences > 1) continue;
    std::cout << file << ", " << revision.name << ", at event " << counts.compared << " (" << check::describe(step->event)
              << "):\n  trace  " << as_json(step->outcome) << "\n  core   " << as_json(got) << "\n";
  }
  if (!properties.first_broken().empty()) {
    counts.breaks_strict = trace.revision().strict();
    std::cout << file << (counts.breaks_strict ? "" : ", which follows Java " + std::string(trace.revision().name) + " with its weaknesses")
              << ": " << properties.first_broken() << "\n";
  }
  counts.complete = trace.is_complete();
  return counts;
}

struct ReplayArguments {
  std::vector<std::string> paths;
  std::optional<std::string> revision;
};

int run_replay(const ReplayArguments& arguments) {
  const core::Revision* revision = arguments.revision ? &revision_named(*arguments.revision) : nullptr;
  std::vector<std::string> vectors;
  ReplayCounts events, expectations;
  for (const std::string& path : arguments.paths) {
    if (!check::TraceReader::is_trace(path)) {
      vectors.push_back(path);
      continue;
    }
    const ReplayCounts counts = replay_trace(path, revision);
    events.compared += counts.compared;
    events.differences += counts.differences;
    events.breaks_strict = events.breaks_strict || counts.breaks_strict;
    if (!counts.complete) std::cout << path << ": the end mark is missing, so the trace may be incomplete\n";
  }
  if (!vectors.empty()) expectations = replay_vectors(vectors);
  if (events.compared > 0)
    std::cout << check::counted(events.compared, "event") << ", " << check::counted(events.differences, "difference") << "\n";
  if (!vectors.empty())
    std::cout << check::counted(expectations.compared, "expectation") << ", " << check::counted(expectations.differences, "difference")
              << "\n";
  if (events.compared + expectations.compared == 0)
    throw check::FormError(vectors.empty()
                               ? "the trace has no events, so nothing was compared"
                               : "the cases have no expectations, so nothing was compared; see: sidestep explain FILE --revision NAME");
  return events.differences + expectations.differences == 0 && !events.breaks_strict ? kExitSuccess : kExitFailure;
}

}  // namespace

void add_replay(CLI::App& app, int& exit_code) {
  CLI::App* command = app.add_subcommand("replay", "Run vector files or traces on the core and show where its outcomes differ");
  const auto arguments = std::make_shared<ReplayArguments>();
  command->add_option("FILE", arguments->paths, "vector files, folders of them, or traces of sidestep send")->required()->type_name("");
  command->add_option("--revision", arguments->revision, "execute a trace with this revision instead of its own")->type_name("NAME");
  command->footer(
      "For a trace, it also names the first property that is broken.\nExit code: 0 no difference; 1 a difference, or a broken property in "
      "a trace of strict; 2 the replay could not run.");
  command->callback([arguments, &exit_code] { exit_code = run_replay(*arguments); });
}

}  // namespace sidestep::cli
