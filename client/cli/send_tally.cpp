#include "client/cli/send_tally.h"

#include <algorithm>
#include <vector>

#include "sidestep/support/json/printable.h"
#include "sidestep/support/text.h"
#include "tools/common/text_layout.h"

namespace sidestep::cli {

namespace {

constexpr std::size_t kMaxServerText = 300;  ///< bytes

bool is_success(const client::AttemptRecord& attempt) {
  return attempt.outcome == core::AttemptOutcome::response ||
         attempt.outcome == core::AttemptOutcome::written;
}

std::string describe_attempt(const client::AttemptRecord& attempt) {
  return name_of(attempt.outcome) + (attempt.code == 0 ? "" : " " + std::to_string(attempt.code));
}

std::string kind_of(const client::SendError& error) {
  return name_of(error.kind) + (error.code == 0 ? "" : " " + std::to_string(error.code));
}

/// Truncates and escapes text received from a server.
std::string abbreviated(const std::string& text) { return printable_line(text, kMaxServerText); }

constexpr std::size_t kMaxBrokers = 100;  ///< a name server may report any number of brokers

std::string describe_error(const client::SendError& error) {
  return (error.text.starts_with(error.part) ? "" : ": " + abbreviated(error.part)) +
         (error.text.empty() ? "" : ": " + abbreviated(error.text));
}

std::string describe_counts(const std::map<std::string, std::size_t>& counts) {
  std::vector<std::string> parts;
  for (const auto& [what, count] : counts) parts.push_back(std::to_string(count) + " x " + what);
  return parts.empty() ? "-" : support::join(parts, ", ");
}

/// A quantile of the send durations: `per_mille` = 990 gives p99.
client::Millis quantile(const std::map<client::Millis, std::size_t>& times, std::size_t all,
                        std::size_t per_mille) {
  std::size_t below = 0;
  for (const auto& [time, count] : times) {
    below += count;
    if (below > all * per_mille / 1000) return time;
  }
  return times.empty() ? 0 : times.rbegin()->first;
}

}  // namespace

void SendTally::add(const client::SendResult& result) {
  const std::lock_guard lock(mutex_);
  ++ended_;
  ++times_[result.duration.count()];
  for (const client::AttemptRecord& attempt : result.attempts) {
    BrokerCounts& broker = broker_of(attempt.queue);
    if (!is_success(attempt)) ++broker.failed[describe_attempt(attempt)];
  }
  if (result.error) {
    ErrorCounts& error = errors_[kind_of(*result.error)];
    ++error.count;
    error.last = describe_error(*result.error);
    return;
  }
  ++stored_;
  ++broker_of(result.queue).stored;
}

SendTally::BrokerCounts& SendTally::broker_of(const MessageQueue& queue) {
  const std::string name = abbreviated(queue.broker_name);
  return brokers_[brokers_.contains(name) || brokers_.size() < kMaxBrokers ? name : "(others)"];
}

std::size_t SendTally::ended() const {
  const std::lock_guard lock(mutex_);
  return ended_;
}

std::size_t SendTally::stored() const {
  const std::lock_guard lock(mutex_);
  return stored_;
}

std::string SendTally::line(const std::string& done) const {
  const std::lock_guard lock(mutex_);
  std::vector<std::string> shares;
  for (const auto& [name, broker] : brokers_) {
    shares.push_back(
        name + " " + std::to_string(broker.stored) +
        (broker.failed.empty() ? "" : " (failed: " + describe_counts(broker.failed) + ")"));
  }
  const std::chrono::duration<double> since = std::chrono::steady_clock::now() - began_;
  const auto rate =
      static_cast<std::size_t>(static_cast<double>(ended_) / std::max(since.count(), 0.001));
  return std::to_string(stored_) + " " + done + ", " + std::to_string(ended_ - stored_) +
         " failed, " + std::to_string(rate) + " per second" +
         (shares.empty() ? "" : "; " + support::join(shares, ", "));
}

std::string SendTally::report(const std::string& done) const {
  const std::lock_guard lock(mutex_);
  std::vector<std::vector<std::string>> rows{{"broker", "failed attempts", done}};
  for (const auto& [name, broker] : brokers_)
    rows.push_back({name, describe_counts(broker.failed), std::to_string(broker.stored)});
  std::string all = rows.size() > 1 ? common::table(rows, /*left=*/2) + "\n" : "";
  for (const auto& [kind, error] : errors_)
    all += support::counted(error.count, "message") + " failed: " + kind +
           (error.count > 1 ? ", the last one" : "") + error.last + "\n";
  all += support::counted(ended_, "message") + ": " + std::to_string(stored_) + " " + done + ", " +
         std::to_string(ended_ - stored_) + " failed; p50 " +
         std::to_string(quantile(times_, ended_, /*per_mille=*/500)) + " ms, p99 " +
         std::to_string(quantile(times_, ended_, /*per_mille=*/990)) + " ms\n";
  return all;
}

}  // namespace sidestep::cli
