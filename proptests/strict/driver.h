// Executes events with the classes of <sidestep/strict.h>.
//
// This header only declares these classes. So the mutants and the comparison with Coq get their
// own variant of the rule by compiling driver.cpp once more.
#pragma once

#include <memory>
#include <set>

#include "model/strict/events.h"

namespace sidestep::proptests {

struct Outcome {
  events::Action action{};
  std::set<std::string> isolated{};   ///< the topic's isolated brokers, if the rule may choose
  std::set<std::string> forgotten{};  ///< tried brokers that nothing uses any more
  /// for a Report: the number of its attempt, which the event may leave open
  std::int32_t reported_attempt = 0;
  std::string isolations{};  ///< until when each of `isolated` is so, if Driver::explains is set
};

}  // namespace sidestep::proptests

namespace sidestep::strict {

class Strategy;
class Send;

class Driver {
 public:
  explicit Driver(const events::Settings& settings);
  ~Driver();

  proptests::Outcome step(const events::Event& event);

  bool explains = false;  ///< whether an outcome describes the isolations

  Strategy& strategy() { return *strategy_; }
  /// nullptr: the slot has no open send.
  Send* send_in(std::int32_t slot);
  /// Unlike Strategy::cursor(), this does not initialize an unset cursor. The topic must have a
  /// route.
  std::optional<std::int32_t> cursor(const std::string& topic) const;

 private:
  struct Caller;

  std::unique_ptr<Strategy> strategy_;
  std::map<std::int32_t, std::unique_ptr<Send>> sends_;
  std::set<std::string> tried_;
  core::Millis now_ = 0;
};

}  // namespace sidestep::strict
