"""Sends messages with the producer to published RocketMQ servers that ask for keys, and reads them
back with the Java consumer. Does the same with the sample client of `sidestep check`."""

import argparse
import contextlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time
import zlib

from . import admin as administration, compare, guard, processes, release as releases, servers

READ_AGAIN = 20  # s to wait until all stored messages can be read, including delayed ones
SAMPLE_CLIENT = os.path.join(releases.HERE, "../../check/client.py")
SAMPLE_VERSIONS = "4.9.7", "5.5.1"  # the servers of `sidestep check` accept what these accept


def broker_settings(version, home):
    return {**guard.access_control(version, home), "autoCreateTopicEnable": "true"}


class Run:
    """The test on running servers. Each part prints one line, and raises Failed for a mismatch."""

    def __init__(self, program, cluster, admin, folder):
        self.program = program
        self.cluster = cluster
        self.admin = admin
        self.folder = folder

    def start(self, topic, rule, mode, keys=guard.ENVIRONMENT):
        with open(os.path.join(self.folder, "record"), "w", encoding="utf-8") as record:
            return processes.start(
                [self.program, self.cluster.name_server.address, topic, rule, mode],
                record,
                stdin=subprocess.PIPE,
                stderr=subprocess.PIPE,
                text=True,
                env={**os.environ, **keys},
            )

    def finish(self, sender):
        """Returns the record, and what the sender has said about "go away"."""
        remark = sender.communicate(timeout=120)[1]
        if sender.returncode != 0:
            raise processes.Failed(f"the sender ended with {sender.returncode}: {remark}")
        return compare.read_lines(os.path.join(self.folder, "record")), remark.strip()

    def read_back(self, topic, record, keys, max_copies=1):
        """Returns the number of stored messages, once they all match the record."""
        path = os.path.join(self.folder, "stored")

        def tally():
            self.admin.ask("read", topic, path)
            found = compare.compare(record, compare.read_lines(path), keys, max_copies)
            if found.complaints:
                raise processes.Failed("\n".join(found.complaints[:20]))
            return True

        administration.until(READ_AGAIN, f"the messages of {topic}", tally)
        return record[-1]["sent"]

    def all_kinds(self, rule):
        topic = f"producer_{rule}"
        self.admin.topic(self.cluster.brokers, topic)
        record, _ = self.finish(self.start(topic, rule, "kinds"))
        keys = {line["key"] for line in record if "key" in line}
        queues = {key: self.admin.ask("select", topic, key) for key in keys}
        stored = self.read_back(topic, record, queues)
        print(f"{rule}: {stored} messages are as sent, and {len(keys)} keys have Java's queues")

    def created_topic(self):
        topic = "producer_created"
        self.admin.wait_route(self.cluster.brokers, "TBW102", queues=8, perm=7)
        sender = self.start(topic, "modern", "steady")
        time.sleep(2)
        stored = self.read_back(topic, self.finish(sender)[0], {})
        print(f"a topic that the brokers create: {stored} messages are as sent")

    def wrong_key(self):
        keys = {**guard.ENVIRONMENT, "SIDESTEP_SECRET_KEY": "wrong"}
        record, _ = self.finish(self.start("producer_modern", "modern", "kinds", keys))
        if {line.get("error") for line in record[:-1]} != {"broker_error"}:
            raise processes.Failed(f"a wrong key is not a broker_error: {json.dumps(record[0])}")
        print(f"a wrong key: all {record[-1]['sent']} sends fail as broker_error")

    def graceful_stop(self):
        """The stopped broker starts again, so that its messages can be read."""
        topic = "producer_stop"
        broker = self.cluster.brokers[0]
        self.admin.topic(self.cluster.brokers, topic)
        sender = self.start(topic, "modern", "steady")
        time.sleep(2)
        broker.terminate()
        time.sleep(2)
        record, remark = self.finish(sender)
        if remark.startswith("0 ") and not broker.release.version.startswith("4."):
            raise processes.Failed('no response said "go away", so the stop shows little')
        broker.start()
        broker.wait_started()
        self.admin.wait_registered(self.cluster.brokers)
        stored = self.read_back(topic, record, {}, max_copies=2)
        print(f"a broker gets SIGTERM: all {stored} sends succeed and are stored; {remark}")


@contextlib.contextmanager
def running(version, settings, keys):
    """Yields the servers, their Admin and their folder."""
    release = releases.Release(version)
    release.prepare()
    folder = tempfile.mkdtemp(prefix="run-", dir=release.folder)
    try:
        with (
            servers.Servers(release, folder, settings) as cluster,
            administration.Admin(release, folder, cluster.name_server.address, keys) as admin,
        ):
            cluster.wait_ready(admin)
            yield cluster, admin, folder
    finally:
        processes.end_all()
        shutil.rmtree(folder, ignore_errors=True)


def test(version, program):
    print(f"The producer with RocketMQ {version}:", flush=True)
    with running(version, broker_settings, guard.ENVIRONMENT) as (cluster, admin, folder):
        run = Run(program, cluster, admin, folder)
        run.all_kinds("modern")
        run.all_kinds("classic")
        run.created_topic()
        run.wrong_key()
        run.graceful_stop()


def test_sample_client(version):
    """It has no keys for access control, so it gets servers of its own."""
    topic = "sample"
    labels = {"TAGS": "TagA", "KEYS": "order-1", "colour": "blue"}
    bodies = {"": "small", "binary-header": "large" * 2000}  # by the client's switch
    with running(version, lambda version, home: {}, keys={}) as (cluster, admin, folder):
        admin.topic(cluster.brokers, topic)
        for switch, body in bodies.items():
            result = subprocess.check_output(
                [sys.executable, "-B", SAMPLE_CLIENT, *switch.split()],
                input=f"{topic} {body}\n",
                text=True,
                env={**os.environ, "NAMESRV_ADDR": cluster.name_server.address},
            )
            if not result.startswith("ok "):
                raise processes.Failed(f"the sample client says: {result[-200:]}")
        path = os.path.join(folder, "stored")

        def are_as_sent():
            admin.ask("read", topic, path)
            stored = compare.read_lines(path)
            checksums = sorted(zlib.crc32(body.encode()) for body in bodies.values())
            return sorted(line["crc"] for line in stored) == checksums and all(
                labels.items() <= line["properties"].items() for line in stored
            )

        administration.until(READ_AGAIN, "the sample client's messages", are_as_sent)
    print(f"The sample client with RocketMQ {version}: {len(bodies)} messages are as sent")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("program", help="path of sidestep_producer_sends")
    parser.add_argument("versions", nargs="+", metavar="VERSION", help="of the servers")
    args = parser.parse_args()
    processes.exit_on_signal(600 * (len(args.versions) + 1))
    try:
        for version in args.versions:
            test(version, os.path.abspath(args.program))
        for version in SAMPLE_VERSIONS:
            test_sample_client(version)
    except processes.Failed as error:
        sys.exit(f"interop: {error}")


if __name__ == "__main__":
    main()
