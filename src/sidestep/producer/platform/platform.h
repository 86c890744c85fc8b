// All that depends on the operating system. posix.cpp and windows.cpp implement it.
#pragma once

#include <functional>
#include <thread>

#include "producer/io/asio_streams.h"
#include "protocol/message_id.h"

namespace sidestep::producer {

/// Whether the system may still fill the buffer of a pending read after its socket is closed.
#ifdef _WIN32
inline constexpr bool kReadsOutliveClose = true;
#else
inline constexpr bool kReadsOutliveClose = false;
#endif

/// The number of fork() calls that led to this process, since the first call of this function. A
/// producer remembers the number: if it has changed, this is a child process, in which the
/// producer's thread does not exist. [PR-42]
unsigned forks();

/// Starts a thread that leaves all signals to the threads of the program. [PR-69]
std::thread start_thread(std::function<void()> work);

/// Returns the machine's first IPv4 address outside of 127.0.0.0/8 (or else 127.0.0.1), the process
/// id, and `instance`.
protocol::ClientOrigin local_origin(std::uint32_t instance);

/// Opens a socket that child programs do not inherit, unlike one that Asio opens. After a failure
/// the socket stays closed. [PR-69]
void open_uninherited(Socket& socket, const boost::asio::ip::tcp& protocol);

/// `rest` bytes that the socket has not taken yet, plus, on Linux, the kernel's send queue. [PR-28]
SocketQueue socket_queue_of(Socket& socket, std::size_t rest);

}  // namespace sidestep::producer
