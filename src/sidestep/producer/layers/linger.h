// A layer: collects async messages into batches [PR-63]. The rule sees a batch as one send. The
// messages for a named queue are sent one request at a time, which keeps each key in order.
#pragma once

#include <list>

#include "producer/centre/client.h"
#include "producer/layers/job.h"

namespace sidestep::producer {

class Linger {
 public:
  Linger(Context& context, Client& client) : context_(context), client_(client) {}

  /// Whether the job belongs here. Its queue, if it has one, must be chosen.
  bool takes(const Job& job) const;
  awaitable<SendResult> send(std::shared_ptr<Job> job);
  /// Ends the wait for fuller batches.
  void flush();

 private:
  struct Batch;
  /// A send in this layer. It lives in the frame of send().
  struct Member {
    std::shared_ptr<Job> job;
    Batch* batch = nullptr;  ///< null while it waits in its lane
    std::optional<SendResult> result{};
  };
  /// The sends to one topic, or to one named queue.
  struct Lane {
    explicit Lane(Network& network) : changed(network) {}
    std::list<Member*> waiting;
    std::size_t bytes = 0;      ///< of the waiting sends
    std::size_t in_flight = 0;  ///< requests
    Time flushed_at = Time::min();
    Signal changed;
  };
  using Lanes = std::map<std::pair<std::string, std::optional<MessageQueue>>, Lane>;

  awaitable<void> run(Lanes::iterator entry);
  std::unique_ptr<Batch> take_batch(Lane& lane);
  awaitable<void> send_batch(Lane& lane, std::unique_ptr<Batch> batch);
  awaitable<void> send_range(Batch& batch, std::size_t begin, std::size_t end);

  Context& context_;
  Client& client_;
  Lanes lanes_;
};

}  // namespace sidestep::producer
