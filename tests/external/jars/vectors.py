"""Confirms the table in spec/vectors/flags.md on the published jars: vectors.py RELEASE…

A jar must pass each case that its ports run, and fail some case of each flag that they skip.
"""

import json
import pathlib
import subprocess
import sys

from scripts.lint.vectors import PAGE, files_of, skip_table


def failures_of(release, file_names):
    """For each file, the error of each failed case by its name."""
    output = subprocess.check_output(
        ["tests/external/jars/run.sh", release],
        input="".join(f"vectors {name}\n" for name in file_names),
        encoding="utf-8",
    )
    responses = [line for line in output.splitlines() if line.startswith("sidestep: ")]
    return [json.loads(line.removeprefix("sidestep: ")) for line in responses]


def check(release):
    skipped = {flag for row in skip_table(".") if row.covers(release) for flag in row.flags}
    needless = set(skipped)
    passed = 0
    names = files_of(release)
    for name, failures in zip(names, failures_of(release, names), strict=True):
        for case in json.loads(pathlib.Path(name).read_bytes())["cases"]:
            error = failures.get(case["name"])
            if skipped.intersection(case["flags"]):
                if error:
                    needless -= set(case["flags"])
            elif error:
                yield f"Java {release} fails {name}: {case['name']}: {error}"
            else:
                passed += 1
    for flag in sorted(needless):
        yield f"{PAGE}: Java {release} need not skip {flag}"
    flags = ", ".join(sorted(skipped))
    print(f"Java {release} passes {passed} test vectors, and skips {flags}", flush=True)


if __name__ == "__main__":
    problems = [line for release in sys.argv[1:] for line in check(release)]
    if problems:
        sys.exit("\n".join(problems))
