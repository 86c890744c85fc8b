#include "result.h"

#include <boost/asio/error.hpp>

namespace sidestep::producer {

namespace {

/// The name and the message of each SendErrorKind, from 1 on.
constexpr std::pair<const char*, const char*> kKinds[] = {
    {"not_started", "the producer was not started"},
    {"shut_down", "the producer was shut down"},
    {"invalid_message", "the message or an option of the send is invalid"},
    {"queue_full", "the send queue is full"},
    {"no_name_server", "no name server gave a usable response"},
    {"no_route", "the topic is unknown, or has no writable message queue"},
    {"bad_route", "the name server's route data is invalid"},
    {"broker_error", "the broker responded with an error"},
    {"connect_failed", "could not connect to a broker"},
    {"no_response", "no broker responded in time"},
    {"connection_lost", "the connection was closed, or the response was invalid"},
    {"no_address", "the broker has no valid address"},
    {"expired_unsent", "the send timed out before its first attempt"},
    {"cancelled", "the send was cancelled"},
    {"forked", "the producer belongs to the parent process"}};

std::pair<const char*, const char*> texts_of(int kind) {
  if (kind < 1 || kind > std::ssize(kKinds)) return {"unknown", "unknown error"};
  return kKinds[kind - 1];
}

class SendCategory final : public boost::system::error_category {
 public:
  /// The random id makes the copies of the category in several shared libraries compare equal.
  SendCategory() : error_category(0x7c1d52e9a4b6f083) {}
  const char* name() const noexcept override { return "sidestep.send"; }
  using error_category::message;
  std::string message(int value) const override { return texts_of(value).second; }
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

const char* name_of(SendErrorKind kind) { return texts_of(static_cast<int>(kind)).first; }

const boost::system::error_category& send_category() {
  static const SendCategory category;
  return category;
}

boost::system::error_code make_error_code(SendErrorKind kind) {
  if (kind == SendErrorKind::cancelled) return boost::asio::error::operation_aborted;
  return {static_cast<int>(kind), send_category()};
}

}  // namespace sidestep::producer
