"""Judges ports with `sidestep` and prints a table, one line for each port. Their reports go to
build/report.

    judge.py clients CASES   the published Java clients that tests/external/java-selection/build.sh
                             fetched, the two ports of strict, the ports with planted bugs judge.py
                             oracle CASES    the rules extracted from the proofs, in the role of
                             every Java release

CASES is the number of random sequences that are compared after the vectors. Exit code 1: the result
of a port is not the expected one.
"""
import argparse
import concurrent.futures
import dataclasses
import functools
import json
import os
import pathlib
import shutil
import subprocess
import sys
import xml.etree.ElementTree

ROOT = pathlib.Path(__file__).resolve().parents[2]
SIDESTEP = "build/release/bin/sidestep"
REPORT = pathlib.Path("build/report")
JAVA = pathlib.Path("build/java")
BROKEN = pathlib.Path("tests/broken_ports")
DEFECTS = pathlib.Path("formal/counterexamples")
LINE = "{:<18} {:<8} {:<20} {:>9} {:>7} {:>7} {:>8}  {:<12} {:<12} {}"
HEAD = (
    "port",
    "rule",
    "rows of the rule",
    "executed",
    "passed",
    "failed",
    "skipped",
    "differences",
    "differs from",
    "verdict",
)


@dataclasses.dataclass
class Port:
    name: str
    rule: str
    cases: int
    command: list
    # a published client: its adapter does not drive the send loop, so those cases are skipped
    java: bool = False
    shown_by: frozenset = None  # the vectors that show its planted bug, if it has one


def planted():
    return json.loads((BROKEN / "expected.json").read_text(encoding="utf-8"))


def clients(cases):
    for version in (JAVA / "versions").read_text().split():
        yield Port(
            f"java-{version}",
            version,
            cases,
            ["tests/external/java-selection/run.sh", version],
            java=True,
        )
    yield Port("sample-strict", "strict", cases, ["python3", "-B", "ports/python/adapter.py"])
    yield Port("java-strict", "strict", cases, ["ports/java/run.sh", "sidestep.Adapter"])
    for bug in planted():
        yield Port(
            bug["file"].removesuffix(".py"),
            "strict",
            0,
            ["python3", "-B", str(BROKEN / bug["file"])],
            shown_by=frozenset(bug["shown_by"]),
        )


def oracle(cases):
    for rule in releases():
        if rule != "strict":
            yield Port(f"oracle-{rule}", rule, cases, ["build/proof/oracle"])


@functools.cache
def releases():
    """{rule: its row of each table}, the oldest first"""
    done = subprocess.run([SIDESTEP, "rules", "--json"], capture_output=True, check=True)
    return {release.pop("rule"): release for release in json.loads(done.stdout)["rules"]}


def neighbour(rule):
    """The nearest release with another row of the selection: the one before, or for the oldest row
    the one after."""
    names, row = list(releases()), releases()[rule]["selection"]
    at = names.index(rule)
    return next(name for name in names[at::-1] + names[at:] if releases()[name]["selection"] != row)


# ---- judging one port ----


def sidestep(port, log, command, *options):
    """The exit code of a command of sidestep on a port. Its output goes to build/report."""
    if port.java and command == "check":
        options += ("--allow-skips",)
    with open(REPORT / f"{port.name}.{log}", "w", encoding="utf-8") as out:
        return subprocess.run(
            [SIDESTEP, command, "--rule", port.rule, *options, "--", *port.command],
            stdin=subprocess.DEVNULL,
            stdout=out,
            stderr=subprocess.STDOUT,
            check=False,
        ).returncode


def totals(report):
    """The numbers of cases executed, passed, failed and skipped in a JUnit report."""
    suites = list(xml.etree.ElementTree.parse(report).iter("testsuite"))
    tests, failures, skipped = (
        sum(int(suite.get(count)) for suite in suites) for count in ("tests", "failures", "skipped")
    )
    return tests - skipped, tests - skipped - failures, failures, skipped


@functools.cache
def cases_without_sends():
    """The ids of the vectors and known defects that the adapter for published clients must
    execute."""
    files = [
        DEFECTS / "known.json",
        *(
            file
            for file in pathlib.Path("spec/vectors").glob("*.json")
            if file.name != "schema.json"
        ),
    ]
    return {
        case["id"]
        for file in files
        for case in json.loads(file.read_text(encoding="utf-8"))["cases"]
        if case["group"] != "send_loop"
    }


def skips_only_sends(port):
    """Without this check, an adapter that executes nothing would conform."""
    tests = [
        test
        for report in ("xml", "defects.xml")
        for test in xml.etree.ElementTree.parse(REPORT / f"{port.name}.{report}").iter("testcase")
    ]
    return not any(
        test.find("skipped") is not None and test.get("name") in cases_without_sends()
        for test in tests
    )


def shows_its_bug(port):
    """Whether the vectors that show the planted bug fail, and none that shows another port's."""
    tests = xml.etree.ElementTree.parse(REPORT / f"{port.name}.xml").iter("testcase")
    failed = {test.get("name") for test in tests if test.find("failure") is not None}
    return port.shown_by == failed & {name for bug in planted() for name in bug["shown_by"]}


def shows_its_defects(port):
    """Whether a release shows the known defects that it has, and none of the others."""
    return (
        sidestep(
            port,
            "defects.txt",
            "check",
            "--vectors",
            str(DEFECTS),
            "--junit",
            str(REPORT / f"{port.name}.defects.xml"),
        )
        == 0
    )


def first_difference(port, other):
    """The number of the first random case that distinguishes a client from another release, or
    None."""
    folder = REPORT / "other" / port.name
    shutil.rmtree(folder, ignore_errors=True)
    sidestep(
        port,
        "other.txt",
        "diff",
        "--against",
        other,
        "--without",
        "validate",
        "--cases",
        "3000",
        "--out",
        str(folder),
    )
    return next((saved.stem.rpartition("-")[2] for saved in folder.glob("diff-*.json")), None)


def judge(port):
    """(the port's line of the table, whether its verdict is the expected one)"""
    junit = REPORT / f"{port.name}.xml"
    junit.unlink(missing_ok=True)
    verdict, numbers, differences, differs_from = "conforms", (0, 0, 0, 0), "-", "-"
    if (
        sidestep(
            port, "txt", "check", "--junit", str(junit), "--html", str(junit.with_suffix(".html"))
        )
        != 0
    ):
        verdict = "fails"
    if not junit.exists():
        verdict = "did not run"
    else:
        numbers = totals(junit)
        if port.shown_by and not shows_its_bug(port):
            verdict = "fails other vectors"
        if not port.shown_by and not shows_its_defects(port):
            verdict = "shows other defects"
        elif port.java and not skips_only_sends(port):
            verdict = "skips too much"
        if port.cases:
            differences = f"0 in {port.cases}"
            if (
                sidestep(port, "diff.txt", "diff", "--cases", str(port.cases), "--out", str(REPORT))
                != 0
            ):
                verdict, differences = "fails", "differs"
        if port.java:
            other = neighbour(port.rule)
            found = first_difference(port, other)
            differs_from = f"{other} at {found}" if found else "none"
            verdict = verdict if found else f"behaves like {other}"
    expected = "fails" if port.shown_by else "conforms"
    note = (
        ""
        if verdict == expected
        else f"   <- {expected} was expected; see {REPORT}/{port.name}.txt"
    )
    print(f"== {port.name}: {verdict}", file=sys.stderr, flush=True)
    rows = "/".join(releases()[port.rule].values())
    return (
        LINE.format(
            port.name, port.rule, rows, *numbers, differences, differs_from, verdict + note
        ),
        not note,
    )


# ---- judging all ----


def judge_all(ports, file):
    """(the table, whether every verdict is the expected one). The table is kept in build/report."""
    releases()  # read once, before there are threads
    with concurrent.futures.ThreadPoolExecutor(int(os.environ.get("JOBS", os.cpu_count()))) as pool:
        lines, good = zip(*pool.map(judge, ports))
    table = "\n".join([LINE.format(*HEAD), *lines])
    (REPORT / file).write_text(table + "\n", encoding="utf-8")
    return table, all(good)


def judge_clients(cases):
    table, good = judge_all(clients(cases), "table.txt")
    for bug in planted():
        print(
            f"{bug['file']} has a planted bug: {bug['bug']}. The case"
            f" {bug['shown_by'][0]} shows it."
        )
    print("\n" + table)
    return good


def judge_oracle(cases):
    table, good = judge_all(oracle(cases), "oracle.txt")
    print(table)
    return good


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("what", choices=("clients", "oracle"))
    parser.add_argument("cases", metavar="CASES", type=int, nargs="?", default=2000)
    args = parser.parse_args()
    os.chdir(ROOT)
    REPORT.mkdir(parents=True, exist_ok=True)
    tasks = {"clients": judge_clients, "oracle": judge_oracle}
    return 0 if tasks[args.what](args.cases) else 1


if __name__ == "__main__":
    sys.exit(main())
