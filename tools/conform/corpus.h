// The inputs that the fuzzers have found, as cases for a port in any language.
#pragma once

#include <vector>

#include "core/rule.h"
#include "spec/format/json_form.h"
#include "support/files.h"

namespace sidestep::conform {

/// The files of two folders of fuzz/corpus.
struct FuzzCorpus {
  std::vector<support::TextFile> properties, model;
};

/// One case for each input. The bytes of an input are only choices, so they suit any rule.
std::vector<spec::Case> cases_of(const FuzzCorpus& corpus, const core::Rule& rule);

}  // namespace sidestep::conform
