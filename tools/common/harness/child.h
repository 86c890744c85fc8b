// A command that runs in its own process group, with a pipe for each standard stream.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/posix/stream_descriptor.hpp>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace sidestep::common {

class Child {
 public:
  /// A command without a slash is looked up in PATH. `variables` are added to its environment. The
  /// process ends with the calling thread. From now on this program ignores SIGPIPE, so that a
  /// closed pipe is an error. Throws StartError.
  Child(boost::asio::io_context& io, const std::vector<std::string>& command,
        const std::map<std::string, std::string>& variables = {});
  /// Calls kill().
  ~Child();
  Child(const Child&) = delete;
  Child& operator=(const Child&) = delete;

  /// The id of the process, and of its group.
  pid_t id() const;
  /// The status of the process as waitpid() gives it; nullopt while the process runs.
  std::optional<int> status();
  /// Kills the whole group.
  void kill();

  boost::asio::posix::stream_descriptor in, out, err;

 private:
  struct Handles;
  std::unique_ptr<Handles> handles_;
};

/// "exited with 3", "ended by signal 11 (Segmentation fault)".
std::string describe_status(int status);

}  // namespace sidestep::common
