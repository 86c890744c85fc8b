"""Judges published clients with `sidestep check`, and fails if a result differs from scorecard.tsv
in every one of four runs. A row with the frequency "sometimes" may occur or not; delete it when you
change the client's version or the case."""

import argparse
import concurrent.futures
import json
import os
import subprocess
import sys

from .confirm import Suspect, confirm
from .install import CLIENTS, OUT, ROOT, SIDESTEP, install
from .page import page
from .rows import SOMETIMES, Row, changes, combine_runs, names_of, read_rows, updated, write_rows

TOO_BUSY = "the machine was too busy to judge"
MAX_RUNS = 4  # of a case that differs from the scorecard
MAX_ROUNDS = 2 * MAX_RUNS  # a busy machine may spoil some runs


def check(client, cases=()):
    """Runs these cases, or all, and returns their verdicts."""
    report_file = OUT / client["name"] / "report.txt"
    json_file = OUT / client["name"] / "newest.json"
    print(f"== {client['title']} {' '.join(cases)}", flush=True)
    command = [SIDESTEP, "check", "--json", json_file]
    if client["language"] == "Java":  # more JVMs would hold each other up on a small machine
        command.append("--jobs=16")
    command += [*(f"--only={case}" for case in cases), "--", *install(client)]
    json_file.unlink(missing_ok=True)
    with open(report_file, "a" if cases else "w", encoding="utf-8") as report:
        subprocess.run(command, stdin=subprocess.DEVNULL, stdout=report, stderr=report, check=False)
    if not json_file.exists():
        sys.exit(f"{client['name']} could not be judged, see {report_file}")
    return json.loads(json_file.read_bytes())["cases"]


class Measurement:
    """All runs of one client."""

    def __init__(self, client, recorded, reuse):
        self.client = client
        self.recorded = [row for row in recorded if row.client == client["name"]]
        self.file = OUT / client["name"] / "verdicts.json"
        self.verdicts = {}  # a list for each case
        if reuse and self.file.exists():
            self.verdicts = json.loads(self.file.read_bytes())

    def complete(self):
        if not self.verdicts:
            self.run()
        for _ in range(MAX_ROUNDS):
            if cases := self.undecided_cases():
                self.run(cases)
        if cases := self.undecided_cases():
            sys.exit(
                f"The machine is too busy for {self.client['name']} in {', '.join(cases)}."
                " Try again: ./dev slow clients --reuse"
            )

    def run(self, cases=()):
        for verdict in check(self.client, cases):
            verdicts = self.verdicts.setdefault(verdict["id"], [])
            if verdict["figures"] != TOO_BUSY:
                verdicts.append(verdict)
        self.file.write_text(json.dumps(self.verdicts), encoding="utf-8")

    def undecided_cases(self):
        # Our own producer must not fail even by chance, so it gets no second run.
        max_runs = 1 if self.client["title"].startswith("sidestep") else MAX_RUNS
        changed = {row.case for row in self.changed_rows()}
        return [
            case
            for case, verdicts in self.verdicts.items()
            if not verdicts or (case in changed and len(verdicts) < max_runs)
        ]

    def runs_of(self, case):
        return [self.rows_of(verdict) for verdict in self.verdicts.get(case, [])]

    def rows(self):
        return [row for case in self.verdicts for row in combine_runs(self.runs_of(case))]

    def changed_rows(self):
        changed = []
        for case in sorted(set(self.verdicts) | {row.case for row in self.recorded}):
            recorded = [row for row in self.recorded if row.case == case]
            changed += changes(recorded, self.runs_of(case))
        return changed

    def rows_of(self, verdict):
        row = Row(self.client["name"], verdict["id"], verdict["grade"])
        if row.grade == "not judged":
            return [row]
        return [
            row._replace(grade=own["grade"], requirement=own["requirement"], figure=own["figure"])
            for own in verdict["violations"]
        ]

    def suspects(self, failures):
        """Groups the failures of this client by their case."""
        own = [row for row in failures if row.client == self.client["name"]]
        return [
            Suspect(
                command=install(self.client),
                is_grpc=self.client.get("grpc", False),
                case=self.verdicts[case][-1]["definition"],
                failures=[row for row in own if row.case == case],
            )
            for case in sorted({row.case for row in own})
        ]


def record(measurements, options):
    """Confirms failures on real servers, and writes scorecard.tsv and the page."""
    names = {each.client["name"] for each in measurements}
    rows = [row for row in read_rows() if row.client not in names]
    for measurement in measurements:
        rows += updated(measurement.recorded, measurement.rows())
    failures = [row for row in rows if row.requirement and (options.confirm_all or not row.status)]
    suspects = [suspect for each in measurements for suspect in each.suspects(failures)]
    results = confirm(suspects, options.reuse)
    rows = sorted(row._replace(**results.get(row.name, {})) for row in rows)
    write_rows(rows)
    (ROOT / "docs/clients.md").write_text(page(rows), encoding="utf-8")


def compare(measurement):
    """Prints the differences from scorecard.tsv, and returns the number of changed results."""
    rows = measurement.rows()
    for row in rows:
        if row.frequency == SOMETIMES:
            print(f"varies between runs: {row.name}: {row.figure}")
    changed = measurement.changed_rows()
    for row in changed:
        print(f"{'new' if row.name in names_of(rows) else 'gone'}: {row.name}: {row.figure}")
    return len(changed)


def parse_options():
    names = [client["name"] for client in CLIENTS]
    parser = argparse.ArgumentParser(prog="./dev slow clients", description=__doc__)
    parser.add_argument(
        "names", nargs="*", metavar="NAME", help="default: all of " + ", ".join(names)
    )
    parser.add_argument(
        "--write",
        action="store_true",
        help="confirm new failures on real servers, and write scorecard.tsv and docs/clients.md",
    )
    parser.add_argument(
        "--confirm-all", action="store_true", help="with --write: confirm the known failures again"
    )
    parser.add_argument(
        "--reuse", action="store_true", help="continue with the results in build/clients"
    )
    options = parser.parse_args()
    if unknown := set(options.names) - set(names):
        parser.error(f"there is no client {', '.join(unknown)}; --help lists the names")
    if options.confirm_all and not options.write:
        parser.error("--confirm-all needs --write")
    return options


def main():
    options = parse_options()
    clients = [client for client in CLIENTS if client["name"] in options.names or not options.names]
    for client in clients:
        install(client)
    measurements = [Measurement(client, read_rows(), options.reuse) for client in clients]
    # A check mostly waits, so one for each core can run at once.
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        list(pool.map(Measurement.complete, measurements))
    changed = sum(map(compare, measurements))
    if options.write:
        record(measurements, options)
    elif changed:
        sys.exit(
            "If the new results are right, record them: ./dev slow clients --reuse --write "
            + " ".join(options.names)
        )


if __name__ == "__main__":
    main()
