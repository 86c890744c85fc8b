"""The state of one case, and a method for each event. Spec: spec/vocabulary.md, spec/adapter.md.

To test a client of your own, replace these methods by calls into the client.
"""
import route_data
import selection
import validation
from fault_table import LONGEST, TOLERANCE, FaultTable, elapsed, result_of
from members import TIME_END, Fault
from route import PublishInfo, publish_info
from send import Send

FAILURES = ("unknown_topic", "no_name_server", "connect_failed", "timed_out", "bad_answer")
WHAT = (
    "answer",
    "broker_error",
    "connect_refused",
    "connect_timed_out",
    "name_not_resolved",
    "send_failed",
    "undecodable",
    "closed_fresh",
    "closed_reused",
    "silent",
    "no_address",
    "no_time",
    "bad_argument",
    "flow_control",
    "interrupted",
    "cancelled",
    "handed_off",
)


def slot_of(event):
    slot = event.integer("slot", 0)
    if slot < 0:
        raise Fault("bad_event", "slot")
    return slot


def moment(event, name):
    value = event.long(name)
    if not 0 <= value < TIME_END:
        raise Fault("bad_event", name)
    return value


def brokers_of(route):
    return {data.broker_name for data in route.broker_datas or []} if route else set()


class Port:
    NAME, VERSION = "sidestep python port", "1"
    EDITION = 6
    EXPOSES = ["queues", "cursor", "items"]
    EVENTS = [
        "clock",
        "entropy",
        "cursor",
        "switch",
        "route",
        "select",
        "observe",
        "remove",
        "pick",
        "detect",
        "validate",
        "begin",
        "timer",
        "state",
    ]

    def __init__(self, settings):
        self.now = 0
        self.random_numbers = []  # the random numbers that the case supplies
        self.table = FaultTable(settings.long("tolerance", TOLERANCE))
        self.topics = {}  # topic -> PublishInfo
        self.routes = {}  # topic -> RouteData
        self.sends = {}  # slot -> the send in flight

    def check_settings(self):
        if not 1 <= self.table.tolerance <= LONGEST:  # [ST-8]
            raise Fault("bad_event", "tolerance")

    # ---- inputs ----

    def clock(self, event):
        self.now = moment(event, "now")
        return {}

    def switch(self, event):
        """`strict` has no latency switch."""
        return {}

    def entropy(self, event):
        self.random_numbers.extend(event.integers("random_numbers", []))
        return {}

    def cursor(self, event):
        """All slots share the cursor of a topic. [ST-13] Without a topic the event means the cursor
        of `pick`, which `strict` lacks."""
        topic, _, value = event.text("topic", None), slot_of(event), event.integer("value")
        if topic is not None:
            self.info(topic).cursor = value
        return {}

    def info(self, topic):
        """The publish info of a topic; without a route its queue list is empty."""
        return self.topics.setdefault(topic, PublishInfo())

    # ---- route ----

    def route(self, event):
        topic, for_send = event.text("topic"), event.flag("for_send", False)
        data, failure = event.object("route", None), event.word("failure", FAILURES + (None,), None)
        data = None if data is None else route_data.read(data)
        nums = event.integer("default_queue_nums", None)
        send = self.send_in(slot_of(event)) if for_send else None
        if send is not None:
            send.check_route_query(topic)
        if (data is None) == (failure is None):
            raise Fault("bad_event", "route")
        try:
            outcome = {} if data is None else self.refresh(topic, data, nums)
        except Fault as fault:
            return fault.outcome() if send is None else send.route_ended(None, fault)
        return outcome if send is None else send.route_ended(failure, None)

    def refresh(self, topic, data, default_queue_nums):
        """Replaces the route of a topic. Raises Fault if the route data is bad, and changes nothing
        then."""
        if default_queue_nums is not None:
            data = route_data.from_template(data, default_queue_nums)
        info = publish_info(data)
        info.cursor = self.info(topic).cursor  # [RT-6]
        before = self.routes.get(topic)
        changed = before is None or info != self.topics[topic]
        self.routes[topic], self.topics[topic] = data, info
        # [ST-6]
        for broker in brokers_of(before).difference(*map(brokers_of, self.routes.values())):
            self.table.remove(broker)
        return {
            "queues": [list(queue) for queue in info.queues],
            "order": info.order,
            "changed": changed,
        }

    # ---- sends ----

    def validate(self, event):
        fault = validation.check(validation.Message(event))
        return {} if fault is None else fault.outcome()

    def begin(self, event):
        slot = slot_of(event)
        if slot in self.sends:
            raise Fault("bad_event", "slot")
        send = Send(self, slot, event)
        self.sends[slot] = send
        return send.begin()

    def send_in(self, slot):
        if slot not in self.sends:
            raise Fault("bad_event", "slot")
        return self.sends[slot]

    def timer(self, event):
        return self.send_in(slot_of(event)).timer()

    def observe(self, event):
        what, code = event.word("what", WHAT), event.integer("code", 0)
        if "broker" not in event:
            return self.send_in(slot_of(event)).observed(what, code, event.integer("attempt", 0))
        broker, sent = event.text("broker"), moment(event, "sent")
        self.table.start(broker, sent)
        if what != "handed_off":
            self.table.record(broker, result_of(what, code), elapsed(sent, self.now), self.now)
        return {}

    # ---- selection, fault table, state ----

    def select(self, event):
        topic, _ = event.text("topic"), slot_of(event)
        info = self.info(topic)
        choice = self.choose(info, event.texts("tried", []), event.texts("refused", []))
        return (
            {"none": True}
            if choice is None
            else {"queue": list(selection.use(info, self.table, choice))}
        )

    def choose(self, info, tried, excluded):
        if info.cursor is None and info.queues:  # [ST-13]
            info.cursor = (self.random_numbers.pop(0) if self.random_numbers else 0) % len(
                info.queues
            )
        return selection.select(info, self.table, self.now, tried, excluded)

    def pick(self, event):
        """`strict` chooses brokers only from the queue list."""
        return {"none": True}

    def detect(self, event):
        """`strict` has no detector."""
        return {"probed": [], "removed": []}

    def remove(self, event):
        self.table.remove(event.text("broker"))
        return {}

    def state(self, event):
        topics, isolated = {}, set()
        for topic, info in self.topics.items():
            topics[topic] = {
                "queues": [list(queue) for queue in info.queues],
                "cursors": {} if info.cursor is None else {"0": info.cursor},
            }
            brokers = set(info.owners)
            threshold = self.table.threshold(brokers, self.now)
            isolated.update(
                broker for broker in brokers if self.table.isolated(broker, threshold, self.now)
            )
        items = {
            broker: {
                "until": None,
                "latency": item.current_cost(self.now),
                "next_check": 0,
                "reachable": not item.failing(),
                "available": broker not in isolated,
            }
            for broker, item in self.table.items.items()
            if item.last is not None or item.silent_since is not None
        }
        return {"topics": topics, "items": items}
