// Finds the revision that an option names.
#pragma once

#include <string>

#include "conform/json/json_form.h"
#include "core/rule.h"

namespace sidestep::cli {

/// Throws conform::FormError if there is no such revision.
inline const core::Revision& revision_named(const std::string& name) {
  if (const core::Revision* revision = core::find_revision(name)) return *revision;
  throw conform::FormError(name + ": no such revision; see: sidestep profiles");
}

}  // namespace sidestep::cli
