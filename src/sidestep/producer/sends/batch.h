// [PR-63] A send without a caller, which carries the messages of other sends in one request. Those
// sends, its members, are in the stage `batched`.
#pragma once

#include <span>

#include "producer/sends/pending_send.h"

namespace sidestep::producer {

/// Invariant: the batch has the only copy of each member's body. A member that leaves without
/// success gets its body back.
class Batch final : public PendingSend {
 public:
  using PendingSend::PendingSend;

  /// `members`: at least two batchable sends from one window.
  static SharedSend create(std::vector<SharedSend> members);
  /// Includes members that have ended early. Empty unless the send is a Batch.
  static std::span<const SharedSend> members_of(const PendingSend& send);

  /// Takes out a member that ends early. The batch goes on, so a broker may still store the
  /// message.
  static void detach(PendingSend& member, Millis now);
  /// After the batch has ended: gives each remaining member its result, and returns them. Only the
  /// send queue keeps them alive from then on.
  std::vector<PendingSend*> distribute_result();
  /// After a broker has refused the batch: returns the remaining members, which will join batches
  /// of at most half the size. In the end, an illegal message fails alone.
  std::vector<SharedSend> split();
  /// The same without a limit on the size.
  std::vector<SharedSend> dissolve();

 private:
  void return_body(PendingSend& member) const;
  void copy_attempts_to(PendingSend& member) const;

  std::vector<SharedSend> members_;
};

}  // namespace sidestep::producer
