"""Runs scenarios over sockets, with published Java clients and with our producer, and prints the
figures next to those of the simulator.

    python3 -m scripts.simulator.calibrate SIDESTEP [CASE…] [--write]

The exit code is 1 if our producer fails more messages than the best Java setting, by over 0.3
points. All cases take 4 minutes. They run on this machine in real time, so a busy machine causes
failures of its own. `./dev slow calibrate` fetches the Java clients first.
"""
import argparse
import collections
import contextlib
import json
import os
import statistics
import subprocess
import sys
import tempfile
import time
import typing

from . import results

# ms: as in the simulator, the figures count from the fault on, and not in the last seconds
FROM, END, IGNORED = 5000, 25000, 3000
CLUSTER = {
    "about": "",
    "brokers": 3,
    "rate": 200,
    "busy_after": 200,
    "producers": 4,
    "load": 4,
    "end": END,
}
CASES = {
    "pause": {
        "rate": 20,
        "load": 60,
        "faults": [{"kind": "frozen", "brokers": ["a"], "from": FROM, "to": FROM + 1000}],
    },
    "grey": {"faults": [{"kind": "grey", "brokers": ["a"], "from": FROM}]},
    "slow": {"faults": [{"kind": "slow", "brokers": ["a"], "from": FROM, "delay": 700}]},
    "all slow": {
        "load": 2,
        "faults": [{"kind": "slow", "brokers": ["a", "b", "c"], "from": FROM, "delay": 1100}],
    },
    "long pause": {
        "rate": 12,
        "load": 80,
        "busy_after": 2000,
        "faults": [{"kind": "frozen", "brokers": ["a"], "from": FROM, "to": FROM + 5000}],
    },
}
ROUTE = {
    "queueDatas": [
        {"brokerName": name, "readQueueNums": 4, "writeQueueNums": 4, "perm": 6} for name in "abc"
    ],
    # the servers replace the addresses
    "brokerDatas": [{"brokerName": name, "brokerAddrs": {"0": "127.0.0.1:1"}} for name in "abc"],
}
TOPIC, TIMEOUT = "Load", 3000
MOST_MESSAGES = 450  # a second, of all clients together. They keep one core busy
SEEDS = range(1, 41)  # of the simulator. Some results have two modes, so a cell shows their range

# % and ms; in the mean a failed send counts as its timeout
Figures = collections.namedtuple("Figures", "failed mean")
Send = collections.namedtuple("Send", "began took stored")


class Client(typing.NamedTuple):
    mode: str
    rule: str  # "strict", or a release of Java
    switch: bool = True  # sendLatencyFaultEnable
    cap: int = -1  # sendMsgMaxTimeoutPerRequest, in ms
    closes: bool = True  # closeSocketIfTimeout

    def __str__(self):
        if self == OURS:
            return self.rule
        name = f"{self.rule}, {'on' if self.switch else 'off'}"
        return name + (", capped" if self.cap > 0 else "") + ("" if self.closes else ", no close")

    @property
    def jvm(self):
        """Clients with the same value share a process."""
        return self.rule, self.cap, self.closes


JAVA = [
    Client(mode, release, switch, cap)
    for mode in ("sync", "async")
    for release, cap in (("4.9.8", -1), ("5.3.2", -1), ("5.5.0", -1), ("5.5.0", 1000))
    for switch in (False, True)
] + [Client("sync", "5.5.0", switch=False, closes=False)]
OURS = Client("async", "strict")  # a sync send of our producer only waits for an async one


# ---- simulated ----


def simulated(sidestep, folder, scenario, client):
    """The figures for each seed, or None for a client that the simulator does not have."""
    if client != OURS and (client.rule, client.mode) != ("5.5.0", "sync"):
        return None
    paths = [os.path.join(folder, name) for name in ("scenario.json", "clients.json")]
    form = {
        "name": "client",
        "rule": "strict" if client == OURS else "modern",
        "settings": {"send_latency_fault_enable": client.switch},
        "attempt_timeout": max(client.cap, 0),
    }
    if not client.closes:
        form["close_on_timeout"] = False
    for path, content in zip(paths, (scenario, [form])):
        with open(path, "w", encoding="utf-8") as stream:
            json.dump(content, stream)
    runs = [
        results.simulate(sidestep, paths[0], "--clients", paths[1], "--seed", seed)[
            "scenario", "client"
        ]
        for seed in SEEDS
    ]
    return [Figures(run.failed, run.mean) for run in runs]


# ---- real ----


class Cluster:
    """The servers of one client."""

    def __init__(self, sidestep, scenario, stack):
        command = [
            sidestep,
            *"serve --control --rate".split(),
            str(scenario["rate"]),
            "--busy-after",
            str(scenario["busy_after"]),
        ]
        self.servers = stack.enter_context(
            subprocess.Popen(command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True)
        )
        self.address = self.servers.stdout.readline().strip()
        self.tell({"do": "route", "topic": TOPIC, "route": ROUTE})

    def tell(self, event):
        print(json.dumps(event), file=self.servers.stdin, flush=True)
        if error := json.loads(self.servers.stdout.readline()).get("error"):
            sys.exit(f"sidestep serve: {error}")


def start(stack, command, stderr=None):
    process = stack.enter_context(
        subprocess.Popen(
            command, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=stderr, text=True
        )
    )
    stack.callback(process.kill)
    return process


def rate_of(scenario):
    """Messages a second of one producer."""
    return scenario["brokers"] * scenario["rate"] * scenario["load"] / 100 / scenario["producers"]


def start_java(stack, jvm, scenario, clusters):
    """Load.java describes its input and its output."""
    release, cap, closes = jvm
    run = os.path.join(results.ROOT, "tests/external/jars/run.sh")
    options = [
        "-Xss256k",
        "-Djava.net.preferIPv4Stack=true",
        "-Dcom.rocketmq.remoting.client.worker.size=1",
        f"-Dcom.rocketmq.remoting.client.closeSocketIfTimeout={closes}",
    ]
    java = start(stack, [run, release, *options, "Load"])
    producers = [
        f"{clusters[client].address} {client.mode} {client.switch} {cap}"
        for client in clusters
        if client.jvm == jvm
    ]
    print(
        f"{rate_of(scenario)} {FROM - 1000} {END}",
        *producers * scenario["producers"],
        "",
        sep="\n",
        file=java.stdin,
        flush=True,
    )
    return java


def start_ours(stack, sidestep, scenario, cluster, path):
    rate = rate_of(scenario)
    return start(
        stack,
        [
            sidestep,
            "send",
            "--name-server",
            cluster.address,
            "--topic",
            TOPIC,
            "--async",
            "--rate",
            str(rate),
            "--count",
            str(int(rate * END / 1000)),
            "--results",
            path,
        ],
        stderr=subprocess.DEVNULL,
    )


def cause_fault(fault, clusters, began):
    down = {"do": "down", "how": fault["kind"]}
    if fault["kind"] == "slow":
        down["delay"] = fault["delay"]
    for moment, event in (("from", down), ("to", {"do": "up"})):
        if moment in fault:
            time.sleep(max(0, began + fault[moment] / 1000 - time.monotonic()))
            for cluster in clusters:
                cluster.tell(event | {"brokers": fault["brokers"]})


def sends_of_results(path, began):
    """The clock of the file is time.monotonic(), in ms."""
    with open(path, encoding="utf-8") as stream:
        for at, took, outcome, _ in map(str.split, stream):
            yield Send(int(at) - 1000 * began, int(took), outcome == "ok")


def figures_of(sends, scenario, client):
    counted = [send for send in sends if FROM <= send.began < END - IGNORED]
    expected = rate_of(scenario) * scenario["producers"] * (END - IGNORED - FROM) / 1000
    if abs(len(counted) - expected) > expected / 5:
        sys.exit(
            f"{client} ({client.mode}) made {len(counted)} sends instead of about {expected:.0f}."
            " Try again when this machine is idle"
        )
    return Figures(
        100 * statistics.mean(not send.stored for send in counted),
        statistics.mean(send.took if send.stored else TIMEOUT for send in counted),
    )


def run_scenario(sidestep, folder, scenario, clients):
    """Runs a scenario with these clients at the same time, each in a cluster of its own."""
    sends = collections.defaultdict(list)  # by name server
    result_files = [
        os.path.join(folder, f"{number}.jsonl")
        for number in range(scenario["producers"])
        if OURS in clients
    ]
    with contextlib.ExitStack() as stack:
        clusters = {client: Cluster(sidestep, scenario, stack) for client in clients}
        needed = {client.jvm for client in clients if client != OURS}
        jvms = [start_java(stack, jvm, scenario, clusters) for jvm in needed]
        if any(java.stdout.readline() != "ready\n" for java in jvms):
            sys.exit("the Java producers did not start")
        began = time.monotonic()
        for java in jvms:
            print(file=java.stdin, flush=True)
        ours = [
            start_ours(stack, sidestep, scenario, clusters[OURS], path) for path in result_files
        ]
        cause_fault(scenario["faults"][0], clusters.values(), began)
        for java in jvms:
            for address, at, took, stored in map(str.split, java.stdout):
                sends[address].append(Send(int(at), int(took), stored == "true"))
        for producer, path in zip(ours, result_files):
            producer.communicate()
            sends[clusters[OURS].address] += sends_of_results(path, began)
    return {
        client: figures_of(sends[cluster.address], scenario, client)
        for client, cluster in clusters.items()
    }


def real(sidestep, folder, scenario):
    clients = [*JAVA, OURS]
    if len(clients) * scenario["producers"] * rate_of(scenario) <= MOST_MESSAGES:
        return run_scenario(sidestep, folder, scenario, clients)
    sync, others = (
        run_scenario(
            sidestep, folder, scenario, [client for client in clients if client.mode == mode]
        )
        for mode in ("sync", "async")
    )
    return sync | others


# ---- side by side ----


def differs(measured, simulated_values, least):
    """Whether the measurement is far from every simulated value."""
    return all(
        max(measured, value) > 2 * min(measured, value) and abs(measured - value) > least
        for value in simulated_values
    )


def cell(measured, predicted):
    if predicted is None:
        return f"{measured.failed:.1f} · {measured.mean:.0f}"
    failed, means = zip(*predicted)
    is_far = differs(measured.failed, failed, 1) or differs(measured.mean, means, 50)
    low, high = round(min(failed)), round(max(failed))
    return (
        f"{measured.failed:.1f} ({low if low == high else f'{low}–{high}'}) ·"
        f" {measured.mean:.0f} ({statistics.median(means):.0f}){' **≠**' if is_far else ''}"
    )


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("sidestep", metavar="SIDESTEP")
    parser.add_argument(
        "cases", metavar="CASE", nargs="*", help=f"{', '.join(CASES)}; default: all"
    )
    parser.add_argument(
        "--write", action="store_true", help="write the table into docs/simulator.md"
    )
    args = parser.parse_args()
    if set(args.cases) - set(CASES) or (args.cases and args.write):
        parser.error(f"name some of the cases {', '.join(CASES)}, or use --write for all of them")
    cells, held = collections.defaultdict(list), {}
    for case in args.cases or CASES:
        print(f"== {case}", file=sys.stderr)
        scenario = CLUSTER | CASES[case]
        with tempfile.TemporaryDirectory() as folder:
            measured = real(args.sidestep, folder, scenario)
            for client, figures in measured.items():
                cells[client].append(
                    cell(figures, simulated(args.sidestep, folder, scenario, client))
                )
        ours, best = measured[OURS].failed, min(measured[client].failed for client in JAVA)
        held[f"{case}: our producer fails {ours:.2f} %, and the best Java setting {best:.2f} %"] = (
            ours <= best + results.NOISE
        )
    table = results.markdown(
        ("client", "sends", *(args.cases or CASES)),
        [(str(client), client.mode, *row) for client, row in cells.items()],
    )
    print(f"% of the messages that failed · mean time in ms. In brackets: simulated.\n\n{table}")
    if args.write:
        results.write("./dev slow calibrate --write", [table])
    return results.verdict(held)


if __name__ == "__main__":
    sys.exit(main())
