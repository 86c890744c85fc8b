#include "sidestep/testing/child_process.h"

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <system_error>
#include <utility>

#ifndef _WIN32
#include <fcntl.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>
#endif

namespace sidestep::testing {

#ifdef _WIN32

bool has_child_processes() { return false; }

Answers run_script_in_a_child(Selector&, const Script&, Time) {
  throw std::system_error(std::make_error_code(std::errc::function_not_supported), "fork");
}

#else

namespace {

/// Writes each answer as soon as it is known, with a NUL at its end. An exception that run_script()
/// does not catch must end the child, instead of unwinding into the caller's test.
[[noreturn]] void answer_and_exit(Selector& selector, const Script& script, Time now,
                                  int out) noexcept {
  // The handlers of a test framework or a fuzzer would report each crash as their own.
  for (const int number : {SIGABRT, SIGBUS, SIGFPE, SIGILL, SIGSEGV}) std::signal(number, SIG_DFL);
  const rlimit no_core_dump{};
  ::setrlimit(RLIMIT_CORE, &no_core_dump);
  ::dup2(::open("/dev/null", O_WRONLY), STDERR_FILENO);
  run_script(selector, script, now, [out](const std::string& answer) {
    if (::write(out, answer.c_str(), std::strlen(answer.c_str()) + 1) < 0) ::_exit(1);
  });
  ::_exit(0);
}

Answers read_answers(int in) {
  Answers answers;
  std::string answer;
  std::array<char, 4096> bytes{};
  while (true) {
    const ssize_t size = ::read(in, bytes.data(), bytes.size());
    if (size < 0 && errno == EINTR) continue;
    if (size <= 0) return answers;
    for (const char byte : std::string_view(bytes.data(), static_cast<std::size_t>(size))) {
      if (byte == 0)
        answers.push_back(std::exchange(answer, ""));
      else
        answer += byte;
    }
  }
}

std::string wait_for_the_end(pid_t child) {
  int status = 0;
  while (::waitpid(child, &status, 0) < 0 && errno == EINTR) continue;
  if (WIFSIGNALED(status)) return std::string("a crash: ") + ::strsignal(WTERMSIG(status));
  return "a crash: the process exited with " + std::to_string(WEXITSTATUS(status));
}

}  // namespace

bool has_child_processes() { return true; }

Answers run_script_in_a_child(Selector& selector, const Script& script, Time now) {
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0) throw std::system_error(errno, std::generic_category(), "pipe");
  std::fflush(nullptr);  // or a child that calls exit() would print the parent's buffers
  const pid_t child = ::fork();
  const int error = errno;
  if (child == 0) answer_and_exit(selector, script, now, ends[1]);
  ::close(ends[1]);
  Answers answers = read_answers(ends[0]);
  ::close(ends[0]);
  if (child < 0) throw std::system_error(error, std::generic_category(), "fork");

  const std::string end = wait_for_the_end(child);
  const auto selections = std::ranges::count_if(
      script.calls, [](const Call& call) { return std::holds_alternative<Select>(call); });
  const bool has_failed = !answers.empty() && !queue_of(answers.back());
  if (std::ssize(answers) < selections && !has_failed) answers.push_back(end);
  return answers;
}

#endif

}  // namespace sidestep::testing
