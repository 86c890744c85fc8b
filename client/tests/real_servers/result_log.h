// Writes each message and the result of its send as a line of JSON. compare.py compares them with
// the messages that the servers have stored.
#pragma once

#include <chrono>
#include <cstdint>
#include <fstream>
#include <mutex>
#include <string>
#include <string_view>

#include "sidestep/client/producer.h"

namespace sidestep::interop {

using namespace std::chrono_literals;

/// What to remember of a message, because the producer takes its body.
struct MessageInfo {
  std::int64_t n = 0;  ///< number of the message, from 0; also its property `n`
  std::string kind;
  bool stored = true;       ///< whether healthy servers should store it
  bool compressed = false;  ///< whether the producer should compress the body
  std::string key{};        ///< the key that selected the queue, if any
  std::int32_t delay_level = 0;
  std::int64_t delay = 0;  ///< ms
  std::int32_t flag = 0;
  std::uint32_t crc = 0;
  std::size_t size = 0;
  protocol::Properties properties{};  ///< as they should be stored, except the unique key
};

/// Sets the property `n` of a message and returns what to remember of it.
MessageInfo make_info(std::int64_t n, std::string kind, client::Message& message);

/// The output file of one run. All functions are thread-safe.
class ResultLog {
 public:
  /// Throws std::system_error if the file cannot be written.
  explicit ResultLog(const std::string& path);
  /// Writes one line. `part` is the position of the message in its batch.
  void write(const MessageInfo& info, const client::SendResult& result, std::size_t part = 0);
  /// Writes the last line, with the number of messages. Throws std::system_error if any line could
  /// not be written.
  void end(std::int64_t sent);

 private:
  std::ofstream file_;
  std::mutex mutex_;
};

}  // namespace sidestep::interop
