"""The fault table: one fault item per broker, with the end of its isolation and a reachable flag. Spec: spec/strict.md and
spec/fault-table.md (FT).

All times are in ms.
"""
from members import INT64, TIME_END

LATENCY = (50, 100, 550, 1800, 3000, 5000, 15000)
ISOLATION = (0, 0, 2000, 5000, 6000, 10000, 30000)  # ms; each belongs to the latency at the same position [FT-3]
ERROR = 10000  # the isolation after an error
NEVER = -1  # earlier than every time
PROBE_INTERVAL = 3000  # [DT-8]

BUSY_LATELY = 10000  # ms: a broker counts as busy for so long after it answered "system busy" [SE-36]

AVAILABLE, REACHABLE, UNREACHABLE = range(3)  # the health of a broker, the best first; the last two are isolated
BUSY, NOT_AVAILABLE = 2, 14  # error codes of a broker that can't serve anybody now
QUOTA_USED_UP = 215
FAILURES = frozenset(["connect_refused", "connect_timed_out", "name_not_resolved", "send_failed", "undecodable", "closed_fresh"])
UNANSWERED = frozenset(["undecodable", "closed_fresh", "silent"])  # the broker may have the message, but gave no valid answer


class Ladder:
    """Maps the latency of an answer to the time for which the broker is isolated."""

    def __init__(self, latency=LATENCY, isolation=ISOLATION, error=ERROR):
        self.latency, self.isolation, self.error = latency, isolation, error

    @staticmethod
    def read(settings):
        ladder = settings.object("ladder", None)
        if ladder is None:
            return Ladder()
        latency = ladder.integers("latency", bits=INT64)
        isolation = ladder.integers("isolation", bits=INT64)
        return Ladder(latency, isolation, ladder.long("error"))

    def is_valid(self):
        """Whether there is one isolation per latency, the latencies do not descend, and every time is in range."""
        spans = all(0 <= ms < TIME_END for ms in [*self.latency, *self.isolation, self.error])
        return spans and len(self.latency) == len(self.isolation) and list(self.latency) == sorted(self.latency)

    def isolation_for(self, latency):
        for step, isolation in reversed(list(zip(self.latency, self.isolation))):
            if latency >= step:
                return isolation
        return 0

    def shortest(self):
        """The shortest isolation that a latency can earn."""
        return min(filter(None, self.isolation), default=0)


class FaultItem:
    def __init__(self):
        self.isolated_until = NEVER
        self.blamed_at = NEVER
        self.busy_at = NEVER     # the last answer "system busy"
        self.reachable = True
        self.unanswered = False  # the latest failure of a message was a missing or invalid answer, so no probe ends the isolation
        self.probing = False
        self.next_check = 0


class FaultTable:
    """An observation blames a broker, ends its isolation, or says nothing about the broker."""

    def __init__(self, ladder):
        self.ladder = ladder
        self.items = {}

    def health(self, broker, now):
        item = self.items.get(broker, FaultItem())
        if now >= item.isolated_until:
            return AVAILABLE
        return REACHABLE if item.reachable else UNREACHABLE

    def busy(self, broker, now):
        """Whether a broker answered "system busy" a short time ago. [SE-36]"""
        busy_at = self.items.get(broker, FaultItem()).busy_at
        return busy_at != NEVER and now - busy_at < BUSY_LATELY

    def isolation_for(self, what, code, waited, cap):
        """The isolation that an observation earns. None: the observation says nothing about the broker. [ST-2]"""
        if what == "answer":
            return self.ladder.isolation_for(waited)
        if what == "broker_error":
            return {BUSY: self.ladder.shortest(), NOT_AVAILABLE: self.ladder.error, QUOTA_USED_UP: None}.get(code, 0)
        if what == "silent":
            return (self.ladder.error if waited >= cap else self.ladder.isolation_for(waited)) or None
        return self.ladder.error if what in FAILURES else None

    def observe(self, broker, sent, now, what, code, cap, probe=False):
        item = self.items.get(broker, FaultItem())
        if probe:
            self.end_probe(item, now)
        answered = what in ("answer", "broker_error")
        d = self.isolation_for(what, code, max(0, now - sent), cap)  # [ST-1]
        if d is None or (probe and answered and (item.reachable or item.unanswered)):  # [ST-4] [FT-19]
            return
        if answered and self.is_old(item, sent) and not (item.reachable and d > 0):  # [FT-15]
            return
        self.items[broker] = item
        if what == "broker_error" and code == BUSY:
            item.busy_at = max(item.busy_at, now)
        item.reachable = answered
        item.unanswered = item.unanswered if probe else what in UNANSWERED
        if answered and (probe or (what == "answer" and d == 0)):
            item.isolated_until = min(item.isolated_until, now)  # [ST-4]
        elif d > 0:
            self.blame(item, now, d)

    def note_attempt(self, broker, mode, now, limit):
        """The first message after the isolation of an unreachable broker is a trial: others avoid the broker until the answer is due. [FT-28]"""
        item = self.items.get(broker, FaultItem())
        if mode != "oneway" and not item.reachable and now >= item.isolated_until and self.ladder.error > 0:
            item.isolated_until = now + min(limit, self.ladder.error)
            item.reachable = True

    def end_probe(self, item, now):
        if item.probing:
            item.probing = False
            item.next_check = now + PROBE_INTERVAL  # [DT-8]

    def blame(self, item, now, d):
        item.isolated_until = max(item.isolated_until, now + d)  # [ST-4]
        item.blamed_at = max(item.blamed_at, now)

    def is_old(self, item, sent):
        """Whether a request was sent at or before the last blame."""
        return sent <= item.blamed_at

    def remove(self, broker):
        self.items.pop(broker, None)

    def show(self, now):
        return {broker: {
            "until": None if item.isolated_until == NEVER else item.isolated_until,
            "blamed_at": None if item.blamed_at == NEVER else item.blamed_at,
            "latency": 0, "next_check": item.next_check, "reachable": item.reachable,
            "available": item.isolated_until <= now, "probing": item.probing} for broker, item in self.items.items()}
