#include "support/rule_name.h"

#include "support/json/parse.h"

namespace sidestep::support {

NamedRule parse_rule(const std::string& name) {
  constexpr std::string_view kOff = "-off";
  const bool off = name.ends_with(kOff);
  const std::string base = off ? name.substr(0, name.size() - kOff.size()) : name;
  const core::Rule* rule = core::find_rule(base);
  if (rule == nullptr)
    throw FormError(core::unknown_rule_message(base) + "; see: sidestep list rules");
  if (off && rule->strict())
    throw FormError(name +
                    ": strict has no latency switch; name a Java release, such as 5.5.0-off");
  return {*rule, !off};
}

}  // namespace sidestep::support
