"""Selects a message queue. Spec: spec/strict.md (SE, IX)."""
from fault_table import AVAILABLE, REACHABLE, UNREACHABLE


class Draws:
    """The random int32 numbers that a case supplies. After the last one every draw is 0."""

    def __init__(self):
        self.waiting = []

    def take(self):
        return self.waiting.pop(0) if self.waiting else 0


def select(info, draws, table, now, tried, refused):
    """The position of the best candidate in the queue list, or None. Moves the cursor. `tried` has the broker of each attempt.

    Brokers without an attempt come first, then the broker whose last attempt is longest ago. Of equal brokers the healthiest wins. Of equal
    queues the first in turn wins."""
    brokers = info.owners
    candidates = [i for i, broker in enumerate(brokers) if broker not in refused]  # [ST-14]
    if not candidates:
        return None
    n = len(brokers)
    start = (draws.take() if info.cursor is None else info.cursor) % n  # [ST-13]
    last_attempt = {broker: number for number, broker in enumerate(tried, 1)}
    best_health = worst_needed(set(brokers), table, now)

    def rank(i):  # [ST-14]
        return (last_attempt.get(brokers[i], 0), max(best_health, table.health(brokers[i], now)), (i - start) % n)

    chosen = min(candidates, key=rank)
    info.cursor = (chosen + 1) % n  # [ST-15]
    return chosen


def worst_needed(brokers, table, now):
    """The worst health that counts as available, because the other brokers lack room. [SE-36] [SE-37]"""
    busy = {broker for broker in brokers if table.busy(broker, now)}
    if all(table.health(broker, now) == UNREACHABLE for broker in brokers - busy):
        return UNREACHABLE
    strained = sum(broker in busy or table.health(broker, now) != AVAILABLE for broker in brokers)
    return REACHABLE if strained > (1 if len(brokers) < 10 else len(brokers) // 5) else AVAILABLE
