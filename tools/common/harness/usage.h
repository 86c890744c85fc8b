// What /proc shows about the processes of an adapter. On a system without /proc, no process is
// found.
#pragma once

#include <chrono>
#include <csignal>
#include <cstddef>
#include <map>
#include <string>
#include <vector>

namespace sidestep::common {

/// Looks at each process of the machine, so it takes milliseconds.
std::vector<pid_t> members_of(pid_t group);

/// The bytes of physical memory that the processes use. Address space that is only
/// reserved does not count, because a Java virtual machine reserves much more than it needs.
std::size_t memory_of(const std::vector<pid_t>& processes);

/// How long each thread of the processes has been ready to run without getting a processor, by the
/// id of the thread.
std::map<pid_t, std::chrono::nanoseconds> waits_for_processor(const std::vector<pid_t>& processes);

/// The processes that were started with this variable, `NAME=value`.
std::vector<pid_t> processes_with_variable(const std::string& variable);

}  // namespace sidestep::common
