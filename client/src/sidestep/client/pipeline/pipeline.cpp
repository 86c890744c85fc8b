#include "pipeline.h"

#include <boost/asio/ip/host_name.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <chrono>
#include <exception>
#include <iterator>
#include <span>
#include <string_view>

#include "access.h"
#include "name_space.h"
#include "sidestep/protocol/deflate.h"

namespace sidestep::client {

namespace {

constexpr Duration kHousekeepingInterval = 1s;

std::optional<SendError> check_topic(const std::string& name) {
  const auto problem = validate_topic(name);
  return problem ? std::optional(invalid("topic", *problem)) : std::nullopt;
}

/// Exists while this thread runs the callback of a refused send.
class RefusalScope {
 public:
  RefusalScope() { ++depth_; }
  RefusalScope(RefusalScope&&) = delete;
  ~RefusalScope() { --depth_; }
  static bool is_active() { return depth_ > 0; }

 private:
  static inline thread_local int depth_ = 0;
};

std::string joined_ids(std::span<const Message> messages) {
  std::string ids;
  for (const Message& message : messages) {
    if (!ids.empty()) ids += ',';
    ids += message.id;
  }
  return ids;
}

}  // namespace

std::shared_ptr<Pipeline> Pipeline::create(std::shared_ptr<Network> network, Settings settings) {
  // [PR-35] As in Java, the namespace also applies to the group.
  settings.group = in_namespace(settings.name_space, settings.group);
  auto pipeline = std::make_shared<Pipeline>(UseCreate(), std::move(network), std::move(settings));
  pipeline->context_.owner = pipeline;
  return pipeline;
}

Pipeline::Pipeline(UseCreate, std::shared_ptr<Network> network, Settings settings)
    : network_(std::move(network)),
      settings_(std::move(settings)),
      rule_({.tolerance = milliseconds(in_ms(settings_.tolerance)),
             .random = [this] { return network_->random_number(); }}),
      sender_(context_, rule_, parse_name_servers(settings_.name_servers),
              asio::ip::host_name() + "@" + settings_.instance + "@" +
                  std::to_string(origin_.instance)) {
  if (settings_.credentials) context_.encoder.set_access(make_access(*settings_.credentials, {}));
  context_.map_address = make_address_mapping(settings_.broker_addresses);
}

bool Pipeline::start() {
  if (capacity_.open()) {
    context_.spawn(run_housekeeping());
    context_.spawn(dispatcher_.run());
  }
  return !capacity_.check_open();
}

// ---- The steps of a send ----

void Pipeline::submit(JobPtr job) {
  ended_jobs_.free_one();
  prepare(*job);
  const bool may_block = settings_.block_when_full && !network_->running_in_this_thread();
  const auto refusal = capacity_.admit(*job, may_block, [&] { inbox_.push(std::move(job)); });
  if (refusal) refuse(std::move(job), *refusal);
}

/// Fills in the rest of the job. This work is left to the caller's thread, because all sends share
/// the producer's.
void Pipeline::prepare(Job& job) {
  Call& call = job.call;
  const SendOptions& options = call.options;
  if (call.messages().empty())
    call.options.selector = nullptr;  // the sender refuses the batch
  else
    job.topic = in_namespace(settings_.name_space, call.messages().front().topic);

  Submission& submission = job.submission;
  const auto* keyed = options.selector.target<KeySelector>();
  if (keyed) submission.key = keyed->key;
  for (Message& message : call.messages()) {
    const bool needs_id = message.id.empty();  // [PR-68] a message that is sent again keeps its id
    if (needs_id) message.id = *protocol::message_id(origin_, network_->wall_clock(), ++last_id_);
    submission.parts.push_back({.message = &message,
                                .key = keyed ? std::string_view(keyed->key) : "",
                                .has_generated_id = needs_id});
  }
  submission.is_batch = call.as_batch;
  submission.topic = job.topic;
  submission.mode = call.mode;
  submission.queue = options.queue;
  submission.called_at = context_.now();
  submission.timeout =  // [PR-70]
      clamped(options.timeout.value_or(call.blocks ? settings_.timeout : settings_.async_timeout));

  // [PR-63] The sender validates each request, but an invalid message would split its batch.
  if (settings_.linger > Duration::zero() && !call.as_batch) {
    job.checked = check_message(submission, settings_.max_message_size);
    if (const auto* properties = std::get_if<std::string>(&job.checked))
      submission.parts.front().properties = *properties;
  }
  compress(job);
  job.bytes = bytes_of(job);
  job.retries_until_timeout = retries_until_timeout(settings_, call.mode);
}

/// [PR-22] Compresses a large body, if that makes it smaller.
void Pipeline::compress(Job& job) const {
  const Call& call = job.call;
  const std::string& body = call.message.body;
  if (std::ssize(body) <= settings_.compress_above) return;
  if (std::ssize(body) > settings_.max_message_size) return;  // the sender refuses it
  // A compressed message cannot join a batch, so it would hold up its ordered lane.
  const bool joins_ordered_batch =
      settings_.linger > Duration::zero() && call.mode == core::strict::Mode::async &&
      (call.options.queue || call.options.selector) && body.size() <= settings_.batch_size / 2;
  if (joins_ordered_batch && !check_batchable(call.message)) return;
  auto compressed = protocol::compress(body, settings_.compression_level);
  if (compressed && compressed->size() < body.size())
    job.submission.compressed = std::move(*compressed);
}

/// [PR-20] A refusal inside the call costs the producer's thread nothing, and slows a caller down
/// that floods it.
void Pipeline::refuse(JobPtr job, const SendError& error) {
  // A callback that sends again must not recurse, and an adapter such as cancel_after expects its
  // completion on the executor.
  if (!job->call.blocks && (RefusalScope::is_active() || job->callback.cancellation))
    return context_.post([this, own = std::move(job), error] { complete(*own, {error}); });
  const RefusalScope scope;
  complete(*job, {error});
}

/// Registers the sends, and queues them.
void Pipeline::begin(std::span<JobPtr> jobs) {
  const Time now = context_.now();
  for (JobPtr& job : jobs) {
    job->number = ++last_job_;
    jobs_.push_back(*job);
    if (job->callback.cancellation) job->callback.cancellation->job = job.get();
    if (auto error = check_job(*job))
      end(*job, {std::move(error)});
    else
      queue_.add(std::move(job), now);  // send_queue.cpp
  }
  queue_.advance(context_.now());
}

/// Returns why the job must not enter the send queue.
std::optional<SendError> Pipeline::check_job(const Job& job) {
  if (const auto* error = std::get_if<SendError>(&job.checked)) return *error;
  if (job.call.options.selector && job.submission.queue)
    return invalid("selector", "set `queue` or `selector`, not both");
  if (sender_.routes().has_queues(job.topic)) return std::nullopt;
  // The sender validates each request, but an invalid one must not wait for a route until then.
  const auto request = make_request(job.submission, settings_.max_message_size, /*born=*/0);
  const auto* error = std::get_if<SendError>(&request);
  return error ? std::optional(*error) : std::nullopt;
}

/// Ends a send that has begun.
void Pipeline::end(Job& job, SendResult&& result) {
  SIDESTEP_ASSERT(job.is_linked());
  job.unlink();
  while (!flushes_.empty() && !has_jobs_up_to(flushes_.begin()->first)) {
    flushes_.begin()->second.post(Event::ready);
    flushes_.erase(flushes_.begin());
  }
  if (job.callback.cancellation) job.callback.cancellation->job = nullptr;
  is_in_callback_ = true;
  capacity_.release(job);
  try {
    complete(job, std::move(result));
  } catch (...) {
    // [PR-119] The exception leaves run() from a handler of its own, because the caller may have
    // further sends to end.
    context_.post([thrown = std::current_exception()] { std::rethrow_exception(thrown); });
  }
  is_in_callback_ = false;
}

/// Completes the result, and calls the callback, which may throw.
void Pipeline::complete(Job& job, SendResult&& result) {
  const std::span<Message> messages = job.call.messages();
  result.message_id = joined_ids(messages);
  // [PR-68] The user may want to send them again.
  if (result.error) result.messages.assign(messages.begin(), messages.end());
  const Duration duration = context_.now() - job.submission.called_at;
  result.duration = std::chrono::floor<milliseconds>(duration);
  monitor_.on_result(job.topic, result, duration);
  const auto done = std::exchange(job.callback.done, nullptr);
  done(std::move(result));
}

// ---- The other operations ----

/// Returns the mailbox of a new operation, through which its caller can cancel it. The caller must
/// keep no reference, or its thread could destroy the mailbox while that is still in a WaitList.
Pipeline::SharedMailbox Pipeline::make_mailbox(const std::shared_ptr<Cancellation>& cancellation) {
  auto mailbox = std::make_shared<Mailbox>(*network_);
  if (cancellation) cancellation->mailbox = mailbox;
  return mailbox;
}

/// Starts a coroutine between the earlier and the later sends, and passes its result to `done`.
template <class Task, class Done>
void Pipeline::spawn_in_order(Task task, Done done) {
  inbox_.post([this, own_task = std::move(task), own_done = std::move(done)]() mutable {
    context_.start(std::move(own_task), std::move(own_done));
  });
}

void Pipeline::cancel(const std::shared_ptr<Cancellation>& cancellation) {
  inbox_.post([this, cancellation] {
    if (cancellation->job) queue_.cancel(*cancellation->job, context_.now());
    if (const auto mailbox = cancellation->mailbox.lock()) mailbox->cancel();
  });
}

void Pipeline::find_queues(const std::string& topic, Callback<QueuesResult> callback) {
  SharedMailbox mailbox = make_mailbox(callback.cancellation);
  spawn_in_order(query_queues(topic, std::move(mailbox)), std::move(callback.done));
}

void Pipeline::flush(Callback<> callback) {
  SharedMailbox mailbox = make_mailbox(callback.cancellation);
  spawn_in_order(wait_for_earlier_sends(std::move(mailbox)), std::move(callback.done));
}

void Pipeline::shut_down(Duration limit, Callback<> callback) {
  capacity_.close();
  SharedMailbox mailbox = make_mailbox(callback.cancellation);
  spawn_in_order(stop(std::move(mailbox), context_.now() + limit), std::move(callback.done));
}

void Pipeline::set_credentials(Credentials credentials) {
  inbox_.post([&encoder = context_.encoder, held = std::move(credentials)] {
    encoder.set_access(make_access(held, encoder.access()));
  });
}

Counters Pipeline::counters() const {
  Counters counters = monitor_.counters();
  counters.pending = pending();
  return counters;
}

awaitable<QueuesResult> Pipeline::query_queues(std::string name, SharedMailbox mailbox) {
  name = in_namespace(settings_.name_space, name);
  QueuesResult result{check_topic(name)};
  if (!result.error) result.error = capacity_.check_open();
  if (result.error) co_return result;
  const Routes::Lease topic = sender_.routes().use(name);
  if (!topic->is_usable()) {
    sender_.routes().query(topic, *mailbox);
    const Event event = co_await mailbox->receive(context_.now() + settings_.timeout);
    if (event.kind == Event::cancelled) result.error = cancelled_error();
  }
  if (!result.error && !topic->has_queues()) result.error = topic->error();
  result.queues = topic->route.list.queues;
  if (result.error) result.error = capacity_.check_open().value_or(*result.error);
  co_return result;
}

awaitable<void> Pipeline::wait_for_earlier_sends(SharedMailbox mailbox, Time deadline) {
  queue_.flush(context_.now());
  if (jobs_.empty()) co_return;
  flushes_[last_job_].add(*mailbox);
  co_await mailbox->receive(deadline);
}

bool Pipeline::has_jobs_up_to(std::uint64_t last) const {
  return !jobs_.empty() && jobs_.front().number <= last;
}

awaitable<void> Pipeline::stop(SharedMailbox mailbox, Time deadline) {
  co_await wait_for_earlier_sends(mailbox, deadline);
  queue_.cancel_all(context_.now());
  mailbox = std::make_shared<Mailbox>(*network_);  // this wait cannot be cancelled
  co_await wait_for_earlier_sends(mailbox);
  SIDESTEP_ASSERT(jobs_.empty());
  dispatcher_.stop();
  monitor_.stop();
  co_await asio::post(network_->executor(), asio::use_awaitable);  // behind the log's records
  co_await sender_.close();
  has_ended_ = true;
  housekeeping_timer_.notify();
}

awaitable<void> Pipeline::run_housekeeping() {
  while (!has_ended_) {
    monitor_.update(rule_.isolated(context_.now()));
    sender_.routes().forget_idle_topics();
    ended_jobs_.free_all();
    co_await housekeeping_timer_.wait(context_.now() + kHousekeepingInterval);
  }
}

}  // namespace sidestep::client
