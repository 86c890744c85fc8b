// The producer and the log that all kinds of sends share.
#pragma once

#include <string>
#include <utility>

#include "client/tests/real_servers/result_log.h"

namespace sidestep::interop {

/// Numbers messages, sends them, and records the results.
class Sender {
 public:
  Sender(client::Settings settings, std::string topic, ResultLog& log)
      : settings_(std::move(settings)), topic_(std::move(topic)), log_(log), producer_(settings_) {
    producer_.start();
  }

  /// A message for the topic, by default with a short body.
  client::Message message(std::string body = {}) const {
    if (body.empty()) body = "message " + std::to_string(next_number_);
    return {.topic = topic_, .body = std::move(body)};
  }
  /// Gives a message the next number and returns what to remember of it.
  MessageInfo register_message(const std::string& kind, client::Message& message) {
    return make_info(next_number_++, kind, message);
  }

  /// Sends sync and records the result.
  void send(const MessageInfo& info, client::Message message, client::SendOptions options = {}) {
    options.timeout = kSendTimeout;
    log_.write(info, producer_.send(std::move(message), std::move(options)));
  }
  void send(const std::string& kind, client::Message message, client::SendOptions options = {}) {
    const MessageInfo info = register_message(kind, message);
    send(info, std::move(message), std::move(options));
  }

  const client::Settings& settings() const { return settings_; }
  client::Producer& producer() { return producer_; }
  ResultLog& log() { return log_; }
  std::int64_t sent() const { return next_number_; }

 private:
  /// compressing the largest bodies takes long on a busy machine
  static constexpr Duration kSendTimeout = 10s;

  client::Settings settings_;
  std::string topic_;
  ResultLog& log_;
  client::Producer producer_;
  std::int64_t next_number_ = 0;
};

}  // namespace sidestep::interop
