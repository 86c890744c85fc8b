#include "tools/check/program.h"

#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <random>

#include "sidestep/support/json/printable.h"
#include "sidestep/support/text.h"
#include "tools/common/harness/usage.h"

namespace sidestep::check {
namespace {

const std::string kAddressVariable = "NAMESRV_ADDR";
/// Marks the processes of one case, also those that leave their group. The address alone would not
/// do: a program in another network namespace may have the same one.
const std::string kRunVariable = "SIDESTEP_RUN";
constexpr std::size_t kMaxOutput = 16 * common::kMebibyte;
constexpr Millis kInspection = 1000, kMaxSearchPause = 10000;
/// After stdout has closed: how long stderr may still bring the reason, and the process may live.
constexpr Millis kStderrGrace = 100, kExitGrace = 5000;

/// What looks like a torn error may be a log of a send that goes on. Most sends end sooner than
/// this.
constexpr Millis kTornErrorGrace = 5000;

constexpr std::size_t kQuotedBytes = 200;  ///< of a line that cannot be read

constexpr std::array<std::string_view, 3> kResultWords{"ok", "error", "unsupported"};

/// Other output tears a result now and then. More guesses than these show a slip in the program's
/// format, which could hide a failure: a guess is never a second result, and the wait for a whole
/// error keeps the next sends from meeting the fault.
constexpr int kMaxGuesses = 3;

/// Removes the first word from the line, its end, which is one of `ends`, and the blanks after it.
std::string_view take_word(std::string_view& line, std::string_view ends) {
  const std::string_view word = line.substr(0, line.find_first_of(ends));
  line.remove_prefix(std::min(line.find_first_not_of(" \t", word.size() + 1), line.size()));
  return word;
}

std::optional<ResultLine> parse_result(std::string_view line, const Record& record) {
  const std::string_view whole = line.substr(0, line.find_last_not_of(" \t\r\n") + 1);
  line = whole;
  const std::string_view word = take_word(line, " \t");
  const std::string_view body = take_word(line, " \t:");
  if (std::ranges::count(kResultWords, word) == 0 || !body.starts_with(kBodyPrefix))
    return std::nullopt;
  const std::optional<std::size_t> send = send_named_in(body, record);
  if (!send) return std::nullopt;
  return ResultLine{.word = std::string(word),
                    .send = *send,
                    .text = printable_line(line, /*max_bytes=*/300),
                    .line = printable_line(whole, kQuotedBytes),
                    .at = record.now(),
                    .is_torn = body != name_of(*send) && body != record.body_of(*send),
                    .has_punctuation = body.find_first_of(",;.=|") != std::string_view::npos};
}

}  // namespace

Program::Program(boost::asio::io_context& io, const ProgramOptions& options,
                 const std::string& name_server, Record& record)
    : options_(options),
      run_(std::to_string(std::random_device()()) + "@" + name_server),
      record_(record),
      child_(io, options.command, {{kAddressVariable, name_server}, {kRunVariable, run_}}),
      inspected_at_(record.now()) {
  child_.in.non_blocking(true);
}

void Program::start() {
  read(out_);
  read(err_);
}

void Program::write_line() {
  const SendRecord& send = record_.sends.back();
  const std::string line = send.topic + " " + record_.body_of(record_.sends.size() - 1) +
                           (send.key.empty() ? "" : " " + send.key) + "\n";
  boost::system::error_code ignored;  // a program that does not get the line prints no result
  child_.in.write_some(boost::asio::buffer(line), ignored);
}

void Program::end_input() {
  boost::system::error_code ignored;
  child_.in.close(ignored);
}

void Program::read(Output& output) {
  output.pipe.async_read_some(
      boost::asio::buffer(output.chunk),
      [this, &output, self = shared_from_this()](auto error, std::size_t size) {
        if (is_stopped_) return;
        if (error) {
          record_.note(output.rest);
          if (&output == &out_) closed_at_ = record_.now();
          return;
        }
        take_lines(output, size);
        output_size_ += size;
        if (output_size_ > kMaxOutput)
          return fail("wrote more than " + std::to_string(kMaxOutput / common::kMebibyte) +
                      " MiB of output");
        read(output);
      });
}

void Program::take_lines(Output& output, std::size_t size) {
  std::string_view unread(output.chunk.data(), size);
  for (auto end = unread.find('\n'); end != std::string_view::npos; end = unread.find('\n')) {
    output.rest += unread.substr(0, end + 1);
    unread.remove_prefix(end + 1);
    const std::string_view line = support::without_byte_order_mark(output.rest);
    const bool is_result = &output == &out_ && take_result(line);
    if (!is_result) record_.note(line);
    output.rest.clear();
  }
  output.rest += unread;
}

/// A program that writes a result in several calls may get lines of another thread in between.
bool Program::take_result(std::string_view line) {
  std::optional<ResultLine> result = parse_result(line, record_);
  if (!result && !torn_word_.empty()) {
    result = parse_result(torn_word_ + " " + boost::trim_left_copy(std::string(line)), record_);
    if (result) result->is_torn = true;
  }
  // A guess must not convict the program of a second result, or of a false one.
  const auto is_plausible = [&](const SendRecord& send) {
    return send.results == 0 && (result->word != "ok" || is_confirmed(send, record_.now()));
  };
  if (!result || (result->is_torn && !is_plausible(record_.sends[result->send]))) {
    note_fragments(line);
    return false;
  }
  if (result->is_torn) torn_word_.clear();
  if (result->is_torn && result->word != "ok")
    torn_errors_.push_back(*result);
  else
    record_result(*result);
  return true;
}

void Program::record_result(const ResultLine& result) {
  has_result_ = true;
  guesses_in_a_row_ = result.is_torn ? guesses_in_a_row_ + 1 : 0;
  const bool is_guessed_error = result.is_torn && result.word != "ok";
  if (is_guessed_error) ++guessed_errors_;
  const bool is_slip = std::max(guesses_in_a_row_, guessed_errors_) > kMaxGuesses ||
                       (is_guessed_error && result.has_punctuation);
  if (is_slip && !record_.failure)
    record_.failure = {ProgramFailure::Kind::torn_result,
                       "prints results in another format, such as: " + result.line};
  SendRecord& send = record_.sends[result.send];
  if (result.is_torn)
    guessed_.insert(result.send);
  else if (guessed_.erase(result.send) > 0)
    send.results = 0;  // the guess was a log line
  ++send.results;
  if (send.results > 1) return;
  send.ended = result.at;
  send.is_ok = result.word == "ok";
  send.error = send.is_ok ? "" : result.text;
  // Every client must support the other sends, so for them this result is an error.
  const bool is_optional =
      !send.key.empty() || record_.has_two_name_servers || record_.hosts != Hosts::ipv4;
  if (result.word == "unsupported" && is_optional) record_.unsupported = send.error;
}

void Program::note_fragments(std::string_view line) {
  for (const std::string_view word : kResultWords)
    if (line.starts_with(word)) torn_word_ = word;
  const std::size_t at = line.find(kBodyPrefix);
  if (at == std::string_view::npos) return;
  const std::string before =
      boost::trim_right_copy_if(std::string(line.substr(0, at)), !boost::is_alnum());
  const auto precedes_name = [&](std::string_view word) { return boost::iends_with(before, word); };
  if (!before.empty() && std::ranges::none_of(kResultWords, precedes_name)) return;
  // By the prefix, because the other output may begin with the digits of a date.
  for (std::size_t send = 0; send < record_.sends.size(); ++send)
    if (record_.sends[send].results == 0 && line.substr(at).starts_with(name_of(send)))
      fragments_[send] =
          printable_line(line.substr(0, line.find_last_not_of("\r\n") + 1), kQuotedBytes);
}

std::optional<std::string> Program::torn_result() const {
  for (const auto& [send, line] : fragments_)
    if (record_.sends[send].results == 0) return line;
  return std::nullopt;
}

void Program::inspect() {
  const Millis now = record_.now();
  while (!torn_errors_.empty() && now - torn_errors_.front().at > kTornErrorGrace) {
    if (record_.sends[torn_errors_.front().send].results == 0) record_result(torn_errors_.front());
    torn_errors_.pop_front();
  }
  if (closed_at_ && child_.in.is_open() && now - *closed_at_ > kStderrGrace) {
    if (const std::optional<int> status = child_.status())
      return fail(common::describe_status(*status));
    if (now - *closed_at_ > kExitGrace) return fail("closed its stdout");
  }
  if (now - inspected_at_ < kInspection) return;
  if (now >= next_search_) {
    // The search is expensive, and most programs start all their processes early.
    processes_ = common::members_of(child_.id());
    next_search_ = now + std::min(now - started_at_, kMaxSearchPause);
  }
  if (common::memory_of(processes_) > options_.memory)
    return fail("used more than " + std::to_string(options_.memory / common::kMebibyte) +
                " MiB of memory");
  auto before = std::exchange(waits_, common::waits_for_processor(processes_));
  // A thread is starved if it has waited for a processor during half of the time.
  const auto was_cpu_starved = [&](const auto& wait) {
    return 2 * (wait.second - before[wait.first]) > std::chrono::milliseconds(now - inspected_at_);
  };
  if (std::ranges::any_of(waits_, was_cpu_starved)) record_.held_up.push_back({inspected_at_, now});
  inspected_at_ = now;
}

void Program::fail(const std::string& failure) {
  if (!record_.failure) record_.failure = {ProgramFailure::Kind::crash, failure};
}

void Program::stop() {
  is_stopped_ = true;
  child_.kill();
  for (const pid_t process : common::processes_with_variable(kRunVariable + "=" + run_))
    ::kill(process, SIGKILL);
}

}  // namespace sidestep::check
