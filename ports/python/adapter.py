"""The adapter protocol: reads one JSON request per line from stdin, writes one JSON answer per line
to stdout. Spec: spec/adapter.md.

Copy this file to write an adapter in another language: it contains the protocol and nothing of the
rule. It calls the port through the class Port, which has these members:
    NAME, VERSION, EXPOSES     copied into the answer to hello
    EDITION                    the edition of `strict` that the port follows
    EVENTS                     the names of the supported events; each has a method of the same name
    Port(settings)             starts a case from an empty state
    check_settings()           raises Fault if the settings of the case are invalid
    clock(event) -> dict, …    execute one event and return its outcome; raise Fault if the outcome
                               is an error
"""
import json
import sys

from members import Fault, Malformed, Members
from port import Port

PROTOCOL = 1


def hello(request):
    """Answers with what the port supports."""
    if request.integer("protocol") != PROTOCOL:
        raise Malformed("hello.protocol: only protocol %d is supported" % PROTOCOL)
    rule = request.text("rule", "strict")
    if rule != "strict":
        raise Malformed("hello.rule: %s is not supported, only strict" % rule)
    return {
        "hello": {
            "protocol": PROTOCOL,
            "name": Port.NAME,
            "version": Port.VERSION,
            "rule": rule,
            "edition": Port.EDITION,
            "events": Port.EVENTS,
            "exposes": Port.EXPOSES,
        }
    }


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


def result(case):
    """Executes one case."""
    try:
        port = Port(case.object("settings", {}))
        return {"outcomes": [outcome(port, event) for event in case.objects("events")]}
    except Malformed as error:
        return {"error": str(error)}
    except Exception as error:  # a bug in the port fails this case; the next cases still run
        return {"error": "the port failed: %r" % error}


def batch(request):
    cases = request.list("batch")
    results = []
    for i, case in enumerate(cases):
        if isinstance(case, dict):
            results.append(result(Members(case, "")))
        else:
            results.append({"error": "batch[%d]: must be an object" % i})
    return {"batch": results}


def answer(line):
    try:
        request = Members.parse(line)
        if "hello" in request:
            return hello(request.object("hello"))
        if "batch" in request:
            return batch(request)
        raise Malformed("the request must have a member 'hello' or 'batch'")
    except Malformed as error:
        return {"error": str(error)}


def main():
    for line in sys.stdin.buffer:
        sys.stdout.write(json.dumps(answer(line), separators=(",", ":")) + "\n")
        sys.stdout.flush()


if __name__ == "__main__":
    main()
