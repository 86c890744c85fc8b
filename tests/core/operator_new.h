// Replaces operator new, to count allocations and to make one fail. Only one source file of a
// program may include this header.
#pragma once

#include <cstdlib>
#include <new>

inline thread_local std::size_t allocated = 0;  ///< in bytes
inline thread_local int fails_in =
    0;  ///< 1: the next allocation of this thread fails; 0: none does

[[gnu::noinline]] void* operator new(std::size_t bytes) {
  allocated += bytes;
  void* const memory = fails_in > 0 && --fails_in == 0 ? nullptr : std::malloc(bytes);
  return memory != nullptr ? memory : throw std::bad_alloc();
}
[[gnu::noinline]] void operator delete(void* memory) noexcept { std::free(memory); }
[[gnu::noinline]] void operator delete(void* memory, std::size_t) noexcept { std::free(memory); }
