// Finds the revision that an option names.
#pragma once

#include <string>

#include "check/json/json_form.h"
#include "core/revision.h"

namespace sidestep::cli {

/// Throws check::FormError if there is no such revision.
inline const core::Revision& revision_named(const std::string& name) {
  if (const core::Revision* revision = core::find_revision(name)) return *revision;
  throw check::FormError(name + ": no such revision; see: sidestep profiles");
}

}  // namespace sidestep::cli
