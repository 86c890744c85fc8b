// Counts the outcomes of sends by broker and by error.
#pragma once

#include <chrono>
#include <cstddef>
#include <map>
#include <mutex>
#include <string>

#include "sidestep/client/result.h"

namespace sidestep::cli {

class SendTally {
 public:
  /// Thread-safe.
  void add(const client::SendResult& result);
  std::size_t ended() const;
  std::size_t stored() const;
  /// "1200 stored, 3 failed, 400 per second; a 590, b 607 (failed: silent 3)", for progress.
  /// `done` is as for report().
  std::string line(const std::string& done) const;
  /// A table of the brokers, the errors and the times. `done` names a success: "stored" or "handed
  /// over".
  std::string report(const std::string& done) const;

 private:
  struct BrokerCounts {
    std::size_t stored = 0;
    std::map<std::string, std::size_t> failed;  ///< attempts, by outcome
  };

  /// The broker of a queue. After the first 100 brokers, all others count as one.
  BrokerCounts& broker_of(const MessageQueue& queue);

  const std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
  mutable std::mutex mutex_;
  std::map<std::string, BrokerCounts> brokers_;
  struct ErrorCounts {
    std::size_t count = 0;
    std::string last;  ///< text of the last error; the texts may differ
  };
  std::map<std::string, ErrorCounts> errors_;    ///< by kind and code
  std::map<client::Millis, std::size_t> times_;  ///< number of sends by duration
  std::size_t stored_ = 0, ended_ = 0;
};

}  // namespace sidestep::cli
