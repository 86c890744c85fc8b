// How an attempt ends, for the properties of all three rules.
#pragma once

#include "proptests/generators.h"
#include "sidestep/enum_names.h"

namespace sidestep::proptests {

using core::AttemptOutcome;

struct Reply {
  AttemptOutcome what = AttemptOutcome::response;
  std::int32_t code = 0;  ///< the store status or the error code
  Millis latency = 0;
};

inline std::ostream& operator<<(std::ostream& out, const Reply& reply) {
  return out << reply.what << " " << reply.code << " after " << reply.latency << " ms";
}

/// One of the replies, with a generated latency.
inline rc::Gen<Reply> any_reply(std::vector<Reply> replies, rc::Gen<Millis> latency) {
  return rc::gen::build(one_of(std::move(replies)),
                        rc::gen::set(&Reply::latency, std::move(latency)));
}

}  // namespace sidestep::proptests
