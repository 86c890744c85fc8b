#include "tools/check/servers/refusals.h"

#include <array>
#include <boost/asio/ip/tcp.hpp>

namespace sidestep::check {
namespace {

namespace asio = boost::asio;
using boost::system::error_code;

/// The longest header of IPv4, and a header of TCP without options.
using Headers = std::array<unsigned char, 80>;

bool begins_connect(const Headers& packet) {
  constexpr std::size_t kFlags = 13;  // in the header of TCP
  constexpr unsigned kSyn = 0x02, kAck = 0x10;
  const std::size_t ip_header = std::size_t{4} * (packet[0] & 0x0FU);
  return (packet[ip_header + kFlags] & (kSyn | kAck)) == kSyn;
}

}  // namespace

RefusalCounter::RefusalCounter(asio::io_context& io, const asio::ip::address_v4& host,
                               std::ptrdiff_t& count)
    : socket_(std::make_shared<Socket>(io)) {
  error_code error;
  socket_->open({AF_INET, IPPROTO_TCP}, error);
  if (!error) socket_->bind(asio::ip::tcp::endpoint(host, 0), error);
  if (!error) count_packets(socket_, count);
}

void RefusalCounter::count_packets(const std::weak_ptr<Socket>& socket, std::ptrdiff_t& count) {
  const auto packet = std::make_shared<Headers>();
  socket.lock()->async_receive(asio::buffer(*packet),
                               [socket, packet, &count](error_code error, std::size_t) {
                                 if (error || socket.expired()) return;
                                 if (begins_connect(*packet)) ++count;
                                 count_packets(socket, count);
                               });
}

}  // namespace sidestep::check
