// The options for servers with access control, with TLS, or behind a NAT.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

#include "sidestep/client/settings.h"

namespace sidestep::cli {

struct AccessArguments {
  bool encrypted = false, insecure = false;
  client::Tls tls;
  std::string credentials;                    ///< a file
  std::vector<std::string> broker_addresses;  ///< each FROM=TO

  /// Completes the settings. Reads the keys from the file, or else from the environment. Throws
  /// std::runtime_error.
  void apply(client::Settings& settings) const;
};

/// Keys and passwords are never passed as options: other users of the machine can see the command
/// line.
void add_access_options(CLI::App& command, AccessArguments& arguments);

}  // namespace sidestep::cli
