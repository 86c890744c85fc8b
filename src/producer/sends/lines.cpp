// Decides when a send goes to the rule: after the earlier sends of a burst [PR-55], and alone or in
// a batch [PR-63].
#include <algorithm>
#include <utility>

#include "producer/sends/sends.h"

namespace sidestep::producer {

namespace {

/// a batch takes the place of so many sends in a window
constexpr std::size_t kSendsPerBatch = 32;
/// [PR-61] a line is stuck if requests that left so much later were confirmed
constexpr Millis kStall = 500;

std::size_t largest_batch(const Settings& settings) {
  return std::min(settings.batch_size, static_cast<std::size_t>(settings.max_message_size));
}

/// Gives a message the attempts of its batch, with times that count from the message's own call.
void copy_attempts(const Send& batch, Send& part) {
  const Millis shift = batch.began - part.began;
  part.result.attempts = batch.result.attempts;
  for (AttemptRecord& attempt : part.result.attempts) {
    attempt.started += shift;
    attempt.ended += shift;
    if (attempt.connected) *attempt.connected += shift;
    if (attempt.sent) *attempt.sent += shift;
  }
  part.result.time.looking_up += batch.result.time.looking_up;
  part.result.time.connecting = batch.result.time.connecting;
  part.result.time.in_flight = batch.result.time.in_flight;
}

}  // namespace

/// A third of the time is kept for the answer. Otherwise all sends would start too late while an
/// overload lasts.
void Sends::line_up(Send& send) {
  if (send.mode != core::Mode::async && !send.options.queue) return begin(send);
  const Millis now = environment_.now(), left = send.deadline() - now;
  send.may_join = settings_.linger > 0 && left > 0 && suits_batch(send) &&
                  size_in_batch(send) <= largest_batch(settings_);
  Line& line = line_of(send, now);
  if (line.confirmed_at + kStall < confirmed_sent_at_) gate_.set_aside(send);
  if (!send.may_join && line.waiting.empty() && line.window.size() < line.width)
    return begin(send, &line);
  // the rule says why it can't be sent
  if (!send.may_join && (left <= 0 || !is_valid(send))) return begin(send);
  send.stage = Stage::waiting;
  send.line = &line;
  send.lined_up_at = now;
  send.ahead = line.waiting.size();
  line.waiting.push_back(send);
  line.bytes += size_in_batch(send);
  const bool lingers = send.may_join && send.number > hurried_;
  line.due =
      std::min(line.due, lingers ? send.began + std::min(settings_.linger, send.timeout / 3) : 0);
  arm(send, now + left * 2 / 3);
  go_on(line);
}

/// With batches, each named queue has a line of its own, and one request at a time. So neither a
/// retry nor a broker changes the order. The other messages of a topic have two lines, so that a
/// message that goes alone cuts no batch short.
Line& Sends::line_of(const Send& send, Millis now) {
  const std::optional<core::QueueName>& queue = send.options.queue;
  const bool is_ordered = queue && settings_.linger > 0;
  const std::int32_t kind = is_ordered ? queue->id : send.may_join ? 1 : 0;
  const std::tuple target(kind, queue ? std::string_view(queue->broker) : std::string_view(),
                          std::string_view(send.topic()));
  if (const auto known = lines_.find(target); known != lines_.end()) return known->second;
  auto& [key, line] = *lines_.try_emplace(Line::Target(target)).first;
  line.target = &key;
  line.width = is_ordered ? 1
                          : std::max<std::size_t>(
                                settings_.window / (send.may_join ? kSendsPerBatch : 1), 1);
  line.confirmed_at = now;
  return line;
}

/// A stored message takes all earlier sends out of the window. So a silent broker does not stop the
/// sends to the others.
void Sends::leave_line(Send& send, bool is_confirmed, Millis now) {
  if (is_confirmed)
    confirmed_sent_at_ = std::max(confirmed_sent_at_, now - send.result.time.in_flight);
  if (send.line == nullptr) return;
  Line& line = *std::exchange(send.line, nullptr);
  if (send.stage == Stage::waiting) {
    line.waiting.erase(line.waiting.iterator_to(send));
    line.bytes -= size_in_batch(send);
  } else {
    const auto place = line.window.iterator_to(send);
    line.window.erase_and_dispose(is_confirmed ? line.window.begin() : place, std::next(place),
                                  [](Send* gone) { gone->line = nullptr; });
    if (is_confirmed) line.confirmed_at = now;
  }
  go_on(line);
}

void Sends::hurry(std::uint64_t number) {
  hurried_ = std::max(hurried_, number);
  for (auto& [target, line] : lines_) {
    if (line.waiting.empty()) continue;
    line.due = 0;
    go_on(line);
  }
}

/// The next sends begin from a timer, because they may end at once, and the calls would nest too
/// deeply.
void Sends::go_on(Line& line) {
  if (&line == filling_) return;
  if (line.waiting.empty()) {
    line.due = Line::kNotDue;
    if (line.window.empty()) lines_.erase(lines_.find(*line.target));
    return;
  }
  const Millis at = line.bytes >= largest_batch(settings_) ? 0 : line.due;
  if (line.window.size() >= line.width || (line.next && line.next_at <= at)) return;
  line.next_at = at;
  line.next = environment_.after(std::max<Millis>(at - environment_.now(), 0),
                                 [this, &line] { fill_window(line); });
}

void Sends::fill_window(Line& line) {
  line.next.reset();
  filling_ = &line;
  const bool is_due = line.due <= environment_.now();
  while (!line.waiting.empty() && line.window.size() < line.width &&
         (is_due || line.bytes >= largest_batch(settings_)))
    begin(*take_next(line), &line);
  filling_ = nullptr;
  go_on(line);
}

/// A batch ends at the latest deadline of its messages, and has the cap of the longest timeout. A
/// shorter cap would copy them all.
SharedSend Sends::take_next(Line& line) {
  Send& first = line.waiting.front();
  const Millis waited = environment_.now() - first.lined_up_at - settings_.linger;
  first.forecast = waited * static_cast<Millis>(line.waiting.size() + first.width) /
                   static_cast<Millis>(first.ahead + first.width);  // [PR-61]
  std::vector<SharedSend> parts;
  std::size_t bytes = 0;
  Millis timeout = first.timeout, deadline = first.deadline();
  for (Send& send : line.waiting) {
    const bool joins = first.may_join && send.may_join &&
                       send.messages.front().wait_stored == first.messages.front().wait_stored;
    if (!parts.empty() && (!joins || bytes + size_in_batch(send) > largest_batch(settings_))) break;
    parts.push_back(send.shared_from_this());
    bytes += size_in_batch(send);
    timeout = std::max(timeout, send.timeout);
    deadline = std::max(deadline, send.deadline());
  }
  SharedSend next = parts.size() == 1 ? parts.front() : join(std::move(parts), bytes);
  line.bytes -= bytes;
  if (next->parts.empty()) {
    line.waiting.pop_front();
    return next;
  }
  next->timeout = timeout;
  next->began = deadline - timeout;
  for (const SharedSend& part : next->parts) {
    line.waiting.pop_front();
    part->line = nullptr;
    part->stage = Stage::batched;
    part->batch = next;
  }
  return next;
}

/// A message whose timeout ends with that of its batch needs no limit of its own.
void Sends::wait_for_batch(Send& part) {
  if (const SharedSend batch = part.batch.lock(); !batch || part.deadline() < batch->deadline())
    arm(part, part.deadline());
}

/// Brokers answer with the first offset, and with one id for each message.
void Sends::end_parts(Send& batch, Millis now) {
  batch.stage = Stage::ended;
  const SendResult& whole = batch.result;
  std::string_view ids = whole.offset_message_id;
  auto offset = static_cast<std::uint64_t>(whole.queue_offset);  // a server may send any number
  for (const SharedSend& part : std::exchange(batch.parts, {})) {
    const std::string_view id = ids.substr(0, ids.find(','));
    if (id.size() < ids.size()) ids.remove_prefix(id.size() + 1);
    const auto own_offset = static_cast<std::int64_t>(whole.ok() ? offset++ : 0);
    if (part->stage != Stage::batched) continue;
    SendResult& result = part->result;
    result.error = whole.error;
    result.may_be_stored = whole.may_be_stored;
    result.status = whole.status;
    result.offset_message_id = id;
    result.queue = whole.queue;
    result.queue_offset = own_offset;
    result.region = whole.region;
    copy_attempts(batch, *part);
    end(*part, now);
  }
}

/// The batch goes on, so a broker may still store the message.
void Sends::end_part_early(Send& part, SendError error) {
  if (const SharedSend batch = part.batch.lock()) {
    copy_attempts(*batch, part);
    for (const OpenAttempt& attempt : batch->open)
      part.result.attempts[attempt.index].ended = environment_.now() - part.began;
  }
  part.result.may_be_stored = true;
  give_up(part, std::move(error));
}

}  // namespace sidestep::producer
