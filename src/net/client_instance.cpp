#include "net/client_instance.h"

#include <algorithm>
#include <exception>
#include <utility>

#include "core/rule/retry.h"
#include "json/printable.h"
#include "net/sends/name_space.h"
#include "net/sends/outcome.h"

namespace sidestep::net {

namespace {

constexpr Millis kFirstHeartbeatDelay = 1000;
constexpr Millis kIsolatedInterval = 1000;    ///< between two updates of Counters::isolated
constexpr Millis kIdleCheckInterval = 30000;  ///< the longest time between two searches for idle connections [PR-11]
constexpr Millis kUnregisterTimeout = 500;    ///< how long a shutdown waits for the brokers' answers [PR-24]

/// A probe waits as long for its answer as an attempt of a send.
Millis probe_timeout(const Settings& settings) {
  return core::strict_cap(core::Mode::sync, settings.retries, settings.attempt_cap, settings.timeout);
}

std::string client_id(const Settings& settings, const wire::ClientOrigin& origin) {
  std::string id;
  for (const std::uint8_t byte : origin.address) id += (id.empty() ? "" : ".") + std::to_string(byte);
  return id + "@" + settings.instance + "@" + std::to_string(origin.pid);
}

/// What is wrong with the options of a send; nullopt: nothing.
std::optional<SendError> validate_options(const SendOptions& options, Millis timeout) {
  const auto invalid = [](const char* part, const char* text) { return SendError{SendErrorKind::invalid_message, 0, part, text}; };
  if (options.queue && options.selector) return invalid("selector", "set either `queue` or `selector`, not both");
  if (options.queue && (options.queue->broker.empty() || options.queue->id < 0))
    return invalid("queue", "needs the name of a broker and an id of at least 0");
  if (timeout > kLongest || timeout < -kLongest) return invalid("timeout", "must be from -2^40 to 2^40 ms");
  return std::nullopt;
}

Settings normalized(Settings settings) {
  settings.group = in_namespace(settings.name_space, settings.group);
  if (settings.log) settings.log = [log = std::move(settings.log)](const std::string& line) { log(in_brief(line)); };
  return settings;
}

/// Calls the user's selector, which may throw or return an invalid index.
std::variant<core::QueueName, SendError> call_selector(const Selector& selector, const std::vector<core::QueueName>& queues) {
  const auto refused = [](std::string text) { return SendError{SendErrorKind::invalid_message, 0, "selector", std::move(text)}; };
  try {
    const std::size_t index = selector(queues);
    if (index < queues.size()) return queues[index];
    return refused("the selector returned an index beyond the list of queues");
  } catch (const std::exception& thrown) {
    return refused(std::string("the selector threw: ") + thrown.what());
  } catch (...) {
    return refused("the selector threw an exception without a text");
  }
}

}  // namespace

/// A send that waits for its topic's route, because the user chooses the queue.
struct ClientInstance::PendingSelection {
  SendOrder order;
  Selector selector;
  std::function<void(UserWork)> run_on_caller;  ///< see Call
  SendCallback done;
  Millis began = 0;
  std::optional<Millis> looked_up{};  ///< how long the look-up took; absent until it has ended
  std::unique_ptr<Timer> timer;

  /// The result if the send ends without an attempt.
  SendResult result(Millis now) const {
    SendResult outcome;
    outcome.message_id = order.prepared.message_id;
    outcome.time.total = now - began;
    outcome.time.looking_up = looked_up.value_or(outcome.time.total - order.waited);
    return outcome;
  }
};

ClientInstance::ClientInstance(Environment& environment, Settings settings, wire::ClientOrigin origin)
    : environment_(&environment),
      settings_(normalized(std::move(settings))),
      client_id_(client_id(settings_, origin)),
      preparer_(settings_, std::move(origin)),
      rule_(environment, settings_),
      brokers_(settings_.broker_addresses),
      signer_(settings_.credentials),
      connections_(environment, {.connect = settings_.connect_timeout}, &signer_),
      checks_(environment, connections_, signer_, {client_id_, {settings_.group}}),
      name_servers_(environment, connections_, {}, settings_.name_server_timeout, settings_.timeout),
      routes_(environment, rule_, brokers_, name_servers_, {.poll = settings_.poll}),
      sends_({environment, rule_, routes_, brokers_, connections_, checks_, signer_, settings_.default_queue_nums}),
      backlog_(environment, rule_, sends_, settings_.window),
      detector_(environment, rule_, brokers_, connections_, settings_.detect, probe_timeout(settings_), {client_id_, {settings_.group}}) {}

ClientInstance::~ClientInstance() = default;

void ClientInstance::start(std::vector<Address> name_servers, std::shared_ptr<const TlsContext> tls) {
  if (service_ != core::ServiceState::not_started) return;
  service_ = core::ServiceState::running;
  was_started_ = true;
  connections_.encrypt(std::move(tls));
  name_servers_.replace(std::move(name_servers));
  connections_.set_log(settings_.log);
  routes_.set_log(settings_.log);
  if (settings_.detector) detector_.start();
  isolated_timer_ = environment_->after(kIsolatedInterval, [this] { update_isolated(); });
  periodic_timer_ = environment_->after(kFirstHeartbeatDelay, [this] { run_periodic_tasks(); });
}

void ClientInstance::restore(const StartState& other) {
  if (other.service == core::ServiceState::running) start(other.name_servers, other.tls);
  service_ = other.service;
}

void ClientInstance::refuse_sends() { service_ = core::ServiceState::shut_down; }

void ClientInstance::shut_down(std::function<void()> done) {
  refuse_sends();
  const bool was_running = std::exchange(was_started_, false);
  periodic_timer_.reset();
  isolated_timer_.reset();
  checks_.stop();
  detector_.stop();
  routes_.stop();
  name_servers_.stop();
  for (const auto& selection : std::exchange(selections_, {})) {
    SendResult result = selection->result(environment_->now());
    result.error = cancelled(false, false);
    selection->done(std::move(result));
  }
  backlog_.cancel_all();
  sends_.cancel_all();
  const auto in_progress = shutdown_callbacks_.lock();
  if (in_progress && !in_progress->empty()) return in_progress->push_back(std::move(done));
  if (!was_running) return done();
  unregister([this, done = std::move(done)] {
    connections_.close_all();
    done();
  });
}

void ClientInstance::send(Call&& call, Millis called_at, bool after_shutdown, SendCallback done) {
  SendOrder order;
  order.service = after_shutdown ? core::ServiceState::shut_down : service_;
  if (order.service != core::ServiceState::running) return sends_.begin(std::move(order), std::move(done));  // the rule refuses
  order.timeout = call.options.timeout.value_or(settings_.timeout);
  const auto refuse = [&done](SendError error) {
    SendResult result;
    result.error = std::move(error);
    done(std::move(result));
  };
  if (auto error = validate_options(call.options, order.timeout)) return refuse(std::move(*error));
  auto prepared = preparer_.prepare(call, environment_->wall_clock());
  if (auto* error = std::get_if<SendError>(&prepared)) return refuse(std::move(*error));
  order.prepared = std::move(std::get<Prepared>(prepared));
  order.waited = environment_->now() - called_at;
  order.mode = call.mode;
  order.retries = call.mode == core::Mode::async ? settings_.async_retries : settings_.retries;
  order.retry_not_ok = settings_.retry_not_ok;
  order.cap = settings_.attempt_cap;
  order.queue = call.options.queue;
  order.stop = call.cancellation;
  if (order.stop && order.stop->requested) return refuse(cancelled(true, false));
  if (!routes_.has_queues(order.prepared.request.topic)) name_servers_.shorten_timeouts(order.timeout);
  const bool needs_route = call.options.selector || (order.queue && !brokers_.master(order.queue->broker)) ||
                           (!order.queue && routes_.is_awaited(order.prepared.request.topic));  // [PR-49]
  // If validation refuses the message, the send ends at once, without a look-up. [PR-21]
  const bool valid = !needs_route || std::holds_alternative<core::Done>(rule_.step(order.prepared.facts));
  if (needs_route && valid) return begin_selection(std::move(order), std::move(call), std::move(done));
  backlog_.begin(std::move(order), std::move(done));
}

/// Looks up the topic's route first: for a selector, or to find the broker of the queue that the user named.
void ClientInstance::begin_selection(SendOrder&& order, Call&& call, SendCallback done) {
  const auto selection = std::make_shared<PendingSelection>();
  selection->order = std::move(order);
  selection->selector = std::move(call.options.selector);
  selection->run_on_caller = std::move(call.run_on_caller);
  selection->done = std::move(done);
  selection->began = environment_->now() - selection->order.waited;
  selections_.insert(selection);
  const std::weak_ptr weak(selection);
  if (selection->order.stop) {
    selection->order.stop->on_cancel = [this, weak] {
      if (const auto waiting = weak.lock()) finish_selection(waiting, cancelled(true, false));
    };
  }
  selection->timer = environment_->after(std::max<Millis>(0, selection->order.timeout - selection->order.waited),
                                         [this, weak] { on_route_result(weak.lock(), nullptr); });
  routes_.queues(selection->order.prepared.request.topic, {core::kTemplateTopic, settings_.default_queue_nums},
                 [this, weak](const QueuesResult& found) { on_route_result(weak.lock(), &found); });
}

void ClientInstance::on_route_result(const std::shared_ptr<PendingSelection>& selection, const QueuesResult* found) {
  if (!selection || !selections_.contains(selection)) return;
  if (selection->looked_up)
    return finish_selection(selection,
                            SendError{SendErrorKind::timed_out, 0, "selector", "the send timed out before its selector returned"});
  selection->looked_up = selection->result(environment_->now()).time.looking_up;
  const auto* queues = found != nullptr ? std::get_if<SharedQueues>(found) : nullptr;
  // A queue that the user named need not be in the list [ST-17].
  if (!selection->selector && queues) return finish_selection(selection, std::nullopt);
  auto error = no_queues(found, routes_.name_server_status());
  if (error) return finish_selection(selection, std::move(error));
  select(selection, *queues);
}

/// [PR-43] The user's selector may take long, so it runs on another thread. by_key() is quick, and must keep the order of the sends.
void ClientInstance::select(const std::shared_ptr<PendingSelection>& selection, const SharedQueues& queues) {
  const auto apply = [this](const std::shared_ptr<PendingSelection>& waiting, std::variant<core::QueueName, SendError> selected) {
    if (auto* error = std::get_if<SendError>(&selected)) return finish_selection(waiting, std::move(*error));
    waiting->order.queue = std::get<core::QueueName>(std::move(selected));
    finish_selection(waiting, std::nullopt);
  };
  if (selection->selector.target<KeySelector>()) return apply(selection, call_selector(selection->selector, *queues.list));
  UserWork work = [selector = selection->selector, queues, apply, weak = std::weak_ptr(selection)]() -> std::function<void()> {
    if (weak.expired()) return [] {};  // the send has ended meanwhile
    return [apply, weak, selected = call_selector(selector, *queues.list)] {
      if (const auto waiting = weak.lock()) apply(waiting, selected);
    };
  };
  if (selection->run_on_caller) return selection->run_on_caller(std::move(work));
  environment_->run_blocking(std::move(work));
}

void ClientInstance::finish_selection(const std::shared_ptr<PendingSelection>& selection, std::optional<SendError> error) {
  if (selections_.erase(selection) == 0) return;
  selection->timer.reset();
  SendResult outcome = selection->result(environment_->now());
  if (error) {
    outcome.error = std::move(error);
    return selection->done(std::move(outcome));
  }
  selection->order.looked_up = outcome.time.looking_up;
  selection->order.waited = outcome.time.total;
  backlog_.begin(std::move(selection->order), std::move(selection->done));
}

void ClientInstance::update_isolated() {
  isolated_timer_ = environment_->after(kIsolatedInterval, [this] { update_isolated(); });
  const std::set<std::string> before =
      std::exchange(isolated_, rule_.isolated([this](const std::string& broker) { return brokers_.has(broker); }));
  if (report_isolated_) report_isolated_(isolated_);
  if (!settings_.log) return;
  for (const std::string& broker : isolated_) {
    if (!before.contains(broker)) settings_.log("isolated: broker " + broker);
  }
  for (const std::string& broker : before) {
    if (!isolated_.contains(broker)) settings_.log("no longer isolated: broker " + broker);
  }
}

void ClientInstance::run_periodic_tasks() {
  connections_.close_idle();
  close_unused_connections();
  if (environment_->now() >= next_heartbeat_) send_heartbeats();
  periodic_timer_ =
      environment_->after(std::min(kIdleCheckInterval, next_heartbeat_ - environment_->now()), [this] { run_periodic_tasks(); });
}

void ClientInstance::close_unused_connections() {
  std::set<Address> known = brokers_.masters();
  known.insert(name_servers_.list().begin(), name_servers_.list().end());
  for (const Address& address : connections_.open_addresses()) {
    if (!known.contains(address)) connections_.retire(address);
  }
}

void ClientInstance::send_heartbeats() {
  wire::Command heartbeat = wire::to_command(wire::Heartbeat{client_id_, {settings_.group}});
  heartbeat.oneway = true;  // sends find out by themselves whether a broker answers
  send_to_brokers(heartbeat, {});
  next_heartbeat_ = environment_->now() + settings_.heartbeat;
}

std::size_t ClientInstance::send_to_brokers(wire::Command command, const std::function<void()>& on_response) {
  const auto body = std::make_shared<const std::string>(std::exchange(command.body, {}));
  const std::set<Address> masters = brokers_.masters();
  std::size_t count = 0;
  for (const Address& address : connections_.open_addresses()) {
    if (!masters.contains(address)) continue;  // a name server, or a broker that no route names any more
    ++count;
    connections_.get(address, [&](const ConnectionOrError& opened) {
      command.opaque = connections_.next_opaque();
      RequestCallbacks request;
      if (on_response) request.done = [on_response](const ResponseOrError&) { on_response(); };
      std::get<OpenConnection>(opened).connection->send(command, body, std::move(request));
    });
  }
  return count;
}

void ClientInstance::unregister(const std::function<void()>& done) {
  const auto remaining = std::make_shared<std::size_t>(0);
  const auto callbacks = std::make_shared<ShutdownCallbacks>(1, done);
  const auto finish = [this](const std::shared_ptr<ShutdownCallbacks>& waiting) {
    unregister_timer_.reset();
    for (const auto& end : std::exchange(*waiting, {})) end();
  };
  shutdown_callbacks_ = callbacks;
  *remaining = send_to_brokers(wire::to_command(wire::UnregisterRequest{client_id_, settings_.group}),
                               [remaining, finish, weak = shutdown_callbacks_] {
                                 if (--*remaining > 0) return;
                                 if (const auto waiting = weak.lock()) finish(waiting);  // otherwise this object may not exist any more
                               });
  unregister_timer_ = environment_->after(*remaining == 0 ? 0 : kUnregisterTimeout, [finish, callbacks] { finish(callbacks); });
}

}  // namespace sidestep::net
