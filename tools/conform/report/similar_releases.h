// Finds the Java releases that answer a case as an adapter did.
#pragma once

#include <string>
#include <vector>

#include "conform/adapter/adapter.h"

namespace sidestep::conform {

/// "Java 4.9.4 to 5.1.3", or empty. The core executes the case as each release does. Only the first
/// `events` events count: the outcomes after an adapter's first wrong one may differ for any
/// reason.
std::string find_similar_releases(Case sent, std::vector<core::Outcome> got, std::size_t events,
                                  const Hello& hello);

}  // namespace sidestep::conform
