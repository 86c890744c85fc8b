"""The send loop. Spec: spec/strict.md (ST-16 to ST-24).

A send does no I/O. Each event (begin, route_ended, observed, timer) returns the next action as a dict: look up a route ("lookup"), send a
request ("send"), wait ("wait"), or end the send ("finish").
"""
import validation
from members import TIME_END, Fault

MOST_RETRIES = 1000
# Error codes of the client itself.
OTHER, CONNECT, TIMED_OUT, CLIENT, NO_NAME_SERVER, NO_ROUTE = -1, 10001, 10002, 10003, 10004, 10005
CONNECT_FAILURES = frozenset(["connect_refused", "connect_timed_out", "name_not_resolved"])
ROUTE, TEMPLATE, FRESH_ROUTE, PAUSE, ANSWER = "route", "template", "fresh route", "pause", "answer"  # values of Send.waiting_for
LOOK_UPS = (ROUTE, TEMPLATE, FRESH_ROUTE)
LEAST_TIME = 10  # ms; with less time left no attempt starts [ST-18]
FIRST_PAUSE, LONGEST_PAUSE = 100, 1000  # ms [ST-32]
GO_AWAY = 1500  # the broker asks for a new connection
ELSEWHERE_CODES = frozenset([204, 205])  # only another broker can take this message
REFUSING_CODES = ELSEWHERE_CODES | {16, 17}  # this broker can't take this message [ST-29]
STALE_ROUTE_CODES = frozenset([1, 2, 14, 16, 17, 29])  # the route may be out of date [ST-30]
MOSTLY_OTHER_CODES = frozenset([1, 2])  # these codes mostly have other causes than the route
RETRIED_CODES = REFUSING_CODES | STALE_ROUTE_CODES | {215, GO_AWAY}  # [ST-28]
REACHED_NO_BROKER = CONNECT_FAILURES | {"no_address", "no_time"}
# How the send ends after an observation: at once (FINAL), or when no further attempt is possible (RETRIED).
FINAL = {"bad_argument": ("client_error", CLIENT), "flow_control": ("client_error", CLIENT), "interrupted": ("interrupted", 0),
         "cancelled": ("cancelled", 0)}
RETRIED = {"no_address": ("client_error", CLIENT), "no_time": ("call_timeout", 0), "silent": ("client_error", TIMED_OUT),
           **{what: ("client_error", CONNECT) for what in CONNECT_FAILURES},
           **{what: ("client_error", OTHER) for what in ("send_failed", "undecodable", "closed_fresh", "closed_reused")}}


def duration(event, name, default):
    value = event.long(name, default)
    if not -TIME_END < value < TIME_END:
        raise Fault("bad_event", name)
    return value


class Send:
    def __init__(self, port, slot, event):
        self.port, self.slot = port, slot
        self.message = validation.Message(event)
        self.mode = event.word("mode", ("sync", "async", "oneway"), "sync")
        self.service = event.word("service", ("not_started", "running", "shut_down"), "running")
        self.timeout, cap = duration(event, "timeout", 3000), duration(event, "cap", -1)
        retries = event.integer("retries", 2)
        if retries > MOST_RETRIES:
            raise Fault("bad_event", "retries")
        self.retry_not_ok = event.flag("retry_not_ok", False)
        self.named_queue = event.queue("queue")
        self.total = 1 if self.mode == "oneway" or retries < 0 else 1 + retries  # [ST-19]
        parts = 1 if self.mode == "sync" and self.named_queue is not None else self.total
        self.cap = max(LEAST_TIME, cap if cap > 0 else self.timeout // parts)  # [ST-20]
        self.began = port.now
        self.waiting_for = None
        self.since = self.limit = None  # the start and the limit of the latest attempt, pause or look-up of a fresh route

        self.brokers = []     # the broker of each request
        self.refused = []     # brokers that can't take the message
        self.arrived = 0      # attempts that may have reached a broker; only these are limited in number
        self.rested = 0       # how many requests were sent before the latest pause
        self.next_pause = FIRST_PAUSE

        # The latest attempt.
        self.queue = None
        self.broker = None    # the queue of a static topic names another broker
        self.sent = None      # when the request counts as sent [ST-25]
        self.handed = False   # whether the request was written to the socket
        self.resent = False   # whether the request repeats the message over a new connection
        self.seen = None      # how the attempt ended
        self.reached = False  # whether the attempt may have reached a broker

        self.stale = False          # the route may be out of date, and the send has not looked it up since
        self.refresh = False        # the next attempt or the finish asks for an early refresh of the route
        self.refresh_later = False  # the finish asks for an early refresh of the route
        self.lookup_failure = None  # why the last look-up failed
        self.kept = None            # the latest store status other than OK: the message is stored
        self.error = ("call_timeout", 0)  # how the send ends if no attempt succeeds [ST-18]

    # ---- events ----

    def begin(self):
        if self.service != "running":  # [ST-16]
            return self.finish("not_running", 0)
        fault = validation.check(self.message)
        if fault is not None:  # [ST-16]
            return self.finish("invalid", fault.code, fault)
        return self.next_attempt() if self.named_queue is not None or self.has_queues() else self.look_up(ROUTE)  # [ST-17]

    def check_look_up(self, topic):
        """Raises Fault unless this send waits for the route of this topic."""
        if self.waiting_for not in LOOK_UPS:
            raise Fault("bad_event", "slot")
        if topic != self.message.topic:
            raise Fault("bad_event", "topic")

    def route_ended(self, failure, refresh):
        """The look-up ended, either with a failure or with route data, which `refresh` installs."""
        if self.waiting_for != FRESH_ROUTE:  # [ST-17]
            self.lookup_failure = failure
        if failure is not None:
            return self.lookup_failed(failure)
        try:
            refresh()
        except Fault as fault:
            return self.lookup_failed(fault=fault)
        if not self.has_queues():
            return self.lookup_failed()
        self.refused = []  # with a fresh route every broker may take the message again [ST-31]
        return self.next_attempt()

    def lookup_failed(self, failure=None, fault=None):
        if self.waiting_for == FRESH_ROUTE:  # the send goes on with the list that it has [ST-31]
            return self.next_attempt()
        if failure == "unknown_topic" and self.waiting_for == ROUTE:
            return self.look_up(TEMPLATE)
        return self.finish("client_error", NO_NAME_SERVER if failure == "no_name_server" else NO_ROUTE, fault)  # [ST-17]

    def observed(self, what, code):
        if self.waiting_for != ANSWER:
            return self.observed_between(what)
        if what == "handed_off":
            self.sent, self.handed = self.port.now, True
            return self.finish("handed_over", 0) if self.mode == "oneway" else self.wait()  # [ST-22]
        sent = self.since if what == "silent" else self.sent  # silence includes the time that connecting took [ST-25]
        self.port.table.observe(self.broker, sent, self.port.now, what, code, self.cap)
        if what == "broker_error" and code == GO_AWAY and not self.resent and self.limit_left() >= LEAST_TIME:  # [ST-33]
            self.resent = True
            return self.hand_over(self.limit_left())
        self.seen, self.reached = what, self.handed if what == "silent" else what not in REACHED_NO_BROKER
        self.arrived += self.reached
        if what == "answer":
            return self.answered(code)
        if what == "broker_error":
            return self.failed(code)
        if what in FINAL:  # [ST-34]
            return self.end_with(*FINAL[what])
        if what == "no_address":
            self.refused.append(self.broker)
            self.stale = True
        self.refresh = what == "no_address" or what in CONNECT_FAILURES or (what == "silent" and not self.handed)  # [ST-30]
        self.error = RETRIED[what]
        return self.next_attempt()

    def observed_between(self, what):
        """Between two attempts the caller can only give up."""
        if what not in ("cancelled", "interrupted"):
            raise Fault("bad_event", "slot")
        return self.end_with(*FINAL[what])

    def answered(self, code):
        if code == 0 or not self.retry_not_ok:  # [ST-27]
            return self.finish("answered", code)
        self.kept = code  # [ST-27]
        return self.next_attempt()

    def failed(self, code):
        """After an error code."""
        if code not in RETRIED_CODES or (code in ELSEWHERE_CODES and self.named_queue is not None):  # [ST-28]
            return self.end_with("broker_error", code)
        if code in REFUSING_CODES:  # [ST-29]
            self.refused.append(self.broker)
        if code in STALE_ROUTE_CODES:  # [ST-30]
            self.stale = True
            self.refresh = code not in MOSTLY_OTHER_CODES
            self.refresh_later = self.refresh_later or not self.refresh
        self.error = ("broker_error", code)
        return self.next_attempt()

    def timer(self):
        if self.waiting_for in (ROUTE, TEMPLATE):
            return self.end() if self.remaining() < LEAST_TIME else self.wait()
        if self.limit_left() > 0:
            return self.wait()
        return self.next_attempt() if self.waiting_for in (PAUSE, FRESH_ROUTE) else self.observed("silent", 0)

    # ---- attempts ----

    def has_queues(self):
        topic = self.message.topic
        return topic in self.port.routes and bool(self.port.topics[topic].queues)

    def remaining(self):
        """The time left, in ms. Setting the clock back does not add time."""
        return self.timeout - max(0, self.port.now - self.began)

    def limit_left(self):
        """The rest of the limit of the latest attempt, pause or refresh, in ms."""
        return self.limit - max(0, self.port.now - self.since)

    def select(self):
        """(queue, broker) for the next attempt, or (None, None)."""
        info = self.port.info(self.message.topic)  # [ST-14]
        if self.named_queue is not None:  # [ST-24]
            return self.named_queue, info.owner(self.named_queue)
        position = self.port.position(info, self.brokers, self.refused)
        return (None, None) if position is None else (info.queues[position], info.owners[position])

    def next_attempt(self):
        """Makes an attempt, unless a fresh route or a pause has to come first."""
        if self.arrived == self.total or self.remaining() < LEAST_TIME:  # [ST-19] [ST-18]
            return self.end()
        queue, broker = self.select()
        tried = self.brokers if self.named_queue is None else [broker] * len(self.brokers)  # [ST-24]
        returns = tried[-1:] == [broker]  # the send would return to the broker that it has just left
        last = self.arrived + 1 == self.total
        needs_route = last and self.error[0] == "broker_error" and self.error[1] not in MOSTLY_OTHER_CODES
        if self.stale and (queue is None or returns or needs_route):  # [ST-31]
            self.stale = self.refresh = self.refresh_later = False
            self.limit, self.since = min(self.remaining(), self.cap), self.port.now
            return self.look_up(FRESH_ROUTE)
        if queue is None:  # [ST-34]
            return self.end()
        if broker in tried[self.rested:] and (returns or not self.reached) and self.seen != "closed_reused":  # [ST-32]
            return self.pause()
        self.queue, self.broker, self.resent = queue, broker, False
        return self.hand_over(self.remaining() if last else min(self.remaining(), self.cap))  # [ST-21]

    # ---- actions ----

    def look_up(self, waiting_for):
        if self.remaining() < LEAST_TIME:  # [ST-18]
            return self.end()
        self.waiting_for = waiting_for
        template = waiting_for == TEMPLATE
        return {"lookup": {"topic": validation.TEMPLATE_TOPIC if template else self.message.topic, "template": template}}

    def hand_over(self, limit):
        """Sends the message to `self.queue`; the answer must arrive within `limit` ms."""
        self.since = self.sent = self.port.now
        self.limit, self.handed = limit, False
        self.port.table.note_attempt(self.broker, self.mode, self.port.now, limit)
        self.brokers.append(self.broker)
        self.waiting_for = ANSWER
        send = {"queue": list(self.queue), "limit": limit, "attempt": len(self.brokers)}
        if self.refresh:
            send["refresh"], self.refresh = True, False
        return {"send": send}

    def pause(self):
        self.limit = min(self.next_pause, self.remaining() // 2)
        self.next_pause = min(2 * self.next_pause, LONGEST_PAUSE)
        self.rested, self.since = len(self.brokers), self.port.now
        self.waiting_for = PAUSE
        return self.wait()

    def wait(self):
        return {"wait": True}

    def end_with(self, ending, code):
        self.error = (ending, code)
        return self.end()

    def end(self):
        """Ends the send after its last attempt. A store status other than OK counts more than a later error."""
        return self.finish(*self.error) if self.kept is None else self.finish("answered", self.kept)

    def finish(self, ending, code, fault=None):
        self.port.sends.pop(self.slot)
        finish = {"ending": ending, "code": code, "attempts": len(self.brokers), "callbacks": 1, "brokers": self.brokers}
        if fault is not None:
            finish["fault"] = fault.outcome()
        if self.lookup_failure is not None:
            finish["lookup"] = self.lookup_failure
        if self.refresh or self.refresh_later:  # [ST-30]
            finish["refresh"] = True
        return {"finish": finish}
