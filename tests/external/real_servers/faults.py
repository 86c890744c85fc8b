"""The faults: what happens to the servers while clients send, and which effects the sends must
show."""
import dataclasses
import signal
import time

FIRST = 4  # s of load before the fault
POLL = 5  # s between two route refreshes of a client
SLACK = 3  # s until a change takes effect
MARGIN = 0.5  # s; the largest difference between the clocks of this program and of a client
# share of sends that may fail: one faulty server costs none, but a busy machine may
MAY_FAIL = 0.01
GO_AWAY = 1500  # a response code


@dataclasses.dataclass
class Effect:
    """From `begin` to `end`, in s of the load, some messages were stored in the place that `at`
    describes; with some=False: none."""

    what: str
    begin: float
    end: float
    at: object  # function: whether a send went to this place
    some: bool = True

    def complaints(self, sends):
        begin, end = self.begin + MARGIN, self.end - MARGIN
        if end <= begin:
            return [f"{self.what}: not checked, because the load ended too early"]
        found = any(
            send["outcome"] == "stored" and begin <= send["at"] / 1000 < end and self.at(send)
            for send in sends
        )
        return (
            []
            if found == self.some
            else [f"{self.what}: false from {begin:.1f} to {end:.1f} s of the load"]
        )


@dataclasses.dataclass
class Outage:
    """From `begin` to `end`, in s of the load, every send may fail."""

    begin: float
    end: float

    def covers(self, send):
        return self.begin - MARGIN <= send["at"] / 1000 < self.end + MARGIN


@dataclasses.dataclass
class Graceful:
    """No send fails. `asks`: the broker asks its clients to go away, and some attempt must get that
    answer."""

    asks: bool

    def complaints(self, sends):
        failed = sum(send["outcome"] == "failed" for send in sends)
        asked = any(attempt["code"] == GO_AWAY for send in sends for attempt in send["attempts"])
        return [f"a graceful shutdown has cost {failed} sends"] * (failed > 0) + [
            'no attempt got the answer "go away"'
        ] * (self.asks and not asked)


def at_a(send):
    return send["broker"] == "broker-a"


def anywhere(_send):
    return True


class Scene:
    """The servers and the running load, for the functions that cause a fault."""

    def __init__(self, servers, admin, topics, seconds):
        self.servers, self.admin, self.topics, self.seconds = servers, admin, topics, seconds
        self.began = time.monotonic()

    def now(self):
        return time.monotonic() - self.began

    def wait_until(self, second):
        time.sleep(max(0.0, second - self.now()))

    def change_topics(self, brokers, queues, perm):
        for topic in self.topics:
            self.admin.topic(brokers, topic, queues, perm)

    def wait_routes(self):
        for topic in self.topics:
            self.admin.wait_route(self.servers.brokers, topic)

    def returns_to_a(self, since):
        return Effect("broker-a is used again", since + POLL + SLACK, self.seconds, at_a)


def restart(scene, broker):
    broker.start()
    broker.wait_started()
    scene.wait_routes()


def kill(scene):
    broker = scene.servers.brokers[0]
    scene.wait_until(FIRST)
    broker.kill()
    down = scene.now()
    scene.wait_until(FIRST + 3)
    up = scene.now()
    restart(scene, broker)
    return [
        Effect("the killed broker stores nothing", down, up, at_a, False),
        scene.returns_to_a(scene.now()),
    ]


def terminate(scene):
    broker = scene.servers.brokers[0]
    scene.wait_until(FIRST)
    broker.terminate()
    down = scene.now()
    scene.wait_until(down + 2)
    up = scene.now()
    restart(scene, broker)
    return [
        Effect("messages are stored while broker-a is down", FIRST, up, anywhere),
        Graceful(not broker.release.version.startswith("4.")),
        Effect("the stopped broker stores nothing", down, up, at_a, False),
        scene.returns_to_a(scene.now()),
    ]


def freeze(scene):
    broker = scene.servers.brokers[0]
    scene.wait_until(FIRST)
    broker.signal(signal.SIGSTOP)
    frozen = scene.now()
    scene.wait_until(FIRST + 12)
    thawed = scene.now()
    broker.signal(signal.SIGCONT)
    return [
        Effect("the frozen broker stores nothing", frozen, thawed - 3, at_a, False),
        scene.returns_to_a(thawed),
    ]


def name_server(scene):
    scene.wait_until(FIRST)
    scene.servers.name_server.kill()
    down = scene.now()
    scene.wait_until(FIRST + 6)
    scene.servers.name_server.start()
    scene.servers.name_server.wait_started()
    scene.wait_routes()
    return [Effect("messages are stored without a name server", down, scene.now(), anywhere)]


def read_only(scene):
    """The topic becomes read-only on broker-a, then on both brokers, then writable again on
    both."""
    scene.wait_until(FIRST)
    scene.change_topics(scene.servers.brokers[:1], 4, 4)
    one = scene.now()
    scene.wait_until(one + POLL + SLACK + 2)
    both = scene.now()  # when the change of the second broker begins
    scene.change_topics(scene.servers.brokers[1:], 4, 4)
    none = scene.now()
    scene.wait_until(none + POLL + SLACK + 2)
    again = scene.now()
    scene.change_topics(scene.servers.brokers, 4, 6)
    return [
        Effect("the read-only broker stores nothing", one + POLL + 1, both, at_a, False),
        Effect("two read-only brokers store nothing", none + POLL + 1, again, anywhere, False),
        Outage(both, scene.now() + POLL + 1),
        scene.returns_to_a(scene.now()),
    ]


def more_queues(scene):
    scene.wait_until(FIRST)
    scene.change_topics(scene.servers.brokers, 8, 6)
    return [
        Effect(
            "the new queues are used",
            scene.now() + POLL + 1,
            scene.seconds,
            lambda send: send["queue"] >= 4,
        )
    ]


@dataclasses.dataclass
class Fault:
    name: str
    text: str
    seconds: int  # duration of the load
    # function: causes the fault in a Scene, returns a list of Effect, Graceful and Outage
    perform: object

    @staticmethod
    def complaints(sends, expected):
        """Checks the sends of sidestep. `expected` is the result of perform()."""
        found = [
            line
            for effect in expected
            if not isinstance(effect, Outage)
            for line in effect.complaints(sends)
        ]
        outages = [outage for outage in expected if isinstance(outage, Outage)]
        failed = [
            send
            for send in sends
            if send["outcome"] == "failed" and not any(outage.covers(send) for outage in outages)
        ]
        if len(failed) > MAY_FAIL * len(sends):
            found.append(
                f"{len(failed)} of {len(sends)} sends failed although a broker was available, the"
                f" first at {failed[0]['at'] / 1000:.1f} s"
            )
        return found


ALL = [
    Fault("kill", "broker-a killed (SIGKILL), restarted after 3 s", 40, kill),
    Fault("terminate", "broker-a stopped (SIGTERM), then restarted", 55, terminate),
    # silence may isolate for 30 s [ST-9]
    Fault("freeze", "broker-a frozen (SIGSTOP) for 12 s", 40, freeze),
    Fault("name-server", "name server killed (SIGKILL), restarted after 6 s", 20, name_server),
    Fault(
        "read-only",
        "topic read-only on broker-a for 20 s, for the last 10 s on both",
        36,
        read_only,
    ),
    Fault("more-queues", "4 new queues on each broker", 15, more_queues),
]
QUICK = ("kill", "terminate", "freeze", "read-only")
