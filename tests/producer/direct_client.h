// The part of a producer that runs on its thread, for tests that need sync sends without a thread,
// or that count pending requests.
#pragma once

#include "producer/client_instance.h"

namespace sidestep::test {

class DirectClient {
 public:
  DirectClient(producer::Environment& environment, const producer::Settings& settings,
               std::vector<producer::Address> name_servers)
      : environment_(&environment),
        timeout_(settings.timeout),
        queue_(
            settings, [] {}, std::bind_front(&producer::Environment::post, &environment)),
        instance_(environment, queue_, monitor_, settings, {{10, 0, 0, 1}, 7, 42}) {
    queue_.open();
    set_name_servers(std::move(name_servers));
  }

  std::weak_ptr<producer::PendingSend> send(producer::Call call, producer::SendCallback done) {
    const auto send = std::make_shared<producer::PendingSend>(std::move(call));
    send->caller.callback = std::move(done);
    send->called_at = environment_->now();
    send->timeout = producer::in_ms(send->options.timeout.value_or(timeout_));
    queue_.push(send);
    for (const producer::SharedSend& taken : queue_.take(producer::SendQueue::kAll))
      instance_.dispatcher().dispatch(*taken);
    return send;
  }
  void cancel(const std::weak_ptr<producer::PendingSend>& send) {
    if (const auto pending = send.lock()) instance_.dispatcher().cancel(*pending);
  }
  void set_name_servers(std::vector<producer::Address> list) {
    instance_.start(std::move(list), nullptr);
  }
  void shut_down() {
    instance_.shut_down([] {});
  }
  /// The sends, requests and probes that have not ended.
  std::size_t pending() const { return queue_.counters().pending + instance_.open_requests(); }

 private:
  producer::Environment* environment_;
  Duration timeout_;
  producer::SendQueue queue_;
  producer::ServerMonitor monitor_;
  producer::ClientInstance instance_;
};

}  // namespace sidestep::test
