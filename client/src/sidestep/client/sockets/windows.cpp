#include "platform.h"

#include <functional>
#include <thread>
#include <utility>

namespace sidestep::client {

unsigned forks() { return 0; }  // Windows cannot fork

/// Windows handles Ctrl-C on a new thread, so there is no signal to block.
std::thread start_thread(std::function<void()> work) { return std::thread(std::move(work)); }

void open_uninherited(Socket& socket, const boost::asio::ip::tcp& protocol) {
  const SOCKET handle = WSASocketW(protocol.family(), SOCK_STREAM, IPPROTO_TCP, nullptr, 0,
                                   WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
  if (handle == INVALID_SOCKET) return;
  boost::system::error_code error;
  socket.assign(protocol, handle, error);
  if (error) closesocket(handle);
}

int retransmissions(Socket&) { return 0; }

}  // namespace sidestep::client
