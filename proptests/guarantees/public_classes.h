// The guarantees on the classes of <sidestep/fault_strategy.h>. The property tests and the fuzzer
// share this check.
#pragma once

#include "sidestep/testing/evidence.h"
#include "sidestep/testing/java_release.h"

namespace sidestep::testing::guarantees {

/// Runs scripts on Classic or Modern. The seed decides where the counters start.
Runner public_runner(model::Behaviour rule, std::uint32_t seed);

/// Runs the scenario. If an answer breaks a guarantee that the rule keeps, returns the guarantee
/// and the shrunk scenario in words. `modern` keeps all seven. `classic` keeps `answers` and
/// `exists`, and the others until sendLatencyFaultEnable is on and a selection is a retry, or finds
/// all brokers isolated. It keeps `shares` only until a broker is isolated.
std::optional<std::string> broken_guarantee(model::Behaviour rule, const Runner& runner,
                                            const Scenario& scenario);

}  // namespace sidestep::testing::guarantees
