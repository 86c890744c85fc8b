// The name server and the brokers for clients of the remoting protocol, with both types of header.
#include <array>
#include <stdexcept>

#include "sidestep/protocol/frame.h"
#include "sidestep/support/text.h"
#include "tools/check/servers/protocol.h"
#include "tools/test_cluster/broker.h"
#include "tools/test_cluster/name_server.h"
#include "tools/test_cluster/request_decoder.h"
#include "tools/test_cluster/response_writer.h"

namespace sidestep::check {
namespace {

using protocol::RequestCode;
using protocol::ResponseCode;

constexpr std::int32_t kGetClusterInfo = 106;  ///< a request code
constexpr const char* kGoAwayRemark = "this broker is shutting down";

template <class T>
T value_of(protocol::Result<T> result) {
  if (!result) throw std::runtime_error(protocol::describe(result.error()));
  return *std::move(result);
}

std::int32_t permission_of(Role role) {
  constexpr std::int32_t kRead = 4, kWrite = 2;
  if (role == Role::read_only) return kRead;
  if (role == Role::write_only) return kWrite;
  return kRead | kWrite;
}

/// The three statuses of a message that is stored, but not safe yet, in turn.
ResponseCode unflushed_status(std::size_t turn) {
  constexpr std::array kStatuses{ResponseCode::flush_disk_timeout,
                                 ResponseCode::slave_not_available,
                                 ResponseCode::flush_slave_timeout};
  return kStatuses[turn % kStatuses.size()];
}

/// [DL-31] A broker registers the address that it is configured with, with brackets or without.
std::string spelling_of(const protocol::Address& address, const RouteEntry& entry) {
  return entry.bare_ipv6 ? address.host + ":" + std::to_string(address.port) : text(address);
}

/// A broker's id for a message. Clients read a host, a port and an offset from its hex digits.
std::string offset_id(const protocol::Address& broker) {
  const std::string host = broker.host == kIpv6Host ? std::string(31, '0') + "1" : "7F000001";
  return host + "00002A9F0000000000000000";
}

class Remoting final : public Protocol {
 public:
  Remoting(Link& link, const ServerContext& context) : link_(link), context_(context) {}

  void receive(std::string_view bytes) override {
    decoder_.feed(bytes);
    while (const std::optional<protocol::Command> request = value_of(decoder_.next())) {
      if (is_closed_ || request->response) continue;
      if (request->opaque == test_cluster::kMissingOpaque)
        context_.cluster.record_refusal("header.opaque: is missing, so the response has another");
      if (is_name_server(context_.server))
        respond_as_name_server(*request);
      else if (test_cluster::is_send(*request))
        store_or_refuse(*request);
      else
        acknowledge(*request);
    }
  }

 private:
  /// A broker's response to a request other than a send.
  void acknowledge(const protocol::Command& request) {
    if (request.code != protocol::to_int(RequestCode::heart_beat) &&
        request.code != protocol::to_int(RequestCode::unregister_client))
      context_.cluster.record_unknown(context_.server, std::to_string(request.code));
    if (context_.cluster.state_for(context_.server, request.version) == State::stopping)
      respond(request, test_cluster::response_to(request, ResponseCode::go_away, kGoAwayRemark));
    else
      respond(request, test_cluster::response_to(request, ResponseCode::success));
  }

  void respond_as_name_server(const protocol::Command& request) {
    Cluster& cluster = context_.cluster;
    if (request.code == kGetClusterInfo) {
      protocol::Command response = test_cluster::response_to(request, ResponseCode::success);
      response.body =
          test_cluster::write_cluster(*route_of(cluster.registered()).broker_datas, cluster.series);
      return respond(request, response);
    }
    if (request.code != protocol::to_int(RequestCode::get_routeinfo_by_topic))
      cluster.record_unknown(context_.server, std::to_string(request.code));
    else if (const auto query = test_cluster::read_route_request(request); !query)
      cluster.record_refusal(protocol::describe(query.error()));
    if (cluster.state(context_.server) == State::errs) {
      cluster.record_route_query();
      return respond(request, test_cluster::response_to(request, ResponseCode::system_error,
                                                        "name server not ready"));
    }
    Millis delay = 0;
    const auto find_route = [&](const std::string& topic) {
      delay = cluster.route_delay(topic);
      const std::vector<RouteEntry>* entries = cluster.query_route(topic);
      return entries == nullptr ? std::nullopt : std::optional(route_of(*entries));
    };
    const protocol::Command response =
        test_cluster::respond_as_name_server(request, find_route, cluster.series);
    link_.after(delay, [this, request, response] { respond(request, response); });
  }

  RouteData route_of(const std::vector<RouteEntry>& entries) const {
    constexpr int kMasterId = 0, kSlaveId = 1;
    RouteData route = test_cluster::make_route(/*brokers=*/{}, /*queues=*/0);
    for (const RouteEntry& entry : entries) {
      route.queue_datas->push_back({.broker_name = entry.broker,
                                    .read_queue_nums = entry.read_queues.value_or(entry.queues),
                                    .write_queue_nums = entry.queues,
                                    .perm = permission_of(entry.role)});
      const std::string master = spelling_of(context_.cluster.addresses.at(entry.broker), entry);
      const std::string slave =
          spelling_of(context_.cluster.addresses.at(slave_of(entry.broker)), entry);
      if (entry.role == Role::slave)
        route.broker_datas->push_back({entry.broker, {{{kSlaveId, slave}}}});
      else
        route.broker_datas->push_back({entry.broker, {{{kMasterId, master}, {kSlaveId, slave}}}});
    }
    return route;
  }

  void store_or_refuse(const protocol::Command& request) {
    try {
      store(request, test_cluster::accept_send(request));
    } catch (const test_cluster::Refusal& refusal) {
      context_.cluster.record_refusal(refusal.what());
      respond(request,
              test_cluster::response_to(request, ResponseCode{refusal.code}, refusal.what()));
    }
  }

  void store(const protocol::Command& request, const test_cluster::AcceptedSend& accepted) {
    const protocol::SendRequest& send = accepted.request;
    const protocol::Address& address = context_.cluster.addresses.at(context_.server);
    const std::vector<Arrival> messages = arrivals_of(accepted, address.host == kIpv6Host);
    const Reply reply = context_.cluster.receive(send.topic, {context_.server, send.queue_id},
                                                 messages, request.version);
    const auto refuse = [&](ResponseCode code, std::string remark) {
      respond(request, test_cluster::response_to(request, code, std::move(remark)));
    };
    switch (reply.kind) {
      case Reply::Kind::busy: return refuse(ResponseCode::system_busy, test_cluster::busy().remark);
      case Reply::Kind::unavailable:
        return refuse(ResponseCode::service_not_available, "service not available now");
      case Reply::Kind::error: return refuse(ResponseCode::system_error, "the store has failed");
      case Reply::Kind::forbidden:
        return refuse(ResponseCode::no_permission, "sending to this broker is forbidden");
      case Reply::Kind::go_away: return refuse(ResponseCode::go_away, kGoAwayRemark);
      case Reply::Kind::illegal:
        return refuse(ResponseCode::message_illegal, "the message is illegal");
      case Reply::Kind::no_topic:
        return refuse(ResponseCode::topic_not_exist, "this broker does not have the topic");
      case Reply::Kind::no_queue:
        return refuse(ResponseCode::invalid_parameter, "this broker does not have the queue");
      case Reply::Kind::silence: return;
      case Reply::Kind::close: is_closed_ = true; return link_.close();
      case Reply::Kind::confirm: break;
    }
    const std::vector ids(messages.size(), offset_id(address));
    const protocol::SendResponse stored{
        .status = reply.is_flushed ? ResponseCode::success : unflushed_status(sends_++),
        .message_id = support::join(ids, ","),
        .queue_id = send.queue_id,
        .region = "DefaultRegion"};
    link_.after(reply.delay, [this, request, stored] {
      respond(request, test_cluster::response_to(request, stored));
    });
  }

  void respond(const protocol::Command& request, protocol::Command response) {
    response.language = protocol::Language::java;
    response.version = protocol::kVersion;
    if (!request.oneway) link_.write(value_of(protocol::encode(response)));
  }

  Link& link_;
  const ServerContext& context_;
  test_cluster::RequestDecoder decoder_;
  std::size_t sends_ = 0;
  bool is_closed_ = false;
};

}  // namespace

std::unique_ptr<Protocol> make_remoting(Link& link, const ServerContext& context) {
  return std::make_unique<Remoting>(link, context);
}

}  // namespace sidestep::check
