// What the judge measures in a record: for every send of every case, and for the steps that send.
#pragma once

#include <functional>

#include "check/record.h"

namespace sidestep::check {

using Sends = std::vector<const Sent*>;
using SendTest = std::function<bool(const Sent&)>;

/// Which witnesses a lack of processor time can explain.
enum class Excuse : std::uint8_t {
  none,
  slow_sends,  ///< those that took long, because a timeout may have ended an attempt
  all_sends    ///< the client may avoid a broker that only seemed slow
};

/// A figure, and the sends that violate a requirement. Without such sends the requirement holds.
struct Finding {
  std::string figure;
  Sends witnesses{};
  std::string requirement{};
  Grade grade = Grade::broken;
  Excuse excuse = Excuse::slow_sends;
  /// False if only the witnesses together violate the requirement. Each of them alone is healthy,
  /// so no report shows it.
  bool shows_witnesses = true;
};

inline Finding without_example(Finding finding) {
  finding.shows_witnesses = false;
  return finding;
}

inline Sends those(Sends sends, const SendTest& test) {
  std::erase_if(sends, [&](const Sent* send) { return !test(*send); });
  return sends;
}

/// The figure is for example "3 of 24 sends fail".
inline Finding count_of(const Sends& sends, const SendTest& test, const std::string& words) {
  Sends found = those(sends, test);
  return {std::to_string(found.size()) + " of " + std::to_string(sends.size()) + " " + words,
          std::move(found)};
}

inline Sends all_sends(const Record& record) {
  Sends sends;
  for (const Sent& send : record.sends) sends.push_back(&send);
  return sends;
}

/// The violations of what no case allows, also in the warm-up.
std::vector<Finding> findings_of_every_send(const Record& record);

/// The violations in the burst at the start, and in the ending.
std::vector<Finding> findings_of_burst(const Record& record);
std::vector<Finding> findings_of_ending(const Record& record);

/// A finding for each expectation of the step with this index, and the violations of what no step
/// allows.
std::vector<Finding> findings_of_step(const Case& c, std::size_t index, const Record& record);

}  // namespace sidestep::check
