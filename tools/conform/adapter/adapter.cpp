#include "conform/adapter/adapter.h"

#include <algorithm>
#include <boost/json/serialize.hpp>

#include "spec/format/json_form.h"
#include "spec/format/words.h"
#include "support/form.h"
#include "support/json/parse.h"
#include "support/json/printable.h"
#include "support/text.h"

namespace sidestep::conform {
namespace {

/// Bytes of an adapter's error that are kept.
constexpr std::size_t kLongestError = 1000;

CaseResult::Kind result_kind(support::ProcessReply::Kind kind) {
  switch (kind) {
    case support::ProcessReply::Kind::exited:
    case support::ProcessReply::Kind::out_of_memory: return CaseResult::Kind::crashed;
    case support::ProcessReply::Kind::silent: return CaseResult::Kind::hung;
    default: return CaseResult::Kind::garbage;
  }
}

std::string brief_line(const std::string& line) { return in_brief(line, 120); }

json::value parse_line(const std::string& line) {
  try {
    return parse_json(line, DuplicateKeys::refused);
  } catch (const JsonError& error) {
    throw FormError(in_brief(error.place() + ": " + error.text, 300) +
                    "; write logs to stderr. The line: " + brief_line(line));
  }
}

CaseResult result_from_json(const json::value& value, std::size_t events) {
  try {
    Fields fields(value, "result");
    if (const json::value* error = fields.find("error"))
      return {CaseResult::Kind::refused,
              {},
              "the adapter could not execute the case: " +
                  in_brief(Form<std::string>::read(*error, "result.error"), kLongestError)};
    const json::value& outcomes = fields.require("outcomes");
    fields.done();
    if (!outcomes.is_array()) reject("outcomes", "must be an array");
    if (outcomes.get_array().size() != events)
      reject("outcomes", "has " + std::to_string(outcomes.get_array().size()) + " outcomes for " +
                             std::to_string(events) + " events");
    CaseResult result{CaseResult::Kind::outcomes, {}, ""};
    for (const json::value& outcome : outcomes.get_array())
      result.outcomes.push_back(spec::outcome_from_json(
          outcome, "outcomes[" + std::to_string(result.outcomes.size()) + "]"));
    return result;
  } catch (const FormError& error) {
    return {CaseResult::Kind::garbage, {}, error.what()};
  }
}

/// The only result in the answer to a batch of one case. Throws FormError.
const json::value& only_result(const json::value& answer) {
  Fields fields(answer, "answer");
  const json::value& batch = fields.require("batch");
  fields.done();
  if (!batch.is_array()) reject("batch", "must be an array");
  if (batch.get_array().size() != 1)
    reject("batch", "has " + std::to_string(batch.get_array().size()) + " results for 1 case");
  return batch.get_array().front();
}

}  // namespace

CaseResult read_answer(const std::string& line, std::size_t events) {
  return result_from_json(only_result(parse_line(line)), events);
}

Adapter::Adapter(AdapterOptions options, std::string rule)
    : options_(std::move(options)), rule_(std::move(rule)) {
  try {
    start();
  } catch (const support::StartError& error) {
    throw AdapterError(error.what());
  }
}

void Adapter::start() {
  process_ = std::make_unique<support::Process>(options_.command, options_.limits);
  json::object hello{{"protocol", 1}};
  if (!rule_.empty()) hello["rule"] = rule_;
  const support::ProcessReply reply = process_->exchange(
      json::serialize(json::object{{"hello", std::move(hello)}}), options_.start_timeout);
  const std::string hint = reply.kind == support::ProcessReply::Kind::silent
                               ? "; it must flush its output after each line"
                               : "";
  if (reply.kind != support::ProcessReply::Kind::line)
    throw AdapterError(with_stderr("no answer to hello: the adapter " + reply.text + hint));
  try {
    hello_ = hello_from_json(parse_line(reply.text));
  } catch (const FormError& error) {
    throw AdapterError(with_stderr(std::string("no good answer to hello: ") + error.what()));
  }
  if (!rule_.empty() && hello_.rule != rule_)
    throw AdapterError("asked for rule " + rule_ + ", the adapter answers with rule " +
                       printable(hello_.rule));
}

/// Starts a new process after a failure. False: the adapter is given up.
bool Adapter::ready() {
  if (why_given_up_.empty() && !answered_ && faults_ >= options_.max_initial_failures)
    why_given_up_ = "the adapter failed in each of the first " +
                    std::to_string(options_.max_initial_failures) + " cases";
  if (!why_given_up_.empty() || process_) return why_given_up_.empty();
  try {
    start();
  } catch (const std::runtime_error& error) {
    process_.reset();
    why_given_up_ = "the adapter could not be restarted";
    incidents_.push_back(why_given_up_ + ": " + error.what());
  }
  return why_given_up_.empty();
}

std::string Adapter::with_stderr(const std::string& message) const {
  const std::string tail = process_ ? support::last_lines(process_->stderr_tail(), 20) : "";
  // what() ends at a NUL
  return printable(tail.empty() ? message : message + std::string(kStderrHeading) + tail);
}

CaseResult Adapter::exchange(json::object c) {
  const std::size_t events = c.at("events").as_array().size();
  const support::ProcessReply reply = process_->exchange(
      json::serialize(json::object{{"batch", json::array{std::move(c)}}}), options_.timeout);
  if (reply.kind != support::ProcessReply::Kind::line)
    return fail(result_kind(reply.kind), "the adapter " + reply.text);
  try {
    CaseResult result = read_answer(reply.text, events);
    answered_ = true;
    return result;
  } catch (const FormError& error) {
    return fail(CaseResult::Kind::garbage, std::string("the adapter's answer: ") + error.what());
  }
}

/// Ends the process: its next lines might still belong to this case.
CaseResult Adapter::fail(CaseResult::Kind kind, const std::string& message) {
  CaseResult result{kind, {}, with_stderr(message)};
  ++faults_;
  process_.reset();
  return result;
}

CaseResult Adapter::run(const spec::Case& c) {
  return ready() ? exchange(spec::to_json(c, false))
                 : CaseResult{CaseResult::Kind::not_run, {}, "not run: " + why_given_up_};
}

void Adapter::finish() {
  if (!process_) return;
  if (const std::string end = process_->finish(); !end.empty())
    incidents_.push_back(with_stderr("the adapter " + end));
  process_.reset();
}

}  // namespace sidestep::conform
