#include "producer/client_instance.h"

#include <algorithm>
#include <utility>

#include "protocol/names.h"
#include "support/json/printable.h"

namespace sidestep::producer {

namespace {

constexpr Millis kFirstHeartbeatDelay = 1000;
constexpr Millis kMonitorInterval = 1000;  ///< between two updates of the brokers' health
/// the longest time between two searches for idle connections [PR-11]
constexpr Millis kIdleCheckInterval = 30000;
/// how long a shutdown waits for the brokers' responses [PR-24]
constexpr Millis kUnregisterTimeout = 500;

std::string client_id(const Settings& settings, const protocol::ClientOrigin& origin) {
  std::string id;
  for (const std::uint8_t byte : origin.address)
    id += (id.empty() ? "" : ".") + std::to_string(byte);
  return id + "@" + settings.instance + "@" + std::to_string(origin.pid);
}

Connections::Limits connection_limits(const Settings& settings) {
  return {.connect = in_ms(settings.connect_timeout),
          .reconnect_back_off = traits_of(settings.rule).reconnect_back_off};
}

Settings normalized(Settings settings, Environment& environment) {
  settings.group = protocol::in_namespace(settings.name_space, settings.group);
  if (settings.log)
    settings.log = [&environment, log = std::move(settings.log),
                    level = settings.log_level](const LogRecord& record) {
      if (record.level < level) return;
      try {
        log({record.level, printable_line(record.text), printable_line(record.broker),
             printable_line(record.address)});
      } catch (...) {
        environment.post(make_rethrower());
      }
    };
  return settings;
}

}  // namespace

ClientInstance::ClientInstance(Environment& environment, SendQueue& queue, ServerMonitor& monitor,
                               Settings settings, protocol::ClientOrigin origin)
    : environment_(environment),
      settings_(normalized(std::move(settings), environment)),
      queue_(queue),
      monitor_(monitor),
      client_id_(client_id(settings_, origin)),
      rule_(make_rule(settings_.rule, environment)),
      brokers_(settings_.broker_addresses),
      signer_(settings_.credentials),
      preparer_(settings_, signer_, std::move(origin)),
      connections_(environment, connection_limits(settings_), &signer_),
      probes_(environment, connections_, signer_, {client_id_, {settings_.group}}),
      name_servers_(environment, connections_, {}, in_ms(settings_.name_server_timeout),
                    in_ms(settings_.timeout)),
      routes_(environment, *rule_, brokers_, name_servers_, signer_,
              {.poll = in_ms(settings_.poll)}, settings_.default_queue_nums),
      dispatcher_({environment, settings_, queue, preparer_, *rule_, routes_, brokers_,
                   connections_, probes_, signer_, monitor}) {}

void ClientInstance::start(std::vector<Address> name_servers,
                           std::shared_ptr<const TlsContext> tls) {
  connections_.encrypt(std::move(tls));
  if (name_servers != name_servers_.list()) name_servers_.replace(std::move(name_servers));
  if (std::exchange(is_started_, true)) return;
  connections_.set_log(settings_.log);
  routes_.set_log(settings_.log);
  routes_.on_move([this] { dispatcher_.on_broker_moved(); });
  routes_.on_new_queues([this](const std::string& topic) { dispatcher_.on_new_queues(topic); });
  monitor_timer_ = environment_.after(kMonitorInterval, [this] { update_monitor(); });
  periodic_timer_ = environment_.after(kFirstHeartbeatDelay, [this] { run_periodic_tasks(); });
}

void ClientInstance::set_credentials(const Credentials& credentials) {
  signer_.replace(credentials);
  preparer_.clear_cached_heads();
}

void ClientInstance::shut_down(std::function<void()> done) {
  was_shut_down_ = true;
  const bool was_running = std::exchange(is_started_, false);
  periodic_timer_.reset();
  monitor_timer_.reset();
  probes_.stop();
  routes_.stop();
  name_servers_.stop();
  dispatcher_.cancel_all();
  if (!was_running) return done();
  log_failed_sends();
  unregister(std::move(done));
}

void ClientInstance::update_monitor() {
  monitor_timer_ = environment_.after(kMonitorInterval, [this] { update_monitor(); });
  const Millis now = environment_.now();
  monitor_.update(brokers_, rule_->isolated(brokers_, detail::time_of(now)), settings_.log, now);
  monitor_.set_name_servers_unreachable(name_servers_.are_unreachable());
  log_failed_sends();
}

void ClientInstance::log_failed_sends() {
  for (const LogRecord& record : queue_.summarize_failures(environment_.now(), was_shut_down_)) {
    if (settings_.log) settings_.log(record);
  }
}

void ClientInstance::run_periodic_tasks() {
  connections_.close_idle();
  close_unused_connections();
  if (environment_.now() >= next_heartbeat_) send_heartbeats();
  periodic_timer_ =
      environment_.after(std::min(kIdleCheckInterval, next_heartbeat_ - environment_.now()),
                         [this] { run_periodic_tasks(); });
}

void ClientInstance::close_unused_connections() {
  std::set<Address> known = brokers_.masters();
  known.insert(name_servers_.list().begin(), name_servers_.list().end());
  for (const Address& address : connections_.open_addresses()) {
    if (!known.contains(address)) connections_.drain(address);
  }
}

void ClientInstance::send_heartbeats() {
  for (const auto& connection : broker_connections()) probes_.send_heartbeat(connection);
  next_heartbeat_ = environment_.now() + in_ms(settings_.heartbeat);
}

std::vector<std::shared_ptr<Connection>> ClientInstance::broker_connections() const {
  std::vector<std::shared_ptr<Connection>> open;
  for (const Address& master : brokers_.masters()) {
    if (auto connection = connections_.find(master)) open.push_back(std::move(connection));
  }
  return open;
}

/// Only the timer owns `done`, because `done` may own this object.
void ClientInstance::unregister(std::function<void()> done) {
  const auto brokers = broker_connections();
  const auto remaining = std::make_shared<std::size_t>(brokers.size());
  const auto finish = std::make_shared<std::function<void()>>([this, done] {
    unregister_timer_.reset();
    connections_.close_all();
    done();
  });
  const auto finish_once = [](auto held) {
    if (held && *held) std::exchange(*held, nullptr)();
  };
  const auto count_response = [=, weak = std::weak_ptr(finish)](const ResponseOrError&) {
    if (--*remaining == 0) finish_once(weak.lock());
  };
  protocol::Command request =
      protocol::to_command(protocol::UnregisterRequest{client_id_, settings_.group});
  for (const auto& connection : brokers) {
    request.opaque = connections_.next_opaque();
    connection->send(request, nullptr, {.done = count_response});
  }
  unregister_timer_ =
      environment_.after(*remaining == 0 ? 0 : kUnregisterTimeout, [=] { finish_once(finish); });
}

}  // namespace sidestep::producer
