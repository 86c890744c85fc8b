#include "producer/sockets/platform.h"

#include <fcntl.h>
#include <ifaddrs.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <pthread.h>
#include <unistd.h>

#include <atomic>
#include <csignal>
#include <cstring>
#include <memory>

namespace sidestep::producer {

namespace {

std::atomic<unsigned> forks_so_far{0};

std::vector<std::uint8_t> local_address() {
  ifaddrs* list = nullptr;
  if (getifaddrs(&list) != 0) return {127, 0, 0, 1};
  const std::unique_ptr<ifaddrs, decltype(&freeifaddrs)> held(list, freeifaddrs);
  for (const ifaddrs* at = list; at; at = at->ifa_next) {
    if (!at->ifa_addr || at->ifa_addr->sa_family != AF_INET) continue;
    sockaddr_in address{};
    std::memcpy(&address, at->ifa_addr, sizeof address);
    std::vector<std::uint8_t> bytes(4);
    std::memcpy(bytes.data(), &address.sin_addr, bytes.size());
    if (bytes[0] != 127) return bytes;
  }
  return {127, 0, 0, 1};
}

}  // namespace

unsigned forks() {
  [[maybe_unused]] static const int registered =
      pthread_atfork(nullptr, nullptr, [] { ++forks_so_far; });
  return forks_so_far;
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

protocol::ClientOrigin local_origin(std::uint32_t instance) {
  return {local_address(), getpid(), instance};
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

}  // namespace sidestep::producer
