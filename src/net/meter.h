// Collects the numbers for metrics.
#pragma once

#include <mutex>
#include <set>
#include <string>
#include <utility>

#include "counters.h"

namespace sidestep::net {

/// Any thread may use it.
class Meter {
 public:
  void add(const SendResult& result);
  void set_isolated(std::set<std::string> brokers) {
    const std::lock_guard lock(mutex_);
    counters_.isolated = std::move(brokers);
  }
  Counters read() const {
    const std::lock_guard lock(mutex_);
    return counters_;
  }

 private:
  mutable std::mutex mutex_;
  Counters counters_;
};

}  // namespace sidestep::net
