"""Runs the simulator, and writes tables into docs/simulator.md."""
import csv
import os
import re
import subprocess
import tempfile

ROOT = os.path.abspath(os.path.join(os.path.dirname(__file__), "../.."))
PAGE = os.path.join(ROOT, "docs/simulator.md")
NOISE = 0.3  # % of the messages


class Result:
    """One line of `sidestep simulate --csv`."""

    def __init__(self, line):
        self.scenario, self.client = line["scenario"], line["client"]
        self.failed, self.twice = (
            100 * int(line[column]) / max(1, int(line["messages"]))
            for column in ("failed", "stored_twice")
        )
        self.p90 = int(line["p90_ms"])  # failed messages count as done
        self.mean = float(line["mean_ms"])  # failed messages count as their timeout
        self.per_second = float(line["per_second"])
        self.queues_differ = float(line["queues_differ"] or 0)
        self.recovery = int(line["recovery_s"]) if line["recovery_s"] else None


def read(path):
    """The results of a CSV file, by scenario and client."""
    with open(path, encoding="utf-8") as stream:
        return {
            (result.scenario, result.client): result
            for result in map(Result, csv.DictReader(stream))
        }


def output(sidestep, *arguments):
    """What `sidestep simulate` prints."""
    return subprocess.run(
        [sidestep, "simulate", *map(str, arguments)], stdout=subprocess.PIPE, text=True, check=True
    ).stdout


def simulate(sidestep, *arguments):
    with tempfile.TemporaryDirectory() as folder:
        path = os.path.join(folder, "results.csv")
        output(sidestep, *arguments, "--csv", path)
        return read(path)


def named(*clients):
    return [word for client in clients for word in ("--rule", client)]


def markdown(head, rows):
    lines = ["| " + " | ".join(row) + " |\n" for row in (head, *rows)]
    return lines[0] + "|---" * len(head) + "|\n" + "".join(lines[1:])


def write(command, tables):
    """Each table of the page stands between two comments with the command that writes it."""
    with open(PAGE, encoding="utf-8") as stream:
        parts = re.split(f"(?<=<!-- {re.escape(command)} -->\n)", stream.read())
    parts[1::2] = [f"{table}<!-- {command} -->\n" for table in tables]
    with open(PAGE, "w", encoding="utf-8") as stream:
        stream.write("".join(parts))


def verdict(held):
    """Prints whether each fact holds. Returns the exit code."""
    for what, holds in held.items():
        print(f"{'holds' if holds else 'FAILS'}  {what}")
    return 0 if all(held.values()) else 1
