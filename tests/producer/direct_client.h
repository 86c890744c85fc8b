// The part of a producer that runs on its thread, for tests that need sync sends without a thread, or that count pending requests.
#pragma once

#include "net/client_instance.h"

namespace sidestep::test {

class DirectClient {
 public:
  DirectClient(net::Environment& environment, const net::Settings& settings, std::vector<net::Address> name_servers)
      : environment_(&environment),
        timeout_(settings.timeout),
        gate_(settings),
        instance_(environment, gate_, settings, {{10, 0, 0, 1}, 7, 42}) {
    gate_.open();
    set_name_servers(std::move(name_servers));
  }

  std::weak_ptr<net::Send> send(net::Call call, net::SendCallback done) {
    const auto send = std::make_shared<net::Send>(std::move(call));
    send->done = std::move(done);
    send->began = environment_->now();
    send->timeout = send->options.timeout.value_or(timeout_);
    gate_.admit(send);
    for (const net::SharedSend& taken : gate_.take(net::Gate::kAll).sends) instance_.sends().start(*taken);
    return send;
  }
  void cancel(const std::weak_ptr<net::Send>& send) {
    if (const auto pending = send.lock()) instance_.sends().cancel(*pending);
  }
  void set_name_servers(std::vector<net::Address> list) { instance_.start(std::move(list), nullptr); }
  void shut_down() {
    instance_.shut_down([] {});
  }
  /// The sends, requests and probes that have not ended.
  std::size_t pending() const { return gate_.pending() + instance_.open_requests(); }

 private:
  net::Environment* environment_;
  net::Millis timeout_;
  net::Gate gate_;
  net::ClientInstance instance_;
};

}  // namespace sidestep::test
