"""Checks facts about clients under load, with the simulator.

    load.py SIDESTEP            the exit code is 1 if a fact does not hold
    load.py SIDESTEP --write    updates the tables of docs/simulator.md instead
"""
import argparse
import collections
import csv
import os
import subprocess
import sys
import tempfile

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "../.."))
PAGE, MARK = os.path.join(ROOT, "docs/simulator.md"), "<!-- ./dev update -->\n"
NOISE = 0.3  # % of the messages
HARD_CASES = ("healthy-16-queues", "all-slow", "storm", "storm-one", "zone-busy-4of9", "zone-slow", "slow-500", "threads-zone", "rare-grey",
              "overload-costly")
COMPARED = ("strict", "5.5.0-off", "round-robin", "kafka", "envoy", "peak-ewma", "oracle")


class Result:
    """One line of `sidestep simulate --csv`."""

    def __init__(self, line):
        self.scenario, self.client = line["scenario"], line["client"]
        self.failed = 100 * int(line["failed"]) / max(1, int(line["messages"]))
        self.p90 = int(line["p90_ms"])  # failed messages count as done
        self.mean = float(line["mean_ms"])  # failed messages count as their timeout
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


# ---- the tables of the page ----

def markdown(head, rows):
    lines = ["| " + " | ".join(row) + " |\n" for row in (head, *rows)]
    return lines[0] + "|---" * len(head) + "|\n" + "".join(lines[1:])


def java_table(sidestep):
    scenarios = ("pause", "crash", "slow", "busy")
    arguments = (*scenarios, "--brokers", 6, "--clients", os.path.join(ROOT, "examples/clients.json"))
    cells = collections.defaultdict(lambda: collections.defaultdict(list))
    for load in (30, 60):
        for result in simulate(sidestep, *arguments, "--load", load)[0]:
            cells[result.client][load].append(str(result))
    return markdown(("client", "load", *scenarios), [(client, f"{load} %", *row) for client, rows in cells.items() for load, row in rows.items()])


def random_summary(sidestep):
    """The command, and what it prints."""
    arguments = "simulate --random 300 --seed 1"
    printed = subprocess.run([sidestep, *arguments.split()], stdout=subprocess.PIPE, text=True, check=True).stdout
    return f"```sh slow\nsidestep {arguments}\n```\n\n```text\n{printed}```\n"


def hard_cases_table(sidestep):
    cells = collections.defaultdict(list)
    for result in simulate(sidestep, *HARD_CASES, *named(COMPARED))[0]:
        cells[result.scenario].append(f"{result.failed:.1f} · {result.mean:.0f}")
    return markdown(("scenario", *COMPARED), [(f"`{scenario}`", *row) for scenario, row in cells.items()])


def write(sidestep):
    """Each table stands between two marks."""
    with open(PAGE, encoding="utf-8") as stream:
        parts = stream.read().split(MARK)
    parts[1::2] = [table(sidestep) for table in (java_table, random_summary, hard_cases_table)]
    with open(PAGE, "w", encoding="utf-8") as stream:
        stream.write(MARK.join(parts))
    return 0


# ---- what must hold ----

def check(sidestep):
    clients = named(("strict", "strict-off", "4.9.8", "5.5.0", "5.5.0-off"))
    arguments = ("calm", "pause", "grey", *clients)
    results, text = simulate(sidestep, *arguments)
    of = {(result.scenario, result.client): result for result in results}
    slow = {result.client: result for result in simulate(sidestep, "slow", "--load", 30, *clients)[0]}
    held = {
        "the same seed gives the same figures": simulate(sidestep, *arguments)[1] == text,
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
    parser.add_argument("--write", action="store_true", help="write the tables of the page")
    args = parser.parse_args()
    return (write if args.write else check)(args.sidestep)


if __name__ == "__main__":
    sys.exit(main())
