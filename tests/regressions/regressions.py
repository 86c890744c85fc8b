"""Shows that the producer's tests fail without the code that they test.

The TOML files of this folder list bugs. Each bug replaces the text `find` of a `file` by `replace`, and names a `test` of CTest. The test
must pass without the bug, and fail with it. If the test has many parts, `shows` is a text that the right failure prints.

Exit code: 0 every test failed with its bug, 1 a test missed its bug, 2 could not run.
"""
import argparse
import json
import os
import pathlib
import re
import subprocess
import sys

HERE = pathlib.Path(__file__).resolve().parent
ROOT = HERE.parent.parent
sys.path.append(str(ROOT / "formal/mutants"))
import mutate

BUILD = "build/dev"
# Without optimization, a bug compiles in a few seconds. A bug may leave a variable unused, so warnings are off.
CONFIGURE = ["cmake", "--preset", "dev", "-DCMAKE_CXX_FLAGS_RELWITHDEBINFO=-O0 -w", "-DSIDESTEP_TLS=ON"]
INSTALLED = ["sidestep", "sidestep_c"]
TEST_PROGRAMS = ["c_test", "core_tests", "wire_test", "net_test", "net_threads_test", "net_memory_test"]
BUILDS_ITSELF = "consumer.part_of_a_build"
TESTS_FAILED = 8  # exit code of CTest


def read_bugs(names=()):
    """The bugs whose name contains one of `names`, or all bugs."""
    bugs = [bug for path in sorted(HERE.glob("*.toml")) for bug in mutate.read_mutants(path, own=["test"], optional=["shows"])]
    for name in names:
        if not any(name in bug["name"] for bug in bugs):
            raise mutate.Unusable(f"no bug has '{name}' in its name; the names are in {HERE}/*.toml")
    return [bug for bug in bugs if not names or any(name in bug["name"] for name in names)]


class Copy:
    """A configured copy of the project."""

    def __init__(self, tree, logs, jobs):
        self.tree, self.logs, self.jobs = tree, logs, jobs

    def build(self, targets, name):
        log = self.logs / f"{name}.build.log"
        if not mutate.built(["cmake", "--build", BUILD, "-j", self.jobs, "--target", *targets], self.tree, log):
            raise mutate.Unusable(f"{name}: does not build; see {log}")

    def failure(self, test, name):
        """Builds and runs a test. Returns its output if it fails, or None."""
        ctest = ["ctest", "--test-dir", BUILD, "-R", f"^{re.escape(test)}$"]
        listed = json.loads(subprocess.check_output([*ctest, "--show-only=json-v1"], cwd=self.tree))["tests"]
        if not listed:
            raise mutate.Unusable(f"there is no test {test}; correct its name in {HERE}/*.toml")
        program = os.path.basename(listed[-1]["command"][0])
        if test != BUILDS_ITSELF:
            self.build([program] if program in TEST_PROGRAMS else INSTALLED, name)
        log = self.logs / f"{name}.log"
        with open(log, "wb") as stream:
            code = mutate.run_in(self.tree, [*ctest, "--output-on-failure", "--timeout", str(mutate.PATIENCE)], stream)
        if code not in (0, TESTS_FAILED):
            raise mutate.Unusable(f"{name}: CTest ended with code {code}; see {log}")
        return log.read_text(errors="replace") if code else None


def missed(bugs, copy):
    """Prints a line for each bug. Returns the names of those that their test does not catch."""
    for test in sorted({bug["test"] for bug in bugs}):
        if copy.failure(test, test) is not None:
            raise mutate.Unusable(f"{test} fails without a bug; see {copy.logs / test}.log")
    names = []
    for bug in sorted(bugs, key=lambda bug: bug["file"]):  # this order compiles the fewest files
        with mutate.planted(bug, copy.tree):
            output = copy.failure(bug["test"], bug["name"])
        is_caught = output is not None and bug.get("shows", "") in output
        print(f"{bug['name']:<44} {'caught' if is_caught else 'MISSED'} by {bug['test']}", flush=True)
        if not is_caught:
            names.append(bug["name"])
    return names


def make_copy(work, jobs):
    copy = Copy(work / "tree", work / "logs", jobs)
    copy.logs.mkdir(parents=True, exist_ok=True)
    mutate.copy_sources(ROOT, copy.tree)
    if not mutate.built(CONFIGURE, copy.tree, copy.logs / "configure.log"):
        raise mutate.Unusable(f"configuring the copy failed; see {copy.logs}/configure.log")
    copy.build(INSTALLED + TEST_PROGRAMS, "unchanged")
    return copy


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("names", nargs="*", metavar="NAME", help="only the bugs with NAME in their name")
    parser.add_argument("--jobs", default=str(os.cpu_count()), metavar="N", help="parallel jobs of the build")
    args = parser.parse_args()
    try:
        bugs = read_bugs(args.names)
        print("== building a copy of the project, and running the tests without a bug", file=sys.stderr)
        copy = make_copy(ROOT / "build/regressions", args.jobs)
        names = missed(bugs, copy)
    except mutate.Unusable as error:
        print(f"regressions: {error}", file=sys.stderr)
        return 2
    print(f"{len(bugs) - len(names)} caught, {len(names)} missed; the output of the tests is in {copy.logs}")
    return 1 if names else 0


if __name__ == "__main__":
    sys.exit(main())
