#include "tools/test_cluster/broker.h"

#include <algorithm>

#include "sidestep/protocol/batch.h"
#include "sidestep/protocol/codes.h"
#include "sidestep/protocol/properties.h"
#include "tools/test_cluster/response_writer.h"
#include "tools/test_cluster/send_rules.h"

namespace sidestep::test_cluster {

bool is_send(const protocol::Command& request) {
  const protocol::RequestCode code{request.code};
  return code == protocol::RequestCode::send_message ||
         code == protocol::RequestCode::send_message_v2 ||
         code == protocol::RequestCode::send_batch_message;
}

Reaction busy(Millis delay) {
  return {.kind = Reaction::Kind::refuse,
          .delay = delay,
          .code = protocol::to_int(protocol::ResponseCode::system_busy),
          .remark = "[TIMEOUT_CLEAN_QUEUE]broker busy, start flow control for a while"};
}

Reaction Broker::default_reaction(const protocol::Command& request) {
  if (!is_send(request)) return {};
  if (rate_ <= 0) return {.delay = delay_};
  if (is_overloaded()) return busy(max_wait_);
  enqueue();
  return {.delay = backlog() + delay_};
}

double Broker::next_start() const { return std::max(idle_at_, static_cast<double>(now())); }

bool Broker::is_overloaded() const {
  return next_start() - static_cast<double>(now()) > static_cast<double>(max_wait_);
}

Millis Broker::backlog() const { return static_cast<Millis>(next_start()) - now(); }

void Broker::enqueue() {
  if (rate_ > 0) idle_at_ = next_start() + 1000 / rate_;
}

void Broker::stall(Millis duration) { idle_at_ = next_start() + static_cast<double>(duration); }

std::optional<protocol::Command> Broker::serve(const protocol::Command& request) {
  if (is_send(request)) {
    protocol::Command response = store(request);
    if (request.oneway) return std::nullopt;
    response.version = version_;
    return response;
  }
  switch (protocol::RequestCode{request.code}) {
    case protocol::RequestCode::heart_beat: ++heartbeats_; break;
    case protocol::RequestCode::unregister_client: ++unregistrations_; break;
    default:
      return response_to(request, protocol::ResponseCode::request_code_not_supported,
                         "this test broker only stores messages");
  }
  if (request.oneway) return std::nullopt;
  protocol::Command response = response_to(request, protocol::ResponseCode::success);
  response.version = version_;
  return response;
}

void Broker::require_queue(const protocol::SendRequest& message) const {
  if (!only_topic_) return;
  if (message.topic != only_topic_->first)
    throw Refusal(protocol::to_int(protocol::ResponseCode::topic_not_exist),
                  "topic: this broker does not have it");
  if (message.queue_id >= only_topic_->second)
    throw Refusal(protocol::to_int(protocol::ResponseCode::invalid_parameter),
                  "queue id: this broker does not have the queue");
}

protocol::Command Broker::store(const protocol::Command& request) try {
  auto [message, batch] = accept_send(request);
  require_queue(message);
  const std::size_t messages = message.batch ? batch.size() : 1;
  protocol::SendResponse response;
  response.queue_id = message.queue_id;
  std::int64_t& offset = offsets_[{message.topic, message.queue_id}];
  response.queue_offset = offset;
  offset += static_cast<std::int64_t>(messages);
  for (std::size_t i = 0; i < messages; ++i) {
    if (i > 0) response.message_id += ",";
    response.message_id += name_ + "-" + std::to_string(count_);
    ++count_;
  }
  response.region = "DefaultRegion";
  if (message.properties.find("TIMER_DEL") != std::string::npos)  // timed delivery
    response.recall_handle = "recall " + stored_properties(message.properties)["UNIQ_KEY"];
  if (!discards_) stored_.push_back(std::move(message));
  return response_to(request, response);
} catch (const Refusal& refusal) {
  return response_to(request, protocol::ResponseCode{refusal.code}, refusal.what());
}

}  // namespace sidestep::test_cluster
