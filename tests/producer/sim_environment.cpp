#include "tests/producer/sim_environment.h"

#include "tests/producer/sim_stream.h"

namespace sidestep::test {

namespace {

class SimTimer final : public producer::Timer {
 public:
  SimTimer(SimEnvironment& environment, Millis delay, std::function<void()> work) {
    environment.at(environment.now() + delay,
                   [weak = std::weak_ptr(alive_), work = std::move(work)] {
                     if (!weak.expired()) work();
                   });
  }

 private:
  std::shared_ptr<bool> alive_ = std::make_shared<bool>();
};

class SimConnecting final : public producer::Connecting {
 public:
  explicit SimConnecting(producer::Connected callback)
      : done(std::make_shared<producer::Connected>(std::move(callback))) {}
  std::shared_ptr<producer::Connected> done;
};

class SimListener final : public test_cluster::Listener {
 public:
  SimListener(SimEnvironment& environment, Address at)
      : environment_(&environment), at_(std::move(at)) {}
  ~SimListener() override { environment_->unlisten(at_); }
  Address address() const override { return at_; }

 private:
  SimEnvironment* environment_;
  Address at_;
};

}  // namespace

SimEnvironment::SimEnvironment() = default;
/// The remaining events may own streams and timers. Their destructors call at(), which must not add
/// events any more.
SimEnvironment::~SimEnvironment() {
  closing_ = true;
  due_.clear();
}

void SimEnvironment::post(std::function<void()> work) {
  if (before_post_) std::exchange(before_post_, nullptr)();
  at(now_ + post_delay_, std::move(work));
  ++posts_;
}

std::int32_t SimEnvironment::random_number() {
  if (random_numbers_) {
    const std::int32_t next = random_numbers_->empty() ? 0 : random_numbers_->front();
    if (!random_numbers_->empty()) random_numbers_->erase(random_numbers_->begin());
    return next;
  }
  random_ = random_ * 1664525U + 1013904223U;
  return static_cast<std::int32_t>(random_);
}

std::unique_ptr<producer::Timer> SimEnvironment::after(Millis delay, std::function<void()> work) {
  const IoFault fault = fault_of(IoStep::timer, {});
  const Millis late = fault.delay + (lateness_ ? lateness_(delay) : 0);
  return std::make_unique<SimTimer>(*this, delay + late, std::move(work));
}

std::unique_ptr<producer::Connecting> SimEnvironment::connect(
    const Address& to, std::shared_ptr<const producer::TlsContext> tls, Millis limit,
    producer::Connected done) {
  const IoFault name = fault_of(IoStep::resolve, to);
  const bool is_known = name.kind != IoFault::Kind::not_resolved;
  const IoFault fault = is_known ? fault_of(IoStep::connect, to) : IoFault{name.kind};
  auto connecting = std::make_unique<SimConnecting>(std::move(done));
  const Millis duration = latency_ + name.delay + fault.delay;
  const bool times_out = name.kind == IoFault::Kind::silence ||
                         fault.kind == IoFault::Kind::silence || duration > limit;
  at(now_ + (times_out ? limit : duration), [this, to, weak = std::weak_ptr(connecting->done),
                                             times_out, fault, encrypted = tls != nullptr] {
    const auto end = weak.lock();
    if (end && times_out) return (*end)(IoError::timed_out);
    if (end && encrypted) return (*end)(IoError::no_tls);  // the simulated servers have no TLS
    if (end) complete_connect(to, *end, fault.kind);
  });
  return connecting;
}

void SimEnvironment::complete_connect(const Address& named, const producer::Connected& done,
                                      IoFault::Kind fault) {
  const auto hosts = hosts_.find(named.host);
  const Address to =
      hosts == hosts_.end()
          ? named
          : Address{hosts->second[rotations_[named.host] % hosts->second.size()], named.port};
  if (fault == IoFault::Kind::not_resolved) return done(IoError::not_resolved);
  if (fault == IoFault::Kind::failed) return done(IoError::failed);
  const auto found = listeners_.find(to);
  if (fault == IoFault::Kind::refused || found == listeners_.end()) return done(IoError::refused);
  auto [client, server] = sim_pipe(*this, to);
  const auto accept = found->second;
  (*accept)(std::move(server));
  done(std::move(client));
}

std::unique_ptr<test_cluster::Listener> SimEnvironment::listen(
    const Address& at, std::function<void(std::unique_ptr<producer::Stream>)> accepted) {
  const Address bound{at.host, at.port == 0 ? next_port_++ : at.port};
  listeners_[bound] =
      std::make_shared<std::function<void(std::unique_ptr<producer::Stream>)>>(std::move(accepted));
  return std::make_unique<SimListener>(*this, bound);
}

void SimEnvironment::at(Millis moment, std::function<void()> work) {
  if (!closing_) due_.emplace(std::pair(moment, order_++), std::move(work));
}

IoFault SimEnvironment::fault_of(IoStep step, const Address& peer) {
  const std::size_t number = steps_++;
  return faults_ ? faults_(step, number, peer) : IoFault{};
}

bool SimEnvironment::run_next(Millis until) {
  if (due_.empty() || due_.begin()->first.first > until) return false;
  const auto next = due_.extract(due_.begin());
  now_ = std::max(now_, next.key().first);
  next.mapped()();
  return true;
}

void SimEnvironment::run_until(Millis moment) {
  while (run_next(moment)) {
  }
  now_ = std::max(now_, moment);
}

bool SimEnvironment::run_until(Millis moment, const std::function<bool()>& done) {
  while (!done()) {
    if (!run_next(moment)) return false;
  }
  return true;
}

}  // namespace sidestep::test
