"""A small producer as a program for `sidestep check`: client.py [SWITCH…]

Without a switch it is good in every case. Each subclass is a switch: RetryTakesTheNextQueue is `retry-takes-the-next-queue`.
Most switches plant a bug. delivery_test.py says which case must catch it.
"""
import collections
import json
import os
import random
import re
import select
import socket
import struct
import sys
import threading
import time

GET_ROUTE, SEND = 105, 310
SUCCESS, BUSY, NO_TOPIC = 0, 2, 17
WRITABLE = 2
SWITCHES = {}

Queue = collections.namedtuple("Queue", "broker id address")


class Failed(Exception):
    """The error of a request or of a send."""

    def __init__(self, text, code=None):
        super().__init__(text)
        self.code = code


class Send:
    def __init__(self, topic, body, key=None):
        self.topic, self.body, self.key = topic, body, key
        self.queues, self.made = [], []  # `made` has the queue of each attempt


def java_hash(text):
    value = 0
    for letter in text:
        value = (31 * value + ord(letter)) % 2**32
    return as_int32(value)


def as_int32(value):
    return (value + 2**31) % 2**32 - 2**31


def at_remainder(queues, value):
    """queues[value % size] of Java and Go, where the remainder of a negative value is negative."""
    if value < 0 and value % len(queues):
        raise IndexError("index out of range")
    return queues[value % len(queues)]


class Client:
    ATTEMPTS = 3
    PATIENCE = 2.5  # seconds for one attempt
    ROUTE_AGE = 2  # seconds; real clients take 30

    def __init_subclass__(cls):
        SWITCHES[re.sub("(?<=.)(?=[A-Z])", "-", cls.__name__).lower()] = cls

    def __init__(self):
        self.idle = collections.defaultdict(list)  # address -> connections
        self.routes = {}  # topic -> (time of the look-up, queues)
        self.cursors = collections.defaultdict(self.first_cursor)
        self.isolated_until = collections.defaultdict(float)

    # The program

    def run(self):
        for line in sys.stdin:
            self.answer(Send(*line.split()))

    def answer(self, send):
        try:
            self.send(send)
            self.say(f"ok {send.body}")
        except Exception as error:
            self.say(f"error {send.body} {error}")

    def say(self, line):
        os.write(1, line.encode() + b"\n")

    # Sends

    def send(self, send):
        send.queues = self.queues(send.topic)
        self.require_queues(send)
        while True:
            send.made.append(self.choose_by_key(send) if send.key else self.choose(send))
            try:
                return self.attempt(send, send.made[-1])
            except (Failed, OSError) as error:
                if not self.retries(send, error):
                    return self.give_up(error)

    def require_queues(self, send):
        if not send.queues:
            raise Failed(f"{send.topic} has no writable queue")

    def retries(self, send, error):
        return len(send.made) < self.ATTEMPTS

    def give_up(self, error):
        raise error

    def attempt(self, send, queue):
        began = time.monotonic()
        try:
            self.store(send, queue)
        except (Failed, OSError):
            self.isolate(queue.broker, max(1, 8 * (time.monotonic() - began)))
            raise
        if time.monotonic() - began > 0.6:
            self.note_slowness(queue.broker)

    def note_slowness(self, broker):
        self.isolate(broker, 6)

    def isolate(self, broker, seconds):
        self.isolated_until[broker] = time.monotonic() + seconds

    def is_isolated(self, queue):
        return self.isolated_until[queue.broker] > time.monotonic()

    # The choice of a queue

    def first_cursor(self):
        return random.randrange(2**20)

    def choose(self, send):
        tried = {queue.broker for queue in send.made}
        return self.scan(send, lambda queue: (queue.broker in tried, self.is_isolated(queue)))

    def scan(self, send, cost):
        """The next one of the cheapest queues."""
        start, size = self.cursors[send.topic], len(send.queues)
        position = min(range(start, start + size), key=lambda at: cost(send.queues[at % size]))
        self.cursors[send.topic] = position + 1
        return send.queues[position % size]

    def choose_by_key(self, send):
        return send.queues[java_hash(send.key) % len(send.queues)]

    # Routes

    def queues(self, topic):
        read_at, queues = self.routes.get(topic, (0, []))
        if not queues or time.monotonic() - read_at > self.ROUTE_AGE:
            try:
                queues = self.update(queues, self.look_up(topic))
            except (Failed, OSError):
                queues = self.without_name_server(queues)
            self.routes[topic] = time.monotonic(), queues
        return queues

    def update(self, old, new):
        return sorted(new)

    def without_name_server(self, old):
        return old

    def look_up(self, topic):
        route = json.loads(self.request(os.environ["NAMESRV_ADDR"], GET_ROUTE, {"topic": topic, "acceptStandardJsonOnly": "true"}))
        addresses = {data["brokerName"]: self.master(data["brokerAddrs"]) for data in route["brokerDatas"]}
        return [Queue(data["brokerName"], number, addresses[data["brokerName"]]) for data in route["queueDatas"]
                if self.is_writable(data) and addresses[data["brokerName"]] for number in range(data["writeQueueNums"])]

    def master(self, addresses):
        return addresses.get("0")

    def is_writable(self, data):
        return data["perm"] & WRITABLE

    # The wire. A connection carries one request at a time.

    def store(self, send, queue):
        self.request(queue.address, SEND, {"a": "group", "b": send.topic, "e": str(queue.id)}, send.body.encode())

    def request(self, address, code, fields, body=b""):
        connection = self.connection(address)
        try:
            form, header = self.header(code, fields)
            connection.sendall(struct.pack(">II", 4 + len(header) + len(body), form << 24 | len(header)) + header + body)
            with connection.makefile("rb") as stream:
                size, mark = struct.unpack(">II", stream.read(8))
                frame = stream.read(size - 4)
        except (OSError, struct.error) as error:
            self.discard(address, connection)
            raise error if isinstance(error, OSError) else Failed(f"{address} closed the connection")
        self.idle[address].append(connection)
        code = int.from_bytes(frame[:2], "big") if mark >> 24 else json.loads(frame[:mark])["code"]
        if code != SUCCESS:
            raise Failed(f"{address} answers with the code {code}", code)
        return frame[mark & 0xFFFFFF:]

    def header(self, code, fields):
        return 0, json.dumps({"code": code, "language": "PYTHON", "version": 0, "opaque": 1, "flag": 0, "extFields": fields}).encode()

    def connection(self, address):
        try:
            while select.select([connection := self.idle[address].pop()], [], [], 0)[0]:
                connection.close()  # the server has closed it
            return connection
        except IndexError:
            host, port = address.split(":")
            return self.connect(host, int(port))

    def connect(self, host, port):
        return socket.create_connection((host.encode(), port), self.PATIENCE)

    def discard(self, address, connection):
        connection.close()


# ---- Other designs, which are just as good ----

class BinaryHeader(Client):
    def header(self, code, fields):
        pairs = b"".join(struct.pack(">H", len(k)) + k.encode() + struct.pack(">I", len(v)) + v.encode() for k, v in fields.items())
        return 1, struct.pack(">HBHIIII", code, 3, 0, 1, 0, 0, len(pairs)) + pairs


class VipPort(Client):
    def connect(self, host, port):
        return super().connect(host, port - 2)


class Tls(Client):
    def __init__(self):
        import ssl  # takes time, so only here
        super().__init__()
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.tls.check_hostname, self.tls.verify_mode = False, ssl.CERT_NONE

    def connect(self, host, port):
        return self.tls.wrap_socket(super().connect(host, port))


class Async(Client):
    """Answers in any order."""

    def __init__(self):
        super().__init__()
        self.room = threading.Semaphore(8)

    def answer(self, send):
        def later(answer=super().answer):
            answer(send)
            self.room.release()
        self.room.acquire()
        threading.Timer(random.random() / 200, later).start()


class LogsOnStdout(Client):
    def store(self, send, queue):
        self.say(f"ok, {send.body} goes to {queue}\nerror count: 0\r\n\nok msg-99999999999999999999\nDEBUG error {send.body} café")
        os.write(2, f"error {send.body} is only an answer on stdout\n".encode())
        super().store(send, queue)


class RandomQueues(Client):
    def scan(self, send, cost):
        return min(random.sample(send.queues, len(send.queues)), key=cost)


class NoKeys(Client):
    def choose_by_key(self, send):
        raise Failed("this client has no keys")


class Grpc(Client):
    """Needs the module h2. The numbers of fields are those of the package apache.rocketmq.v2."""

    def look_up(self, topic):
        queues = []
        for queue in self.call(os.environ["NAMESRV_ADDR"], "QueryRoute", field(1, field(2, topic.encode())))[2]:
            queue = fields_of(queue)
            broker, address = fields_of(queue[4][0]), fields_of(queue[4][0], 3, 2)
            if queue[3] == [4] and broker[2] in ([], [0]):  # for reading and writing, at a master
                queues.append(Queue(broker[1][0].decode(), sum(queue[2]), f"{address[1][0].decode()}:{address[2][0]}"))
        return queues

    def store(self, send, queue):
        self.call(queue.address, "SendMessage", field(1, field(1, field(2, send.topic.encode())) + field(4, send.body.encode())))

    def call(self, address, method, message):
        import h2.connection
        with self.connection(address) as connection:
            http = h2.connection.H2Connection()
            http.initiate_connection()
            http.send_headers(1, [(":method", "POST"), (":scheme", "http"), (":authority", address),
                                  (":path", f"/apache.rocketmq.v2.MessagingService/{method}"), ("content-type", "application/grpc")])
            http.send_data(1, struct.pack(">BI", 0, len(message)) + message, end_stream=True)
            events = []
            while not any(isinstance(event, h2.events.StreamEnded) for event in events):
                connection.sendall(http.data_to_send())
                if not (received := connection.recv(65536)):
                    raise Failed(f"{address} closed the connection")
                events += http.receive_data(received)
        response = b"".join(event.data for event in events if isinstance(event, h2.events.DataReceived))[5:]
        [code] = fields_of(response, 1)[1]
        if code != 20000:
            raise Failed(f"{address} answers with the code {code}", BUSY if code == 42900 else code)
        return fields_of(response)


def field(number, content):
    """A field of protobuf with less than 128 bytes."""
    return bytes([number << 3 | 2, len(content)]) + content


def fields_of(message, *path):
    """number -> values, for a message of protobuf or a message in it."""
    def number():
        byte = next(rest)
        return byte if byte < 128 else byte - 128 + 128 * number()
    rest, found = iter(message), collections.defaultdict(list)
    for tag in rest:
        found[tag >> 3].append(bytes(next(rest) for _ in range(number())) if tag & 7 else number())
    return fields_of(found[path[0]][0], *path[1:]) if path else found


# ---- Bugs in the turns of the queues ----

class NeverAvoidsABroker(Client):
    """Many other bugs build on this one, because an isolation would hide them."""
    def isolate(self, broker, seconds): pass


class OnlyTheFirstQueueOfEachBroker(Client):
    def update(self, old, new): return sorted(queue for queue in new if queue.id == 0)


class AlwaysTheFirstQueue(Client):
    def scan(self, send, cost): return min(send.queues, key=cost)


class RoomForTwentyFourQueues(Client):
    def update(self, old, new): return sorted(new)[:24]


class OneCursorForAllTopics(Client):
    def scan(self, send, cost):
        self.cursors[send.topic] = self.cursors[""]
        self.cursors[""] += 1
        return super().scan(send, cost)


class CounterSticks(Client):
    def first_cursor(self): return 2**31 - 20

    def scan(self, send, cost):
        self.cursors[send.topic] = min(self.cursors[send.topic], 2**31 - 1)
        return super().scan(send, cost)


class NegativePositionAfterTheOverflow(Client):
    def first_cursor(self): return 2**31 - 20

    def choose(self, send):
        self.cursors[send.topic] += 1
        return at_remainder(send.queues, as_int32(self.cursors[send.topic]))


class NextQueueReplacesAnIsolatedBroker(Client):
    def scan(self, send, cost):
        start, queue = self.cursors[send.topic], super().scan(send, cost)
        self.cursors[send.topic] = start + 1
        return queue


class EveryProcessStartsAtTheFirstQueue(Client):
    def first_cursor(self): return 0


# ---- Bugs in retries ----

class NeverRetries(Client):
    ATTEMPTS = 1


class OneAttemptTooFew(NeverAvoidsABroker):
    ATTEMPTS = 2


class RetryStorm(Client):
    ATTEMPTS = 50


class RetryKeepsTheQueueId(NeverAvoidsABroker):
    def choose(self, send):
        queue = super().choose(send)
        return queue._replace(id=(send.made or [queue])[0].id)

    def scan(self, send, cost): return min(send.queues, key=cost) if send.made else super().scan(send, cost)


class RetryTakesTheNextQueue(Client):
    def choose(self, send): return self.scan(send, lambda queue: 0)


class ThirdAttemptReturnsToTheFirstBroker(NeverAvoidsABroker):
    def choose(self, send): return send.made[0] if len(send.made) == 2 else super().choose(send)


class AvoidsQueuesInsteadOfBrokers(Client):
    def choose(self, send): return self.scan(send, lambda queue: queue in send.made)


class RetryPrefersTheFailedBroker(Client):
    def choose(self, send): return self.scan(send, lambda queue: bool(send.made) and queue.broker != send.made[-1].broker)


class NoRetryWithOneBroker(Client):
    def retries(self, send, error): return len({queue.broker for queue in send.queues}) > 1 and super().retries(send, error)


class NoRetryAfterBusy(Client):
    def retries(self, send, error): return getattr(error, "code", None) != BUSY and super().retries(send, error)


class RetriesOnlyRefusedConnections(Client):
    def retries(self, send, error): return isinstance(error, ConnectionRefusedError) and super().retries(send, error)


class SilentBrokerUsesUpTheTime(Client):
    def retries(self, send, error): return not isinstance(error, TimeoutError) and super().retries(send, error)


class IsolatedBrokersAreNoLastResort(Client):
    def isolate(self, broker, seconds): super().isolate(broker, 30)

    def choose(self, send): return send.made[-1] if send.made and all(map(self.is_isolated, send.queues)) else super().choose(send)


if __name__ == "__main__":
    if unknown := set(sys.argv[1:]) - set(SWITCHES):
        sys.exit(f"client.py: there is no switch {unknown.pop()}. The switches are: {', '.join(SWITCHES)}")
    type("Program", tuple(SWITCHES[name] for name in sys.argv[1:]) or (Client,), {})().run()
