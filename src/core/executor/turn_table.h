// Builds the turn of a queue list, and owns its memory.
// Spec: spec/strict/selection.md. Not part of the public interface.
#pragma once

#include <vector>

#include "../strict/select.h"

namespace sidestep::core {

class TurnTable {
 public:
  TurnTable() = default;
  TurnTable(const TurnTable&) = delete;  // the brokers point into `places_`
  TurnTable& operator=(const TurnTable&) = delete;

  /// [ST-11] [ST-12] Call it once.
  void build(const std::vector<Queue>& list);

  Turn view() const {
    return {entries_.data(), static_cast<std::uint32_t>(entries_.size()), brokers_.data(),
            static_cast<std::uint32_t>(brokers_.size())};
  }
  const std::vector<TurnBroker>& brokers() const { return brokers_; }

 private:
  std::vector<TurnEntry> entries_;
  std::vector<TurnBroker> brokers_;                 ///< by seat
  std::vector<std::vector<std::uint32_t>> places_;  ///< by seat
};

}  // namespace sidestep::core
