#include "client/proptests/history/history.h"

#include <algorithm>
#include <array>
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>
#include <chrono>
#include <functional>
#include <memory>
#include <string_view>
#include <utility>
#include <variant>

#include "client/proptests/history/cluster.h"
#include "client/tests/unit/sim_cluster.h"

namespace sidestep::proptests::history {

namespace {

using boost::system::error_code;
using client::SendResult;
using std::chrono::milliseconds;

client::Settings settings_of(const Setup& setup) {
  return {.retries = setup.retries,
          .async_retries = setup.retries,
          .retry_not_ok = setup.retry_not_ok,
          .max_pending = setup.max_pending,
          .window = setup.window,
          .linger = milliseconds(setup.linger),
          .batch_size = setup.batch_size};
}

client::Message message_of(const SendRecord& send) {
  client::Message message{.topic = send.topic, .body = "hello", .id = send.id};
  switch (send.call.content) {
    case Content::plain: break;
    case Content::tagged:
      message.tags = "red";
      message.keys = {"k1", "k2"};
      message.properties = {{"size", "9"}};
      break;
    case Content::timed: message.delay = std::chrono::minutes(1); break;
    case Content::large: message.body.append(5000, ' '); break;  // is compressed
    case Content::illegal: message.body = kIllegalBody; break;
    case Content::empty: message.body.clear(); break;
    case Content::reserved_property: message.properties = {{"TRAN_MSG", "true"}}; break;
  }
  return message;
}

client::SendOptions options_of(const SendRecord& send) {
  client::SendOptions options;
  if (send.call.timeout > 0) options.timeout = milliseconds(send.timeout);
  switch (send.call.target) {
    case Target::any: break;
    case Target::key_0: options.selector = client::by_key("0"); break;
    case Target::key_3: options.selector = client::by_key("3"); break;
    case Target::named_queue: options.queue = {send.call.topic == Topic::c ? "c" : "a", 0}; break;
    case Target::selector: options.selector = [](auto queues) { return queues.size() - 1; }; break;
  }
  return options;
}

Millis timeout_of(const Send& call, std::size_t number) {
  constexpr std::array<Millis, 5> kPercentages{100, 40, 99, 55, 70};
  // [PR-70] The defaults.
  if (call.timeout == 0) return call.mode == Mode::blocking ? 3000 : 30000;
  if (!call.timeouts_vary) return call.timeout;
  return call.timeout * kPercentages[number % kPercentages.size()] / 100;
}

/// Plays the user.
class Runner {
 public:
  explicit Runner(const Setup& setup) : history_{setup} {
    environment_.capture([this](std::string_view bytes) {
      for (const std::size_t number : sends_in(bytes)) {
        if (history_.sends.at(number).results == 0) ++history_.sends[number].requests;
      }
    });
    client::Settings settings = settings_of(setup);
    settings.name_servers = cluster_.name_servers();
    settings.log = [this](const client::LogRecord& record) {
      if (record.text.ends_with(" is isolated")) history_.isolated.insert(record.broker);
    };
    const auto network = environment_.network();
    network_ = network;
    producer_ = std::make_unique<test::SimProducer>(network, std::move(settings));
    producer_->start();
    if (!setup.is_cold) send_controls();
  }

  void perform(const Step& step) {
    std::visit([this](const auto& action) { apply(action); }, step.action);
    if (step.wait) wait(*step.wait);
  }

  History finish() {
    constexpr Millis kLongestTimeout = 31000;
    constexpr Millis kHeartbeatAndPoll = 45000;
    constexpr Millis kUntilAllIsIdle = 700000;  // first the routes, and then their connections
    constexpr Millis kShutdown = 501;
    environment_.run_for(kLongestTimeout);
    cluster_.recover();
    environment_.run_for(kHeartbeatAndPoll);
    send_controls();
    environment_.run_for(kUntilAllIsIdle);
    history_.counters = producer_->counters();
    history_.open_connections = environment_.open_streams();
    producer_.reset();
    environment_.run_for(kShutdown);
    history_.is_freed = network_.expired();
    cluster_.record_copies();
    return std::move(history_);
  }

 private:
  void apply(const SetFault& step) { cluster_.apply(step); }
  void apply(const SetRoute& step) { cluster_.apply(step); }

  void apply(const Send& step) {
    for (int i = 0; i < step.count; ++i) {
      start(add_send(step));
      if (step.gap > 0) environment_.run_for(step.gap);
    }
  }

  void apply(const Cancel& step) {
    std::deque<SendRecord>& sends = history_.sends;
    if (step.sends_back < sends.size()) cancel(sends[sends.size() - 1 - step.sends_back]);
  }

  void apply(const Flush&) { producer_->async_flush(add_wait(/*is_shutdown=*/false)); }

  void apply(const GetQueues&) {
    producer_->async_queues("ab", [this](error_code, client::QueuesResult result) {
      history_.queue_lists.push_back(std::move(result));
    });
  }

  void apply(const SetCredentials&) {
    if constexpr (SIDESTEP_HAS_OPENSSL) producer_->set_credentials({"account", "secret", "token"});
  }

  void apply(const Shutdown& step) {
    is_shut_down_ = true;
    for (SendRecord& send : history_.sends)
      send.cancelled_at = std::min(send.cancelled_at, environment_.now() + step.limit);
    producer_->async_shutdown(milliseconds(step.limit), add_wait(/*is_shutdown=*/true));
  }

  void wait(Millis span) {
    constexpr Millis kSecond = 1000;
    constexpr Millis kIdleWait = 60000;  // a longer one has no background sends
    for (; span >= kSecond && span < kIdleWait; span -= kSecond) {
      apply(history_.setup.background);
      environment_.run_for(kSecond);
    }
    environment_.run_for(span);
  }

  /// Sends a few messages to each topic, one after the other.
  void send_controls() {
    constexpr Millis kPause = 250;
    for (const Topic topic : {Topic::ab, Topic::abc, Topic::c}) {
      for (Send call : {Send{}, Send{.mode = Mode::blocking}, Send{.target = Target::key_0},
                        Send{.target = Target::key_3}, Send{.target = Target::named_queue}}) {
        call.topic = topic;
        SendRecord& send = add_send(call);
        send.is_control = true;
        start(send);
        environment_.run_for(kPause);
      }
    }
  }

  SendRecord& add_send(const Send& call) {
    const std::size_t number = history_.sends.size();
    signals_.emplace_back();
    history_.sends.push_back({.call = call,
                              .number = number,
                              .id = id_of(number),
                              .topic = name_of(call.topic),
                              .called_at = environment_.now(),
                              .timeout = timeout_of(call, number),
                              .ahead = open_sends_,
                              .batchable_ahead = open_batchable_sends_,
                              .is_after_shutdown = is_shut_down_});
    return history_.sends.back();
  }

  void start(SendRecord& send) {
    ++open_sends_;
    if (send.is_batchable()) ++open_batchable_sends_;
    if (send.call.cancel_after > 0)
      environment_.after(send.call.cancel_after, [this, &send] { cancel(send); });

    const client::Message message = message_of(send);
    const client::SendOptions options = options_of(send);
    const auto done = [this, &send](SendResult&& result) { end(send, std::move(result)); };
    auto token = boost::asio::bind_cancellation_slot(
        signals_[send.number].slot(),
        [done](error_code, SendResult result) { done(std::move(result)); });
    const std::size_t before = producer_->pending();
    switch (send.call.mode) {
      case Mode::blocking:
        return producer_->submit({done}, {.message = message, .options = options, .blocks = true});
      case Mode::async: producer_->async_send(message, options, token); break;
      case Mode::oneway: producer_->async_send_oneway(message, options, token); break;
      case Mode::batch: producer_->async_send_batch({message}, options, token); break;
    }
    if (const std::size_t after = producer_->pending(); after > before)
      history_.max_pending = std::max(history_.max_pending, after);
  }

  void cancel(SendRecord& send) {
    if (send.call.mode == Mode::blocking) return;
    send.cancelled_at = std::min(send.cancelled_at, environment_.now());
    signals_[send.number].emit(boost::asio::cancellation_type::terminal);
  }

  void end(SendRecord& send, SendResult&& result) {
    --open_sends_;
    if (send.is_batchable()) --open_batchable_sends_;
    ++send.results;
    send.result = std::move(result);
    send.ended_at = environment_.now();
    send.cluster = cluster_.state();
  }

  /// Returns the callback of a flush or a shutdown.
  std::function<void()> add_wait(bool is_shutdown) {
    history_.waits.push_back({.is_shutdown = is_shutdown,
                              .earlier_sends = history_.sends.size(),
                              .called_at = environment_.now()});
    return [this, &record = history_.waits.back()] {
      ++record.results;
      record.ended_at = environment_.now();
      for (std::size_t i = 0; i < record.earlier_sends; ++i) {
        if (history_.sends[i].results == 0) record.has_overtaken_a_send = true;
      }
    };
  }

  History history_;
  std::deque<boost::asio::cancellation_signal> signals_;  ///< one for each send
  test::SimEnvironment environment_;
  Cluster cluster_{environment_, history_};
  std::weak_ptr<client::Network> network_;
  std::unique_ptr<test::SimProducer> producer_;
  int open_sends_ = 0;
  int open_batchable_sends_ = 0;
  bool is_shut_down_ = false;
};

}  // namespace

History run(const Scenario& scenario) {
  Runner runner(scenario.setup);
  for (const Step& step : scenario.steps) runner.perform(step);
  return runner.finish();
}

}  // namespace sidestep::proptests::history
