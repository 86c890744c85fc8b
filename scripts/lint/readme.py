"""Runs the commands of a page and compares their output with the page.

Fenced `sh` blocks run one after the other with bash, in ROOT, with FOLDER first on PATH. `sh fails`
must end with an exit code other than 0. `sh slow` is not run here: the stages of .ci/run cover
its commands.

A fenced `text` block is the output of the `sh` block before it, or a part of the output. Runs of
blanks count as one, empty lines do not count. In a line `…` stands for any characters but blanks; a
line `…` alone stands for any lines. A block of code names its file, which excerpts.py compares it
with. Every block has a mark, so that none is overlooked; `plain` marks all other text.
"""

import argparse
import os
import re
import subprocess
import sys

FENCE = re.compile(r"^```([^\n]*)\n(.*?)^```$", re.MULTILINE | re.DOTALL)
LANGUAGES = ("cpp", "go", "java", "js", "python", "rust")


def pattern_of(line):
    """A regular expression for a line of a text block, its end included."""
    if line.strip() == "…":
        return r"(?:[^\n]*\n)*?"
    return r"\s+".join(re.escape(word).replace("…", r"\S+") for word in line.split()) + r"\n"


def first_missing(shown, output):
    """The first line of a text block that the output lacks at that place, or None."""
    wanted = [line for line in shown.splitlines() if line.strip()]
    printed = "".join(line.strip() + "\n" for line in output.splitlines() if line.strip())
    return next(
        (
            wanted[n]
            for n in range(len(wanted))
            if not re.search("^" + "".join(map(pattern_of, wanted[: n + 1])), printed, re.MULTILINE)
        ),
        None,
    )


def run(folder, path, commands, fails):
    """(output, complaints)"""
    environment = dict(os.environ, PATH=path + os.pathsep + os.environ["PATH"])
    done = subprocess.run(
        ["bash", "-euo", "pipefail", "-c", commands],
        cwd=folder,
        env=environment,
        stdin=subprocess.DEVNULL,
        stdout=subprocess.PIPE,
        stderr=subprocess.STDOUT,
        text=True,
        check=False,
    )
    return done.stdout, (
        [f"exit code {done.returncode}:\n{commands}{done.stdout}"]
        if (done.returncode != 0) != fails
        else []
    )


def check(path, folder, page):
    complaints = []
    commands = None
    output = None
    for info, content in FENCE.findall(page):
        kind, *marks = info.split() or [""]
        if kind == "sh":
            commands = content
            output = None
            if "slow" not in marks:
                output, wrong = run(folder, path, commands, "fails" in marks)
                complaints += wrong
        elif kind == "text" and commands:
            missing = first_missing(content, output) if output is not None else None
            complaints += (
                [f"does not print '{missing}' there:\n{commands}{output}"] if missing else []
            )
        elif kind in LANGUAGES and not marks:
            complaints.append(f"a block of {kind} that names no file: {content.strip()[:60]}")
        elif kind in ("", "text"):
            complaints.append(
                "a block"
                f" {'without a mark' if kind == '' else 'of output without a command before it'}:"
                f" {content.strip()[:60]}"
            )
    return complaints


def main():
    parser = argparse.ArgumentParser(
        description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter
    )
    parser.add_argument("root", metavar="ROOT")
    parser.add_argument(
        "--bin",
        metavar="FOLDER",
        default="",
        help="the folder of the programs that the commands name",
    )
    parser.add_argument("--page", metavar="FILE", default="README.md", help="default: README.md")
    parser.add_argument("--cwd", metavar="FOLDER", help="where the commands run; default: ROOT")
    args = parser.parse_args()
    with open(os.path.join(args.root, args.page), encoding="utf-8") as stream:
        complaints = check(os.path.abspath(args.bin), args.cwd or args.root, stream.read())
    print("\n".join(complaints))
    print(f"readme: {len(complaints)} complaints")
    sys.exit(1 if complaints else 0)


if __name__ == "__main__":
    main()
