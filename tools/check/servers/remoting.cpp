// The name server and the brokers for clients of the remoting protocol, with both types of header.
#include <stdexcept>

#include "check/text.h"
#include "delivery/servers/protocol.h"
#include "embedded/broker.h"
#include "embedded/name_server.h"
#include "wire/batch.h"
#include "wire/decoder.h"
#include "wire/frame.h"

namespace sidestep::delivery {
namespace {

using wire::ResponseCode;

template <class T>
T value_of(wire::Result<T> result) {
  if (!result) throw std::runtime_error(wire::describe(result.error()));
  return *std::move(result);
}

class Remoting final : public Protocol {
 public:
  Remoting(Link& link, Site site) : link_(link), site_(std::move(site)) {}

  void receive(std::string_view bytes) override {
    decoder_.feed(bytes);
    while (const std::optional<wire::Command> request = value_of(decoder_.next())) {
      if (is_closed_ || request->response) continue;
      if (site_.server == kNameServer)
        answer(*request, embedded::answer_as_name_server(*request, [this](const std::string& topic) { return route_of(topic); }));
      else if (embedded::is_send(*request))
        store(*request);
      else
        answer(*request, wire::answer_to(*request, ResponseCode::success));  // heartbeats and probes
    }
  }

 private:
  std::optional<core::RouteData> route_of(const std::string& topic) {
    const std::vector<RouteEntry>* entries = site_.cluster.look_up(topic);
    if (entries == nullptr) return std::nullopt;
    core::RouteData route = embedded::make_route({}, 0);
    for (const RouteEntry& entry : *entries) {
      route.queue_datas->push_back({entry.broker, entry.queues, entry.queues, entry.role == Role::read_only ? 4 : 6, 0});
      route.broker_datas->push_back(
          {entry.broker, {{{entry.role == Role::slave ? 1 : 0, text(site_.cluster.addresses.at(entry.broker))}}}});
    }
    return route;
  }

  void store(const wire::Command& request) {
    const wire::SendRequest send = value_of(wire::read_send_request(request));
    std::vector<std::string> bodies;
    if (!send.batch) bodies.push_back(send.body);
    if (send.batch)
      for (const wire::BatchMessage& message : value_of(wire::read_batch(send.body))) bodies.push_back(message.body);
    const Reply reply = site_.cluster.receive(send.topic, {site_.server, send.queue_id}, bodies);
    const auto refuse = [&](ResponseCode code, std::string remark) { answer(request, wire::answer_to(request, code, std::move(remark))); };
    switch (reply.kind) {
      case Reply::Kind::busy: return refuse(ResponseCode::system_busy, embedded::busy().remark);
      case Reply::Kind::unavailable: return refuse(ResponseCode::service_not_available, "service not available now");
      case Reply::Kind::no_topic: return refuse(ResponseCode::topic_not_exist, "this broker does not have the topic");
      case Reply::Kind::no_queue: return refuse(ResponseCode::invalid_parameter, "this broker does not have the queue");
      case Reply::Kind::silence: return;
      case Reply::Kind::close: is_closed_ = true; return link_.close();
      case Reply::Kind::confirm: break;
    }
    const std::vector<std::string> ids(bodies.size(), "7F00000100002A9F0000000000000000");  // clients read a host, a port and an offset
    const wire::SendAnswer stored{.message_id = check::join(ids, ","), .queue_id = send.queue_id, .region = "DefaultRegion"};
    link_.after(reply.delay, [this, request, stored] { answer(request, wire::answer_to(request, stored)); });
  }

  void answer(const wire::Command& request, wire::Command response) {
    response.language = wire::Language::java;
    response.version = wire::kVersion;
    if (!request.oneway) link_.write(value_of(wire::encode(response)));
  }

  Link& link_;
  Site site_;
  wire::Decoder decoder_;
  bool is_closed_ = false;
};

}  // namespace

std::unique_ptr<Protocol> speak_remoting(Link& link, const Site& site) { return std::make_unique<Remoting>(link, site); }

}  // namespace sidestep::delivery
