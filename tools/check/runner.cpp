#include "tools/check/runner.h"

#include <algorithm>
#include <boost/asio/executor_work_guard.hpp>
#include <condition_variable>
#include <mutex>
#include <thread>

#include "tools/check/program.h"
#include "tools/check/servers/sockets.h"

namespace sidestep::check {
namespace {

constexpr Millis kTick = 100, kLateTick = 450;
/// for a client to notice closed connections, and for late duplicates to arrive
constexpr Millis kSettleTime = 300;
/// a process that takes longer to start probably waits for something else than a processor
constexpr Millis kMaxStartupTime = 5000;
constexpr int kFirstSends = 6;  ///< one of them must succeed
/// So many good sends in a row show that a topic works. They pass each of 12 queues twice.
constexpr std::size_t kConsecutiveSuccesses = 24;
constexpr Millis kPauseAfterHarm = 200;
/// the first send to an idle topic may start a route query, and use the old route meanwhile
constexpr Millis kMinRecoveryTime = 5000;
constexpr Millis kMaxShutdownTime = 30000;  ///< [DL-32]
constexpr Millis kResultPatience = 5000;    ///< see ProgramOptions::on_missing_result

std::atomic<bool> is_interrupted = false;

/// A FIFO lock that serializes process starts, because a JVM needs a whole CPU for seconds.
class StartupLock {
 public:
  StartupLock() {
    std::unique_lock lock(mutex_);
    const std::size_t ticket = tickets_++;
    // A quarter of the processors is left for the programs that already run.
    const unsigned at_once = std::max(std::thread::hardware_concurrency() * 3 / 4, 1U);
    changed_.wait(lock, [&] { return ticket < ended_ + at_once; });
  }
  ~StartupLock() {
    const std::lock_guard lock(mutex_);
    ++ended_;
    changed_.notify_all();
  }
  StartupLock(const StartupLock&) = delete;
  StartupLock& operator=(const StartupLock&) = delete;

 private:
  static inline std::mutex mutex_;
  static inline std::condition_variable changed_;
  static inline std::size_t tickets_ = 0, ended_ = 0;
};

class CaseRunner {
 public:
  CaseRunner(const Case& c, const ProgramOptions& options, const std::atomic<bool>& is_cancelled)
      : case_(c), options_(options), is_cancelled_(is_cancelled) {
    record_.hosts = c.hosts();
  }
  ~CaseRunner() { stop_program(); }
  CaseRunner(const CaseRunner&) = delete;
  CaseRunner& operator=(const CaseRunner&) = delete;

  Record run() {
    for (; step_ < case_.steps.size() && !has_ended(); ++step_) {
      std::visit([this](const auto& step) { perform(step); }, case_.steps[step_]);
      // [DL-7] A later step may restore the old route, which would hide that the client never
      // follows this one. The recovery phase finds that out.
      if (has_missed_the_route()) {
        record_.skipped_steps = case_.steps.size() - step_ - 1;
        break;
      }
    }
    if (!has_ended() && program_ && !record_.steps.empty()) run_recovery();
    wait(kSettleTime);
    stop_program();
    record_.end = record_.now();
    for (SendRecord& send : record_.sends)
      if (send.results == 0) send.ended = record_.end;
    return std::move(record_);
  }

 private:
  void perform(const Start& start) {
    stop_program();
    startup_lock_.emplace();
    if (record_.sends.empty()) begin_record();
    if (has_ended()) return;
    started_at_ = record_.now();
    last_tick_ = started_at_;  // the wait for the lock does not make a tick late
    std::string addresses = text(cluster_.addresses.at(kNameServers[0]));
    if (start.name_servers == 2) {
      addresses += ";" + text(cluster_.addresses.at(kNameServers[1]));
      record_.has_two_name_servers = true;
    }
    program_ = std::make_shared<Program>(io_, options_, addresses, record_);
    program_->start();
    ++processes_;
    for (int sends = 0; sends < start.burst; ++sends)
      write({.topic = kTopic, .key = "", .phase = Phase::burst});
    if (start.burst > 0) wait_for_results();
    for (const std::string& topic : start.other_topics) send_until_success(topic);
    if (start.warm_up > 0) send_until_success(kTopic);
    for (int sends = 1; sends < start.warm_up && !has_ended(); ++sends)
      send_one({.topic = kTopic, .key = ""});
  }

  void send_until_success(const std::string& topic) {
    for (int tries = 1; !has_ended(); ++tries) {
      if (send_one({.topic = topic, .key = ""}).is_ok) return;
      if (tries == kFirstSends)
        abort_run(ProgramFailure::Kind::no_success, "fails each of its first " +
                                                        std::to_string(kFirstSends) + " sends" +
                                                        (topic == kTopic ? "" : " to " + topic));
      wait(kSettleTime);
    }
  }

  void perform(const Stop& /*stop*/) {
    program_->end_input();
    run_until(record_.now() + kMaxShutdownTime, [this] { return program_->status().has_value(); });
    wait(kSettleTime);  // for the rest of its output
    const std::optional<int> status = program_->status();
    if (status != 0) {
      const std::string words =
          status ? common::describe_status(*status) : "still runs " + in_seconds(kMaxShutdownTime);
      abort_run(ProgramFailure::Kind::shutdown, words + " after the end of its input");
    }
    stop_program();
  }

  void perform(const SetState& set) {
    cluster_.apply(set);
    for (const std::string& server : set.servers) {
      if (set.new_address) sockets_.move(server);
      if (set.failover) {
        cluster_.fail_over(server);
        sockets_.swap_with_slave(server);
      }
      sockets_.follow_state(server);
    }
    if (program_) wait(kSettleTime);
  }

  void perform(const SetRoute& route) { cluster_.apply(route); }

  void perform(const Wait& step) { wait(step.ms); }

  void perform(const SendMessages& step) {
    const Millis began = record_.now();
    const StepCounts before = counts();
    const auto is_done = [&](std::size_t sends) {
      const Millis passed = record_.now() - began;
      if (step.seconds > 0) return passed > Millis{step.seconds} * 1000;
      // Also for a count: a client may rightly try each of many sends for half a minute.
      if (passed > kMaxWait) return true;
      return step.until ? sends > 0 && has_reached(record_.sends.back(), *step.until)
                        : std::cmp_equal(sends, step.count);
    };
    for (std::size_t n = 0; !is_done(n) && !has_ended(); ++n) {
      write({.topic = step.topics[n % step.topics.size()],
             .key = step.keys.empty() ? "" : step.keys[n % step.keys.size()],
             .phase = Phase::step,
             .step = step_,
             .size = static_cast<std::size_t>(step.size)});
      if (step.at_once) continue;
      wait_for_results();
      wait(step.pause);
    }
    wait_for_results();
    if (has_ended()) return;
    StepCounts after = counts();
    for (const auto& [server, count] : before.left_open) after.left_open[server] -= count;
    record_.steps[step_] = {.usable = cluster_.usable(step.topics.front()),
                            .route_queries = after.route_queries - before.route_queries,
                            .new_connections = after.new_connections - before.new_connections,
                            .refused_connects = after.refused_connects - before.refused_connects,
                            .left_open = after.left_open};
  }

  /// Whether the current step expects the current route, and one of its sends has used an old one.
  bool has_missed_the_route() const {
    const auto* step = std::get_if<SendMessages>(&case_.steps[step_]);
    if (step == nullptr || std::ranges::count(step->expect, Expect::current_route) == 0)
      return false;
    return std::ranges::any_of(record_.sends, [this](const SendRecord& send) {
      return send.step == step_ && uses_old_route(send);
    });
  }

  /// [DL-29] Ends when each topic works, or with a failed or stale send after the deadline.
  void run_recovery() {
    std::map<std::string, std::vector<std::string>> keys = keys_by_topic();
    if (const auto unhealthy = cluster_.unhealthy_servers(); !unhealthy.empty())
      perform(SetState{.servers = unhealthy});
    for (const auto& [topic, own] : keys) cluster_.make_writable(topic);
    const Millis deadline =
        std::max(record_.changes.back().at + kMaxWait, record_.now() + kMinRecoveryTime);
    std::map<std::string, std::size_t> in_a_row;
    while (!keys.empty()) {
      for (const auto& [topic, own] : keys) {
        if (has_ended()) return;
        const std::string& key = own[in_a_row[topic] % own.size()];
        ++in_a_row[topic];
        const SendRecord& send = send_one({.topic = topic, .key = key, .phase = Phase::recovery});
        if (!is_failed_or_stale(send)) continue;
        if (send.began > deadline) return;
        in_a_row[topic] = 0;
        wait(kPauseAfterHarm);
      }
      std::erase_if(keys,
                    [&](const auto& one) { return in_a_row[one.first] == kConsecutiveSuccesses; });
    }
  }

  /// The topics of the running process, each with its keys; "" stands for no key. A key that has
  /// never worked is absent: no fault is its cause.
  std::map<std::string, std::vector<std::string>> keys_by_topic() const {
    std::map<std::string, std::vector<std::string>> keys;
    for (const SendRecord& send : record_.sends) {
      if (send.process != processes_ || (!send.key.empty() && !send.is_ok)) continue;
      if (std::ranges::count(keys[send.topic], send.key) == 0) keys[send.topic].push_back(send.key);
    }
    return keys;
  }

  /// The counts since the run began.
  StepCounts counts() const {
    return {.usable = {},
            .route_queries = std::ssize(record_.route_queries),
            .new_connections = sockets_.accepted(),
            .refused_connects = sockets_.refused(),
            .left_open = sockets_.open()};
  }

  /// The first wait for the startup lock is not part of the run.
  void begin_record() {
    record_.origin = std::chrono::steady_clock::now();
    for (StateChange& change : record_.changes) change.at = 0;
    record_.held_up.clear();
  }

  void write(SendRecord send) {
    send.began = record_.now();
    send.process = processes_;
    record_.sends.push_back(std::move(send));
    program_->write_line();
  }

  /// Waits for the result. The reference is valid until the next send.
  const SendRecord& send_one(SendRecord send) {
    write(std::move(send));
    wait_for_results();
    return record_.sends.back();
  }

  /// The time limit begins anew with each result, because a program may send one message after the
  /// other.
  void wait_for_results() {
    const auto open = [this] { return std::ranges::count(record_.sends, 0, &SendRecord::results); };
    while (!has_ended() && open() > 0) {
      const std::ptrdiff_t before = open();
      run_until(record_.now() + options_.timeout, [&] { return open() < before; });
      if (open() < before) continue;
      if (const std::optional<std::string> line = program_->torn_result())
        abort_run(ProgramFailure::Kind::torn_result, "prints no whole result, only: " + *line);
      else
        abort_run(ProgramFailure::Kind::hang,
                  "prints no result within " + in_seconds(options_.timeout));
    }
  }

  void wait(Millis time) {
    run_until(record_.now() + time, [] { return false; });
  }

  /// Runs the servers and reads the program. A tick that comes late shows that the machine is busy.
  /// The time between two calls counts, too: writing a line may give the processor to the program.
  void run_until(Millis deadline, const auto& is_done) {
    while (last_tick_ < deadline && !has_ended() && !is_done()) {
      io_.run_one_for(std::chrono::milliseconds(std::min(deadline - last_tick_, kTick)));
      if (program_) program_->inspect();
      const Millis now = record_.now();
      const Millis before = std::exchange(last_tick_, now);
      if (now - before > kLateTick) record_.held_up.push_back({before, now});
      if (startup_lock_ && (program_->has_result() || now - started_at_ > kMaxStartupTime))
        startup_lock_.reset();
      if (on_missing_result_ && is_first_result_missing(now))
        std::exchange(on_missing_result_, nullptr)();
    }
  }

  bool is_first_result_missing(Millis now) const {
    if (record_.sends.empty()) return false;
    const SendRecord& first = record_.sends.front();
    return first.results == 0 && is_confirmed(first, now - kResultPatience);
  }

  bool has_ended() const {
    return record_.failure || record_.unsupported || is_cancelled_ || is_interrupted;
  }

  void abort_run(ProgramFailure::Kind kind, const std::string& words) {
    if (!has_ended()) record_.failure = {kind, words};
  }

  void stop_program() {
    startup_lock_.reset();
    if (program_) std::exchange(program_, nullptr)->stop();
  }

  const Case& case_;
  const ProgramOptions& options_;
  const std::atomic<bool>& is_cancelled_;
  std::function<void()> on_missing_result_ = options_.on_missing_result;  ///< until it is called
  Record record_;
  Cluster cluster_{record_, options_.routes};
  boost::asio::io_context io_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> keeps_running_{
      io_.get_executor()};
  Sockets sockets_{io_, cluster_, case_.hosts()};
  std::shared_ptr<Program> program_;
  std::optional<StartupLock> startup_lock_;
  Millis started_at_ = 0;
  Millis last_tick_ = 0;
  int processes_ = 0;
  std::size_t step_ = 0;
};

}  // namespace

Record run_case(const Case& c, const ProgramOptions& options,
                const std::atomic<bool>& is_cancelled) {
  return CaseRunner(c, options, is_cancelled).run();
}

void interrupt_runs() { is_interrupted = true; }

bool are_runs_interrupted() { return is_interrupted; }

}  // namespace sidestep::check
