// Properties of the requests that the producer sends, and of its results. Spec: client/spec.md.
#include <boost/asio/bind_cancellation_slot.hpp>
#include <boost/asio/cancellation_signal.hpp>

#include "client/proptests/prediction.h"

namespace sidestep::proptests {
namespace {

using client::SendResult;

std::set<std::string> any_brokers_down(const Route& route) {
  std::set<std::string> down;
  for (const auto& [name, queues] : route)
    if (*between(0, 7).as("7 if down") == 7) down.insert(name);
  return down;
}

// [PR-1] [PR-31] [PR-56] [PR-59] [PR-70] The producer adds no request, and omits none.
RC_GTEST_PROP(Wire, strict_requests_are_the_models_attempts, ()) {
  Wire wire(*between<std::size_t>(1, 4).as("brokers"), *between(1, 3).as("queues"));
  const std::int32_t random_number = *any_index().as("random number");
  client::Settings settings = any_settings();
  // The model does not know when a route arrives, so only the first query gets a response.
  settings.name_server_timeout = std::chrono::hours(1);
  wire.environment.set_random([random_number] { return random_number; });
  wire.start(settings).async_queues("T", [&](auto, auto) { wire.name_server.freeze(true); });
  Predictor model(settings, wire.route, random_number);

  for (int i = 0, sends = *between(1, 12).as("sends"); i < sends; ++i) {
    const std::set<std::string> down = any_brokers_down(wire.route);
    wire.set_down(down);
    wire.environment.run_for(*one_of<Millis>({100, 100, 700, 6000}).as("pause"));
    const client::Call call = any_call("message " + std::to_string(i));
    const Prediction expected = model.predict(call, wire.environment.now(), down);

    wire.script = expected.replies;
    wire.requests.clear();
    const SendResult result = wire.run(call, /*blocks=*/call.mode != core::strict::Mode::async);
    wire.environment.run_for(0);  // a oneway request is still on its way

    RC_ASSERT(wire.requests == expected.requests);
    RC_ASSERT(wire.environment.now() == expected.end);
    RC_ASSERT(result.ok() == expected.is_ok);
    RC_ASSERT(result.may_be_stored == expected.may_be_stored);
  }
}

// The rule isolates a broker for over 2 s after the code 2 or 14, and a broker that stores each
// message within 5 ms is always an alternative.
RC_GTEST_PROP(Wire, isolated_broker_is_never_chosen, ()) {
  Wire wire(*between<std::size_t>(2, 5).as("brokers"), *between(1, 4).as("queues"));
  std::map<std::string, Reply> replies;
  for (const auto& [name, queues] : wire.route)
    replies[name] = *any_reply({{AttemptOutcome::response},
                                {AttemptOutcome::broker_error, 2},
                                {AttemptOutcome::broker_error, 14}},
                               between<Millis>(0, 5));
  const auto stores = [](const auto& entry) { return entry.second.code == 0; };
  RC_PRE(std::ranges::any_of(replies, stores) && !std::ranges::all_of(replies, stores));

  wire.reply_of = [&replies](const std::string& broker) { return replies.at(broker); };
  wire.start();
  for (int i = 0, sends = *between(1, 50).as("sends"); i < sends; ++i) {
    wire.producer->async_send({.topic = "T", .body = std::to_string(i)}, test::kIgnoreResult);
    wire.environment.run_for(*between<Millis>(0, 30).as("gap"));
  }
  wire.environment.run_for(100);

  std::map<std::string, Millis> isolated_since;
  for (const WireRequest& request : wire.requests) {
    const std::string& broker = request.queue.broker_name;
    if (replies.at(broker).code == 0) continue;
    isolated_since.try_emplace(broker, request.time + replies.at(broker).latency);
    RC_ASSERT(request.time <= isolated_since.at(broker));
  }
}

// [PR-23] [PR-31] [PR-48] [PR-71] Concurrent sends are judged by what the brokers have seen.
RC_GTEST_PROP(Wire, overlapping_sends_end_once_and_truthfully, ()) {
  struct Send {
    client::Call call;
    boost::asio::cancellation_signal cancellation{};
    std::vector<SendResult> results{};
  };
  std::deque<Send> sends;
  Wire wire(*between<std::size_t>(1, 3).as("brokers"), 2);
  wire.environment.set_latency(*one_of<Millis>({0, 3}).as("latency"));
  wire.script = *rc::gen::container<std::deque<Reply>>(any_wire_reply()).as("replies");
  client::Settings settings = any_settings();
  settings.linger = milliseconds(*one_of<Millis>({0, 20}).as("linger"));
  settings.window = *one_of<std::size_t>({1024, 2}).as("window");
  wire.start(settings);

  for (int i = 0, count = *between(1, 40).as("sends"); i < count; ++i) {
    Send& send = sends.emplace_back();
    send.call = any_call(std::to_string(i));
    send.call.blocks = send.call.mode != core::strict::Mode::async;
    const auto record = [&send](auto&&... values) {
      send.results.push_back(std::get<SendResult&>(std::tie(values...)));
    };
    if (send.call.mode == core::strict::Mode::async)
      wire.producer->async_send(
          send.call.message, send.call.options,
          boost::asio::bind_cancellation_slot(send.cancellation.slot(), record));
    else
      wire.producer->submit({record}, send.call);
    wire.environment.run_for(*one_of<Millis>({0, 0, 1, 10, 400}).as("gap"));
    const int event = *between(0, 9).as("8: brokers change, 9: a cancellation");
    if (event == 8) wire.set_down(any_brokers_down(wire.route));
    if (event == 9)
      sends[*between<std::size_t>(0, sends.size() - 1)].cancellation.emit(
          boost::asio::cancellation_type::terminal);
  }
  const Millis limit = *one_of<Millis>({60000, 500, 0}).as("limit of the shutdown");
  wire.producer->async_shutdown(milliseconds(limit), [] {});
  wire.environment.run_for(61000);

  for (const Send& send : sends) {
    const std::string& body = send.call.message.body;
    RC_ASSERT(send.results.size() == 1U);
    const SendResult& result = send.results[0];
    const bool is_async = send.call.mode == core::strict::Mode::async;
    RC_ASSERT(wire.copies[body] <= 1 + (is_async ? settings.async_retries : settings.retries));
    if (result.ok() && send.call.mode != core::strict::Mode::oneway)
      RC_ASSERT(wire.confirmed.contains(body));
    if (!result.ok() && !result.may_be_stored) RC_ASSERT(wire.copies[body] == 0);
  }
}

}  // namespace
}  // namespace sidestep::proptests
