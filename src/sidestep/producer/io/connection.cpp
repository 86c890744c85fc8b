#include "producer/io/connection.h"

#include <algorithm>
#include <utility>

#include "core/common/codes.h"
#include "producer/io/server_text.h"
#include "protocol/frame.h"

namespace sidestep::producer {

namespace {

constexpr std::size_t kReadSize = 65536;
/// more unread responses than this disconnect the peer …
constexpr std::size_t kMaxUnreadResponses = 16384;
constexpr std::size_t kMaxUnreadBytes = 33554432;  ///< … and so do more bytes
constexpr std::size_t kWriteSize = 262144;  ///< bytes after which a write takes no further request
constexpr std::size_t kMaxCopiedBody = 8192;  ///< a larger body is written from its own buffer
constexpr std::size_t kMaxExpected = 65536;   ///< a server may never respond
constexpr Millis kProgressInterval = 100;     ///< between repeated write reports [PR-28]

}  // namespace

Connection::Connection(Environment& environment, Address peer, std::unique_ptr<Stream> stream,
                       Callbacks callbacks)
    : environment_(environment),
      peer_(std::move(peer)),
      stream_(std::move(stream)),
      callbacks_(std::move(callbacks)),
      last_used_(environment.now()),
      last_response_at_(core::kNever) {}

void Connection::start() { read(); }

void Connection::send(protocol::Command head, Bytes body, RequestCallbacks request) {
  const std::string_view bytes = body ? std::string_view(*body) : std::string_view();
  // Brokers announce their shutdown only to recent client versions [PR-8].
  if (!head.response) head.version = protocol::kVersion;
  if (callbacks_.signer && !head.response) callbacks_.signer->sign(head, bytes);
  send({protocol::encode_head(head, bytes.size()), head.opaque, head.oneway}, std::move(body),
       std::move(request));
}

void Connection::send(Head head, Bytes body, RequestCallbacks request) {
  const auto fail_request = [this, &request](RequestError error) {
    if (request.done) environment_.post([done = std::move(request.done), error] { done(error); });
  };
  if (!is_open()) return fail_request(RequestError::closed);
  if (!head.bytes) return fail_request(RequestError::send_failed);
  last_used_ = environment_.now();
  Outgoing outgoing{head.opaque, request.done != nullptr, head.oneway, std::move(*head.bytes),
                    std::move(body)};
  if (request.progress && !progress_timer_) watch_progress();
  if (outgoing.has_callback) pending_.insert_or_assign(head.opaque, Pending{std::move(request)});
  if (!outgoing.has_callback && callbacks_.is_producer) expect_response(head.opaque);
  enqueue(std::move(outgoing));
}

void Connection::expect_response(std::int32_t opaque) {
  if (expected_.size() == kMaxExpected) expected_.erase(expected_.begin());
  expected_.insert(opaque);
}

void Connection::respond(const protocol::Command& response) {
  if (check_unread_responses()) send(response, nullptr, {});
}

void Connection::send_bytes(Bytes bytes) {
  if (is_open() && check_unread_responses()) enqueue({0, false, false, "", std::move(bytes)});
}

bool Connection::check_unread_responses() {
  if (untracked_ < kMaxUnreadResponses && untracked_bytes_ < kMaxUnreadBytes) return true;
  close_reason_ = "the server keeps sending requests without reading the responses; the limit is " +
                  std::to_string(kMaxUnreadResponses) + " responses or " +
                  std::to_string(kMaxUnreadBytes) + " bytes";
  fail(RequestError::closed);
  return false;
}

void Connection::enqueue(Outgoing&& request) {
  if (!request.has_callback) {
    ++untracked_;
    untracked_bytes_ += request.size();
  }
  queued_.push_back(std::move(request));
  if (!is_writing_) write();
}

/// If the peer stops reading, cancelled requests pile up in the queue. They are removed once they
/// make up half of it, which takes amortised constant time.
void Connection::cancel(std::int32_t opaque) {
  if (pending_.erase(opaque) == 0) return;
  expect_response(opaque);
  if (++cancelled_ * 2 > queued_.size()) {
    std::erase_if(queued_, [this](const Outgoing& request) {
      return request.has_callback && !pending_.contains(request.opaque);
    });
    cancelled_ = 0;
  }
  close_if_drained();
}

void Connection::drain() {
  draining_ = true;
  close_if_drained();
}

void Connection::report_timeout(Millis queued_at) {
  if (last_response_at_ > queued_at) return;
  close_reason_ = "no response came in time";
  drain();
}

void Connection::abandon() {
  close_reason_ = "no response came in time";
  return has_wrong_ids_ || stream_->socket_queue().unacknowledged > 0 ? close() : drain();
}

std::uint64_t Connection::bytes_sent() const {
  return bytes_written_ - std::min<std::uint64_t>(stream_->socket_queue().unsent, bytes_written_);
}

void Connection::watch_progress() {
  progress_timer_ = environment_.after(kProgressInterval, [this] { report_progress(); });
}

void Connection::report_progress() {
  const auto self = shared_from_this();
  const std::uint64_t before = std::exchange(progress_, bytes_sent());
  progress_timer_.reset();
  if (progress_ == bytes_written_ || pending_.empty()) return;
  watch_progress();
  if (progress_ <= before) return;
  std::vector<std::int32_t> unsent;  // a callback may cancel other requests
  for (const auto& [opaque, pending] : pending_) {
    if (pending.request.progress && pending.end > progress_) unsent.push_back(opaque);
  }
  for (const std::int32_t opaque : unsent) {
    if (const auto found = pending_.find(opaque); found != pending_.end())
      std::function(found->second.request.progress)();
  }
}

/// Deferred with post(): this connection may be on the call stack.
void Connection::close_if_drained() {
  if (!draining_ || !pending_.empty() || !is_open()) return;
  environment_.post([weak = weak_from_this()] {
    if (const auto self = weak.lock(); self && self->pending_.empty()) self->close();
  });
}

bool Connection::mark_written(std::int32_t opaque) {
  const auto found = pending_.find(opaque);
  if (found == pending_.end()) return false;
  found->second.was_written = true;
  if (!found->second.request.written) return true;
  std::exchange(found->second.request.written, nullptr)();
  return pending_.contains(opaque);
}

void Connection::close() { fail(RequestError::closed); }

void Connection::read() {
  stream_->read(decoder_.prepare(kReadSize),
                [this](std::optional<IoError> error, std::size_t size) { on_read(error, size); });
}

void Connection::on_read(std::optional<IoError> error, std::size_t size) {
  if (error) {
    close_reason_ = reason(*error);
    return fail(RequestError::closed);
  }
  const auto self = shared_from_this();  // a callback may release the last other owner
  const Millis now = environment_.now();
  ++reads_;
  decoder_.commit(size);
  for (;;) {
    auto next = decoder_.next(callbacks_.is_producer ? &response_fields_ : nullptr);
    if (!next) {
      close_reason_ = truncated(protocol::describe(next.error()));
      return fail(RequestError::undecodable);
    }
    if (!*next) break;
    last_used_ = now;
    dispatch(std::move(**next));
    if (!is_open()) return;
  }
  read();
}

/// A server that insists on encryption closes other connections without a response.
std::string Connection::reason(IoError error) const {
  if (error != IoError::closed && error != IoError::failed) return text(error);
  return reads_ > 0 || callbacks_.encrypted
             ? ""
             : "connection closed without a response; if the server wants TLS, turn it on";
}

void Connection::dispatch(protocol::Command&& command) {
  if (!command.response) return callbacks_.on_request(*this, command);
  if (!pending_.contains(command.opaque) && expected_.erase(command.opaque) == 0) {
    has_wrong_ids_ = true;  // an unknown id is no sign of a working connection [PR-9]
    return;
  }
  last_response_at_ = last_used_;
  ++responses_;
  // The response may arrive before the write reports its end: then the request counts as handed
  // over now.
  if (!mark_written(command.opaque)) return;
  if (command.code == core::kGoAway) drain();  // the server is shutting down [PR-8]
  if (command.remark) {
    // In this order, because a truncated token would not be found.
    if (callbacks_.signer) callbacks_.signer->redact_token(*command.remark);
    command.remark = truncated(*command.remark);
  }
  const auto done = std::move(pending_.extract(command.opaque).mapped().request.done);
  done(std::move(command));
  close_if_drained();
}

/// Small pieces are joined, because Asio passes only 16 pieces to a system call.
void Connection::write() {
  std::vector<Bytes> pieces;
  std::string joined;
  const auto end_piece = [&] {
    if (!joined.empty())
      pieces.push_back(std::make_shared<const std::string>(std::exchange(joined, {})));
  };
  if (queued_.front().size() <= kMaxCopiedBody)
    joined.reserve(
        std::min(queued_.size() * (queued_.front().size() + 16), kWriteSize + kMaxCopiedBody));
  for (std::size_t size = 0; !queued_.empty() && size < kWriteSize; queued_.pop_front()) {
    Outgoing& request = queued_.front();
    const std::size_t bytes = request.size();
    if (request.has_callback) {
      const auto wanted = pending_.find(request.opaque);
      if (wanted == pending_.end()) continue;
      wanted->second.end = bytes_written_ + bytes;
      writing_.emplace_back(request.opaque, request.oneway);
    } else {
      --untracked_;
      untracked_bytes_ -= bytes;
    }
    size += bytes;
    bytes_written_ += bytes;
    joined += request.head;
    if (request.body && request.body->size() > kMaxCopiedBody) {
      end_piece();
      pieces.push_back(std::move(request.body));
    }
    if (request.body) joined += *request.body;
  }
  end_piece();
  if (pieces.empty()) return;
  is_writing_ = true;
  stream_->write(std::move(pieces), [this](std::optional<IoError> error) { on_write(error); });
}

void Connection::on_write(std::optional<IoError> error) {
  const auto self = shared_from_this();
  is_writing_ = false;
  const auto requests = std::exchange(writing_, {});
  if (error)
    return fail(*error == IoError::closed ? RequestError::closed : RequestError::send_failed);
  for (const auto& [opaque, oneway] : requests) {
    mark_written(opaque);
    if (!oneway) continue;
    pending_.erase(opaque);
    expected_.erase(opaque);  // no response will come
  }
  close_if_drained();
  if (is_open() && !is_writing_ && !queued_.empty()) write();
}

void Connection::fail(RequestError error) {
  if (!is_open()) return;
  const auto self = shared_from_this();
  stream_.reset();
  progress_timer_.reset();
  queued_.clear();
  untracked_ = untracked_bytes_ = 0;
  while (!pending_.empty()) {  // a callback may cancel other requests
    const Pending pending = std::move(pending_.extract(pending_.begin()).mapped());
    // [PR-6] A request that was written before the write failed may have reached the server.
    pending.request.done(
        error == RequestError::send_failed && pending.was_written ? RequestError::closed : error);
  }
  callbacks_.on_close(*this);
}

std::string describe(RequestError error, const Connection& connection) {
  switch (error) {
    case RequestError::send_failed: return "the request could not be written";
    case RequestError::undecodable:
      return "the response is invalid (" + connection.close_reason() + ")";
    default:
      return connection.close_reason().empty() ? text(IoError::closed) : connection.close_reason();
  }
}

}  // namespace sidestep::producer
