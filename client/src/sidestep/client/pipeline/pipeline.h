// Owns the sender and the stages in front of it. A send passes submit() and begin(), and
// then the send queue.
#pragma once

#include <atomic>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <utility>

#include "capacity.h"
#include "dispatcher.h"
#include "ended_jobs.h"
#include "inbox.h"
#include "monitor.h"
#include "sidestep/protocol/message_id.h"

namespace sidestep::client {

class Pipeline;

/// Lets any thread cancel one operation.
struct Cancellation {
  std::weak_ptr<Pipeline> pipeline;
  Job* job = nullptr;                ///< of a send in progress; only for the producer's executor
  std::weak_ptr<Mailbox> mailbox{};  ///< of any other operation
};

/// The public functions are thread-safe. Their work and their callbacks run on the network's
/// executor, in call order, and keep the pipeline alive.
class Pipeline {
  struct UseCreate {};

 public:
  /// `settings` must have passed check(). Throws SettingsError if those of the rule are invalid.
  static std::shared_ptr<Pipeline> create(std::shared_ptr<Network> network, Settings settings);
  Pipeline(UseCreate, std::shared_ptr<Network> network, Settings settings);

  /// Returns false after a shutdown.
  bool start();
  /// Passes the job to begin(), unless the producer has no room for it or is not running.
  /// [PR-23] Calls the job's callback exactly once, inside this call if it refuses the job.
  void submit(JobPtr job);
  /// [PR-48] Ends the operation, if it is still in progress.
  void cancel(const std::shared_ptr<Cancellation>& cancellation);
  void find_queues(const std::string& topic, Callback<QueuesResult> callback);
  /// [PR-41] Completes when all earlier sends have ended.
  void flush(Callback<> callback);
  /// [PR-23] Refuses new sends, cancels those that are still pending after `limit`, and closes all
  /// connections.
  void shut_down(Duration limit, Callback<> callback);
  void set_credentials(Credentials credentials);
  /// Calls a function on the executor, before any later send begins.
  void post(std::function<void()> function) { inbox_.post(std::move(function)); }

  /// Whether a shutdown has ended.
  bool has_ended() const { return has_ended_; }
  Counters counters() const;
  std::size_t pending() const { return capacity_.pending(); }
  /// Whether no send is pending, and the callback of the last one has returned.
  bool is_idle() const { return pending() == 0 && !is_in_callback_; }
  const Network& network() const { return *network_; }

 private:
  using SharedMailbox = std::shared_ptr<Mailbox>;

  // The steps of a send.
  void prepare(Job& job);
  void compress(Job& job) const;
  void refuse(JobPtr job, const SendError& error);
  void begin(std::span<JobPtr> jobs);
  std::optional<SendError> check_job(const Job& job);
  void end(Job& job, SendResult&& result);
  void complete(Job& job, SendResult&& result);

  // The other operations.
  SharedMailbox make_mailbox(const std::shared_ptr<Cancellation>& cancellation);
  template <class Task, class Done>
  void spawn_in_order(Task task, Done done);
  awaitable<QueuesResult> query_queues(std::string name, SharedMailbox mailbox);
  awaitable<void> wait_for_earlier_sends(SharedMailbox mailbox, Time deadline = Time::max());
  bool has_jobs_up_to(std::uint64_t last) const;
  awaitable<void> stop(SharedMailbox mailbox, Time deadline);
  awaitable<void> run_housekeeping();

  const std::shared_ptr<Network> network_;
  const Settings settings_;
  const protocol::ClientOrigin origin_ =
      protocol::random_origin([this] { return network_->random_number(); });
  alignas(kCacheLine) Monitor monitor_{*network_, settings_};
  alignas(kCacheLine) Context context_{*network_, settings_, monitor_};
  strict::Strategy rule_;
  Sender sender_;
  Capacity capacity_{settings_};
  std::atomic<std::uint16_t> last_id_ = 0;
  Inbox inbox_{context_, std::bind_front(&Pipeline::begin, this)};
  EndedJobs ended_jobs_;
  alignas(kCacheLine) Dispatcher dispatcher_{context_, sender_, ended_jobs_,
                                             std::bind_front(&Pipeline::end, this)};
  SendQueue& queue_ = dispatcher_.queue();

  IntrusiveList<Job> jobs_;  ///< those in progress, in call order
  std::uint64_t last_job_ = 0;
  std::map<std::uint64_t, WaitList> flushes_;  ///< by the last job that they wait for
  Signal housekeeping_timer_{*network_};
  std::atomic<bool> has_ended_ = false;
  std::atomic<bool> is_in_callback_ = false;
};

}  // namespace sidestep::client
