"""Compares what a send costs with sidestep and with published clients, on test servers and on
published ones. Prints a report in Markdown."""

import argparse
import contextlib
import json
import os
import shutil
import subprocess
import sys
import tempfile
import time

from bench import side_by_side
from tests.external.real_servers import (
    admin as administration,
    processes,
    release as releases,
    servers as cluster,
)

from . import programs, table
from .programs import say
from .table import Section

SERVERS = "5.4.0"
TOPIC = "bench_clients"
WINDOW = {"async": 256, "batches": 2048, "sync": 1}  # sends in flight
LIMIT = 240  # s for one section of one client
EMBEDDED = [
    Section("async", 128, 100_000, 100_000),
    Section("async", 4096, 60_000, 60_000),
    Section("batches", 128, 500_000, 1_000_000),
    Section("sync", 128, 10_000, 10_000),
]
REAL = [
    Section("async", 128, 50_000, 50_000),
    Section("async", 4096, 20_000, 30_000),
    Section("batches", 128, 200_000, 300_000),
    Section("sync", 128, 10_000, 10_000),
]

PAGE = os.path.join(programs.ROOT, "client", "docs", "speed.md")
RESULTS = "## Results\n\n"  # the report replaces the page from this heading on
HEAD = """The figures are medians of {rounds} rounds on {machine}, with a load of {load:.1f} at \
the start. The column *noise* has the largest factor between two rounds of the same client, among \
sidestep, Java and Go. The other clients ran on {environments}."""
TARGETS = """### Targets

For the test servers. A ratio is sidestep's figure divided by that of the other client."""


@contextlib.contextmanager
def embedded(sidestep, folder):
    """Runs `sidestep serve`; yields the address of its name server."""
    path = os.path.join(folder, "serve")
    with open(path, "w", encoding="utf-8") as output:
        process = processes.start(
            [
                os.path.abspath(sidestep),
                "serve",
                "--topic",
                TOPIC,
                *"--brokers 2 --queues 4".split(),
            ],
            output,
        )
    try:
        while not (address := processes.tail(path)).endswith("\n"):
            if process.poll() is not None:
                raise processes.Failed(f"sidestep serve did not start: {address}")
            time.sleep(0.05)
        yield address.strip()
    finally:
        processes.end(process)


@contextlib.contextmanager
def real(folder):
    """Runs a published name server and two published brokers; yields the address of the name
    server."""
    release = releases.Release(SERVERS)
    release.prepare()
    with (
        cluster.Servers(release, folder) as servers,
        administration.Admin(release, folder, servers.name_server.address) as admin,
    ):
        admin.wait_registered(servers.brokers)
        admin.topic(servers.brokers, TOPIC)
        yield servers.name_server.address


def measure(program, address, section, folder):
    """Runs one section with one client. Returns what the client printed, or None if it failed."""
    path = os.path.join(folder, program.name)
    command = [
        *program.command,
        address,
        TOPIC,
        section.kind,
        str(section.body),
        str(section.warm_up),
        str(section.count),
        str(WINDOW[section.kind]),
    ]
    with (
        open(path, "w", encoding="utf-8") as output,
        open(path + ".errors", "w", encoding="utf-8") as errors,
    ):
        process = processes.start(command, output, stderr=errors, cwd=folder)
        try:
            code = process.wait(LIMIT)
        except subprocess.TimeoutExpired:
            processes.end(process)
            code = f"a timeout after {LIMIT} s"
    measured = json.loads(processes.tail(path, 1)) if code == 0 else None
    say(
        f"{section}: {program.name}:"
        f" {table.brief(section, measured) if measured else f'ended with {code}'}"
    )
    if not measured or measured["failed"]:
        say(processes.tail(path + ".errors", 5).strip())
    return measured


def measure_all(clients, address, sections, rounds, folder):
    """{(section, client): Figures}. Each round starts with a different client."""
    measured = {(str(section), client.name): [] for section in sections for client in clients}
    for i in range(rounds):
        turns = clients[i % len(clients) :] + clients[: i % len(clients)]
        for section in sections:
            for client in (client for client in turns if section.kind not in client.lacks):
                measured[str(section), client.name].append(
                    measure(client, address, section, folder)
                )
    return {key: table.Figures(rounds) for key, rounds in measured.items()}


def decoder_rates(path):
    """{form of the header: bytes per second}, from the output file of sidestep_bench."""
    if not path:
        return {}
    name = "wire/decode, 4 KiB, "
    return {
        run["run_name"].removeprefix(name): run["bytes_per_second"]
        for run in side_by_side.read_sidestep(path)[1]
        if run["run_name"].startswith(name) and run.get("aggregate_name", "median") == "median"
    }


def machine():
    with open("/proc/cpuinfo", encoding="utf-8") as stream:
        models = [line.split(":")[1].strip() for line in stream if line.startswith("model name")]
    return f"{os.cpu_count()} cores of {models[0] if models else 'an unknown model'}"


def report(clients, args, folder):
    versions = {client.name: client.version for client in clients}
    parts = [
        HEAD.format(
            machine=machine(),
            environments="; ".join(client.environment for client in clients if client.environment),
            rounds=args.rounds,
            load=os.getloadavg()[0],
        )
    ]
    parts += [
        f"Not measured, because it could not be fetched: the {client} client."
        for client in table.CLIENTS
        if client not in versions
    ]
    with embedded(args.sidestep, folder) as address:
        figures = measure_all(clients, address, EMBEDDED, args.rounds, folder)
    parts += ["### Test servers", table.of_servers(EMBEDDED, figures, versions)]
    # The targets mostly repeat the table above, so the page omits them.
    print(TARGETS, table.targets(EMBEDDED, figures, decoder_rates(args.wire)), sep="\n\n")
    with real(folder) as address:
        figures = measure_all(clients, address, REAL, args.rounds, folder)
    parts += [f"### Real servers {SERVERS}", table.of_servers(REAL, figures, versions)]
    return "\n\n".join(parts) + "\n"


def arguments():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("client", metavar="CLIENT", help="path of sidestep_bench_client")
    parser.add_argument("producer", metavar="PRODUCER", help="path of sidestep_bench_producer")
    parser.add_argument("bare", metavar="BARE", help="path of sidestep_bench_bare")
    parser.add_argument(
        "sidestep", metavar="SIDESTEP", help="path of sidestep, which runs the test servers"
    )
    parser.add_argument(
        "--rounds",
        type=int,
        default=3,
        choices=range(1, 100),
        metavar="N",
        help="number of rounds; default: %(default)s",
    )
    parser.add_argument(
        "--wire",
        metavar="SIDESTEP.json",
        help="output file of sidestep_bench, for the speed of the decoder",
    )
    parser.add_argument(
        "--write", action="store_true", help="also write the report to client/docs/speed.md"
    )
    return parser.parse_args()


def main():
    args = arguments()
    processes.exit_on_signal(3600)
    os.makedirs(programs.BUILD, exist_ok=True)
    folder = tempfile.mkdtemp(prefix="run-", dir=programs.BUILD)
    try:
        text = report(programs.all_of(args.client, args.producer, args.bare), args, folder)
    except processes.Failed as error:
        sys.exit(f"bench: {error}")
    finally:
        processes.end_all()
        shutil.rmtree(folder, ignore_errors=True)
    print(text)
    if args.write:
        with open(PAGE, encoding="utf-8") as stream:
            method = stream.read().partition(RESULTS)[0]
        with open(PAGE, "w", encoding="utf-8") as stream:
            stream.write(method + RESULTS + text)


if __name__ == "__main__":
    main()
