// How the send queue completes the members of a batch, and when it frees them.
#include "producer/sends/send_queue.h"

#include <gtest/gtest.h>

namespace sidestep::test {
namespace {

class BatchCompletion : public ::testing::Test {
 protected:
  using WeakSend = std::weak_ptr<producer::PendingSend>;

  /// Pushes a send, and takes it as the producer's thread would.
  WeakSend push(std::size_t bytes = 1, producer::SendCallback callback = [](auto&&) {}) {
    const auto send = std::make_shared<producer::PendingSend>(
        producer::Call{.message = {.topic = "T", .body = std::string(bytes, 'x')}});
    send->caller.callback = std::move(callback);
    queue_.push(send);
    queue_.take(1);
    return send;
  }
  void complete(const WeakSend& a, const WeakSend& b) {
    const std::array members{a.lock().get(), b.lock().get()};
    queue_.complete(members);
  }

  std::function<void()> posted_;
  producer::SendQueue queue_{{}, [] {}, [this](auto work) { posted_ = work; }};
};

TEST_F(BatchCompletion, EachPushFreesOneSmallMemberAndAnEmptyQueueKeepsNone) {
  const WeakSend a = push(), b = push(), c = push();
  complete(a, b);
  EXPECT_FALSE(a.expired());
  const WeakSend d = push();
  EXPECT_TRUE(a.expired());
  EXPECT_FALSE(b.expired());
  complete(c, d);
  EXPECT_TRUE(b.expired() && c.expired() && d.expired());
}

TEST_F(BatchCompletion, LargeMembersAndSelectorsAreFreedAtOnce) {
  const WeakSend small = push(), large = push(producer::kSmallMessage + 1);
  push();
  const auto index = std::make_shared<std::size_t>();
  small.lock()->options.selector = [index](auto) { return *index; };
  complete(small, large);
  EXPECT_TRUE(large.expired());
  EXPECT_EQ(index.use_count(), 1);
}

// [PR-41]
TEST_F(BatchCompletion, ACallbackThatThrowsStopsNeitherTheOthersNorAFlush) {
  std::string events;
  const WeakSend a = push(1, [](auto&&) { throw std::runtime_error("from the callback"); });
  const WeakSend b = push(1, [&events](auto&&) { events += "callback, "; });
  queue_.on_all_ended([&events] { events += "flush"; });
  complete(a, b);
  EXPECT_THROW(posted_(), std::runtime_error);
  EXPECT_EQ(events, "callback, flush");
}

}  // namespace
}  // namespace sidestep::test
