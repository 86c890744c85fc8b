// The proxies for clients of gRPC. As in a real cluster in local mode, each broker has its own
// proxy.
#include <nghttp2/nghttp2.h>

#include <algorithm>
#include <array>
#include <stdexcept>

#include "sidestep/protocol/frame.h"
#include "sidestep/support/json/printable.h"
#include "tools/check/servers/grpc_rules.h"
#include "tools/check/servers/protobuf.h"
#include "tools/check/servers/protocol.h"
#include "tools/test_cluster/request_reader.h"

namespace sidestep::check {
namespace {

// ---- The calls of a producer ----

using enum pb::Code;

/// The first field of every response.
std::string status(std::int32_t code, const std::string& words = "OK") {
  return field(pb::kStatus, field(pb::Status::code, code) + field(pb::Status::message, words));
}

std::int64_t scheme_of(const protocol::Address& address) {
  constexpr std::int64_t kIpv4 = 1, kIpv6 = 2, kDomainName = 3;
  if (address.host == kHostName) return kDomainName;
  return address.host == kIpv6Host ? kIpv6 : kIpv4;
}

std::string route_response(Cluster& cluster, const std::string& request, const std::string& topic) {
  constexpr std::int64_t kRead = 2, kReadWrite = 4, kNormal = 1, kFifo = 2;
  const std::string resource = field_at(request, {pb::QueryRouteRequest::topic});
  const std::vector<RouteEntry>* entries = cluster.query_route(topic);
  if (entries == nullptr) return status(kTopicNotFound, "No topic route info of " + topic);
  std::string response = status(kOk);
  for (const RouteEntry& entry : *entries) {
    const protocol::Address& address =
        cluster.addresses.at(entry.role == Role::slave ? slave_of(entry.broker) : entry.broker);
    const std::string host_and_port =
        field(pb::Address::host, address.host) + field(pb::Address::port, address.port);
    const std::string endpoints = field(pb::Endpoints::scheme, scheme_of(address)) +
                                  field(pb::Endpoints::addresses, host_and_port);
    const std::string broker = field(pb::Broker::name, entry.broker) +
                               field(pb::Broker::id, entry.role == Role::slave ? 1 : 0) +
                               field(pb::Broker::endpoints, endpoints);
    const std::string types(1, topic == kKeyTopic ? kFifo : kNormal);  // a packed list
    for (std::int32_t id = 0; id < entry.queues; ++id) {
      const std::string queue =
          field(pb::MessageQueue::topic, resource) + field(pb::MessageQueue::id, id) +
          field(pb::MessageQueue::permission, entry.role == Role::read_only ? kRead : kReadWrite) +
          field(pb::MessageQueue::broker, broker) +
          field(pb::MessageQueue::accept_message_types, types);
      response += field(pb::QueryRouteResponse::message_queues, queue);
    }
  }
  return response;
}

/// The client's settings, with the limit and the retry policy that it expects from a proxy.
std::string settings_response(const std::string& settings) {
  // from 10 ms to 1 s
  std::string backoff =
      field(pb::ExponentialBackoff::initial, field(pb::Duration::nanos, 10'000'000)) +
      field(pb::ExponentialBackoff::max, field(pb::Duration::seconds, 1));
  protozero::pbf_writer(backoff).add_float(pb::ExponentialBackoff::multiplier, 2);
  const std::string publishing = field_at(settings, {pb::Settings::publishing}) +
                                 field(pb::Publishing::max_body_size, 4 * common::kMebibyte) +
                                 field(pb::Publishing::validate_message_type, 1);
  std::string own =
      field(pb::Settings::client_type, number_at(settings, pb::Settings::client_type));
  for (const pb::Tag kept :
       {pb::Settings::access_point, pb::Settings::request_timeout, pb::Settings::user_agent})
    for (const std::string& bytes : all_fields(settings, kept)) own += field(kept, bytes);
  const std::string retry_policy = field(pb::RetryPolicy::max_attempts, 3) +
                                   field(pb::RetryPolicy::exponential_backoff, backoff);
  own += field(pb::Settings::backoff_policy, retry_policy) +
         field(pb::Settings::publishing, publishing) + field(pb::Settings::metric, "");
  return status(kOk) + field(pb::TelemetryCommand::settings, own);
}

// ---- HTTP/2 ----

constexpr std::size_t kPrefix = 5;  ///< of a message: whether it is compressed, and its length

constexpr std::string_view kService = "/apache.rocketmq.v2.MessagingService/";

nghttp2_nv header(std::string_view name, std::string_view value) {
  const auto bytes = [](std::string_view text) {
    return reinterpret_cast<std::uint8_t*>(const_cast<char*>(text.data()));
  };
  return {bytes(name), bytes(value), name.size(), value.size(), NGHTTP2_NV_FLAG_NONE};
}

/// No exception may pass through nghttp2. So its callbacks only move bytes.
class Grpc final : public Protocol {
 public:
  Grpc(Link& link, const ServerContext& context) : link_(link), context_(context) {
    nghttp2_session_callbacks* callbacks = nullptr;
    if (nghttp2_session_callbacks_new(&callbacks) != 0) throw std::bad_alloc();
    nghttp2_session_callbacks_set_on_header_callback(callbacks, on_header);
    nghttp2_session_callbacks_set_on_data_chunk_recv_callback(callbacks, on_data);
    nghttp2_session_callbacks_set_on_frame_recv_callback(callbacks, on_frame);
    nghttp2_session_callbacks_set_on_stream_close_callback(callbacks, on_stream_close);
    nghttp2_session* session = nullptr;
    const int failed = nghttp2_session_server_new(&session, callbacks, this);
    nghttp2_session_callbacks_del(callbacks);
    if (failed != 0) throw std::bad_alloc();
    session_.reset(session);
    nghttp2_submit_settings(session, NGHTTP2_FLAG_NONE, nullptr, 0);
  }

  void receive(std::string_view bytes) override {
    if (nghttp2_session_mem_recv(
            session_.get(), reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()) < 0)
      throw std::runtime_error("not HTTP/2");
    // first, because a response can close a stream
    std::vector<std::pair<std::int32_t, std::string>> requests;
    for (auto& [id, stream] : streams_)
      while (std::optional<std::string> request = take_message(stream.input))
        requests.emplace_back(id, std::move(*request));
    for (const auto& [id, request] : requests)
      if (!is_closed_ && streams_.contains(id)) call_or_refuse(id, request);
    // A client waits for the end of its telemetry when it shuts down.
    for (auto& [id, stream] : streams_)
      if (stream.method == "Telemetry" && stream.has_request_ended && !stream.is_complete)
        resume_stream(id, stream, /*is_last=*/true);
    flush();
  }

 private:
  struct Stream {
    std::string method;  ///< for another service the whole path
    std::string client_id, input, output;
    std::string_view grpc_status = "0";
    bool has_request_ended = false;
    bool has_headers = false, is_complete = false;  ///< of the response
  };

  /// Removes the first message from `input`, if it is complete.
  static std::optional<std::string> take_message(std::string& input) {
    if (input.size() < kPrefix) return std::nullopt;
    std::size_t size = 0;
    for (std::size_t i = 1; i < kPrefix; ++i)
      size = size << 8U | static_cast<unsigned char>(input[i]);
    if (size > protocol::kFrameLimit) throw std::runtime_error("a message of gRPC is too long");
    if (input.size() < kPrefix + size) return std::nullopt;
    const bool is_compressed = input[0] != 0;
    std::string message = input.substr(kPrefix, size);
    input.erase(0, kPrefix + size);
    if (!is_compressed) return message;
    auto plain = test_cluster::decompress_gzip(message, protocol::kFrameLimit);
    if (!plain) throw std::runtime_error("a message of gRPC is compressed, but not with gzip");
    return *std::move(plain);
  }

  void call_or_refuse(std::int32_t id, const std::string& request) {
    context_.cluster.record_grpc();
    Stream& stream = streams_[id];
    if (stream.method.starts_with('/')) {
      context_.cluster.record_unknown(context_.server, stream.method);
      stream.grpc_status = "12";  // unimplemented
      return resume_stream(id, stream, /*is_last=*/true);
    }
    try {
      accept_client_id(stream.client_id);
      call(id, stream.method, request);
    } catch (const test_cluster::Refusal& refusal) {
      context_.cluster.record_refusal(refusal.what());
      respond(id, status(refusal.code, printable(refusal.what())));
    }
  }

  void call(std::int32_t id, const std::string method, const std::string& request) {
    if (method == "QueryRoute") return serve_route_query(id, request);
    if (method == "SendMessage") return store(id, request);
    if (method == "Telemetry") return serve_telemetry(id, request);
    if (method != "Heartbeat" && method != "NotifyClientTermination")
      context_.cluster.record_unknown(context_.server, method);
    respond(id, status(kOk));
  }

  /// [DL-33] A proxy that is killed before it has sent the settings closes the connection.
  void serve_telemetry(std::int32_t id, const std::string& request) {
    if (context_.cluster.state(context_.server) == State::drops_telemetry) return close();
    for (const std::string& settings : all_fields(request, pb::TelemetryCommand::settings))
      respond(id, settings_response(settings), /*is_last=*/false);
  }

  void serve_route_query(std::int32_t id, const std::string& request) {
    const std::string topic = accept_route_query(request);
    if (context_.cluster.state(context_.server) == State::errs) {
      context_.cluster.record_route_query();
      return respond(id, status(kInternalServerError, "name server not ready"));
    }
    const std::string response = route_response(context_.cluster, request, topic);
    link_.after(context_.cluster.route_delay(topic),
                [this, id, response] { respond(id, response); });
  }

  void store(std::int32_t id, const std::string& request) {
    if (is_name_server(context_.server))
      return respond(
          id, status(kInternalServerError, "send to the endpoints of the route, not to this one"));
    const auto [topic, messages] = accept_messages(request);
    std::string stored = status(kOk);
    for (const Arrival& arrival : messages)
      stored += field(pb::SendMessageResponse::entries,
                      status(kOk) + field(pb::SendResultEntry::message_id, arrival.id));
    const Reply reply =
        context_.cluster.receive(topic, {context_.server, 0}, messages, /*version=*/0);
    switch (reply.kind) {
      case Reply::Kind::busy: return respond(id, status(kTooManyRequests, "broker busy"));
      case Reply::Kind::forbidden: return respond(id, status(kForbidden, "sending is forbidden"));
      case Reply::Kind::error:
      case Reply::Kind::go_away:
      case Reply::Kind::unavailable:
        return respond(id, status(kInternalServerError, "service not available now"));
      case Reply::Kind::illegal: return respond(id, status(kBadRequest, "the message is illegal"));
      case Reply::Kind::no_topic:
      case Reply::Kind::no_queue:
        return respond(id, status(kTopicNotFound, "this broker does not have the topic"));
      case Reply::Kind::silence: return;
      case Reply::Kind::close: return close();
      case Reply::Kind::confirm:
        return link_.after(reply.delay, [this, id, stored] { respond(id, stored); });
    }
  }

  void close() {
    is_closed_ = true;
    link_.close();
  }

  void respond(std::int32_t id, const std::string& message, bool is_last = true) {
    if (!streams_.contains(id)) return;  // the client has given up
    Stream& stream = streams_[id];
    stream.output += '\0';
    for (const unsigned shift : {24U, 16U, 8U, 0U})
      stream.output += static_cast<char>(message.size() >> shift);
    stream.output += message;
    resume_stream(id, stream, is_last);
    flush();
  }

  /// Lets nghttp2 fetch the output of a stream.
  void resume_stream(std::int32_t id, Stream& stream, bool is_last) {
    stream.is_complete = is_last;
    const std::array headers{header(":status", "200"), header("content-type", "application/grpc")};
    const nghttp2_data_provider provider{.source = {}, .read_callback = provide};
    if (std::exchange(stream.has_headers, true))
      nghttp2_session_resume_data(session_.get(), id);
    else
      nghttp2_submit_response(session_.get(), id, headers.data(), headers.size(), &provider);
  }

  void flush() {
    std::string all;
    const std::uint8_t* bytes = nullptr;
    while (true) {
      const ssize_t size = nghttp2_session_mem_send(session_.get(), &bytes);
      if (size <= 0) break;
      all.append(bytes, bytes + size);
    }
    link_.write(all);
  }

  static Stream& stream_of(void* self, std::int32_t id) {
    return static_cast<Grpc*>(self)->streams_[id];
  }

  static int on_header(nghttp2_session*, const nghttp2_frame* frame, const std::uint8_t* name,
                       std::size_t name_size, const std::uint8_t* value, std::size_t value_size,
                       std::uint8_t, void* self) {
    const std::string key(name, name + name_size), text(value, value + value_size);
    Stream& stream = stream_of(self, frame->hd.stream_id);
    if (key == ":path")
      stream.method = text.substr(text.starts_with(kService) ? kService.size() : 0);
    if (key == "x-mq-client-id") stream.client_id = text;
    return 0;
  }

  static int on_data(nghttp2_session*, std::uint8_t, std::int32_t id, const std::uint8_t* data,
                     std::size_t size, void* self) {
    stream_of(self, id).input.append(data, data + size);
    return 0;
  }

  static int on_frame(nghttp2_session*, const nghttp2_frame* frame, void* self) {
    const bool has_end_flag = frame->hd.type == NGHTTP2_DATA || frame->hd.type == NGHTTP2_HEADERS;
    if (has_end_flag && (frame->hd.flags & NGHTTP2_FLAG_END_STREAM) != 0)
      stream_of(self, frame->hd.stream_id).has_request_ended = true;
    return 0;
  }

  static int on_stream_close(nghttp2_session*, std::int32_t id, std::uint32_t, void* self) {
    static_cast<Grpc*>(self)->streams_.erase(id);
    return 0;
  }

  /// Gives nghttp2 the next part of a response, and after the last one gRPC's trailer.
  static ssize_t provide(nghttp2_session* session, std::int32_t id, std::uint8_t* into,
                         std::size_t room, std::uint32_t* flags, nghttp2_data_source*, void* self) {
    Stream& stream = stream_of(self, id);
    if (stream.output.empty() && !stream.is_complete) return NGHTTP2_ERR_DEFERRED;
    const std::size_t size = stream.output.copy(reinterpret_cast<char*>(into), room);
    stream.output.erase(0, size);
    if (stream.output.empty() && stream.is_complete) {
      *flags |= NGHTTP2_DATA_FLAG_EOF | NGHTTP2_DATA_FLAG_NO_END_STREAM;
      const nghttp2_nv trailer = header("grpc-status", stream.grpc_status);
      nghttp2_submit_trailer(session, id, &trailer, 1);
    }
    return static_cast<ssize_t>(size);
  }

  Link& link_;
  const ServerContext& context_;
  std::map<std::int32_t, Stream> streams_;
  std::unique_ptr<nghttp2_session, decltype(&nghttp2_session_del)> session_{nullptr,
                                                                            nghttp2_session_del};
  bool is_closed_ = false;
};

}  // namespace

std::unique_ptr<Protocol> make_grpc(Link& link, const ServerContext& context) {
  return std::make_unique<Grpc>(link, context);
}

}  // namespace sidestep::check
