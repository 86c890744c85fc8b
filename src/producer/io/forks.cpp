#include "producer/io/forks.h"

#include <pthread.h>

#include <atomic>

namespace sidestep::producer {

namespace {

std::atomic<unsigned> forks_so_far{0};

}  // namespace

unsigned forks() {
  [[maybe_unused]] static const int registered =
      pthread_atfork(nullptr, nullptr, [] { ++forks_so_far; });
  return forks_so_far;
}

}  // namespace sidestep::producer
