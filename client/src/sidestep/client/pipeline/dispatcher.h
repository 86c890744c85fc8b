// Connects the send queue to the sender: one timer, and a coroutine for each request and query.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "ended_jobs.h"
#include "send_queue.h"
#include "sidestep/client/sender/sender.h"

namespace sidestep::client {

class Dispatcher final : SendQueue::Driver {
 public:
  /// Gives a job its result. It does not throw, and does not call back into the queue.
  using End = std::function<void(Job&, SendResult&&)>;

  Dispatcher(Context& context, Sender& sender, EndedJobs& ended_jobs, End end);

  SendQueue& queue() { return queue_; }

  /// Runs the queue's timer until stop().
  awaitable<void> run();
  void stop();

 private:
  void end(Job& job, SendResult&& result) override { end_(job, std::move(result)); }
  void wake_at(Time time) override;
  void start(std::unique_ptr<InFlightRequest> request) override;
  void cancel(InFlightRequest& request) override { request.handle->mailbox.cancel(); }
  void withdraw(InFlightRequest& request) override { request.handle->withdraw(); }
  Topic& topic(const std::string& name) override { return *routes_.use(name); }
  void query(const std::string& name) override;

  awaitable<void> send(std::unique_ptr<InFlightRequest> request,
                       std::unique_ptr<SendHandle> handle);
  awaitable<void> await_query(Routes::Lease queried, std::unique_ptr<Mailbox> mailbox);

  Context& context_;
  Sender& sender_;
  Routes& routes_ = sender_.routes();
  EndedJobs& ended_jobs_;
  const End end_;
  SendQueue queue_{context_.settings, *this};
  Signal timer_{context_.network};
  Time wakes_at_ = Time::max();
  bool is_inside_queue_ = false;  ///< a send that fails at once must not report that yet
  bool is_stopped_ = false;
};

}  // namespace sidestep::client
