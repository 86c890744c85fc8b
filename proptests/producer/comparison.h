// Plays the same rounds with the producer on scripted servers, and with its model.
#pragma once

#include <variant>

#include "proptests/producer/prediction.h"

namespace sidestep::proptests {

using SendEnd = std::variant<producer::SendResult, producer::SendError>;

SendEnd send_to(auto& producer, const Destination& destination) {
  using producer::test::kMessage;
  try {
    if (destination.queue) return producer.send(kMessage, *destination.queue);
    if (destination.key) return producer.send_by_key(kMessage, *destination.key);
    return producer.send(kMessage);
  } catch (const producer::SendError& error) {
    return error;
  }
}

inline core::Millis in_ms(Time time) {
  return time.time_since_epoch() / std::chrono::milliseconds(1);
}

template <class Rule>
class Comparison {
 public:
  struct Both {
    Observation expected, actual;
  };

  Comparison(const Options& options, PublishedRoute first_route, std::size_t name_servers);
  Both play(const Round& round);

 private:
  producer::test::Scripted<Rule> scripted_;
  Predictor model_;
  PublishedRoute route_;
};

}  // namespace sidestep::proptests
