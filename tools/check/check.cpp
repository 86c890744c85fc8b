#include "tools/check/check.h"

#include <sys/resource.h>

#include <algorithm>
#include <future>
#include <mutex>
#include <numeric>
#include <utility>

#include "sidestep/support/json/printable.h"
#include "sidestep/support/text.h"
#include "tools/check/servers/sockets.h"

namespace sidestep::check {
namespace {

constexpr std::ptrdiff_t kFailuresToConfirm = 2;
constexpr rlim_t kWantedDescriptors = 8192;
constexpr Millis kLongPause = 10000;  ///< a case with a longer `wait` starts early
constexpr Millis kUsualStartTime = 8000;
constexpr std::size_t kMaxRuns = 4;
/// With more undecided cases than this, the machine is too busy for a repetition to help.
constexpr std::ptrdiff_t kMaxCasesToRepeat = 3;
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

  /// Ends the run, and returns what it has recorded so far.
  Record cancel() {
    is_cancelled_ = true;
    return record.get();
  }

 private:
  std::atomic<bool> is_cancelled_ = false;

 public:
  std::future<Record> record;  ///< its destructor waits for the thread
};

/// Empty if the case can run on this machine, with a client of this protocol.
std::string why_skipped(const Case& c, bool is_grpc) {
  if (c.remoting_only && is_grpc) return "only for remoting: with gRPC, the proxy does this";
  if (c.grpc_only && !is_grpc) return "only for gRPC";
  if (c.ipv6 && !has_ipv6()) return "not available: this machine has no address ::1";
  for (const Step& step : c.steps)
    if (const auto* set = std::get_if<SetState>(&step); set && !is_available(set->state))
      return "not available: this system cannot drop packets";
  return "";
}

/// The grade that the run would have if all its failures counted.
Grade worst_grade(const Verdict& run) {
  return std::max(run.judgement.grade, run.judgement.suspected);
}

bool is_good(const Verdict& run) { return !run.has_failed() && !run.judgement.discard; }

/// The mildest of the runs that have failed. Like a grade, a suspicion and a requirement need both
/// runs.
Verdict confirmed(std::vector<Verdict> runs) {
  std::erase_if(runs, std::not_fn(&Verdict::has_failed));
  Verdict mildest = std::ranges::min(runs, {}, [](const Verdict& run) {
    return std::pair(run.judgement.grade, run.judgement.failed_sends);
  });
  mildest.judgement.suspected = worst_grade(std::ranges::min(runs, {}, worst_grade));
  for (const std::string& id : mildest.judgement.requirements()) {
    const auto lacks = [&](const Verdict& run) {
      return !run.judgement.requirements().contains(id);
    };
    if (std::ranges::any_of(runs, lacks)) mildest.unconfirmed_requirements.insert(id);
  }
  return mildest;
}

/// For runs of which too many were discarded.
Verdict undecided(const std::vector<Verdict>& runs) {
  const auto is_torn = [](const Verdict& run) {
    return run.judgement.discard == Discard::torn_result;
  };
  const Discard reason =
      std::ranges::any_of(runs, is_torn) ? Discard::torn_result : Discard::too_busy;
  const auto failed_sends = [](const Verdict& run) { return run.judgement.failed_sends; };
  Verdict verdict = runs.back();
  verdict.judgement = {.grade = Grade::not_judged,
                       .figures = describe(reason),
                       .discard = reason,
                       .suspected = worst_grade(std::ranges::max(runs, {}, worst_grade)),
                       .failed_sends = failed_sends(std::ranges::max(runs, {}, failed_sends))};
  return verdict;
}

/// Absent if the case needs another run. One loss of data decides at once. Otherwise a case is good
/// after more good runs than failures, and a failure needs two runs and gets the milder grade.
std::optional<Verdict> verdict_after(const std::vector<Verdict>& runs, std::size_t max_runs) {
  const Verdict& last = runs.back();
  const std::ptrdiff_t failures = std::ranges::count_if(runs, &Verdict::has_failed);
  if (!last.judgement.data_loss.empty()) return last;
  if (failures == kFailuresToConfirm) return confirmed(runs);
  if (is_good(last) && std::ranges::count_if(runs, is_good) > failures) return last;
  if (runs.size() == max_runs) return undecided(runs);
  return std::nullopt;
}

bool is_worse(const Judgement& run, const Judgement& shown) {
  const Grade grade = run.discard ? run.suspected : run.grade;
  return (grade >= Grade::weak && grade > shown.grade) ||
         !std::ranges::includes(shown.requirements(), run.requirements());
}

/// Adds what all runs of the case have shown.
Verdict with_runs(Verdict verdict, const std::vector<Verdict>& runs) {
  for (const Verdict& run : runs) {
    const Requirements violated = run.judgement.requirements();
    const Requirements& suspected = run.judgement.suspected_requirements;
    verdict.seen_requirements.insert(violated.begin(), violated.end());
    verdict.seen_requirements.insert(suspected.begin(), suspected.end());
    if (is_worse(run.judgement, verdict.judgement)) verdict.forgiven.push_back(run);
    if (run.has_failed())
      verdict.most_failed_sends = std::max(verdict.most_failed_sends, run.judgement.failed_sends);
  }
  return verdict;
}

/// Whether the one message of a probe has arrived.
bool has_worked(const Record& probe) {
  const SendRecord& last = probe.sends.back();
  // [DL-1] The program of a misrouted message works; its client is wrong.
  return (last.is_ok && last.copies() > 0) || (last.results > 0 && is_misrouted(last));
}

bool was_too_busy(const Record& probe) {
  return probe.failure && was_cpu_starved(probe, probe.sends.back());
}

/// Sends one message to healthy servers. A first start may be slow, for example because a cache is
/// cold, so a failure gets a second run, and more while the machine is busy. Returns all runs.
std::vector<Record> run_probes(const CheckOptions& options) {
  const Case c{.id = "", .title = "", .requirement = "", .steps = {Start{.warm_up = 1}}};
  ProgramOptions program = options.program;
  program.on_missing_result = [&options] {
    options.progress(
        "A broker has confirmed the first message, but the program has printed no result. Does it "
        "print `ok BODY`, and flush stdout?");
  };
  std::vector<Record> probes;
  while (true) {
    const Record& probe = probes.emplace_back(run_case(c, program));
    if (has_worked(probe) || probe.has_success() || probes.size() == kMaxRuns) return probes;
    if (probes.size() > 1 && !was_too_busy(probe)) return probes;
  }
}

std::string describe_failed_probes(const std::vector<Record>& probes) {
  const Record& probe = probes.back();
  const SendRecord& last = probe.sends.back();
  std::string text = was_too_busy(probe) ? "the machine is too busy, so stop other programs or "
                                           "raise --timeout: the program "
                                         : "with healthy servers, the program ";
  text += probe.failure ? probe.failure->words : "says ok, but no broker has the message";
  text += "\n" + describe(probe, last) + "\n";
  if (probes.size() > 1) {
    Millis total = 0;
    for (const Record& each : probes) total += each.end;
    text += "That was the last of " + std::to_string(probes.size()) + " tries, which took " +
            in_seconds(total) + " in all.\n";
  }
  if (probe.route_queries.empty()) text += "It looked up no route at NAMESRV_ADDR.\n";
  const bool is_refused = !probe.refusals.empty();
  if (!probe.route_queries.empty() && last.attempts.empty() && !probe.is_grpc && !is_refused)
    text += "If the client cannot read the routes of servers 5.x, pass --routes 4.x.\n";
  text += describe_refusals(probe) + describe_unknown_requests(probe);
  if (last.results == 0 && probe.unknown_requests.empty() && !is_refused)
    text +=
        "It must read lines `TOPIC BODY [KEY]`, print `ok BODY` or `error BODY TEXT` with one "
        "write, and flush its output.\n";
  if (!probe.log.empty()) text += "It wrote:\n" + log_excerpt(probe, {0, probe.end});
  text.pop_back();  // the last line feed
  return printable(text);
}

}  // namespace

Severity Verdict::severity() const {
  Severity own = severity_of(judgement);
  if (!has_failed()) return own;
  own.requirements = judgement.requirements();
  for (const std::string& id : unconfirmed_requirements) own.requirements.erase(id);
  own.failed_sends = judgement.failed_sends;
  own.counted_sends = judgement.counted_sends;
  return own;
}

Severity Verdict::worst() const {
  Severity own = severity();
  if (own.is_unsupported) return own;
  for (const Verdict& run : forgiven)
    if (run.has_failed()) own.grade = std::max(own.grade, run.judgement.grade);
  if (own.grade < Grade::weak) return own;
  own.requirements.insert(seen_requirements.begin(), seen_requirements.end());
  own.failed_sends = std::max(own.failed_sends.value_or(0), most_failed_sends);
  return own;
}

std::vector<Limitation> limitations_of(const std::vector<Verdict>& verdicts,
                                       const std::set<Label>& labels) {
  std::vector<Limitation> limitations;
  if (!can_count_refusals())
    limitations.push_back(
        {"refused-connects",
         "not available: counting refused connects (DL-30) needs Linux and CAP_NET_RAW"});
  if (!is_available(State::dropped))
    limitations.push_back(
        {"dropped-packets", "not available: dropping packets (DL-17, DL-22) needs Linux"});
  if (const std::string missing = missing_labels(kAllLabels, labels); !missing.empty())
    limitations.push_back(
        {"labels", "not tested: no message had a " + missing +
                       " for a retry to keep (DL-37). If the program sets that, the "
                       "client loses it. Otherwise give each message a tag, a key and a property"});
  std::set<bool> overlaps;
  for (const Verdict& verdict : verdicts)
    if (const std::optional<bool> overlap = sends_overlap(verdict.record))
      overlaps.insert(*overlap);
  if (overlaps == std::set{false})
    limitations.push_back({"overlapping-sends",
                           "not tested: the sends never overlapped (DL-21, DL-26). Let the program "
                           "begin a send without waiting for the one before it"});
  return limitations;
}

Check::Check(CheckOptions options) : options_(std::move(options)) {
  raise_descriptor_limit();
  const std::vector<Record> probes = run_probes(options_);
  if (!has_worked(probes.back())) throw ProgramError(describe_failed_probes(probes));
  is_grpc_ = probes.back().is_grpc;
  first_labels_ = probes.back().labels;
}

SentLabels Check::labels_of(const std::vector<Verdict>& verdicts) const {
  SentLabels sent{first_labels_, first_labels_};
  for (const Verdict& verdict : verdicts) {
    const std::set<Label>& labels = verdict.record.labels;
    sent.anywhere.insert(labels.begin(), labels.end());
    if (std::ranges::all_of(verdict.record.sends,
                            [](const SendRecord& send) { return send.key.empty(); }))
      sent.without_keys.insert(labels.begin(), labels.end());
  }
  return sent;
}

Verdict Check::decide(const Case& c) const {
  std::vector<Verdict> runs;
  return decide(c, runs);
}

Verdict Check::decide(const Case& c, std::vector<Verdict>& runs) const {
  if (const std::string why = why_skipped(c, is_grpc_); !why.empty()) return without_grade(c, why);
  const std::size_t max_runs = runs.size() + kMaxRuns;
  std::unique_ptr<BackgroundRun> next;
  std::optional<Verdict> verdict;
  while (!verdict) {
    if (are_runs_interrupted()) return with_runs(without_grade(c, "interrupted"), runs);
    const auto current =
        next ? std::move(next) : std::make_unique<BackgroundRun>(c, options_.program);
    // A run this long is unlikely to pass. Its repetition starts now, to save time.
    const std::chrono::milliseconds usual_time(longest_good_run(c));
    if (runs.empty() && current->record.wait_for(usual_time) == std::future_status::timeout)
      next = std::make_unique<BackgroundRun>(c, options_.program);
    Verdict run{c, current->record.get()};
    if (are_runs_interrupted()) continue;
    // One case reports that host names do not work. The others must still judge their faults.
    const bool needs_addresses = c.host_names && !run.record.has_success();
    if (needs_addresses && c.requirement != kHostNameRequirement) {
      next.reset();
      run.definition.host_names = false;
      const std::vector<Verdict> with_host_names = std::exchange(runs, {});
      return with_runs(decide(run.definition, runs), with_host_names);
    }
    run.judgement = judge(c, run.record);
    runs.push_back(std::move(run));
    verdict = verdict_after(runs, max_runs);
  }
  if (next && verdict->judgement.data_loss.empty()) {
    Verdict needless{c, next->cancel()};
    needless.judgement = judge_data_loss(needless.record);
    if (needless.has_failed()) return needless;
  }
  return with_runs(*std::move(verdict), runs);
}

/// The other cases may have caused much of the load, and they have ended now.
void Check::repeat_alone(std::vector<Verdict>& verdicts,
                         std::vector<std::vector<Verdict>>& runs) const {
  const auto is_undecided = [](const Verdict& verdict) {
    return verdict.judgement.discard == Discard::too_busy;
  };
  if (std::ranges::count_if(verdicts, is_undecided) > kMaxCasesToRepeat) return;
  for (std::size_t i = 0; i < verdicts.size(); ++i) {
    if (!is_undecided(verdicts[i]) || are_runs_interrupted()) continue;
    const Case& c = verdicts[i].definition;
    options_.progress("The machine was too busy for " + c.id + ". Repeating it alone.");
    verdicts[i] = decide(c, runs[i]);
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
  std::vector<std::size_t> order(cases.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_partition(order, [&](std::size_t i) { return takes_long(cases[i]); });
  std::vector<Verdict> verdicts(cases.size());
  std::vector<std::vector<Verdict>> runs(cases.size());
  std::mutex reporting;
  std::size_t done = 0;
  auto next_progress = std::chrono::steady_clock::now();
  in_parallel([&](std::size_t n) {
    if (n >= order.size()) return false;
    verdicts[order[n]] = decide(cases[order[n]], runs[order[n]]);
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
  repeat_alone(verdicts, runs);
  return verdicts;
}

}  // namespace sidestep::check
