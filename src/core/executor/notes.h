// A trace that records a selection of a Java release in words, for `sidestep explain`.
#pragma once

#include <vector>

#include "../event.h"
#include "../releases/selection.h"

namespace sidestep::core {

/// A reason in words, with its requirement.
const char* describe_reason(JavaReason reason);

struct NotesTrace {
  std::vector<ProbeNote>* notes = nullptr;
  void probe(std::int32_t index, std::uint32_t position, JavaReason reason) const {
    notes->push_back({index, position, describe_reason(reason)});
  }
  void rule(JavaReason reason) const {
    notes->push_back({0, kNoPosition, describe_reason(reason)});
  }
};

}  // namespace sidestep::core
