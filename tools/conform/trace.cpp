#include "conform/trace.h"

#include <fcntl.h>
#include <unistd.h>

#include <boost/json/serialize.hpp>
#include <filesystem>

#include "spec/format/form_case.h"
#include "support/json/parse.h"
#include "support/text.h"

namespace sidestep::conform {

namespace {

constexpr std::string_view kTracePrefix = "{\"trace\":";

/// Creates a file that only its owner may read, because a trace has topics and addresses. Returns
/// its name. Leaves an existing file alone.
const std::string& create_private_file(const std::string& file) {
  const int fresh = open(file.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, S_IRUSR | S_IWUSR);
  if (fresh >= 0) close(fresh);
  return file;
}

/// Throws FormError.
json::value parse_trace_line(const std::string& line, const std::string& where) {
  try {
    return parse_json(line, DuplicateKeys::refused);
  } catch (const JsonError& error) {
    reject(where, error.place() + ": " + error.text);
  }
}

}  // namespace

TraceWriter::TraceWriter(const std::string& file, const std::string& rule,
                         const core::Settings& settings)
    : file_(create_private_file(file)), out_(file) {
  if (!out_) throw FormError(file + ": can't be written");
  out_ << json::serialize(json::object{
              {"trace", kTraceVersion}, {"rule", rule}, {"settings", spec::to_json(settings)}})
       << '\n';
}

void TraceWriter::add(const core::Event& event, const core::Outcome& outcome) {
  out_ << json::serialize(
              json::object{{"event", spec::to_json(event)}, {"outcome", spec::to_json(outcome)}})
       << '\n';
  ++events_;
}

void TraceWriter::close() {
  out_ << json::serialize(json::object{{"end", events_}}) << '\n';
  out_.close();
  if (!out_) throw FormError(file_ + ": could not be written completely");
}

bool TraceReader::is_trace(const std::string& file) {
  std::error_code error;
  // opening a pipe blocks until the other end is open
  if (!std::filesystem::is_regular_file(file, error)) return false;
  std::ifstream in(file);
  std::string beginning(kTracePrefix.size(), '\0');
  in.read(beginning.data(), std::ssize(beginning));
  return in && beginning == kTracePrefix;
}

TraceReader::TraceReader(const std::string& file) : file_(file), in_(file) {
  if (!read_line()) throw FormError(file + ": can't be read, or is empty");
  const json::value head = parse_trace_line(line_, file_ + ":1");
  Fields fields(head, file_ + ":1");
  const json::value& version = fields.require("trace");
  if (version != kTraceVersion)
    throw FormError(file_ + ":1: trace: version " + json::serialize(version) + " is not " +
                    std::to_string(kTraceVersion));
  const json::value* named = fields.find("rule");
  const std::string rule =
      named ? Form<std::string>::read(*named, fields.path_of("rule")) : "strict";
  rule_ = core::find_rule(rule);
  if (rule_ == nullptr) reject(fields.path_of("rule"), "no such rule; see: sidestep list rules");
  settings_ = Form<core::Settings>::read(fields.require("settings"), fields.path_of("settings"));
  fields.done();
}

bool TraceReader::read_line() {
  ++number_;
  return static_cast<bool>(std::getline(in_, line_));
}

void TraceReader::read_end(Fields fields) {
  const std::size_t events = number_ - 2;  // without the first line and this one
  if (const json::value& announced = fields.require("end"); announced != events)
    throw FormError(fields.path_of("end") + ": " + json::serialize(announced) +
                    " events announced, but the trace has " + support::counted(events, "event"));
  fields.done();
  complete_ = true;
}

std::optional<TraceStep> TraceReader::next() {
  if (!read_line()) return std::nullopt;
  const std::string where = file_ + ":" + std::to_string(number_);
  const json::value value = parse_trace_line(line_, where);
  Fields fields(value, where);
  if (complete_) throw FormError(where + ": unexpected line after the end of the trace");
  if (fields.find("end") != nullptr) {
    read_end(std::move(fields));
    return next();
  }
  TraceStep step{spec::event_from_json(fields.require("event"), fields.path_of("event")),
                 spec::outcome_from_json(fields.require("outcome"), fields.path_of("outcome"))};
  fields.done();
  return step;
}

}  // namespace sidestep::conform
