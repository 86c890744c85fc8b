// The files that are compiled into the program, so that it needs no other file (tools/cmake/embed.cmake).
#pragma once

#include <vector>

#include "check/json/vectors.h"

namespace sidestep::cli {

std::vector<check::TextFile> built_in_vectors();  ///< spec/vectors, with their schema
std::vector<check::TextFile> built_in_scenarios();
std::vector<check::TextFile> built_in_delivery_cases();
std::vector<check::TextFile> built_in_pages();  ///< spec/*.md

}  // namespace sidestep::cli
