#include "sidestep/producer/connection.h"

#ifndef _WIN32
#include <fcntl.h>
#include <poll.h>
#include <unistd.h>
#endif

#include <algorithm>
#include <array>
#include <cerrno>
#include <span>
#include <utility>
#include <vector>

#include "sidestep/protocol/route_document.h"

namespace sidestep::producer {
namespace {

namespace asio = boost::asio;
using namespace std::chrono_literals;
using asio::ip::tcp;
using boost::system::error_code;
using protocol::Command;

/// [TP-17] The largest frame that a server may send: a route document and its header.
constexpr std::size_t kMaxResponseSize = protocol::kRouteLimit + 65536;
constexpr std::size_t kReadSize = 4096;
/// [TP-11] The size of the one read after the deadline.
constexpr std::size_t kLastReadSize = 65536;
/// [TP-11] How long a connect may be silent before the next address is tried, as in RFC 8305.
constexpr Duration kConnectDelay = 250ms;

#ifdef _WIN32
constexpr int kConnectInProgress = WSAEWOULDBLOCK;
error_code last_error() { return {WSAGetLastError(), boost::system::system_category()}; }
int poll(pollfd* sockets, ULONG count, int millis) { return WSAPoll(sockets, count, millis); }
long max_descriptors() { return -1; }
#else
constexpr int kConnectInProgress = EINPROGRESS;
error_code last_error() { return {errno, boost::system::system_category()}; }
long max_descriptors() { return sysconf(_SC_OPEN_MAX); }
#endif

/// Waits until a socket is ready or has failed. Returns false if the deadline comes first.
bool wait_for_any(std::span<pollfd> sockets, Time deadline) {
  for (Time now = Time::clock::now(); now < deadline; now = Time::clock::now()) {
    const Duration left = std::min<Duration>(deadline - now, 24h);  // fits into an int
    const auto millis = static_cast<int>(std::chrono::ceil<std::chrono::milliseconds>(left) / 1ms);
    if (poll(sockets.data(), static_cast<unsigned>(sockets.size()), millis) > 0) return true;
  }
  return false;
}

bool wait_for(tcp::socket& socket, short event, Time deadline) {
  pollfd polled{socket.native_handle(), event, 0};
  return wait_for_any({&polled, 1}, deadline);
}

/// [TP-19] Opens a socket that child programs do not inherit, unlike one that Asio opens.
error_code open_uninherited(tcp::socket& socket, const tcp& protocol) {
  error_code error;
#if defined(_WIN32)
  const SOCKET handle = WSASocketW(protocol.family(), SOCK_STREAM, IPPROTO_TCP, nullptr, 0,
                                   WSA_FLAG_OVERLAPPED | WSA_FLAG_NO_HANDLE_INHERIT);
  if (handle == INVALID_SOCKET) return last_error();
  socket.assign(protocol, handle, error);
  if (error) closesocket(handle);
#elif defined(__APPLE__)
  // Here the flag can only be set afterwards.
  socket.open(protocol, error);
  if (!error) ::fcntl(socket.native_handle(), F_SETFD, FD_CLOEXEC);
#else
  const int descriptor = ::socket(protocol.family(), SOCK_STREAM | SOCK_CLOEXEC, IPPROTO_TCP);
  if (descriptor < 0) return last_error();
  socket.assign(protocol, descriptor, error);  // NOLINT(bugprone-unused-return-value): `error`
  if (error) ::close(descriptor);
#endif
  return error;
}

/// Asio's connect() would wait even on a socket that does not block, so this calls the system's.
error_code begin_connect(tcp::socket& socket, const tcp::endpoint& endpoint) {
  if (const error_code error = open_uninherited(socket, endpoint.protocol())) return error;
  socket.set_option(tcp::no_delay(true));
  socket.non_blocking(true);
  const auto size = static_cast<socklen_t>(endpoint.size());
  if (::connect(socket.native_handle(), endpoint.data(), size) == 0) return {};
  return last_error().value() == kConnectInProgress ? error_code() : last_error();
}

error_code result_of_connect(tcp::socket& socket) {
  int error = 0;
  socklen_t size = sizeof error;
  getsockopt(socket.native_handle(), SOL_SOCKET, SO_ERROR, reinterpret_cast<char*>(&error), &size);
  return {error, boost::system::system_category()};
}

/// [TP-11] Tries the addresses in order. The next one starts after a failure or a short silence,
/// while the earlier ones go on, and the first that accepts is used.
tcp::socket connect_to_any(asio::io_context& io, std::span<const std::string> ips,
                           std::uint16_t port, Time deadline) {
  const Duration delay = std::min(kConnectDelay, (deadline - Time::clock::now()) / std::ssize(ips));
  std::vector<tcp::socket> sockets;
  error_code error;
  while (!ips.empty() || !sockets.empty()) {
    if (!ips.empty()) {
      tcp::socket socket(io);
      error = begin_connect(socket, {asio::ip::make_address(ips.front()), port});
      ips = ips.subspan(1);
      if (error) continue;
      sockets.push_back(std::move(socket));
    }
    std::vector<pollfd> polled;
    polled.reserve(sockets.size());
    for (tcp::socket& socket : sockets) polled.push_back({socket.native_handle(), POLLOUT, 0});
    const bool has_ended =
        wait_for_any(polled, ips.empty() ? deadline : Time::clock::now() + delay);
    // Even if a connect has succeeded during a pause, it is too late to begin a request.
    if (Time::clock::now() >= deadline)
      throw TransportError(AttemptOutcome::connect_timed_out, "the connect timed out");
    if (!has_ended) continue;
    const auto ended = std::ranges::find_if(polled, &pollfd::revents);
    const auto socket = sockets.begin() + (ended - polled.begin());
    error = result_of_connect(*socket);
    if (!error) return std::move(*socket);
    sockets.erase(socket);
  }
  if (error == asio::error::no_descriptors) throw boost::system::system_error(error);
  throw TransportError(AttemptOutcome::connect_refused, error.message());
}

/// [SL-60]
void throw_if_lost(const error_code& error) {
  if (error && error != asio::error::would_block)
    throw TransportError(AttemptOutcome::send_failed, "connection lost: " + error.message());
}

[[noreturn]] void time_out() {
  throw TransportError(AttemptOutcome::timed_out, "no response in time");
}

}  // namespace

Connection::Connection(asio::io_context& io, dns::Addresses addresses, std::uint16_t port,
                       Time deadline)
    : addresses_(std::move(addresses)),
      socket_(connect_to_any(io, addresses_.ips, port, deadline)),
      decoder_(kMaxResponseSize) {}

bool Connection::take_half_of_the_descriptors() {
  const long limit = max_descriptors();  // negative if there is none
  return limit > 0 && Count::in_process >= limit / 2;
}

/// Anything to read is the end of the stream, or bytes that no request has asked for.
bool Connection::is_usable() {
  char byte = 0;
  error_code error;
  socket_.receive(asio::buffer(&byte, 1), tcp::socket::message_peek, error);
  return error == asio::error::would_block && !addresses_.are_outdated();
}

Command Connection::call(const Command& request, Time deadline) {
  write(request, deadline);
  bool is_in_time = true;
  while (is_in_time) {
    is_in_time = wait_for(socket_, POLLIN, deadline);
    // [TP-11] The response may have arrived while this process was paused, so one read follows the
    // deadline. With more, a server that floods the connection could extend it.
    read(is_in_time ? kReadSize : kLastReadSize);
    if (std::optional<Command> found = find_response(request.opaque)) return std::move(*found);
  }
  time_out();
}

void Connection::write(const Command& request, Time deadline) {
  const auto head = protocol::encode_head(request, request.body.size());
  if (!head) throw TransportError(AttemptOutcome::bad_argument, describe(head.error()));
  std::array<asio::const_buffer, 2> frame{asio::buffer(*head), asio::buffer(request.body)};
  while (true) {
    error_code error;
    const std::size_t size = socket_.write_some(frame, error);
    throw_if_lost(error);
    frame[1] += size - std::min(size, frame[0].size());
    frame[0] += size;
    if (asio::buffer_size(frame) == 0) return;
    if (!wait_for(socket_, POLLOUT, deadline)) time_out();
  }
}

/// Passes the bytes that have arrived to the decoder.
void Connection::read(std::size_t max_size) {
  error_code error;
  decoder_.commit(
      socket_.read_some(asio::buffer(decoder_.prepare(max_size).data(), max_size), error));
  throw_if_lost(error);
}

std::optional<Command> Connection::find_response(std::int32_t opaque) {
  while (true) {
    auto next = decoder_.next();
    if (!next)
      throw TransportError(AttemptOutcome::send_failed, "bad frame: " + describe(next.error()));
    std::optional<Command>& command = *next;
    // A server may also send requests of its own, which a producer need not answer.
    if (!command || (command->response && command->opaque == opaque)) return std::move(command);
  }
}

}  // namespace sidestep::producer
