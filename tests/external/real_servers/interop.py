"""Sends messages to published RocketMQ servers and checks that they have stored what the sender
reports."""
import argparse
import os
import shutil
import sys
import tempfile
import time

import access
import admin as administration
import clients
import compare
import faults
import guard
import processes
import proxy
import release as releases
import servers as cluster
import service
import tables

HEAD = """# Results with real servers

`./dev slow interop --write` creates this page; \
[tests/external/real_servers](../tests/external/real_servers/README.md) describes the test.

In the tables of faults, three clients send at the same time: sidestep, and the published Java \
producer of the servers' release with its latency switch
(`sendLatencyFaultEnable`) off and on. Four threads of each client send sync, one sends async. \
All refresh their routes every 5 s.

- **failed**: the client reported the send as failed; **failed but stored**: the message is \
stored all the same.
- **duplicates**: additional copies of stored messages.
- **lost**: the client reported the message as stored, but it is not.
- **p50, p99**: from the call to the result.
- **to broker-a, to broker-b**: which broker stored the messages, as the client reported it."""
VERSIONS = ["4.9.7", "5.4.0"]  # of the servers
READ_AGAIN = 15  # s to wait until all stored messages can be read, including delayed ones


class Run:
    """The test with one release of the servers. Afterwards only the records are left."""

    def __init__(self, version, program, sidestep):
        self.release = releases.Release(version)
        self.program, self.sidestep = program, sidestep
        self.complaints = []
        self.timed = not version.startswith("4.")  # older brokers know only delay levels
        self.records = os.path.join(self.release.folder, "records")
        self.folder = None

    def perform(self, chosen):
        """Runs the test and returns the report in Markdown."""
        self.release.prepare()
        shutil.rmtree(self.records, ignore_errors=True)
        self.folder = tempfile.mkdtemp(prefix="run-", dir=self.release.folder)
        try:
            protection = guard.Guard(self.folder)
            guarded = self.with_guarded_servers(protection)
            with cluster.Servers(
                self.release, self.folder, proxy.accounts
            ) as servers, administration.Admin(
                self.release, self.folder, servers.name_server.address
            ) as admin:
                admin.wait_registered(servers.brokers)
                guarded.append(
                    self.try_access(
                        access.TO_SERVERS_WITHOUT_TLS, protection, servers.name_server, "any"
                    )
                )
                return "\n\n".join(
                    [
                        f"## Servers {self.release.version}",
                        self.with_servers(servers, admin, chosen),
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
        folder, topic = os.path.join(self.folder, "guarded"), "interop_access"
        with cluster.GuardedServers(
            self.release, folder, protection
        ) as servers, administration.Admin(
            protection.release(self.release), folder, servers.name_server.address, guard.ENVIRONMENT
        ) as admin:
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
        topic, stored = "interop_service", os.path.join(self.records, "service.stored")
        say(self.release, "examples/service.cpp")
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

    def with_servers(self, servers, admin, chosen):
        report = [self.all_kinds(servers, admin, "interop_kinds")]
        if not self.release.version.startswith("4."):
            report += self.through_proxy(servers, admin)
        admin.topic(servers.brokers, clients.WARM_UP)
        rows = []
        for fault in chosen:
            rows += self.under(fault, servers, admin)
        return "\n\n".join([*report, tables.table(["fault", "client", *tables.HEAD], rows)])

    def through_proxy(self, servers, admin):
        """Sends to a topic of each type, then with wrong keys. Returns the parts of the report."""
        say(self.release, "the remoting port of a proxy")
        report = []
        for kind in proxy.TYPES:
            admin.topic(servers.brokers, f"interop_proxy_{kind}", message_type=kind)
        with proxy.Proxy(self.release, self.folder, servers.name_server) as server:
            for kind in proxy.TYPES:
                client = clients.kinds(
                    self.program,
                    server.address,
                    f"interop_proxy_{kind}",
                    self.records,
                    ["--proxy", kind],
                    guard.ENVIRONMENT,
                )
                record, tally = self.read_kinds(admin, client)
                self.complain(
                    f"{self.release.version}, proxy, {kind}",
                    tally.complaints + proxy.complaints(record, kind),
                )
                report += [
                    f"Through a proxy, to a topic of the type {kind}:",
                    tables.of_kinds(record, tally),
                ]
            rows = [
                self.try_access(case, None, server, "interop_proxy_NORMAL")
                for case in access.THROUGH_PROXY
            ]
        return [*report, tables.table(access.HEAD, rows)]

    def read_kinds(self, admin, client):
        client.wait(120)
        keys = {line["key"] for line in compare.read_lines(client.record) if "key" in line}
        return self.read(
            admin, client, False, {key: admin.ask("select", client.topic, key) for key in keys}
        )

    def complain(self, where, complaints):
        for line in complaints[:20]:
            print(f"  {where}: {line}", file=sys.stderr, flush=True)
        if len(complaints) > 20:
            print(f"  {where}: and {len(complaints) - 20} more", file=sys.stderr, flush=True)
        self.complaints += [f"{where}: {line}" for line in complaints]

    def read(self, admin, client, with_fault, keys=None):
        """Returns (record, tally). Reads the messages again while some are missing, because they
        may appear later."""
        record = compare.read_lines(client.record)
        path = os.path.join(self.records, client.topic + ".stored")
        deadline = time.monotonic() + READ_AGAIN
        while True:
            admin.ask("read", client.topic, path)
            stored = compare.read_lines(path)
            tally = compare.compare(record, stored, with_fault, keys, self.timed)
            if not tally.complaints or time.monotonic() > deadline:
                return record, tally
            time.sleep(0.5)

    def all_kinds(self, servers, admin, topic, options=()):
        """Sends in every way to healthy servers. `options`: for servers with access control and
        TLS."""
        what = "healthy servers" + (" with access control and TLS" if options else "")
        say(self.release, what)
        admin.topic(servers.brokers, topic)
        client = clients.kinds(
            self.program,
            servers.name_server.address,
            topic,
            self.records,
            options,
            guard.ENVIRONMENT if options else {},
        )
        record, tally = self.read_kinds(admin, client)
        where = f"{self.release.version}, {what}"
        self.complain(where, tally.complaints)
        return tables.of_kinds(record, tally)

    def under(self, fault, servers, admin):
        """Runs all clients during one fault and returns a row for each client."""
        say(self.release, fault.text)
        topics = {name: f"interop_{fault.name}_{i}" for i, name in enumerate(clients.NAMES)}
        for topic in topics.values():
            admin.topic(servers.brokers, topic)
        address = servers.name_server.address
        sending = [
            clients.java_load(
                self.release, name, address, topics[name], self.records, fault.seconds
            )
            for name in clients.NAMES[1:]
        ]
        for client in sending:
            client.wait_begun()
        sending.insert(
            0,
            clients.sidestep_load(
                self.program, address, topics[clients.NAMES[0]], self.records, fault.seconds
            ),
        )
        sending[0].wait_begun()
        scene = faults.Scene(servers, admin, list(topics.values()), fault.seconds)
        expected = fault.perform(scene)
        for client in sending:
            client.wait(max(0, fault.seconds - scene.now()) + clients.LAST_OUTCOMES)
        return [
            [fault.text, client.name, *self.row(fault, client, admin, expected)]
            for client in sending
        ]

    def row(self, fault, client, admin, expected):
        record, tally = self.read(admin, client, True)
        sends = [line for line in record if "n" in line]
        where = f"{self.release.version}, {fault.name}, {client.name}"
        if client.name == clients.NAMES[0]:
            self.complain(where, tally.complaints + fault.complaints(sends, expected))
        else:  # the Java producer is only measured
            for line in tally.complaints[:5]:
                print(f"  note: {where}: {line}", file=sys.stderr, flush=True)
        return tables.row(tally, sends)


def say(release, text):
    print(f"interop: {release.version}: {text}", file=sys.stderr, flush=True)


def arguments():
    names = [fault.name for fault in faults.ALL]
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="path of sidestep_interop")
    parser.add_argument("sidestep", help="path of sidestep")
    parser.add_argument(
        "--all",
        action="store_true",
        help=f"test with the servers {' and '.join(VERSIONS)}, and with every fault",
    )
    parser.add_argument(
        "--versions",
        nargs="+",
        default=VERSIONS[-1:],
        metavar="VERSION",
        help=f"releases of the servers; default: {VERSIONS[-1]}",
    )
    parser.add_argument(
        "--faults",
        nargs="*",
        default=list(faults.QUICK),
        metavar="FAULT",
        choices=names,
        help=f"any of {', '.join(names)}; default: {', '.join(faults.QUICK)}",
    )
    parser.add_argument(
        "--limit",
        type=int,
        default=600,
        metavar="SECONDS",
        help="time limit for each release; default: %(default)s",
    )
    parser.add_argument(
        "--report", metavar="FILE", help="write the report to this file if there are no complaints"
    )
    args = parser.parse_args()
    if args.all:
        args.versions, args.faults = VERSIONS, names
    return args


def main():
    args = arguments()
    processes.exit_on_signal(args.limit * len(args.versions))
    reports, complaints = [HEAD], []
    for version in args.versions:
        run = Run(version, os.path.abspath(args.program), os.path.abspath(args.sidestep))
        try:
            reports.append(
                run.perform([fault for fault in faults.ALL if fault.name in args.faults])
            )
        except processes.Failed as error:
            sys.exit(f"interop: {error}")
        complaints += run.complaints
    text = "\n\n".join(reports) + "\n"
    print(text)
    if args.report and not complaints:
        with open(args.report, "w", encoding="utf-8") as stream:
            stream.write(text)
    print(f"{len(complaints)} complaints")
    sys.exit(1 if complaints else 0)


if __name__ == "__main__":
    main()
