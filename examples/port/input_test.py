"""Runs the route, validation or key vectors: input_test.py FILE [JAVA_RELEASE] [FLAG_TO_SKIP…]

The sample port skips Fallback in spec/vectors/route.json, because only `classic` has that.
"""

import sys

from key import position_of_key
from route import RouteError, adapt_template, to_queue_list
from validation import invalid_part
from vector_file import read_vectors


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


for case in read_vectors(*sys.argv[1:])["cases"]:
    result = run(case)
    got = {name: result.get(name) for name in case["expected"]}
    assert got == case["expected"], f"{case['name']}: expected {case['expected']}, got {got}"
print("passed")
