"""Injects faults into real servers while producers with the default settings send async messages
without keys. No send may fail, and every confirmed message must be readable afterwards."""

import os
import signal
import subprocess
import sys
import time

from tests.external.real_servers import compare, processes, servers as cluster
from tests.external.real_servers.admin import Admin, until

MARGIN = 3  # s of sends before a fault, before its repair, and afterwards


# Each fault is a generator that yields once the fault has begun, and returns when it is over.


def killed_broker(servers, admin):
    broker = servers.brokers[0]
    broker.kill()
    yield
    broker.start()
    broker.wait_started()
    admin.wait_registered([broker])


def name_server_restart(servers, admin):
    servers.name_server.kill()
    yield
    # A name server 5.x then responds "not ready" at first.
    servers.name_server.configure(needWaitForService="true", waitSecondsForService=5)
    servers.name_server.start()
    until(60, "registration", lambda: len(admin.ask("brokers")) == len(servers.brokers))


def slave_restart(servers, admin):
    slave = servers.brokers[1]
    slave.kill()
    yield
    slave.configure(minInSyncReplicas=1)  # so that it can later replace the master alone
    slave.start()
    servers.wait_ready(admin)


def frozen_master(servers, admin):
    master, slave = servers.brokers
    master.signal(signal.SIGSTOP)
    yield
    until(60, "a new master", lambda: admin.ask("master", slave.name) == slave.address)


class Load:
    """A producer that sends to its own topic until stop(). `kind` names one of loads.cpp."""

    def __init__(self, run, address, topic, kind):
        self.topic = topic
        self.path = os.path.join(run.records, topic)
        options = ["--name-server", address, "--topic", topic, "--load", kind]
        self.process = processes.start(
            [run.program, *options, "--record", self.path + ".record"], None, stdin=subprocess.PIPE
        )

    def stop(self):
        """Waits for the pending sends, and returns the record."""
        self.process.communicate(timeout=60)
        return compare.read_lines(self.path + ".record")

    def wait_readable(self, admin):
        """After a fault, the consumer may have an outdated route."""
        until(90, f"reading {self.topic}", lambda: admin.ask("read", self.topic, os.devnull) >= 0)


def inject(run, servers, admin, fault):
    """One producer starts before the fault, and another one during it."""
    name = fault.__name__
    early = f"{name}_early"
    late = f"{name}_late"
    for topic in early, late:
        admin.topic(servers.brokers, topic)
    loads = [Load(run, servers.name_server.address, early, "steady")]
    time.sleep(MARGIN)
    began = time.monotonic()
    for _ in fault(servers, admin):
        loads.append(Load(run, servers.name_server.address, late, "steady"))
        time.sleep(MARGIN)
    where = f"{run.release.version}, {name} of {time.monotonic() - began:.0f} s"
    time.sleep(MARGIN)
    records = [load.stop() for load in loads]
    for load, record in zip(loads, records):
        load.wait_readable(admin)
        # [PR-71] The first attempt and each of the two retries may store a copy.
        tally = run.read(admin, load.topic, record, {}, max_copies=3)
        run.complain(where, tally.complaints)
        print(f"interop: {where}: {tally.stored} of {tally.sent} stored", file=sys.stderr)
    if not any(send.get("delayed") for record in records for send in record):
        run.complain(where, ["the fault has affected no send"])


def run_all(run):
    """`run` is an interop.Run, which gets the complaints. Returns the paragraphs of the report."""
    os.makedirs(run.records, exist_ok=True)
    plans = [(cluster.Servers, killed_broker, name_server_restart)]
    if not run.release.version.startswith("4."):  # 4.x has no controller
        plans.append((cluster.ReplicatedServers, slave_restart, frozen_master))
    report = []
    for kind, *faults in plans:
        folder = os.path.join(run.folder, kind.__name__)
        with (
            kind(run.release, folder) as servers,
            Admin(run.release, folder, servers.name_server.address) as admin,
        ):
            servers.wait_ready(admin)
            for fault in faults:
                inject(run, servers, admin, fault)
        names = " or a ".join(fault.__name__.replace("_", " ") for fault in faults)
        report.append(f"No async send failed, and no message was lost, with a {names}.")
    return report
