// The client of a simulation: a revision of the rule and its settings.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "core/event.h"
#include "core/revision.h"

namespace sidestep::simulate {

struct ClientConfig {
  std::string name;
  std::string revision;
  core::Settings settings;
  std::int64_t timeout = 3000;
  std::int32_t retries = 2;
  std::int64_t cap = -1;  ///< the longest time of an attempt in ms; -1: the revision's default

  const core::Revision& rules() const { return *core::find_revision(revision); }
};

/// `5.5.0`, `strict`: the revision with isolation. `5.5.0-off`, `strict-off`: without isolation. Throws check::FormError if there is no
/// such revision.
ClientConfig client_named(const std::string& name);

/// Reads a JSON array of clients. Throws check::FormError that starts with the file's name.
std::vector<ClientConfig> load_clients(const std::string& file);

}  // namespace sidestep::simulate
