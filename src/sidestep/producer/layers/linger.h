// A layer: collects async messages into batches [PR-63]. The rule sees a batch as one send. The
// messages for a named queue are sent one request at a time, which keeps each key in order.
#pragma once

#include "job.h"
#include "producer/centre/client.h"
#include "protocol/batch.h"
#include "publish_info.h"

namespace sidestep::producer {

constexpr std::size_t kSendsPerBatch = 32;  ///< a batch counts as so many sends of the window
/// After a pause, one broker would otherwise get the whole backlog, and a hedge would duplicate it.
constexpr std::size_t kMaxMessages = 128;

inline bool can_join_a_batch(const Job& job) {
  return job.call.mode == core::Mode::async && !job.call.as_batch && job.compressed.empty() &&
         !check_batchable(job.call.message);
}

/// A request has only one timeout, and one WAIT property.
inline bool can_share_a_batch(const Job& first, const Job& other) {
  return can_join_a_batch(first) && can_join_a_batch(other) &&
         first.submission.timeout == other.submission.timeout &&
         first.call.message.wait_stored == other.call.message.wait_stored;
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
  // Java's rules report a batch that is too large with the code 1, like a failing broker.
  return error.kind == SendErrorKind::invalid_message || error.code == core::kMessageIllegal ||
         error.text.find("size exceeded") != std::string::npos;
}

class Linger {
 public:
  Linger(Context& context, Client& client) : context_(context), client_(client) {}

  /// Whether the job belongs here. Its queue, if it has one, must be chosen.
  bool takes(const Job& job) const {
    return context_.settings.linger > Duration::zero() &&
           (job.submission.queue || can_join_a_batch(job));
  }

  awaitable<SendResult> send(std::shared_ptr<Job> job) {
    const auto [entry, is_new] =
        lanes_.try_emplace({job->topic, job->submission.queue}, context_.network);
    if (is_new) context_.spawn(run(entry));
    Lane& lane = entry->second;
    Member member{job};
    const auto place = lane.waiting.insert(lane.waiting.end(), &member);
    lane.bytes += size_in_batch(*job);
    if (job->call.blocks || lane.waiting.size() == 1 || has_full_batch(lane)) lane.changed.notify();

    const Time limit = job->wait_limit(context_.now());
    while (!member.result) {
      const Event event = co_await job->mailbox->receive(member.batch ? Time::max() : limit);
      if (member.result) break;
      if (member.batch && event.kind == Event::cancelled) {
        // The batch goes on for the others.
        std::vector<Member*>& members = member.batch->members;
        *std::ranges::find(members, &member) = nullptr;
        if (std::ranges::none_of(members, std::identity())) member.batch->mailbox.cancel();
        co_return SendResult{cancelled_error(), /*may_be_stored=*/true};
      }
      if (!member.batch && (event.kind == Event::cancelled || event.kind == Event::deadline)) {
        lane.waiting.erase(place);
        lane.bytes -= size_in_batch(*job);
        lane.changed.notify();
        if (event.kind == Event::cancelled) co_return SendResult{cancelled_error()};
        co_return SendResult{expired_error("linger", "earlier batches were still in flight")};
      }
    }
    co_return std::move(*member.result);
  }

  /// Ends the wait for fuller batches, also for earlier sends that still wait for their route.
  void flush() {
    flushed_at_ = context_.now();
    for (auto& [key, lane] : lanes_) lane.changed.notify();
  }

 private:
  struct Batch;
  /// A send in this layer. It lives in the frame of send().
  struct Member {
    std::shared_ptr<Job> job;
    Batch* batch = nullptr;  ///< null while it waits in its lane
    std::optional<SendResult> result{};
  };
  /// Sends that have left their lane together. A single one is sent as it is.
  struct Batch {
    explicit Batch(Network& network) : mailbox(network) {}
    std::vector<std::shared_ptr<Job>> jobs;
    std::vector<Member*> members;  ///< of each job; null once its send has ended
    Mailbox mailbox;
  };
  /// The sends to one topic, or to one named queue.
  struct Lane {
    explicit Lane(Network& network) : changed(network) {}
    std::list<Member*> waiting;
    std::size_t bytes = 0;      ///< of the waiting sends
    std::size_t in_flight = 0;  ///< requests
    Signal changed;
  };
  using Lanes = std::map<std::pair<std::string, std::optional<MessageQueue>>, Lane>;

  bool has_full_batch(const Lane& lane) const {
    return lane.bytes >= context_.settings.batch_size || lane.waiting.size() >= kMaxMessages;
  }

  /// Starts the batches of one lane, until it is empty.
  awaitable<void> run(Lanes::iterator entry) {
    const Settings& settings = context_.settings;
    Lane& lane = entry->second;
    const bool keeps_order = entry->first.second.has_value();
    const std::size_t limit = keeps_order ? 1 : 1 + (settings.window - 1) / kSendsPerBatch;
    while (!lane.waiting.empty() || lane.in_flight > 0) {
      Time due = Time::max();
      if (!lane.waiting.empty() && lane.in_flight < limit) {
        const Job& first = *lane.waiting.front()->job;
        const bool lingers = can_join_a_batch(first) && !has_full_batch(lane) &&
                             first.submission.called_at > flushed_at_ &&
                             !lane.waiting.back()->job->call.blocks;
        due = first.submission.called_at;
        if (lingers) due += std::min(settings.linger, first.submission.timeout / 3);
      }
      if (context_.now() < due) {
        co_await lane.changed.wait(due);
      } else {
        ++lane.in_flight;
        context_.spawn(send_batch(lane, take_batch(lane)));
      }
    }
    lanes_.erase(entry);
  }

  std::unique_ptr<Batch> take_batch(Lane& lane) {
    auto batch = std::make_unique<Batch>(context_.network);
    for (std::size_t bytes = 0; !lane.waiting.empty() && batch->jobs.size() < kMaxMessages;
         lane.waiting.pop_front()) {
      Member& member = *lane.waiting.front();
      const std::size_t size = size_in_batch(*member.job);
      bytes += size;
      if (!batch->jobs.empty() && (bytes > context_.settings.batch_size ||
                                   !can_share_a_batch(*batch->jobs[0], *member.job)))
        break;
      lane.bytes -= size;
      member.batch = batch.get();
      batch->jobs.push_back(member.job);
      batch->members.push_back(&member);
    }
    return batch;
  }

  awaitable<void> send_batch(Lane& lane, std::unique_ptr<Batch> batch) {
    co_await send_range(*batch, 0, batch->jobs.size());
    --lane.in_flight;
    lane.changed.notify();
  }

  /// Sends these jobs in one request, and gives each its result. One bad message must not fail the
  /// others, so a refused batch is sent again in halves.
  awaitable<void> send_range(Batch& batch, std::size_t begin, std::size_t end) {
    Submission submission = batch.jobs[begin]->submission;
    for (std::size_t i = begin + 1; i < end; ++i) {
      submission.is_batch = true;
      submission.parts.push_back(batch.jobs[i]->submission.parts.front());
    }
    SendResult result = co_await client_.send(submission, batch.mailbox);
    if (end - begin > 1 && may_succeed_in_halves(result)) {
      co_await send_range(batch, begin, (begin + end) / 2);
      co_await send_range(batch, (begin + end) / 2, end);
      co_return;
    }
    const std::string all_ids = std::exchange(result.offset_message_id, {});
    std::string_view ids = all_ids;
    for (std::size_t i = begin; i < end; ++i, result.queue_offset += result.ok() ? 1 : 0) {
      const std::string_view id = end - begin == 1 ? ids : detail::take_piece(ids, ',');
      if (Member* member = std::exchange(batch.members[i], nullptr)) {
        member->result = result;
        member->result->offset_message_id = id;
        member->job->mailbox->post({Event::ready});
      }
    }
  }

  Context& context_;
  Client& client_;
  Lanes lanes_;
  Time flushed_at_ = Time::min();
};

}  // namespace sidestep::producer
