// What the outcome of an attempt means: the table of ST-2 in spec/strict/fault-table.md.
#pragma once

#include "model/strict/events.h"

namespace sidestep::model::strict {

using namespace events;

/// [ST-2] What an attempt says about its broker.
enum class Result { none, stored, not_durable, busy, failed, rejected, unanswered };

/// How an attempt has ended. The functions read the table of ST-2 by its columns.
struct AttemptEnd {
  AttemptOutcome what = AttemptOutcome::response;
  std::int32_t code = 0;

  Result result() const;
  bool may_leave_copy() const;
  bool is_never_charged() const;
  bool has_throttling_code() const;
  bool needs_new_connection() const;
  bool needs_fresh_route() const;
  bool is_refusal() const;
  bool is_final() const;
  /// [ST-35] The code of the client error, if there was no response.
  std::int32_t client_code() const;

 private:
  bool has_code(std::initializer_list<std::int32_t> codes) const;
  bool is_failed_connect() const;
  bool is_local_error() const;
};

}  // namespace sidestep::model::strict
