// A layer: collects async messages into batches [PR-63]. The rule sees a batch as one send. The
// messages for a named queue are sent one request at a time, which keeps each key in order.
#pragma once

#include "job.h"
#include "producer/centre/client.h"
#include "protocol/batch.h"
#include "publish_info.h"
#include "window.h"

namespace sidestep::producer {

constexpr std::size_t kSendsPerBatch = 32;  ///< a batch counts as so many sends of the window
/// After a pause, one broker would otherwise get the whole backlog, and a hedge would duplicate it.
constexpr std::size_t kMaxMessages = 128;

inline bool can_join_a_batch(const Job& job) {
  return job.call.mode == core::Mode::async && !job.call.as_batch &&
         job.submission.compressed.empty() && !check_batchable(job.call.message);
}

/// An estimate.
inline std::size_t size_in_batch(const Job& job) {
  constexpr std::size_t kIdAndWait = 52;
  return protocol::kBatchOverhead + kIdAndWait + job.bytes;
}

/// Whether the batch is not stored, and may have failed for its size or for one of its messages.
inline bool may_succeed_in_halves(const SendResult& result) {
  if (result.ok() || result.may_be_stored) return false;
  const SendError& error = *result.error;
  // With Java's rules, the error has the broker's own code.
  return error.kind == SendErrorKind::invalid_message ||
         effective_code(error.code, error.text, {}) == core::kMessageIllegal;
}

/// Each batch has one coroutine, and its messages have none, which makes them cheap.
class Linger {
 public:
  /// Gives a job its result. It does not throw, and does not call back into this layer.
  using End = std::function<void(Job&, SendResult&&)>;

  Linger(Context& context, Client& client, End end)
      : context_(context), client_(client), end_(std::move(end)) {}

  /// Whether the job belongs here. Its queue, if it has one, must be chosen.
  bool takes(const Job& job) const {
    return context_.settings.linger > Duration::zero() &&
           (job.submission.queue || can_join_a_batch(job));
  }

  /// Puts the job into the open batch of its topic or queue, or into a new one.
  void add(const SharedJob& job) {
    std::string lane = job->topic + "/";  // so that no invalid topic looks like a queue
    if (const auto& queue = job->submission.queue)
      lane += queue->broker_name + "/" + std::to_string(queue->queue_id);
    if (open_.contains(lane) && !open_[lane]->has_room_for(*job)) close(*open_[lane]);
    Batch*& open = open_[lane];
    if (!open) {
      open = new Batch{*this, lane};
      context_.spawn(run(std::unique_ptr<Batch>(open)));
    }
    Batch& batch = *open;

    job->expires_at = job->wait_limit(context_.now());
    job->cancel = [&batch, &member = *job] { batch.cancel(member); };
    batch.bytes += size_in_batch(*job);
    batch.jobs.push_back(job);
    if (!can_join_a_batch(*job) || batch.bytes >= context_.settings.batch_size ||
        batch.jobs.size() == kMaxMessages)
      close(batch);
  }

  /// Ends the wait for fuller batches, also for earlier sends that still wait for their route.
  void flush() {
    flushed_at_ = context_.now();
    for (const auto& [lane, batch] : open_) batch->mailbox.post({Event::ready});
  }

 private:
  /// The sends that share a request. A single one is sent as it is.
  struct Batch {
    Linger& linger;
    const std::string lane;  ///< the topic, or the named queue
    Mailbox mailbox{linger.context_.network};
    std::vector<SharedJob> jobs{};
    std::size_t bytes = 0;  ///< of all jobs that have joined
    bool is_open = true, is_sent = false;

    /// A request has only one WAIT property, and ends at the deadline of its first job. A job may
    /// be older than that one, if it has waited for its route or for room.
    bool has_room_for(const Job& job) const {
      return !jobs.empty() && can_join_a_batch(job) &&
             jobs[0]->submission.timeout == job.submission.timeout &&
             jobs[0]->submission.called_at <= job.submission.called_at &&
             jobs[0]->call.message.wait_stored == job.call.message.wait_stored &&
             bytes + size_in_batch(job) <= linger.context_.settings.batch_size;
    }

    /// Ends one job early. The batch goes on for the others.
    void cancel(Job& job, SendError error = cancelled_error()) {
      linger.end_(job, {std::move(error), /*may_be_stored=*/is_sent});
      if (!is_sent) jobs.erase(std::ranges::find(jobs, &job, &SharedJob::get));
      if (std::ranges::none_of(jobs, &Job::is_in_progress)) mailbox.cancel();
    }
  };

  /// No further job joins the batch, so it need not wait for one.
  void close(Batch& batch) {
    if (!std::exchange(batch.is_open, false)) return;
    open_.erase(batch.lane);
    batch.mailbox.post({Event::ready});
  }

  /// Until then, the batch waits for further jobs.
  Time due(const Batch& batch) const {
    if (!batch.is_open || batch.jobs.empty()) return Time::min();
    const Submission& first = batch.jobs[0]->submission;
    if (first.called_at <= flushed_at_) return Time::min();
    return first.called_at + std::min(context_.settings.linger, first.timeout / 3);
  }

  /// Waits for the batch's turn and for its last job, and sends it.
  awaitable<void> run(std::unique_ptr<Batch> batch) {
    const std::vector<SharedJob>& jobs = batch->jobs;
    const bool keeps_order = !jobs.empty() && jobs[0]->submission.queue;
    Slot slot(keeps_order ? queue_windows_ : topic_windows_, batch->lane, 0, batch->mailbox);
    while (!slot.has_entered() && !jobs.empty()) {
      // The jobs have the same timeout, so they expire roughly in their order.
      if (context_.now() < jobs[0]->expires_at)
        co_await slot.wait(jobs[0]->expires_at);
      else
        batch->cancel(*jobs[0], expired_error("linger", "earlier batches were still in flight"));
    }
    while (context_.now() < due(*batch)) co_await batch->mailbox.receive(due(*batch));
    close(*batch);
    batch->is_sent = true;
    if (!jobs.empty()) co_await send(jobs, batch->mailbox);
  }

  /// Sends these jobs in one request, and gives each its result. One bad message must not fail the
  /// others, so a refused batch is sent again in halves.
  awaitable<void> send(std::span<const SharedJob> jobs, Mailbox& mailbox) {
    Submission submission = jobs[0]->submission;
    for (const SharedJob& job : jobs.subspan(1)) {
      submission.is_batch = true;
      submission.parts.push_back(job->submission.parts.front());
    }
    SendResult result = co_await client_.send(submission, mailbox);
    if (jobs.size() > 1 && may_succeed_in_halves(result)) {
      co_await send(jobs.first(jobs.size() / 2), mailbox);
      co_await send(jobs.subspan(jobs.size() / 2), mailbox);
      co_return;
    }
    const std::string all_ids = std::exchange(result.offset_message_id, {});
    std::string_view ids = all_ids;
    for (const SharedJob& job : jobs) {
      SendResult own = result;
      own.offset_message_id = jobs.size() == 1 ? ids : detail::take_piece(ids, ',');
      if (job->is_in_progress()) end_(*job, std::move(own));
      if (result.ok()) ++result.queue_offset;
    }
  }

  Context& context_;
  Client& client_;
  const End end_;
  std::map<std::string, Batch*> open_;  ///< by lane
  Windows queue_windows_{1};
  Windows topic_windows_{1 + (context_.settings.window - 1) / kSendsPerBatch};
  Time flushed_at_ = Time::min();
};

}  // namespace sidestep::producer
