"""Compares clients under load with the same clients without isolation.

    load.py SIDESTEP            every scenario with 2, 3, 6 and 20 brokers at 50, 60 and 80 % load
    load.py SIDESTEP --quick    a few scenarios; compares the rules
    load.py SIDESTEP --write    updates the table of docs/simulator.md

Isolation must not make a client worse:
- The client fails no more messages. A difference below 0.3 % of the messages is noise.
- After a broker's pause, the cluster recovers within 10 s.
- If one broker is grey, slow or busy until the end, and the others can carry its load, 90 % of the messages are stored sooner.
- In all other scenarios, this time is not longer. A difference below 10 % or 5 ms is noise.
The table shows the time until a message was stored or failed. The limits use the time until it was stored, which is endless if 10 % fail.

`strict` must also fail no more messages than the newest Java release. A "!" marks each result that misses one of these limits. The exit code
is 1 if a result of `strict` misses one.
"""
import argparse
import collections
import concurrent.futures
import csv
import os
import subprocess
import sys
import tempfile

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "../.."))
PAGE, MARK = os.path.join(ROOT, "docs/simulator.md"), "<!-- ./dev update -->\n"
BROKERS, LOADS = (2, 3, 6, 20), (50, 60, 80)
NEWEST = "5.5.0"
CLIENTS = ("strict", "4.2.0", "4.9.8", "5.1.3", "5.2.0", NEWEST)  # of releases that behave alike, only the newest
LASTING = ("grey", "slow", "busy")  # one broker is in trouble until the end
NOISE = 0.3  # % of the messages
LONGEST_RECOVERY = 10  # s
HEADROOM = 95  # % of what the healthy brokers can store


class Result:
    """One line of `sidestep simulate --csv`."""

    def __init__(self, line):
        self.scenario, self.client = line["scenario"], line["client"]
        self.brokers, self.load = int(line["brokers"]), int(line["load"])
        self.messages = max(1, int(line["messages"]))
        self.failed = 100 * int(line["failed"]) / self.messages
        self.p90 = int(line["p90_ms"])  # failed messages count as done
        self.stored_90 = float(line["stored_90_ms"] or "inf")
        self.recovery = int(line["recovery_s"]) if line["recovery_s"] else None

    def __str__(self):
        return f"{self.failed:.1f} · {self.p90} · {'never' if self.recovery is None else self.recovery}"


# ---- running ----

def simulate(sidestep, *arguments):
    """Runs `sidestep simulate`. Returns its results, and the same as CSV text."""
    with tempfile.TemporaryDirectory() as folder:
        path = os.path.join(folder, "results.csv")
        subprocess.run([sidestep, "simulate", *map(str, arguments), "--csv", path], stdout=subprocess.DEVNULL, check=True)
        with open(path, encoding="utf-8") as stream:
            text = stream.read()
    return [Result(line) for line in csv.DictReader(text.splitlines())], text


def named(clients):
    return [word for client in clients for word in ("--client", client)]


# ---- the criteria ----

def others_carry(result):
    return result.load * result.brokers < HEADROOM * (result.brokers - 1)


def fails_more(result, other):
    return result.failed > other.failed + NOISE


def misses(result, off):
    """The limits that the client misses, compared with itself without isolation (`off`)."""
    missed = []
    if fails_more(result, off):
        missed.append("fails more")
    if result.scenario == "pause" and (result.recovery is None or result.recovery > LONGEST_RECOVERY):
        missed.append("recovers late")
    if result.scenario in LASTING and others_carry(result):
        if result.stored_90 >= off.stored_90:
            missed.append("no faster")
    elif result.stored_90 > max(1.1 * off.stored_90, off.stored_90 + 5):
        missed.append("slower")
    return missed


def strict_misses(cell):
    """The same for `strict`, which is also compared with the newest Java release, with and without isolation."""
    missed = misses(cell["strict"], cell["strict-off"])
    if any(fails_more(cell["strict"], cell[java]) for java in (NEWEST, NEWEST + "-off")):
        missed.append("fails more than Java")
    return missed


def judge(results, clients):
    """A row for each scenario, number of brokers and load; and how often each client misses each limit."""
    cells = collections.defaultdict(dict)
    for result in results:
        cells[result.scenario, result.brokers, result.load][result.client] = result
    rows, missed = [["scenario", "brokers", "load", *(name for c in clients for name in (c + "-off", c))]], collections.Counter()
    for (scenario, brokers, load), cell in sorted(cells.items()):
        row = [scenario, str(brokers), f"{load} %"]
        for client in clients:
            found = strict_misses(cell) if client == "strict" else misses(cell[client], cell[client + "-off"])
            missed.update((client, what) for what in found)
            row += [str(cell[client + "-off"]), str(cell[client]) + (" !" if found else "")]
        rows.append(row)
    return rows, missed


# ---- the tables ----

def show(rows):
    widths = [max(map(len, column)) for column in zip(*rows)]
    for row in rows:
        print("  ".join(cell.ljust(width) for cell, width in zip(row, widths)).rstrip())


def full(args):
    both = [name for client in CLIENTS for name in (client + "-off", client)]
    worlds = [("--brokers", brokers, "--load", load, *named(both)) for brokers in BROKERS for load in LOADS]
    with concurrent.futures.ThreadPoolExecutor(args.jobs) as pool:
        parts = list(pool.map(lambda world: simulate(args.sidestep, *world), worlds))
    if args.csv:
        with open(args.csv, "w", encoding="utf-8") as stream:
            stream.write(parts[0][1] + "".join(text.partition("\n")[2] for _, text in parts[1:]))
    rows, missed = judge([result for results, _ in parts for result in results], CLIENTS)
    print("Each cell: % failed · p90 in ms · s until recovery. !: worse than the same client without isolation (-off)\n")
    show(rows)
    print()
    show([["client", "misses", "cells"]] + [[client, what, str(n)] for (client, what), n in sorted(missed.items())])
    used = os.times()
    rate = sum(result.messages for results, _ in parts for result in results) / (used.children_user + used.children_system)
    print(f"\nSimulated {rate:,.0f} sends in a second of processor time.")
    return 1 if any(client == "strict" for client, _ in missed) else 0


def answer(results):
    """The page's table: a row for each client and load."""
    scenarios = list(dict.fromkeys(result.scenario for result in results))
    rows = collections.defaultdict(dict)
    for result in results:
        rows[result.client, result.load][result.scenario] = result
    lines = ["| client | load | " + " | ".join(scenarios) + " |", "|---" * (2 + len(scenarios)) + "|"]
    lines += [f"| {client} | {load} % | " + " | ".join(str(row[s]) for s in scenarios) + " |" for (client, load), row in rows.items()]
    return "\n".join(lines) + "\n"


def write(args):
    arguments = ("pause", "crash", "slow", "busy", "--brokers", 6, "--clients", os.path.join(ROOT, "examples/clients.json"))
    results = [result for load in (30, 60) for result in simulate(args.sidestep, *arguments, "--load", load)[0]]
    order = list(dict.fromkeys(result.client for result in results))
    with open(PAGE, encoding="utf-8") as stream:
        before, _, after = stream.read().split(MARK)
    with open(PAGE, "w", encoding="utf-8") as stream:
        stream.write(before + MARK + answer(sorted(results, key=lambda r: order.index(r.client))) + MARK + after)
    return 0


# ---- what must hold ----

def quick(args):
    clients = named(("strict", "strict-off", "4.9.8", "5.5.0", "5.5.0-off"))
    arguments = ("calm", "pause", "grey", *clients)
    results, text = simulate(args.sidestep, *arguments)
    of = {(result.scenario, result.client): result for result in results}
    slow = {result.client: result for result in simulate(args.sidestep, "slow", "--load", 30, *clients)[0]}
    held = {
        "the same seed gives the same figures": simulate(args.sidestep, *arguments)[1] == text,
        "nothing fails without trouble": all(result.failed == 0 for result in results if result.scenario == "calm"),
        "strict recovers from a pause at once": of["pause", "strict"].recovery in (0, 1, 2),
        "strict fails no more than without isolation": all(of[s, "strict"].failed < of[s, "strict-off"].failed + NOISE for s in ("pause", "grey")),
        "no send of strict fails beside a grey broker": of["grey", "strict"].failed < NOISE,
        "without isolation nothing fails in a pause": of["pause", "strict-off"].failed == of["pause", "5.5.0-off"].failed == 0,
        "without isolation a cluster recovers from a pause at once": of["pause", "5.5.0-off"].recovery in (0, 1, 2),
        "with isolation the clients of 5.5.0 keep it from recovering": of["pause", "5.5.0"].recovery is None,
        "a grey broker costs 4.9.8 little with isolation": of["grey", "4.9.8"].failed < 5,
        "isolation avoids a slow broker if the others have room": max(slow["strict"].p90, slow["5.5.0"].p90) < 100 < 700 < slow["5.5.0-off"].p90,
    }
    for what, holds in held.items():
        print(f"{'holds' if holds else 'FAILS'}  {what}")
    return 0 if all(held.values()) else 1


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("sidestep", metavar="SIDESTEP")
    parser.add_argument("--quick", action="store_true", help="check the most important facts")
    parser.add_argument("--write", action="store_true", help="write the table of the page")
    parser.add_argument("--csv", metavar="FILE", help="also write all figures to FILE")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    args = parser.parse_args()
    return (quick if args.quick else write if args.write else full)(args)


if __name__ == "__main__":
    sys.exit(main())
