// Puts the layers around the centre, and owns them all. A send passes submit(), begin() and send().
#pragma once

#include <boost/asio/ip/host_name.hpp>

#include "access.h"
#include "capacity.h"
#include "linger.h"
#include "monitor.h"
#include "protocol/compression.h"
#include "protocol/message_id.h"
#include "protocol/names.h"
#include "window.h"

namespace sidestep::producer {

inline std::optional<SendError> check_topic(const std::string& name) {
  const auto problem = validate_topic(name);
  return problem ? std::optional(invalid("topic", *problem)) : std::nullopt;
}

/// [PR-43] Sets the queue that the user's selector chooses, or returns what is wrong.
inline std::optional<SendError> run_selector(Job& job,
                                             const std::vector<MessageQueue>& queues) try {
  const std::size_t index = job.call.options.selector(queues);
  if (index >= queues.size()) return invalid("selector", "returned an index beyond the last queue");
  job.submission.queue = queues[index];
  return std::nullopt;
} catch (const std::exception& thrown) {
  return invalid("selector", std::string("threw: ") + thrown.what());
} catch (...) {
  return invalid("selector", "threw an exception");
}

using SharedMailbox = std::shared_ptr<Mailbox>;

class Pipeline;

/// Lets any thread cancel one operation.
struct Cancellation {
  std::weak_ptr<Pipeline> pipeline;
  std::weak_ptr<Job> job{};          ///< of a send
  std::weak_ptr<Mailbox> mailbox{};  ///< of any other operation
};

/// The public functions are thread-safe. Their work and their callbacks run on the network's
/// executor, in call order, and keep the pipeline alive.
class Pipeline {
 public:
  /// `settings` must have passed check(). Throws SettingsError if those of the rule are invalid.
  static std::shared_ptr<Pipeline> create(std::shared_ptr<Network> network, Settings settings) {
    settings.group = protocol::in_namespace(settings.name_space, settings.group);  // [PR-35]
    std::shared_ptr<Pipeline> pipeline(new Pipeline(std::move(network), std::move(settings)));
    pipeline->context_.owner = pipeline;
    return pipeline;
  }

  /// Returns false after a shutdown.
  bool start() {
    if (capacity_.open()) context_.spawn(update_monitor());
    return !capacity_.check_open();
  }

  /// Passes the job to begin(), unless the producer has no room for it or is not running.
  /// [PR-23] Calls the job's callback exactly once, inside this call if it refuses the job.
  void submit(const SharedJob& job) {
    prepare(*job);
    const bool may_block = settings_.block_when_full && !network_->running_in_this_thread();
    const auto start = [&] { context_.post([this, job] { begin(job); }); };
    if (auto refusal = capacity_.admit(*job, may_block, start)) refuse(job, *refusal);
  }

  void find_queues(const std::string& topic, Callback<QueuesResult> callback) {
    context_.spawn(query_queues(topic, make_mailbox(callback)), std::move(callback.done));
  }

  /// [PR-41] Completes when all earlier sends have ended.
  void flush(Callback<> callback) {
    context_.spawn(wait_for_earlier_sends(make_mailbox(callback)), std::move(callback.done));
  }

  /// [PR-23] Refuses new sends, cancels those that are still pending after `limit`, and closes all
  /// connections.
  void shut_down(Duration limit, Callback<> callback) {
    capacity_.close();
    context_.spawn(stop(make_mailbox(callback), context_.now() + limit), std::move(callback.done));
  }

  void set_credentials(Credentials credentials) {
    context_.post([&encoder = context_.encoder, held = std::move(credentials)] {
      encoder.set_access(make_access(held, encoder.access()));
    });
  }

  /// Whether a shutdown has ended.
  bool has_ended() const { return has_ended_; }
  Counters counters() const {
    Counters counters = monitor_.counters();
    counters.pending = pending();
    return counters;
  }

  std::size_t pending() const { return capacity_.pending(); }
  const Network& network() const { return *network_; }

 private:
  Pipeline(std::shared_ptr<Network> network, Settings settings)
      : network_(std::move(network)),
        settings_(std::move(settings)),
        rule_(settings_, [this] { return network_->random_number(); }),
        client_(context_, rule_, parse_name_servers(settings_.name_servers),
                asio::ip::host_name() + "@" + settings_.instance + "@" +
                    std::to_string(origin_.instance)),
        windows_{settings_.window,
                 std::clamp<std::size_t>(settings_.window, 1024, 1U << 18) * 8192} {
    if (settings_.credentials) context_.encoder.set_access(make_access(*settings_.credentials, {}));
    context_.map_address = make_address_mapping(settings_.broker_addresses);
  }

  /// Registers a send, gives its messages their ids [PR-68], and starts it.
  void begin(const SharedJob& job) {
    job->number = ++last_job_;
    jobs_.push_back(*job);
    if (job->callback.cancellation) job->callback.cancellation->job = job;
    for (Message& message : job->call.messages()) {
      if (message.id.empty())
        message.id = *protocol::message_id(origin_, network_->wall_clock(), ++last_id_);
    }
    // [PR-72] Sends that wait for their topic's queues leave room for the topics that work.
    if (const auto error = client_.routes().outage_of(job->topic);
        error && rule_.is_patient(job->call.mode) && !settings_.block_when_full &&
        capacity_.is_half_full())
      return end(*job, {error});
    // Most messages of a batch need no coroutine.
    if (!job->call.options.selector && linger_.takes(*job)) return linger_.add(job);
    const auto mailbox = std::make_shared<Mailbox>(*network_);
    job->cancel = [&own = *mailbox] { own.cancel(); };
    context_.start(send(job, mailbox));
  }

  /// The layers in their order, and then the centre. A plain send only takes a slot in the window,
  /// which it gets at once unless many sends are in flight.
  awaitable<void> send(SharedJob job, SharedMailbox mailbox) {
    Submission& submission = job->submission;
    if (job->call.options.selector) {
      const std::optional<SendError> error = co_await choose_queue(*job, *mailbox);
      if (error) co_return end(*job, {error});
      if (linger_.takes(*job)) co_return linger_.add(job);
    }

    // [PR-55] A send to one queue cannot avoid its broker, and must not hold up those to the
    // others.
    std::string window = job->topic;
    if (submission.queue) window += "/" + submission.queue->broker_name;
    // [ST-57] The rule finds the key's queue for each attempt, and so follows a change of the
    // route.
    if (submission.key) submission.queue.reset();
    std::optional<Slot> slot;
    if (submission.mode == core::Mode::async) {
      slot.emplace(windows_, std::move(window), job->bytes, *mailbox);
      if (!slot->has_entered()) co_await slot->wait(job->wait_limit(context_.now()));
      if (!slot->has_entered() && !mailbox->is_cancelled())
        co_return end(*job, {expired_error("window", "too many sends were awaiting a response")});
    }
    end(*job, co_await client_.send(submission, *mailbox));  // centre/client.h
  }

  /// [PR-25] Runs the job's selector on the topic's queues.
  awaitable<std::optional<SendError>> choose_queue(Job& job, Mailbox& mailbox) {
    if (job.submission.queue) co_return invalid("selector", "set `queue` or `selector`, not both");
    if (job.call.messages().empty()) co_return std::nullopt;  // the centre refuses the batch
    if (const auto error = check_topic(job.topic)) co_return error;
    const std::shared_ptr<Topic> topic = client_.routes().use(job.topic);
    if (!topic->has_queues() || topic->is_outdated || route_waits_.in_use.contains(job.topic)) {
      const Time deadline = job.submission.deadline();
      Slot turn(route_waits_, job.topic, 0, mailbox);
      if (!turn.has_entered()) co_await turn.wait(deadline);
      const auto error = co_await client_.find_queues(*topic, mailbox, deadline,
                                                      rule_.is_patient(job.submission.mode));
      if (error) co_return error;
    }
    if (mailbox.is_cancelled()) co_return cancelled_error();
    co_return run_selector(job, topic->route.list.queues);
  }

  /// Fills in the rest of the job. This work is left to the caller's thread, because all sends
  /// share the producer's.
  void prepare(Job& job) const {
    Call& call = job.call;
    const SendOptions& options = call.options;
    if (!call.messages().empty())
      job.topic = protocol::in_namespace(settings_.name_space, call.messages().front().topic);

    // [PR-22] A compressed message cannot join a batch, so it would hold up its ordered queue.
    const std::string& body = call.message.body;
    const bool joins_ordered_batch =
        settings_.linger > Duration::zero() && call.mode == core::Mode::async &&
        (options.queue || options.selector) && body.size() <= settings_.batch_size / 2;
    Submission& submission = job.submission;
    submission.called_at = context_.now();
    if (std::ssize(body) > settings_.compress_above &&
        std::ssize(body) <= settings_.max_message_size && !joins_ordered_batch) {
      auto compressed = protocol::compress(body, settings_.compression_level);
      if (compressed && compressed->size() < body.size())
        submission.compressed = std::move(*compressed);
    }
    job.bytes = bytes_of(job);

    const auto* keyed = options.selector.target<KeySelector>();
    if (keyed) submission.key = keyed->key;
    for (const Message& message : call.messages())
      submission.parts.push_back({&message, keyed ? std::string_view(keyed->key) : ""});
    submission.is_batch = call.as_batch;
    submission.topic = job.topic;
    submission.mode = call.mode;
    submission.queue = options.queue;
    submission.timeout = clamped(options.timeout.value_or(rule_.default_timeout(call.blocks)));
  }

  /// [PR-20] A refusal inside the call costs the producer's thread nothing, and slows a caller down
  /// that floods it.
  void refuse(const SharedJob& job, const SendError& error) {
    const auto refusal = [this, job, error] { complete(*job, {error}); };
    // A callback that sends again must not recurse, and an adapter such as cancel_after expects its
    // completion on the executor.
    thread_local int depth = 0;
    if (!job->call.blocks && (depth > 0 || job->callback.cancellation))
      return context_.post(refusal);
    ++depth;
    const std::unique_ptr<int, void (*)(int*)> restore(&depth, [](int* value) { --*value; });
    refusal();
  }

  /// Ends a send that has begun. [PR-119] If its callback throws, the exception leaves run() from a
  /// handler of its own, because the caller may have further sends to end.
  void end(Job& job, SendResult&& result) try {
    if (&jobs_.front() == &job) flushes_.post(Event::ready);
    job.unlink();
    capacity_.release(job);
    complete(job, std::move(result));
  } catch (...) {
    context_.post([thrown = std::current_exception()] { std::rethrow_exception(thrown); });
  }

  /// Completes the result, and calls the callback, which may throw.
  void complete(Job& job, SendResult&& result) {
    const std::span<const Message> messages = job.call.messages();
    for (const Message& message : messages)
      (result.message_id += result.message_id.empty() ? "" : ",") += message.id;
    if (result.error) result.messages.assign(messages.begin(), messages.end());  // [PR-68]
    result.duration = std::chrono::floor<milliseconds>(context_.now() - job.submission.called_at);
    monitor_.on_result(job.topic, result);
    std::exchange(job.callback.done, nullptr)(std::move(result));
  }

  /// Returns the mailbox of a new operation, through which its caller can cancel it.
  SharedMailbox make_mailbox(const auto& callback) {
    auto mailbox = std::make_shared<Mailbox>(*network_);
    if (callback.cancellation) callback.cancellation->mailbox = mailbox;
    return mailbox;
  }

  awaitable<QueuesResult> query_queues(std::string name, SharedMailbox mailbox) {
    name = protocol::in_namespace(settings_.name_space, name);
    QueuesResult result{check_topic(name)};
    if (!result.error) result.error = capacity_.check_open();
    if (result.error) co_return result;
    const std::shared_ptr<Topic> topic = client_.routes().use(name);
    const Time deadline = context_.now() + settings_.timeout;
    result.error = co_await client_.find_queues(*topic, *mailbox, deadline, false);
    result.queues = topic->route.list.queues;
    if (result.error) result.error = capacity_.check_open().value_or(*result.error);
    co_return result;
  }

  awaitable<void> wait_for_earlier_sends(SharedMailbox mailbox, Time deadline = Time::max()) {
    linger_.flush();
    for (const std::uint64_t last = last_job_; !jobs_.empty() && jobs_.front().number <= last;) {
      flushes_.add(*mailbox);
      const Event event = co_await mailbox->receive(deadline);
      if (event.kind != Event::ready) break;
    }
  }

  awaitable<void> stop(SharedMailbox mailbox, Time deadline) {
    co_await wait_for_earlier_sends(mailbox, deadline);
    for (auto job = jobs_.begin(); job != jobs_.end();) job++->cancel();  // which may unlink it
    mailbox = std::make_shared<Mailbox>(*network_);  // this wait cannot be cancelled
    co_await wait_for_earlier_sends(mailbox);
    monitor_.stop();
    co_await asio::post(network_->executor(), asio::use_awaitable);  // behind the log's records
    co_await client_.close();
    has_ended_ = true;
    monitor_timer_.notify();
  }

  awaitable<void> update_monitor() {
    while (!has_ended_) {
      monitor_.update(rule_.isolated(context_.now()));
      co_await monitor_timer_.wait(context_.now() + 1s);
    }
  }

  const std::shared_ptr<Network> network_;
  const Settings settings_;
  /// Random numbers tell producers apart better than the addresses and process ids of containers.
  const protocol::ClientOrigin origin_{{127, 0, 0, 1},
                                       network_->random_number(),
                                       static_cast<std::uint32_t>(network_->random_number())};
  Monitor monitor_{*network_, settings_.log};
  Context context_{*network_, settings_, monitor_};
  Rule rule_;
  Client client_;
  Capacity capacity_{settings_};
  Windows windows_;
  /// Sends that need their topic's queues wait here one behind the other, and so keep their order.
  Windows route_waits_{1};
  Linger linger_{context_, client_, std::bind_front(&Pipeline::end, this)};

  IntrusiveList<Job> jobs_;  ///< those in progress, in call order
  std::uint64_t last_job_ = 0;
  std::uint16_t last_id_ = 0;
  WaitList flushes_;
  Signal monitor_timer_{*network_};
  std::atomic<bool> has_ended_ = false;
};

}  // namespace sidestep::producer
