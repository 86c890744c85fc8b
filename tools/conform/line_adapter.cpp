#include "tools/conform/line_adapter.h"

#include <algorithm>
#include <future>
#include <sstream>
#include <thread>

#include "sidestep/support/text.h"
#include "tools/common/text_layout.h"

namespace sidestep::conform {

using namespace testing;
using std::chrono::milliseconds;

namespace {

/// An answer follows this mark. All other output belongs to the port or to its test runner.
constexpr std::string_view kMark = "sidestep: ";
constexpr std::size_t kShownBytes = 200, kShownBytesOfALine = 400, kShownBytesOfAScript = 600;
constexpr int kShownLines = 30, kShownFrames = 2;
constexpr std::chrono::seconds kSlowStart{3};

constexpr const char* kHowToAnswer =
    "An adapter answers each `select`, and no other line, with a line such as `sidestep: a/0`. It "
    "must flush stdout. A test runner must pass stdin and stdout through. See "
    "docs/test-your-port.md.";

/// Follows each script. One answer too many or too few would shift all later ones, and so give
/// false findings.
constexpr const char* kEndMark = "case off\nroute T Z 4\nselect T -\n";
bool is_end_mark(const std::string& answer) { return answer.starts_with("Z/"); }

/// The longer of two clocks' times. The steady clock does not count the sleep of a laptop.
class Stopwatch {
 public:
  milliseconds elapsed() const {
    return std::max(std::chrono::ceil<milliseconds>(std::chrono::steady_clock::now() - steady_),
                    std::chrono::ceil<milliseconds>(std::chrono::system_clock::now() - system_));
  }

 private:
  std::chrono::steady_clock::time_point steady_ = std::chrono::steady_clock::now();
  std::chrono::system_clock::time_point system_ = std::chrono::system_clock::now();
};

/// Java, JavaScript and C# print an exception's message first, and then a line for each frame.
std::string with_short_stack_traces(const std::string& text) {
  std::istringstream lines(text);
  std::string kept;
  int frames = 0;
  for (std::string line; std::getline(lines, line);) {
    const std::size_t indent = line.find_first_not_of(" \t");
    const bool is_frame = indent > 0 && indent < line.size() && line.compare(indent, 3, "at ") == 0;
    frames = is_frame ? frames + 1 : 0;
    if (frames <= kShownFrames) kept += line.substr(0, kShownBytesOfALine) + "\n";
    if (frames == kShownFrames + 1) kept += line.substr(0, indent) + "...\n";
  }
  return kept;
}

std::string quoted_output(const std::string& stream, const std::string& text) {
  if (text.empty()) return "";
  std::string quoted = "\nlast lines of " + stream + ":";
  std::istringstream lines(common::last_lines(with_short_stack_traces(text), kShownLines));
  for (std::string line; std::getline(lines, line);) quoted += "\n> " + line;
  return quoted;
}

}  // namespace

LineAdapter::Transcript LineAdapter::run(const Script& script, milliseconds timeout) {
  if (!process_) start();
  const auto selections = std::ranges::count_if(
      script.calls, [](const Call& call) { return std::holds_alternative<Select>(call); });
  const std::string lines = lines_of(script);
  Transcript transcript =
      exchange(lines + kEndMark, static_cast<std::size_t>(selections) + 1, timeout);
  Answers& answers = transcript.answers;
  const bool is_complete = std::ssize(answers) > selections;
  const bool has_failed = !queue_of(answers.back());
  if (!has_failed && (!is_complete || !is_end_mark(answers.back()))) {
    throw AdapterError(std::string("the adapter gave ") + (is_complete ? "more" : "fewer") +
                       " answers than these lines have selections:\n" +
                       lines.substr(0, kShownBytesOfAScript) +
                       (lines.size() > kShownBytesOfAScript ? "...\n" : "") + kHowToAnswer);
  }
  // A failure at the end mark counts for the last selection.
  if (is_complete) answers.erase(answers.end() - (has_failed ? 2 : 1));
  return transcript;
}

std::string LineAdapter::finish() {
  const std::string failure = process_ ? process_->finish() : "";
  return failure.empty() ? "" : failure + quoted_output("stderr", process_->stderr_tail());
}

void LineAdapter::start() {
  try {
    process_ = std::make_unique<common::Process>(options_.command, options_.limits);
  } catch (const common::StartError& error) {
    throw AdapterError(error.what());
  }
  // An adapter that answers too many lines would shift all answers. Two topics reveal that.
  // The calls are as plain as possible, so that a crash of the port comes later, as a finding.
  const Script greeting{
      .send_latency_fault_enable = false,
      .calls = {SetRoute{"T", {{"a", 4}}}, Select{"T"}, SetRoute{"U", {{"b", 4}}}, Select{"U"}}};
  std::future<void> notice;
  std::promise<void> started;  // its destructor ends the wait
  notice = std::async(std::launch::async, [this, done = started.get_future()] {
    if (done.wait_for(kSlowStart) == std::future_status::timeout && options_.on_slow_start)
      options_.on_slow_start();
  });
  const Answers answers =
      exchange(lines_of(greeting), /*selections=*/2, options_.start_timeout).answers;
  const std::optional<model::Queue> last = queue_of(answers.back());
  if (last && last->broker == "b" && queue_of(answers.front())->broker == "a") return;
  throw AdapterError("the adapter got these lines:\n" + lines_of(greeting) +
                     "The answers must be a queue of a and a queue of b, but " +
                     (last ? "they were " + support::join(answers, " and ") : answers.back()) +
                     "\n" + kHowToAnswer);
}

LineAdapter::Transcript LineAdapter::exchange(const std::string& lines, std::size_t selections,
                                              milliseconds timeout) {
  const Stopwatch stopwatch;
  Transcript transcript;
  other_output_.clear();
  process_->send(lines);
  while (transcript.answers.size() < selections) {
    std::string& answer = transcript.answers.emplace_back(next_answer(timeout));
    if (!queue_of(answer)) {
      process_->finish(milliseconds(0));
      answer +=
          quoted_output("stdout", other_output_) + quoted_output("stderr", process_->stderr_tail());
      process_.reset();
      ++failures_;
      break;
    }
    if (is_end_mark(answer)) break;
    transcript.time = stopwatch.elapsed();
  }
  return transcript;
}

std::string LineAdapter::next_answer(milliseconds timeout) {
  const auto deadline = std::chrono::steady_clock::now() + timeout;
  while (true) {
    const auto left = std::chrono::ceil<milliseconds>(deadline - std::chrono::steady_clock::now());
    if (left.count() <= 0) break;
    const common::ProcessReply reply = process_->receive(left);
    if (reply.kind == common::ProcessReply::Kind::silent) break;
    has_hung_ = false;
    if (reply.kind != common::ProcessReply::Kind::line) return "the adapter " + reply.text;
    const std::size_t mark = reply.text.rfind(kMark);
    if (mark != std::string::npos) {
      std::string answer = reply.text.substr(mark + kMark.size(), kShownBytes);
      std::ranges::replace(answer, '\0', '?');  // it would end the text of an exception
      answer.erase(answer.find_last_not_of(" \t") + 1);
      return queue_of(answer) ? answer
                              : "the adapter answered \"" + answer + "\", which is not a queue";
    }
    other_output_ =
        common::last_lines(other_output_ + reply.text.substr(0, kShownBytes) + "\n", kShownLines);
  }
  has_hung_ = true;
  return "the adapter did not respond within " + std::to_string(timeout.count()) + " ms";
}

void LineAdapter::require_manual_clock(const IsolationRule& rule) {
  constexpr std::size_t kSelections = 32;
  std::string selections;
  for (std::size_t i = 0; i < kSelections; ++i) selections += line_of(Select{"T"}) + "\n";
  const auto avoids_a = [&](const std::string& lines) {
    return std::ranges::count(exchange(lines, kSelections, options_.timeout).answers, "a/0") == 0;
  };

  // A slow machine may need more than the time that is left of the isolation. Then we leave more.
  constexpr Millis kLeastLeft = 50, kMostLeft = 4000, kGrowth = 4, kMargin = 10;
  for (Millis left = kLeastLeft; left < std::min(rule.after_failure, kMostLeft); left *= kGrowth) {
    if (!process_) start();
    const Script almost_over{.send_latency_fault_enable = true,
                             .calls = {SetRoute{"T", {{"a", 1}, {"b", 1}}},
                                       Update{.broker = "a", .latency = 0, .failed = true},
                                       Wait{rule.after_failure - left}}};
    if (!avoids_a(lines_of(almost_over) + selections)) continue;
    std::this_thread::sleep_for(milliseconds(left + kMargin));
    if (!process_ || avoids_a(selections)) return;
    throw AdapterError(
        "an isolation has ended without a line `wait`. With --clock, the port's clock must stand "
        "still between these lines. Give the port such a clock, or leave out --clock.");
  }
}

}  // namespace sidestep::conform
