// `classic` and `modern` as the producer's rule, while servers and network fail at random. [PR-56]
// [PR-58] [PR-59]
#include <gtest/gtest.h>

#include <map>
#include <random>

#include "tests/producer/direct_client.h"
#include "tests/producer/sim_cluster.h"

namespace sidestep::test {
namespace {

class RandomFaultRun {
 public:
  RandomFaultRun(const producer::Settings& settings, unsigned seed)
      : random_(seed), is_classic_(std::holds_alternative<producer::ClassicRule>(settings.rule)) {
    sim_.publish("TBW102", 2);
    sim_.environment.set_latency(1);
    sim_.environment.inject(
        [this](IoStep step, std::size_t, const Address&) { return fault_of(step); });
    sim_.name_server.react([this](const protocol::Command&) { return reaction(); });
    for (const auto& broker : sim_.brokers)
      broker->react([this](const protocol::Command&) { return reaction(); });
    client_.emplace(sim_.environment, settings, std::vector{sim_.name_server.address()});
  }

  /// Makes sends of all kinds that overlap, and cancels some. Returns how many succeeded.
  int check_sends(int count) {
    for (int i = 0; i < count; ++i) {
      const auto send = begin(std::to_string(i));
      sim_.environment.run_for(one_of<Millis>({0, 1, 50, 700}));
      if (random_() % 10 == 0) client_->cancel(send);
    }
    sim_.environment.run_for(60000);
    client_->shut_down();
    sim_.environment.run_for(10000);
    EXPECT_EQ(client_->pending(), 0U);
    int succeeded = 0;
    for (const auto& [body, send] : sends_) {
      EXPECT_EQ(send.results.size(), 1U) << "send " << body;
      for (const SendResult& result : send.results) check(body, send, result);
      succeeded += !send.results.empty() && send.results[0].ok() ? 1 : 0;
    }
    return succeeded;
  }

 private:
  struct Send {
    core::Mode mode = core::Mode::sync;
    milliseconds timeout{};
    std::vector<SendResult> results;
  };

  template <class T>
  T one_of(std::initializer_list<T> values) {
    return values.begin()[random_() % values.size()];
  }
  Reaction reaction() {
    using Kind = Reaction::Kind;
    if (random_() % 3 != 0) return {};
    return {.kind = one_of({Kind::serve, Kind::refuse, Kind::refuse, Kind::silence, Kind::close,
                            Kind::garbage, Kind::half}),
            .delay = one_of<Millis>({0, 0, 600, 3500}),
            .code = one_of(
                {kSystemBusy, kServiceNotAvailable, kTopicNotExist, kMessageIllegal, kGoAway})};
  }
  IoFault fault_of(IoStep step) {
    using Kind = IoFault::Kind;
    if (step == IoStep::connect && random_() % 4 == 0)
      return {one_of({Kind::refused, Kind::failed, Kind::silence})};
    if (step == IoStep::write && random_() % 20 == 0)
      return {one_of({Kind::closed, Kind::failed, Kind::half, Kind::silence})};
    return {};
  }

  std::weak_ptr<producer::PendingSend> begin(const std::string& body) {
    Send& send = sends_[body];
    send.mode = one_of({core::Mode::sync, core::Mode::async, core::Mode::oneway});
    send.timeout = one_of({0ms, 300ms, 3000ms, 3000ms, 3000ms});
    producer::Call call{.message = {.topic = one_of({"T", "T", "T", "new"}), .body = body},
                        .mode = send.mode};
    call.options.timeout = send.timeout;
    if (random_() % 5 == 0) call.options.queue = MessageQueue{one_of({"a", "nobody"}), 0};
    return client_->send(std::move(call),
                         [&send](SendResult result) { send.results.push_back(std::move(result)); });
  }

  void check(const std::string& body, const Send& send, const SendResult& result) const {
    SCOPED_TRACE("send " + body + ": " + (result.error ? result.error->text : "ok"));
    const bool stored = std::ranges::any_of(sim_.brokers, [&body](const auto& broker) {
      return std::ranges::count(broker->stored(), body, &protocol::SendRequest::body) > 0;
    });
    EXPECT_LE(result.time.total, (is_classic_ ? 4 : 1) * send.timeout);
    if (result.ok()) {
      EXPECT_TRUE(send.mode == core::Mode::oneway ? result.attempts.back().sent.has_value()
                                                  : stored);
      return;
    }
    EXPECT_TRUE(result.may_be_stored || !stored);
    EXPECT_NE(result.error->text, "");
    EXPECT_NE(result.error->kind, SendErrorKind::invalid_message);
  }

  std::mt19937 random_;
  bool is_classic_;
  std::map<std::string, Send> sends_;  ///< by the body of the message
  SimCluster sim_{3};
  std::optional<DirectClient> client_;
};

TEST(JavaFaults, EachSendEndsOnceInTimeAndHonestly) {
  for (unsigned seed = 0; seed < 32; ++seed) {
    SCOPED_TRACE(seed);
    const bool on = seed % 2 == 0;
    const int succeeded =
        RandomFaultRun({.rule = producer::ClassicRule{on}}, seed).check_sends(80) +
        RandomFaultRun({.rule = producer::ModernRule{on}}, seed).check_sends(80);
    EXPECT_GT(succeeded, 16);
    EXPECT_LT(succeeded, 144);
  }
}

}  // namespace
}  // namespace sidestep::test
