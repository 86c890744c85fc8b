#include "core/choose.h"

#include <algorithm>

#include "core/java/routes.h"
#include "core/world/strict_routes.h"

namespace sidestep::core {

LadderView ladder(const Revision& revision, const Settings& settings) {
  const LadderView& standard = revision.strict() || revision.selection->choices.short_ladder ? kShortLadder : kLongLadder;
  if (!settings.ladder) return standard;
  const Ladder& configured = *settings.ladder;
  return {configured.latency.data(), configured.isolation.data(), static_cast<std::uint32_t>(configured.latency.size()),
          standard.error_latency, configured.error};
}

bool well_formed(const Settings& settings) {
  if (!settings.ladder) return true;
  const Ladder& configured = *settings.ladder;
  const auto in_range = [](const std::vector<std::int64_t>& ms) {
    return std::all_of(ms.begin(), ms.end(), [](std::int64_t t) { return t >= 0 && t < kTimeEnd; });
  };
  return configured.latency.size() == configured.isolation.size() && std::is_sorted(configured.latency.begin(), configured.latency.end()) &&
         in_range(configured.latency) && in_range(configured.isolation) && in_range({configured.error});
}

FaultItem update(const FaultItem& item, const Observe& event, Millis now, const Revision& revision, const Settings& settings) {
  if (revision.strict()) {
    const FaultItem before = event.probe ? end_probe(item, now) : item;
    const Source source = event.probe ? Source::probe : Source::send;
    return update_strict(before, observe_strict(source, event.what, event.code, event.sent, now, event.cap, ladder(revision, settings)));
  }
  const JavaBooking booking =
      book_java(event.what, Mode::sync, event.code, revision.send->choices, settings.detector, event.explicit_queue);
  if (!settings.latency_switch || (!booking.books && !event.isolation)) return item;  // [FT-5]
  return update_java(item,
                     {now, now - event.sent, event.isolation.value_or(booking.isolation), event.reachable.value_or(booking.reachable)},
                     ladder(revision, settings), revision.selection->choices.update);
}

Detection detect(const FaultItem& item, Millis now, bool resolved, bool alive, const Revision& revision, const Settings& settings) {
  if (revision.strict()) return detect_strict(item, now, resolved);
  if (!revision.selection->choices.detector || !settings.detector) return {item};  // [DT-1]
  return detect_java(item, now, resolved, alive);
}

bool has_pick(const Revision& revision) { return !revision.strict(); }

bool selection_picks(const Revision& revision, const Settings& settings) {
  return has_pick(revision) && revision.selection->choices.fallback != Fallback::tiers && settings.latency_switch;
}

Refresh refresh(const KnownRoute& known, const RouteData& route, bool from_template, const Revision& revision) {
  return revision.strict() ? refresh_strict(known, route) : refresh_java(known, route, from_template, revision.selection->choices);
}

AnySendState new_send(const Revision& revision, const Settings& settings) {
  if (revision.strict()) return SendState{};
  JavaSendState state;
  state.detector = settings.detector;
  return state;
}

}  // namespace sidestep::core
