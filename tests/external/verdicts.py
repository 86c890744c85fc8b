"""Judges published software by the guarantees, and compares the result with spec/releases.md.
The reports go to build/report.

    verdicts.py tour   the Java clients 4.2.0 and the newest; also prints one scenario
    verdicts.py all    each row of the page's table

Exit code 1: a verdict differs from the page.
"""

import argparse
import os
import pathlib
import re
import subprocess
import sys

ROOT = pathlib.Path(__file__).resolve().parents[2]
SIDESTEP = "build/release/bin/sidestep"
REPORT = pathlib.Path("build/report")
PAGE = pathlib.Path("spec/releases.md")
JAVA = "tests/external/jars"
LINE = "{:<28} {:<12} {:<16} {}"


def output_of(*command):
    return subprocess.run(command, stdout=subprocess.PIPE, text=True, check=True).stdout


def rows_of_the_page():
    """(software, rule, own findings, inherited findings)"""
    table = PAGE.read_text(encoding="utf-8").split("## Verdicts on published software")[1]
    return re.findall(r"^\| (.+ [\d.]+) \| (\S+) \| (.+) \| (.+) \|$", table, re.MULTILINE)


def adapter_of(software):
    """Fetches the software. Returns the command of its adapter."""
    version = software.split()[-1]
    if software.startswith("Java"):
        output_of(f"{JAVA}/build.sh", version)
        return [f"{JAVA}/run.sh", version]
    if software.startswith("rocketmq-client-go"):
        # The benchmark's module pins the client and its dependencies.
        module = ROOT / "client/bench/clients/go"
        program = ROOT / "build/go-selector"
        if f"rocketmq-client-go/v2 v{version}\n" not in (module / "go.mod").read_text():
            sys.exit(f"{module}/go.mod does not have {software}")
        source = ROOT / "examples/go-selector/adapter.go"
        subprocess.run(["go", "build", "-o", program, source], cwd=module, check=True)
        return [program]
    return [output_of("tests/external/rust-crate/build.sh", version).strip()]


def report_on(software, rule, scenarios):
    log = REPORT / f"verdict-{software.replace(' ', '-').lower()}.txt"
    options = (
        "--rule",
        rule,
        "--clock",
        "--random",
        str(scenarios),
        "--seed=1",
        "--part=vectors",
        "--part=corpus",
        "--part=random",
    )
    command = [
        SIDESTEP,
        "conform",
        *options,
        "--out",
        log.with_suffix(".failures"),
        "--",
        *adapter_of(software),
    ]
    with open(log, "w", encoding="utf-8") as out:
        if subprocess.run(command, stdout=out, stderr=out, check=False).returncode > 1:
            sys.exit(f"{software} could not be judged; see {log}")
    return log.read_text(encoding="utf-8")


def findings(report, origin):
    return ", ".join(re.findall(rf"^{origin} finding, (\S+):", report, re.MULTILINE)) or "none"


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("what", choices=("tour", "all"))
    args = parser.parse_args()
    os.chdir(ROOT)
    REPORT.mkdir(parents=True, exist_ok=True)
    rows = rows_of_the_page()
    if args.what == "tour":
        jars = [row for row in rows if row[0].startswith("Java")]
        rows = [jars[0], jars[-1]]

    print(LINE.format("software", "rule", "own findings", "inherited findings"), flush=True)
    reports = []
    differing = []
    for software, rule, *recorded in rows:
        reports.append(report_on(software, rule, 200 if args.what == "tour" else 5000))
        found = [findings(reports[-1], origin) for origin in ("own", "inherited")]
        print(LINE.format(software, rule, *found), flush=True)
        if found != recorded:
            differing.append(software)
    if differing:
        sys.exit(f"{PAGE} has another verdict for {', '.join(differing)}; see {REPORT}")
    if args.what == "tour":
        scenario = re.search(r"^inherited finding, .*\n(?: .*\n)+", reports[0], re.MULTILINE)[0]
        print(f"\nThe first finding of {rows[0][0]}:\n{scenario}", end="")


if __name__ == "__main__":
    main()
