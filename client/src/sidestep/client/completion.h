// Starts and completes asynchronous operations as Boost.Asio expects. Private to producer.h.
#pragma once

#include <boost/asio/any_completion_executor.hpp>
#include <boost/asio/any_io_executor.hpp>
#include <boost/asio/associated_cancellation_slot.hpp>
#include <boost/asio/deferred.hpp>
#include <boost/asio/dispatch.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_future.hpp>
#include <functional>
#include <memory>
#include <optional>
#include <type_traits>
#include <utility>

#include "call.h"

namespace sidestep::client::completion {

namespace asio = boost::asio;

/// Returns null unless the handler can be cancelled. Otherwise it connects the handler to the
/// result of `make()`. [PR-48] The type `total` promises no side effects, so it is ignored.
template <class Handler, class Make>
std::shared_ptr<Cancellation> connect_cancellation(Handler& handler, Make make) {
  auto slot = asio::get_associated_cancellation_slot(handler);
  if (!slot.is_connected()) return nullptr;
  using Type = asio::cancellation_type;
  std::shared_ptr<Cancellation> cancellation = make();
  slot.assign([cancellation](Type type) {
    if ((type & (Type::terminal | Type::partial)) != Type::none) cancel(cancellation);
  });
  return cancellation;
}

/// The function that starts an operation. Adapters such as cancel_after need its executor.
template <class IoObject, class Function>
struct Initiation : Function {
  using executor_type = asio::any_io_executor;
  executor_type get_executor() const noexcept { return object->get_executor(); }
  IoObject* object;
};

/// [PR-117] A handler gets an error code before its result, if there is one.
template <class Result>
using CodeOf = boost::system::error_code;

template <class Handler, class... Result>
void invoke(Handler& handler, Result&&... result) {
  if (auto slot = asio::get_associated_cancellation_slot(handler); slot.is_connected())
    slot.clear();
  std::move(handler)((result.error ? make_error_code(result.error->kind) : CodeOf<Result>())...,
                     std::move(result)...);
}

/// What Asio associates with a handler that has no executor of its own.
using NoExecutor = asio::associated_executor_t<void (*)()>;

template <class A, class B>
inline constexpr bool kIsSameTemplate = false;
template <template <class...> class Template, class... A, class... B>
inline constexpr bool kIsSameTemplate<Template<A...>, Template<B...>> = true;

/// The executor of use_future, for a future of void. It only passes exceptions to the promise.
using FutureExecutor = asio::associated_executor_t<
    asio::async_result<asio::use_future_t<>, void()>::completion_handler_type>;

/// Keeps the executor's context running while the result exists.
template <class Executor>
auto keep_running(const Executor& executor) {
  namespace execution = asio::execution;
  // A work guard would let the context end before it has destroyed its own copy of a strand.
  if constexpr (execution::is_executor<Executor>::value)
    return asio::prefer(executor, execution::outstanding_work.tracked);
  else
    return asio::make_work_guard(executor);
}

/// [PR-118] Wraps a completion handler in a function that can be copied. The handler runs and is
/// destroyed on its associated executor, or directly if it has none.
template <class Signature, class Handler>
std::function<Signature> once(Handler handler) {
  using Executor = asio::associated_executor_t<Handler>;
  if constexpr (std::is_same_v<Executor, NoExecutor> && std::is_copy_constructible_v<Handler>) {
    return [handler = std::move(handler)](auto&&... result) mutable {
      completion::invoke(handler, std::move(result)...);
    };
  } else {
    const Executor executor = asio::get_associated_executor(handler);
    auto held = std::make_shared<std::optional<Handler>>(std::move(handler));
    // A pair destroys its first member last, so the context outlives the copy of its executor.
    return [both = std::pair(keep_running(executor), executor),
            held = std::move(held)](auto&&... result) {
      auto call = [held, ... values = std::move(result)]() mutable {
        Handler own = std::move(**held);
        held->reset();  // the move has copied any const members
        completion::invoke(own, std::move(values)...);
      };
      // A dispatch could run the handler inside the producer's strand. But for use_future, a post
      // would start Asio's global thread pool, and the executor of an any_completion_handler
      // cannot post.
      if constexpr (std::is_same_v<Executor, NoExecutor>)
        call();
      else if constexpr (kIsSameTemplate<Executor, FutureExecutor> ||
                         std::is_same_v<Executor, asio::any_completion_executor>)
        asio::dispatch(both.second, std::move(call));
      else
        asio::post(both.second, std::move(call));
    };
  }
}

}  // namespace sidestep::client::completion
