// Calls a completion handler of Boost.Asio on its executor. Private to producer.h.
//
// Asio's dispatch.hpp and executor_work_guard.hpp do the same. But they include Asio's scheduler,
// which takes long to compile.
#pragma once

#include <boost/asio/execution/blocking.hpp>
#include <boost/asio/execution/executor.hpp>
#include <boost/asio/execution/outstanding_work.hpp>
#include <boost/asio/prefer.hpp>
#include <boost/version.hpp>
#include <functional>
#include <memory>
#include <utility>

#if BOOST_VERSION >= 107700
#include <boost/asio/associated_cancellation_slot.hpp>
#endif

namespace boost::asio {
template <class Handler, class Default>
struct associated_executor;  // defined only if the user includes its header, as most headers of
                             // Asio do
}

namespace sidestep::producer::completion {

/// Whether this thread refuses a send inside async_send(). Asio promises that a handler with an
/// executor never runs there. [PR-20]
bool is_refusing();

/// The executor of a handler that has none. It calls the function at once.
struct InlineExecutor {
  void execute(auto function) const noexcept { function(); }
  bool operator==(const InlineExecutor&) const noexcept = default;
};

template <class Handler>
concept HasExecutor = requires { typename Handler::executor_type; };

/// Finds a handler's executor in a file that has not included associated_executor.hpp. The rules
/// are those of Asio.
template <class Handler, class Default>
struct Associated {
  using type = Default;
  static type get(const Handler&, const Default& executor = {}) { return executor; }
};
template <HasExecutor Handler, class Default>
struct Associated<Handler, Default> {
  using type = typename Handler::executor_type;
  static type get(const Handler& handler, const Default& = {}) { return handler.get_executor(); }
};
#if BOOST_VERSION >= 107700
template <class Handler, class Default>
  requires(!HasExecutor<Handler> &&
           requires { typename boost::asio::associator<Associated, Handler, Default>::type; })
struct Associated<Handler, Default> : boost::asio::associator<Associated, Handler, Default> {};
#endif

template <class Handler>
auto executor_of(const Handler& handler) {
  using AsioAssociated = boost::asio::associated_executor<Handler, InlineExecutor>;
  constexpr bool is_defined = requires { typename AsioAssociated::type; };
  return std::conditional_t<is_defined, AsioAssociated, Associated<Handler, InlineExecutor>>::get(
      handler, InlineExecutor{});
}

/// Keeps an executor running, and runs functions on it. This form is for executors of the
/// Networking TS, such as io_context::strand.
template <class Executor>
class Work {
 public:
  explicit Work(Executor executor) : executor_(std::move(executor)) { executor_.on_work_started(); }
  ~Work() { executor_.on_work_finished(); }
  Work(const Work&) = delete;
  Work& operator=(const Work&) = delete;
  void run(auto function) {
    if (is_refusing()) return executor_.post(std::move(function), std::allocator<void>());
    executor_.dispatch(std::move(function), std::allocator<void>());
  }

 private:
  Executor executor_;
};

template <class Executor>
  requires boost::asio::execution::is_executor<Executor>::value
class Work<Executor> {
 public:
  explicit Work(const Executor& executor) : tracked_(boost::asio::prefer(executor, Tracked{})) {}
  void run(auto function) {
    if (is_refusing())
      return run_on(boost::asio::prefer(tracked_, boost::asio::execution::blocking_t::never_t{}),
                    std::move(function));
    run_on(tracked_, std::move(function));
  }

 private:
  static void run_on(const auto& executor, auto function) {
#if BOOST_VERSION >= 108100
    executor.execute(std::move(function));
#else
    boost::asio::execution::execute(executor, std::move(function));
#endif
  }

  using Tracked = boost::asio::execution::outstanding_work_t::tracked_t;
  std::decay_t<typename boost::asio::prefer_result<const Executor&, Tracked>::type> tracked_;
};

/// A completion handler that waits for its call.
template <class Handler>
struct PendingHandler {
  explicit PendingHandler(Handler callback)
      : handler(std::move(callback)), work(completion::executor_of(handler)) {}
  Handler handler;
  Work<decltype(completion::executor_of(handler))> work;
};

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
  if constexpr (std::is_same_v<decltype(completion::executor_of(handler)), InlineExecutor> &&
                std::is_copy_constructible_v<Handler>) {
    return [handler = std::move(handler)](auto&&... result) mutable {
      completion::invoke(handler, std::move(result)...);
    };
  } else {
    return [pending =
                std::make_shared<PendingHandler<Handler>>(std::move(handler))](auto&&... result) {
      pending->work.run([pending, ... values = std::move(result)]() mutable {
        completion::invoke(pending->handler, std::move(values)...);
      });
    };
  }
}

}  // namespace sidestep::producer::completion
