// The proxies for clients of gRPC. As in a real cluster in local mode, each broker has its own
// proxy.
//
// The numbers of fields are those of the package apache.rocketmq.v2.
#include <nghttp2/nghttp2.h>

#include <algorithm>
#include <array>
#include <protozero/pbf_reader.hpp>
#include <protozero/pbf_writer.hpp>
#include <stdexcept>

#include "check/servers/protocol.h"
#include "protocol/frame.h"

namespace sidestep::check {
namespace {

// ---- Protobuf ----

/// A field with a text or a message. Fields in a row are a message.
std::string field(protozero::pbf_tag_type number, const std::string& bytes) {
  std::string encoded;
  protozero::pbf_writer(encoded).add_bytes(number, bytes);
  return encoded;
}

std::string field(protozero::pbf_tag_type number, std::int64_t value) {
  std::string encoded;
  protozero::pbf_writer(encoded).add_int64(number, value);
  return encoded;
}

std::vector<std::string> all_fields(const std::string& message, protozero::pbf_tag_type number) {
  std::vector<std::string> found;
  for (protozero::pbf_reader reader(message);
       reader.next(number, protozero::pbf_wire_type::length_delimited);)
    found.push_back(reader.get_bytes());
  return found;
}

/// Follows the numbers into nested messages. Empty if a field is absent.
std::string field_at(std::string message, std::initializer_list<protozero::pbf_tag_type> numbers) {
  for (const auto number : numbers) {
    const std::vector<std::string> found = all_fields(message, number);
    message = found.empty() ? "" : found.back();
  }
  return message;
}

/// 0 if the field is absent.
std::int64_t number_at(const std::string& message, protozero::pbf_tag_type number) {
  protozero::pbf_reader reader(message);
  return reader.next(number, protozero::pbf_wire_type::varint) ? reader.get_int64() : 0;
}

// ---- The calls of a producer ----

enum StatusCode : std::int64_t {
  kOk = 20000,
  kBadRequest = 40000,
  kTopicNotFound = 40402,
  kTooManyRequests = 42900,
  kInternalServerError = 50001
};

/// The first field of every response.
std::string status(StatusCode code, const std::string& words = "OK") {
  return field(1, field(1, code) + field(2, words));
}

std::string route_response(Cluster& cluster, const std::string& request) {
  constexpr std::int64_t kIpv4 = 1, kDomainName = 3, kRead = 2, kReadWrite = 4, kNormal = 1,
                         kFifo = 2;
  const std::string resource = field_at(request, {1}), topic = field_at(resource, {2});
  const std::vector<RouteEntry>* entries = cluster.query_route(topic);
  if (entries == nullptr) return status(kTopicNotFound, "No topic route info of " + topic);
  std::string response = status(kOk);
  for (const RouteEntry& entry : *entries) {
    const producer::Address& address =
        cluster.addresses.at(entry.role == Role::slave ? slave_of(entry.broker) : entry.broker);
    const std::string endpoints = field(1, address.host == kHostName ? kDomainName : kIpv4) +
                                  field(2, field(1, address.host) + field(2, address.port));
    const std::string broker =
        field(1, entry.broker) + field(2, entry.role == Role::slave ? 1 : 0) + field(3, endpoints);
    const std::string types(1, topic == kKeyTopic ? kFifo : kNormal);  // a packed list
    for (std::int32_t id = 0; id < entry.queues; ++id)
      response += field(2, field(1, resource) + field(2, id) +
                               field(3, entry.role == Role::read_only ? kRead : kReadWrite) +
                               field(4, broker) + field(5, types));
  }
  return response;
}

/// The client's settings, with the limit and the retry policy that it expects from a proxy.
std::string settings_response(const std::string& settings) {
  // from 10 ms to 1 s
  std::string backoff = field(1, field(2, 10'000'000)) + field(2, field(1, 1));
  protozero::pbf_writer(backoff).add_float(3, 2);
  const std::string publishing = field_at(settings, {5}) + field(2, 4 << 20) + field(3, 1);
  std::string own = field(1, number_at(settings, 1));
  for (const protozero::pbf_tag_type kept : {2U, 4U, 7U})
    for (const std::string& bytes : all_fields(settings, kept)) own += field(kept, bytes);
  return status(kOk) + field(2, own + field(3, field(1, 3) + field(2, backoff)) +
                                    field(5, publishing) + field(8, ""));
}

// ---- HTTP/2 ----

constexpr std::size_t kPrefix = 5;  ///< of a message: whether it is compressed, and its length

nghttp2_nv header(std::string_view name, std::string_view value) {
  const auto bytes = [](std::string_view text) {
    return reinterpret_cast<std::uint8_t*>(const_cast<char*>(text.data()));
  };
  return {bytes(name), bytes(value), name.size(), value.size(), NGHTTP2_NV_FLAG_NONE};
}

/// No exception may pass through nghttp2. So its callbacks only move bytes.
class Grpc final : public Protocol {
 public:
  Grpc(Link& link, Site site) : link_(link), site_(std::move(site)) {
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
      if (!is_closed_ && streams_.contains(id)) call(id, streams_[id].method, request);
    for (auto& [id, stream] :
         streams_)  // a client waits for the end of its telemetry when it shuts down
      if (stream.method == "Telemetry" && stream.has_request_ended && !stream.is_complete)
        go_on(id, stream, true);
    flush();
  }

 private:
  struct Stream {
    std::string method, input, output;
    bool has_request_ended = false;
    bool has_headers = false, is_complete = false;  ///< of the response
  };

  static std::optional<std::string> take_message(std::string& input) {
    if (input.size() < kPrefix) return std::nullopt;
    std::size_t size = 0;
    for (std::size_t i = 1; i < kPrefix; ++i)
      size = size << 8U | static_cast<unsigned char>(input[i]);
    if (input[0] != 0 || size > protocol::kFrameLimit)
      throw std::runtime_error("a message is compressed, or too long");
    if (input.size() < kPrefix + size) return std::nullopt;
    std::string message = input.substr(kPrefix, size);
    input.erase(0, kPrefix + size);
    return message;
  }

  void call(std::int32_t id, const std::string method, const std::string& request) {
    site_.cluster.note_grpc();
    if (method == "QueryRoute") return serve_route_query(id, request);
    if (method == "SendMessage") return store(id, request);
    if (method != "Telemetry") return respond(id, status(kOk));  // heartbeats
    for (const std::string& settings : all_fields(request, 2))
      respond(id, settings_response(settings), false);
  }

  void serve_route_query(std::int32_t id, const std::string& request) {
    const std::string response = route_response(site_.cluster, request);
    link_.after(site_.cluster.route_delay(field_at(request, {1, 2})),
                [this, id, response] { respond(id, response); });
  }

  void store(std::int32_t id, const std::string& request) {
    if (is_name_server(site_.server))
      return respond(
          id, status(kInternalServerError, "send to the endpoints of the route, not to this one"));
    constexpr std::int64_t kGzip = 2;
    std::vector<Arrival> messages;
    std::string stored = status(kOk);
    for (const std::string& message : all_fields(request, 1)) {
      Arrival arrival{.body = field_at(message, {4}), .id = field_at(message, {3, 3})};
      if (number_at(field_at(message, {3}), 5) == kGzip) arrival.body.reset();
      stored += field(2, status(kOk) + field(2, arrival.id));
      messages.push_back(std::move(arrival));
    }
    const Reply reply =
        site_.cluster.receive(field_at(request, {1, 1, 2}), {site_.server, 0}, messages);
    switch (reply.kind) {
      case Reply::Kind::busy: return respond(id, status(kTooManyRequests, "broker busy"));
      case Reply::Kind::unavailable:
        return respond(id, status(kInternalServerError, "service not available now"));
      case Reply::Kind::illegal: return respond(id, status(kBadRequest, "the message is illegal"));
      case Reply::Kind::no_topic:
      case Reply::Kind::no_queue:
        return respond(id, status(kTopicNotFound, "this broker does not have the topic"));
      case Reply::Kind::silence: return;
      case Reply::Kind::close: is_closed_ = true; return link_.close();
      case Reply::Kind::confirm:
        return link_.after(reply.delay, [this, id, stored] { respond(id, stored); });
    }
  }

  void respond(std::int32_t id, const std::string& message, bool is_last = true) {
    if (!streams_.contains(id)) return;  // the client has given up
    Stream& stream = streams_[id];
    stream.output += '\0';
    for (const unsigned shift : {24U, 16U, 8U, 0U})
      stream.output += static_cast<char>(message.size() >> shift);
    stream.output += message;
    go_on(id, stream, is_last);
    flush();
  }

  /// Lets nghttp2 fetch the output of a stream.
  void go_on(std::int32_t id, Stream& stream, bool is_last) {
    stream.is_complete = is_last;
    const std::array headers{header(":status", "200"), header("content-type", "application/grpc")};
    const nghttp2_data_provider provider{{}, provide};
    if (std::exchange(stream.has_headers, true))
      nghttp2_session_resume_data(session_.get(), id);
    else
      nghttp2_submit_response(session_.get(), id, headers.data(), headers.size(), &provider);
  }

  void flush() {
    std::string all;
    const std::uint8_t* bytes = nullptr;
    for (ssize_t size = 0; (size = nghttp2_session_mem_send(session_.get(), &bytes)) > 0;)
      all.append(bytes, bytes + size);
    link_.write(all);
  }

  static Stream& stream_of(void* self, std::int32_t id) {
    return static_cast<Grpc*>(self)->streams_[id];
  }

  static int on_header(nghttp2_session*, const nghttp2_frame* frame, const std::uint8_t* name,
                       std::size_t name_size, const std::uint8_t* value, std::size_t value_size,
                       std::uint8_t, void* self) {
    const std::string path(value, value + value_size);
    if (std::string(name, name + name_size) == ":path")
      stream_of(self, frame->hd.stream_id).method = path.substr(path.rfind('/') + 1);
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

  static ssize_t provide(nghttp2_session* session, std::int32_t id, std::uint8_t* into,
                         std::size_t room, std::uint32_t* flags, nghttp2_data_source*, void* self) {
    Stream& stream = stream_of(self, id);
    if (stream.output.empty() && !stream.is_complete) return NGHTTP2_ERR_DEFERRED;
    const std::size_t size = stream.output.copy(reinterpret_cast<char*>(into), room);
    stream.output.erase(0, size);
    if (stream.output.empty() && stream.is_complete) {
      *flags |= NGHTTP2_DATA_FLAG_EOF | NGHTTP2_DATA_FLAG_NO_END_STREAM;
      const nghttp2_nv trailer = header("grpc-status", "0");
      nghttp2_submit_trailer(session, id, &trailer, 1);
    }
    return static_cast<ssize_t>(size);
  }

  Link& link_;
  Site site_;
  std::map<std::int32_t, Stream> streams_;
  std::unique_ptr<nghttp2_session, decltype(&nghttp2_session_del)> session_{nullptr,
                                                                            nghttp2_session_del};
  bool is_closed_ = false;
};

}  // namespace

std::unique_ptr<Protocol> speak_grpc(Link& link, const Site& site) {
  return std::make_unique<Grpc>(link, site);
}

}  // namespace sidestep::check
