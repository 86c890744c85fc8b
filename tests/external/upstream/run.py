"""Runs the tests of docs/java-bugs.md on a published release of RocketMQ, and says for each defect
whether it is still there.

Exits 1 if a test fails with another text than its report quotes, or if the page is wrong about
which defects the release has fixed.
"""

import argparse
import collections
import pathlib
import re
import shutil
import sys
from xml.etree import ElementTree

from scripts import maven

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parents[2]
PAGE = "docs/java-bugs.md"
RELEASE = r"\d+\.\d+\.\d+"

Report = collections.namedtuple("Report", "title test text fixed_in")
Verdict = collections.namedtuple("Verdict", "text matches_page", defaults=[False])


def numbers(release):
    return tuple(map(int, release.split(".")))


def read_reports():
    reports = []
    for title, body in re.findall(
        r"^### (\d+\. [^\n]+)\n(.*?)(?=^#|\Z)",
        (ROOT / PAGE).read_text(encoding="utf-8"),
        re.M | re.S,
    ):
        test = re.search(r"^- \*\*Test:\*\* `(\w+\.\w+)` fails with `([^`]+)`", body, re.M)
        fixed = re.search(rf"^- \*\*Fixed in:\*\* (?:no release|({RELEASE}))", body, re.M)
        if not test or not fixed:
            sys.exit(
                f'{PAGE}: the report "{title}" needs the lines "Test:" and "Fixed in:"; write them'
                " as in the other reports"
            )
        reports.append(Report(title, *test.groups(), fixed.group(1)))
    return reports


def run_tests(release, out):
    """Returns the element of each test in Maven's results, by the name Class.method."""
    results = out / "surefire-reports"
    shutil.rmtree(results, ignore_errors=True)
    options = f"-Drocketmq.version={release}", f"-Dout={out}", "-Dmaven.test.failure.ignore"
    maven.run(out, HERE / "pom.xml", *options, "test")
    return {
        f"{case.get('classname').rpartition('.')[2]}.{case.get('name')}": case
        for file in results.glob("TEST-*.xml")
        for case in ElementTree.parse(file).iter("testcase")
    }


def judge(report, case, release):
    """Compares a report with its test's element in Maven's results, which may be None."""
    if case is None or case.find("skipped") is not None:
        return Verdict(f"the test {report.test} did not run")
    listed_as_fixed = report.fixed_in is not None and numbers(report.fixed_in) <= numbers(release)
    failures = case.findall("failure") + case.findall("error")
    if not failures:
        if listed_as_fixed:
            return Verdict("fixed in this release", matches_page=True)
        return Verdict(f'fixed in this release; change the line "Fixed in:" in {PAGE}')
    for failure in failures:
        message = failure.get("message", "")
        if failure.tag == "error" or report.text not in message:
            return Verdict(f"the test fails for another reason: {failure.get('type')}: {message}")
    if listed_as_fixed:
        return Verdict(f"still there, but {PAGE} says that {report.fixed_in} has fixed it")
    return Verdict("still there", matches_page=True)


def main():
    newest = ElementTree.parse(HERE / "pom.xml").findtext("{*}properties/{*}rocketmq.version")
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument(
        "release", metavar="VERSION", nargs="?", default=newest, help=f"default: {newest}"
    )
    release = parser.parse_args().release
    if not re.fullmatch(RELEASE, release):
        parser.error(f"{release} is no version, such as {newest}")
    reports = read_reports()
    cases = run_tests(release, ROOT / "build" / "upstream" / release)
    verdicts = {}
    for report in reports:
        verdicts[report.title] = judge(report, cases.pop(report.test, None), release)
    for test in cases:
        verdicts[test] = Verdict(f"this test has no report in {PAGE}")
    print(f"RocketMQ {release}")
    for title, verdict in verdicts.items():
        print(f"{title}: {verdict.text}")
    sys.exit(0 if all(verdict.matches_page for verdict in verdicts.values()) else 1)


if __name__ == "__main__":
    main()
