// Runs one send of a model against random replies, and so predicts what the producer does.
#pragma once

#include "client/proptests/wire.h"
#include "model/strict/model.h"

namespace sidestep::proptests {

struct Prediction {
  std::deque<Reply> replies;  ///< that the brokers must give to the requests
  std::vector<WireRequest> requests;
  Millis end = 0;
  bool is_ok = false;
  bool may_be_stored = false;
};

/// The model of one producer.
class Predictor {
 public:
  /// The rule gets `random_number` whenever it draws one.
  Predictor(const client::Settings& settings, const Route& route, std::int32_t random_number);

  /// A send that begins at `now`, while the brokers in `down` refuse connections. The name server
  /// does not respond any more. Call it inside a property, because it generates the replies.
  Prediction predict(const client::Call& call, Millis now, const std::set<std::string>& down);

 private:
  /// A request that has no outcome yet.
  struct Open {
    std::string broker;
    std::size_t reply;  ///< its index in Prediction::replies
    Millis start;
    bool is_on_fresh_connection;
  };

  void run_strict();
  events::Begin strict_options() const;
  Open transmit(const MessageQueue& queue, Millis now);
  Millis arrival_of(const Open& open) const;
  Reply deliver(const Open& open);
  void abandon(const Open& open);

  bool is_async() const { return call_.mode == core::strict::Mode::async; }
  bool is_oneway() const { return call_.mode == core::strict::Mode::oneway; }
  Millis timeout() const;
  std::int32_t retries() const { return is_async() ? settings_.async_retries : settings_.retries; }

  client::Settings settings_;
  model::strict::Producer strict_;
  std::set<std::string> connected_;

  // Of the current send.
  client::Call call_;
  std::set<std::string> down_;
  Prediction prediction_;
};

}  // namespace sidestep::proptests
