// Starts and completes asynchronous operations as Boost.Asio expects. Private to producer.h.
#pragma once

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
#include <utility>

#include "call.h"

namespace sidestep::producer::completion {

/// Returns null unless the handler can be cancelled. Otherwise it connects the handler to the
/// result of `make()`. [PR-48] The type `total` promises no side effects, so it is ignored.
template <class Handler, class Make>
std::shared_ptr<Cancellation> connect_cancellation(Handler& handler, Make make) {
  auto slot = boost::asio::get_associated_cancellation_slot(handler);
  if (!slot.is_connected()) return nullptr;
  using Type = boost::asio::cancellation_type;
  const std::shared_ptr<Cancellation> cancellation = make();
  slot.assign([cancellation](Type type) {
    if ((type & (Type::terminal | Type::partial)) != Type::none) cancel(cancellation);
  });
  return cancellation;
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

/// [PR-117] A handler gets an error code before its result, if there is one.
template <class Handler, class... Result>
void invoke(Handler& handler, Result&&... result) {
  if (auto slot = boost::asio::get_associated_cancellation_slot(handler); slot.is_connected())
    slot.clear();
  std::move(handler)((result.error ? make_error_code(result.error->kind)
                                   : boost::system::error_code())...,
                     std::move(result)...);
}

/// What Asio associates with a handler that has no executor of its own.
using NoExecutor = boost::asio::associated_executor_t<void (*)()>;

template <class A, class B>
inline constexpr bool kIsSameTemplate = false;
template <template <class...> class Template, class... A, class... B>
inline constexpr bool kIsSameTemplate<Template<A...>, Template<B...>> = true;

/// The executor of use_future, for a future of void. It only passes exceptions to the promise.
using FutureExecutor = boost::asio::associated_executor_t<
    boost::asio::async_result<boost::asio::use_future_t<>, void()>::completion_handler_type>;

/// [PR-118] Returns a function that submits work to a handler's executor, and keeps that executor's
/// context running while it exists. A mere dispatch() would run the work inside the producer's
/// strand if they share a context. `get_inner` returns the executor beneath that strand, if any.
template <class Executor, class GetInner>
auto make_submitter(const Executor& executor, [[maybe_unused]] GetInner get_inner) {
  namespace asio = boost::asio;
  namespace execution = asio::execution;
  if constexpr (std::is_same_v<Executor, NoExecutor>) {
    return [](auto work) { work(); };
  } else if constexpr (kIsSameTemplate<Executor, FutureExecutor>) {
    // A post would start Asio's global thread pool, and race with the timer of cancel_after.
    return [executor](auto work) { asio::dispatch(executor, std::move(work)); };
  } else if constexpr (!execution::is_executor<Executor>::value) {  // io_context::strand
    return [guard = asio::make_work_guard(executor)](auto work) {
      asio::post(guard.get_executor(), std::move(work));
    };
  } else {
    // A work guard would let the context end before it has destroyed its own copy of a strand.
    auto tracked = asio::prefer(executor, execution::outstanding_work.tracked);
    if constexpr (asio::can_require<Executor, execution::blocking_t::never_t>::value) {
      return [tracked = std::move(tracked)](auto work) { asio::post(tracked, std::move(work)); };
    } else {
      // The executor of an any_completion_handler cannot post, so the work first leaves the strand.
      bool is_plain = false;
      if constexpr (std::is_constructible_v<Executor, NoExecutor>)
        is_plain = executor == Executor(NoExecutor());
      return [tracked = std::move(tracked), is_plain, inner = get_inner()](auto work) {
        if (is_plain) return work();  // the system executor would terminate at an exception
        auto next = [tracked, held = std::move(work)]() mutable {
          asio::dispatch(tracked, std::move(held));
        };
        inner ? asio::post(inner, std::move(next)) : next();
      };
    }
  }
}

/// Wraps a completion handler in a function that can be copied. The handler runs and is destroyed
/// on its associated executor, or directly if it has none.
template <class Signature, class Handler, class GetInner>
std::function<Signature> once(Handler handler, [[maybe_unused]] GetInner get_inner) {
  using Executor = boost::asio::associated_executor_t<Handler>;
  if constexpr (std::is_same_v<Executor, NoExecutor> && std::is_copy_constructible_v<Handler>) {
    return [handler = std::move(handler)](auto&&... result) mutable {
      completion::invoke(handler, std::move(result)...);
    };
  } else {
    auto submit =
        make_submitter<Executor>(boost::asio::get_associated_executor(handler), get_inner);
    auto held = std::make_shared<std::optional<Handler>>(std::move(handler));
    return [submit = std::move(submit), held = std::move(held)](auto&&... result) {
      submit([held, ... values = std::move(result)]() mutable {
        Handler own = std::move(**held);
        held->reset();  // the move has copied any const members
        completion::invoke(own, std::move(values)...);
      });
    };
  }
}

}  // namespace sidestep::producer::completion
