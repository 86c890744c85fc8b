// The words for enumerators and kinds of events in JSON. Spec: spec/adapter.md.
#pragma once

#include <array>
#include <string_view>
#include <utility>

#include "core/event.h"
#include "support/words.h"

namespace sidestep {

template <>
inline constexpr auto kWords<core::RouteQueryFailure> =
    std::to_array<Word<core::RouteQueryFailure>>({
        {core::RouteQueryFailure::unknown_topic, "unknown_topic"},
        {core::RouteQueryFailure::no_name_server, "no_name_server"},
        {core::RouteQueryFailure::connect_failed, "connect_failed"},
        {core::RouteQueryFailure::timed_out, "timed_out"},
        {core::RouteQueryFailure::bad_answer, "bad_answer"},
    });

template <>
inline constexpr auto kWords<core::ServiceState> = std::to_array<Word<core::ServiceState>>({
    {core::ServiceState::not_started, "not_started"},
    {core::ServiceState::running, "running"},
    {core::ServiceState::shut_down, "shut_down"},
});

template <>
inline constexpr auto kWords<core::ObservationKind> = std::to_array<Word<core::ObservationKind>>({
    {core::ObservationKind::answer, "answer"},
    {core::ObservationKind::broker_error, "broker_error"},
    {core::ObservationKind::connect_refused, "connect_refused"},
    {core::ObservationKind::connect_timed_out, "connect_timed_out"},
    {core::ObservationKind::name_not_resolved, "name_not_resolved"},
    {core::ObservationKind::send_failed, "send_failed"},
    {core::ObservationKind::undecodable, "undecodable"},
    {core::ObservationKind::closed_fresh, "closed_fresh"},
    {core::ObservationKind::closed_reused, "closed_reused"},
    {core::ObservationKind::silent, "silent"},
    {core::ObservationKind::no_address, "no_address"},
    {core::ObservationKind::no_time, "no_time"},
    {core::ObservationKind::bad_argument, "bad_argument"},
    {core::ObservationKind::flow_control, "flow_control"},
    {core::ObservationKind::interrupted, "interrupted"},
    {core::ObservationKind::cancelled, "cancelled"},
    {core::ObservationKind::handed_off, "handed_off"},
});

template <>
inline constexpr auto kWords<core::Ending> = std::to_array<Word<core::Ending>>({
    {core::Ending::answered, "answered"},
    {core::Ending::handed_over, "handed_over"},
    {core::Ending::client_error, "client_error"},
    {core::Ending::broker_error, "broker_error"},
    {core::Ending::remoting_error, "remoting_error"},
    {core::Ending::call_timeout, "call_timeout"},
    {core::Ending::interrupted, "interrupted"},
    {core::Ending::cancelled, "cancelled"},
    {core::Ending::invalid, "invalid"},
    {core::Ending::not_running, "not_running"},
    {core::Ending::unchecked, "unchecked"},
});

template <>
inline constexpr auto kWords<core::FaultKind> = std::to_array<Word<core::FaultKind>>({
    {core::FaultKind::arithmetic, "arithmetic"},
    {core::FaultKind::index, "index"},
    {core::FaultKind::null, "null"},
    {core::FaultKind::number, "number"},
    {core::FaultKind::bad_route, "bad_route"},
    {core::FaultKind::bad_event, "bad_event"},
    {core::FaultKind::too_many_queues, "too_many_queues"},
    {core::FaultKind::message_null, "message_null"},
    {core::FaultKind::topic_blank, "topic_blank"},
    {core::FaultKind::topic_too_long, "topic_too_long"},
    {core::FaultKind::topic_characters, "topic_characters"},
    {core::FaultKind::topic_forbidden, "topic_forbidden"},
    {core::FaultKind::topic_conflict, "topic_conflict"},
    {core::FaultKind::body_null, "body_null"},
    {core::FaultKind::body_empty, "body_empty"},
    {core::FaultKind::body_too_large, "body_too_large"},
});

}  // namespace sidestep

namespace sidestep::spec {

using sidestep::from_word;
using sidestep::kWords;
using sidestep::word;

/// The `do` of a kind of event.
template <class E>
inline constexpr std::string_view kEventWord = "";
template <>
inline constexpr std::string_view kEventWord<core::SetClock> = "clock";
template <>
inline constexpr std::string_view kEventWord<core::SupplyEntropy> = "entropy";
template <>
inline constexpr std::string_view kEventWord<core::SetCursor> = "cursor";
template <>
inline constexpr std::string_view kEventWord<core::TurnSwitch> = "switch";
template <>
inline constexpr std::string_view kEventWord<core::SetRoute> = "route";
template <>
inline constexpr std::string_view kEventWord<core::Validate> = "validate";
template <>
inline constexpr std::string_view kEventWord<core::Begin> = "begin";
template <>
inline constexpr std::string_view kEventWord<core::Select> = "select";
template <>
inline constexpr std::string_view kEventWord<core::Observe> = "observe";
template <>
inline constexpr std::string_view kEventWord<core::Timer> = "timer";
template <>
inline constexpr std::string_view kEventWord<core::Detect> = "detect";
template <>
inline constexpr std::string_view kEventWord<core::Remove> = "remove";
template <>
inline constexpr std::string_view kEventWord<core::Pick> = "pick";
template <>
inline constexpr std::string_view kEventWord<core::Inspect> = "state";

/// The words of all kinds of events, in the order of core::Event's alternatives.
inline constexpr auto kEventWords = []<std::size_t... I>(std::index_sequence<I...>) {
  return std::array{kEventWord<std::variant_alternative_t<I, core::Event>>...};
}(std::make_index_sequence<std::variant_size_v<core::Event>>());

inline std::string_view word(const core::Event& event) {
  return std::visit([]<class E>(const E&) { return kEventWord<E>; }, event);
}

}  // namespace sidestep::spec
