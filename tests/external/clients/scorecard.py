"""Judges published clients with `sidestep check`, lets real servers confirm each failure, and
compares the grades with scorecard.tsv."""
import argparse
import collections
import subprocess
import sys
import xml.etree.ElementTree as xml

from confirm import confirm
from install import CLIENTS, HERE, OUT, ROOT, SIDESTEP, install
from page import page

RECORD = HERE / "scorecard.tsv"
Row = collections.namedtuple(
    "Row", "client case grade figures status real_figures", defaults=["", ""]
)
TOO_BUSY = "the machine was too busy to judge"
REPLAYS = 3  # some faults of published clients show only by chance


def properties(test):
    return {each.get("name"): each.get("value") for each in test.iter("property")}


def check(client, cases=()):
    """Plays these cases, or all, and returns the JUnit report."""
    file = OUT / client["name"] / "newest.xml"
    print(f"== {client['title']}", flush=True)
    # more JVMs would hold each other up on a small machine
    jobs = ["--jobs=8"] if client["language"] == "Java" else []
    command = [
        SIDESTEP,
        "check",
        "--junit",
        file,
        *jobs,
        *(f"--only={case}" for case in cases),
        "--",
        *install(client),
    ]
    file.unlink(missing_ok=True)
    subprocess.run(command, stdin=subprocess.DEVNULL, check=False)
    if not file.exists():
        sys.exit(f"{client['name']} could not be judged, see above")
    return xml.parse(file)


def judge(client, reuse, expected):
    """Returns the properties of each case. A case is played again if the machine was too busy, or
    if its grade is not the expected one."""
    file = OUT / client["name"] / "result.xml"
    if not (reuse and file.exists()):
        check(client).write(file)
    report = xml.parse(file)
    tests = {test.get("name"): test for test in report.iter("testcase")}

    def is_in_doubt(case):
        result = properties(tests[case])
        return (
            result["figures"] == TOO_BUSY
            or expected.get((client["name"], case), result["grade"]) != result["grade"]
        )

    for _ in range(REPLAYS):
        if again := list(filter(is_in_doubt, tests)):
            print(
                f"== {client['title']}: these cases are played again: {', '.join(again)}",
                flush=True,
            )
            for test in check(client, again).iter("testcase"):
                tests[test.get("name")][:] = test
            report.write(file)
    return {case: properties(test) for case, test in tests.items()}


def rows_of(clients, reuse, expected):
    """A row for each case, with the verdict of real servers if the case has failed."""
    rows, suspects = [], []
    for client in clients:
        for case, result in judge(client, reuse, expected).items():
            if result["figures"] == TOO_BUSY:
                sys.exit(
                    f"The machine is too busy for {case}. Try again: ./dev slow clients --reuse"
                )
            rows.append(Row(client["name"], case, result["grade"], result["figures"]))
            if result["grade"] in ("weak", "broken"):
                suspects.append(
                    {
                        "client": client["name"],
                        "command": install(client),
                        "grpc": result["protocol"] == "gRPC",
                        "case": case,
                        "requirement": result["requirement"],
                        "figures": result["figures"],
                    }
                )
    verdicts = confirm(suspects, afresh=not reuse)
    return [Row(*row[:4], *verdicts.get(row[:2], ())) for row in rows]


def differences(recorded, rows):
    old, new = (
        {
            (row.client, row.case): row.grade + (", but refuted" if row.status == "refuted" else "")
            for row in each
        }
        for each in (recorded, rows)
    )
    return [
        f"{' '.join(key)} is {new.get(key, 'not run')}, but was {old.get(key, 'not run')}"
        for key in sorted(old | new)
        if old.get(key) != new.get(key)
    ]


def write(rows):
    rows = sorted(Row(*(" ".join(field.split()) for field in row)) for row in rows)
    RECORD.write_text(
        "".join("\t".join(row).rstrip() + "\n" for row in [Row._fields, *rows]), encoding="utf-8"
    )
    (ROOT / "docs/clients.md").write_text(page(rows), encoding="utf-8")


def main():
    parser = argparse.ArgumentParser(prog="./dev slow clients", description=__doc__)
    parser.add_argument(
        "names",
        nargs="*",
        metavar="NAME",
        help="default: all of " + ", ".join(client["name"] for client in CLIENTS),
    )
    parser.add_argument(
        "--write", action="store_true", help="record the results, and write docs/clients.md"
    )
    parser.add_argument(
        "--reuse", action="store_true", help="continue with the results in build/clients"
    )
    options = parser.parse_args()
    if unknown := set(options.names) - {client["name"] for client in CLIENTS}:
        parser.error(f"there is no client {', '.join(unknown)}; --help lists the names")
    clients = [client for client in CLIENTS if client["name"] in options.names or not options.names]
    names = {client["name"] for client in clients}
    recorded = [
        Row(*line.split("\t")) for line in RECORD.read_text(encoding="utf-8").splitlines()[1:]
    ]
    # they get no second chance
    ours = {client["name"] for client in CLIENTS if client["title"].startswith("sidestep")}
    rows = rows_of(
        clients,
        options.reuse,
        {} if options.write else {row[:2]: row.grade for row in recorded if row.client not in ours},
    )
    problems = []
    if options.write:
        write(rows + [row for row in recorded if row.client not in names])
    elif changed := differences([row for row in recorded if row.client in names], rows):
        problems += [
            *changed,
            "If the new grades are right, record them: ./dev slow clients --reuse --write "
            + " ".join(options.names),
        ]
    sys.exit("\n".join(problems) or None)


if __name__ == "__main__":
    main()
