// Passes calls from the users' threads to the producer's executor, in call order. Thread-safe.
#pragma once

#include <functional>
#include <memory>
#include <mutex>
#include <span>
#include <utility>
#include <vector>

#include "job.h"
#include "sidestep/client/sender/context.h"

namespace sidestep::client {

/// Consecutive jobs share one handler, because a post costs more than a message in a batch.
class Inbox {
 public:
  /// `begin` gets each group of jobs on the executor.
  Inbox(const Context& context, std::function<void(std::span<JobPtr>)> begin)
      : context_(context), begin_(std::move(begin)) {}

  void push(JobPtr job) {
    const std::lock_guard lock(mutex_);
    if (const auto group = open_group_.lock()) return group->push_back(std::move(job));
    auto group = std::make_shared<Group>();
    group->push_back(std::move(job));
    open_group_ = group;
    context_.post([this, own = std::move(group)] {
      close_group();
      begin_(*own);
    });
  }

  /// Calls a function after the earlier jobs have begun, and before the later ones.
  void post(auto function) {
    const std::lock_guard lock(mutex_);
    open_group_.reset();
    context_.post(std::move(function));
  }

 private:
  using Group = std::vector<JobPtr>;

  void close_group() {
    const std::lock_guard lock(mutex_);
    open_group_.reset();
  }

  const Context& context_;
  const std::function<void(std::span<JobPtr>)> begin_;
  std::mutex mutex_;
  /// Further jobs join it. Its handler owns it, so a context that is destroyed destroys the jobs.
  std::weak_ptr<Group> open_group_;
};

}  // namespace sidestep::client
