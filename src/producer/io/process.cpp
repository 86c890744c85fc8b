#include "producer/io/process.h"

#include <pthread.h>

#include <atomic>
#include <csignal>

namespace sidestep::producer {

namespace {

std::atomic<unsigned> forks_so_far{0};

}  // namespace

unsigned forks() {
  [[maybe_unused]] static const int registered =
      pthread_atfork(nullptr, nullptr, [] { ++forks_so_far; });
  return forks_so_far;
}

/// A thread inherits the mask of its creator. If it set its own mask, a signal could come first.
std::thread start_thread(std::function<void()> work) {
  struct Mask {
    sigset_t before;
    ~Mask() { pthread_sigmask(SIG_SETMASK, &before, nullptr); }
  } mask{};
  sigset_t blocked;
  sigfillset(&blocked);
  // A crash in a callback must still reach the program's handler.
  for (const int crash : {SIGSEGV, SIGBUS, SIGFPE, SIGILL}) sigdelset(&blocked, crash);
  pthread_sigmask(SIG_BLOCK, &blocked, &mask.before);
  return std::thread(std::move(work));
}

}  // namespace sidestep::producer
