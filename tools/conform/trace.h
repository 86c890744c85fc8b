// Traces: files with the events that a producer's rule executed. The first line is
// {"trace":1,"rule":"strict","settings":{…}}. Each event has a line {"event":{…},"outcome":{…}}.
// The last line is {"end":N}, with the number of events. Spec: spec/adapter.md, "Traces".
#pragma once

#include <cstddef>
#include <fstream>
#include <optional>
#include <string>

#include "core/rule.h"
#include "spec/format/json_form.h"

namespace sidestep {
class Fields;
}

namespace sidestep::conform {

inline constexpr std::int64_t kTraceVersion = 1;

class TraceWriter {
 public:
  /// Throws FormError if the file can't be written.
  TraceWriter(const std::string& file, const std::string& rule, const core::Settings& settings);
  void add(const core::Event& event, const core::Outcome& outcome);
  /// Writes the end mark. Throws FormError if the trace is incomplete.
  void close();

 private:
  std::string file_;
  std::ofstream out_;
  std::size_t events_ = 0;
};

struct TraceStep {
  core::Event event;
  core::Outcome outcome;
};

class TraceReader {
 public:
  /// Throws FormError if the file can't be read or is not a trace.
  explicit TraceReader(const std::string& file);

  /// Whether `file` is a regular file that begins like a trace.
  static bool is_trace(const std::string& file);

  const core::Rule& rule() const { return *rule_; }
  const core::Settings& settings() const { return settings_; }
  /// The next step. nullopt: the end. Throws FormError with file, line and part, also for an
  /// incomplete line.
  std::optional<TraceStep> next();
  /// After the last step: whether there was an end mark. Without it, lines may be missing.
  bool is_complete() const { return complete_; }

 private:
  bool read_line();
  void read_end(Fields fields);

  std::string file_;
  std::ifstream in_;
  std::string line_;
  std::size_t number_ = 0;  ///< of the current line
  bool complete_ = false;
  const core::Rule* rule_ = nullptr;
  core::Settings settings_;
};

}  // namespace sidestep::conform
