// Counts the connects that the kernel refuses for a killed server. Spec: spec/check.md, DL-30.
#pragma once

#include <boost/asio/generic/raw_protocol.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/address_v4.hpp>
#include <memory>

namespace sidestep::check {

/// No socket of a server learns of such a connect. A raw socket gets a copy of its packet, but
/// needs the capability CAP_NET_RAW. Without it, nothing is counted.
class RefusalCounter {
 public:
  /// Adds 1 to `count` for each connect to any port of `host`, until the destructor runs.
  RefusalCounter(boost::asio::io_context& io, const boost::asio::ip::address_v4& host,
                 std::ptrdiff_t& count);
  bool is_counting() const { return socket_->is_open(); }

 private:
  using Socket = boost::asio::generic::raw_protocol::socket;

  static void count_packets(const std::weak_ptr<Socket>& socket, std::ptrdiff_t& count);

  std::shared_ptr<Socket> socket_;
};

}  // namespace sidestep::check
