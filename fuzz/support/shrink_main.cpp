// sidestep_NAME_shrink FILE prints the bytes of a simpler input that still breaks a property, or
// still crashes. An input that passes stays as it is.
//
// It counts the lines of the scenario. libFuzzer's minimizer counts bytes, but fewer bytes may give
// a longer scenario. Each try runs in a child process, because it may crash.
#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <chrono>
#include <system_error>

#include "fuzz/support/replay.h"

using namespace sidestep::fuzz;

namespace {

constexpr std::size_t kRecord = sizeof(InputRecord);
constexpr std::chrono::seconds kTimeToShrink{40};
constexpr unsigned kSecondsForOneTry = 10;
/// A sanitizer ends the process with 1.
constexpr int kExitBrokenProperty = 3;

struct RunResult {
  int status = 0;            ///< of waitpid
  std::ptrdiff_t lines = 0;  ///< of the scenario
};

[[noreturn]] void print_scenario(const std::string& input, int out) {
  dup2(out, STDOUT_FILENO);
  dup2(open("/dev/null", O_WRONLY), STDERR_FILENO);
  alarm(kSecondsForOneTry);
  scenario_out = &std::cout;
  _exit(passes(input) ? 0 : kExitBrokenProperty);
}

RunResult run_in_child(const std::string& input) {
  std::array<int, 2> ends{};
  const pid_t child = pipe(ends.data()) == 0 ? fork() : -1;
  if (child < 0) throw std::system_error(errno, std::generic_category(), "cannot start a child");
  if (child == 0) print_scenario(input, ends[1]);
  close(ends[1]);
  RunResult result;
  std::array<char, 4096> text{};
  while (true) {
    const ssize_t size = read(ends[0], text.data(), text.size());
    if (size <= 0) break;
    result.lines += std::count(text.begin(), text.begin() + size, '\n');
  }
  close(ends[0]);
  waitpid(child, &result.status, 0);
  return result;
}

class Shrinker {
 public:
  explicit Shrinker(std::string input) : best_(std::move(input)), result_(run_in_child(best_)) {}

  std::string run() {
    for (std::string before; result_.status != 0 && best_ != before;) {
      before = best_;
      delete_records();
      lower_bytes();
    }
    return best_;
  }

 private:
  /// Takes the input if it fails in the same way, and its scenario is no longer.
  bool take(const std::string& input) {
    if (std::chrono::steady_clock::now() > deadline_) return false;
    const RunResult result = run_in_child(input);
    if (result.status != result_.status || result.lines > result_.lines) return false;
    best_ = input;
    result_ = result;
    return true;
  }

  /// From the end, because the records after the failure can always go.
  void delete_records() {
    for (std::size_t record = best_.size() / kRecord; record-- > 0;)
      take(std::string(best_).erase(record * kRecord, kRecord));
  }

  /// A byte chooses from a table, whose first entries are the simplest.
  void lower_bytes() {
    for (std::size_t place = 0; place < best_.size(); ++place) {
      const int value = static_cast<std::uint8_t>(best_[place]);
      for (const int lower : {0, 1, 2, 3, 4, 5, 6, 7, 8, value / 2}) {
        std::string input = best_;
        input[place] = static_cast<char>(lower);
        if (lower < value && take(input)) break;
      }
    }
  }

  std::chrono::steady_clock::time_point deadline_ =
      std::chrono::steady_clock::now() + kTimeToShrink;
  std::string best_;
  RunResult result_;
};

}  // namespace

int main(int argc, char** argv) {
  try {
    if (argc != 2) throw std::runtime_error("give one input");
    std::cout << Shrinker(read_input(argv[1])).run() << std::flush;
    return std::cout ? 0 : 1;
  } catch (const std::exception& error) {
    std::cerr << error.what() << "\n";
    return 2;
  }
}
