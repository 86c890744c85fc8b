"""Selects a message queue. Spec: spec/strict/selection.md."""
from collections import Counter, namedtuple
from fractions import Fraction

from fault_table import STORED, UNANSWERED

Choice = namedtuple("Choice", "place next_cursor")


def turn_of(owners):
    """The positions of the queue list in the order of the turn. `owners` has the broker of each
    queue."""
    counts = Counter(owners)  # in the order in which the brokers first occur
    n, half = len(counts), (len(counts) + 1) // 2
    # [ST-11]
    seats = {
        broker: i if n <= 3 else 2 * i if i < half else 2 * (i - half) + 1
        for i, broker in enumerate(counts)
    }
    keys, seen = [], Counter()
    for broker in owners:
        # [ST-12]
        keys.append((Fraction(seen[broker] * n + seats[broker], counts[broker]), seats[broker]))
        seen[broker] += 1
    return sorted(range(len(owners)), key=keys.__getitem__)


def select(info, table, now, tried, excluded):
    """The place of the best candidate in the turn, and the next cursor; or None. Changes nothing.

    `tried` has the broker of each attempt of the send. The brokers in `excluded` are no
    candidates."""
    brokers = set(info.owners)
    threshold = table.threshold(brokers, now)
    last_attempt = {broker: number for number, broker in enumerate(tried, 1)}

    def health(broker):  # criteria 2 and 3; the lowest is the best
        item = table.item(broker)
        if table.isolated(broker, threshold, now):
            return 2, item.current_cost(now)
        if tried and not (
            item.last == STORED and (threshold is None or item.expected_cost(now) <= threshold)
        ):
            return 1, item.expected_cost(now)
        return 0, 0

    # [ST-14]
    ranks = {
        broker: (last_attempt.get(broker, 0), health(broker))
        for broker in brokers.difference(excluded)
    }
    n = len(info.turn)
    # [ST-13]
    places = [
        place for step in range(n) if info.broker_at(place := (info.cursor + step) % n) in ranks
    ]
    if not places:
        return None
    best = min(places, key=lambda place: ranks[info.broker_at(place)])
    passed = {info.broker_at(place) for place in places[: places.index(best)]}
    passes_alternative = any(
        broker not in tried and not table.isolated(broker, threshold, now) for broker in passed
    )
    retries_unanswered = tried and table.item(info.broker_at(best)).last == UNANSWERED
    # [ST-15]
    return Choice(
        best, info.cursor % n if passes_alternative or retries_unanswered else (best + 1) % n
    )


def use(info, table, choice):
    """The chosen queue. Moves the cursor, and counts the selection. [ST-15]"""
    info.cursor = choice.next_cursor
    table.selections += 1
    return info.queues[info.turn[choice.place]]
