#include "tools/common/harness/usage.h"

#include <unistd.h>

#include <cstdint>
#include <filesystem>
#include <fstream>

namespace sidestep::common {
namespace {

/// The entries of a folder of /proc that stand for a process or a thread.
std::vector<pid_t> ids_in(const std::string& folder) {
  std::vector<pid_t> ids;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(folder, error), end; !error && entry != end;
       entry.increment(error)) {
    const std::string name = entry->path().filename().string();
    if (name.find_first_not_of("0123456789") == std::string::npos) ids.push_back(std::stoi(name));
  }
  return ids;
}

/// The second number in a file of a process or a thread: see proc(5). 0 if the process has ended.
std::int64_t second_number(const std::string& file) {
  std::int64_t first = 0, second = 0;
  std::ifstream(file) >> first >> second;
  return second;
}

}  // namespace

std::vector<pid_t> members_of(pid_t group) {
  std::vector<pid_t> processes = ids_in("/proc");
  std::erase_if(processes, [group](pid_t process) { return ::getpgid(process) != group; });
  return processes;
}

std::size_t memory_of(const std::vector<pid_t>& processes) {
  std::int64_t pages = 0;
  for (const pid_t process : processes)
    pages += second_number("/proc/" + std::to_string(process) + "/statm");
  return static_cast<std::size_t>(pages * ::sysconf(_SC_PAGESIZE));
}

std::map<pid_t, std::chrono::nanoseconds> waits_for_processor(const std::vector<pid_t>& processes) {
  std::map<pid_t, std::chrono::nanoseconds> waits;
  for (const pid_t process : processes) {
    const std::string threads = "/proc/" + std::to_string(process) + "/task/";
    for (const pid_t thread : ids_in(threads))
      waits.emplace(thread, second_number(threads + std::to_string(thread) + "/schedstat"));
  }
  return waits;
}

std::vector<pid_t> processes_with_variable(const std::string& variable) {
  std::vector<pid_t> processes = ids_in("/proc");
  std::erase_if(processes, [&variable](pid_t process) {
    std::ifstream variables("/proc/" + std::to_string(process) + "/environ");
    for (std::string one; std::getline(variables, one, '\0');)
      if (one == variable) return false;
    return true;
  });
  return processes;
}

}  // namespace sidestep::common
