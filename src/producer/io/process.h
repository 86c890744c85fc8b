// The process around the producer: its forks and its signals.
#pragma once

#include <functional>
#include <thread>

namespace sidestep::producer {

/// The number of fork() calls that led to this process, since the first call of this function. A
/// producer remembers the number: if it has changed, this is a child process, in which the
/// producer's thread does not exist. [PR-42]
unsigned forks();

/// Starts a thread that leaves all signals to the threads of the program. [PR-69]
std::thread start_thread(std::function<void()> work);

}  // namespace sidestep::producer
