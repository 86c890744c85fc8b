#include "tools/check/check.h"

#include <sys/resource.h>

#include <algorithm>
#include <future>
#include <mutex>
#include <numeric>

#include "sidestep/support/json/printable.h"
#include "sidestep/support/text.h"
#include "tools/check/servers/sockets.h"

namespace sidestep::check {
namespace {

constexpr std::size_t kFailuresToConfirm = 2;
constexpr rlim_t kWantedDescriptors = 8192;
constexpr Millis kLongPause = 10000;  ///< a case with a longer `wait` starts early
constexpr Millis kUsualStartTime = 8000;
constexpr int kMaxRuns = 4;
constexpr std::chrono::seconds kProgressPause{10};

Verdict without_grade(const Case& c, const std::string& reason) {
  return {.definition = c, .judgement = {.grade = Grade::not_judged, .figures = reason}};
}

/// Each run has about 40 descriptors, and the usual limit is 1,024.
void raise_descriptor_limit() {
  rlimit limit{};
  ::getrlimit(RLIMIT_NOFILE, &limit);
  limit.rlim_cur = std::max(limit.rlim_cur, std::min<rlim_t>(limit.rlim_max, kWantedDescriptors));
  ::setrlimit(RLIMIT_NOFILE, &limit);
}

bool takes_long(const Case& c) {
  return std::ranges::any_of(c.steps, [](const Step& step) {
    if (const auto* wait = std::get_if<Wait>(&step)) return wait->ms > kLongPause;
    const auto* send = std::get_if<SendMessages>(&step);
    return send != nullptr && (send->until || send->seconds > 0);
  });
}

/// An estimate: the steps that send for a fixed time, one change that shows late, and the start.
Millis longest_good_run(const Case& c) {
  Millis time = kExpectedWait + kUsualStartTime;
  for (const Step& step : c.steps)
    if (const auto* send = std::get_if<SendMessages>(&step)) time += Millis{send->seconds} * 1000;
  return time;
}

/// A run on another thread. The destructor cancels it.
class BackgroundRun {
 public:
  BackgroundRun(const Case& c, const ProgramOptions& options)
      : record(std::async(std::launch::async,
                          [this, &c, &options] { return run_case(c, options, is_cancelled_); })) {}
  ~BackgroundRun() { is_cancelled_ = true; }
  BackgroundRun(const BackgroundRun&) = delete;
  BackgroundRun& operator=(const BackgroundRun&) = delete;

 private:
  std::atomic<bool> is_cancelled_ = false;

 public:
  std::future<Record> record;  ///< its destructor waits for the thread
};

bool kills_server(const Case& c) {
  return std::ranges::any_of(c.steps, [](const Step& step) {
    const auto* set = std::get_if<SetState>(&step);
    return set && set->state == State::killed;
  });
}

/// The grade that the run would have if the machine had caused none of its failures.
Grade worst_grade(const Verdict& run) {
  return std::max(run.judgement.grade, run.judgement.suspected);
}

/// The mildest of the runs that have failed. Like a grade, a suspicion needs both runs.
Verdict confirmed(const std::vector<Verdict>& failures) {
  Verdict mildest =
      std::ranges::min(failures, {}, [](const Verdict& run) { return run.judgement.grade; });
  mildest.judgement.suspected = worst_grade(std::ranges::min(failures, {}, worst_grade));
  return mildest;
}

}  // namespace

Check::Check(CheckOptions options) : options_(std::move(options)) {
  raise_descriptor_limit();
  const Record record = run_case(
      {.id = "", .title = "", .requirement = "", .steps = {Start{.warm_up = 1}}}, options_.program);
  is_grpc_ = record.is_grpc;
  const SendRecord& last = record.sends.back();
  if (last.is_ok && last.copies() > 0) return;
  if (last.results > 0 && is_misrouted(last))
    return;  // [DL-1] the program works; its client is wrong
  const bool hangs = record.failure && record.failure->kind == ProgramFailure::Kind::hang;
  if (hangs && was_cpu_starved(record, last))
    throw ProgramError("the machine is too busy: the program " + record.failure->words +
                       ". Stop other programs, or raise --timeout");
  const std::string hint = last.results > 0 ? ""
                                            : "\nIt must read lines `TOPIC BODY [KEY]`, print `ok "
                                              "BODY` or `error BODY TEXT`, and flush its "
                                              "output.";
  throw ProgramError(printable(
      "with healthy servers, the program " +
      (record.failure ? record.failure->words : "says ok, but no broker has the message") + "\n" +
      describe(record, last) +
      (record.route_queries.empty() ? "\nIt looked up no route at NAMESRV_ADDR." : "") + hint +
      (record.log.empty() ? "" : "\nIt wrote:\n" + log_excerpt(record, {0, record.end}))));
}

/// A case is good at once, or after more good runs than failures. A failure needs two runs, and
/// gets the milder grade.
Verdict Check::decide(const Case& c) const {
  if (c.remoting_only && is_grpc_)
    return without_grade(c, "only for remoting: with gRPC, the proxy does this");
  for (const Step& step : c.steps)
    if (const auto* set = std::get_if<SetState>(&step); set && !is_available(set->state))
      return without_grade(c, "not available: `" + enum_name(set->state) + "` needs Linux");
  std::vector<Verdict> failures;
  std::size_t good = 0;
  Grade suspected = Grade::good;
  std::unique_ptr<BackgroundRun> next;
  for (int runs = 1;; ++runs) {
    if (are_runs_interrupted()) return without_grade(c, "interrupted");
    const auto current =
        next ? std::move(next) : std::make_unique<BackgroundRun>(c, options_.program);
    // A run this long is unlikely to pass. Its repetition starts now, to save time.
    const std::chrono::milliseconds usual_time(longest_good_run(c));
    if (runs == 1 && current->record.wait_for(usual_time) == std::future_status::timeout)
      next = std::make_unique<BackgroundRun>(c, options_.program);
    Verdict verdict{c, current->record.get()};
    if (are_runs_interrupted()) return without_grade(c, "interrupted");
    // One case reports that host names do not work. The others must still judge their faults.
    const bool needs_addresses = c.host_names && !verdict.record.has_success();
    if (needs_addresses && c.requirement != kHostNameRequirement) {
      next.reset();
      verdict.definition.host_names = false;
      return decide(verdict.definition);
    }
    verdict.judgement = judge(c, verdict.record);
    if (verdict.has_failed()) failures.push_back(verdict);
    if (failures.size() == kFailuresToConfirm) return confirmed(failures);
    suspected = std::max(suspected, worst_grade(verdict));
    const bool is_good = !verdict.has_failed() && !verdict.judgement.was_too_busy;
    if (is_good) ++good;
    if (is_good && good > failures.size()) {
      if (!failures.empty())
        verdict.judgement.figures +=
            " (once, and not again: " + failures.front().judgement.figures + ")";
      return verdict;
    }
    if (runs < kMaxRuns) continue;
    verdict.judgement = too_busy(suspected);
    return verdict;
  }
}

void Check::in_parallel(const std::function<bool(std::size_t)>& work) const {
  std::atomic<std::size_t> next = 0;
  std::vector<std::future<void>> workers;
  while (workers.size() < options_.jobs)
    workers.push_back(std::async(std::launch::async, [&] {
      bool has_more = true;
      while (has_more) has_more = work(next++);
    }));
  for (std::future<void>& worker : workers) worker.get();
}

std::vector<Verdict> Check::run(const std::vector<Case>& cases) const {
  if (std::ranges::any_of(cases, kills_server) && !can_count_refusals())
    options_.progress(
        "not available: counting refused connects (DL-30) needs Linux and CAP_NET_RAW");
  std::vector<std::size_t> order(cases.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_partition(order, [&](std::size_t i) { return takes_long(cases[i]); });
  std::vector<Verdict> verdicts(cases.size());
  std::mutex reporting;
  std::size_t done = 0;
  auto next_progress = std::chrono::steady_clock::now();
  in_parallel([&](std::size_t n) {
    if (n >= order.size()) return false;
    verdicts[order[n]] = decide(cases[order[n]]);
    if (are_runs_interrupted()) return true;
    const std::lock_guard lock(reporting);
    const auto now = std::chrono::steady_clock::now();
    ++done;
    if (done == cases.size() || now < next_progress) return true;
    next_progress = now + kProgressPause;
    options_.progress(std::to_string(done) + " of " + std::to_string(cases.size()) +
                      " cases are done");
    return true;
  });
  return verdicts;
}

}  // namespace sidestep::check
