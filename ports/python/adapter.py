"""The adapter protocol: reads one JSON request per line from stdin, writes one JSON answer per line to stdout. Spec: spec/protocol.md.

Copy this file to write an adapter in another language: it contains the protocol and nothing of the rule. It calls the port through
PROFILES, a table from the name of a profile to a class with these members:
    NAME, VERSION, EXPOSES     copied into the answer to hello
    EDITION                    of `strict`: the edition that the port follows
    EVENTS                     the names of the supported events; each has a method of the same name
    Port(settings)             starts a case from an empty state
    check_settings()           raises Fault if the settings of the case are invalid
    clock(event) -> dict, …    execute one event and return its outcome; raise Fault if the outcome is an error
"""
import json
import sys

from members import Fault, Malformed, Members
from port import Port

PROTOCOL = 1
PROFILES = {"strict": Port}


def hello(session, request):
    """Answers with what the port supports, and switches to the requested profile."""
    if request.integer("protocol") != PROTOCOL:
        raise Malformed("hello.protocol: only protocol %d is supported" % PROTOCOL)
    profile = request.text("profile", session["profile"])
    if profile not in PROFILES:
        raise Malformed("hello.profile: %s is not supported, only %s" % (profile, ", ".join(PROFILES)))
    session["profile"] = profile
    port = PROFILES[profile]
    edition = {"edition": port.EDITION} if profile == "strict" else {}
    return {"hello": {"protocol": PROTOCOL, "name": port.NAME, "version": port.VERSION, "profile": profile, **edition, "clock": "set",
                      "cursor": "set", "events": port.EVENTS, "exposes": port.EXPOSES, "selection": "queue"}}


def outcome(port, event):
    """Executes one event of a case."""
    name = event.text("do")
    if name not in port.EVENTS:
        raise Malformed("%s.do: there is no event '%s'" % (event.path, name))
    try:
        port.check_settings()
        return getattr(port, name)(event)
    except Fault as fault:
        return fault.outcome()


def result(port_class, case):
    """Executes one case."""
    try:
        port = port_class(case.object("settings", {}))
        return {"outcomes": [outcome(port, event) for event in case.objects("events")]}
    except Malformed as error:
        return {"error": str(error)}
    except Exception as error:  # a bug in the port fails this case; the next cases still run
        return {"error": "the port failed: %r" % error}


def batch(session, request):
    cases = request.list("batch")
    port_class = PROFILES[session["profile"]]
    results = []
    for i, case in enumerate(cases):
        if isinstance(case, dict):
            results.append(result(port_class, Members(case, "")))
        else:
            results.append({"error": "batch[%d]: must be an object" % i})
    return {"batch": results}


def answer(session, line):
    try:
        request = Members.parse(line)
        if "hello" in request:
            return hello(session, request.object("hello"))
        if "batch" in request:
            return batch(session, request)
        raise Malformed("the request must have a member 'hello' or 'batch'")
    except Malformed as error:
        return {"error": str(error)}


def main():
    session = {"profile": "strict"}  # until hello asks for another profile
    for line in sys.stdin.buffer:
        sys.stdout.write(json.dumps(answer(session, line), separators=(",", ":")) + "\n")
        sys.stdout.flush()


if __name__ == "__main__":
    main()
