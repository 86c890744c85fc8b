// The properties that users can rely on, each as one function. Property tests, fuzzers and
// `sidestep explain` call these functions. formal/strict/Properties.v has the same ones under the
// same names, and docs/properties.md has them in words.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>

#include "conform/observer.h"

namespace sidestep::conform {

struct Finding {
  enum Kind : std::uint8_t {
    /// the condition of the property is not met. For 3, 5 and 6 also: only brokers without any
    /// trouble meet it
    not_at_stake,
    holds,
    broken,
  };
  Kind kind = not_at_stake;
  std::string why{};      ///< if broken: what happened
  std::size_t event = 0;  ///< if broken in a history: the number of the event, from 1
};

namespace properties {

/// 1. An isolated broker is never chosen while the list has a broker that is neither isolated nor
/// tried.
Finding isolated_broker_is_never_chosen(const SendMoment& m);
/// 2. Beside a broker that works, a broker that has failed rests for 0.5 s between first attempts,
/// and a much worse one for 2 s.
Finding avoidance(const SendMoment& m);
/// 3. A broker that has rested for 30 s and 30 selections, or that answers within the tolerance,
/// gets its turn.
Finding return_(
    const SendMoment& m);  // NOLINT(readability-identifier-naming): `return` is a keyword
/// 4. A send does not give up, go back or dawdle while it can try another broker. A retry prefers a
/// broker whose last answer was good.
Finding delivery(const SendMoment& m);
/// 5. A broker that is about as fast as the fastest gets its turn, however slow that is.
Finding equal_shares(const SendMoment& m);
/// 6. A broker keeps its turn after one slow answer, after one rejection, and after errors that are
/// about a message or a topic.
Finding no_harm(const SendMoment& m);
/// 7. At most 1 + retries attempts may reach a broker. None follows a confirmation, and the first
/// has its cap for itself.
Finding copies(const SendMoment& m);
/// 8. A send ends once and in time. It reports "stored" if and only if a confirmation has arrived.
Finding one_honest_result(const SendMoment& m);
/// 9. The chosen queue is in the topic's list.
Finding chosen_queue_exists(const SendMoment& m);
/// 9. A second run, at a later date and with other broker names in the same order, has the same
/// actions.
/// The events are those of sends, the clock, cursors, removals, and routes with plain queue data.
Finding names_and_dates_do_not_matter(const core::Rule& rule, const core::Settings& settings,
                                      const std::vector<core::Event>& events);

}  // namespace properties

struct Property {
  int number;
  std::string_view name;
  Finding (*check)(const SendMoment&);
};

/// The properties of one run.
inline constexpr std::array<Property, 9> kProperties{
    {{1, "isolated_broker_is_never_chosen", properties::isolated_broker_is_never_chosen},
     {2, "avoidance", properties::avoidance},
     {3, "return_", properties::return_},
     {4, "delivery", properties::delivery},
     {5, "equal_shares", properties::equal_shares},
     {6, "no_harm", properties::no_harm},
     {7, "copies", properties::copies},
     {8, "one_honest_result", properties::one_honest_result},
     {9, "chosen_queue_exists", properties::chosen_queue_exists}}};

/// Checks kProperties on the history of one producer.
class PropertyCheck {
 public:
  PropertyCheck(const core::Rule& rule, const core::Settings& settings)
      : observer_(rule, settings) {}

  /// `isolated`: what core::Executor::step() gives for this event. Without it, property 1 is not
  /// checked.
  void step(const core::Event& event, const core::Outcome& outcome,
            const std::vector<std::string>& isolated);

  /// For each of kProperties: where it was first broken, or else whether it was ever at stake.
  const std::array<Finding, kProperties.size()>& findings() const { return findings_; }
  /// Names the property that was broken first, with the event and what happened. Empty if none is
  /// broken.
  const std::string& first_broken() const { return first_broken_; }

 private:
  Observer observer_;
  std::size_t events_ = 0;
  std::array<Finding, kProperties.size()> findings_;
  std::string first_broken_;
};

}  // namespace sidestep::conform
