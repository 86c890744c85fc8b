// Notices fork().
#pragma once

namespace sidestep::producer {

/// The number of fork() calls that led to this process, since the first call of this function. A
/// producer remembers the number: if it has changed, this is a child process, in which the
/// producer's thread does not exist. [PR-42]
unsigned forks();

}  // namespace sidestep::producer
