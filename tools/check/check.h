// Runs many cases at once, and repeats a failure before it counts. Spec: spec/check.md, "No
// false alarms".
#pragma once

#include <chrono>
#include <functional>
#include <stdexcept>

#include "tools/check/known_failures.h"
#include "tools/check/runner.h"

namespace sidestep::check {

/// The result of one case, with the run that shows it.
struct Verdict {
  Case definition;
  Record record{};
  Judgement judgement{};
  /// The other runs that were worse than this one in any way, or were discarded and may have been.
  std::vector<Verdict> forgiven{};
  std::size_t most_failed_sends = 0;        ///< in any of its runs that has failed
  Requirements unconfirmed_requirements{};  ///< only the run that is shown has violated them
  Requirements seen_requirements{};         ///< any of its runs has violated them, or may have

  bool has_failed() const { return judgement.grade >= Grade::weak; }
  /// That of the run that shows the result, without its unconfirmed requirements.
  Severity severity() const;
  /// That of the worst run, even a forgiven one. A discarded run adds only its requirements.
  Severity worst() const;
};

/// Something that a check has not tested, although its cases are judged.
struct Limitation {
  std::string id, text;
};

/// Those of this machine, and those of the program that has got these verdicts. It is known to
/// give its messages these labels.
std::vector<Limitation> limitations_of(const std::vector<Verdict>& verdicts,
                                       const std::set<Label>& labels);

/// The labels that a program has given to its messages.
struct SentLabels {
  std::set<Label> anywhere{};
  /// In the runs without a KEY. A check of any other cases will see these, too.
  std::set<Label> without_keys{};
};

struct CheckOptions {
  ProgramOptions program;
  std::size_t jobs = 24;                             ///< cases at once, from 1 to 100
  std::function<void(const std::string&)> progress;  ///< gets a line; one thread calls it at a time
};

/// The program does not get a message to a healthy cluster, so nothing can be judged.
struct ProgramError : std::runtime_error {
  using std::runtime_error::runtime_error;
};

class Check {
 public:
  /// Tries the program with one message, and again if it fails. Throws ProgramError,
  /// UnsupportedProtocol and common::StartError.
  explicit Check(CheckOptions options);

  bool is_grpc() const { return is_grpc_; }
  const CheckOptions& options() const { return options_; }
  /// A verdict for each case, in their order. If the machine was too busy for a few of them, these
  /// are repeated alone. After interrupt_runs(), open cases are not judged.
  std::vector<Verdict> run(const std::vector<Case>& cases) const;
  /// Calls `work` with 0, 1, 2, … on several threads, until each thread has got false. Passes an
  /// exception on.
  void in_parallel(const std::function<bool(std::size_t)>& work) const;
  /// Repeats the case until its verdict is certain.
  Verdict decide(const Case& c) const;
  /// In the runs of these verdicts, and in the first message.
  SentLabels labels_of(const std::vector<Verdict>& verdicts) const;

 private:
  /// The same after these earlier runs, which count, too. Appends the new ones.
  Verdict decide(const Case& c, std::vector<Verdict>& runs) const;
  /// `runs` has those of each verdict.
  void repeat_alone(std::vector<Verdict>& verdicts, std::vector<std::vector<Verdict>>& runs) const;

  CheckOptions options_;
  bool is_grpc_ = false;
  std::set<Label> first_labels_;
};

struct RandomOptions {
  std::uint64_t seed = 1;
  std::uint64_t sequences = 0;
  std::optional<std::chrono::seconds> time;  ///< no sequence begins after this time
  Grade fail_on = Grade::broken;             ///< a milder failure does not end the search
};

/// Runs random sequences of faults. Returns the shortest form of the first failure, or one
/// verdict for all, followed by other sequences with a forgiven run or a loss of data. A fault is
/// left out if its case `one-STATE` is in `known_failures`.
std::vector<Verdict> check_at_random(const Check& check, const RandomOptions& options,
                                     const KnownFailures& known_failures);

}  // namespace sidestep::check
