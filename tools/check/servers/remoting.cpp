// The name server and the brokers for clients of the remoting protocol, with both types of header.
#include <stdexcept>

#include "check/servers/protocol.h"
#include "protocol/batch.h"
#include "protocol/decoder.h"
#include "protocol/frame.h"
#include "support/text.h"
#include "test_cluster/broker.h"
#include "test_cluster/name_server.h"

namespace sidestep::check {
namespace {

using protocol::ResponseCode;

template <class T>
T value_of(protocol::Result<T> result) {
  if (!result) throw std::runtime_error(protocol::describe(result.error()));
  return *std::move(result);
}

class Remoting final : public Protocol {
 public:
  Remoting(Link& link, Site site) : link_(link), site_(std::move(site)) {}

  void receive(std::string_view bytes) override {
    decoder_.feed(bytes);
    while (const std::optional<protocol::Command> request = value_of(decoder_.next())) {
      if (is_closed_ || request->response) continue;
      if (site_.server == kNameServer)
        answer(*request,
               test_cluster::answer_as_name_server(
                   *request, [this](const std::string& topic) { return route_of(topic); }));
      else if (test_cluster::is_send(*request))
        store(*request);
      else
        answer(*request,
               protocol::answer_to(*request, ResponseCode::success));  // heartbeats and probes
    }
  }

 private:
  std::optional<core::RouteData> route_of(const std::string& topic) {
    const std::vector<RouteEntry>* entries = site_.cluster.query_route(topic);
    if (entries == nullptr) return std::nullopt;
    core::RouteData route = test_cluster::make_route({}, 0);
    for (const RouteEntry& entry : *entries) {
      route.queue_datas->push_back(
          {entry.broker, entry.queues, entry.queues, entry.role == Role::read_only ? 4 : 6, 0});
      route.broker_datas->push_back({entry.broker,
                                     {{{entry.role == Role::slave ? 1 : 0,
                                        text(site_.cluster.addresses.at(entry.broker))}}}});
    }
    return route;
  }

  void store(const protocol::Command& request) {
    const protocol::SendRequest send = value_of(protocol::read_send_request(request));
    std::vector<std::string> bodies;
    if (!send.batch) bodies.push_back(send.body);
    if (send.batch)
      for (const protocol::BatchMessage& message : value_of(protocol::read_batch(send.body)))
        bodies.push_back(message.body);
    const Reply reply = site_.cluster.receive(send.topic, {site_.server, send.queue_id}, bodies);
    const auto refuse = [&](ResponseCode code, std::string remark) {
      answer(request, protocol::answer_to(request, code, std::move(remark)));
    };
    switch (reply.kind) {
      case Reply::Kind::busy: return refuse(ResponseCode::system_busy, test_cluster::busy().remark);
      case Reply::Kind::unavailable:
        return refuse(ResponseCode::service_not_available, "service not available now");
      case Reply::Kind::no_topic:
        return refuse(ResponseCode::topic_not_exist, "this broker does not have the topic");
      case Reply::Kind::no_queue:
        return refuse(ResponseCode::invalid_parameter, "this broker does not have the queue");
      case Reply::Kind::silence: return;
      case Reply::Kind::close: is_closed_ = true; return link_.close();
      case Reply::Kind::confirm: break;
    }
    // clients read a host, a port and an offset
    const std::vector<std::string> ids(bodies.size(), "7F00000100002A9F0000000000000000");
    const protocol::SendAnswer stored{.message_id = support::join(ids, ","),
                                      .queue_id = send.queue_id,
                                      .region = "DefaultRegion"};
    link_.after(reply.delay,
                [this, request, stored] { answer(request, protocol::answer_to(request, stored)); });
  }

  void answer(const protocol::Command& request, protocol::Command response) {
    response.language = protocol::Language::java;
    response.version = protocol::kVersion;
    if (!request.oneway) link_.write(value_of(protocol::encode(response)));
  }

  Link& link_;
  Site site_;
  protocol::Decoder decoder_;
  bool is_closed_ = false;
};

}  // namespace

std::unique_ptr<Protocol> speak_remoting(Link& link, const Site& site) {
  return std::make_unique<Remoting>(link, site);
}

}  // namespace sidestep::check
