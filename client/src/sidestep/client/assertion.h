// The producer's assertions. They are on in every build, so users run the code that was tested.
#pragma once

#include <cstdio>
#include <cstdlib>

namespace sidestep::client {

[[noreturn]] inline void fail_assertion(const char* condition, const char* file, int line) {
  std::fprintf(stderr, "%s:%d: a bug in sidestep's producer broke the invariant `%s`\n", file, line,
               condition);
  std::abort();
}

}  // namespace sidestep::client

/// For an invariant that no caller or server can break, and without which the producer would
/// corrupt memory or report a wrong result. The condition must be cheap.
#define SIDESTEP_ASSERT(condition) \
  ((condition) ? void() : ::sidestep::client::fail_assertion(#condition, __FILE__, __LINE__))
