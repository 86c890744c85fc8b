// All that depends on the operating system. posix.cpp and windows.cpp implement it.
#pragma once

#include <boost/asio/ip/tcp.hpp>
#include <functional>
#include <thread>

namespace sidestep::client {

using Socket = boost::asio::ip::tcp::socket;

/// The number of fork() calls that led to this process, since the first call of this function. A
/// producer remembers the number: if it has changed, this is a child process, in which the
/// producer's thread does not exist. [PR-42]
unsigned forks();

/// Starts a thread that leaves all signals to the threads of the program. [PR-69]
std::thread start_thread(std::function<void()> work);

/// Opens a socket that child programs do not inherit, unlike one that Asio opens. After a failure
/// the socket stays closed. [PR-69]
void open_uninherited(Socket& socket, const boost::asio::ip::tcp& protocol);

/// How often in a row the system has retransmitted without an acknowledgement. Only Linux tells;
/// elsewhere it is 0. [PR-7]
int retransmissions(Socket& socket);

}  // namespace sidestep::client
