"""Compares published Java clients with the core, by `sidestep conform --exact`, and prints a line for each.
The reports go to build/report.

    judge.py rows CASES   a Java client for each row of releases, and the two ports of strict
    judge.py all CASES    every published Java client, and the two ports

CASES is the number of random cases after the vectors and the fuzz corpus. Exit code 1: a port does not conform.
"""
import argparse
import concurrent.futures
import dataclasses
import functools
import json
import os
import pathlib
import re
import subprocess
import sys
import xml.etree.ElementTree

ROOT = pathlib.Path(__file__).resolve().parents[2]
SIDESTEP = "build/release/bin/sidestep"
REPORT = pathlib.Path("build/report")
JAVA = "tests/external/java-selection"
LINE = "{:<20} {:<8} {:>7} {:>7} {:>12}  {}"


@dataclasses.dataclass
class Port:
    name: str
    rule: str
    command: list

    def file(self, suffix):
        return REPORT / f"{self.name.replace(' ', '-').lower()}.{suffix}"


PYTHON_PORT = Port("Python port", "strict", ["python3", "-B", "ports/python/adapter.py"])
JAVA_LIBRARY = Port("Java library", "strict", ["ports/java/run.sh", "sidestep.Adapter"])


def output_of(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


@functools.cache
def rows():
    """{rule: its row of each table}, the oldest first"""
    listed = json.loads(output_of(SIDESTEP, "list", "rules", "--json"))
    return {rule.pop("rule"): rule for rule in listed}


def published():
    """The published releases, the oldest first."""
    return output_of(f"{JAVA}/build.sh", "--list").split()


def one_for_each_row(releases):
    """The newest release of each combination of the two tables that the adapter drives."""
    newest = {(rows()[name]["selection"], rows()[name]["validation"]): name for name in releases}
    return list(newest.values())


def neighbour(release):
    """The nearest release with another row of the selection, an older one if there is one."""
    names = published()
    at = names.index(release)
    row = rows()[release]["selection"]
    return next(name for name in names[at::-1] + names[at:] if rows()[name]["selection"] != row)


def conform(port, log, *options):
    """The exit code of `sidestep conform`. Its output goes to the file `log`."""
    options = "--exact", "--rule", port.rule, "--out", log.with_suffix(".failures"), *options
    command = [SIDESTEP, "conform", *options, "--", *port.command]
    with open(log, "w", encoding="utf-8") as out:
        return subprocess.run(command, stdout=out, stderr=out, check=False).returncode


def differs_from_neighbour(port):
    """Whether random cases tell a release from its neighbour. If not, agreement means little."""
    log = port.file("other.txt")
    options = (
        "--part=random",
        "--seed=1",
        "--against",
        neighbour(port.rule),
        "--without",
        "validate",
    )
    conform(port, log, *options, "--random", "3000")
    return "A difference in case" in log.read_text(encoding="utf-8")


def judge(port, cases):
    """(the port's line of the table, whether it conforms)"""
    junit, log = port.file("xml"), port.file("txt")
    junit.unlink(missing_ok=True)
    # The published clients and the Java library have adapters without the send loop.
    is_published = port.rule != "strict"
    options = ["--random", str(cases), "--junit", junit]
    code = conform(port, log, *options, *([] if port is PYTHON_PORT else ["--allow-skips"]))
    tests = xml.etree.ElementTree.parse(junit).iter("testcase") if junit.exists() else []
    vectors = [test for test in tests if test.get("classname").startswith(port.rule + ".")]
    skipped = [test.get("classname") for test in vectors if test.find("skipped") is not None]
    problem = None
    if code != 0:
        problem = "does not conform" if code == 1 else "did not run"
    elif is_published and set(skipped) - {port.rule + ".send_loop"}:
        problem = "skips more than the send loop"
    elif {"strict.index", "strict.selection"} & set(skipped):
        problem = "skips a part of the selection"
    elif is_published and not differs_from_neighbour(port):
        problem = "behaves like " + neighbour(port.rule)
    verdict = f"{problem}; see {log}" if problem else "conforms"
    compared = re.search(r"^(\d+) random cases?,", log.read_text(encoding="utf-8"), re.MULTILINE)
    counts = len(vectors) - len(skipped), len(skipped), compared[1] if compared else 0
    return LINE.format(port.name, port.rule, *counts, verdict), problem is None


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("what", choices=("rows", "all"))
    parser.add_argument("cases", metavar="CASES", type=int)
    args = parser.parse_args()
    os.chdir(ROOT)
    REPORT.mkdir(parents=True, exist_ok=True)
    releases = one_for_each_row(published()) if args.what == "rows" else published()
    output_of(f"{JAVA}/build.sh", *releases)
    output_of("ports/java/build.sh")
    ports = [PYTHON_PORT, JAVA_LIBRARY]
    for name in releases:
        rule = rows()[name]["same_as"] or name
        ports.append(Port(f"Java client {name}", rule, [f"{JAVA}/run.sh", name]))
    print(LINE.format("port", "rule", "vectors", "skipped", "random cases", "verdict"), flush=True)
    all_conform = True
    with concurrent.futures.ThreadPoolExecutor(int(os.environ.get("JOBS", os.cpu_count()))) as pool:
        for line, conforms in pool.map(lambda port: judge(port, args.cases), ports):
            print(line, flush=True)
            all_conform &= conforms
    return 0 if all_conform else 1


if __name__ == "__main__":
    sys.exit(main())
