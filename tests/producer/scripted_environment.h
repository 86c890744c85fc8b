// An environment in which nothing happens by itself. The test ends each connect, write and read,
// and runs the timers.
#pragma once

#include <algorithm>
#include <deque>
#include <map>
#include <stdexcept>
#include <utility>

#include "producer/io/environment.h"
#include "protocol/decoder.h"

namespace sidestep::test {

/// The server's end of a connection. Each function does nothing unless the client waits for it.
struct ScriptedPeer {
  std::weak_ptr<producer::Connected> connecting;
  std::function<void(std::optional<producer::IoError>)> writer;
  std::function<void(std::optional<producer::IoError>, std::size_t)> reader;
  std::span<char> into;
  protocol::Decoder received;

  struct ClientEnd final : producer::Stream {
    explicit ClientEnd(ScriptedPeer& other) : peer(&other) {}
    ~ClientEnd() override {
      peer->writer = nullptr;
      peer->reader = nullptr;
    }
    void read(std::span<char> buffer,
              std::function<void(std::optional<producer::IoError>, std::size_t)> done) override {
      peer->into = buffer;
      peer->reader = std::move(done);
    }
    void write(std::vector<producer::Bytes> pieces,
               std::function<void(std::optional<producer::IoError>)> done) override {
      for (const producer::Bytes& piece : pieces) peer->received.feed(*piece);
      peer->writer = std::move(done);
    }
    producer::SocketQueue socket_queue() const override { return {}; }

    ScriptedPeer* peer;
  };

  void accept() {
    if (const auto done = std::exchange(connecting, {}).lock())
      (*done)(std::make_unique<ClientEnd>(*this));
  }
  void refuse(producer::IoError error) {
    if (const auto done = std::exchange(connecting, {}).lock()) (*done)(error);
  }
  void end_write(std::optional<producer::IoError> error = std::nullopt) {
    if (const auto done = std::exchange(writer, nullptr)) done(error);
  }
  void send(std::string_view bytes) {
    while (reader && !bytes.empty()) {
      const std::size_t size = bytes.copy(into.data(), into.size());
      bytes.remove_prefix(size);
      std::exchange(reader, nullptr)(std::nullopt, size);
    }
  }
  void close() {
    if (const auto done = std::exchange(reader, nullptr)) done(producer::IoError::closed, 0);
  }
};

class ScriptedEnvironment final : public producer::Environment {
 public:
  producer::Millis clock = 0;
  std::deque<std::int32_t> random_numbers;  ///< after the last one, each random number is 0
  /// by port; only the first connect to a port can end
  std::map<std::uint16_t, ScriptedPeer> peers;

  /// Runs the posted work and the timers that are due, until `done` returns true. Leaves out the
  /// timers with a delay above `longest`.
  void run(producer::Millis longest, const std::function<bool()>& done) {
    const auto is_due = [&](const Work& work) { return work.at <= clock && work.delay <= longest; };
    while (!done()) {
      const auto next = std::ranges::find_if(work_, is_due);
      if (next == work_.end()) return;
      const auto callback = next->callback.lock();
      work_.erase(next);
      if (callback) (*callback)();
    }
  }

  producer::Millis now() const override { return clock; }
  producer::Millis wall_clock() const override { return clock; }
  std::int32_t random_number() override {
    if (random_numbers.empty()) return 0;
    const std::int32_t next = random_numbers.front();
    random_numbers.pop_front();
    return next;
  }
  void post(std::function<void()> work) override { posted_.push_back(after(0, std::move(work))); }
  std::unique_ptr<producer::Timer> after(producer::Millis delay,
                                         std::function<void()> work) override {
    auto timer = std::make_unique<Owner<producer::Timer, std::function<void()>>>(std::move(work));
    work_.push_back({clock + delay, delay, timer->callback});
    return timer;
  }
  std::unique_ptr<producer::Connecting> connect(const producer::Address& to,
                                                std::shared_ptr<const producer::TlsContext>,
                                                producer::Millis,
                                                producer::Connected done) override {
    auto connecting =
        std::make_unique<Owner<producer::Connecting, producer::Connected>>(std::move(done));
    if (!peers.contains(to.port)) peers[to.port].connecting = connecting->callback;
    return connecting;
  }
  bool running_in_this_thread() const override { return true; }
  std::size_t address_count(const std::string&) const override { return 1; }
  void rotate_addresses(const std::string&) override {}

 private:
  template <class Handle, class Callback>
  struct Owner final : Handle {
    explicit Owner(Callback owned) : callback(std::make_shared<Callback>(std::move(owned))) {}
    std::shared_ptr<Callback> callback;
  };
  struct Work {
    producer::Millis at, delay;
    std::weak_ptr<std::function<void()>> callback;
  };

  std::vector<Work> work_;
  std::vector<std::unique_ptr<producer::Timer>> posted_;
};

}  // namespace sidestep::test
