"""Runs a correct adapter with a changed hello. A case that the changed hello does not allow is an
error.

    declares.py CHANGES [START]

CHANGES is a JSON object with members of hello. With START every random draw is START, as if the
port had chosen that start value.
"""
import json
import sys

import wrapped

CHANGES = json.loads(sys.argv[1])
START = int(sys.argv[2]) if len(sys.argv) > 2 else None


def forbidden(hello, event):
    if event["do"] not in hello["events"]:
        return "undeclared " + event["do"]
    if event["do"] == "clock" and hello["clock"] == "none":
        return "clock can't be set"
    if event["do"] == "cursor" and hello["cursor"] == "none":
        return "cursor can't be set"
    return None


def result(run, hello, case):
    for event in case["events"]:
        if complaint := forbidden(hello, event):
            return {"error": complaint}
    if START is None:
        return run(case)
    random_numbers = {"do": "entropy", "random_numbers": [START] * 1000}
    answer = run({**case, "events": [random_numbers, *case["events"]]})
    return {"outcomes": answer["outcomes"][1:]}


wrapped.serve(CHANGES, result)
