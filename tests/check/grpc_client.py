"""client.py with gRPC instead of remoting: grpc_client.py [SWITCH…]. It needs Debian's package
python3-h2.

The numbers of fields are those of the package apache.rocketmq.v2.
"""

import collections
import gzip
import os
import signal
import struct
import sys

import h2.connection
import h2.events

from client import BUSY, Client, Failed, Queue, Tls, main

IDENTITY = 1
GZIP = 2


class Grpc(Client):
    SERVICE = "apache.rocketmq.v2.MessagingService"
    sessions = {}  # connection -> the state of HTTP/2

    def ask_for_route(self, name_server, topic):
        queues = []
        for queue in self.call(name_server, "QueryRoute", field(1, field(2, topic.encode())))[2]:
            queue = fields_of(queue)
            broker = fields_of(queue[4][0])
            address = fields_of(queue[4][0], 3, 2)
            if queue[3] == [4] and broker[2] in ([], [0]):  # for reading and writing, at a master
                queues.append(
                    Queue(
                        broker[1][0].decode(),
                        sum(queue[2]),
                        f"{address[1][0].decode()}:{address[2][0]}",
                    )
                )
        return queues

    def store(self, send, queue):
        is_compressed, body = self.body_of(send)
        message = field(1, field(2, send.topic.encode()))
        for name, value in self.labels(send).items():
            if name not in ("TAGS", "KEYS"):
                message += field(2, field(1, name.encode()) + field(2, value.encode()))
        message += field(3, self.system_properties(send, is_compressed)) + field(4, body)
        self.call(queue.address, "SendMessage", field(1, message))

    def body_of(self, send):
        return self.encode(send) if isinstance(self, Gzips) else (False, send.body.encode())

    def system_properties(self, send, is_compressed):
        labels = self.labels(send)
        texts = [(1, labels.get("TAGS")), (3, send.id), (17, send.key)]
        texts += [(2, key) for key in labels.get("KEYS", "").split()]
        encoding = bytes([5 << 3, GZIP if is_compressed else IDENTITY])
        return encoding + b"".join(field(number, text.encode()) for number, text in texts if text)

    def connect(self, host, port):
        if not isinstance(self, Tls):
            return super().connect(host, port)
        self.tls.set_alpn_protocols(["h2"])
        connection = super().connect(host, port)
        if connection.selected_alpn_protocol() != "h2":
            raise Failed("the server does not agree to HTTP/2")
        return connection

    def call(self, address, method, message):
        connection = self.connection(address)
        try:
            response = self.exchange(connection, address, method, message)
        except (Failed, OSError):
            self.discard(address, connection)
            raise
        self.keep(address, connection)
        [code] = fields_of(response, 1)[1]
        if code != 20000:
            raise Failed(
                f"{address} responds with the code {code}", BUSY if code == 42900 else code
            )
        return fields_of(response)

    def metadata(self):
        return {"x-mq-client-id": f"sample@{os.getpid()}"}

    def framed(self, message):
        return struct.pack(">BI", 0, len(message)) + message

    def exchange(self, connection, address, method, message):
        if connection not in self.sessions:
            self.sessions[connection] = h2.connection.H2Connection()
            self.sessions[connection].initiate_connection()
        http = self.sessions[connection]
        stream = http.get_next_available_stream_id()
        headers = [
            (":method", "POST"),
            (":scheme", "http"),
            (":authority", address),
            (":path", f"/{self.SERVICE}/{method}"),
            ("content-type", "application/grpc"),
            *self.metadata().items(),
        ]
        http.send_headers(stream, headers)
        http.send_data(stream, self.framed(message), end_stream=True)
        events = []
        while not any(isinstance(event, h2.events.StreamEnded) for event in events):
            connection.sendall(http.data_to_send())
            if not (received := connection.recv(65536)):
                raise Failed(f"{address} closed the connection")
            events += http.receive_data(received)
        data = b"".join(event.data for event in events if isinstance(event, h2.events.DataReceived))
        http.increment_flow_control_window(len(data))
        return data[5:]  # after the prefix of gRPC


class Gzips(Client):
    def encode(self, send):
        return True, gzip.compress(send.body.encode())


class GzipsTwice(Gzips):
    """But only a large body."""

    def encode(self, send):
        _, body = super().encode(send)
        return True, gzip.compress(body) if len(send.body) >= 4096 else body


class WaitsForSettings(Client):
    """Opens a telemetry stream at its start, and does without the settings if that fails."""

    def run(self):
        try:
            self.call(os.environ["NAMESRV_ADDR"], "Telemetry", field(2, b""))
        except (Failed, OSError):
            self.after_failed_stream()
        super().run()

    def after_failed_stream(self):
        pass


class ExitsWithoutSettings(WaitsForSettings):
    def after_failed_stream(self):
        sys.exit(1)


class FailsEachSendWithoutSettings(WaitsForSettings):
    def after_failed_stream(self):
        self.send = self.refuse

    def refuse(self, send):
        raise Failed("the producer has not started")


class CatchesAPanicWithoutSettings(FailsEachSendWithoutSettings):
    def refuse(self, send):
        raise Failed("panic: nil pointer dereference")


class PanicsWithoutSettings(WaitsForSettings):
    def after_failed_stream(self):
        sys.exit(2)  # as in Go


class IsKilledWithoutSettings(WaitsForSettings):
    def after_failed_stream(self):
        os.kill(os.getpid(), signal.SIGKILL)


class WaitsForSettingsForEver(WaitsForSettings):
    def after_failed_stream(self):
        signal.pause()


def field(number, content):
    """A field of protobuf with bytes or a message."""
    return varint(number << 3 | 2) + varint(len(content)) + content


def varint(number):
    return bytes([number]) if number < 128 else bytes([128 + number % 128]) + varint(number // 128)


def fields_of(message, *path):
    """number -> values, for a message of protobuf or a message in it."""

    def number():
        byte = next(rest)
        return byte if byte < 128 else byte - 128 + 128 * number()

    rest = iter(message)
    found = collections.defaultdict(list)
    for tag in rest:
        found[tag >> 3].append(bytes(next(rest) for _ in range(number())) if tag & 7 else number())
    return fields_of(found[path[0]][0], *path[1:]) if path else found


if __name__ == "__main__":
    main(Grpc)
