"""Measures which lines and branches of the library the corpora reach: python3 fuzz/coverage.py OUT
WORK

OUT has fuzzers that .clusterfuzzlite/build.sh built with Clang's source-based coverage, and WORK
the libraries. unreached.tsv lists what no input reaches, with the reason: the first line of each
group of lines, or * for any line of a file. This fails if a line is missing there, if a listed line
is reached now, or if a folder reaches less than it must.
"""
import collections
import csv
import json
import pathlib
import subprocess
import sys
import tempfile

from fuzz import Failure, Fuzzer

ROOT = pathlib.Path(__file__).resolve().parent.parent
LIST = ROOT / "fuzz" / "unreached.tsv"
LEAST = {"src/core": 100, "src/protocol": 95, "src/producer": 85}  # percentages of lines
# Only the compiler runs the functions of these files. They make tables.
TABLES = ("src/core/releases/selection_rows.h", "src/core/releases/send_rows.h")


def line_counts(segments):
    """How often each line ran, from the places in a file where the count changes. The rules are
    those of llvm-cov."""
    starts = collections.defaultdict(list)
    for line, _, count, has_count, is_entry, is_gap in segments:
        starts[line].append((count, has_count, is_entry, is_gap))
    counts, before = {}, (0, False, False, False)
    for line in range(min(starts), max(starts) + 1):
        here = starts[line]
        entered = [
            count
            for count, has_count, is_entry, is_gap in here
            if has_count and is_entry and not is_gap
        ]
        if before[1] or entered:
            counts[line] = max([before[0], *entered])
        before = here[-1] if here else before
    return counts


class Source:
    """What ran in a source file."""

    def __init__(self, name, data):
        self.name, self.text = name, (ROOT / name).read_text().splitlines()
        self.lines = line_counts(data["segments"])
        ways = collections.Counter()  # instances of a template count together
        for first, column, last, end, true, false, *_ in data["branches"]:
            line = self.text[first - 1]
            # each enumerator has a case of its own
            if "if constexpr" not in line and not line[column - 1 :].startswith("default:"):
                ways.update(
                    {
                        (first, column, last, end, True): true,
                        (first, column, last, end, False): false,
                    }
                )
        self.branches = ways

    def unreached(self):
        """The first line of each unreached group of lines. In the core also the lines with a
        condition that is always or never true."""
        missing = {line for line, count in self.lines.items() if count == 0}
        first = {line for line in missing if line - 1 not in missing}
        if self.name.startswith("src/core/"):
            first |= {
                line
                for (line, *_), count in self.branches.items()
                if count == 0 and line not in missing
            }
        return {self.text[line - 1].strip() for line in first}


def measure(out, work):
    """Replays the corpora and returns the sources of the library."""
    fuzzers = [
        Fuzzer(out, work / "bin", program.name.removesuffix("_fuzz"))
        for program in sorted(out.glob("*_fuzz"))
    ]
    with tempfile.TemporaryDirectory() as folder:
        for f in fuzzers:
            code, log, _ = f.run(
                "-runs=0",
                f.seeds(pathlib.Path(folder, f.name)),
                LLVM_PROFILE_FILE=f"{folder}/{f.name}.profraw",
            )
            if code != 0:
                raise Failure(
                    f"{f.name}: the corpus has an input that breaks a property\n{log[-1000:]}"
                )
        rule = f"{folder}/rule"
        subprocess.run(
            ["llvm-profdata-16", "merge", "-o", rule, *pathlib.Path(folder).glob("*.profraw")],
            check=True,
        )
        # The libraries count files that no fuzzer links. llvm-cov can't read every archive, so it
        # gets the object files.
        objects = [out / f"{f.name}_fuzz" for f in fuzzers] + [
            path for name in LEAST for path in sorted((work / name).rglob("*.o"))
        ]
        export = [
            "llvm-cov-16",
            "export",
            f"-instr-profile={rule}",
            objects[0],
            *(f"-object={path}" for path in objects[1:]),
        ]
        files = json.loads(subprocess.run(export, check=True, capture_output=True).stdout)["data"][
            0
        ]["files"]
    found = {
        name[name.rindex("/src/") + 1 :]: data
        for data in files
        if "/src/" in (name := data["filename"])
    }
    return [
        Source(name, data)
        for name, data in sorted(found.items())
        if name.startswith(tuple(LEAST)) and name not in TABLES
    ]


def percent(counts):
    return 100 * sum(count > 0 for count in counts) / len(counts)


def complaints(sources, listed):
    """What is wrong with the list: pairs of a file and a line."""
    unreached = {
        (source.name, "*" if (source.name, "*") in listed else text)
        for source in sources
        for text in source.unreached()
    }
    return [
        f"{LIST.name} lacks this line, which no input reaches: {file}\t{text}"
        for file, text in sorted(unreached - listed)
    ] + [
        f"{LIST.name} lists this line, which an input reaches: {file}\t{text}"
        for file, text in sorted(listed - unreached)
    ]


def main():
    sources = measure(*(pathlib.Path(path).resolve() for path in sys.argv[1:3]))
    with LIST.open(encoding="utf-8", newline="") as stream:
        problems = complaints(
            sources,
            {
                (row["file"], row["line"])
                for row in csv.DictReader(stream, delimiter="\t", quoting=csv.QUOTE_NONE)
            },
        )
    print(f"{'reached by the corpora':24} {'lines':>8} {'branches':>9}")
    for folder, least in LEAST.items():
        here = [source for source in sources if source.name.startswith(folder + "/")]
        lines, branches = (
            percent([count for source in here for count in getattr(source, kind).values()])
            for kind in ("lines", "branches")
        )
        print(f"{folder:24} {lines:6.1f} % {branches:7.1f} %", flush=True)
        if lines < least:
            problems.append(f"{folder}: the corpora must reach {least} % of the lines")
    if problems:
        raise Failure("\n".join(problems))


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"coverage: {failure}")
