"""Plants faults in a copy of src/core, and checks that the proofs can't accept them.

usage: refute.py FOLDER

For each wrong rule that is marked `refuted`, Coq proves that a theorem of Theorems.v is false. It
uses the counterexample that the property tests have found.
So no repair of the proofs could let this rule pass. The translator must refuse each piece of C++
that it would get wrong.
"""
import json
import pathlib
import sys
from fractions import Fraction

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "common"))
from planting import ROOT, is_refuted, prepare, translate  # noqa: E402

WORDING = [
    ROOT / f"formal/strict/{name}.v" for name in ("Producer", "Observer", "Properties", "History")
]
UNKNOWN_CPP = [
    (
        "send.h",
        "const AttemptState attempt = attempts[number - 1];",
        "const AttemptState& attempt = attempts[number - 1];",
    ),
    ("send.h", "attempts[state.attempts] = attempt;", "attempts[state.attempts++] = attempt;"),
    ("send.h", "std::int32_t found = 0;", "std::int32_t found = 0; state.open = 0;"),
    (
        "send.h",
        "return start({.queue = queue, .returns = tried > 0});",
        "return selected(queue, 0);",
    ),
    ("send.h", "++state.open;", "decltype(state) same = state; ++same.open;"),
    ("send.h", "++state.open;", "switch (state.phase) default: ++state.open;"),
    ("send.h", "++state.open;", "\n#ifndef NDEBUG\n++state.open;\n#endif"),
    ("send.h", "if (ends_send(event.what))", "if ((++state.open, *this).ends_send(event.what))"),
    ("select.h", "Rank best;", "thread_local Rank best;"),
    (
        "select.h",
        "struct Choice {",
        "namespace old { struct Mark { bool excluded = true; }; }\nstruct Choice {",
    ),
    ("select.h", "found = true;", "found = true; ++seat;"),
    ("select.h", "excluded) continue;", "excluded) break;"),
    ("select.h", "Millis threshold = kNoThreshold;", "Millis threshold;"),
    ("fault_table.h", "return 2 * cost + tolerance;", "return (cost << 1) + tolerance;"),
    ("fault_table.h", "return 2 * cost + tolerance;", "return __GNUC__ * cost + tolerance;"),
    ("select.h", "struct Choice {", "constexpr long next(long x) { return x; }\nstruct Choice {"),
    ("select.h", "struct Rank {", "struct Rank { template <class... T> constexpr Rank(T...) {}"),
    (
        "send.h",
        "attempts[state.attempts] = attempt;",
        "const AttemptState* all = attempts; attempts[state.attempts] = attempt;",
    ),
]


def array(elements):
    return f"(array_of ({elements[0]}) [{'; '.join(elements[1:])}])"


def turn_of(route, names):
    """[ST-11] [ST-12] A broker's number is its place in `names`."""
    seated = sorted(route["queueDatas"], key=lambda data: data["brokerName"])
    n = len(seated)
    if n > 3:
        seated = [seated[seat // 2 + seat % 2 * ((n + 1) // 2)] for seat in range(n)]
    sizes = [data["writeQueueNums"] for data in seated]
    entries = [
        key[1:]
        for key in sorted(
            (Fraction(k * n + seat, size), seat, k)
            for seat, size in enumerate(sizes)
            for k in range(size)
        )
    ]
    places = [
        array([str(entries.index((seat, k))) for k in range(size)])
        for seat, size in enumerate(sizes)
    ]
    brokers = [
        f"TurnBroker.make {names.index(data['brokerName'])} {sizes[seat]} {places[seat]}"
        for seat, data in enumerate(seated)
    ]
    return (
        "(Turn.make"
        f" {array([f'TurnEntry.make {seat} {k} 0' for seat, k in entries])} {len(entries)} "
        f"{array(brokers)} {n})"
    )


def history_of(case):
    """The case as a history in Coq. It must have one topic, whose first route has all brokers."""
    route = next(event["route"] for event in case["events"] if "route" in event)
    names = sorted(data["brokerName"] for data in route["queueDatas"])
    time, sends, cached = 0, {}, "nothing"
    happenings = [f"Route 0 {turn_of(route, names)} 0"]
    for number, event in enumerate(case["events"]):
        kind, slot = event["do"], event.get("slot", 0)
        if "route" in event:
            if event["route"] != route:
                route = event["route"]
                happenings.append(f"Route 0 {turn_of(route, names)} 0")
            cached = "queues"
            if not event.get("for_send"):
                continue
        if kind == "clock":
            time = event["now"]
            continue
        if kind == "remove":
            happenings.append(f"Forget {names.index(event['broker'])}")
            continue
        if kind == "begin":
            sends[slot] = number
            request = f"SendRequest.set_cached SendRequest.default Cached.{cached}"
            for name in sorted(event.keys() & {"timeout", "retries", "retry_not_ok", "cap"}):
                request = f"SendRequest.set_{name} ({request}) ({json.dumps(event[name])})"
            if "queue" in event:
                queue = f"Queue.make {names.index(event['queue'][0])} {event['queue'][1]}"
                request = f"SendRequest.set_explicit_queue ({request}) true"
                request = f"SendRequest.set_queue ({request}) ({queue})"
            call = f"send_begin ({request})"
        elif kind == "observe":
            call = (
                "send_observed"
                f" ObservationKind.{event['what']} {event.get('code', 0)} {event.get('attempt', 0)}"
            )
        elif kind == "timer" or "route" in event:
            call = "send_timer" if kind == "timer" else "send_looked_up true"
        else:
            sys.exit(
                f"refute.py: {case['id']} has an event that this script can't turn into Coq:"
                f" {event}"
            )
        happenings.append(f"Event {sends[slot]} 0 {time} (value ({call}))")
    return (
        "Build_history"
        f" {len(names)} {case['settings'].get('tolerance', 25)} ["
        f"{'; '.join(happenings)}]"
    )


def claim_of(rule, case):
    """The theorem, and the arguments for which it is false."""
    arguments = f"({history_of(case)})"
    if rule["property"] != "stored_beside_a_prompt_broker":
        return f"always {rule['property']}", arguments
    # The send that fails is the one of the last event. Its id is the number of its first event.
    events = case["events"]
    send = max(
        number
        for number, event in enumerate(events)
        if event["do"] == "begin" and event.get("slot", 0) == events[-1].get("slot", 0)
    )
    return f"for_every_send {rule['property']}", f"{arguments} {send}"


def refute(folder, rule, case):
    after = rule.get("followed_by", "")
    old, new = rule["old"] + after, f"({rule['new']}){after}"
    translation = translate(folder, "strict", f"strict/{rule['file']}", old, new)
    claim, arguments = claim_of(rule, case)
    proof = f"specialize (Holds {arguments} ltac:(now cbv)). vm_compute in Holds. discriminate."
    if not is_refuted(folder, "Machine", translation, WORDING, claim, proof):
        sys.exit(
            f"refute.py: in Coq, the counterexample of {rule['name']} does not break"
            f" {rule['property']}. Compare Properties.v with properties.cpp"
        )


def main(folder):
    prepare(folder, "Machine")
    for file, old, new in UNKNOWN_CPP:
        if "translate.py: " not in translate(folder, "strict", f"strict/{file}", old, new).stderr:
            sys.exit(f"refute.py: the translator does not refuse: {new}")
    print(f"the translator refuses {len(UNKNOWN_CPP)} kinds of C++ that it does not know")
    cases = {
        case["id"]: case
        for case in json.loads(
            (ROOT / "formal/counterexamples/properties/wrong-rules.json").read_text()
        )["cases"]
    }
    for rule in json.loads((ROOT / "proptests/wrong_rules/wrong_rules.json").read_text()):
        if not rule.get("refuted"):
            continue
        refute(folder, rule, cases[rule["name"]])
        print(
            f"the wrong rule {rule['name']} makes the theorem {rule['property']} false", flush=True
        )


if __name__ == "__main__":
    main(pathlib.Path(sys.argv[1]).resolve())
