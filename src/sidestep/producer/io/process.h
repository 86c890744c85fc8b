// The process around the producer: its forks, its signals and its identity.
#pragma once

#include <functional>
#include <thread>

#include "protocol/message_id.h"

namespace sidestep::producer {

/// The number of fork() calls that led to this process, since the first call of this function. A
/// producer remembers the number: if it has changed, this is a child process, in which the
/// producer's thread does not exist. [PR-42]
unsigned forks();

/// Starts a thread that leaves all signals to the threads of the program. [PR-69]
std::thread start_thread(std::function<void()> work);

/// Returns the machine's first IPv4 address outside of 127.0.0.0/8 (or else 127.0.0.1), the process
/// id, and `instance`.
protocol::ClientOrigin local_origin(std::uint32_t instance);

}  // namespace sidestep::producer
