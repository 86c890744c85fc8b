"""A small producer as a program for `sidestep check`: client.py [SWITCH…]

Without a switch it is good in every case. Each subclass is a switch: BinaryHeader is
`binary-header`.
The switches in this file are harmless. Those in bugs.py inject a bug, and those in designs.py
choose queues in other sound ways.
"""

import collections
import contextlib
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
import zlib

GET_ROUTE = 105
SEND = 310
SUCCESS = 0
BUSY = 2
NO_TOPIC = 17
UNFLUSHED = (10, 11, 12)  # stored, but not flushed or replicated yet
WRITABLE = 2
SWITCHES = {}

Queue = collections.namedtuple("Queue", "broker id address")


class Failed(Exception):
    """The error of a request or of a send."""

    def __init__(self, text, code=None):
        super().__init__(text)
        self.code = code


class Unsupported(Exception):
    """The client lacks a feature."""


class Send:
    def __init__(self, topic, body, key=None):
        self.topic = topic
        self.body = body
        self.key = key
        self.id = os.urandom(16).hex()
        self.queues = []
        self.made = []  # the queue of each attempt


class Client:
    ATTEMPTS = 3
    TIMEOUT = 2.5  # seconds for one attempt
    ROUTE_AGE = 2  # seconds; real clients take 30
    VERSION = 493  # the release 5.4.0

    def __init_subclass__(cls):
        SWITCHES[re.sub("(?<=.)(?=[A-Z])", "-", cls.__name__).lower()] = cls

    def __init__(self):
        self.idle = collections.defaultdict(list)  # address -> connections
        self.routes = {}  # topic -> (time of the next route query, queues)
        self.cursors = collections.defaultdict(self.first_cursor)
        self.isolated_until = collections.defaultdict(float)

    # The program

    def run(self):
        for line in sys.stdin:
            self.handle_line(Send(*line.split()))

    def handle_line(self, send):
        try:
            self.send(send)
            self.say(f"ok {send.body}")
        except Unsupported as error:
            self.say(f"unsupported {send.body} {error}")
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
        start = self.cursors[send.topic]
        size = len(send.queues)
        position = min(range(start, start + size), key=lambda at: cost(send.queues[at % size]))
        self.cursors[send.topic] = position + 1
        return send.queues[position % size]

    def choose_by_key(self, send):
        return send.queues[zlib.crc32(send.key.encode()) % len(send.queues)]

    # Routes

    def queues(self, topic):
        due, queues = self.routes.get(topic, (0, []))
        began = time.monotonic()
        if not queues or began > due:
            try:
                queues = self.update(queues, self.query_route(topic))
            except (Failed, OSError):
                queues = self.without_name_server(queues)
            self.routes[topic] = began + self.route_age(time.monotonic() - began), queues
        return queues

    def route_age(self, query_time):
        """A send waits for the query, so an unresponsive name server is asked rarely."""
        return max(self.ROUTE_AGE, 8 * query_time)

    def update(self, old, new):
        return sorted(new)

    def without_name_server(self, old):
        return old

    def name_servers(self):
        return os.environ["NAMESRV_ADDR"].split(";")

    def query_route(self, topic):
        *others, last = self.name_servers()
        for name_server in others:
            with contextlib.suppress(Failed, OSError):
                return self.ask_for_route(name_server, topic)
        return self.ask_for_route(last, topic)

    def route_data(self, name_server, topic):
        fields = {"topic": topic, "acceptStandardJsonOnly": "true"}
        return json.loads(self.request(name_server, GET_ROUTE, fields))

    def ask_for_route(self, name_server, topic):
        route = self.route_data(name_server, topic)
        addresses = {
            data["brokerName"]: self.master(data["brokerAddrs"]) for data in route["brokerDatas"]
        }
        return [
            Queue(data["brokerName"], number, addresses[data["brokerName"]])
            for data in route["queueDatas"]
            if self.is_writable(data) and addresses[data["brokerName"]]
            for number in range(self.queue_count(data))
        ]

    def master(self, addresses):
        return addresses.get("0")

    def queue_count(self, data):
        return data["writeQueueNums"]

    def is_writable(self, data):
        return data["perm"] & WRITABLE

    # The wire. A connection carries one request at a time.

    def store(self, send, queue):
        is_compressed, body = self.encode(send)
        fields = {
            "a": "group",
            "b": send.topic,
            "c": "TBW102",  # the template of a topic that a broker creates, and its queues
            "d": "4",
            "e": str(queue.id),
            "f": str(int(is_compressed)),
            "g": str(int(time.time() * 1000)),
            "h": "0",
            "i": "".join(f"{name}\x01{value}\x02" for name, value in self.properties(send).items()),
        }
        self.request(queue.address, SEND, fields, body)

    def properties(self, send):
        return {"UNIQ_KEY": send.id, **self.labels(send)}

    def labels(self, send):
        """A tag, keys to search by, and a property of the user."""
        return {"TAGS": "TagA", "KEYS": "order-1", "colour": "blue"}

    def encode(self, send):
        """Whether the body is compressed, and its bytes."""
        body = send.body.encode()
        return (True, zlib.compress(body)) if len(body) >= 4096 else (False, body)

    def request(self, address, code, fields, body=b""):
        connection = self.connection(address)
        try:
            form, header = self.header(code, fields)
            connection.sendall(
                struct.pack(">II", 4 + len(header) + len(body), form << 24 | len(header))
                + header
                + body
            )
            size, mark = struct.unpack(">II", self.read(connection, 8))
            frame = self.read(connection, size - 4)
        except (OSError, struct.error) as error:
            self.discard(address, connection)
            if isinstance(error, OSError):
                raise
            raise Failed(f"{address} closed the connection") from error
        self.keep(address, connection)
        code = int.from_bytes(frame[:2], "big") if mark >> 24 else json.loads(frame[:mark])["code"]
        if not self.is_success(code):
            raise Failed(f"{address} responds with the code {code}", code)
        return frame[mark & 0xFFFFFF :]

    def read(self, connection, size):
        """Returns fewer bytes only if the connection is closed."""
        received = b""
        while len(received) < size and (more := connection.recv(size - len(received))):
            received += more
        return received

    def is_success(self, code):
        return code == SUCCESS or code in UNFLUSHED

    def header(self, code, fields):
        return (
            0,
            json.dumps(
                {
                    "code": code,
                    "language": "PYTHON",
                    "version": self.VERSION,
                    "opaque": 1,
                    "flag": 0,
                    "extFields": fields,
                }
            ).encode(),
        )

    def connection(self, address):
        try:
            while select.select([connection := self.idle[address].pop()], [], [], 0)[0]:
                connection.close()  # the server has closed it
            return connection
        except IndexError:
            return self.connect(*self.split_address(address))

    def split_address(self, address):
        host, _, port = address.rpartition(":")
        return host.strip("[]"), int(port)

    def connect(self, host, port):
        return socket.create_connection((host.encode(), port), self.TIMEOUT)

    def keep(self, address, connection):
        self.idle[address].append(connection)

    def discard(self, address, connection):
        connection.close()


# ---- Harmless switches ----


class BinaryHeader(Client):
    def header(self, code, fields):
        pairs = b"".join(
            struct.pack(">H", len(k)) + k.encode() + struct.pack(">I", len(v)) + v.encode()
            for k, v in fields.items()
        )
        return 1, struct.pack(">HBHIIII", code, 3, 0, 1, 0, 0, len(pairs)) + pairs


class OldRelease(Client):
    VERSION = 441  # 5.1.4, the last one that no server tells to go away


class FillsAPool(Client):
    """Opens a connection for each request, until it has 16 to the server."""

    def connection(self, address):
        if len(self.idle[address]) < 16:
            return self.connect(*self.split_address(address))
        return super().connection(address)


class VipPort(Client):
    def connect(self, host, port):
        return super().connect(host, port - 2)


class Tls(Client):
    def __init__(self):
        import ssl  # takes time, so only here

        super().__init__()
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_CLIENT)
        self.tls.check_hostname = False
        self.tls.verify_mode = ssl.CERT_NONE

    def connect(self, host, port):
        return self.tls.wrap_socket(super().connect(host, port))


class Async(Client):
    """Prints results in any order."""

    def __init__(self):
        super().__init__()
        self.room = threading.Semaphore(8)

    def handle_line(self, send):
        handle_line = super().handle_line

        def later():
            handle_line(send)
            self.room.release()

        self.room.acquire()
        threading.Timer(random.random() / 200, later).start()


class LogsOnStdout(Client):
    def store(self, send, queue):
        self.say(
            f"ok, {send.body} goes to {queue}\nerror count: 0\r\n\nok"
            f" msg-99999999999999999999\nDEBUG error {send.body} café"
        )
        os.write(2, f"error {send.body} is only a result on stdout\n".encode())
        super().store(send, queue)


class RandomQueues(Client):
    def scan(self, send, cost):
        return min(random.sample(send.queues, len(send.queues)), key=cost)


class NoKeys(Client):
    def choose_by_key(self, send):
        raise Unsupported("this client has no keys")


class RetryAddsAndReordersLabels(Client):
    def labels(self, send):
        span = {"traceparent": f"00-{send.id}-{len(send.made)}-01"}  # one for each attempt
        if len(send.made) == 1:
            return span | {"TAGS": "TagA", "KEYS": "one two", "colour": "blue", "WAIT": "true"}
        return span | {"retried": "yes", "colour": "blue", "KEYS": "two one ", "TAGS": "TagA"}


class Traces(Client):
    """Each attempt is a span of its own, and some of them are sampled."""

    def labels(self, send):
        number = int(re.search(r"\d+", send.body)[0])
        is_sampled = (number + len(send.made)) % 2
        return super().labels(send) | {"span-id": os.urandom(8).hex(), "sampled": str(is_sampled)}


class SamplesOneRetry(Client):
    has_sampled = False

    def labels(self, send):
        is_sampled = len(send.made) > 1 and not self.has_sampled
        self.has_sampled |= is_sampled
        return super().labels(send) | {"sampled": str(is_sampled)}


class PadsItsHeaders(Client):
    def header(self, code, fields):
        form, header = super().header(code, fields)
        return form, b"\0" + header + b"\0\n"


class NoLabels(Client):
    def labels(self, send):
        return {}


class OneNameServer(Client):
    def name_servers(self):
        if len(super().name_servers()) > 1:
            raise Unsupported("this client takes one address")
        return super().name_servers()


def main(*bases):
    # Importing them registers their switches.
    import bugs  # noqa: F401
    import designs  # noqa: F401

    if unknown := set(sys.argv[1:]) - set(SWITCHES):
        sys.exit(f"there is no switch {unknown.pop()}. The switches are: {', '.join(SWITCHES)}")
    type("Program", (*bases, *(SWITCHES[name] for name in sys.argv[1:]), Client), {})().run()


if __name__ == "__main__":
    sys.modules["client"] = sys.modules[__name__]  # else bugs.py would load this file again
    main()
