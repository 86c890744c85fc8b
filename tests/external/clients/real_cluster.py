"""A published name server and brokers, and ways to inject faults into them. It needs its own
network namespace.

Each broker runs inside a proxy in local mode, so that one process serves both protocols. gRPC
clients read routes from the proxy of the broker "entry". That broker knows the types of the topics,
but is in no route.
"""

import collections
import glob
import json
import re
import signal
import socket
import struct
import subprocess
import sys
import threading
import time
import zlib

from tests.external.real_servers import guard, processes, release as releases, servers
from tests.external.real_servers.admin import READ_WRITE, until
from tests.external.real_servers.processes import Failed

VERSION = "5.4.0"
# Runs a Python module in the namespaces that a Cluster needs.
ISOLATED_PYTHON = [
    *"unshare --map-root-user --net --pid --kill-child --mount-proc".split(),
    sys.executable,
    "-Bm",
]
# The name server and the entry listen on all addresses, so each also acts as a second server.
NAME_SERVER_HOSTS = {"name-server": "127.0.0.1", "name-server-2": "127.0.2.1"}
NAME_SERVER_PORT = 9876
SECOND_PORT = 9886  # of a second name server that is a process of its own
PROXY_PORT = 8081
VIP_OFFSET = 2  # a broker also listens so far below its port
NAME_SERVER = f"127.0.0.1:{NAME_SERVER_PORT}"
ADMIN = "127.0.0.99"  # no rule of the firewall touches this address
TIMEOUT = 90  # s; a busy machine is slow
servers.START = 300
MAIN_TOPIC = "TopicTest"
KEY_TOPIC = "OrderedTopic"
TOPICS = [MAIN_TOPIC, "SecondTopic", "IdleTopic", KEY_TOPIC]
DEFAULT_QUEUES = 4
DEFAULT_DELAY_MS = 700  # of a slow broker
FOREVER_MS = 600000
NEVER_MS = 10**13  # a time since 1970
BRIEF_FAULT_TIME = 0.7  # s
PROXY_CACHE_TIME = 2  # s
THREAD_POLL_INTERVAL = 0.005  # s
ETHERTYPE_IP = 0x0800
IP_DESTINATION = slice(16, 20)
BODY = re.compile(rb"msg-\d+")
MESSAGE_ID = re.compile(rb"UNIQ_KEY\x01(\w+)")
# a record of the commit log after its size: the queue id, the sys flag and the size of the body
RECORD = struct.Struct(">8xI20xI44xI")
COMPRESSED = 1
# a stored message; its body is what a consumer gets
Copy = collections.namedtuple("Copy", "broker queue topic body id")
# a broker in the route at the name server
Listing = collections.namedtuple("Listing", "letter queues permission")

# Request codes
SEND = 10
SET_TOPIC = 17
SET_CONFIG = 25
REGISTER = 103
UNREGISTER = 104
ROUTE = 105
CLUSTER = 106
DELETE_TOPIC = 215
SET_NAME_SERVER_CONFIG = 318

GO_AWAY = 1500  # a response code

# HTTP/2: the types of frames, and their flags
DATA = 0
HEADERS = 1
SETTINGS = 4
END_STREAM = 1
END_HEADERS = 4

PROXY_OK = b"\x08\xa0\x9c\x01"  # the status 20000 in protobuf
NORMAL = {
    "brokerRole": "ASYNC_MASTER",
    "enableSlaveActingMaster": "false",
    "asyncSendEnable": "true",
    "waitTimeMillsInSendQueue": 3000,
    "syncFlushTimeout": FOREVER_MS,
    "maxMessageSize": 4 << 20,
    "startAcceptSendRequestTimeStamp": 0,
}
PERMISSIONS = {"read_only": 4, "write_only": 2}
SEND_THREADS = 4
# What a send must meet after a change: a response code, or an exception.
TRIAL_RESULTS = {
    "healthy": 0,
    "slow": 0,
    "errs": 1,
    "busy": 2,
    "unflushed": 10,
    "rejects": 13,
    "unavailable": 14,
    "forbids": 16,
    "lacks_topic": 17,
    "killed": ConnectionRefusedError,
    "frozen": TimeoutError,
    "grey": TimeoutError,
}


def jars():
    """Those of the name server, and those of the proxy."""
    release = releases.Release(VERSION)
    return release.fetch(), release.proxy()


def decompressed(body):
    try:
        return zlib.decompress(body)
    except zlib.error:
        return body


def shell(command):
    return subprocess.run(command, shell=True, check=True, stdout=subprocess.PIPE, text=True).stdout


def nft(commands):
    """Changes the firewall in one transaction."""
    subprocess.run(["nft", ";".join(commands)], check=True)


def connect(address, timeout):
    """A connection that the firewall lets through. It has no rules for IPv6."""
    host, port = address.rsplit(":", 1)
    source = None if host.startswith("[") else (ADMIN, 0)
    return socket.create_connection((host.strip("[]"), int(port)), timeout, source)


def ask(address, code, body="", timeout=TIMEOUT, **fields):
    """One request in the remoting protocol. Returns the response code and the body."""
    with connect(address, timeout) as connection:
        return ask_on(connection, code, body, **fields)


def ask_on(connection, code, body, **fields):
    header = json.dumps(
        {
            "code": code,
            "flag": 0,
            "language": "JAVA",
            "opaque": 1,
            "version": 493,  # a stopping broker says "go away" only to releases after 5.3.1
            "extFields": {name: str(value) for name, value in fields.items()},
        }
    ).encode()
    with connection.makefile("rb") as stream:
        connection.sendall(
            struct.pack(">II", 4 + len(header) + len(body), len(header)) + header + body.encode()
        )
        size, header_size = struct.unpack(">II", stream.read(8))
        return (
            json.loads(stream.read(header_size))["code"],
            stream.read(size - 4 - header_size).decode(),
        )


def grpc_trial_send():
    """The bytes of a new HTTP/2 connection that sends one message."""

    def with_length(content):
        return bytes([len(content)]) + content

    def field(number, content):
        length_delimited = 2
        return bytes([number << 3 | length_delimited]) + with_length(content)

    def frame(kind, content, flags, stream):
        return len(content).to_bytes(3, "big") + struct.pack(">BBI", kind, flags, stream) + content

    topic = field(1, field(2, MAIN_TOPIC.encode()))
    message_id = field(3, field(3, b"01"))
    body = field(4, b"trial")
    request = field(1, topic + message_id + body)
    headers = {
        b":method": b"POST",
        b":scheme": b"http",
        b":path": b"/apache.rocketmq.v2.MessagingService/SendMessage",
        b":authority": b"proxy",
        b"content-type": b"application/grpc",
        b"te": b"trailers",
        b"x-mq-client-id": b"trial",
    }
    literals = [b"\0" + with_length(name) + with_length(value) for name, value in headers.items()]
    return (
        b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n"
        + frame(SETTINGS, b"", flags=0, stream=0)
        + frame(HEADERS, b"".join(literals), flags=END_HEADERS, stream=1)
        + frame(DATA, struct.pack(">xI", len(request)) + request, flags=END_STREAM, stream=1)
    )


def listing_of(entry):
    """How the name server lists this entry of a case's route."""
    permission = PERMISSIONS.get(entry.get("role"), READ_WRITE)
    return Listing(entry["broker"], entry.get("queues", DEFAULT_QUEUES), permission)


def writable_queues(entries):
    return [
        (entry["broker"], queue)
        for entry in entries
        if entry.get("role") not in ("read_only", "slave")
        for queue in range(listing_of(entry).queues)
    ]


def is_traced(thread):
    with open(f"/proc/{thread}/status", encoding="utf-8") as status:
        return "TracerPid:\t0" not in status.read()


def name_server(release, folder, name, port):
    server = servers.name_server(release, folder, name, port)
    server.configure(bindAddress="0.0.0.0")
    return server


def set_readiness(server, is_ready):
    """Raises Failed unless a route query meets the new state."""
    settings = f"needWaitForService={str(not is_ready).lower()}\nwaitSecondsForService=1000000\n"
    ask(server.address, SET_NAME_SERVER_CONFIG, settings)
    code, _ = ask(server.address, ROUTE, topic=MAIN_TOPIC)
    if (code == TRIAL_RESULTS["errs"]) == is_ready:
        raise Failed(f"{server.name} responds to a route query with the code {code}")


class Broker(servers.Server):
    started = "startup successfully"

    def __init__(self, release, folder, number, letter, name):
        # Each broker reaches the name server at another address, so that the firewall can separate
        # one broker from it.
        self.host = f"127.0.0.{number + 1}"
        self.uplink = f"127.0.1.{number + 1}"
        self.grpc_port = PROXY_PORT + number
        port = 10911 + 10 * number
        self.second_host = f"127.0.3.{number + 1}"  # the firewall leads from there to the broker
        self.ipv6_host = f"fd00::{number + 1}"
        self.other_host = None  # under which it has registered, instead of its own
        own = {
            **NORMAL,
            "brokerName": name,
            "brokerIP1": self.host,
            "brokerIP2": self.host,
            "bindAddress": self.host,
            "namesrvAddr": f"{self.uplink}:{NAME_SERVER_PORT}",
            "flushDiskType": "SYNC_FLUSH",
            "timerWheelEnable": "false",
            "brokerNotActiveTimeoutMillis": 120000,
            "mappedFileSizeCommitLog": 1 << 27,
            "sendMessageThreadPoolNums": SEND_THREADS,
            "reviveQueueNum": 1,
            "registerBrokerTimeoutMills": 3000,  # a change of settings waits for it
            **({"brokerId": 1, "brokerRole": "SLAVE"} if letter == "slave" else {}),
            "disappearTimeAfterStart": 86400000 if letter == "entry" else -1,
        }
        super().__init__(
            release,
            folder,
            letter,
            "org.apache.rocketmq.proxy.ProxyStartup",
            port,
            lambda home: {**servers.broker_settings(name, port, 0)(home), **own},
        )
        self.address = f"{self.host}:{port}"
        self.broker_name = name
        self.read_to = 0
        self.tracer = None
        with open(f"{self.home}/proxy.json", "w", encoding="utf-8") as stream:
            # The proxy's cache would delay a new route, and the client would get the blame.
            json.dump(
                {
                    "rocketMQClusterName": "interop",
                    "namesrvAddr": own["namesrvAddr"],
                    "grpcServerPort": self.grpc_port,
                    "remotingListenPort": 7080 + number,
                    "topicRouteServiceCacheExpiredSeconds": 1,
                    "topicRouteServiceCacheRefreshSeconds": 1,
                    **release.certificate,
                },
                stream,
            )

    def arguments(self):
        return ["-pm", "local", "-bc", self.settings, "-pc", f"{self.home}/proxy.json"]

    def reconfigure(self, **settings):
        """Changes settings of the running broker."""
        body = "".join(f"{key}={value}\n" for key, value in settings.items())
        code, _ = ask(self.address, SET_CONFIG, body)
        if code != 0:
            raise Failed(f"broker {self.name} refuses the settings {settings}")

    def set_topic(
        self, topic, queues=DEFAULT_QUEUES, perm=READ_WRITE, read_queues=None, order="false"
    ):
        ask(
            self.address,
            SET_TOPIC,
            topic=topic,
            defaultTopic="TBW102",
            readQueueNums=read_queues or queues,
            writeQueueNums=queues,
            perm=perm,
            order=order,
            topicFilterType="SINGLE_TAG",
            topicSysFlag=0,
            attributes="+message.type=" + ("FIFO" if topic == KEY_TOPIC else "NORMAL"),
        )

    def try_send(self, timeout, relay=None):
        """What a send meets, directly or at the address of a relay."""
        try:
            return ask(
                relay or self.address,
                SEND,
                "trial",
                timeout,
                producerGroup="trial",
                topic=MAIN_TOPIC,
                defaultTopic="TBW102",
                queueId=0,
                defaultTopicQueueNums=4,
                sysFlag=0,
                bornTimestamp=0,
                flag=0,
                properties="WAIT\x01true\x02",
            )[0]
        except OSError as error:
            return type(error)

    def try_proxy(self, relay=None):
        """Raises Failed unless a gRPC send succeeds, directly or at the address of a relay."""
        with connect(relay or f"{self.host}:{self.grpc_port}", TIMEOUT) as connection:
            connection.sendall(grpc_trial_send())
            responses = b""
            while PROXY_OK not in responses:
                if not (more := connection.recv(1 << 16)):
                    raise Failed(f"the proxy {self.name} responds to a send with {responses}")
                responses += more

    def threads_named(self, prefix):
        return [
            name.split("/")[4]
            for name in glob.glob(f"/proc/{self.process.pid}/task/*/comm")
            if processes.tail(name).startswith(prefix)
        ]

    def tamper(self, prefix, call, change):
        """Changes a system call of the threads whose names have this prefix."""
        threads = self.threads_named(prefix)
        self.tracer = processes.start(
            [
                "strace",
                "-p",
                ",".join(threads),
                "-e",
                f"trace={call}",
                "-e",
                f"inject={call}:{change}",
            ]
        )
        until(TIMEOUT, "strace", lambda: threads and all(map(is_traced, threads)))

    def delay_disk(self, ms):
        """The broker confirms a message after it has called msync."""
        self.tamper("GroupCommit", "msync", f"delay_enter={ms}ms")

    def drop_first_telemetry(self, has_ended):
        """Closes the connections of a new proxy when its first telemetry stream arrives. It starts
        a thread for that stream, which must load many classes before it can respond. That ends the
        fault, also for the other proxies."""
        while not has_ended.wait(THREAD_POLL_INTERVAL):
            if self.threads_named("GrpcClientManag"):
                has_ended.set()
                self.signal(signal.SIGSTOP)
                shell(f"ss -K -t sport = :{self.grpc_port}")
                self.signal(signal.SIGCONT)
                return

    def new_messages(self):
        """The messages of the check that the commit log has got since the last call."""
        for path in glob.glob(f"{self.home}/store/commitlog/{0:020}"):
            with open(path, "rb") as log:
                log.seek(self.read_to)
                while size := int.from_bytes(log.read(4), "big"):
                    self.read_to += size
                    queue, flags, body_size = RECORD.unpack(log.read(RECORD.size))
                    body = log.read(body_size)
                    rest = log.read(size - 4 - RECORD.size - body_size)
                    # a client may have compressed the body, even twice, whatever the flag says
                    if name := BODY.match(decompressed(decompressed(body))):
                        seen = decompressed(body) if flags & COMPRESSED else body
                        topic_size = rest[0]
                        topic = rest[1 : 1 + topic_size].decode()
                        message_id = b",".join(MESSAGE_ID.findall(rest)).decode()
                        yield name[0].decode(), Copy(self.name, queue, topic, seen, message_id)


class Cluster:
    def __init__(self, folder):
        shell(f"mount -t tmpfs servers {folder}")  # the machine's disk must not slow a broker down
        plain, release = jars()
        file = guard.Guard(folder).file  # a proxy needs seconds to create its own certificates
        release.certificate = {
            "tlsTestModeEnable": False,
            "tlsCertPath": file("server.pem"),
            "tlsKeyPath": file("server.key"),
        }
        release.tls = [
            "-Dtls.test.mode.enable=false",
            f"-Dtls.server.certPath={file('server.pem')}",
            f"-Dtls.server.keyPath={file('server.key')}",
        ]
        self.name_server = name_server(plain, folder, "name-server", NAME_SERVER_PORT)
        self.second_name_server = name_server(plain, folder, "name-server-2", SECOND_PORT)
        self.second_name_server.configure(serverChannelMaxIdleTimeSeconds=FOREVER_MS // 1000)
        self.registrations = []  # the connections that keep the brokers in the second one
        self.entry = Broker(release, folder, 0, "entry", "entry")
        # These names share a bucket of the name server's hash table. So routes name the brokers in
        # the order of their registration.
        self.brokers = {
            letter: Broker(release, folder, number, letter, f"broker-{letter * 2}")
            for number, letter in enumerate("abc", 1)
        }
        self.slave = Broker(release, folder, 4, "slave", "broker-aa")
        self.states = dict.fromkeys("abc", "healthy")
        self.not_ready = set()  # name servers
        self.rules = {}
        self.routes = {}  # the writable queues of each topic, in the route's order
        self.stored = {}  # by the name of the message
        self.tried_brokers = {}  # likewise
        self.fault_timer = None
        self.faults_ended = threading.Event()
        self.relays = []
        self.lock = threading.Lock()
        # a client may need a MAC address for its message ids
        shell("ip link set lo up; ip link add eth0 type veth")
        # A route gives all proxies the port of the entry, as if each had a machine of its own.
        commands = [
            "add table ip t",
            "add chain ip t fault { type filter hook input priority 0; }",
            "add chain ip t second { type nat hook output priority -101; }",
            "add chain ip t ports { type nat hook output priority -100; }",
        ]
        for broker in *self.brokers.values(), self.slave:
            to_proxy = f"ip daddr {{ {broker.host}, {broker.second_host} }} tcp dport {PROXY_PORT}"
            commands += [
                f"add rule ip t ports {to_proxy} dnat to {broker.host}:{broker.grpc_port}",
                f"add rule ip t ports ip daddr {broker.second_host} dnat to {broker.host}",
            ]
        nft(commands)
        threading.Thread(target=self.watch_wire, daemon=True).start()
        self.start(self.name_server)
        self.start(self.entry, *self.brokers.values())

    @staticmethod
    def start(*wanted):
        stopped = [
            server for server in wanted if not server.process or server.process.poll() is not None
        ]
        for server in stopped:
            server.start()
        for server in stopped:
            server.wait_started()

    def watch_wire(self):
        """Notes the broker of each attempt, unless TLS hides the body."""
        names = {
            socket.inet_aton(each.host): each.name for each in (*self.brokers.values(), self.slave)
        }
        with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM, socket.htons(ETHERTYPE_IP)) as wire:
            while packet := wire.recv(1 << 16):
                if broker := names.get(packet[IP_DESTINATION]):
                    for name in BODY.findall(packet):
                        self.tried_brokers.setdefault(name.decode(), set()).add(broker)

    def copies(self, name):
        """The stored copies of the message whose body begins with this name."""
        with self.lock:
            for broker in self.brokers.values():
                for found, copy in broker.new_messages():
                    self.stored.setdefault(found, []).append(copy)
            return self.stored.get(name, [])

    def firewall(self, key, *rules):
        """Replaces the rules that have this key."""
        self.rules[key] = rules
        all_rules = [f"ip saddr {ADMIN} accept", f"ip daddr {ADMIN} accept"]
        for own in self.rules.values():
            all_rules += own
        nft(["flush chain ip t fault", *(f"add rule ip t fault {rule}" for rule in all_rules)])

    def listed(self, topic):
        """The route at the name server."""
        code, body = ask(NAME_SERVER, ROUTE, topic=topic, acceptStandardJsonOnly="true")
        if code != 0:
            return []
        return [
            Listing(each["brokerName"][-1], each["writeQueueNums"], each["perm"])
            for each in json.loads(body)["queueDatas"]
        ]

    def register(self, broker, topic=MAIN_TOPIC):
        self.firewall(broker.uplink)

        def is_listed():
            broker.reconfigure(brokerPermission=READ_WRITE)  # makes the broker register at once
            return broker.address in ask(NAME_SERVER, ROUTE, topic=topic)[1]

        until(TIMEOUT, f"registration of {broker.name}", is_listed)

    def unregister(self, broker):
        self.firewall(
            broker.uplink, f"ip daddr {broker.uplink} tcp flags syn reject with tcp reset"
        )
        shell(f"ss -K -t dst {broker.uplink}")
        until(
            TIMEOUT,
            f"removal of {broker.name}",
            lambda: broker.address not in ask(NAME_SERVER, CLUSTER)[1],
        )

    def set_route(self, entries, topics):
        """A broker or a master that leaves the route of the usual topics loses the name server, but
        still stores what it gets."""
        wanted = [listing_of(entry) for entry in entries]
        if topics == TOPICS:
            letters = [each.letter for each in wanted]
            staying = [each.letter for each in self.listed(MAIN_TOPIC) if each.letter in letters]
            if staying != letters[: len(staying)]:
                staying = []  # only new registrations change the order
            for letter, broker in self.brokers.items():
                if letter not in staying:
                    self.unregister(broker)
        for entry in entries:
            letter, queues, perm = listing_of(entry)
            for topic in topics:
                self.brokers[letter].set_topic(topic, queues, perm, entry.get("read_queues"))
            self.register(self.brokers[letter], topics[-1])
        until(
            TIMEOUT,
            f"the route {wanted} of {topics}",
            lambda: all(self.listed(topic) == wanted for topic in topics),
        )
        for entry in entries:
            if entry.get("role") == "slave":
                self.start(self.slave)
                self.register(self.slave)
                for topic in topics:
                    self.slave.set_topic(topic)
                self.unregister(self.brokers[entry["broker"]])
        self.routes |= dict.fromkeys(topics, writable_queues(entries))
        time.sleep(PROXY_CACHE_TIME)

    def move(self, letters):
        """The brokers register with another address, and their old one refuses connections."""
        for broker in map(self.brokers.get, letters):
            self.firewall(
                broker.host,
                (
                    f"meta l4proto tcp ct direction original ct original ip daddr {broker.host}"
                    " reject with tcp reset"
                ),
            )
            shell(f"ss -K -t dst {broker.host}")
            self.register_at(broker, broker.second_host)

    def register_at(self, broker, host):
        def is_listed():
            broker.reconfigure(brokerIP1=host, brokerPermission=READ_WRITE)
            return host in ask(NAME_SERVER, ROUTE, topic=MAIN_TOPIC)[1]

        self.states[broker.name] = "moved"
        broker.other_host = host
        until(TIMEOUT, f"the new address of {broker.name}", is_listed)

    def use_ipv6(self):
        """The brokers register with IPv6 addresses. A relay leads from there to their IPv4 sockets,
        and from ::1 to the name server and the entry. Raises an error unless sends get through."""
        self.relay("::1", NAME_SERVER_HOSTS["name-server"], NAME_SERVER_PORT, PROXY_PORT)
        for broker in self.brokers.values():
            shell(f"ip address add {broker.ipv6_host} dev lo")
            self.relay(
                broker.ipv6_host, broker.host, broker.port, broker.port - VIP_OFFSET, PROXY_PORT
            )
            self.register_at(broker, f"[{broker.ipv6_host}]")
        time.sleep(PROXY_CACHE_TIME)
        _, route = ask(f"[::1]:{NAME_SERVER_PORT}", ROUTE, topic=MAIN_TOPIC)
        for broker in self.brokers.values():
            address = f"{broker.other_host}:{broker.port}"
            if address not in route or broker.try_send(TIMEOUT, address) != 0:
                raise Failed(f"broker {broker.name} cannot be used at {address}")
            broker.try_proxy(f"{broker.other_host}:{PROXY_PORT}")

    def drop_brackets(self):
        """After use_ipv6(), the brokers register the same addresses without brackets."""
        for broker in self.brokers.values():
            self.forget(broker, f"{broker.other_host}:{broker.port}")
            self.register_at(broker, broker.ipv6_host)

    def relay(self, ipv6_host, host, *ports):
        for port in ports:
            listener = f"TCP6-LISTEN:{port},bind=[{ipv6_host}],fork,reuseaddr,nodelay"
            self.relays.append(processes.start(["socat", listener, f"TCP4:{host}:{port},nodelay"]))

    def use_second_name_server(self, topics):
        """A name server is ready for all its addresses or for none, so the second address now
        leads to another process. The brokers do not know it, so we register them."""
        self.start(self.second_name_server)
        queues = {"readQueueNums": DEFAULT_QUEUES, "writeQueueNums": DEFAULT_QUEUES}
        table = {topic: {"topicName": topic, "perm": READ_WRITE, **queues} for topic in topics}
        body = json.dumps({"topicConfigSerializeWrapper": {"topicConfigTable": table}})
        for broker in self.brokers.values():
            self.registrations.append(connect(self.second_name_server.address, TIMEOUT))
            code, _ = ask_on(
                self.registrations[-1],
                REGISTER,
                body,
                clusterName="interop",
                brokerName=broker.broker_name,
                brokerAddr=broker.address,
                haServerAddr=broker.address,
                brokerId=0,
                heartbeatTimeoutMillis=FOREVER_MS,
            )
            if code != 0:
                raise Failed(f"the second name server refuses {broker.name} with the code {code}")
        second = f"ip daddr {NAME_SERVER_HOSTS['name-server-2']} tcp dport {NAME_SERVER_PORT}"
        nft([f"add rule ip t second {second} dnat to {self.second_name_server.address}"])

    def set_name_server(self, name, state, has_two):
        """Also for the entry. Of two name servers, the firewall kills or silences one."""
        server = self.name_server if name == self.name_server.name else self.second_name_server
        if state == "errs" or server in self.not_ready:
            set_readiness(server, is_ready=state != "errs")
            self.not_ready ^= {server}
        elif has_two:
            host = NAME_SERVER_HOSTS[name]
            ports = f"{{ {NAME_SERVER_PORT}, {PROXY_PORT} }}"
            actions = {"killed": ["reject with tcp reset"], "frozen": ["drop"], "healthy": []}
            self.firewall(host, *(f"ip daddr {host} tcp dport {ports} {a}" for a in actions[state]))
            if state == "killed":
                shell(f"ss -K -t dst {host}:{NAME_SERVER_PORT} or dst {host}:{PROXY_PORT}")
        elif state == "healthy":
            self.start_name_server([])
        else:
            for server in self.name_server, self.entry:
                if state == "killed":
                    server.kill()
                else:
                    server.signal(signal.SIGSTOP)

    def start_name_server(self, later_topics):
        self.start(self.name_server, self.entry)
        for server in self.name_server, self.entry:
            server.signal(signal.SIGCONT)
        for topic in TOPICS + later_topics:
            self.entry.set_topic(topic)
        self.forget(self.entry, self.entry.address)

    @staticmethod
    def forget(broker, address):
        """Removes this address of the broker from the name server."""
        ask(
            NAME_SERVER,
            UNREGISTER,
            clusterName="interop",
            brokerName=broker.broker_name,
            brokerAddr=address,
            brokerId=0,
        )

    def set_state(self, letters, state, delay=DEFAULT_DELAY_MS, other_way=False):
        """Raises Failed unless a send meets the new state. The `other_way` hides a kill or a stop
        from the name server, and lets the broker itself reset connections."""
        brokers = [self.brokers[letter] for letter in letters]
        if state == "healthy":
            self.set_state([each for each in letters if self.states[each] == "stopping"], "killed")
            self.start(*brokers)
        for broker in brokers:
            self.cause(broker, state, delay, other_way)
            self.states[broker.name] = state
            if state not in TRIAL_RESULTS:
                continue
            met = broker.try_send(timeout=0.5 if TRIAL_RESULTS[state] is TimeoutError else TIMEOUT)
            if met != TRIAL_RESULTS[state]:
                raise Failed(f"broker {broker.name} should be {state}, but a send meets {met}")

    def cause(self, broker, state, delay, other_way):
        if state == "healthy":
            self.firewall(broker.host)
            broker.signal(signal.SIGCONT)
            if broker.tracer:
                processes.end(broker.tracer)
            broker.reconfigure(**NORMAL, brokerIP1=broker.host)
            if self.states[broker.name] == "moved":
                self.forget(broker, broker.address.replace(broker.host, broker.other_host))
            if self.states[broker.name] in ("forbids", "lacks_topic"):
                # A connection that was closed behind the firewall would remove the broker later.
                self.unregister(broker)
                for topic in TOPICS:
                    broker.set_topic(topic)
                self.register(broker)
            if self.states[broker.name] == "killed":
                broker.try_proxy()  # the first send loads many classes
                self.register(broker)
        elif state == "killed":
            if other_way:
                self.firewall(broker.uplink, f"ip daddr {broker.uplink} drop")
            broker.kill()
        elif state == "stopping":
            broker.reconfigure(shutdownWaitTimeSeconds=FOREVER_MS // 1000)
            if other_way:
                self.firewall(broker.uplink, f"ip daddr {broker.uplink} drop")
            broker.signal(signal.SIGTERM)
            until(
                TIMEOUT, f"the stop of {broker.name}", lambda: broker.try_send(TIMEOUT) == GO_AWAY
            )
        elif state == "gone":
            self.firewall(broker.host, f"ip daddr {broker.host} drop")
        elif state == "unflushed":
            broker.reconfigure(syncFlushTimeout=20)
            broker.delay_disk(200)
        elif state == "rejects":
            broker.reconfigure(maxMessageSize=1)
        elif state == "errs":
            broker.reconfigure(startAcceptSendRequestTimeStamp=NEVER_MS)
        elif state == "forbids":
            # A read-only broker refuses only ordered topics. The name server must not learn of it.
            for topic in TOPICS:
                broker.set_topic(topic, order="true")
            self.firewall(broker.uplink, f"ip daddr {broker.uplink} drop")
            broker.reconfigure(brokerPermission=PERMISSIONS["read_only"])
        elif state == "lacks_topic":
            for topic in TOPICS:
                ask(broker.address, DELETE_TOPIC, topic=topic)
        elif state == "frozen":
            broker.signal(signal.SIGSTOP)
        elif state in ("grey", "slow"):
            # a send waits for one or two calls
            broker.delay_disk(delay * 4 // 5 if state == "slow" else FOREVER_MS)
        elif state == "busy":
            # 200 is the default
            broker.reconfigure(asyncSendEnable="false", waitTimeMillsInSendQueue=200)
            broker.delay_disk(FOREVER_MS)
            for _ in range(SEND_THREADS):
                broker.try_send(timeout=0.3)
        elif state == "unavailable":
            broker.reconfigure(
                **NORMAL | {"brokerRole": "SLAVE", "enableSlaveActingMaster": "true"}
            )
        elif state == "resets" and other_way:
            # the length of a request becomes too big
            broker.tamper("NettyServerNIO", "read", "poke_exit=@arg2=7f")
            self.firewall(
                broker.host, f"tcp dport {broker.grpc_port} tcp flags psh reject with tcp reset"
            )
        elif state == "resets":
            self.firewall(
                broker.host, f"ip daddr {broker.host} tcp flags psh reject with tcp reset"
            )
        elif state == "dropped":
            connections = shell(f"ss -Htn state established dst {broker.host}")
            ports = ",".join(re.findall(r":(\d+) +\S+:\d+", connections))
            self.firewall(
                broker.host,
                f"ip daddr {broker.host} tcp sport {{ {ports} }} drop",
                f"ip saddr {broker.host} tcp dport {{ {ports} }} drop",
            )

    def fault_once(self, letters, state):
        """Holds back the responses until the fault has ended, so that only the first attempt of a
        send meets it."""
        hosts = [self.brokers[letter].host for letter in letters]

        def end():
            if state == "resets_after_storing":
                shell("ss -K -t " + " or ".join(f"dst {host}" for host in hosts))
            else:
                for letter in letters:
                    self.brokers[letter].reconfigure(**NORMAL)
            self.firewall("responses")

        self.set_state(letters, state)
        self.firewall("responses", *(f"ip saddr {host} tcp flags psh drop" for host in hosts))
        self.fault_timer = threading.Timer(BRIEF_FAULT_TIME, end)
        self.fault_timer.start()

    def drop_telemetry_once(self, names):
        """Restarts these proxies, and lets the first telemetry stream to any of them fail. We found
        no way to make the later ones fail, too, as they do in `sidestep check`."""
        proxies = [self.brokers.get(name, self.entry) for name in names]
        for proxy in proxies:
            if proxy is self.entry:
                proxy.kill()
                self.start_name_server([])
            else:
                self.set_state([proxy.name], "killed")
                self.set_state([proxy.name], "healthy")
        time.sleep(PROXY_CACHE_TIME)
        for proxy in proxies:
            threading.Thread(
                target=proxy.drop_first_telemetry, args=[self.faults_ended], daemon=True
            ).start()

    def heal(self, later_topics):
        """Ends all faults, and restores the usual route."""
        self.faults_ended.set()
        self.faults_ended = threading.Event()
        if self.fault_timer:
            self.fault_timer.join()
        if self.relays:
            shell("ip -6 address flush dev lo scope global")  # or lookups would ignore IPv4
        while self.relays:
            processes.end(self.relays.pop())
        while self.not_ready:
            set_readiness(self.not_ready.pop(), is_ready=True)
        if self.registrations:
            nft(["flush chain ip t second"])
            self.second_name_server.kill()
        while self.registrations:
            self.registrations.pop().close()
        if self.slave.process:
            self.slave.kill()
        for key in list(self.rules):
            self.firewall(key)
        self.start_name_server(later_topics)
        if unhealthy := [letter for letter, state in self.states.items() if state != "healthy"]:
            self.set_state(unhealthy, "healthy")
        self.set_route([{"broker": letter} for letter in "abc"], TOPICS)
