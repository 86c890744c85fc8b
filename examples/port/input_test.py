"""Runs the route, validation or key vectors: input_test.py FILE [FLAG_TO_SKIP…]

The sample port skips Fallback in spec/vectors/route.json, because only `classic` has that.
"""

import json
import pathlib
import sys

from key import position_of_key
from route import RouteError, adapt_template, to_queue_list
from validation import invalid_part


def validate(case):
    limit = [case["maxMessageSize"]] if "maxMessageSize" in case else []
    part = invalid_part(case["topic"], case["bodySize"], *limit)
    return {"valid": part is None, "part": part}


def convert(case):
    if "defaultTopicQueueNums" in case:
        adapt_template(case["route"], case["defaultTopicQueueNums"])
    try:
        converted = to_queue_list(case["route"])
    except RouteError:
        return {"valid": False}
    queues = [f"{queue.broker}/{queue.id}" for queue in converted.queues]
    return {
        "valid": True,
        "queues": queues,
        "sortedQueues": sorted(queues),
        "orderTopic": converted.order,
        "owners": converted.owners,
        "skippedEntries": len(converted.skipped),
    }


def run(case):
    if "key" in case:
        return {"position": position_of_key(case["key"], case["queues"])}
    return convert(case) if "route" in case else validate(case)


for case in json.loads(pathlib.Path(sys.argv[1]).read_bytes())["cases"]:
    if set(case["flags"]).isdisjoint(sys.argv[2:]):
        result = run(case)
        got = {name: result.get(name) for name in case["expected"]}
        assert got == case["expected"], f"{case['name']}: expected {case['expected']}, got {got}"
print("passed")
