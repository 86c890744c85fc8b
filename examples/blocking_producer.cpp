// A complete blocking producer on Boost.Asio, the protocol library and a Send of any rule.
// send_default_impl() has the four steps of spec/send.md.
//
//   blocking_producer HOST:PORT TOPIC classic|modern|strict
#include <sidestep/fault_strategy.h>
#include <sidestep/protocol/decoder.h>
#include <sidestep/protocol/requests.h>
#include <sidestep/protocol/responses.h>
#include <sidestep/publish_info.h>
#include <sidestep/strict.h>
#include <sidestep/validation.h>

#include <boost/asio/ip/tcp.hpp>
#include <iostream>
#include <thread>

using namespace sidestep;
using namespace std::chrono_literals;
using enum core::AttemptOutcome;
const auto now = std::chrono::steady_clock::now;

/// One connection for each address, opened by its first request.
class Transport {
 public:
  /// Returns the response, or why there was none by the deadline.
  std::variant<protocol::Command, AttemptOutcome> call(const std::string& address,
                                                       protocol::Command request, Time deadline) {
    request.opaque = 1;  // a connection has one request at a time, and closes after a timeout
    const auto frame = protocol::encode(request);
    if (!frame) return bad_argument;
    const auto [entry, is_new] = connections_.try_emplace(address);
    boost::asio::ip::tcp::iostream& stream = entry->second;
    const auto fail = [&](AttemptOutcome what) {
      connections_.erase(address);
      return what;
    };
    stream.expires_at(deadline);
    if (is_new) {
      const std::size_t colon = address.rfind(':');
      stream.connect(address.substr(0, colon), address.substr(colon + 1));
      if (!stream) return fail(now() < deadline ? connect_refused : connect_timed_out);
      stream.socket().set_option(boost::asio::ip::tcp::no_delay(true));
    }
    stream << *frame << std::flush;
    protocol::Decoder decoder;
    for (char byte = 0; stream.get(byte);) {
      decoder.feed({&byte, 1});
      const auto command = decoder.next();
      if (!command) return fail(undecodable);
      if (*command && (*command)->response) return **command;
    }
    // Asio rounds its timeout down to whole ms.
    if (now() + 1ms >= deadline) return fail(timed_out);
    return fail(is_new ? closed_fresh : closed_reused);
  }

 private:
  std::map<std::string, boost::asio::ip::tcp::iostream> connections_;
};

/// Sends to one existing topic.
struct Producer {
  std::string name_server, topic;
  std::function<void(QueueList)> set_queues{};  ///< passes a route to the rule
  Transport transport{};
  std::map<std::string, std::string> masters{};  ///< addresses by broker name
  Time route_expires{};

  /// Returns the queue that has stored the message, or throws.
  MessageQueue send_default_impl(auto&& send, const std::string& body) {
    // 1. Validate the message.
    if (const auto error = validate_message(topic, std::ssize(body)))
      throw std::invalid_argument(std::string(error->part) + " " + error->problem);
    // 2. Find the route. If the name server fails, a cached route stays in use.
    if (masters.empty() || now() >= route_expires) update_route();
    if (masters.empty()) throw std::runtime_error(name_server + " gave no route for " + topic);
    // 3. Select a queue.
    Step step = send.start(now());
    // 4. Send with retries. Each report updates the fault table, and may select again.
    MessageQueue queue;
    while (!step.end) {
      if (step.queue) {
        queue = *step.queue;
        const auto [what, code] = send_kernel_impl(step, body);
        step = send.report(step.attempt, what, code, now());
      } else {
        std::this_thread::sleep_until(step.deadline);
        step = send.timer(now());
      }
      if (step.refresh_route) route_expires = {};
    }
    if (step.stored()) return queue;
    if (step.end->outcome == SendOutcome::call_timeout)
      throw std::runtime_error("the send timed out");
    throw std::runtime_error("the send failed with code " + std::to_string(step.end->code));
  }

  void update_route() {
    route_expires = now() + 30s;
    const auto reply =
        transport.call(name_server, to_command(protocol::RouteRequest{topic}), now() + 3s);
    const auto* response = std::get_if<protocol::Command>(&reply);
    if (response == nullptr) return;
    const auto route = protocol::read_route_response(*response);
    if (!route || !route->broker_datas) return;
    const auto info = to_publish_info(*route);
    if (std::holds_alternative<RouteError>(info)) return;
    set_queues(std::get<PublishInfo>(info).list);
    masters.clear();
    for (const auto& [name, addresses] : *route->broker_datas) {
      if (name && addresses && addresses->contains(0) && addresses->at(0))
        masters[*name] = *addresses->at(0);
    }
  }

  /// Makes one attempt. Returns its outcome, with the store status or the error code.
  std::pair<AttemptOutcome, int> send_kernel_impl(const Step& step, const std::string& body) {
    if (!masters.contains(step.broker)) return {no_address, 0};
    const protocol::SendRequest request{
        .group = "example",
        .topic = topic,
        .default_topic = core::kTemplateTopic,
        .queue_id = step.queue->queue_id,
        .born = std::chrono::system_clock::now().time_since_epoch() / 1ms,
        .broker_name = step.broker,
        .body = body};
    const auto reply = transport.call(masters[step.broker], to_command(request), step.deadline);
    if (const auto* failure = std::get_if<AttemptOutcome>(&reply)) return {*failure, 0};
    const auto& response = std::get<protocol::Command>(reply);
    const auto stored = protocol::read_send_response(response);
    if (stored) return {core::AttemptOutcome::response, response.code};
    if (stored.error().kind == protocol::ErrorKind::refused) return {broker_error, response.code};
    return {undecodable, 0};
  }
};

/// Sends each line of the standard input, and prints its queue or its error.
int send_lines(Producer& producer, auto make_send) {
  int exit_code = 0;
  for (std::string line; std::getline(std::cin, line);) {
    try {
      std::cout << producer.send_default_impl(make_send(), line) << std::endl;
    } catch (const std::exception& error) {
      std::cerr << error.what() << "\n";
      exit_code = 1;
    }
  }
  return exit_code;
}

template <class Rule>
int run_java(Producer& producer) {
  MQFaultStrategy<Rule> strategy;
  TopicPublishInfo info(strategy, {});
  producer.set_queues = [&](const QueueList& list) { info.set_queues(list); };
  return send_lines(producer, [&] { return Send(strategy, info); });
}

int run_strict(Producer& producer) {
  strict::Strategy strategy;
  strategy.set_route(producer.topic, {});
  producer.set_queues = [&](const QueueList& list) { strategy.set_queues(producer.topic, list); };
  return send_lines(producer, [&] { return strict::Send(strategy, producer.topic); });
}

int main(int argc, char** argv) {
  const std::map<std::string, int (*)(Producer&)> rules{
      {"classic", run_java<Classic>}, {"modern", run_java<Modern>}, {"strict", run_strict}};
  if (argc != 4 || !rules.contains(argv[3])) {
    std::cerr << "usage: blocking_producer HOST:PORT TOPIC classic|modern|strict < MESSAGES\n";
    return 2;
  }
  Producer producer{.name_server = argv[1], .topic = argv[2]};
  return rules.at(argv[3])(producer);
}
