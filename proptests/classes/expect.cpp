#include "proptests/classes/expect.h"

namespace sidestep::proptests {

void expect_error(const BadCall& call, Narrator& narrator) {
  narrator.say(call.name, " gets a bad `", call.part, "`");
  try {
    call.make();
  } catch (const FaultStrategyError& error) {
    // The part of a route may go on with the name of a broker.
    const std::string part = error.part();
    return expect_equal("the part that the error names", part.substr(0, part.find('[')), call.part);
  }
  throw Mismatch(std::string(call.name) + " accepts a bad `" + std::string(call.part) + "`");
}

Duration bad_duration(support::Random& random) {
  const Duration longest = std::chrono::years(100);
  return random.of({Duration(-1), longest + Duration(1), Duration::min(), Duration::max()});
}

Route bad_route(support::Random& random) {
  Route route{{"a", 7}};
  if (random.percent(25))
    route[""] = 1;
  else
    route["z"] = random.of<std::int32_t>({-1, 65536 - 7 + 1, INT32_MIN, INT32_MAX});
  return route;
}

}  // namespace sidestep::proptests
