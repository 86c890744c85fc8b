// Java's ThreadLocal, for the counters of <sidestep/fault_strategy.h>. Spec: spec/send.md.
#pragma once

#include <cstdint>
#include <map>
#include <memory>

#include "strategy_types.h"

namespace sidestep {

namespace detail {
class ThreadCounters;
}

/// [IX-10] Identifies the counters that a call uses, by default the calling thread's. You need it
/// only if one thread works on behalf of others, as an I/O thread does.
class ThreadKey {
 public:
  /// A key with counters of its own. Its copies share them.
  ThreadKey() = default;
  ThreadKey(const ThreadKey&) = default;  // also for a move, so that no key is ever empty
  ThreadKey& operator=(const ThreadKey&) = default;
  bool operator==(const ThreadKey&) const = default;

  /// The key of the calling thread. Copy it to keep it after the thread has ended.
  static const ThreadKey& current();

 private:
  friend class detail::ThreadCounters;
  std::shared_ptr<const char> identity_ = std::make_shared<char>();
};
#if !defined(__MINGW32__) || !defined(__GLIBCXX__)  // for MinGW, see the end of this file
inline const ThreadKey& ThreadKey::current() {
  // A destructor may send while its thread exits, when the thread's own key is already destroyed.
  // Such calls share a key that is never destroyed.
  thread_local const ThreadKey* key = nullptr;
  if (key == nullptr) {
    static const ThreadKey* const after_exit = new ThreadKey;
    thread_local const struct Owner {
      ThreadKey own;
      ~Owner() { key = after_exit; }
    } owner;
    key = &owner.own;
  }
  return *key;
}
#endif
namespace detail {

/// One counter for each ThreadKey. Not thread-safe: the owner must hold its mutex.
class ThreadCounters {
 public:
  ThreadCounters() = default;
  ThreadCounters(ThreadCounters&&) = delete;

  /// Returns the thread's counter, initializing it from `random` on first use.
  std::int32_t& of(const ThreadKey& thread, const RandomSource& random) {
    if (thread.identity_.get() != latest_key_) look_up(thread, random);
    return *latest_counter_;
  }
  std::size_t size() const { return counters_.size(); }

 private:
  void look_up(const ThreadKey& thread, const RandomSource& random) {
    auto place = counters_.find(thread.identity_);
    if (place == counters_.end()) {
      place = counters_.emplace(thread.identity_, random()).first;
      // Drop the counters of threads that have ended.
      std::erase_if(counters_, [](const auto& entry) { return entry.first.expired(); });
    }
    latest_key_ = thread.identity_.get();
    latest_counter_ = &place->second;
  }

  std::map<std::weak_ptr<const char>, std::int32_t, std::owner_less<>> counters_;
  /// Caches the latest lookup. The weak_ptr above keeps the address from being reused.
  const char* latest_key_ = nullptr;
  std::int32_t* latest_counter_ = nullptr;
};

}  // namespace detail
}  // namespace sidestep

#if defined(__MINGW32__) && defined(__GLIBCXX__)
// MinGW's GCC frees a thread_local object before it runs the destructor. So the key is on the heap,
// and belongs to a thread-specific slot of libstdc++.
inline const sidestep::ThreadKey& sidestep::ThreadKey::current() {
  static const __gthread_key_t slot = [] {
    __gthread_key_t created{};
    const auto destroy = [](void* key) { delete static_cast<ThreadKey*>(key); };
    if (__gthread_key_create(&created, destroy) != 0) std::abort();
    return created;
  }();
  if (__gthread_getspecific(slot) == nullptr) __gthread_setspecific(slot, new ThreadKey);
  return *static_cast<const ThreadKey*>(__gthread_getspecific(slot));
}
#endif
