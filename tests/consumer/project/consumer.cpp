// A small program that uses the library. One of two brokers is failing, so the rule `strict` must
// select a message queue of the other one. Then the program encodes a send request for this queue,
// and lets the producer fail at a name server that is down.
#include <sidestep/producer/producer.h>
#include <sidestep/protocol/decoder.h>
#include <sidestep/protocol/requests.h>
#include <sidestep/publish_info.h>
#include <sidestep/strict.h>

#include <iostream>

#include "producer/producer.h"  // the user's own header

namespace protocol = sidestep::protocol;
using sidestep::MessageQueue;
using sidestep::RouteData;

namespace {

RouteData two_brokers() {
  RouteData route;
  route.queue_datas.emplace();
  route.broker_datas.emplace();
  for (const char* name : {"a", "b"}) {
    route.queue_datas->push_back(
        {.broker_name = name, .read_queue_nums = 2, .write_queue_nums = 2, .perm = 6});
    route.broker_datas->push_back(
        {.broker_name = name, .broker_addrs = {{{0, "127.0.0.1:10911"}}}});
  }
  return route;
}

/// Encodes a send request for the queue. Returns whether decoding gives the same request.
bool can_send(const MessageQueue& queue) {
  const protocol::SendRequest request{.group = "g",
                                      .topic = own_topic(),
                                      .queue_id = queue.queue_id,
                                      .broker_name = queue.broker_name,
                                      .body = "hello"};
  const protocol::Result<std::string> frame = protocol::encode(protocol::to_command(request));
  if (!frame) return false;
  protocol::Decoder decoder;
  decoder.feed(*frame);
  const protocol::Result<std::optional<protocol::Command>> command = decoder.next();
  return command && *command && **command == protocol::to_command(request);
}

bool reports_the_missing_name_server() {
  using namespace sidestep::producer;
  try {
    DefaultMQProducer<sidestep::Modern>({.namesrv_addr = "127.0.0.1:1"})
        .send({own_topic(), "hello"});
    return false;
  } catch (const SendError& error) {
    return error.cause == SendFailure::no_name_server;
  }
}

}  // namespace

int main() {
  sidestep::strict::Strategy strategy;
  strategy.set_queues(own_topic(),
                      std::get<sidestep::PublishInfo>(to_publish_info(two_brokers())).list);
  strategy.set_cursor(own_topic(), 0);
  sidestep::strict::Send send(strategy, own_topic());
  send.start({});
  const auto chosen = send.report(1, sidestep::AttemptOutcome::connect_refused, 0, {}).queue;
  if (chosen != MessageQueue{"b", 0}) {
    std::cerr << "expected queue 0 of broker b\n";
    return 1;
  }
  if (!can_send(*chosen)) {
    std::cerr << "expected to decode the same send request that was encoded\n";
    return 1;
  }
  if (!reports_the_missing_name_server()) {
    std::cerr << "expected a send to fail with no_name_server\n";
    return 1;
  }
  std::cout << "chose " << chosen->broker_name << " " << chosen->queue_id << "\n";
}
