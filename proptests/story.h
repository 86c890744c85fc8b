// Stories: what happens to a producer and its brokers, as a list of steps. Every list is a story,
// so RapidCheck can generate and shrink stories, and a fuzzer can read them from bytes. play()
// turns a story into events.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <utility>
#include <vector>

#include "core/executor.h"
#include "spec/format/json_form.h"
#include "support/random.h"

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

/// How often a random story has each kind of step.
inline const std::initializer_list<std::pair<std::size_t, StoryStep::Kind>> kStepWeights = {
    {24, StoryStep::send},        {4, StoryStep::pass_time},    {8, StoryStep::broker_works},
    {8, StoryStep::broker_fails}, {6, StoryStep::reply_once},   {4, StoryStep::all_work},
    {3, StoryStep::bad_message},  {7, StoryStep::configure},    {3, StoryStep::change_route},
    {1, StoryStep::name_server},  {1, StoryStep::set_cursor},   {3, StoryStep::reply_now},
    {2, StoryStep::jump_clock},   {1, StoryStep::forget_broker}};

/// No table has more entries.
inline constexpr std::uint8_t kChoices = 32;

struct Story {
  std::uint8_t brokers = 0, queues = 0, delay = 0, tolerance = 0;  ///< choices for the start
  std::vector<StoryStep> steps;
};

/// A story of 1 to 30 steps.
Story random_story(support::Random& random);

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

/// The events of a story on the core, without expectations.
spec::Case case_of(const Story& story, const core::Rule& rule, bool latency_switch = true,
                   StoryLimits limits = {});

}  // namespace sidestep::proptests
