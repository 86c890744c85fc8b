"""One send. Spec: spec/strict/send.md.

A send does no I/O. Each event (begin, route_ended, observed, timer) returns the next action as a
dict: look up a route ("route_query"), send a request ("send"), wait ("wait"), or end the send
("finish"). Read `next_step` first.
"""
import math
from dataclasses import dataclass

import selection
import validation
from fault_table import LONGEST, NEUTRAL, REJECTED, STORED, UNANSWERED, UNSAFE, elapsed, result_of
from members import TIME_END, Fault
from route import PublishInfo

MOST_RETRIES = 1000
LEAST_TIME = 10  # ms; with less time left nothing starts [ST-18]
STALL = 100  # ms [ST-26]
FIRST_BACK_OFF, LONGEST_BACK_OFF = 100, 1000  # ms [ST-32]
# values of Send.waiting_for
ROUTE, TEMPLATE, FRESH_ROUTE, BACK_OFF = "route", "template", "fresh route", "back-off"

# Error codes of brokers.
GO_AWAY = 1500  # the broker asks for a new connection [ST-33]
ELSEWHERE_CODES = {204, 205}  # only another broker can take this message
REFUSING_CODES = {16, 17} | ELSEWHERE_CODES  # [ST-29]
ROUTE_CODES = {14, 16, 17, 29}  # the route is probably out of date [ST-30]
SYSTEM_BUSY = 2
# the route may be out of date, but these codes mostly have other causes
SYSTEM_CODES = {1, SYSTEM_BUSY}
RETRIED_CODES = ELSEWHERE_CODES | ROUTE_CODES | SYSTEM_CODES | {215, GO_AWAY}  # [ST-28]

# Errors of the client itself. [ST-35]
OTHER, CONNECT, TIMED_OUT, CLIENT, NO_NAME_SERVER, NO_ROUTE = (
    ("client_error", code) for code in (-1, 10001, 10002, 10003, 10004, 10005)
)
CALL_TIMEOUT = ("call_timeout", 0)
CONNECT_FAILURES = {"connect_refused", "connect_timed_out", "name_not_resolved"}
ERRORS = {
    **dict.fromkeys(CONNECT_FAILURES, CONNECT),
    "silent": TIMED_OUT,
    "no_time": CALL_TIMEOUT,
    "no_address": CLIENT,
    "bad_argument": CLIENT,
    "flow_control": CLIENT,
}
REACHED_NO_BROKER = CONNECT_FAILURES | {"no_address", "no_time"}  # [ST-19]


def duration(event, name, default):
    value = event.long(name, default)
    if not -TIME_END < value < TIME_END:
        raise Fault("bad_event", name)
    return value


@dataclass
class Attempt:
    number: int
    queue: tuple
    broker: str  # the queue of a static topic names another broker
    since: int  # the start, or the latest hand-over [ST-22]
    limit: int
    returns: bool  # the send had tried this broker before [ST-25]
    repetition: bool  # [ST-33]
    stalled: bool = False  # [ST-26]
    what: str = ""  # how the attempt ended


class Send:
    def __init__(self, port, slot, event):
        self.port, self.slot = port, slot
        self.message = validation.Message(event)
        self.oneway = event.word("mode", ("sync", "async", "oneway"), "sync") == "oneway"
        self.service = event.word("service", ("not_started", "running", "shut_down"), "running")
        self.timeout, cap = duration(event, "timeout", 3000), duration(event, "cap", -1)
        retries = event.integer("retries", 2)
        if retries > MOST_RETRIES:
            raise Fault("bad_event", "retries")
        self.may_back_off = retries > 0  # [ST-32]
        self.retry_not_ok = event.flag("retry_not_ok", False)
        self.named_queue = event.queue("queue")
        # that may reach a broker [ST-19]
        self.attempts_left = 1 if self.oneway or retries < 0 else 1 + retries
        # [ST-20]
        self.attempt_timeout = max(
            LEAST_TIME, cap if cap > 0 else self.timeout // self.attempts_left
        )
        self.began = self.timer_due = port.now

        self.tried = []  # the broker of each attempt
        self.open = []  # the open attempts, the oldest first
        self.failed = None  # the attempt that failed last
        self.refused = set()  # [ST-29]
        self.error = CALL_TIMEOUT  # how the send ends if no attempt succeeds
        self.final = False  # no attempt starts after this error [ST-28]
        # the latest store status other than OK: the message is stored [ST-27]
        self.status = None

        self.waiting_for = self.waiting_until = None  # a route query or a back-off
        self.route_query_failure = None
        self.next_back_off = FIRST_BACK_OFF
        self.backed_off_after = 0  # how many attempts were made before the latest back-off
        self.stale = False  # [ST-31]
        # which action asks for an early refresh of the route [ST-30]
        self.refresh = self.refresh_at_finish = False
        # an attempt has waited for its limit, and the send has asked for a refresh
        self.overdue = False

    # ---- events ----

    def begin(self):
        if self.service != "running":  # [ST-16]
            return self.finish("not_running", 0)
        fault = validation.check(self.message)
        if fault is not None:
            return self.finish("invalid", fault.code, fault)
        # [ST-17]
        return (
            self.next_step()
            if self.named_queue is not None or self.info().queues
            else self.first_route_query(ROUTE)
        )

    def check_route_query(self, topic):
        """Raises Fault unless this send waits for the route of this topic."""
        if self.waiting_for not in (ROUTE, TEMPLATE, FRESH_ROUTE):
            raise Fault("bad_event", "slot")
        if topic != self.message.topic:
            raise Fault("bad_event", "topic")

    def route_ended(self, failure, fault):
        """The route query ended with a failure, with the fault of bad route data, or with a route
        that the topic has taken."""
        self.check_delay()
        looked_up, self.waiting_for = self.waiting_for, None
        has_queues = failure is None and fault is None and self.info().queues
        if has_queues:
            self.refused.clear()  # [ST-29]
        if looked_up != FRESH_ROUTE:
            self.route_query_failure = failure
        if has_queues or looked_up == FRESH_ROUTE:
            return self.next_step()
        if failure == "unknown_topic" and looked_up == ROUTE:  # [ST-17]
            return self.first_route_query(TEMPLATE)
        return self.finish(*(NO_NAME_SERVER if failure == "no_name_server" else NO_ROUTE), fault)

    def timer(self):
        self.check_delay()
        if self.waiting_for in (ROUTE, TEMPLATE):
            return (
                self.fail(CALL_TIMEOUT)
                if self.remaining() < LEAST_TIME
                else self.wait(self.time_for_route())
            )
        return self.next_step()

    def observed(self, what, code, number):
        if what in ("interrupted", "cancelled"):  # [ST-34]
            self.check_delay()
            return self.fail((what, 0))
        attempt = next(
            (attempt for attempt in reversed(self.open) if number in (0, attempt.number)), None
        )
        if attempt is None:
            raise Fault("bad_event", "slot")
        self.check_delay()
        if what == "handed_off":  # [ST-22]
            attempt.since = self.port.now
            if not self.oneway:
                return self.next_step()
            self.open.clear()
            self.port.table.item(attempt.broker).record_hand_over(self.port.now)
            return self.finish("handed_over", 0)
        self.close(attempt, result_of(what, code))
        if what == "answer" and (code == 0 or not self.retry_not_ok):  # [ST-27]
            return self.finish("answered", code)
        if (
            (what, code) == ("broker_error", GO_AWAY)
            and not attempt.repetition
            and not self.final
            and self.remaining() >= LEAST_TIME
        ):
            # [ST-33]
            return self.start(attempt.queue, attempt.broker, attempt.returns, repetition=True)
        self.note_failure(attempt, what, code)
        return self.next_step()

    def check_delay(self):
        """A late event shows that the client itself stalled. [ST-26]"""
        if self.port.now > self.timer_due + STALL:
            for attempt in self.open:
                attempt.stalled = True

    # ---- results ----

    def close(self, attempt, result):
        """Records the result of an attempt in the fault table. [ST-25]"""
        self.open.remove(attempt)
        # [ST-26]
        if (result == REJECTED and attempt.returns) or (result == UNANSWERED and attempt.stalled):
            result = NEUTRAL
        if self.oneway:
            if result == NEUTRAL:
                return
            self.port.table.start(attempt.broker, attempt.since)
        latency = 0 if attempt.stalled else self.waited(attempt)
        self.port.table.record(attempt.broker, result, latency, self.port.now)
        if result in (STORED, UNSAFE):  # [ST-36]
            self.port.table.usual_wait = min(latency, LONGEST)

    def note_failure(self, attempt, what, code):
        self.failed, attempt.what = attempt, what
        if what in REACHED_NO_BROKER:
            self.attempts_left += 1
        if what == "answer":
            self.status = code
            return
        if what != "broker_error":
            code = None
        if code in REFUSING_CODES or what == "no_address":  # [ST-29]
            self.refused.add(attempt.broker)
        # [ST-30]
        self.refresh |= code in ROUTE_CODES or what == "no_address" or what in CONNECT_FAILURES
        self.refresh_at_finish |= code in SYSTEM_CODES
        self.stale |= code in ROUTE_CODES | SYSTEM_CODES or what == "no_address"  # [ST-31]
        if self.final:
            return
        if code is None:  # [ST-28]
            self.error, self.final = ERRORS.get(what, OTHER), what in (
                "bad_argument",
                "flow_control",
            )
        else:
            self.error = ("broker_error", code)
            self.final = code not in RETRIED_CODES or (
                code in ELSEWHERE_CODES and self.named_queue is not None
            )

    # ---- the next step ----

    def info(self):
        return self.port.topics.get(self.message.topic) or PublishInfo()

    def remaining(self):
        return self.timeout - elapsed(self.began, self.port.now)

    def time_for_route(self):
        """A route query before the first attempt ends when too little time is left. [ST-18]"""
        return self.remaining() - LEAST_TIME + 1

    def waited(self, attempt):
        return elapsed(attempt.since, self.port.now)

    def next_step(self):
        """Steps 1 to 4 of the specification."""
        newest = min(reversed(self.open), key=self.waited, default=None)  # [ST-22]
        rest_of_limit = 0 if newest is None else newest.limit - self.waited(newest)
        if newest is not None and rest_of_limit <= 0 and not self.overdue:  # [ST-30]
            self.overdue = self.refresh = True
        may_start = self.remaining() >= LEAST_TIME and self.attempts_left > 0 and not self.final
        if newest is None and not may_start:  # [ST-34]
            return self.fail(self.error)
        if self.remaining() <= 0:
            return self.fail(self.error if self.final else TIMED_OUT)  # [ST-35]
        if self.waiting_for is not None and self.port.now < self.waiting_until:
            return self.wait(self.waiting_until - self.port.now)
        self.waiting_for = None
        if rest_of_limit > 0:
            return self.wait(rest_of_limit)
        if not may_start or (newest is not None and self.named_queue is not None):  # [ST-24]
            return self.wait(self.remaining())
        return self.next_attempt(newest)

    def next_attempt(self, newest):
        """Steps 5 and 6."""
        info = self.info()
        if self.named_queue is not None:  # [ST-24]
            choice, broker, last_attempt = None, info.owner(self.named_queue), len(self.tried)
        else:
            choice = self.port.choose(
                info, self.tried, self.refused | {attempt.broker for attempt in self.open}
            )
            if choice is None:
                if self.stale:
                    return self.query_fresh_route()
                return self.fail(self.error) if newest is None else self.select_later()
            broker = info.broker_at(choice.place)
            last_attempt = max(
                (number for number, name in enumerate(self.tried, 1) if name == broker), default=0
            )
        if newest is not None and not self.much_faster(broker, newest):
            return self.select_later()
        failed_last = self.failed is not None and self.failed.number == last_attempt
        last_chance = (
            self.attempts_left == 1
            and self.error[0] == "broker_error"
            and self.error[1] != SYSTEM_BUSY
        )
        if self.stale and (failed_last or last_chance):  # [ST-31]
            return self.query_fresh_route()
        if last_attempt > self.backed_off_after and (
            self.failed.what != "closed_reused"
            if failed_last
            else self.failed.what in REACHED_NO_BROKER
        ):
            return self.back_off() if self.may_back_off else self.fail(self.error)  # [ST-32]
        self.attempts_left -= 1
        return self.start(
            self.named_queue or selection.use(info, self.port.table, choice),
            broker,
            returns=last_attempt > 0,
        )

    def much_faster(self, broker, newest):  # [ST-23]
        table, now, waited = self.port.table, self.port.now, self.waited(newest)
        if waited <= table.acceptable(table.usual_wait):
            return False
        item = table.item(broker)
        age = math.inf if item.attempted_at is None else now - item.attempted_at
        quick = item.last is not None and waited > table.acceptable(item.expected_cost(now))
        effective_timeout = min(self.attempt_timeout, self.remaining())
        if waited < 3 * effective_timeout:
            other = table.item(newest.broker)
            other_hangs = (
                not other.has_stored() and other.expected_cost(now) >= 2 * effective_timeout
            )
            return quick and age < 2 * waited and (other_hangs or not item.was_busy(now))
        known = item.has_stored() or item.silent_since is not None or age < waited
        return quick or not known

    # ---- actions ----

    def start(self, queue, broker, returns, repetition=False):
        # [ST-21]
        limit = min(
            self.attempt_timeout, self.remaining() * 3 // 4 if self.tried else self.remaining()
        )
        self.tried.append(broker)
        self.open.append(
            Attempt(len(self.tried), queue, broker, self.port.now, limit, returns, repetition)
        )
        if not self.oneway:  # [ST-25]
            self.port.table.start(broker, self.port.now)
        return {
            "send": {
                "queue": list(queue),
                **self.set_timer(limit),
                "attempt": len(self.tried),
                **self.take_refresh(),
            }
        }

    def first_route_query(self, which):
        # [ST-18]
        return (
            self.fail(CALL_TIMEOUT)
            if self.remaining() < LEAST_TIME
            else self.query_route(which, self.time_for_route())
        )

    def query_fresh_route(self):  # [ST-31]
        self.stale = self.refresh = self.refresh_at_finish = False
        return self.query_route(FRESH_ROUTE, self.remaining() // 2)

    def query_route(self, which, limit):
        self.waiting_for, self.waiting_until = which, self.port.now + limit
        topic = validation.TEMPLATE_TOPIC if which == TEMPLATE else self.message.topic
        return {
            "route_query": {"topic": topic, "template": which == TEMPLATE, **self.set_timer(limit)}
        }

    def back_off(self):  # [ST-32]
        limit = min(self.next_back_off, self.remaining() // 2)
        self.next_back_off, self.backed_off_after = min(
            2 * self.next_back_off, LONGEST_BACK_OFF
        ), len(self.tried)
        self.waiting_for, self.waiting_until = BACK_OFF, self.port.now + limit
        return self.wait(limit)

    def select_later(self):  # [ST-23]
        return self.wait(max(LEAST_TIME, min(self.attempt_timeout, self.remaining()) // 10))

    def wait(self, limit):
        return {"wait": True, **self.set_timer(min(limit, self.remaining())), **self.take_refresh()}

    def set_timer(self, limit):
        self.timer_due = self.port.now + limit
        return {"limit": limit}

    def take_refresh(self):
        due, self.refresh = self.refresh, False
        return {"refresh": True} if due else {}

    def fail(self, error):
        """A store status other than OK counts more than any error, because the message is stored.
        [ST-27]"""
        return self.finish(*error) if self.status is None else self.finish("answered", self.status)

    def finish(self, ending, code, fault=None):
        self.port.sends.pop(self.slot)
        if self.open and ending == "client_error":  # [ST-36]
            self.port.table.usual_wait = min(self.timeout, LONGEST)
        while self.open:
            self.close(self.open[0], UNANSWERED)  # [ST-25]
        finish = {
            "ending": ending,
            "code": code,
            "attempts": len(self.tried),
            "callbacks": 1,
            "brokers": self.tried,
        }
        if fault is not None:
            finish["fault"] = fault.outcome()
        if self.route_query_failure is not None:  # [ST-17]
            finish["route_query"] = self.route_query_failure
        self.refresh |= self.refresh_at_finish
        return {"finish": {**finish, **self.take_refresh()}}
