// What an observation does to its broker: the bookings of Java.
#include "core/releases/send_update.h"

#include "send_driver.h"

namespace sidestep::core::test {
namespace {

struct ExpectedBooking {
  What what;
  bool books, isolation, reachable;
};
void expect_table(const SendChoices& choices, Mode mode, bool detector, const std::vector<ExpectedBooking>& table) {
  for (const ExpectedBooking& line : table) {
    const JavaBooking booking = book_java(line.what, mode, 0, choices, detector);
    EXPECT_EQ(booking.books, line.books) << static_cast<int>(line.what);
    EXPECT_EQ(booking.isolation, line.isolation) << static_cast<int>(line.what);
    EXPECT_EQ(booking.reachable, line.reachable) << static_cast<int>(line.what);
  }
}

TEST(Bookings, OfSyncAndOnewaySendsFollowTheTable) {  // [SL-50]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    const bool flag = row->choices.reachable_flag;  // from 5.1.4
    for (const bool detector : {false, true}) {
      const bool remoting = !(detector && std::string_view(row->name) >= "5.2.0");
      expect_table(row->choices, Mode::sync, detector,
                   {{What::answer, true, false, true},
                    {What::interrupted, true, false, true},
                    {What::handed_off, false, false, true},
                    {What::no_address, true, !flag, true},
                    {What::bad_argument, true, !flag, true},
                    {What::broker_error, true, true, !flag},
                    {What::connect_refused, true, true, remoting},
                    {What::silent, true, true, remoting},
                    {What::flow_control, true, true, remoting},
                    {What::cancelled, false, false, true}});
      expect_table(row->choices, Mode::oneway, detector, {{What::handed_off, true, false, true}});
      expect_table(row->choices, Mode::async, detector,
                   {{What::handed_off, true, false, true}, {What::no_address, true, !flag, true}, {What::interrupted, true, false, true}});
    }
  }
}

TEST(Bookings, OfGoAwayAreThoseOfAFailedSendFrom532) {  // [SL-35]
  EXPECT_FALSE(book_java(What::broker_error, Mode::sync, kGoAway, send_choices("5.3.1"), false).reachable);
  EXPECT_TRUE(book_java(What::broker_error, Mode::sync, kGoAway, send_choices("5.3.2"), false).reachable);
  EXPECT_FALSE(book_java(What::broker_error, Mode::sync, kServiceNotAvailable, send_choices("5.3.2"), false).reachable);
}

TEST(Bookings, OfAsyncSendsFollowTheTable) {  // [SL-51]
  for (const SendRow* row : rows_between("4.0.0", "5.4.0")) {
    const bool thrown = row->choices.dispatch == Dispatch::caught && row->choices.reachable_flag;
    const bool own_thrown = thrown && row->choices.own_limit == OwnLimit::dispatch;
    expect_table(row->choices, Mode::async, true,
                 {{What::answer, true, false, true},
                  {What::broker_error, true, true, true},
                  {What::undecodable, true, true, true},
                  {What::send_failed, true, true, true},
                  {What::silent, true, true, true},
                  {What::connect_refused, true, true, !thrown},
                  {What::connect_timed_out, true, true, !thrown},
                  {What::name_not_resolved, true, true, !thrown},
                  {What::no_time, true, true, !thrown},
                  {What::flow_control, true, true, !own_thrown}});
  }
}

TEST(Bookings, OfClosedConnectionsBeginWith512) {  // [SL-26]
  for (const What what : {What::closed_fresh, What::closed_reused}) {
    for (const Mode mode : {Mode::sync, Mode::async}) {
      EXPECT_FALSE(book_java(what, mode, 0, send_choices("4.9.3"), false).books);
      EXPECT_TRUE(book_java(what, mode, 0, send_choices("5.1.2"), false).isolation);
    }
  }
}

TEST(Bookings, OfNamedQueuesExistOnlyForAsyncSends) {  // [SL-53]
  const SendChoices& choices = send_choices("5.4.0");
  EXPECT_FALSE(book_java(What::answer, Mode::sync, 0, choices, false, true).books);
  EXPECT_FALSE(book_java(What::handed_off, Mode::oneway, 0, choices, false, true).books);
  EXPECT_TRUE(book_java(What::answer, Mode::async, 0, choices, false, true).books);
}

}  // namespace
}  // namespace sidestep::core::test
