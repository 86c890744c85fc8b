// A small program that uses the client: it asks a producer that was not started to send.
#include <sidestep/client/producer.h>
#include <sidestep/fault_strategy.h>
#include <sidestep/strict.h>

#include <boost/asio/bind_cancellation_slot.hpp>
#include <iostream>
#include <type_traits>

// A user may open both namespaces.
using namespace sidestep;
using namespace sidestep::client;

namespace {

bool refuses_to_send() {
  Producer producer(Settings{.name_servers = "127.0.0.1:1"});
  const SendResult result = producer.send({.topic = "T", .body = "hello"});
  return result.error && result.error->kind == SendErrorKind::not_started;
}

/// producer.h includes enough of Asio that a wrapped handler keeps its executor.
struct OwnHandler {
  struct executor_type {};
  executor_type get_executor() const { return {}; }
};
using Wrapped = boost::asio::cancellation_slot_binder<OwnHandler, boost::asio::cancellation_slot>;
static_assert(
    std::is_same_v<boost::asio::associated_executor_t<Wrapped>, OwnHandler::executor_type>);

}  // namespace

int main() {
  if (refuses_to_send()) return 0;
  std::cerr << "expected the error not_started\n";
  return 1;
}
