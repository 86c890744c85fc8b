// Benchmarks of the wire format.
#pragma once

namespace sidestep::bench {

/// Registers the benchmarks named `wire/…`.
void register_wire();

}  // namespace sidestep::bench
