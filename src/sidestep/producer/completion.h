// Starts and completes asynchronous operations as Boost.Asio expects. Private to producer.h.
#pragma once

#include <boost/asio/any_io_executor.hpp>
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
#if BOOST_VERSION >= 108000
#include <boost/asio/deferred.hpp>
#endif

namespace sidestep::producer::completion {

#if BOOST_VERSION >= 108000
using DefaultToken = boost::asio::deferred_t;
#else
using DefaultToken = void;  // each call needs a token
#endif

/// Calls `make_canceller` if the handler can be cancelled, and its result when that happens.
/// Returns whether it can.
template <class Handler, class MakeCanceller>
bool on_cancellation([[maybe_unused]] Handler& handler,
                     [[maybe_unused]] MakeCanceller make_canceller) {
#if BOOST_VERSION >= 107700
  if (auto slot = boost::asio::get_associated_cancellation_slot(handler); slot.is_connected()) {
    slot.assign([cancel = make_canceller()](boost::asio::cancellation_type) { cancel(); });
    return true;
  }
#endif
  return false;
}

/// The function that starts an operation. Adapters such as cancel_after need its executor.
template <class IoObject, class Function>
struct Initiation : Function {
  using executor_type = boost::asio::any_io_executor;
  executor_type get_executor() const noexcept { return object->get_executor(); }
  IoObject* object;
};

template <class Signature, class Token, class IoObject, class Function, class... Arguments>
auto initiate(IoObject* object, Function start, Token& token, Arguments&&... arguments) {
  return boost::asio::async_initiate<Token, Signature>(
      Initiation<IoObject, Function>{std::move(start), object}, token,
      std::forward<Arguments>(arguments)...);
}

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
