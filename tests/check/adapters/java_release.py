"""An adapter for the profiles of Java releases that needs no Java: the core computes its outcomes.
So it tests the kit, not the rule.

    java_release.py [REVISION]

With REVISION the adapter behaves like this release, whatever its profile. The variable SIDESTEP names the program `sidestep`.
"""
import json
import os
import re
import subprocess
import sys
import tempfile

ROOT = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "..", "..")
sys.path[:0] = os.path.join(ROOT, "ports", "python"), os.path.join(ROOT, "examples")
import adapter  # noqa: E402
import check  # noqa: E402
from members import Members  # noqa: E402
from port import Port  # noqa: E402

DIFFERENCE = re.compile(r", at event (\d+) .*\n  core   ([^\n]*)\n.* (\d+) differences?\n", re.DOTALL)


def key(case):
    return json.dumps(case["events"], sort_keys=True)


def replay(revision, case, outcomes):
    lines = [{"trace": 1, "settings": case.get("settings", {})},
             *({"event": event, "outcome": outcome} for event, outcome in zip(case["events"], outcomes)), {"end": len(outcomes)}]
    with tempfile.NamedTemporaryFile("w") as trace:
        trace.writelines(json.dumps(line) + "\n" for line in lines)
        trace.flush()
        return subprocess.run([os.environ["SIDESTEP"], "replay", "--revision", revision, trace.name], capture_output=True, encoding="utf-8", check=False)


def result(revision, recorded, case):
    """`sidestep replay` corrects only the first wrong outcome of a trace. So a good first guess saves runs: the vectors' outcomes, or those of `strict`."""
    outcomes = list(recorded.get(key(case)) or adapter.result(Port, Members(case, "")).get("outcomes", [{}] * len(case["events"])))
    while outcomes and (done := replay(revision, case, outcomes)).returncode != 0:
        if done.returncode != 1:
            return {"error": done.stderr}
        number, outcome, differences = DIFFERENCE.search(done.stdout).groups()
        outcomes[int(number) - 1] = json.loads(outcome)
        if differences == "1":
            break
    return {"outcomes": outcomes}


def main():
    for line in sys.stdin:
        request = json.loads(line)
        if "hello" in request:
            profile = request["hello"]["profile"]
            revision = sys.argv[1] if sys.argv[1:] else profile
            recorded = {key(case): outcomes for case, outcomes in check.load(os.path.join(ROOT, "spec", "vectors"), revision)}
            answer = {"hello": {"protocol": 1, "name": "the core as Java", "version": revision, "profile": profile, "clock": "set", "cursor": "set",
                                "events": Port.EVENTS, "exposes": [*Port.EXPOSES, "pick"], "selection": "queue"}}
        else:
            answer = {"batch": [result(revision, recorded, case) for case in request["batch"]]}
        print(json.dumps(answer), flush=True)


main()
