// Lets the sends of a burst wait in the producer. In a socket their wait would count against the broker. [PR-55]
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>

#include "net/sends/sends.h"

namespace sidestep::net {

class Backlog {
 public:
  /// `window`: see Settings::window; at least 1. The other arguments must outlive this object.
  Backlog(Environment& environment, Rule& rule, Sends& sends, std::size_t window)
      : environment_(&environment), rule_(&rule), sends_(&sends), window_(window) {}

  /// Starts a send now, or when its window has room. `done` is called exactly once, possibly from within this function.
  void begin(SendOrder&& order, SendCallback done);
  /// Ends every waiting send with `cancelled` [PR-23].
  void cancel_all();

 private:
  using Number = std::uint64_t;                        ///< of a send; later sends have higher numbers
  using Target = std::pair<std::string, std::string>;  ///< a topic, and the broker of the queue that the user chose, if any

  struct Waiting {
    SendOrder order;
    SendCallback done;
    Millis called;
    std::unique_ptr<Timer> limit;
  };
  /// The sends to one target.
  struct Line {
    Target target;
    std::set<Number> window{};  ///< the sends that have started, have not ended, and were not overtaken
    std::map<Number, Waiting> waiting{};
    std::unique_ptr<Timer> next{};  ///< set until the next sends start
  };
  using SharedLine = std::shared_ptr<Line>;

  SharedLine line_of(const SendOrder& order);
  void start(const SharedLine& line, Number number, SendOrder&& order, SendCallback done);
  void wait(const SharedLine& line, Number number, SendOrder&& order, SendCallback done);
  /// Ends a send, if it still waits. `line` may be null.
  void give_up(const SharedLine& line, Number number, SendError error);
  /// Call this after a send has left its line.
  void go_on(const SharedLine& line);
  void fill_window(const SharedLine& line);

  Environment* environment_;
  Rule* rule_;
  Sends* sends_;
  std::size_t window_;
  Number last_ = 0;
  std::map<Target, SharedLine> lines_;  ///< none is empty
};

}  // namespace sidestep::net
