// Cases of the send loop and of validation.
#pragma once

#include "build.h"
#include "spec/format/words.h"

namespace sidestep::vectors {

std::vector<Draft> send_cases();
std::vector<Draft> strict_send_cases();
std::vector<Draft> strict_open_attempt_cases();
std::vector<Draft> validation_cases();

// The parts of send_cases.cpp: send_begin_cases.cpp, send_loop_cases.cpp, send_async_cases.cpp,
// send_edge_cases.cpp.
void add_begin_cases(std::vector<Draft>& all);
void add_loop_cases(std::vector<Draft>& all);
void add_async_cases(std::vector<Draft>& all);
void add_edge_cases(std::vector<Draft>& all);

// ---- Helpers for sends: send_words.cpp ----

/// A message to T with a body of 1 byte, in the mode given.
core::Begin message(core::Mode mode = core::Mode::sync);
Event begun(core::Mode mode = core::Mode::sync);
/// A message with these limits. A cap of -1 is not set.
core::Begin limited(Millis timeout, std::int32_t retries, Millis cap = -1,
                    core::Mode mode = core::Mode::sync);
core::Begin to_queue(core::Mode mode, const std::string& broker, std::int32_t id);
/// The route query that a send asked for brought this route. With a number it is the route of the
/// template topic.
Event found(const std::vector<RouteBroker>& brokers,
            std::optional<std::int32_t> default_queue_nums = std::nullopt);
Event found(core::RouteData data);
Event route_query_fails(core::RouteQueryFailure failure);
Event seen(core::ObservationKind what, std::int32_t code = 0);
Event timer();
/// The word of the JSON form.
std::string word(core::ObservationKind what);
std::string word(core::RouteQueryFailure failure);
std::string word(core::Mode mode);
/// Three brokers with one queue each, cursor 0, clock 10000.
std::vector<Event> three_brokers();
/// These events after those of three_brokers, and the state at the end.
Draft story(const std::string& id, const std::string& why, std::vector<std::string> requirements,
            const std::vector<Event>& events, For rules = For::all);

/// Every kind of observation of an attempt.
const std::vector<core::ObservationKind>& whats();

}  // namespace sidestep::vectors
