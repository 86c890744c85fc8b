#include "test_cluster/server.h"

#include <utility>

#include "protocol/frame.h"
#include "protocol/responses.h"
#include "test_cluster/response_writer.h"

namespace sidestep::test_cluster {

Server::Server(Environment& environment, const Address& at)
    : environment_(&environment), address_(at) {
  start();
  address_ = listener_->address();
}

Server::~Server() { stop(); }

void Server::start() {
  if (!listener_)
    listener_ = environment_->listen(address_, [this](std::unique_ptr<producer::Stream> stream) {
      on_accept(std::move(stream));
    });
}

void Server::stop() {
  listener_.reset();
  delayed_.clear();
  deferred_work_.clear();
  for (const Session& session : std::exchange(sessions_, {})) session->close();
}

void Server::close_idle(Millis idle_timeout) {
  for (const Session& session : std::set(sessions_)) {
    if (environment_->now() - session->last_used() >= idle_timeout) session->close();
  }
}

void Server::freeze(bool frozen) {
  frozen_ = frozen;
  if (frozen) return;
  for (const auto& work : std::exchange(deferred_work_, {})) work();
}

void Server::on_accept(std::unique_ptr<producer::Stream> stream) {
  producer::Connection::Callbacks callbacks;
  callbacks.on_close = [this](producer::Connection& connection) {
    sessions_.erase(connection.shared_from_this());
  };
  callbacks.on_request = [this](producer::Connection& connection,
                                const protocol::Command& request) {
    on_request(connection.shared_from_this(), request);
  };
  const auto session = std::make_shared<producer::Connection>(
      *environment_, Address{}, std::move(stream), std::move(callbacks));
  sessions_.insert(session);
  session->start();
}

void Server::on_request(const Session& session, const protocol::Command& request) {
  ++requests_;
  if (frozen_) {
    deferred_work_.push_back([this, session, request] { on_request(session, request); });
    return;
  }
  const Reaction reaction = react_ ? react_(request) : default_reaction(request);
  if (reaction.delay <= 0) return perform(session, request, reaction);
  const std::uint64_t number = delays_++;
  delayed_[number] =
      environment_->after(reaction.delay, [this, number, session, request, reaction] {
        const auto held = delayed_.extract(number);
        perform(session, request, reaction);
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
    case Reaction::Kind::close: return session->close();
    case Reaction::Kind::garbage:
      return session->send_bytes(std::make_shared<const std::string>("\xff\xff\xff\xff no frame"));
    case Reaction::Kind::refuse:
      return respond(session,
                     response_to(request, protocol::ResponseCode{reaction.code}, reaction.remark),
                     reaction);
    case Reaction::Kind::half:
    case Reaction::Kind::serve:
    default:
      if (auto response = serve(request)) {
        if (response->code == protocol::to_int(protocol::ResponseCode::success))
          response->code = static_cast<std::int32_t>(reaction.status);
        respond(session, *response, reaction);
      }
  }
}

void Server::respond(const Session& session, const protocol::Command& response,
                     const Reaction& reaction) {
  if (response.oneway) return;
  auto frame = protocol::encode(response);
  // too long for a frame, for example because it repeats a text of the request
  if (!frame) return session->close();
  if (reaction.damage) reaction.damage(*frame);
  const bool half = reaction.kind == Reaction::Kind::half;
  if (half) frame->resize(frame->size() / 2);
  session->send_bytes(std::make_shared<const std::string>(std::move(*frame)));
  if (half) environment_->post([session] { session->close(); });
}

}  // namespace sidestep::test_cluster
