"""Measures how many sends of the Java client fail with various settings, against three real brokers
that are healthy, distant or partly unresponsive. docs/java-advice.md has the results, and
`./dev bench --detector` runs it.
"""
import functools
import pathlib
import subprocess
import sys
import tempfile
import time

from tests.external.clients import real_cluster
from tests.external.real_servers import processes
from .relay import Relay

EXTERNAL = pathlib.Path(__file__).resolve().parents[1]

# The settings of Producers.java, for each value of closeSocketIfTimeout.
SETTINGS = {
    "true": ("DEFAULT", "ISOLATION", "ATTEMPT_TIMEOUT", "DETECTOR", "SETTER", "SUBCLASS"),
    "false": ("DEFAULT", "ATTEMPT_TIMEOUT", "DETECTOR"),
}
UNKEYED, ALL_MODES = ("SYNC", "ASYNC"), ("SYNC", "ASYNC", "KEYED")
# s into each run. The start varies, so that the fault meets different phases of the detector.
FAULT_STARTS = (4, 5, 6)
ROUND_TRIP = 0.25  # s, to distant brokers
TIMEOUT = 1800  # s


def start_clients(modes):
    """Returns a process for each value of closeSocketIfTimeout, once all of them are ready."""
    clients = {}
    for closes, settings in SETTINGS.items():
        option = f"-Dcom.rocketmq.remoting.client.closeSocketIfTimeout={closes}"
        command = [EXTERNAL / "jars/run.sh", "5.5.1", option, "Producers", real_cluster.NAME_SERVER]
        command += [f"{mode},{each}" for mode in modes for each in settings]
        clients[closes] = processes.start(
            command, subprocess.PIPE, stdin=subprocess.PIPE, stderr=None, text=True
        )
    if any(client.stdout.readline() != "ready\n" for client in clients.values()):
        sys.exit("the Java producers did not start, see above")
    return clients


def run(cluster, modes, start, change):
    """Calls `change` after `start` seconds. Returns "failed/duplicated" for each producer."""
    clients = start_clients(modes)
    for client in clients.values():
        client.stdin.close()
    time.sleep(start)
    change()
    rows = [(closes, *line.split()) for closes, client in clients.items() for line in client.stdout]
    cluster.heal(later_topics=[])  # a broker that resumes may store further copies
    results = {}
    for closes, name, failed, first, end in rows:
        duplicated = sum(len(cluster.copies(f"msg-{n}")) > 1 for n in range(int(first), int(end)))
        results[f"{name.lower()}, close={closes}"] = f"{failed}/{duplicated}"
    return results


def report(situation, runs):
    print(f"Failed/duplicated messages in each run, with {situation}:")
    for producer in runs[0]:
        print(f"  {producer:36}", *(f"{each[producer]:>7}" for each in runs), flush=True)


def measure(folder):
    processes.exit_on_signal(TIMEOUT)
    cluster = real_cluster.Cluster(folder)
    cluster.heal(later_topics=[])
    for state in "frozen", "grey", "healthy":
        modes = ALL_MODES if state == "healthy" else UNKEYED  # a keyed send cannot change brokers
        change = functools.partial(cluster.set_state, "a", state)
        report(f"broker a {state}", [run(cluster, modes, start, change) for start in FAULT_STARTS])
    relay, runs = Relay(cluster), []
    for _ in FAULT_STARTS:
        relay.round_trip = 0  # for a quick warm-up
        runs.append(run(cluster, ALL_MODES, 0, lambda: setattr(relay, "round_trip", ROUND_TRIP)))
    report(f"a round trip of {ROUND_TRIP} s", runs)


def main():
    real_cluster.jars()  # before the network is out of reach
    with tempfile.TemporaryDirectory() as folder:
        return subprocess.call([*real_cluster.ISOLATED_PYTHON, __spec__.name, folder])


if __name__ == "__main__":
    sys.exit(measure(sys.argv[1]) if sys.argv[1:] else main())
