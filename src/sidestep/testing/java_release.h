// The published releases of the Java client, and what the model says that each does with a script.
#pragma once

#include "model/fault_strategy.h"
#include "sidestep/testing/judge.h"

namespace sidestep::testing {

struct JavaRelease {
  std::string name;
  model::Behaviour behaviour;
};

/// Oldest first.
std::vector<JavaRelease> java_releases();

/// `classic` is 4.2.0, and `modern` the newest release. For an unknown name, throws an InputError
/// that names the nearest releases.
JavaRelease java_release(const std::string& name);

/// The default tables, without the levels that isolate for 0 ms. They come from the model, so a
/// wrong number in the core breaks a guarantee.
IsolationRule isolation_rule_of(model::Behaviour behaviour);

/// What a port claims to implement.
struct PortedRule {
  JavaRelease release;  ///< whose defects the port may inherit
  IsolationRule isolation;
};

/// `name` is one that java_release() accepts, or `round-robin`. Throws InputError.
PortedRule ported_rule(const std::string& name);

/// Runs scripts on the model, with the tables of `rule`. Each run starts the counters at other
/// numbers, far from their overflow. Two runners give the same series of answers.
Runner java_runner(model::Behaviour behaviour, const IsolationRule& rule);

}  // namespace sidestep::testing
