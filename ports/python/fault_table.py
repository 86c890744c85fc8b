"""The fault table: what an attempt costs at each broker, and which brokers are isolated. Spec:
spec/strict/fault-table.md.

All times are in ms.
"""
from dataclasses import dataclass
from typing import Optional

TOLERANCE = 25  # [ST-8]
# the most that a latency or a silence counts as, and the largest tolerance [ST-1] [ST-8]
LONGEST = 1000000
PENALTY = 500  # [ST-4]
MOST_DECLINES = 8  # [ST-4]
BUSY_LATELY = 10000  # [ST-7]
LONGEST_ISOLATION, LONGEST_AFTER_REFUSAL = 30000, 2000  # [ST-9]
TIME_PER_SELECTION = 1000  # [ST-10]

STORED, UNSAFE, REJECTED, BUSY, REFUSED, UNREACHED, FAILED, UNANSWERED, DECLINED, NEUTRAL = (
    "stored",
    "unsafe",
    "rejected",
    "busy",
    "refused",
    "unreached",
    "failed",
    "unanswered",
    "declined",
    "neutral",
)
RESULT_OF_CODE = {1: REJECTED, 2: BUSY, 14: FAILED}
RESULT_OF_WHAT = {
    "connect_refused": REFUSED,
    **dict.fromkeys(["connect_timed_out", "name_not_resolved", "send_failed"], UNREACHED),
    **dict.fromkeys(["undecodable", "closed_fresh"], FAILED),
    **dict.fromkeys(["silent", "interrupted", "cancelled"], UNANSWERED),
}


def result_of(what, code):  # [ST-2]
    if what == "answer":
        return STORED if code == 0 else UNSAFE
    return (
        RESULT_OF_CODE.get(code, DECLINED)
        if what == "broker_error"
        else RESULT_OF_WHAT.get(what, NEUTRAL)
    )


def elapsed(since, now):
    """At least 0, because the clock may have been set back. [ST-1]"""
    return max(0, now - since)


@dataclass
class FaultItem:  # [ST-1]
    last: Optional[str] = None  # the latest result
    declines: int = 0  # the messages that it has declined since it stored one
    latest: int = 0  # what the latest attempt cost
    cost: int = 0  # what counts against the broker
    attempted_at: Optional[int] = None
    selections: int = 0  # the producer's count at the latest attempt
    silent_since: Optional[int] = None
    busy_at: Optional[int] = None

    def has_stored(self):
        return self.last in (STORED, UNSAFE)

    def failing(self):
        return self.last in (FAILED, REFUSED, UNREACHED)

    def failing_or_busy(self):
        return self.failing() or self.last == BUSY

    def was_busy(self, now):  # [ST-7]
        return self.busy_at is not None and elapsed(self.busy_at, now) < BUSY_LATELY

    def silence(self, now):
        return 0 if self.silent_since is None else min(elapsed(self.silent_since, now), LONGEST)

    def current_cost(self, now):
        return max(self.cost, self.silence(now))

    def expected_cost(self, now):
        return max(self.latest, self.silence(now))

    def record(self, result, latency, now):  # [ST-4]
        latency, silence = min(latency, LONGEST), self.silence(now)
        if result == UNANSWERED and silence < latency:  # [ST-5]
            return
        self.silent_since = None
        if result in (STORED, UNSAFE):
            self.declines = 0
        if result == DECLINED:
            self.declines = min(self.declines + 1, MOST_DECLINES)
            if self.declines == MOST_DECLINES:
                result = REFUSED
        if result in (NEUTRAL, DECLINED):
            return
        if result == REJECTED and (self.last == REJECTED or self.failing()):
            result = FAILED
        self.last = result
        if result in (STORED, UNSAFE):
            new = latency if result == STORED else latency + PENALTY
            self.latest, self.cost = new, min(self.latest, new)
        elif result in (BUSY, FAILED, REFUSED, UNREACHED):
            self.latest = self.cost = latency + PENALTY
        elif result == UNANSWERED:
            self.latest, self.cost = max(self.latest, silence), max(self.cost, silence)
        if result == BUSY:
            self.busy_at = now

    def record_hand_over(self, now):  # [ST-25]
        recent = (
            self.attempted_at is not None and elapsed(self.attempted_at, now) < LONGEST_ISOLATION
        )
        if self.last in (REFUSED, UNREACHED) and not recent:
            self.last, self.latest, self.cost = None, 0, 0

    def isolation(self, threshold, now):  # [ST-9]
        cost = self.current_cost(now) + (threshold if self.failing_or_busy() else 0)
        longest = (
            LONGEST_AFTER_REFUSAL
            if self.last == REFUSED and self.silent_since is None
            else LONGEST_ISOLATION
        )
        return min(max(0, cost * (cost - threshold) // threshold), longest)


class FaultTable:
    def __init__(self, tolerance):
        self.tolerance = tolerance
        self.items = {}
        self.selections = 0  # of all topics [ST-15]
        self.usual_wait = 0  # [ST-36]

    def item(self, broker):
        return self.items.get(broker) or FaultItem()

    def start(self, broker, at):  # [ST-3]
        item = self.items.setdefault(broker, FaultItem())
        item.attempted_at, item.selections = max(item.attempted_at or 0, at), self.selections
        if item.silent_since is None:
            item.silent_since = at

    def record(self, broker, result, latency, now):
        self.items.setdefault(broker, FaultItem()).record(result, latency, now)

    def remove(self, broker):
        self.items.pop(broker, None)

    def acceptable(self, cost):
        """The highest cost that is not much worse than `cost`. [ST-7] [ST-23]"""
        return 2 * cost + self.tolerance

    def keeps_storing(self, item, now):  # [ST-7]
        return item.has_stored() and item.silence(now) <= self.acceptable(item.latest)

    def threshold(self, brokers, now):
        """The highest acceptable cost among these brokers. None: none of them is a standard.
        [ST-7]"""
        items = [self.item(broker) for broker in brokers]
        standards = [item for item in items if not item.failing_or_busy() and not item.declines]
        with_room = [item for item in standards if not item.was_busy(now)]
        if any(self.keeps_storing(item, now) for item in with_room):
            standards = with_room
        costs = [
            max(item.expected_cost(now), PENALTY if item.was_busy(now) else 0) for item in standards
        ]
        return self.acceptable(min(costs)) if costs else None

    def isolated(self, broker, threshold, now):  # [ST-10]
        if threshold is None:
            return False
        item = self.item(broker)
        duration = item.isolation(threshold, now)
        recent = item.attempted_at is not None and elapsed(item.attempted_at, now) < duration
        return recent or self.selections - item.selections < duration // TIME_PER_SELECTION
