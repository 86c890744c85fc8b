// Stories: what happens to a producer and its brokers, as a list of steps. Every list is a story,
// so RapidCheck can generate and shrink stories, and a fuzzer can read them from bytes. play()
// turns a story into events.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "conform/json/json_form.h"
#include "conform/properties.h"
#include "core/executor.h"

namespace sidestep::proptests {

/// `who`, `what` and `when` choose from the tables in story.cpp. In each table the first entry is
/// the simplest.
struct StoryStep {
  enum Kind : std::uint8_t {
    send,          ///< some sends, with a gap between them
    pass_time,     ///< replies and timers come in time
    broker_works,  ///< from now on, one broker stores after some delay
    broker_fails,  ///< from now on, one broker gives some reply after some delay
    reply_once,    ///< the same for the next attempt at one broker
    all_work,      ///< from now on, all brokers store after some delay
    bad_message,   ///< one send gets the same reply from every broker
    configure,     ///< one setting of the later sends changes
    change_route,  ///< one broker gets another number of queues, perhaps while a send is open
    name_server,   ///< from now on, route queries take some time, or fail
    set_cursor,
    // Only for `strict`: a Java client has no such events.
    reply_now,   ///< any reply to any attempt, open or not
    jump_clock,  ///< the client is held up, or its clock is set back
    forget_broker,
    kinds,
  };
  Kind kind = send;
  std::uint8_t who = 0, what = 0, when = 0;
};

/// No table has more entries.
inline constexpr std::uint8_t kChoices = 32;

struct Story {
  std::uint8_t brokers = 0, queues = 0, delay = 0, tolerance = 0;  ///< choices for the start
  std::vector<StoryStep> steps;
};

/// Executes events.
using Subject = std::function<core::Outcome(const core::Event&)>;

core::Settings settings_of(const Story& story, const core::Rule& rule, bool latency_switch = true);

/// How large a story may become.
struct StoryLimits {
  std::size_t events = 6000;
  std::size_t brokers = 17;    ///< at most 17
  std::int32_t queues = 1000;  ///< in one list; at least 4 for each broker
};

/// Gives the events of the story to the subject, and reacts to its outcomes as brokers and timers
/// would.
void play(const Story& story, const core::Rule& rule, const Subject& subject,
          StoryLimits limits = {});

/// The core, with the properties checked after each event.
class CheckedCore {
 public:
  CheckedCore(const core::Rule& rule, const core::Settings& settings)
      : core_(rule, settings), check_(rule, settings) {}
  core::Outcome operator()(const core::Event& event);
  const conform::PropertyCheck& check() const { return check_; }

 private:
  core::Executor core_;
  conform::PropertyCheck check_;
  std::vector<std::string> isolated_;
};

/// The events of a story on the core, without expectations.
conform::Case case_of(const Story& story, const core::Rule& rule, bool latency_switch = true);

/// The name of the property that conform::kProperties lacks, because it compares two runs.
inline constexpr std::string_view kNamesAndDates = "names_and_dates_do_not_matter";

/// What each property says about the core in this story, by the name of the property.
std::map<std::string_view, conform::Finding::Kind> findings_in(const Story& story,
                                                               const core::Rule& rule,
                                                               bool latency_switch = true);

/// What the property with this name says about the core in this case.
conform::Finding finding_of(std::string_view property, const core::Rule& rule,
                            const conform::Case& c);

/// The case up to the event that breaks the property, without the events that the core ignores. Its
/// `why` says what happened.
conform::Case cut_at_break(std::string_view property, const core::Rule& rule, conform::Case c);

/// The case in words: one line for each event and its outcome, with the time.
std::string in_words(const core::Rule& rule, const conform::Case& c);

}  // namespace sidestep::proptests
