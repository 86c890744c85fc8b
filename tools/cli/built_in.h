// The files that are compiled into the program, so that it needs no other file
// (scripts/cmake/embed.cmake).
#pragma once

#include <vector>

#include "conform/json/vectors.h"

namespace sidestep::cli {

std::vector<conform::TextFile> built_in_vectors();  ///< spec/vectors, with their schema
std::vector<conform::TextFile> built_in_scenarios();
std::vector<conform::TextFile> built_in_delivery_cases();
std::vector<conform::TextFile> built_in_pages();  ///< spec/*.md

}  // namespace sidestep::cli
