"""Mutation tests: plants the bugs of mutants.toml one at a time in a copy of the core, and shows which checks find them.

The checks are: comparing the core with the rule extracted from the proofs, ESBMC, and the explorer. Each must pass on the unchanged core.
Exit code: 0 every bug was found, 1 some bug was found by no check, 2 could not run.
"""
import argparse
import contextlib
import filecmp
import os
import shutil
import subprocess
import sys
import time
import tomllib

CHECKS = ("proofs", "verifier", "explorer")
# Seconds that a check may take. A check that takes longer has found nothing.
PATIENCE = 600
# Exit codes of a check. Any other code is an error of the check itself.
NOT_HERE = 3
VERDICTS = {0: "missed", 1: "caught", NOT_HERE: "not run"}
# ESBMC has found the bug only if its table says that strict fails. Its exit code also reports other problems.
VERIFY = """
rm -f "$1"/verified.tsv
"$0" "$1" --mutants; code=$?
[ $code -le 1 ] || exit $code
test -s "$1"/verified.tsv || exit 2
! cut -f 2,4 "$1"/verified.tsv | grep -qx "strict.fails"
"""


class Unusable(Exception):
    """The run is impossible, for the reason given."""


def read_mutants(path, own=("promise", "what"), optional=()):
    """Each mutant has a name, a change of a file, and the fields `own`."""
    with open(path, "rb") as stream:
        mutants = tomllib.load(stream)["mutant"]
    fields = {"name", "file", "find", "replace", *own}
    for number, mutant in enumerate(mutants, 1):
        if mutant.keys() - optional != fields:
            raise Unusable(f"{path}: mutant {number} has the fields {sorted(mutant)}, not {sorted(fields)}")
    if len({mutant["name"] for mutant in mutants}) != len(mutants):
        raise Unusable(f"{path}: two mutants have the same name")
    return mutants


def copy_sources(root, tree):
    """Copies the working tree into `tree`. Equal files stay untouched, which keeps the next build short."""
    command = ["git", "-C", root, "ls-files", "-z", "--cached", "--others", "--exclude-standard"]
    listed = subprocess.run(command, check=True, capture_output=True, text=True)
    wanted = {name for name in listed.stdout.split("\0") if name and os.path.isfile(os.path.join(root, name))}
    for name in wanted:
        source, target = os.path.join(root, name), os.path.join(tree, name)
        if not os.path.isfile(target) or not filecmp.cmp(source, target, shallow=False):
            os.makedirs(os.path.dirname(target), exist_ok=True)
            shutil.copy(source, target)
    for folder, folders, files in os.walk(tree):
        folders[:] = [name for name in folders if os.path.relpath(os.path.join(folder, name), tree) != "build"]
        for name in files:
            if os.path.relpath(os.path.join(folder, name), tree) not in wanted:
                os.remove(os.path.join(folder, name))


def mutated(mutant, text):
    count = text.count(mutant["find"])
    if count != 1:
        raise Unusable(f"mutant {mutant['name']}: its `find` occurs {count} times in {mutant['file']}, not once")
    return text.replace(mutant["find"], mutant["replace"])


def run_in(tree, command, stream, timeout=None):
    """Runs a command with its output in `stream`. Returns the exit code."""
    return subprocess.run(command, cwd=tree, stdout=stream, stderr=subprocess.STDOUT, stdin=subprocess.DEVNULL, timeout=timeout,
                          check=False).returncode


def verdict(command, tree, log):
    """missed, caught, not run or timed out."""
    if command is None:
        return "not run"
    with open(log, "wb") as stream:
        try:
            code = run_in(tree, command, stream, timeout=PATIENCE)
        except subprocess.TimeoutExpired:
            return "timed out"
    if code not in VERDICTS:
        raise Unusable(f"{' '.join(command)}: unexpected exit code {code}; see {log}")
    return VERDICTS[code]


def built(build, tree, log):
    with open(log, "wb") as stream:
        return run_in(tree, build, stream) == 0


def try_out(what, build, checks, tree, logs):
    """Builds `tree` and runs the checks: {check: verdict}."""
    log = os.path.join(logs, what + ".build.log")
    if not built(build, tree, log):
        raise Unusable(f"{what}: does not build; see {log}")
    return {name: verdict(command, tree, os.path.join(logs, f"{what}.{name}.log")) for name, command in checks.items()}


@contextlib.contextmanager
def planted(mutant, tree):
    path = os.path.join(tree, mutant["file"])
    with open(path, encoding="utf-8") as stream:
        text = stream.read()
    changed = mutated(mutant, text)
    try:
        with open(path, "w", encoding="utf-8") as stream:
            stream.write(changed)
        yield
    finally:
        with open(path, "w", encoding="utf-8") as stream:
            stream.write(text)


def run(mutants, build, checks, tree, logs, out):
    """Writes one line for each mutant. Returns the names of those that no check caught."""
    os.makedirs(logs, exist_ok=True)
    for mutant in mutants:
        with open(os.path.join(tree, mutant["file"]), encoding="utf-8") as stream:
            mutated(mutant, stream.read())
    for name, found in try_out("as-it-is", build, checks, tree, logs).items():
        if found in ("caught", "timed out"):
            raise Unusable(f"{name} fails on the unchanged core ({found}); see {os.path.join(logs, 'as-it-is.' + name + '.log')}")
    escaped = []
    with open(out, "w", encoding="utf-8") as table:
        print("bug", "breaks", "what is changed", *CHECKS, sep="\t", file=table, flush=True)
        for mutant in mutants:
            begin = time.monotonic()
            with planted(mutant, tree):
                found = try_out(mutant["name"], build, checks, tree, logs)
            print("\t".join([mutant["name"], mutant["promise"], mutant["what"], *found.values()]), file=table, flush=True)
            results = ", ".join(f"{name} {result}" for name, result in found.items())
            print(f"== {mutant['name']}: {results}; {time.monotonic() - begin:.0f} s", file=sys.stderr, flush=True)
            if "caught" not in found.values():
                escaped.append(mutant["name"])
    return escaped


def checks_of(root, tree, work):
    """The checks by name. None: its tool is missing."""
    sidestep = os.path.join(tree, "build/release/bin/sidestep")
    oracle = os.path.join(root, "build/proof/oracle")
    verify = os.path.join(tree, "formal/verify/run")
    tie = [sidestep, "diff", "--profile", "strict", "--cases", "3000", "--out", os.path.join(work, "found"), "--", oracle]
    harnesses = ["bash", "-c", VERIFY, verify, os.path.join(work, "verify")]
    explore = [sidestep + "_explore", "--quick", "--only", " strict", "--silent"]
    return dict(zip(CHECKS, (tie if os.access(oracle, os.X_OK) else None, harnesses if os.access(verify, os.X_OK) else None, explore)))


def show(out):
    with open(out, encoding="utf-8") as stream:
        rows = [line.rstrip("\n").split("\t") for line in stream]
    for mutant, broken, _, *verdicts in rows:
        print(f"{mutant:<38} {broken:>8}  {'  '.join(f'{verdict:<9}' for verdict in verdicts).rstrip()}")


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("root", help="the project")
    parser.add_argument("work", help="a folder for the copy, its build and the logs")
    parser.add_argument("out", help="the table to write, separated by tabs")
    parser.add_argument("--only", action="append", metavar="NAME", help="only this mutant; repeatable")
    parser.add_argument("--jobs", default=str(os.cpu_count()), metavar="N", help="parallel jobs of the build")
    args = parser.parse_args()
    root, work = os.path.abspath(args.root), os.path.abspath(args.work)
    tree = os.path.join(work, "tree")
    try:
        mutants = read_mutants(os.path.join(root, "formal/mutants/mutants.toml"))
        if unknown := set(args.only or ()) - {mutant["name"] for mutant in mutants}:
            raise Unusable(f"no such mutant: {', '.join(sorted(unknown))}")
        os.makedirs(tree, exist_ok=True)
        copy_sources(root, tree)
        if not built(["cmake", "--preset", "release"], tree, os.path.join(work, "configure.log")):
            raise Unusable(f"configuring the copy failed; see {os.path.join(work, 'configure.log')}")
        build = ["cmake", "--build", "--preset", "release", "-j", args.jobs, "--target", "sidestep", "sidestep_explore"]
        chosen = [mutant for mutant in mutants if not args.only or mutant["name"] in args.only]
        escaped = run(chosen, build, checks_of(root, tree, work), tree, os.path.join(work, "logs"), args.out)
    except Unusable as error:
        print(f"mutate: {error}", file=sys.stderr)
        return 2
    show(args.out)
    for name in escaped:
        print(f"mutate: {name} was caught by none of {', '.join(CHECKS)}", file=sys.stderr)
    return 1 if escaped else 0


if __name__ == "__main__":
    sys.exit(main())
