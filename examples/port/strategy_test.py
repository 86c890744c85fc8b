"""Runs the selection or exact vectors: strategy_test.py FILE [JAVA_RELEASE] [FLAG_TO_SKIP…]

The sample port skips CounterOverflow and UnusedMethod in spec/vectors/modern_exact.json.
"""

import random
import sys

from port import MQFaultStrategy, TopicPublishInfo
from vector_file import read_vectors

REAL_RANDRANGE = random.randrange


class Run:
    def __init__(self, options, now):
        random.randrange = REAL_RANDRANGE
        self.strategy, self.topics, self.now = MQFaultStrategy(), {}, now
        if "sendLatencyFaultEnable" in options:
            self.strategy.enabled = options["sendLatencyFaultEnable"]
        if "latencyMax" in options:
            self.strategy.table = list(zip(options["latencyMax"], options["notAvailableDuration"]))

    def execute(self, step):
        """Returns the results of a step."""
        results = [result for _ in range(step.get("times", 1)) for result in self.call(step)]
        return [] if step.get("ignoreResult") else results

    def call(self, step):
        """Makes the step's call once, and yields its results."""
        call, broker, topic = step["call"], step.get("broker"), self.topics.get(step.get("topic"))
        if call == "repeat":
            for inner in step["steps"]:
                yield from self.execute(inner)
        elif call == "route":
            self.topics[step["topic"]] = TopicPublishInfo(step["writeQueueNums"])
        elif call == "update":
            arguments = step["latencyMs"], step["isolation"], step.get("reachable")
            self.strategy.update_fault_item(broker, *arguments, self.now)
        elif call == "wait":
            self.now += step["ms"]
        elif call == "select":
            last, reset = step.get("lastBroker"), step.get("resetIndex", False)
            queue = self.strategy.select_one_message_queue(topic, last, reset, self.now)
            yield f"{queue.broker}/{queue.id}"
        elif call == "isAvailable":
            yield self.strategy.is_available(broker, self.now)
        elif call == "isReachable":
            yield self.strategy.reachable[broker]
        elif call == "pickOneAtLeast":
            yield self.strategy.pick_one_at_least(self.now)
        elif call == "remove":
            self.strategy.remove(broker)
        elif call == "setEnabled":
            self.strategy.enabled = step["value"]
        elif call == "setCounter":
            topic.counter = step["value"]
        elif call == "setRandom":
            random.randrange = lambda bound: step["value"] % bound
        else:
            raise ValueError(f"unknown call: {call}")


def has_counts(results, expected):
    counts = {queue: results.count(queue) for queue in expected["queues"]}
    groups = [[results.count(queue) for queue in group] for group in expected.get("balanced", [])]
    return (
        set(results) <= set(counts)
        and all(expected["min"] <= count <= expected["max"] for count in counts.values())
        and all(max(group) - min(group) <= 2 for group in groups)
    )


EXPECTATIONS = {
    "expectedSet": lambda results, expected: set(results) == set(expected),
    "expectedSequences": lambda results, expected: results in expected,
    "expectedCounts": has_counts,
}


def check(case, now):
    run, results = Run(case["options"], now), []
    for step in case["steps"]:
        results += run.execute(step)
        for name, is_met in EXPECTATIONS.items():
            if name in step:
                assert is_met(results, step[name]), f"{step}: got {results}"
                results = []


def passes(case, runs, now):
    try:
        for _ in range(runs):
            check(case, now)
    except Exception as error:  # a crash of the port fails only this case
        print(f"{case['name']}\n    {error!r}")
        return False
    return True


vectors = read_vectors(*sys.argv[1:])
cases = vectors["cases"]
failed = [case for case in cases if not passes(case, vectors["runs"], vectors["clockStartMs"])]
assert not failed, f"{len(failed)} of {len(cases)} cases failed"
print("passed")
