// Verifies what `strict` promises about one observation: S6 and S7 of formal/properties/strict.md. The step starts from any fault item, so
// the promises hold for every sequence of observations.
#include "formal/verify/wide_enums.h"
//
#include "core/rule/fault_table.h"
#include "core/rule/select.h"
#include "formal/verify/inputs.h"

using namespace sidestep::core;
using namespace sidestep::verify;

namespace {

int told_what, told_code;
bool told_probe;
long long told_sent, told_now, told_cap, told_later;
long long told_until, told_blamed_at, told_busy_at, told_next_check;
bool told_present, told_reachable, told_probing, told_unanswered;

/// Any fault item that updates and probes can lead to.
FaultItem any_item() {
  told_present = nondet_bool();
  told_until = nondet_llong();
  told_blamed_at = nondet_llong();
  told_busy_at = nondet_llong();
  told_next_check = nondet_llong();
  told_reachable = nondet_bool();
  told_probing = nondet_bool();
  told_unanswered = nondet_bool();
  __ESBMC_assume(is_end(told_until) && (told_blamed_at == kNever || is_moment(told_blamed_at)));
  __ESBMC_assume(told_busy_at == kNever || is_moment(told_busy_at));
  if (!told_present) __ESBMC_assume(told_until == kNever && told_blamed_at == kNever && told_busy_at == kNever && told_next_check == 0);
  if (!told_present) __ESBMC_assume(told_reachable && !told_probing && !told_unanswered);
  FaultItem item;
  item.isolated_until = told_until;
  item.blamed_at = told_blamed_at;
  item.busy_at = told_busy_at;
  item.next_check = told_next_check;
  item.present = told_present;
  item.reachable = told_reachable;
  item.probing = told_probing;
  item.unanswered = told_unanswered;
  return item;
}

void any_observation() {
  told_what = nondet_int();
  __ESBMC_assume(told_what >= 0 && told_what <= static_cast<int>(What::handed_off));
  told_code = nondet_int();
  told_probe = nondet_bool();
  told_sent = nondet_llong();
  told_now = nondet_llong();
  told_cap = nondet_llong();
  told_later = nondet_llong();
  __ESBMC_assume(is_moment(told_sent) && is_moment(told_now) && is_span(told_cap) && is_moment(told_later));
}

// ---- What the specification says, computed without the core, so that a fault of the core is found ----

bool is(What what) { return told_what == static_cast<int>(what); }
bool is_answer() { return is(What::answer) || is(What::broker_error); }
bool has_no_valid_answer() { return is(What::undecodable) || is(What::closed_fresh) || is(What::silent); }

/// [FT-11] The isolation in ms that the observation earns. The harness `ladder` verifies duration().
Millis earned() {
  const Millis waited = told_now < told_sent ? 0 : told_now - told_sent;  // [FT-17]
  const Millis by_time = duration(kShortLadder, waited);
  if (is(What::silent)) return waited >= told_cap ? 10000 : by_time;
  if (is_answer() && told_probe) return 0;  // [FT-19]
  if (is(What::answer)) return by_time;
  if (is(What::broker_error)) return told_code == 2 ? 2000 : told_code == 14 ? 10000 : 0;
  const bool failed = is(What::connect_refused) || is(What::connect_timed_out) || is(What::name_not_resolved) || is(What::send_failed);
  return failed || has_no_valid_answer() ? 10000 : 0;
}

/// Whether an answer does not count: it is older than the last blame [FT-15], or it says that a quota is used up [FT-11].
bool is_ignored() {
  if (is(What::broker_error) && told_code == 215) return true;
  return is_answer() && told_sent <= told_blamed_at && (earned() == 0 || !told_reachable);
}

/// Whether the observation ends the isolation: a good answer to a message [FT-14], or an answer to a probe after failed connects [FT-19].
bool ends_isolation(const FaultItem& before) {
  if (!is_answer() || is_ignored()) return false;
  if (told_probe) return !before.reachable && !before.unanswered;
  return is(What::answer) && earned() == 0;
}

/// [FT-16] [FT-19] Whether the observation says nothing that the fault item keeps.
bool says_nothing(const FaultItem& before) {
  if (is_answer()) return is_ignored() || (told_probe && (before.reachable || before.unanswered));
  return earned() == 0;
}

// ---- Claims ----

bool same(const FaultItem& a, const FaultItem& b) {
  return a.isolated_until == b.isolated_until && a.blamed_at == b.blamed_at && a.latency == b.latency && a.busy_at == b.busy_at &&
         a.next_check == b.next_check && a.present == b.present && a.reachable == b.reachable && a.probing == b.probing &&
         a.unanswered == b.unanswered;
}

void claim_blame(const FaultItem& before, const FaultItem& after) {
  const Millis d = is_ignored() ? 0 : earned(), end = told_now + d;
  const bool ends = ends_isolation(before), over = before.isolated_until <= told_now;
  CLAIM(6, 1, "a blame isolates for its duration, and never shortens an isolation",
        d == 0 || after.isolated_until == (end > before.isolated_until ? end : before.isolated_until));
  CLAIM(6, 2, "nothing else makes an isolation longer", d > 0 || after.isolated_until <= before.isolated_until);
  CLAIM(6, 3, "only a good answer ends an isolation", ends || after.isolated_until >= before.isolated_until);
  CLAIM(6, 4, "a good answer ends the isolation now", !ends || after.isolated_until == (over ? before.isolated_until : told_now));
  CLAIM(6, 5, "the moment of the last blame is stored",
        after.blamed_at == (d > 0 && told_now > before.blamed_at ? told_now : before.blamed_at));
  CLAIM(6, 6, "the broker is available once the isolation is over",
        (health_of(after, PLANTED == 606 ? told_later + 1 : told_later) == Health::available) == (told_later >= after.isolated_until));
}

void claim_reach(const FaultItem& before, const FaultItem& after) {
  const bool news = !says_nothing(before);
  CLAIM(7, 1, "an observation that says nothing changes nothing", !says_nothing(before) || same(before, after));
  CLAIM(7, 2, "only news changes whether the broker is reachable", after.reachable == (news ? is_answer() : before.reachable));
  CLAIM(7, 3, "only a message changes whether the broker leaves messages unanswered",
        after.unanswered == (news && !told_probe ? has_no_valid_answer() : before.unanswered));
}

/// The start of an attempt is no news. But the first message after the isolation of an unreachable broker is a trial [FT-28].
void claim_trial(const FaultItem& before) {
  const bool oneway = nondet_bool();
  FaultItem expected = before;
  if (!oneway && !before.reachable && before.isolated_until <= told_now) {
    expected.isolated_until = told_now + (told_cap < 10000 ? told_cap : 10000);
    expected.reachable = true;
  }
  FaultItem after = note_attempt(before, oneway ? Mode::oneway : Mode::async, told_now, told_cap, 10000);
  if (PLANTED == 607) after.isolated_until = before.isolated_until;
  if (PLANTED == 704) after.blamed_at = told_now;
  CLAIM(6, 7, "a trial isolates its broker for the limit of the attempt, but at most 10 s; no other attempt changes an isolation",
        after.isolated_until == expected.isolated_until);
  after.isolated_until = expected.isolated_until;
  CLAIM(7, 4, "a trial also marks its broker as reachable, and the start of an attempt changes nothing else", same(expected, after));
}

/// The planted faults. 601 is a wrong rule: it never avoids a broker.
void plant(FaultItem& after, const FaultItem& before) {
  switch (PLANTED) {
    case 601: after.isolated_until = before.isolated_until; break;
    case 602: after.isolated_until = told_now + kLongestIsolation; break;
    case 603:
      if (is_answer() && after.isolated_until > told_now) after.isolated_until = told_now;
      break;
    case 604: after.isolated_until = before.isolated_until; break;
    case 605: after.blamed_at = before.blamed_at; break;
    case 701: after.present = true; break;
    case 702: after.reachable = is_answer(); break;
    case 703: after.unanswered = has_no_valid_answer(); break;
    default: break;
  }
}

}  // namespace

int main() {
  const FaultItem before = any_item();
  any_observation();
  const Source source = told_probe ? Source::probe : Source::send;
  const StrictObservation o = observe_strict(source, static_cast<What>(told_what), told_code, told_sent, told_now, told_cap, kShortLadder);
  FaultItem after = update_strict(before, o);
  plant(after, before);
  claim_blame(before, after);
  claim_reach(before, after);
  claim_trial(before);
  return 0;
}
