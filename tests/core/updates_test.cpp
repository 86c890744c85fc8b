// What an observation does to its broker: the updates of Java.
#include "core/releases/send_update.h"

#include "send_driver.h"

namespace sidestep::core::test {
namespace {

struct ExpectedUpdate {
  ObservationKind what;
  bool updates, isolation, reachable;
};
void expect_table(const SendChoices& choices, Mode mode, bool detector,
                  const std::vector<ExpectedUpdate>& table) {
  for (const ExpectedUpdate& line : table) {
    const UpdateFlags update = update_flags(line.what, mode, 0, choices, detector);
    EXPECT_EQ(update.updates, line.updates) << static_cast<int>(line.what);
    EXPECT_EQ(update.isolation, line.isolation) << static_cast<int>(line.what);
    EXPECT_EQ(update.reachable, line.reachable) << static_cast<int>(line.what);
  }
}

TEST(Updates, OfSyncAndOnewaySendsFollowTheTable) {  // [SL-50]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    const bool flag = row->choices.reachable_flag;  // from 5.1.4
    for (const bool detector : {false, true}) {
      const bool remoting = !(detector && std::string_view(row->name) >= "5.2.0");
      expect_table(row->choices, Mode::sync, detector,
                   {{ObservationKind::answer, true, false, true},
                    {ObservationKind::interrupted, true, false, true},
                    {ObservationKind::handed_off, false, false, true},
                    {ObservationKind::no_address, true, !flag, true},
                    {ObservationKind::bad_argument, true, !flag, true},
                    {ObservationKind::broker_error, true, true, !flag},
                    {ObservationKind::connect_refused, true, true, remoting},
                    {ObservationKind::silent, true, true, remoting},
                    {ObservationKind::flow_control, true, true, remoting},
                    {ObservationKind::cancelled, false, false, true}});
      expect_table(row->choices, Mode::oneway, detector,
                   {{ObservationKind::handed_off, true, false, true}});
      expect_table(row->choices, Mode::async, detector,
                   {{ObservationKind::handed_off, true, false, true},
                    {ObservationKind::no_address, true, !flag, true},
                    {ObservationKind::interrupted, true, false, true}});
    }
  }
}

TEST(Updates, OfGoAwayAreThoseOfAFailedSendFrom532) {  // [SL-35]
  EXPECT_FALSE(
      update_flags(ObservationKind::broker_error, Mode::sync, kGoAway, send_choices("5.3.1"), false)
          .reachable);
  EXPECT_TRUE(
      update_flags(ObservationKind::broker_error, Mode::sync, kGoAway, send_choices("5.3.2"), false)
          .reachable);
  EXPECT_FALSE(update_flags(ObservationKind::broker_error, Mode::sync, kServiceNotAvailable,
                            send_choices("5.3.2"), false)
                   .reachable);
}

TEST(Updates, OfAsyncSendsFollowTheTable) {  // [SL-51]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    const bool thrown = row->choices.dispatch == Dispatch::caught && row->choices.reachable_flag;
    const bool own_thrown = thrown && row->choices.own_limit == OwnLimit::dispatch;
    expect_table(row->choices, Mode::async, true,
                 {{ObservationKind::answer, true, false, true},
                  {ObservationKind::broker_error, true, true, true},
                  {ObservationKind::undecodable, true, true, true},
                  {ObservationKind::send_failed, true, true, true},
                  {ObservationKind::silent, true, true, true},
                  {ObservationKind::connect_refused, true, true, !thrown},
                  {ObservationKind::connect_timed_out, true, true, !thrown},
                  {ObservationKind::name_not_resolved, true, true, !thrown},
                  {ObservationKind::no_time, true, true, !thrown},
                  {ObservationKind::flow_control, true, true, !own_thrown}});
  }
}

TEST(Updates, OfClosedConnectionsBeginWith512) {  // [SL-26]
  for (const ObservationKind what :
       {ObservationKind::closed_fresh, ObservationKind::closed_reused}) {
    for (const Mode mode : {Mode::sync, Mode::async}) {
      EXPECT_FALSE(update_flags(what, mode, 0, send_choices("4.9.3"), false).updates);
      EXPECT_TRUE(update_flags(what, mode, 0, send_choices("5.1.3"), false).isolation);
    }
  }
}

TEST(Updates, OfNamedQueuesExistOnlyForAsyncSends) {  // [SL-53]
  const SendChoices& choices = send_choices("5.4.0");
  EXPECT_FALSE(update_flags(ObservationKind::answer, Mode::sync, 0, choices, false, true).updates);
  EXPECT_FALSE(
      update_flags(ObservationKind::handed_off, Mode::oneway, 0, choices, false, true).updates);
  EXPECT_TRUE(update_flags(ObservationKind::answer, Mode::async, 0, choices, false, true).updates);
}

}  // namespace
}  // namespace sidestep::core::test
