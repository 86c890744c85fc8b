"""Runs the vectors of `strict`: strict_test.py FILE [FLAG_TO_SKIP…]"""

import sys

from strict import Attempt, AttemptLog, Strategy, result_of, status_of
from vector_file import read_vectors


class Run:
    def __init__(self, options, now):
        self.strategy = Strategy(**options)
        self.strategy.randrange = lambda bound: self.random % bound
        self.random = 0
        self.now = now

    def execute(self, step):
        """Returns the results of a step."""
        results = [result for _ in range(step.get("times", 1)) for result in self.call(step)]
        return [] if step.get("ignoreResult") else results

    def call(self, step):
        """Makes the step's call once, and yields its result."""
        call = step["call"]
        if call == "route":
            self.strategy.set_route(step["topic"], step["writeQueueNums"])
        elif call == "start":
            self.strategy.record_attempt(step["broker"], self.now)
        elif call == "update":
            self.update(step)
        elif call == "attempt":
            self.strategy.record_attempt(step["broker"], self.now)
            self.now += step["latencyMs"]
            self.update(step)
        elif call == "wait":
            self.now += step["ms"]
        elif call == "select":
            queue = self.strategy.select(step["topic"], self.log_of(step), self.now)
            yield f"{queue.broker}/{queue.id}" if queue else None
        elif call == "isAvailable":
            threshold = self.strategy.threshold(step["topic"], self.now)
            yield not self.strategy.is_isolated(step["broker"], threshold, self.now)
        elif call == "setRandom":
            self.random = step["value"]
        else:
            raise ValueError(f"unknown call: {call}")

    def update(self, step):
        result = result_of(step["outcome"], step.get("code", 0))
        self.strategy.record_result(step["broker"], result, step["latencyMs"], self.now)

    def log_of(self, step):
        log = AttemptLog(reconnects=step.get("reconnects", False))
        for tried in step.get("tried", []):
            status = status_of(tried.get("outcome"), tried.get("code", 0))
            log.attempts.append(Attempt(tried["broker"], status))
        if "refusalsExpireInMs" in step:
            log.refusals_expire_at = self.now + step["refusalsExpireInMs"]
        return log


def passes(case, now):
    try:
        run = Run(case["options"], now)
        for step in case["steps"]:
            results = run.execute(step)
            assert results in step.get("expectedSequences", [[]]), f"{step}: got {results}"
    except Exception as error:  # a crash of the port fails only this case
        print(f"{case['name']}\n    {error!r}")
        return False
    return True


vectors = read_vectors(*sys.argv[1:])
cases = vectors["cases"]
failed = [case for case in cases if not passes(case, vectors["clockStartMs"])]
assert not failed, f"{len(failed)} of {len(cases)} cases failed"
print("passed")
