// The lock of the public classes. Not part of the public interface.
#pragma once

#include <mutex>

namespace sidestep::detail {

#if defined(__wasi__) && !defined(_REENTRANT)
/// WebAssembly without threads has no std::mutex, and needs none.
struct Mutex {};
struct Lock {
  explicit Lock(Mutex&) {}
};
#else
using Mutex = std::mutex;
using Lock = std::lock_guard<Mutex>;
#endif

}  // namespace sidestep::detail
