// What a selection of the Java releases reads and what it returns.
// Spec: spec/releases/selection.md (SE-1, SE-2).
#pragma once

#include "counter.h"
#include "fault_table.h"

namespace sidestep::core {

/// The queue list of a topic, in its order.
struct JavaQueueList {
  const Queue* data = nullptr;
  std::uint32_t size = 0;
};

/// The brokers with a fault item, in the order in which pick reads them.
struct TableOrder {
  const BrokerId* data = nullptr;
  std::uint32_t size = 0;
};

/// [SE-21] A value in `write_nums` that means a null error.
inline constexpr std::int32_t kWriteNumsNull = -0x7FFFFFFF - 1;

/// What a selection reads: the topic's queues and the health of the brokers.
struct JavaSelectionView {
  JavaQueueList list;
  JavaFaultTable table;  ///< has an element for every broker in `list` and in `order`
  TableOrder order;
  /// each broker's write queue number in the topic; -1: none
  const std::int32_t* write_nums = nullptr;
};

/// What the caller of a selection supplies.
struct JavaSelectionRequest {
  Millis now = 0;
  Counter cursor;       ///< the counter of the caller slot
  Counter pick_cursor;  ///< its counter of pick
  RandomNumbers random_numbers;
  BrokerId last = kNoBroker;  ///< the last broker
  bool reset = false;         ///< reset the counter first
  bool latency_switch = true;
};

/// The error with which a selection or a pick ends.
enum class JavaFault : std::uint8_t { none, arithmetic, index };

/// [SE-2] The outcome of a selection, and the effects that the caller applies.
struct JavaSelectionResult {
  JavaFault fault = JavaFault::none;
  Queue queue;  ///< set unless there is a fault; the id may be negative [SE-13]
  /// the position of `queue` in the list; kNoPosition: it is not in the list
  std::uint32_t position = kNoPosition;
  Counter cursor;                           ///< the new counter
  Counter pick_cursor;                      ///< the new counter of pick
  std::uint32_t drawn = 0;                  ///< the number of random numbers used
  std::uint32_t overwritten = kNoPosition;  ///< `queue` overwrites the list entry at this position
  BrokerId evicted = kNoBroker;             ///< the fault item of this broker is removed
};

/// What a selection reports to its trace. `sidestep explain` prints it.
enum class JavaReason : std::uint8_t {
  // What a probe found.
  taken,            ///< plain
  taken_other,      ///< switch off, up to 5.1.3
  taken_walk,       ///< switch on, up to 5.1.3
  taken_pass,       ///< from 5.1.4
  is_last,          ///< switch off, up to 5.1.3
  is_last_of_walk,  ///< switch on, up to 5.1.3
  is_last_of_pass,  ///< from 5.1.4
  not_last,
  isolated,
  cut_off,  ///< the isolation is over, but the broker is unreachable
  unreachable,
  out_of_range,
  // Which step comes next.
  plain,
  picked,
  picked_none,
  pick_fault,
  evicted,
  overwritten,
  copied,
  null_error,
  empty_list,
  reset,
  second_pass,
};

}  // namespace sidestep::core
