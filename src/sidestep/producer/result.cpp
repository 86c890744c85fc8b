#include "producer/result.h"

#include <boost/asio/error.hpp>

namespace sidestep::producer {

namespace {

struct KindTexts {
  const char* name;
  const char* message;
};

KindTexts texts_of(SendErrorKind kind) {
  switch (kind) {
    using enum SendErrorKind;
    case not_started: return {"not_started", "the producer was not started"};
    case shut_down: return {"shut_down", "the producer was shut down"};
    case invalid_message:
      return {"invalid_message", "the message or an option of the send is invalid"};
    case queue_full: return {"queue_full", "the send queue is full"};
    case no_name_server: return {"no_name_server", "no name server gave a usable response"};
    case no_route: return {"no_route", "the topic is unknown, or has no writable message queue"};
    case bad_route: return {"bad_route", "the name server's route data is invalid"};
    case broker_error: return {"broker_error", "the broker responded with an error"};
    case connect_failed: return {"connect_failed", "could not connect to a broker"};
    case no_response: return {"no_response", "no broker responded in time"};
    case connection_lost:
      return {"connection_lost", "the connection was closed, or the response was invalid"};
    case no_address: return {"no_address", "the broker has no valid address"};
    case expired_unsent: return {"expired_unsent", "the send timed out before its first attempt"};
    case cancelled: return {"cancelled", "the send was cancelled"};
    case forked: return {"forked", "the producer belongs to the parent process"};
  }
  return {"unknown", "unknown error"};
}

class SendCategory final : public boost::system::error_category {
 public:
  /// The random id makes the copies of the category in several shared libraries compare equal.
  SendCategory() : error_category(0x7c1d52e9a4b6f083) {}
  const char* name() const noexcept override { return "sidestep.send"; }
  using error_category::message;
  std::string message(int value) const override {
    return texts_of(static_cast<SendErrorKind>(value)).message;
  }
};

}  // namespace

const char* name_of(SendStatus status) {
  switch (status) {
    using enum SendStatus;
    case ok: return "ok";
    case flush_disk_timeout: return "flush_disk_timeout";
    case slave_not_available: return "slave_not_available";
    case flush_slave_timeout: return "flush_slave_timeout";
  }
  return "unknown";
}

const char* name_of(SendErrorKind kind) { return texts_of(kind).name; }

const boost::system::error_category& send_category() {
  static const SendCategory category;
  return category;
}

boost::system::error_code make_error_code(SendErrorKind kind) {
  if (kind == SendErrorKind::cancelled) return boost::asio::error::operation_aborted;
  return {static_cast<int>(kind), send_category()};
}

}  // namespace sidestep::producer
