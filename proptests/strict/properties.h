// The properties that users can rely on, each as one or more functions. The property tests and the
// fuzzers call them. formal/strict/Properties.v has the proved ones under the same names, and
// docs/properties.md lists them.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "proptests/strict/observer.h"

namespace sidestep::proptests {

struct Finding {
  enum Kind : std::uint8_t {
    /// the property's premise is not met or, for properties 3, 5 and 6, is met only by brokers
    /// without any fault
    vacuous,
    holds,
    broken,
  };
  Kind kind = vacuous;
  std::string why{};      ///< if broken: what happened
  std::size_t event = 0;  ///< if broken in a history: the number of the event, from 1
};

/// All that happens to one producer.
struct History {
  Settings settings;
  std::vector<Event> events;
};

namespace properties {

/// 1. The central invariant (spec/invariant.md): a first attempt never goes to an isolated broker,
/// and a retry only if each broker of the list is isolated or tried.
Finding isolated_broker_is_never_chosen(const Transition& m);
/// 2. While another broker works, a broker that has failed has a gap of 0.5 s between first
/// attempts, and a much worse one 2 s. The gap of a slow broker grows with its delay.
Finding unhealthy_broker_is_avoided(const Transition& m);
/// 3. A broker without an attempt for 30 s and 30 selections, or one that responds within the
/// tolerance, gets its share.
Finding recovered_broker_gets_share(const Transition& m);
/// 4. A send does not give up or go back while it can try another broker. A retry
/// prefers a broker whose last response was good. Transition::may_revisit() is the exception.
Finding tries_every_broker(const Transition& m);
/// 5. A broker that is about as fast as the fastest gets its share, however slow that is.
Finding equal_shares(const Transition& m);
/// 6. A broker keeps its share after one slow response, and after errors that are about a message
/// or a topic.
Finding outlier_keeps_share(const Transition& m);
/// 7. At most 1 + retries attempts may reach a broker without being throttled or told to go away.
/// None follows a confirmation or a final error, and each has its hedging delay before another one
/// starts.
Finding attempts_are_bounded(const Transition& m);
/// 8. A send ends once and in time. It reports "stored" if and only if a confirmation has arrived.
Finding one_accurate_result(const Transition& m);
/// 9. The chosen queue is in the topic's list.
Finding chosen_queue_exists(const Transition& m);
/// 4. A send fails only if it lacks time, an attempt, a route or a broker, or after a final error.
Finding fails_for_a_reason(const Transition& m);
/// 5. No queue is chosen for two first attempts while a queue that is about as fast has had none.
Finding no_double_share(const Transition& m);
/// 9. Each attempt of a send to a named queue goes to this queue.
Finding named_queue_is_kept(const Transition& m);
/// 9. A send to a named queue starts no attempt while another one is open.
Finding named_send_never_hedges(const Transition& m);
/// 2. A broker that has failed or is busy has a gap of 0.5 s between first attempts, given any
/// broker that is new or stores.
Finding failed_broker_is_skipped(const Transition& m);
/// 8. A send ends at once when no attempt is open and none may start.
Finding hopeless_send_ends(const Transition& m);
/// 7. At most 1 + retries attempts can store the message.
Finding copies_are_bounded(const Transition& m);

// These three are tested and fuzzed, but not proved.

/// 7. While all its results are throttled, a send revisits brokers at most 5 times a second,
/// after a burst of 12. In its last 2 s, where back-offs shrink, it may do so 24 more times.
/// With a per-attempt timeout below 200 ms, that limit holds for each broker, and in the total a
/// hedged request takes one such timeout instead of 200 ms.
Finding request_rate_is_bounded(const Transition& m);

/// 7. A send backs off before it tries again at the broker that has just failed, but for half of
/// its time at most.
Finding retry_pauses(const Transition& m);

/// 9. A second run, at a later date and with other broker names in the same order, has the same
/// actions.
Finding names_and_dates_do_not_matter(const History& history);

}  // namespace properties

struct Property {
  int number;
  std::string_view name;
  Finding (*check)(const Transition&);
};

/// The properties of one run.
inline constexpr std::array<Property, 18> kProperties{
    {{1, "isolated_broker_is_never_chosen", properties::isolated_broker_is_never_chosen},
     {2, "unhealthy_broker_is_avoided", properties::unhealthy_broker_is_avoided},
     {3, "recovered_broker_gets_share", properties::recovered_broker_gets_share},
     {4, "tries_every_broker", properties::tries_every_broker},
     {5, "equal_shares", properties::equal_shares},
     {6, "outlier_keeps_share", properties::outlier_keeps_share},
     {7, "attempts_are_bounded", properties::attempts_are_bounded},
     {8, "one_accurate_result", properties::one_accurate_result},
     {9, "chosen_queue_exists", properties::chosen_queue_exists},
     {4, "fails_for_a_reason", properties::fails_for_a_reason},
     {5, "no_double_share", properties::no_double_share},
     {9, "named_queue_is_kept", properties::named_queue_is_kept},
     {9, "named_send_never_hedges", properties::named_send_never_hedges},
     {2, "failed_broker_is_skipped", properties::failed_broker_is_skipped},
     {7, "copies_are_bounded", properties::copies_are_bounded},
     {7, "request_rate_is_bounded", properties::request_rate_is_bounded},
     {7, "retry_pauses", properties::retry_pauses},
     {8, "hopeless_send_ends", properties::hopeless_send_ends}}};

/// This property compares two runs, so it has no check for a single transition.
inline constexpr Property kNamesAndDates{9, "names_and_dates_do_not_matter", nullptr};

/// Checks kProperties on the history of one producer.
class PropertyCheck {
 public:
  explicit PropertyCheck(const Settings& settings) : observer_(settings) {}

  void step(const Event& event, const Outcome& outcome);

  /// For each of kProperties: where it was first broken, or else whether its premise was ever met.
  const std::array<Finding, kProperties.size()>& findings() const { return findings_; }
  /// Names the property that was broken first, with the event and what happened. Empty if none is
  /// broken.
  const std::string& first_broken() const { return first_broken_; }

 private:
  void check(const Transition& transition);

  Observer observer_;
  std::size_t events_ = 0;
  std::array<Finding, kProperties.size()> findings_;
  std::string first_broken_;
};

}  // namespace sidestep::proptests
