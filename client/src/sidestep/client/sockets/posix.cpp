#include "platform.h"

#include <fcntl.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <functional>
#include <thread>
#include <utility>

namespace sidestep::client {

unsigned forks() {
  static std::atomic<unsigned> count = 0;
  [[maybe_unused]] static const int registered = pthread_atfork(nullptr, nullptr, [] { ++count; });
  return count;
}

/// A thread inherits the mask of its creator. If it set its own mask, a signal could come first.
std::thread start_thread(std::function<void()> work) {
  struct Mask {
    sigset_t before;
    ~Mask() { pthread_sigmask(SIG_SETMASK, &before, nullptr); }
  } mask{};
  sigset_t blocked;
  sigfillset(&blocked);
  // A crash in a callback must still reach the program's handler.
  for (const int crash : {SIGSEGV, SIGBUS, SIGFPE, SIGILL}) sigdelset(&blocked, crash);
  pthread_sigmask(SIG_BLOCK, &blocked, &mask.before);
  return std::thread(std::move(work));
}

void open_uninherited(Socket& socket, const boost::asio::ip::tcp& protocol) {
  boost::system::error_code error;
#ifdef __APPLE__
  // macOS cannot set the flag atomically. It also needs SO_NOSIGPIPE, which open() sets.
  socket.open(protocol, error);
  if (!error) ::fcntl(socket.native_handle(), F_SETFD, FD_CLOEXEC);
#else
  const int descriptor = ::socket(protocol.family(), SOCK_STREAM | SOCK_CLOEXEC, 0);
  if (descriptor < 0) return;
  socket.assign(protocol, descriptor, error);
  if (error) ::close(descriptor);
#endif
}

int retransmissions([[maybe_unused]] Socket& socket) {
#ifdef __linux__
  tcp_info info{};
  socklen_t size = sizeof info;
  getsockopt(socket.native_handle(), IPPROTO_TCP, TCP_INFO, &info, &size);
  return info.tcpi_retransmits;
#else
  return 0;
#endif
}

}  // namespace sidestep::client
