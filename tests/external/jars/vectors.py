"""Confirms `skipByRelease` of the test vectors on the published jars: vectors.py RELEASE…

In each file, a jar must pass each case that its ports run, and fail some case of each flag that
they skip. The lists come from tools/vectors/release_flags.cpp.
"""

import json
import pathlib
import subprocess
import sys


def files_of(release):
    """The cases and the skipped flags of each file that a port of this release runs."""
    files = {}
    for path in sorted(pathlib.Path("spec/vectors").glob("*.json")):
        vectors = json.loads(path.read_bytes())
        for skip in vectors.get("skipByRelease", []):
            if release in skip["releases"]:
                files[path] = vectors["cases"], set(skip["flags"])
    return files


def failures_of(release, paths):
    """For each file, the error of each failed case by its name."""
    output = subprocess.check_output(
        ["tests/external/jars/run.sh", release],
        input="".join(f"vectors {path}\n" for path in paths),
        encoding="utf-8",
    )
    responses = [line for line in output.splitlines() if line.startswith("sidestep: ")]
    return [json.loads(line.removeprefix("sidestep: ")) for line in responses]


def check(release):
    files = files_of(release)
    if not files:
        yield f"no file of spec/vectors lists Java {release}; run: ./dev update"
    passed, all_skipped = 0, set()
    for path, failures in zip(files, failures_of(release, files), strict=True):
        cases, skipped = files[path]
        needless = set(skipped)
        for case in cases:
            error = failures.get(case["name"])
            if skipped.intersection(case["flags"]):
                if error:
                    needless -= set(case["flags"])
            elif error:
                yield f"Java {release} fails {path}: {case['name']}: {error}"
            else:
                passed += 1
        for flag in sorted(needless):
            yield f"Java {release} need not skip {flag} in {path}"
        all_skipped |= skipped
    flags = ", ".join(sorted(all_skipped))
    print(f"Java {release} passes {passed} test vectors, and skips {flags}", flush=True)


if __name__ == "__main__":
    problems = [line for release in sys.argv[1:] for line in check(release)]
    if problems:
        sys.exit("\n".join(problems))
