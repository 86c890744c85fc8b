#include "tools/test_cluster/server.h"

#include <utility>

#include "sidestep/protocol/frame.h"
#include "sidestep/protocol/responses.h"
#include "tools/test_cluster/response_writer.h"

namespace sidestep::test_cluster {

Server::Server(Environment& environment, const Address& at)
    : environment_(&environment), address_(at) {
  start();
  address_ = listener_->address();
}

Server::~Server() { stop(); }

void Server::start() {
  if (listener_) return;
  listener_ = environment_->listen(address_, std::bind_front(&Server::on_accept, this));
  is_running_ = std::make_shared<bool>();
}

void Server::stop() {
  listener_.reset();
  is_running_.reset();
  deferred_work_.clear();
  for (const Session& session : std::set(sessions_)) close(session);
}

void Server::close_idle(Millis idle_timeout) {
  for (const Session& session : std::set(sessions_)) {
    if (now() - session->last_used >= idle_timeout) close(session);
  }
}

void Server::drop_traffic_of_open_connections() {
  for (const Session& session : sessions_) session->drops_traffic = true;
}

void Server::freeze(bool frozen) {
  frozen_ = frozen;
  if (frozen) return;
  for (const auto& work : std::exchange(deferred_work_, {})) work();
}

void Server::on_accept(std::unique_ptr<Socket> socket) {
  const auto session = std::make_shared<Connection>(Connection{std::move(socket), now()});
  sessions_.insert(session);
  session->socket->start_reading([this, weak = std::weak_ptr(session)](std::string_view bytes) {
    on_bytes(weak.lock(), bytes);
  });
}

void Server::on_bytes(const Session& session, std::string_view bytes) {
  if (bytes.empty()) return close(session);
  if (session->drops_traffic) return;
  session->decoder.feed(bytes);
  while (session->socket) {
    const auto next = session->decoder.next();
    if (!next) {
      if (on_unreadable_) on_unreadable_(next.error());
      return close(session);
    }
    if (!*next) return;
    session->last_used = now();
    if (!(*next)->response) on_request(session, **next);
  }
}

void Server::close(const Session& session) {
  session->socket.reset();
  sessions_.erase(session);
}

void Server::on_request(const Session& session, const protocol::Command& request) {
  ++requests_;
  if (frozen_) {
    deferred_work_.push_back([this, session, request] { on_request(session, request); });
    return;
  }
  const Reaction reaction = react_ ? react_(request) : default_reaction(request);
  if (reaction.delay <= 0) return perform(session, request, reaction);
  environment_->after(reaction.delay, [=, this, running = std::weak_ptr(is_running_)] {
    if (!running.expired()) perform(session, request, reaction);
  });
}

void Server::perform(const Session& session, const protocol::Command& request,
                     const Reaction& reaction) {
  if (frozen_) {
    deferred_work_.push_back(
        [this, session, request, reaction] { perform(session, request, reaction); });
    return;
  }
  switch (reaction.kind) {
    case Reaction::Kind::silence: return;
    case Reaction::Kind::close: return close(session);
    case Reaction::Kind::garbage:
      if (session->socket) session->socket->write("\xff\xff\xff\xff no frame");
      return;
    case Reaction::Kind::serve_and_refuse: serve(request); [[fallthrough]];
    case Reaction::Kind::refuse:
      return respond(session,
                     response_to(request, protocol::ResponseCode{reaction.code}, reaction.remark),
                     reaction);
    case Reaction::Kind::half:
    case Reaction::Kind::serve: return handle(session, request, reaction);
  }
}

void Server::handle(const Session& session, const protocol::Command& request,
                    const Reaction& reaction) {
  auto response = serve(request);
  if (!response) return;
  if (response->code == protocol::to_int(protocol::ResponseCode::success))
    response->code = static_cast<std::int32_t>(reaction.status);
  respond(session, *response, reaction);
}

void Server::respond(const Session& session, const protocol::Command& response,
                     const Reaction& reaction) {
  if (response.oneway || !session->socket) return;
  auto frame = protocol::encode(response);
  // too long for a frame, for example because it repeats a text of the request
  if (!frame) return close(session);
  if (reaction.damage) reaction.damage(*frame);
  const bool half = reaction.kind == Reaction::Kind::half;
  if (half) frame->resize(frame->size() / 2);
  if (!frame->empty()) session->socket->write(*frame);
  if (half) close(session);
}

}  // namespace sidestep::test_cluster
