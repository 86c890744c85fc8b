"""Reads the arguments of a runner: FILE [SKIP…]

Each SKIP is a flag of the file, `skipAtFirst`, or the Java release that the port follows, such as
5.5.1. The latter two stand for the flags that the header lists for them.
"""

import json
import pathlib
import sys


def flags_of(word, header):
    if word in header["flags"]:
        return [word]
    if word == "skipAtFirst":
        return header.get(word, [])
    for skip in header.get("skipByRelease", []):
        if word in skip["releases"]:
            return skip["flags"]
    releases = [each for skip in header.get("skipByRelease", []) for each in skip["releases"]]
    words = ", ".join([*header["flags"], *releases])
    sys.exit(f"{word}: the header of this file has no such flag or Java release. It has: {words}")


def read_vectors(path, *skips):
    """Returns the file without the cases to skip."""
    if not __debug__:
        sys.exit("the runners use assert, so they cannot run with -O")
    vectors = json.loads(pathlib.Path(path).read_bytes())
    skipped = {flag for word in skips for flag in flags_of(word, vectors)}
    vectors["cases"] = [case for case in vectors["cases"] if skipped.isdisjoint(case["flags"])]
    return vectors
