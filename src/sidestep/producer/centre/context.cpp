#include "producer/centre/context.h"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/post.hpp>

namespace sidestep::producer {

void Context::spawn(awaitable<void> task) const {
  // co_spawn() alone would start the task inside this call.
  asio::post(network.executor(), [this, kept = owner.lock(), posted = std::move(task)]() mutable {
    asio::co_spawn(network.executor(), std::move(posted), [kept](const std::exception_ptr& thrown) {
      if (thrown) std::rethrow_exception(thrown);
    });
  });
}

}  // namespace sidestep::producer
