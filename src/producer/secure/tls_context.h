// The loaded certificates of a producer. Private to this folder.
#pragma once

#include <boost/asio/ssl/context.hpp>
#include <string>

namespace sidestep::producer {

class TlsContext {
 public:
  /// Asio's streams need it non-const
  mutable boost::asio::ssl::context context{boost::asio::ssl::context::tls_client};
  std::string server_name;  ///< see Tls
};

}  // namespace sidestep::producer
