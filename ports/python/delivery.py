"""The profile `delivery`: plays the name server, the brokers and the clock around the port of `strict`, and makes whole sends.
Spec: spec/delivery.md.
"""
import random
import zlib

from members import Members
from port import Port

SEEN = {None: {"what": "answer"}, "refused": {"what": "connect_refused"}, "busy": {"what": "broker_error", "code": 2}, "silent": {"what": "silent"}}


class DeliveryPort:
    NAME, VERSION = Port.NAME, Port.VERSION
    EXPOSES = []
    EVENTS = ["route", "down", "up", "clock", "send"]

    def __init__(self, settings):
        self.port = Port(settings)
        self.document, self.queues = None, []  # what the name server answers
        self.outages = {}  # broker -> why it is down

    def check_settings(self):
        self.port.check_settings()

    def do(self, event, **members):
        return getattr(self.port, event)(Members(members, ""))

    def route(self, event):
        self.document, self.queues = event.object("route").values, event.list("queues")
        return {}

    def down(self, event):
        self.outages.update(dict.fromkeys(event.texts("brokers"), event.word("how", ("refused", "silent", "busy"))))
        return {}

    def up(self, event):
        for broker in event.texts("brokers"):
            self.outages.pop(broker, None)
        return {}

    def clock(self, event):
        """The route is looked up as the time passes."""
        self.do("clock", now=max(self.port.now, event.long("now")))
        for topic in self.port.topics:
            self.do("route", topic=topic, route=self.document)
        return {}

    def attempt(self, request):
        """A silent broker answers no heartbeat either, so this client closes the connection when the attempt has waited for its limit."""
        outage = self.outages.get(request["queue"][0])
        if outage == "silent":
            self.do("clock", now=self.port.now + request["limit"])
        return self.do("observe", **SEEN[outage])

    def send(self, event):
        topic, key, attempts = event.text("topic"), event.text("key", None), []
        self.port.draws.append(random.randrange(2**31))  # the cursor starts anywhere
        named = {} if key is None or not self.queues else {"queue": self.queues[zlib.crc32(key.encode()) % len(self.queues)]}
        action = self.do("begin", topic=topic, body=1, **named)
        while "finish" not in action:
            if "lookup" in action:
                action = self.do("route", topic=topic, for_send=True, route=self.document)
            elif "send" in action:
                attempts.append(action["send"]["queue"])
                action = self.attempt(action["send"])
            else:
                self.do("clock", now=self.port.now + action["limit"])
                action = self.do("timer")
        end = action["finish"]
        return {"attempts": attempts, "error": None if end["ending"] == "answered" else "%(ending)s, code %(code)d" % end}
