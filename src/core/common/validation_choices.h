// What differs between rules in validation. Spec: spec/validation.md. The choices of each rule:
// src/core/releases/validation_rows.h.
#pragma once

#include "types.h"

namespace sidestep::core {

/// The template topic that is refused as the topic of a message (VA-7).
enum class TemplateConflict : std::uint8_t { none, tbw102, auto_create_topic_key };
/// [SL-16] The topic that TemplateConflict::auto_create_topic_key stands for.
inline constexpr const char* kAutoCreateTopicKey = "AUTO_CREATE_TOPIC_KEY";

/// The set of forbidden topics (VA-8 .. VA-10, VA-14), by its size.
enum class ForbiddenTopics : std::uint8_t { none, schedule, system, system_and_rocksdb, all };

struct ValidationChoices {
  std::int32_t topic_length = 127;  ///< the longest topic, in UTF-16 units (VA-4)
  bool length_first = true;         ///< the length is checked before the characters (VA-6)
  TemplateConflict conflict = TemplateConflict::tbw102;
  ForbiddenTopics forbidden = ForbiddenTopics::system_and_rocksdb;
};

/// The validation of one or more rules. The row is named after the first of them.
struct ValidationRow {
  const char* name = "";
  /// compared with the published Java classes; false: only read in the sources
  bool confirmed = false;
  ValidationChoices choices;
};

}  // namespace sidestep::core
