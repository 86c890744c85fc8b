// The version of sidestep, for the preprocessor. A test compares it with CMakeLists.txt.
#pragma once

#define SIDESTEP_VERSION_MAJOR 1
#define SIDESTEP_VERSION_MINOR 0
#define SIDESTEP_VERSION_PATCH 0

/// One number for comparisons: 10203 for version 1.2.3.
#define SIDESTEP_VERSION \
  (SIDESTEP_VERSION_MAJOR * 10000 + SIDESTEP_VERSION_MINOR * 100 + SIDESTEP_VERSION_PATCH)
