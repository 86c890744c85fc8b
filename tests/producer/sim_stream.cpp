#include "tests/producer/sim_stream.h"

#include <algorithm>
#include <optional>

namespace sidestep::test {

namespace {

/// One end of a connection. Pending events hold only weak pointers to this state, so they have no
/// effect once the stream is destroyed.
struct Endpoint {
  std::string inbox;
  /// the other side closed the connection; the rest of the inbox can still be read
  bool peer_closed = false;
  bool stuck = false;
  std::span<char> into;
  std::function<void(std::optional<IoError>, std::size_t)> reader;
  IoFault fault;  ///< of the current read

  void end_read(std::optional<IoError> error, std::size_t size) {
    if (auto done = std::exchange(reader, nullptr)) done(error, size);
  }
};
using WeakEndpoint = std::weak_ptr<Endpoint>;

void apply_fault(Endpoint& end) {
  if (end.fault.kind == IoFault::Kind::garbage)
    std::fill(end.inbox.begin(), end.inbox.end(), '\xff');
  if (end.fault.kind != IoFault::Kind::half) return;
  end.inbox.resize(end.inbox.size() / 2);
  end.peer_closed = true;
}

/// Completes the pending read, if there is one and data or the end of the connection has arrived.
void serve(SimEnvironment& environment, const WeakEndpoint& weak) {
  const auto end = weak.lock();
  if (!end || !end->reader || end->stuck || (end->inbox.empty() && !end->peer_closed)) return;
  if (end->fault.kind == IoFault::Kind::silence) {
    end->stuck = true;
    return;
  }
  if (end->fault.kind == IoFault::Kind::late) {
    environment.at(environment.now() + std::exchange(end->fault, {}).delay,
                   [&environment, weak] { serve(environment, weak); });
    return;
  }
  if (end->fault.kind == IoFault::Kind::closed) return end->end_read(IoError::closed, 0);
  if (end->fault.kind == IoFault::Kind::failed) return end->end_read(IoError::failed, 0);
  apply_fault(*end);
  end->fault = {};
  if (end->inbox.empty()) return end->end_read(IoError::closed, 0);
  const std::size_t size = std::min(end->into.size(), end->inbox.size());
  std::copy_n(end->inbox.begin(), size, end->into.begin());
  end->inbox.erase(0, size);
  end->end_read(std::nullopt, size);
}

class SimStream final : public producer::Stream {
 public:
  SimStream(SimEnvironment& environment, std::optional<Address> connected_to)
      : environment_(&environment), connected_to_(std::move(connected_to)) {}
  ~SimStream() override {
    environment_->at(environment_->now() + environment_->latency(),
                     [environment = environment_, peer = peer_] {
                       if (const auto end = peer.lock()) end->peer_closed = true;
                       serve(*environment, peer);
                     });
  }

  void read(std::span<char> into,
            std::function<void(std::optional<IoError>, std::size_t)> done) override {
    end_->into = into;
    end_->reader = std::move(done);
    end_->fault = fault_of(IoStep::read);
    environment_->post(
        [environment = environment_, weak = WeakEndpoint(end_)] { serve(*environment, weak); });
  }

  void write(std::vector<Bytes> pieces, std::function<void(std::optional<IoError>)> done) override {
    const IoFault fault = fault_of(IoStep::write);
    std::string bytes;
    for (const Bytes& piece : pieces) bytes += *piece;
    if (fault.kind == IoFault::Kind::silence) {
      stuck_ = bytes.size();
      return;
    }
    environment_->record_write(pieces.size());
    sent_at_ = std::max(sent_at_, environment_->now());
    if (connected_to_ && environment_->link_rate() > 0)
      sent_at_ += std::ssize(bytes) / environment_->link_rate();
    std::optional<IoError> error;
    if (fault.kind == IoFault::Kind::closed || fault.kind == IoFault::Kind::half)
      error = IoError::closed;
    if (fault.kind == IoFault::Kind::failed) error = IoError::failed;
    if (error) bytes.resize(fault.kind == IoFault::Kind::half ? bytes.size() / 2 : 0);
    const Millis moment = sent_at_ + environment_->latency() + fault.delay;
    environment_->at(moment, [environment = environment_, peer = peer_, bytes] {
      if (const auto end = peer.lock()) end->inbox += bytes;
      serve(*environment, peer);
    });
    const Millis report_delay = connected_to_ ? environment_->written_delay() : 0;
    environment_->at(environment_->now() + fault.delay + report_delay,
                     [weak = WeakEndpoint(end_), done = std::move(done), error] {
                       if (!weak.expired()) done(error);
                     });
  }

  producer::SocketQueue socket_queue() const override {
    const std::size_t unsent =
        stuck_ + static_cast<std::size_t>(core::elapsed(environment_->now(), sent_at_) *
                                          environment_->link_rate());
    return {unsent, unsent};
  }

  static void join(SimStream& a, SimStream& b) {
    a.peer_ = b.end_;
    b.peer_ = a.end_;
  }

 private:
  IoFault fault_of(IoStep step) {
    return connected_to_ ? environment_->fault_of(step, *connected_to_) : IoFault{};
  }

  SimEnvironment* environment_;
  std::optional<Address> connected_to_;  ///< set only at the client's end
  std::shared_ptr<Endpoint> end_ = std::make_shared<Endpoint>();
  WeakEndpoint peer_;
  Millis sent_at_ = 0;     ///< when the bytes of all writes have left
  std::size_t stuck_ = 0;  ///< the bytes of a write that never ends
};

}  // namespace

std::pair<std::unique_ptr<producer::Stream>, std::unique_ptr<producer::Stream>> sim_pipe(
    SimEnvironment& environment, const Address& peer) {
  auto client = std::make_unique<SimStream>(environment, peer);
  auto server = std::make_unique<SimStream>(environment, std::nullopt);
  SimStream::join(*client, *server);
  return {std::move(client), std::move(server)};
}

}  // namespace sidestep::test
