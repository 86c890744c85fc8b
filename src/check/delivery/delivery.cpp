// Runs the cases on the adapter and collects what the judges find.
#include "check/delivery/delivery.h"

#include <algorithm>
#include <chrono>
#include <utility>

#include "check/random/delete_parts.h"

namespace sidestep::check::delivery {
namespace {

constexpr std::chrono::seconds kShorteningTime{10};
constexpr std::size_t kRepeats = 30;  ///< of a saved case: it may fail only if the client starts at a certain queue
constexpr std::size_t kNeeded = 60;   ///< a violation after so many events needs many sends, so its case is not shortened

/// What one process made of a case.
struct Played {
  CaseResult::Kind kind = CaseResult::Kind::outcomes;
  std::vector<SendAnswer> answers{};
  std::string detail{};  ///< why there are no answers
};

Played run_case(Adapter& adapter, const std::vector<Event>& events) {
  const Wanted& wanted = adapter.hello().events;
  JsonResult result = adapter.run_json({{"events", for_adapter(events, wanted)}});
  if (result.kind != CaseResult::Kind::outcomes) return {result.kind, {}, std::move(result.detail)};
  try {
    return {result.kind, answers_from_json(events, wanted, result.outcomes)};
  } catch (const FormError& error) {
    return {CaseResult::Kind::garbage, {}, error.what()};
  }
}

/// The events up to a violation. If the violating send has a key, sends with other keys are left out.
Failure failure_of(const DeliveryCase& c, const std::vector<SendAnswer>& answers, const Violation& violation) {
  const std::optional<std::string>& key = std::get<SendOne>(c.events[violation.event]).key;
  Failure failure{c.name, {}, {}, violation.words, c.processes};
  auto answer = answers.begin();
  for (std::size_t i = 0; i <= violation.event; ++i) {
    const auto* send = std::get_if<SendOne>(&c.events[i]);
    const bool shown = send == nullptr || !key || send->key == key;
    if (shown) failure.events.push_back(c.events[i]);
    if (shown && send != nullptr) failure.answers.push_back(*answer);
    if (send != nullptr) ++answer;
  }
  return failure;
}

class Check {
 public:
  explicit Check(const Options& options) : options_(options) {
    for (const DeliveryCase& c : options.saved) cases_.insert(cases_.end(), kRepeats, c);
    if (cases_.empty()) {
      cases_ = fixed_cases();
      std::ranges::move(random_cases(options.seed, options.random_cases), std::back_inserter(cases_));
    }
    runs_.resize(cases_.size());
    for (const Requirement& requirement : requirements())
      report_.results.push_back({&requirement, 0, 0, options.known_failures.contains(std::string(requirement.id)), {}});
  }

  DeliveryReport run() {
    const std::size_t processes = std::ranges::max(cases_, {}, &DeliveryCase::processes).processes;
    for (std::size_t process = 1; process <= processes; ++process) {
      Adapter adapter(options_.adapter, std::string(kDelivery));
      report_.adapter = adapter.hello();
      if (process == 1) adapt_cases();
      for (std::size_t i = 0; i < cases_.size(); ++i)
        if (cases_[i].processes > 1) runs_[i].push_back(run_case(adapter, cases_[i].events));
      if (process == processes) run_others(adapter);
      adapter.finish();
      std::ranges::copy(adapter.incidents(), std::back_inserter(report_.incidents));
    }
    for (const std::string& id : options_.known_failures)
      if (is_stale(id)) report_.incidents.push_back("stale known failure: " + id + " does not fail; delete it from the list");
    return std::move(report_);
  }

 private:
  void adapt_cases() {
    for (DeliveryCase& c : cases_) c.events = without(std::move(c.events), report_.adapter.lacks);
  }
  /// Whether a known failure does not fail. Saved cases may say nothing about it.
  bool is_stale(const std::string& id) const {
    return std::ranges::none_of(report_.results, [&](const RequirementResult& r) {
      return r.requirement->id == id && (r.failed > 0 || (r.judged == 0 && !options_.saved.empty()));
    });
  }
  /// Runs the cases that need one process, judges all cases, and shortens those that are shown.
  void run_others(Adapter& adapter) {
    for (std::size_t i = 0; i < cases_.size(); ++i) {
      if (runs_[i].empty()) runs_[i].push_back(run_case(adapter, cases_[i].events));
      judge(cases_[i], runs_[i]);
      for (Played& run : runs_[i]) run.answers = {};  // they may be large
      if (options_.progress) options_.progress(i + 1, cases_.size());
    }
    blame_for_breakdowns();
    if (works_ && !attempted_ && options_.saved.empty()) blame_for_silence();
    const auto deadline = std::chrono::steady_clock::now() + kShorteningTime;
    for (RequirementResult& result : report_.results)
      if (result.failure && can_shorten(*result.failure)) shorten(result, adapter, deadline);
    const Wanted& wanted = adapter.hello().events;
    if (!wanted.empty() && !wanted.contains("clock")) add_hints();
  }
  /// For an adapter that does not learn that an hour has passed.
  void add_hints() {
    for (RequirementResult& result : report_.results) {
      if (result.failure && std::ranges::any_of(result.failure->events, [](const Event& e) { return std::holds_alternative<Later>(e); }))
        result.failure->words +=
            "; if your client keeps the queue list, or avoids a broker for some time, the adapter also needs the event `clock`";
    }
  }
  /// Only a case that needs no new process can run again here. After a crash there are no answers.
  static bool can_shorten(const Failure& failure) {
    return failure.processes == 1 && !failure.answers.empty() && failure.events.size() < kNeeded;
  }
  /// Deletes events while the requirement is still violated. The first event, which sets the queue list, stays.
  void shorten(RequirementResult& result, Adapter& adapter, std::chrono::steady_clock::time_point deadline) {
    const Event list = result.failure->events.front();
    std::vector<Event> later(result.failure->events.begin() + 1, result.failure->events.end());
    const auto still_fails = [&](const std::vector<std::vector<Event>>& rests) {
      std::vector<bool> fails;
      for (const std::vector<Event>& rest : rests) {
        if (std::chrono::steady_clock::now() >= deadline) break;
        DeliveryCase c{result.requirement->id, result.failure->name, {list}};
        c.events.insert(c.events.end(), rest.begin(), rest.end());
        const Played run = run_case(adapter, c.events);
        History history;
        if (run.kind == CaseResult::Kind::outcomes) add_process(history, 0, c.events, run.answers);
        const Finding finding = judge_one(*result.requirement, history);
        fails.push_back(finding.violation().has_value());
        if (!fails.back()) continue;
        result.failure = failure_of(c, run.answers, *finding.violation());
        break;
      }
      return fails;
    };
    delete_parts(later, still_fails, deadline);
  }
  Finding judge_one(const Requirement& requirement, const History& history) const {
    Finding finding;
    requirement.judge(history, static_cast<std::size_t>(report_.adapter.attempts), finding);
    return finding;
  }
  void judge(const DeliveryCase& c, const std::vector<Played>& runs) {
    History history;
    for (std::size_t process = 0; process < runs.size(); ++process) {
      const Played& run = runs[process];
      if (run.kind == CaseResult::Kind::not_run) return static_cast<void>(++report_.not_run);
      if (run.kind != CaseResult::Kind::outcomes) return static_cast<void>(breakdowns_.emplace_back(&c, &run));
      add_process(history, process, c.events, run.answers);
      attempted_ = attempted_ || std::ranges::any_of(run.answers, [](const SendAnswer& answer) { return !answer.attempts.empty(); });
    }
    works_ = true;
    for (RequirementResult& result : report_.results) {
      const Finding finding = judge_one(*result.requirement, history);
      result.judged += finding.judged() ? 1 : 0;
      if (const auto& violation = finding.violation()) add(result, failure_of(c, runs[violation->process].answers, *violation));
    }
  }
  /// A client may crash or hang in some cases. If the adapter gets through no case, or violates the protocol, the adapter is at fault.
  void blame_for_breakdowns() {
    for (const auto& [c, run] : breakdowns_) {
      if (works_ && run->kind != CaseResult::Kind::garbage)
        add_breakdown(*c, *run);
      else if (++report_.adapter_failed == 1)
        report_.incidents.push_back("the adapter itself failed, first in the case '" + c->name + "': " + run->detail);
    }
  }
  /// In most cases a broker is up, so every client makes attempts.
  void blame_for_silence() {
    for (RequirementResult& result : report_.results) result = {result.requirement, 0, 0, result.known, {}};
    if (std::exchange(report_.adapter_failed, cases_.size()) > 0) return;  // the unreadable answers may have attempts
    report_.incidents.emplace_back(
        "the adapter itself failed: it reported no attempt in any send. Does it wait until your client has sent the message?");
  }
  void add_breakdown(const DeliveryCase& c, const Played& run) {
    RequirementResult& result = *std::ranges::find(report_.results, c.about, [](const RequirementResult& r) { return r.requirement->id; });
    ++result.judged;
    add(result, {c.name, c.events, {}, run.detail, c.processes});
  }
  static void add(RequirementResult& result, Failure failure) {
    ++result.failed;
    if (!result.failure || failure.events.size() < result.failure->events.size()) result.failure = std::move(failure);
  }

  const Options& options_;
  std::vector<DeliveryCase> cases_;
  std::vector<std::vector<Played>> runs_;                                  ///< by case and process
  std::vector<std::pair<const DeliveryCase*, const Played*>> breakdowns_;  ///< runs without answers
  bool works_ = !options_.saved.empty();  ///< the adapter got through a case, or each case may be one that crashes the client
  bool attempted_ = false;                ///< some send made an attempt
  DeliveryReport report_;
};

}  // namespace

bool DeliveryReport::violated() const {
  return std::ranges::any_of(results, [](const RequirementResult& r) { return r.failed > 0 && !r.known; });
}

bool DeliveryReport::clean() const { return not_run == 0 && incidents.empty() && !violated(); }

bool DeliveryReport::skipped() const {
  return std::ranges::any_of(results, [](const RequirementResult& r) { return r.judged == 0; });
}

DeliveryReport check_delivery(const Options& options) { return Check(options).run(); }

}  // namespace sidestep::check::delivery
