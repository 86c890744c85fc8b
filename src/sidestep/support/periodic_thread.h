// A background thread that repeats a task.
#pragma once

#include <chrono>
#include <functional>
#include <future>
#include <thread>
#include <utility>

namespace sidestep::support {

/// Starts a thread, or throws std::system_error.
using StartThread = std::function<std::thread(std::function<void()>)>;

inline std::thread start_plain_thread(std::function<void()> work) {
  return std::thread(std::move(work));
}

/// Pauses before each run of the task. The destructor ends the pause, or waits for the run.
class PeriodicThread {
 public:
  PeriodicThread(std::chrono::nanoseconds pause, const std::function<void()>& task,
                 const StartThread& start = start_plain_thread)
      : thread_(start([pause, task, stopped = stop_.get_future().share()] {
          while (stopped.wait_for(pause) == std::future_status::timeout) task();
        })) {}

  ~PeriodicThread() {
    stop_.set_value();
    thread_.join();
  }

 private:
  std::promise<void> stop_;
  std::thread thread_;
};

}  // namespace sidestep::support
