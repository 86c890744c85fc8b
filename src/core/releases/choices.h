// What differs between Java releases in selection and fault table.
// Spec: spec/releases/rows.md. The choices of each release: selection_rows.h.
#pragma once

#include "../common/types.h"

namespace sidestep::core {

/// How an index counter starts and steps (IX-1 .. IX-6).
enum class CounterKind : std::uint8_t {
  abs_or_zero,       ///< stores the absolute value, and 0 after the largest int32
  abs_stored,        ///< stores the absolute value, and gets stuck at the overflow
  abs_returned,      ///< returns the absolute value, so it counts down after the overflow
  masked,            ///< returns the value without its sign bit
  masked_any_start,  ///< the same, but it may start below 0
};

/// How an index becomes a position (IX-7).
enum class PositionKind : std::uint8_t {
  abs_clamped,  ///< |i| mod n, or 0 if that is negative
  remainder,    ///< i rem n; a negative position is an index fault
};

/// How often the probes step the counter while the latency switch is off (SE-6).
enum class Probe : std::uint8_t {
  local,   ///< once a selection; the probes count on with a copy of the index
  counter  ///< once a probe
};

/// With the latency switch on: whether the chosen broker must be the last broker, may be it, or
/// must not be it (SE-8).
enum class LastBroker : std::uint8_t { required, ignored, avoided };

/// With the latency switch on: what the selection does if no broker of the list is available
/// (SE-11, SE-18).
enum class Fallback : std::uint8_t {
  /// pick a broker from the fault table and overwrite an entry of the shared list (SE-12)
  pick_overwrite,
  pick_copy,  ///< pick a broker from the fault table and return a new queue (SE-14)
  tiers,      ///< look for a reachable broker of the list (SE-18)
};

/// Whether an update always sets the end of the isolation, or only moves it later (FT-6, FT-7).
enum class UpdateKind : std::uint8_t { overwrite, extend };

/// Whether a broker is available as soon as its isolation is over, or must also be reachable (FT-9,
/// FT-10).
enum class Availability : std::uint8_t { time, time_and_reachable };

/// The choices of a Java release in selection and fault table. The defaults are those of the newest
/// release.
struct SelectionChoices {
  CounterKind counter = CounterKind::masked_any_start;
  PositionKind position = PositionKind::remainder;
  Probe off_probe = Probe::counter;
  LastBroker last = LastBroker::avoided;
  Fallback fallback = Fallback::tiers;
  bool pick_shuffles = true;  ///< pick shuffles the items first (FT-22, FT-25)
  /// pick returns the first reachable item (FT-25), not one of the better half (FT-23)
  bool pick_reachable = true;
  /// the search for the write queue number skips queue data without write permission (SE-22)
  bool writable_only = false;
  bool static_topics = true;  ///< a queue mapping can be the source of the list (QL-5)
  /// a refresh without queue data installs the new publish info and fails afterwards (RT-13)
  bool installs_first = false;
  UpdateKind update = UpdateKind::extend;
  Availability availability = Availability::time;
  bool short_latency_table = true;  ///< the latency table of FT-3, not that of FT-2
  bool detector = true;             ///< there is a detector (DT-1)
};

}  // namespace sidestep::core
