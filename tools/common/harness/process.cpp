// Three pipes and a timer on one io_context, which runs only inside calls.
#include "tools/common/harness/process.h"

#include <algorithm>
#include <array>
#include <boost/asio/buffer.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/write.hpp>

#include "tools/common/files.h"
#include "tools/common/harness/child.h"
#include "tools/common/harness/usage.h"

namespace sidestep::common {

namespace asio = boost::asio;
using boost::system::error_code;
using std::chrono::milliseconds;

namespace {

constexpr std::size_t kStderrTailBytes = 131072;  ///< enough for the 1024 frames of a Java trace
constexpr milliseconds kMemoryCheckInterval{100};
constexpr milliseconds kExitPollInterval{5};
constexpr milliseconds kExitAfterClose{1000};  ///< for a process that has closed a pipe

}  // namespace

struct Process::State {
  asio::io_context io;
  Child child;
  ProcessLimits limits;
  asio::steady_timer memory_watch{io};
  bool out_of_memory = false;
  bool killed = false;

  std::string writing, queued;  ///< for stdin: the text of the running write, and that of the next
  std::string received;         ///< from stdout, not yet returned
  std::size_t scanned = 0;      ///< `received` has no line feed before this index
  bool out_closed = false, in_closed = false;
  std::string tail;
  std::array<char, 65536> out_chunk{}, err_chunk{};
  bool reading = false, draining = false;

  State(const std::vector<std::string>& command, const ProcessLimits& given)
      : child(io, command), limits(given) {
    read_err();
    watch_memory();
  }

  /// The timer runs on between exchanges, so that an adapter that grows a little in each case is
  /// caught, too.
  void watch_memory() {
    memory_watch.expires_after(kMemoryCheckInterval);
    memory_watch.async_wait([this](error_code error) {
      if (error || killed) return;
      out_of_memory = memory_of(members_of(child.id())) > limits.memory;
      if (out_of_memory)
        kill();
      else
        watch_memory();
    });
  }

  std::string describe_memory_limit() const {
    return "used more than " + std::to_string(limits.memory / kMebibyte) + " MiB of memory";
  }

  void read_err() {
    child.err.async_read_some(asio::buffer(err_chunk), [this](error_code error, std::size_t n) {
      tail.append(err_chunk.data(), n);
      if (tail.size() > kStderrTailBytes) tail.erase(0, tail.size() - kStderrTailBytes);
      if (!error) read_err();
    });
  }

  void write_in() {
    if (!writing.empty() || queued.empty()) return;
    writing.swap(queued);
    asio::async_write(child.in, asio::buffer(writing), [this](error_code error, std::size_t) {
      writing.clear();
      if (error)
        in_closed = true;
      else
        write_in();
    });
  }

  bool line_ready() {
    const std::size_t end = received.find('\n', scanned);
    scanned = end == std::string::npos ? received.size() : end;
    return end != std::string::npos;
  }
  bool too_long() const { return scanned > limits.line; }

  /// Reads until there is a line, the end of the output, or more than the limit. While draining,
  /// reads and drops everything.
  void read_out() {
    if (draining) {
      received.clear();
      scanned = 0;
    }
    if (reading || out_closed || line_ready() || too_long()) return;
    reading = true;
    child.out.async_read_some(asio::buffer(out_chunk), [this](error_code error, std::size_t n) {
      reading = false;
      received.append(out_chunk.data(), n);
      if (error) out_closed = true;
      read_out();
    });
  }

  /// Runs the pipes until `done` or until `deadline`. Returns whether it was done.
  template <class Done>
  bool run_until(std::chrono::steady_clock::time_point deadline, Done done) {
    asio::steady_timer timer(io, deadline);
    bool expired = false;
    timer.async_wait([&](error_code error) { expired = !error; });
    io.restart();
    while (!done() && !expired) io.run_one();
    timer.cancel();
    io.poll();
    return done();
  }

  std::string take_line() {
    std::string line = received.substr(0, scanned);
    received.erase(0, scanned + 1);
    scanned = 0;
    if (!line.empty() && line.back() == '\r') line.pop_back();
    return line;
  }

  bool wait_exit(milliseconds grace) {
    const auto deadline = std::chrono::steady_clock::now() + grace;
    while (!child.status()) {
      if (std::chrono::steady_clock::now() >= deadline) return false;
      run_until(std::chrono::steady_clock::now() + kExitPollInterval, [] { return false; });
    }
    return true;
  }

  void kill() {
    child.kill();
    killed = true;
  }

  /// Describes how a process ended that closed a pipe.
  std::string describe_exit(milliseconds grace) {
    const bool exited = wait_exit(grace);
    std::string words;
    if (exited)
      words = describe_status(*child.status());
    else
      words = std::string("closed its ") + (out_closed ? "stdout" : "stdin") + " but did not exit";
    kill();
    return words;
  }
};

Process::Process(const std::vector<std::string>& command, const ProcessLimits& limits)
    : state_(std::make_unique<State>(command, limits)) {}

Process::~Process() {
  try {
    finish();
  } catch (const std::exception&) {
    // Out of memory. The destructor of `child` kills the process.
  }
}

void Process::send(const std::string& text) {
  state_->queued += text;
  state_->write_in();
}

ProcessReply Process::receive(milliseconds limit) {
  State& state = *state_;
  state.read_out();
  const auto deadline = std::chrono::steady_clock::now() + limit;
  const auto ended = [&] {
    return state.out_of_memory || state.out_closed || state.in_closed || state.line_ready() ||
           state.too_long();
  };
  const bool in_time = ended() || state.run_until(deadline, ended);
  ProcessReply reply;
  if (state.out_of_memory)
    reply = {ProcessReply::Kind::out_of_memory, state.describe_memory_limit()};
  else if (state.line_ready() && !state.too_long())
    reply = {ProcessReply::Kind::line, state.take_line()};
  else if (state.too_long())
    reply = {ProcessReply::Kind::too_long,
             "wrote a line of more than " + std::to_string(state.limits.line) + " bytes"};
  else if (in_time)
    reply = {ProcessReply::Kind::exited, state.describe_exit(kExitAfterClose)};
  else
    reply = {ProcessReply::Kind::silent,
             "did not respond within " + std::to_string(limit.count()) + " ms"};
  if (reply.kind != ProcessReply::Kind::line) state.kill();
  return reply;
}

std::string Process::finish(milliseconds grace) {
  State& state = *state_;
  if (state.killed) return "";
  error_code ignored;
  state.child.in.close(ignored);
  state.io.restart();
  state.draining = true;  // otherwise the process could block on a full pipe
  state.read_out();
  const int status = state.wait_exit(grace) ? *state.child.status() : 0;
  state.kill();
  return status == 0 ? "" : describe_status(status);
}

std::string Process::stderr_tail() const {
  state_->io.restart();
  state_->io.poll();
  return state_->tail;
}

}  // namespace sidestep::common
