#include "tools/common/harness/child.h"

#include <fcntl.h>

#include <algorithm>
#include <csignal>
#include <cstring>
#include <filesystem>
#include <mutex>

// Since Boost 1.86 this interface is in the folder v1. Its successor needs Boost 1.80.
#if __has_include(<boost/process/v1/child.hpp>)
#define BOOST_PROCESS_VERSION 1
#include <boost/process/v1/args.hpp>
#include <boost/process/v1/async_pipe.hpp>
#include <boost/process/v1/child.hpp>
#include <boost/process/v1/env.hpp>
#include <boost/process/v1/exe.hpp>
#include <boost/process/v1/extend.hpp>
#include <boost/process/v1/group.hpp>
#include <boost/process/v1/io.hpp>
#include <boost/process/v1/search_path.hpp>
#else
#include <boost/process/args.hpp>
#include <boost/process/async_pipe.hpp>
#include <boost/process/child.hpp>
#include <boost/process/env.hpp>
#include <boost/process/exe.hpp>
#include <boost/process/extend.hpp>
#include <boost/process/group.hpp>
#include <boost/process/io.hpp>
#include <boost/process/search_path.hpp>
#endif

#include "tools/common/harness/process.h"
#include "tools/common/harness/process_groups.h"

namespace sidestep::common {

namespace bp = boost::process;

namespace {

/// The limit of the system can be a billion, too many to visit. `check` asks for this many.
constexpr long kMaxDescriptors = 8192;

/// Restores the default signals in the child, and makes the child end with this program. The child
/// inherits no socket: it would keep the port of a killed broker open.
struct ChildSetup : bp::extend::handler {
  const BlockedSignals& blocked;
  const long descriptors = std::min(::sysconf(_SC_OPEN_MAX), kMaxDescriptors);
  explicit ChildSetup(const BlockedSignals& signals) : blocked(signals) {}
  template <class Executor>
  void on_exec_setup(Executor&) const {
    for (int descriptor = STDERR_FILENO + 1; descriptor < descriptors; ++descriptor)
      ::fcntl(descriptor, F_SETFD, FD_CLOEXEC);
    ::signal(SIGPIPE, SIG_DFL);
    blocked.in_child();
  }
};

std::filesystem::path resolve(const std::vector<std::string>& command) {
  if (command.empty() || command.front().empty()) throw StartError("no command given");
  if (command.front().find('/') != std::string::npos) return command.front();
  std::filesystem::path found = bp::search_path(command.front());
  if (found.empty()) throw StartError(command.front() + ": command not found");
  return found;
}

}  // namespace

struct Child::Handles {
  bp::group group;
  bp::child child;
};

Child::Child(boost::asio::io_context& io, const std::vector<std::string>& command,
             const std::map<std::string, std::string>& variables)
    : in(io), out(io), err(io), handles_(std::make_unique<Handles>()) {
  // Boost.Process does not promise that two threads can start a process at once
  static std::mutex starting;
  const std::lock_guard lock(starting);
  std::signal(SIGPIPE, SIG_IGN);
  const std::filesystem::path exe = resolve(command);
  const std::vector<std::string> args(command.begin() + 1, command.end());
  try {
    bp::environment environment = boost::this_process::environment();
    for (const auto& [name, value] : variables) environment[name] = value;
    bp::async_pipe to_in(io), from_out(io), from_err(io);
    const BlockedSignals blocked;
    handles_->child =
        bp::child(bp::exe = exe, bp::args = args, (bp::std_in < to_in), (bp::std_out > from_out),
                  (bp::std_err > from_err), environment, handles_->group, ChildSetup(blocked));
    register_group(id());
    in = std::move(to_in).sink();
    out = std::move(from_out).source();
    err = std::move(from_err).source();
  } catch (const bp::process_error& error) {
    throw StartError(command.front() + ": cannot be started: " + error.code().message());
  }
}

Child::~Child() { kill(); }

pid_t Child::id() const { return handles_->child.id(); }

std::optional<int> Child::status() {
  std::error_code error;
  if (handles_->child.running(error)) return std::nullopt;
  return handles_->child.native_exit_code();
}

void Child::kill() {
  std::error_code error;
  if (handles_->group.valid()) handles_->group.terminate(error);
  if (handles_->child.valid() && handles_->child.running(error)) handles_->child.terminate(error);
  unregister_group(id());
}

std::string describe_status(int status) {
  if (!WIFSIGNALED(status)) return "exited with " + std::to_string(WEXITSTATUS(status));
  return "ended by signal " + std::to_string(WTERMSIG(status)) + " (" +
         ::strsignal(WTERMSIG(status)) + ")";
}

}  // namespace sidestep::common
