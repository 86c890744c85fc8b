// The limit for every client: one thread writes the same frames again and again, and counts the
// responses. It has no message ids, no retries, no timeouts and no callbacks.
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/write.hpp>
#include <boost/endian/conversion.hpp>
#include <cstring>
#include <utility>

#include "measure.h"
#include "sidestep/protocol/address.h"
#include "sidestep/protocol/batch.h"
#include "sidestep/protocol/decoder.h"
#include "sidestep/protocol/frame.h"
#include "sidestep/protocol/header.h"
#include "sidestep/protocol/requests.h"
#include "sidestep/protocol/responses.h"

namespace sidestep::bench {
namespace {

namespace asio = boost::asio;

constexpr std::size_t kBatchBytes = 65536;  ///< the default of sidestep

/// A blocking connection.
class BareLink {
 public:
  BareLink(asio::io_context& context, const std::string& address) : socket_(context) {
    const protocol::Address to = protocol::parse_address(address).value();
    socket_.connect({asio::ip::make_address(to.host), to.port});
    socket_.set_option(asio::ip::tcp::no_delay(true));
  }
  void write(const std::string& bytes) { asio::write(socket_, asio::buffer(bytes)); }
  /// The next frame, valid until the next call.
  std::string_view read() {
    while (unread_.size() < 4 || unread_.size() < first_size()) {
      const std::size_t kept = unread_.size();
      if (kept > 0) std::memmove(buffer_.data(), unread_.data(), kept);
      if (kept == buffer_.size()) throw std::runtime_error("a response is too long");
      unread_ = {buffer_.data(), kept + socket_.read_some(asio::buffer(buffer_) + kept)};
    }
    const std::string_view frame = unread_.substr(0, first_size());
    unread_.remove_prefix(frame.size());
    return frame;
  }

 private:
  std::size_t first_size() const {
    return 4 + boost::endian::load_big_u32(reinterpret_cast<const unsigned char*>(unread_.data()));
  }

  asio::ip::tcp::socket socket_;
  std::vector<char> buffer_ = std::vector<char>(262144);
  std::string_view unread_;
};

class BareClient {
 public:
  explicit BareClient(const Section& section) {
    BareLink names(context_, section.name_servers);
    names.write(*protocol::encode(protocol::to_command(protocol::RouteRequest{section.topic})));
    protocol::Decoder decoder;
    decoder.feed(names.read());
    const auto response = decoder.next();
    const auto route =
        protocol::read_route_response(response ? response->value() : protocol::Command{});
    if (!route)
      throw std::runtime_error("the topic has no route: " + protocol::describe(route.error()));
    const std::string properties = "UNIQ_KEY\x01" + std::string(32, 'A') + "\x02WAIT\x01true\x02";
    protocol::SendRequest request{.group = "bench",
                                  .topic = section.topic,
                                  .default_topic = "TBW102",
                                  .properties = properties};
    request.body.assign(section.body, 'x');
    if (section.kind == "batches") {
      per_frame_ = std::max<std::size_t>(
          kBatchBytes / (protocol::kBatchOverhead + section.body + properties.size()), 1);
      const std::string body = std::exchange(request.body, {});
      for (std::size_t i = 0; i < per_frame_; ++i)
        protocol::append_to_batch(request.body, 0, body, properties);
      request.properties = "WAIT\x01true\x02";
      request.batch = true;
    }
    frame_ = *protocol::encode(protocol::to_command(request));
    for (const BrokerData& broker : route->broker_datas.value())
      brokers_.push_back({{context_, broker.broker_addrs->at(0).value()}});
    share_ = std::max<std::size_t>(
        static_cast<std::size_t>(section.window) / per_frame_ / brokers_.size(), 1);
  }

  /// Each broker gets its share of the window in one write, and the next share when it has answered
  /// half of that.
  void send_async(std::size_t count) {
    std::string frames;
    for (std::size_t left = (count + per_frame_ - 1) / per_frame_; left > 0;) {
      Broker& broker = next_broker();
      await(broker, share_ / 2);
      const std::size_t more = std::min(left, share_ - broker.open);
      while (frames.size() < more * frame_.size()) frames += frame_;
      frames.resize(more * frame_.size());
      broker.link.write(frames);
      broker.open += more;
      left -= more;
    }
    for (Broker& broker : brokers_) await(broker, 0);
  }
  void send_sync() {
    Broker& broker = next_broker();
    broker.link.write(frame_);
    ++broker.open;
    await(broker, 0);
  }
  std::size_t take_failed() { return std::exchange(failed_, 0); }

 private:
  struct Broker {
    BareLink link;
    std::size_t open = 0;  ///< requests without a response
  };

  Broker& next_broker() { return brokers_[turn_++ % brokers_.size()]; }
  void await(Broker& broker, std::size_t most_open) {
    for (; broker.open > most_open; --broker.open)
      failed_ += broker.link.read().substr(protocol::kFramePrefix).starts_with(R"({"code":0,)")
                     ? 0
                     : per_frame_;
  }

  asio::io_context context_;
  std::vector<Broker> brokers_;
  std::string frame_;
  std::size_t per_frame_ = 1, share_ = 1, turn_ = 0, failed_ = 0;
};

}  // namespace
}  // namespace sidestep::bench

int main(int argc, char** argv) {
  return sidestep::bench::run_client<sidestep::bench::BareClient>(argc, argv);
}
