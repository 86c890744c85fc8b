// Puts the layers around the centre, and owns them all. Pipeline::send() is the way of one send.
#pragma once

#include <atomic>

#include "producer/layers/capacity.h"
#include "producer/layers/linger.h"
#include "producer/layers/monitor.h"
#include "producer/layers/window.h"
#include "protocol/message_id.h"

namespace sidestep::producer {

class Pipeline;

/// Lets any thread cancel one operation.
struct Cancellation {
  std::weak_ptr<Pipeline> pipeline;
  std::weak_ptr<Mailbox> mailbox{};  ///< of the operation, while it is in progress
};

/// The public functions are thread-safe. Their work and their callbacks run on the network's
/// executor, in call order, and keep the pipeline alive.
class Pipeline : public std::enable_shared_from_this<Pipeline> {
 public:
  /// `settings` must have passed check(). Throws SettingsError if those of the rule are invalid.
  static std::shared_ptr<Pipeline> create(std::shared_ptr<Network> network, Settings settings);

  /// Returns false after a shutdown.
  bool start();
  /// [PR-23] Calls the job's callback exactly once, inside this call if it refuses the job.
  void submit(std::shared_ptr<Job> job);
  void find_queues(std::string topic, std::function<void(QueuesResult&&)> done,
                   std::shared_ptr<Cancellation> cancellation);
  /// [PR-41] Calls `done` when all earlier sends have ended.
  void flush(std::function<void()> done, std::shared_ptr<Cancellation> cancellation);
  /// [PR-23] Refuses new sends, cancels those that are still pending after `limit`, and closes all
  /// connections.
  void shut_down(Duration limit, std::function<void()> done,
                 std::shared_ptr<Cancellation> cancellation);
  void set_credentials(Credentials credentials);

  /// Whether a shutdown has ended.
  bool has_ended() const { return has_ended_; }
  Counters counters() const;
  std::size_t pending() const { return capacity_.pending(); }
  const Network& network() const { return *network_; }

 private:
  Pipeline(std::shared_ptr<Network> network, Settings settings);

  void prepare(Job& job) const;
  void refuse(std::shared_ptr<Job> job, SendError error);
  void start_job(std::shared_ptr<Job> job);
  awaitable<SendResult> send(std::shared_ptr<Job> job);
  awaitable<std::optional<SendError>> choose_queue(Job& job);
  void complete(Job& job, SendResult&& result);

  /// Runs `operation(mailbox)`, and passes its result, if it has one, to `done`.
  void run(auto operation, auto done, std::shared_ptr<Cancellation> cancellation);
  awaitable<QueuesResult> query_queues(std::string name, Mailbox& mailbox);
  awaitable<void> wait_for_earlier_sends(Mailbox& mailbox, Time deadline);
  awaitable<void> stop(Mailbox& mailbox, Time deadline);
  awaitable<void> update_monitor();

  const std::shared_ptr<Network> network_;
  const Settings settings_;
  const protocol::ClientOrigin origin_;
  Monitor monitor_{*network_, settings_};
  Context context_{*network_, settings_, monitor_};
  Rule rule_;
  Client client_;
  Capacity capacity_{settings_};
  Windows windows_;
  /// Sends that need their topic's queues wait here one behind the other, and so keep their order.
  Windows route_waits_{1, SIZE_MAX};
  Linger linger_{context_, client_};

  IntrusiveList<Job> jobs_;  ///< those in progress, in call order
  std::uint64_t last_job_ = 0;
  std::uint16_t last_id_ = 0;
  WaitList flushes_;
  Signal monitor_timer_{*network_};
  std::atomic<bool> has_started_ = false, has_ended_ = false;
};

}  // namespace sidestep::producer
