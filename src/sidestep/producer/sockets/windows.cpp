#include "producer/sockets/platform.h"

// This header needs Winsock, which Asio has included.
#include <iphlpapi.h>

#include <cstring>

namespace sidestep::producer {

unsigned forks() { return 0; }  // Windows cannot fork

/// Windows handles Ctrl-C on a new thread, so there is no signal to block.
std::thread start_thread(std::function<void()> work) { return std::thread(std::move(work)); }

protocol::ClientOrigin local_origin(std::uint32_t instance) {
  const auto process = static_cast<std::int32_t>(GetCurrentProcessId());
  std::vector<IP_ADAPTER_ADDRESSES> buffer;  // a linked list, and the data that it points to
  ULONG size = 16384, status = ERROR_BUFFER_OVERFLOW;
  while (status == ERROR_BUFFER_OVERFLOW) {
    buffer.resize(size / sizeof(IP_ADAPTER_ADDRESSES) + 1);
    status = GetAdaptersAddresses(AF_INET, GAA_FLAG_SKIP_DNS_SERVER, nullptr, buffer.data(), &size);
  }
  const auto* adapter = status == NO_ERROR ? buffer.data() : nullptr;
  for (; adapter; adapter = adapter->Next) {
    if (adapter->OperStatus != IfOperStatusUp || !adapter->FirstUnicastAddress) continue;
    sockaddr_in address{};
    std::memcpy(&address, adapter->FirstUnicastAddress->Address.lpSockaddr, sizeof address);
    const auto [a, b, c, d] = address.sin_addr.S_un.S_un_b;
    if (a != 127) return {{a, b, c, d}, process, instance};
  }
  return {{127, 0, 0, 1}, process, instance};
}

void open_uninherited(Socket& socket, const boost::asio::ip::tcp& protocol) {
  const SOCKET handle = WSASocketW(protocol.family(), SOCK_STREAM, IPPROTO_TCP, nullptr, 0,
                                   WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
  if (handle == INVALID_SOCKET) return;
  boost::system::error_code error;
  socket.assign(protocol, handle, error);
  if (error) closesocket(handle);
}

int retransmissions(Socket&) { return 0; }

}  // namespace sidestep::producer
