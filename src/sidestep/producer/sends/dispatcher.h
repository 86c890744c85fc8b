// Moves each send from one owner to the next, on the producer's thread:
//
//   SendQueue -> Router -> Accumulator -> Sender -> SendQueue
//
// Start reading here, or in docs/producer-internals.md.
#pragma once

#include "producer/sends/accumulator.h"
#include "producer/sends/batch.h"
#include "producer/sends/router.h"
#include "producer/sends/sender.h"

namespace sidestep::producer {

/// Invariant: each send that enters through dispatch() leaves through finish(), alone or with its
/// batch, exactly once. Any function that gets a send may end it and destroy it.
class Dispatcher final : StageListener {
 public:
  explicit Dispatcher(const Dependencies& deps);
  /// Drops all sends without a result. The send queue still has them.
  ~Dispatcher();
  Dispatcher(const Dispatcher&) = delete;
  Dispatcher& operator=(const Dispatcher&) = delete;

  /// Takes over a send from the send queue.
  void dispatch(PendingSend& send);
  /// [PR-48] The caller has cancelled the send.
  void cancel(PendingSend& send);
  /// [PR-23] Ends every dispatched send with `cancelled`.
  void cancel_all();
  void flush_up_to(std::uint64_t sequence) { accumulator_.flush_up_to(sequence); }
  void on_broker_moved() {
    sender_.on_broker_moved();
    router_.on_broker_moved();
  }
  /// The topic has a new list of queues, which is not empty.
  void on_new_queues(const std::string& topic);

 private:
  void on_routed(PendingSend& send) override;
  void on_route_result(PendingSend& send, const QueuesResult& found) override;
  void on_ready(PendingSend& send) override;
  void on_back_off(PendingSend& send) override;
  void finish(PendingSend& send, Millis at) override;
  void fail(PendingSend& send, SendError error) override;

  void release(PendingSend& send, Millis at);
  void finish_batch(Batch& batch, Millis at);
  std::vector<SharedSend> withdraw(const SharedSend& send);
  std::vector<SharedSend> requeue_unless_lost(std::vector<SharedSend> members);
  void follow_keys(std::vector<SharedSend> sends);
  void on_timer(PendingSend& send);
  void on_member_timer(PendingSend& member);
  void interrupt(PendingSend& send);

  const Dependencies deps_;
  Sender sender_;  ///< destroyed last, because it keeps alive the batches that the others link to
  DeadlineQueue deadlines_;
  Accumulator accumulator_;
  Router router_;
};

}  // namespace sidestep::producer
