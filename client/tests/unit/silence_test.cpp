// What a connection does while its server is silent. [PR-7]
#include "sidestep/client/sender/silence.h"

#include <gtest/gtest.h>

namespace sidestep::test {
namespace {

TEST(Silence, EachStateHasItsAction) {
  using namespace std::chrono_literals;
  using Action = client::SilenceAction;
  using enum client::SilenceStage;
  using enum client::SuccessorState;
  struct Row {
    client::SilenceFacts facts;
    Action action;
  };
  const Row table[] = {
      // A ping comes first, even if the watchdog is late.
      {{499ms, waiting}, Action::wait},
      {{500ms, waiting}, Action::ping},
      {{.duration = 1h, .has_requests = false, .is_retransmitting = true}, Action::ping},

      // Then a successor shows whether the server works.
      {{749ms, pinged, none}, Action::wait},
      {{750ms, pinged, none}, Action::open_successor},
      {{1h, pinged, none}, Action::open_successor},
      {{800ms, pinged, working}, Action::hand_over},

      // While the server itself is silent, the connection stays for as long as it has requests.
      {{.duration = 1h, .stage = pinged, .successor = pending, .is_retransmitting = true},
       Action::wait},
      {{.duration = 9999ms, .stage = pinged, .successor = pending, .has_requests = false},
       Action::wait},
      {{.duration = 10s, .stage = pinged, .successor = pending, .has_requests = false},
       Action::close},

      // If only this connection is silent, it closes when TCP or the time shows that it is dead.
      {{.duration = 800ms, .stage = handed_over, .is_retransmitting = true}, Action::close},
      {{9999ms, handed_over}, Action::wait},
      {{10s, handed_over}, Action::close},
      {{.duration = 19999ms, .stage = handed_over, .upload_bytes = 1'000'000}, Action::wait},
      {{.duration = 20s, .stage = handed_over, .upload_bytes = 1'000'000}, Action::close},
  };
  for (std::size_t i = 0; i < std::size(table); ++i)
    EXPECT_EQ(on_silence(table[i].facts), table[i].action) << "row " << i;
}

}  // namespace
}  // namespace sidestep::test
