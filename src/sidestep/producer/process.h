// [TP-18] Recognizes the children of fork().
#pragma once

#ifndef _WIN32
#include <unistd.h>
#endif

#include <atomic>
#include <stdexcept>

namespace sidestep::producer {

/// The process that has first used an object. A child must neither use nor destroy its copy of the
/// object: another thread may have held a lock during the fork, the threads are missing in the
/// child, and the parent still reads from the connections.
class OwningProcess {
 public:
  bool is_another() const { return id_ != 0 && id_ != current(); }

  /// Throws std::logic_error with this text if the object belongs to another process.
  void claim(const char* advice) {
    const int self = current();
    if (id_ == 0) id_ = self;  // the threads of a process all store the same
    if (id_ != self) throw std::logic_error(advice);
  }

 private:
#ifdef _WIN32
  static int current() { return 1; }  // Windows cannot fork
#else
  static int current() { return getpid(); }
#endif

  std::atomic<int> id_ = 0;
};

}  // namespace sidestep::producer
