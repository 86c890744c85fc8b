// What tools/conform reads: vector files, traces and the answers of adapters. A bad text gives a
// FormError or a JsonError and nothing else. A valid text keeps its value when it is written and
// read again. The core executes any events of such a text.
#include <sys/mman.h>
#include <unistd.h>

#include <algorithm>
#include <boost/json/serialize.hpp>

#include "conform/trace.h"
#include "core/executor.h"
#include "fuzz/outer/conform_answers.h"

using namespace sidestep;
using namespace sidestep::fuzz;

namespace {

/// Writes a value as text and parses the text. Fault 1: texts end at a NUL. Fault 2: large numbers
/// lose digits, as in a float.
boost::json::value through_text(boost::json::value value) {
  if (auto* object = value.if_object())
    for (auto& [key, member] : *object) member = through_text(std::move(member));
  if (auto* array = value.if_array())
    for (auto& element : *array) element = through_text(std::move(element));
  if (auto* text = value.if_string(); planted == 1 && text != nullptr)
    text->resize(std::min(text->find('\0'), text->size()));
  if (auto* number = value.if_int64();
      planted == 2 && number != nullptr && *number < core::kTimeEnd)
    *number = static_cast<std::int64_t>(static_cast<float>(*number));
  return parse_json(boost::json::serialize(value), DuplicateKeys::refused);
}

/// The case is executed as `strict`, and as the rule that its id names, or else as the oldest one.
void check_case(const spec::Case& c) {
  require(spec::case_from_json(through_text(spec::to_json(c, true)), "") == c,
          "a case changes when it is written and read");
  const core::Rule* const named = core::find_rule(c.id);
  core::run(named != nullptr ? *named : core::rules().front(), c.settings, c.events);
  core::Executor strict(core::rules().back(), c.settings);
  for (const core::Event& event : c.events) {
    const core::Outcome outcome = strict.step(event);
    if (!std::holds_alternative<core::Chosen>(outcome)) continue;
    const std::uint32_t position = strict.notes().at(strict.notes().size() - 1).position;
    const auto topic = std::get<core::Snapshot>(strict.step(core::Inspect{}))
                           .topics.at(std::get<core::Select>(event).topic);
    require(topic.queues.at(position) == std::get<core::Chosen>(outcome).queue,
            "the explanation names another queue than the chosen one");
  }
}

void check_outcome(const core::Outcome& outcome) {
  require(spec::outcome_from_json(through_text(spec::to_json(outcome)), "") == outcome,
          "an outcome changes");
}

/// Traces are read only from files.
void check_trace(std::string_view text) {
  static const int file = memfd_create("trace", 0);
  static const std::string name = "/proc/self/fd/" + std::to_string(file);
  require(ftruncate(file, 0) == 0 &&
              pwrite(file, text.data(), text.size(), 0) == static_cast<ssize_t>(text.size()),
          "no memory for a file");
  conform::TraceReader reader(name);
  while (const auto step = reader.next()) {
    require(spec::event_from_json(through_text(spec::to_json(step->event)), "") == step->event,
            "an event changes");
    check_outcome(step->outcome);
  }
}

}  // namespace

extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  const std::string_view text(reinterpret_cast<const char*>(data), size);
  try {
    if (text.starts_with("{\"version\":"))
      for (const spec::Case& c : spec::read_cases("f", text)) check_case(c);
    else if (text.starts_with("{\"trace\":"))
      check_trace(text);
    else if (text.starts_with("{\"batch\":"))
      check_batch(std::string(text), check_outcome);
    else
      check_hello(text);
  } catch (const FormError&) {
  } catch (const JsonError&) {
  }
  return 0;
}
