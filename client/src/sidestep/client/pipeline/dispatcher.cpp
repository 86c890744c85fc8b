#include "dispatcher.h"

#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>

#include "batching.h"

namespace sidestep::client {

namespace {

/// If the executor's context is destroyed, so are the waiting jobs. Otherwise a callback that owns
/// the producer would keep itself alive.
class AbandonAtExit {
 public:
  AbandonAtExit(SendQueue& queue, std::shared_ptr<void> owner)
      : queue_(queue), owner_(std::move(owner)) {}
  AbandonAtExit(AbandonAtExit&&) = delete;
  ~AbandonAtExit() { queue_.abandon(); }

 private:
  SendQueue& queue_;
  std::shared_ptr<void> owner_;  ///< of the queue
};

}  // namespace

Dispatcher::Dispatcher(Context& context, Sender& sender, EndedJobs& ended_jobs, End end)
    : context_(context), sender_(sender), ended_jobs_(ended_jobs), end_(std::move(end)) {
  routes_.on_change = [this](const Topic& changed) {
    queue_.on_route_change(changed, context_.now());
  };
}

awaitable<void> Dispatcher::run() {
  const AbandonAtExit guard(queue_, context_.owner.lock());
  while (!is_stopped_) {
    wakes_at_ = Time::max();
    queue_.advance(context_.now());
    co_await timer_.wait(wakes_at_);
  }
}

void Dispatcher::stop() {
  is_stopped_ = true;
  timer_.notify();
}

void Dispatcher::wake_at(Time time) {
  if (time >= wakes_at_) return;  // waking too early does no harm
  wakes_at_ = time;
  timer_.notify();
}

void Dispatcher::start(std::unique_ptr<InFlightRequest> request) {
  auto handle = std::make_unique<SendHandle>(context_.network);
  request->handle = handle.get();
  is_inside_queue_ = true;
  context_.start(send(std::move(request), std::move(handle)));
  is_inside_queue_ = false;
}

awaitable<void> Dispatcher::send(std::unique_ptr<InFlightRequest> request,
                                 std::unique_ptr<SendHandle> handle) {
  std::unique_ptr<Submission> batch;
  if (request->jobs.size() > 1) batch = std::make_unique<Submission>(combine(*request));
  Submission& submission = batch ? *batch : request->jobs.front()->submission;
  // [ST-57] With no order to keep, the rule finds the key's queue for each attempt.
  if (submission.key && request->lane->kind != LaneKind::ordered) submission.queue.reset();

  SendResult result = co_await sender_.send(submission, *handle);  // sender/sender.cpp
  if (is_inside_queue_) co_await asio::post(context_.network.executor(), asio::use_awaitable);
  queue_.on_result(*request, std::move(result), context_.now());
  ended_jobs_.take_from(*request);
}

void Dispatcher::query(const std::string& name) {
  Routes::Lease queried = routes_.use(name);
  auto mailbox = std::make_unique<Mailbox>(context_.network);
  routes_.query(queried, *mailbox);
  context_.spawn(await_query(std::move(queried), std::move(mailbox)));
}

awaitable<void> Dispatcher::await_query(Routes::Lease queried, std::unique_ptr<Mailbox> mailbox) {
  co_await mailbox->receive(Time::max());
  queue_.on_query_end(*queried, context_.now());
}

}  // namespace sidestep::client
