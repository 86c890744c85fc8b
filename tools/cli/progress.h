// Progress on stderr, for long runs.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>

namespace sidestep::cli {

/// Prints at most one line every 2 s, the first after 2 s.
class Progress {
 public:
  void at(const std::string& what, std::size_t done, std::size_t all);
  /// Calls `words` only if a line is due.
  void print(const std::function<std::string()>& words);

 private:
  bool due();
  std::chrono::steady_clock::time_point last_ = std::chrono::steady_clock::now();
};

}  // namespace sidestep::cli
