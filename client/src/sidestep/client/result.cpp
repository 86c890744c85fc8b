#include "result.h"

#include <boost/asio/error.hpp>
#include <iterator>

namespace sidestep::client {

namespace {

/// The name of each SendErrorKind, from 1 on.
constexpr const char* kKinds[] = {
    "not_started",     "shut_down",  "invalid_message", "queue_full",     "no_name_server",
    "no_route",        "bad_route",  "broker_error",    "connect_failed", "no_response",
    "connection_lost", "no_address", "expired_unsent",  "cancelled",      "forked"};

const char* name_of_kind(int kind) {
  return kind < 1 || kind > std::ssize(kKinds) ? "unknown" : kKinds[kind - 1];
}

class SendCategory final : public boost::system::error_category {
 public:
  /// The random id makes the copies of the category in several shared libraries compare equal.
  SendCategory() : error_category(0x7c1d52e9a4b6f083) {}
  const char* name() const noexcept override { return "sidestep.send"; }
  using error_category::message;
  std::string message(int value) const override {
    return std::string("the send failed with ") + name_of_kind(value);
  }
};

}  // namespace

const char* name_of(SendErrorKind kind) { return name_of_kind(static_cast<int>(kind)); }

const boost::system::error_category& send_category() {
  static const SendCategory category;
  return category;
}

boost::system::error_code make_error_code(SendErrorKind kind) {
  if (kind == SendErrorKind::cancelled) return boost::asio::error::operation_aborted;
  return {static_cast<int>(kind), send_category()};
}

}  // namespace sidestep::client
