// Grades the record of one play. Spec: spec/check.md.
#pragma once

#include "check/record.h"

namespace sidestep::check {

struct Judgement {
  Grade grade = Grade::good;
  std::string figures{};  ///< "3 of 24 sends fail, slowest 3.0 s", or why the case is not judged
  std::string requirement{};  ///< weak or broken: the one that is violated
  std::string example{};      ///< weak or broken: a send that shows it
  bool was_too_busy = false;  ///< not judged, because the machine may have caused the failure
};

inline const Judgement kTooBusy{.grade = Grade::not_judged,
                                .figures = "the machine was too busy to judge",
                                .was_too_busy = true};

Judgement judge(const Case& c, const Record& record);

/// Whether the program or the servers waited for a processor during a quarter of the send.
bool was_held_up(const Record& record, const Sent& send);

/// "msg-17: a/2 (busy), b/0; ok after 0.1 s"
std::string describe(const Record& record, const Sent& send);

}  // namespace sidestep::check
