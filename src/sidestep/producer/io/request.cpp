#include "producer/io/request.h"

namespace sidestep::producer {

Request::~Request() {
  if (connection_) connection_->cancel(opaque_);
}

void Request::set_limit(Millis limit) {
  limit_ = limit;
  grace_ = LateTimerGrace(environment_.now() + limit);
  timer_ = environment_.after(limit, [this] { on_timer(); });
}

void Request::send(Connections& connections, const Address& to, protocol::Command command,
                   std::function<void()> connected) {
  command.opaque = opaque_ = connections.next_opaque();
  const auto body = std::make_shared<const std::string>(std::exchange(command.body, {}));
  connections.get(to, [=, this, alive = alive_.watch()](const ConnectionOrError& result) {
    if (alive.expired()) return;
    if (const auto* error = std::get_if<IoError>(&result)) {
      const bool is_late = *error == IoError::timed_out;
      return finish(
          Failure{is_late ? RouteQueryFailure::timed_out : RouteQueryFailure::connect_failed,
                  text(*error)});
    }
    connected();
    const auto& opened = std::get<OpenConnection>(result);
    connection_ = opened.connection;
    queued_at_ = environment_.now();
    const auto done = [this, alive, is_fresh = opened.fresh](ResponseOrError&& reply) {
      if (!alive.expired()) on_reply(std::move(reply), is_fresh);
    };
    connection_->send(command, body, {.done = done});
  });
}

void Request::on_reply(ResponseOrError&& reply, bool is_fresh) {
  if (const auto* error = std::get_if<RequestError>(&reply)) {
    // A port forwarder accepts connections while its server is down, and closes them.
    const bool is_closed = *error != RequestError::undecodable;
    return finish(Failure{
        .kind = is_closed ? RouteQueryFailure::connect_failed : RouteQueryFailure::bad_response,
        .text = describe(*error, *connection_),
        .was_reused = !is_fresh && is_closed});
  }
  finish(std::get<protocol::Command>(std::move(reply)));
}

void Request::on_timer() {
  if (grace_.should_keep_reading(connection_ ? connection_->reads() : 0, environment_.now())) {
    timer_ = environment_.after(0, [this] { on_timer(); });
    return;
  }
  if (connection_) connection_->report_timeout(queued_at_);
  const std::string missing = connection_ ? "no response within " : "no connection within ";
  finish(Failure{RouteQueryFailure::timed_out, missing + std::to_string(limit_) + " ms", true});
}

}  // namespace sidestep::producer
