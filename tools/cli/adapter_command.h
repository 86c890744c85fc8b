// The options of commands that run an adapter: COMMAND, and the limits of its time and memory.
#pragma once

#include <CLI/CLI.hpp>

#include "conform/adapter/adapter.h"

namespace sidestep::cli {

class AdapterCommand {
 public:
  void add_to(CLI::App& command);
  /// Call it before any adapter starts: from now on a watchdog ends the adapters with this program.
  conform::AdapterOptions options() const;

 private:
  std::vector<std::string> command_;
  double start_timeout_ = 60, timeout_ = 10;
  std::size_t line_limit_mib_ = 64, memory_limit_mib_ = 2048;
};

}  // namespace sidestep::cli
