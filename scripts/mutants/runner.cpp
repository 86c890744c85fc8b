// Runs the vectors on mutants of the rule: sidestep_mutants VECTORS FIRST LAST. Prints for each
// mutant: its number, the first case that notices it, the requirements of this case, and the signal
// that killed its process. The last three are empty if no case notices the mutant. With
// --properties in place of VECTORS, the cases are stories, and only a broken property notices a
// mutant.
//
// Each mutant gets a process of its own. A mutant that was killed runs again, at most 3 times,
// because the machine may be the cause. score.py compares the runs.
#include <sys/mman.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <exception>
#include <functional>

#include "core/executor.h"
#include "proptests/stories.h"
#include "proptests/wrong_rules/switches.h"
#include "spec/format/vectors.h"

namespace {

using namespace sidestep;

constexpr int kRuns = 3;
constexpr int kUnnoticed = 0, kNoticed = 1;  ///< the exit codes of a mutant's process
/// seconds of processor time, in case that an endless loop passes no switch
constexpr unsigned kCpuSeconds = 120;

constexpr std::size_t kStories = 2000;  ///< each mutant that no property notices plays them all

/// A story, or the expectation of a case for one rule.
struct Step {
  std::string id;
  std::vector<std::string> requirements;
  std::function<bool()> run;  ///< whether the rule passes
};

int active = 0;           ///< the mutant that is on; 0: none
bool recording = true;    ///< whether the unchanged rule runs
std::int64_t passed = 0;  ///< how many switches the present step has passed
/// the most that a step of the unchanged rule passes; a mutant that passes 100 times as many never
/// ends
std::int64_t most = 0;
std::size_t present = 0;

/// The steps in which each mutant changes something. The others need not run.
std::vector<std::vector<std::size_t>>& reached() {
  static std::vector<std::vector<std::size_t>> steps;
  return steps;
}

/// The steps of `strict` come first, because most of the rule belongs to it.
std::vector<Step> steps_of(const std::vector<spec::Case>& cases) {
  std::vector<Step> steps;
  for (const bool strict : {true, false}) {
    for (const spec::Case& c : cases) {
      for (const spec::Expectation& e : c.expect) {
        const core::Rule& rule = *core::find_rule(e.rules.back());
        const auto passes = [&] { return core::run(rule, c.settings, c.events) == e.outcomes; };
        if (rule.strict() == strict)
          steps.push_back({c.id, e.requirements.empty() ? c.requirements : e.requirements, passes});
      }
    }
  }
  return steps;
}

std::vector<Step> story_steps() {
  std::vector<Step> steps;
  for (std::size_t k = 0; k < kStories; ++k) {
    const auto passes = [story = proptests::fixed_story(k).value()] {
      const core::Rule& strict = *core::find_rule("strict");
      proptests::CheckedCore checked(strict, proptests::settings_of(story, strict));
      proptests::play(story, strict, std::ref(checked));
      return checked.check().first_broken().empty();
    };
    steps.push_back({"story " + std::to_string(k + 1), {}, passes});
  }
  return steps;
}

bool succeeds(const Step& step) {
  passed = 0;
  mutants::Table::fill_all();
  return step.run();
}

/// The process of a mutant. The parent reads in `at` how far the process came.
[[noreturn]] void run_steps(const std::vector<Step>& steps, int mutant, std::size_t* at) {
  // SIGXCPU comes first, so that no mutant causes a SIGKILL
  const rlimit limit{kCpuSeconds, kCpuSeconds + 10};
  setrlimit(RLIMIT_CPU, &limit);
  std::set_terminate(std::abort);  // says nothing, because a crash is a usual end
  active = mutant;
  for (const std::size_t step : reached()[static_cast<std::size_t>(mutant)]) {
    *at = step;
    if (!succeeds(steps[step])) _exit(kNoticed);
  }
  _exit(kUnnoticed);
}

void print(int mutant, const Step& step, int signal) {
  std::printf("%d\t%s\t", mutant, step.id.c_str());
  for (const std::string& one : step.requirements) std::printf(" %s", one.c_str());
  std::printf("\t%s\n", signal == 0 ? "" : std::to_string(signal).c_str());
}

/// Returns whether the mutant was killed.
bool run(const std::vector<Step>& steps, int mutant, std::size_t* at) {
  std::fflush(stdout);
  const pid_t child = fork();
  if (child == 0) run_steps(steps, mutant, at);
  int status = 0;
  if (child < 0 || waitpid(child, &status, 0) != child) {
    std::perror("sidestep_mutants");
    std::exit(2);
  }
  if (WIFEXITED(status) && WEXITSTATUS(status) == kUnnoticed)
    std::printf("%d\t\t\t\n", mutant);
  else
    print(mutant, steps[*at], WIFSIGNALED(status) ? WTERMSIG(status) : 0);
  return WIFSIGNALED(status);
}

}  // namespace

bool mutants::is_on(int mutant) {
  ++passed;
  if (recording) {
    most = std::max(most, passed);
    const auto number = static_cast<std::size_t>(mutant);
    if (reached().size() <= number) reached().resize(number + 1);
    std::vector<std::size_t>& steps = reached()[number];
    if (steps.empty() || steps.back() != present) steps.push_back(present);
  } else if (passed > 100 * most) {
    _exit(kNoticed);
  }
  return mutant == active;
}

int main(int argc, char** argv) {
  if (argc != 4) return 2;
  const int last = std::atoi(argv[3]);
  const bool has_stories = std::string_view(argv[1]) == "--properties";
  const std::vector<spec::Case> cases =
      has_stories ? std::vector<spec::Case>{} : spec::load_vectors({argv[1]});
  const std::vector<Step> steps = has_stories ? story_steps() : steps_of(cases);
  for (present = 0; present < steps.size(); ++present) {
    if (succeeds(steps[present])) continue;
    std::fprintf(stderr, "the unchanged rule fails the case %s\n", steps[present].id.c_str());
    return 2;
  }
  recording = false;
  reached().resize(std::max(reached().size(), static_cast<std::size_t>(last) + 1));
  void* const shared =
      mmap(nullptr, sizeof(std::size_t), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared == MAP_FAILED) return 2;
  for (int mutant = std::atoi(argv[2]); mutant <= last; ++mutant) {
    for (int runs = 1; run(steps, mutant, static_cast<std::size_t*>(shared)) && runs < kRuns;
         ++runs) {
    }
  }
  return 0;
}
