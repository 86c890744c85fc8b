// Building blocks for the reactions of test servers.
#pragma once

#include <limits>
#include <string>
#include <utility>

#include "tools/test_cluster/broker.h"

namespace sidestep::test {

using test_cluster::Reaction;

inline Reaction refusal(std::int32_t code, std::string remark = Reaction{}.remark) {
  return {.kind = Reaction::Kind::refuse, .code = code, .remark = std::move(remark)};
}

inline Reaction delayed(core::Millis delay, Reaction reaction) {
  reaction.delay = delay;
  return reaction;
}

/// The same reaction to every request.
inline test_cluster::React always(const Reaction& reaction) {
  return [reaction](const protocol::Command&) { return reaction; };
}

/// This reaction to the first `count` send requests. Other requests are served at once.
inline test_cluster::React on_sends(const Reaction& reaction,
                                    int count = std::numeric_limits<int>::max()) {
  return [reaction, count](const protocol::Command& request) mutable {
    return test_cluster::is_send(request) && count-- > 0 ? reaction : Reaction{};
  };
}

}  // namespace sidestep::test
