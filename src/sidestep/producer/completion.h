// Calls a completion handler of Boost.Asio on its executor. Private to producer.h.
#pragma once

#include <boost/asio/dispatch.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/version.hpp>
#include <functional>
#include <memory>
#include <utility>

#if BOOST_VERSION >= 107700
#include <boost/asio/associated_cancellation_slot.hpp>
#endif

namespace sidestep::producer::completion {

/// Whether this thread refuses a send inside async_send(). Asio promises that a handler with an
/// executor never runs there. [PR-20]
bool is_refusing();

template <class Handler, class... Result>
void invoke(Handler& handler, Result&&... result) {
#if BOOST_VERSION >= 107700
  if (auto slot = boost::asio::get_associated_cancellation_slot(handler); slot.is_connected())
    slot.clear();
#endif
  std::move(handler)(std::forward<Result>(result)...);
}

/// Wraps a completion handler in a function that can be copied. The handler runs on its associated
/// executor, or directly if it has none.
template <class Signature, class Handler>
std::function<Signature> once(Handler handler) {
  namespace asio = boost::asio;
  using Executor = asio::associated_executor_t<Handler>;
  constexpr bool is_plain = std::is_same_v<Executor, asio::associated_executor_t<void (*)()>>;
  if constexpr (is_plain && std::is_copy_constructible_v<Handler>) {
    return [handler = std::move(handler)](auto&&... result) mutable {
      completion::invoke(handler, std::move(result)...);
    };
  } else {
    auto work = asio::make_work_guard(asio::get_associated_executor(handler));
    return [work, held = std::make_shared<Handler>(std::move(handler))](auto&&... result) {
      auto call = [held, ... values = std::move(result)]() mutable {
        completion::invoke(*held, std::move(values)...);
      };
      // The executor of an any_completion_handler cannot post.
      constexpr bool can_post =
          asio::is_executor<Executor>::value ||
          asio::can_require<Executor, asio::execution::blocking_t::never_t>::value;
      if constexpr (!is_plain && can_post) {
        if (is_refusing()) return asio::post(work.get_executor(), std::move(call));
      }
      asio::dispatch(work.get_executor(), std::move(call));
    };
  }
}

}  // namespace sidestep::producer::completion
