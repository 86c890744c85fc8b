#include "embedded/broker.h"

#include <algorithm>

#include "wire/batch.h"
#include "wire/codes.h"
#include "wire/properties.h"

namespace sidestep::embedded {

bool is_send(const wire::Command& request) {
  const wire::RequestCode code{request.code};
  return code == wire::RequestCode::send_message || code == wire::RequestCode::send_message_v2 ||
         code == wire::RequestCode::send_batch_message;
}

Reaction busy(Millis delay) {
  return {.kind = Reaction::Kind::refuse,
          .delay = delay,
          .code = wire::to_int(wire::ResponseCode::system_busy),
          .remark = "[TIMEOUT_CLEAN_QUEUE]broker busy, start flow control for a while"};
}

Reaction Broker::default_reaction(const wire::Command& request) {
  if (!is_send(request)) return {};
  if (rate_ <= 0) return {.delay = delay_};
  const auto arrived = static_cast<double>(now());
  const double start = std::max(idle_at_, arrived);
  if (start - arrived > static_cast<double>(max_wait_)) return busy(max_wait_);
  idle_at_ = start + 1000 / rate_;
  return {.delay = static_cast<Millis>(idle_at_ - arrived) + delay_};
}

std::optional<wire::Command> Broker::serve(const wire::Command& request) {
  if (is_send(request)) {
    wire::Command answer = store(request);
    if (request.oneway) return std::nullopt;
    return answer;
  }
  switch (wire::RequestCode{request.code}) {
    case wire::RequestCode::heart_beat: ++heartbeats_; break;
    case wire::RequestCode::unregister_client: ++unregistrations_; break;
    default: return wire::answer_to(request, wire::ResponseCode::request_code_not_supported, "this test broker only stores messages");
  }
  if (request.oneway) return std::nullopt;
  return wire::answer_to(request, wire::ResponseCode::success);
}

wire::Command Broker::store(const wire::Command& request) {
  auto message = wire::read_send_request(request);
  if (!message) return wire::answer_to(request, wire::ResponseCode::system_error, wire::describe(message.error()));
  std::size_t messages = 1;
  if (message->batch) {
    const auto parts = wire::read_batch(message->body);
    if (!parts) return wire::answer_to(request, wire::ResponseCode::message_illegal, wire::describe(parts.error()));
    messages = parts->size();
  }
  wire::SendAnswer answer;
  answer.queue_id = message->queue_id;
  std::int64_t& offset = offsets_[{message->topic, message->queue_id}];
  answer.queue_offset = std::exchange(offset, offset + static_cast<std::int64_t>(messages));
  for (std::size_t i = 0; i < messages; ++i) answer.message_id.append(i == 0 ? "" : ",").append(name_ + "-" + std::to_string(count_++));
  answer.region = "DefaultRegion";
  if (message->properties.find("TIMER_DEL") != std::string::npos)  // timed delivery
    answer.recall_handle = "recall " + wire::read_properties(message->properties)->at("UNIQ_KEY");
  if (!discards_) stored_.push_back(std::move(*message));
  return wire::answer_to(request, answer);
}

}  // namespace sidestep::embedded
