"""Sends bursts through a real proxy behind a forwarded port, and pauses the broker behind two
proxies. No send may fail, and no message of a burst may be stored twice [PR-142] [PR-19]."""

import contextlib
import json
import os
import signal
import socket
import struct
import sys
import time

from tests.external.real_servers import processes, servers as cluster
from tests.external.real_servers.admin import until
from tests.external.real_servers.release import Release

from .faults import MARGIN, Load
from .proxy import Proxy

GET_ROUTE = 105  # a request code
PAUSE = 6  # s
# A proxy 5.4.0 never responds to a request that has timed out at its paused broker.
PROXY_VERSION = "5.5.1"


def looks_like_a_proxy(server, topic):
    """Whether its response to a route query has the field by which the producer knows a proxy."""
    request = {"code": GET_ROUTE, "language": "CPP", "opaque": 1, "extFields": {"topic": topic}}
    header = json.dumps(request).encode()
    with socket.create_connection(("127.0.0.1", server.port), timeout=30) as connection:
        connection.sendall(struct.pack(">II", 4 + len(header), len(header)) + header)
        with connection.makefile("rb") as stream:
            _, header_size = struct.unpack(">II", stream.read(8))
            response = json.loads(stream.read(header_size))
    if response["code"] != 0:
        raise processes.Failed(f"{server.name} gave no route of {topic}: {response}")
    return "TRACE_ON" in response.get("extFields", {})


@contextlib.contextmanager
def forwarded(server):
    """Yields the address of another port that leads to the server, like that of a service."""
    port = cluster.free_ports()
    listen = f"TCP-LISTEN:{port},bind=127.0.0.1,fork"
    process = processes.start(["socat", listen, f"TCP:{server.address}"], None)
    try:
        until(10, "the start of socat", lambda: accepts_connections(port))
        yield f"127.0.0.1:{port}"
    finally:
        processes.end(process)


def accepts_connections(port):
    with socket.socket() as connection:
        return connection.connect_ex(("127.0.0.1", port)) == 0


def verify(run, admin, load, max_copies):
    """Ends the load, and checks what is stored. Returns how many sends a fault has delayed."""
    record = load.stop()
    tally = run.read(admin, load.topic, record, {}, max_copies)
    where = f"{run.release.version}, {load.topic}"
    run.complain(where, tally.complaints)
    print(f"interop: {where}: {tally.stored} of {tally.sent} stored", file=sys.stderr)
    return sum(send.get("delayed", False) for send in record)


def pause_behind(run, admin, proxies, broker):
    """The topic has only this broker, so a send cannot avoid it."""
    admin.topic([broker], "proxy_pause", message_type="NORMAL")
    load = Load(run, ";".join(each.address for each in proxies), "proxy_pause", "steady")
    time.sleep(MARGIN)
    broker.signal(signal.SIGSTOP)
    time.sleep(PAUSE)
    broker.signal(signal.SIGCONT)
    time.sleep(MARGIN)
    verify(run, admin, load, max_copies=3)  # a proxy reports its own timeout as a system error


def run_all(run, servers, admin):
    """`run` is an interop.Run, which gets the complaints. Returns a paragraph of the report."""

    def proxy(name):
        folder = os.path.join(run.folder, name)
        return Proxy(Release(PROXY_VERSION), folder, servers.name_server, has_access_control=False)

    with proxy("first") as first, proxy("second") as second, forwarded(first) as service:
        pause_behind(run, admin, [first, second], servers.brokers[0])
        if not looks_like_a_proxy(first, "proxy_pause"):
            run.complain(run.release.version, ["the route of a proxy lacks the field TRACE_ON"])
        for kind in "burst", "batches":
            admin.topic(servers.brokers, f"proxy_{kind}", message_type="NORMAL")
            verify(run, admin, Load(run, service, f"proxy_{kind}", kind), max_copies=1)
    return (
        f"Through a proxy {PROXY_VERSION} behind a forwarded port, bursts of 10,000 messages and of"
        " 300 batches had no failure and no duplicate. With two proxies, no async send failed while"
        f" the only broker paused for {PAUSE} s."
    )
