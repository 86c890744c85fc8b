// sidestep check --profile delivery.
#pragma once

#include <string>

#include "check/delivery/delivery.h"

namespace sidestep::cli {

/// Where the results go besides the terminal. Empty: nowhere.
struct DeliveryFiles {
  std::string junit, html, markdown;
  std::string failures;  ///< the folder for the shortest case of each violated requirement
};

/// Judges whole sends, prints the report and returns the exit code.
int run_delivery_check(check::delivery::Options options, const DeliveryFiles& files, bool allow_skips);

}  // namespace sidestep::cli
