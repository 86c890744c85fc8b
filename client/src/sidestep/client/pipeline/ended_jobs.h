// Hands the memory of ended jobs back to the threads that call the producer. Thread-safe.
//
// A caller allocates each job and its message. If the producer's thread freed them, both threads
// would contend for a lock of the allocator, which took a third of the time with `linger`.
#pragma once

#include <cstddef>
#include <mutex>
#include <utility>
#include <vector>

#include "job.h"

namespace sidestep::client {

class EndedJobs {
 public:
  /// Takes the jobs that are left in an ended request, as far as there is room.
  void take_from(InFlightRequest& request) {
    // The user's destructors must not run inside a later call, nor under the lock.
    for (const JobPtr& job : request.jobs) {
      if (job && job->call.options.selector) job->call.options.selector = nullptr;
    }
    const std::lock_guard lock(mutex_);
    for (JobPtr& job : request.jobs) {
      if (!job || job->call.as_batch || bytes_ + size_of(*job) > kMaxBytes) continue;
      bytes_ += size_of(*job);
      jobs_.push_back(std::move(job));
    }
  }

  /// For each new job, on its caller's thread.
  void free_one() {
    JobPtr job;  // is destroyed after the lock is released
    const std::lock_guard lock(mutex_);
    if (jobs_.empty()) return;
    job = std::move(jobs_.back());
    jobs_.pop_back();
    bytes_ -= size_of(*job);
  }

  /// For the jobs that no caller has freed.
  void free_all() {
    const std::lock_guard lock(mutex_);
    jobs_.clear();
    bytes_ = 0;
  }

 private:
  static constexpr std::size_t kMaxBytes = 2 << 20;

  static std::size_t size_of(const Job& job) { return sizeof(Job) + job.bytes; }

  std::mutex mutex_;
  std::vector<JobPtr> jobs_;
  std::size_t bytes_ = 0;
};

}  // namespace sidestep::client
