#include "tools/common/harness/process_groups.h"

#include <fcntl.h>
#include <sys/mman.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <array>
#include <atomic>
#include <cerrno>
#include <cstdlib>
#include <new>
#include <string>

#include "tools/common/harness/usage.h"

namespace sidestep::common {
namespace {

constexpr std::array kTerminationSignals = {SIGINT, SIGTERM, SIGHUP, SIGQUIT};

/// 0 marks a free entry. This program never runs more adapters at once.
using Groups = std::array<std::atomic<pid_t>, 256>;
static_assert(std::atomic<pid_t>::is_always_lock_free);

Groups own_groups{};
/// Read by the signal handler, and by the watchdog, with which this program shares them.
Groups* known_groups = &own_groups;

void kill_groups() {
  for (const std::atomic<pid_t>& group : *known_groups)
    if (const pid_t known = group.load(); known > 0) ::kill(-known, SIGKILL);
}

void kill_all(int signal) {
  kill_groups();
  ::_exit(exit_code_after(signal));
}

/// Waits until every copy of the pipe's other end is closed, which is when the program ends, then
/// kills the groups that are left. Processes that have left their group still have `variable`.
[[noreturn]] void run_watchdog(int pipe, const std::string& variable) {
  ::setsid();  // signals from the terminal do not reach the watchdog
  for (const int standard : {STDIN_FILENO, STDOUT_FILENO, STDERR_FILENO}) ::close(standard);
  char nothing = 0;
  while (::read(pipe, &nothing, 1) < 0 && errno == EINTR) {
  }
  kill_groups();
  for (const pid_t process : processes_with_variable(variable)) ::kill(process, SIGKILL);
  ::_exit(0);
}

void replace(pid_t old_group, pid_t new_group) {
  for (std::atomic<pid_t>& group : *known_groups) {
    pid_t expected = old_group;
    if (group.compare_exchange_strong(expected, new_group)) return;
  }
}

}  // namespace

void kill_adapters_on_signal() {
  for (const int signal : kTerminationSignals) {
    struct sigaction before{};
    ::sigaction(signal, nullptr, &before);
    if (before.sa_handler == SIG_IGN) continue;
    struct sigaction action{};
    action.sa_handler = kill_all;
    sigfillset(&action.sa_mask);
    ::sigaction(signal, &action, nullptr);
  }
}

void start_adapter_watchdog() {
  static bool guarded = false;
  std::array<int, 2> pipe{};
  if (guarded || ::pipe(pipe.data()) != 0) return;
  guarded = true;
  for (const int end : pipe) ::fcntl(end, F_SETFD, FD_CLOEXEC);
  void* shared =
      ::mmap(nullptr, sizeof(Groups), PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (shared != MAP_FAILED) known_groups = new (shared) Groups{};
  const std::string name = "SIDESTEP_PARENT", id = std::to_string(::getpid());
  ::setenv(name.c_str(), id.c_str(), /*replace=*/1);
  if (::fork() == 0) {
    ::close(pipe[1]);
    run_watchdog(pipe[0], name + "=" + id);
  }
  ::close(pipe[0]);
}

BlockedSignals::BlockedSignals() : parent_(::getpid()) {
  sigset_t held;
  sigemptyset(&held);
  for (const int signal : kTerminationSignals) sigaddset(&held, signal);
  ::pthread_sigmask(SIG_BLOCK, &held, &before_);
}

BlockedSignals::~BlockedSignals() { ::pthread_sigmask(SIG_SETMASK, &before_, nullptr); }

void BlockedSignals::in_child() const {
  for (const int signal : kTerminationSignals) {
    struct sigaction action{};
    ::sigaction(signal, nullptr, &action);
    if (action.sa_handler != SIG_IGN) ::signal(signal, SIG_DFL);
  }
  ::pthread_sigmask(SIG_SETMASK, &before_, nullptr);
#ifdef __linux__
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (::getppid() != parent_) ::_exit(exit_code_after(SIGKILL));
#endif
}

void register_group(pid_t group) { replace(0, group); }
void unregister_group(pid_t group) { replace(group, 0); }

}  // namespace sidestep::common
