// The choices of all rules in validation, oldest first and `strict` last. Spec: spec/validation.md.
#pragma once

#include "../common/validation_choices.h"

namespace sidestep::core {

inline constexpr ValidationRow kValidationRows[] = {
    // name, confirmed, {longest topic, length first, refused template topic, forbidden topics}
    {"4.0.0", true, {255, false, TemplateConflict::tbw102, ForbiddenTopics::none}},
    {"4.3.0", true, {255, false, TemplateConflict::auto_create_topic_key, ForbiddenTopics::none}},
    {"4.3.1", true, {255, false, TemplateConflict::tbw102, ForbiddenTopics::none}},
    {"4.6.1", true, {127, false, TemplateConflict::tbw102, ForbiddenTopics::none}},
    {"4.7.1", true, {127, false, TemplateConflict::none, ForbiddenTopics::schedule}},
    {"4.9.3", true, {127, true, TemplateConflict::none, ForbiddenTopics::schedule}},
    {"4.9.4", true, {127, true, TemplateConflict::none, ForbiddenTopics::system}},
    {"5.4.0", true, {127, true, TemplateConflict::none, ForbiddenTopics::system_and_rocksdb}},
    {"strict", true, {127, true, TemplateConflict::tbw102, ForbiddenTopics::all}},
};

}  // namespace sidestep::core
