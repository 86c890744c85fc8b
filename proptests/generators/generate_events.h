// Generates random events one by one. It executes them on a core, so that later events suit earlier
// outcomes: an answer for a send that waits, or the moment at which an isolation ends.
#pragma once

#include <map>
#include <optional>
#include <set>

#include "proptests/generators/generate.h"

namespace sidestep::proptests {

class EventSource {
 public:
  EventSource(support::Random& random, const GenerateOptions& options,
              const core::Settings& settings);
  /// The next event. nullopt: the chosen event was ill-formed, try again.
  std::optional<core::Event> next();

  /// next() in two parts, for callers that change the event in between. draw() may return an
  /// ill-formed event, and step() executes it.
  core::Event draw();
  core::Outcome step(const core::Event& event);

 private:
  using Maker = core::Event (EventSource::*)();
  struct WeightedKind {
    std::string_view word;
    std::size_t weight;
    Maker make;
  };

  core::Event clock();
  core::Event entropy();
  core::Event cursor();
  core::Event route();
  core::Event validate();
  core::Event begin();
  core::Event select();
  core::Event observe();
  core::Event timer();
  core::Event detect();
  core::Event remove();
  core::Event turn_switch();
  core::Event pick();

  core::Event java_observation();
  core::Event strict_observation();
  core::Event send_event(std::int32_t slot);
  core::Event send_route(std::int32_t slot);
  core::Event cancel_send(std::int32_t slot);
  core::Event expire_wait(std::int32_t slot);
  core::QueueName named_queue();
  core::Observe random_observation();
  std::int64_t duration();
  std::string broker();
  std::int32_t slot() { return random_.percent(85) ? 0 : 1; }

  bool strict() const { return options_.rule->strict(); }
  /// Only for Java releases.
  const core::SelectionChoices& choices() const { return options_.rule->selection->choices; }
  bool offered(std::string_view word) const { return options_.events.contains(word); }
  core::Snapshot state();
  void track(const core::Event& event, const core::Outcome& outcome);
  void track_action(std::int32_t slot, const core::Outcome& action);

  support::Random& random_;
  NamePool names_;
  const GenerateOptions& options_;
  std::vector<const WeightedKind*> kinds_;  ///< the offered kinds of events
  std::size_t total_weight_ = 0;
  core::Executor executor_;
  std::int64_t now_ = 0;
  std::map<std::string, core::RouteData> routes_;  ///< the last route of each topic
  /// by slot: the latest action of its send; for Java releases not a Waiting
  std::map<std::int32_t, core::Outcome> sends_;
  std::map<std::int32_t, std::int64_t> ends_;  ///< `strict`, by slot: when its send needs a timer
  /// `strict`, by slot: their numbers
  std::map<std::int32_t, std::set<std::int32_t>> open_attempts_;
  std::map<std::int32_t, std::string> send_topics_;
  core::Observe last_observation_;  ///< the last observation of any send
};

}  // namespace sidestep::proptests
