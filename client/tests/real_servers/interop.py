"""Sends messages to published RocketMQ servers and checks that they have stored what the sender
reports."""

import argparse
import os
import shutil
import subprocess
import sys
import tempfile
import time

from tests.external.real_servers import (
    admin as administration,
    compare,
    guard,
    processes,
    release as releases,
    servers as cluster,
)

from . import (
    access,
    faults,
    graceful_stop,
    maintenance,
    proxy,
    proxy_load,
    proxy_stops,
    service,
    tables,
)

HEAD = """# Results with real servers

`./dev slow interop --write` generates this page from the \
[interoperability test](../tests/real_servers/README.md). The section on the newer \
RocketMQ omits the results that equal those of the older one. The lists name the ways of sending \
that the test has tried."""
VERSIONS = ["4.9.7", "5.4.0"]  # of the servers
MAX_PRINTED = 20  # complaints of one part of the test
READ_AGAIN = 15  # s to wait until all stored messages can be read, including delayed ones


class Run:
    """The test with one release of the servers. Afterwards only the records are left."""

    def __init__(self, version, program, sidestep):
        self.release = releases.Release(version)
        self.program = program
        self.sidestep = sidestep
        self.complaints = []
        self.records = os.path.join(self.release.folder, "records")
        self.folder = None

    def perform(self):
        """Runs the test and returns the report in Markdown."""
        self.release.prepare()
        shutil.rmtree(self.records, ignore_errors=True)
        self.folder = tempfile.mkdtemp(prefix="run-", dir=self.release.folder)
        try:
            with_faults = faults.run_all(self)
            if not self.release.version.startswith("4."):
                with_faults.append(proxy_stops.run_all(self))
            protection = guard.Guard(self.folder)
            guarded = self.with_guarded_servers(protection)
            with (
                cluster.Servers(self.release, self.folder, proxy.accounts) as servers,
                administration.Admin(
                    self.release, self.folder, servers.name_server.address
                ) as admin,
            ):
                admin.wait_registered(servers.brokers)
                guarded.append(
                    self.try_access(
                        access.TO_SERVERS_WITHOUT_TLS, protection, servers.name_server, "any"
                    )
                )
                return "\n\n".join(
                    [
                        f"## RocketMQ {self.release.version}",
                        *with_faults,
                        self.with_servers(servers, admin),
                        tables.table(access.HEAD, guarded),
                    ]
                )
        finally:
            processes.end_all()
            shutil.rmtree(self.folder, ignore_errors=True)

    def try_access(self, case, protection, server, topic):
        row, complaints = access.send(self.sidestep, case, protection, server.port, topic)
        self.complain(f"{self.release.version}, access", complaints)
        return row

    def with_guarded_servers(self, protection):
        """Sends in every way with access control and TLS, then with wrong keys and certificates.
        Returns the rows of the table."""
        folder = os.path.join(self.folder, "guarded")
        topic = "interop_access"
        with (
            cluster.GuardedServers(self.release, folder, protection) as servers,
            administration.Admin(
                protection.release(self.release),
                folder,
                servers.name_server.address,
                guard.ENVIRONMENT,
            ) as admin,
        ):
            admin.wait_registered(servers.brokers)
            self.all_kinds(servers, admin, "interop_guarded", protection.client())
            self.try_service(servers, admin, protection)
            admin.topic(servers.brokers, topic)
            say(self.release, "wrong keys and certificates")
            return [
                self.try_access(
                    case,
                    protection,
                    servers.expired if case.expired else servers.name_server,
                    topic,
                )
                for case in access.CASES
            ]

    def try_service(self, servers, admin, protection):
        """Runs the service of the manual with access control and TLS."""
        topic = "interop_service"
        stored = os.path.join(self.records, "service.stored")
        say(self.release, "client/examples/service.cpp")
        admin.topic(servers.brokers, topic)
        program = os.path.join(os.path.dirname(self.program), "sidestep_service")

        def signal_brokers(number):
            for broker in servers.brokers:
                broker.signal(number)

        self.complain(
            f"{self.release.version}, service",
            service.run(
                program, servers.name_server.address, topic, signal_brokers, protection.variables()
            ),
        )

        def have_arrived():
            admin.ask("read", topic, stored)
            complaints = service.compare(compare.read_lines(stored))
            if complaints:
                raise processes.Failed("; ".join(complaints))
            return True

        administration.until(60, "the messages of the service", have_arrived)

    def with_servers(self, servers, admin):
        report = [self.all_kinds(servers, admin, "interop_kinds")]
        if proxy_load.looks_like_a_proxy(servers.name_server, "interop_kinds"):
            self.complain(self.release.version, ["a name server's route has the field TRACE_ON"])
        if not self.release.version.startswith("4."):
            report += self.through_proxy(servers, admin)
            report.append(proxy_load.run_all(self, servers, admin))
        report.append(maintenance.run_all(self, servers, admin))
        say(self.release, "a graceful stop")
        admin.topic(servers.brokers, "interop_stop")
        complaints = graceful_stop.run(self.sidestep, servers, "interop_stop")
        self.complain(f"{self.release.version}, graceful stop", complaints)
        return "\n\n".join([*report, "No send failed while a broker was stopped with SIGTERM."])

    def through_proxy(self, servers, admin):
        """Sends to a topic of each type, then with wrong keys. Returns the parts of the report."""
        say(self.release, "the remoting port of a proxy")
        report = []
        for kind in proxy.TYPES:
            admin.topic(servers.brokers, f"interop_proxy_{kind}", message_type=kind)
        with proxy.Proxy(self.release, self.folder, servers.name_server) as server:
            for kind in proxy.TYPES:
                record, tally = self.send_and_read(
                    admin, server.address, f"interop_proxy_{kind}", ["--proxy", kind]
                )
                self.complain(
                    f"{self.release.version}, proxy, {kind}",
                    tally.complaints + proxy.complaints(record, kind),
                )
                report += [f"Through a proxy, to a {kind} topic:", tables.of_kinds(record)]
            rows = [
                self.try_access(case, None, server, "interop_proxy_NORMAL")
                for case in access.THROUGH_PROXY
            ]
        return [*report, tables.table(access.HEAD, rows)]

    def send_and_read(self, admin, address, topic, options):
        """Sends in every way, and compares what the servers stored. Returns (record, tally)."""
        os.makedirs(self.records, exist_ok=True)
        path = os.path.join(self.records, topic + ".record")
        command = [self.program, "--name-server", address, "--topic", topic, "--record", path]
        if self.release.version.startswith("4."):
            command.append("--old-brokers")
        done = subprocess.run(
            [*command, *options],
            env={**os.environ, **(guard.ENVIRONMENT if options else {})},
            capture_output=True,
            text=True,
            timeout=120,
            check=False,
        )
        if done.returncode != 0:
            raise processes.Failed(f"sidestep_interop ended with {done.returncode}: {done.stderr}")
        record = compare.read_lines(path)
        keys = {line["key"] for line in record if "key" in line}
        queues = {key: admin.ask("select", topic, key) for key in keys}
        return record, self.read(admin, topic, record, queues)

    def complain(self, where, complaints):
        for line in complaints[:MAX_PRINTED]:
            print(f"  {where}: {line}", file=sys.stderr, flush=True)
        if len(complaints) > MAX_PRINTED:
            print(
                f"  {where}: and {len(complaints) - MAX_PRINTED} more", file=sys.stderr, flush=True
            )
        self.complaints += [f"{where}: {line}" for line in complaints]

    def read(self, admin, topic, record, keys, max_copies=1):
        """Returns the tally. Reads the messages again while some are missing, because they
        may appear later."""
        path = os.path.join(self.records, topic + ".stored")
        deadline = time.monotonic() + READ_AGAIN
        while True:
            admin.ask("read", topic, path)
            stored = compare.read_lines(path)
            tally = compare.compare(record, stored, keys, max_copies)
            if not tally.complaints or time.monotonic() > deadline:
                return tally
            time.sleep(0.5)

    def all_kinds(self, servers, admin, topic, options=()):
        """Sends in every way to healthy servers. `options`: for servers with access control and
        TLS."""
        what = "healthy servers" + (" with access control and TLS" if options else "")
        say(self.release, what)
        admin.topic(servers.brokers, topic)
        record, tally = self.send_and_read(admin, servers.name_server.address, topic, options)
        where = f"{self.release.version}, {what}"
        self.complain(where, tally.complaints)
        # Only the timed messages differ between releases, so they get their own paragraph.
        timed = [send for send in record if "delay" in send]
        others = [send for send in record if "delay" not in send]
        lead = f"Timed messages, which need RocketMQ 5.0, to brokers {self.release.version}:"
        return "\n\n".join([tables.of_kinds(others), lead, tables.of_kinds(timed)])


def say(release, text):
    print(f"interop: {release.version}: {text}", file=sys.stderr, flush=True)


def arguments():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="path of sidestep_interop")
    parser.add_argument("sidestep", help="path of sidestep-client")
    parser.add_argument(
        "--all", action="store_true", help=f"test with the servers {' and '.join(VERSIONS)}"
    )
    parser.add_argument(
        "--versions",
        nargs="+",
        default=VERSIONS[-1:],
        metavar="VERSION",
        help=f"releases of the servers; default: {VERSIONS[-1]}",
    )
    parser.add_argument(
        "--limit",
        type=int,
        default=1200,
        metavar="SECONDS",
        help="time limit for each release; default: %(default)s",
    )
    parser.add_argument(
        "--report", metavar="FILE", help="write the report to this file if there are no complaints"
    )
    args = parser.parse_args()
    if args.all:
        args.versions = VERSIONS
    return args


def main():
    args = arguments()
    processes.exit_on_signal(args.limit * len(args.versions))
    reports = [HEAD]
    complaints = []
    for version in args.versions:
        run = Run(version, os.path.abspath(args.program), os.path.abspath(args.sidestep))
        try:
            reports.append(run.perform())
        except processes.Failed as error:
            sys.exit(f"interop: {error}")
        complaints += run.complaints
    paragraphs = "\n\n".join(reports).split("\n\n")
    text = "\n\n".join(dict.fromkeys(paragraphs)) + "\n"  # omits results that repeat
    print(text)
    if args.report and not complaints:
        with open(args.report, "w", encoding="utf-8") as stream:
            stream.write(text)
    print(f"{len(complaints)} complaints")
    sys.exit(1 if complaints else 0)


if __name__ == "__main__":
    main()
