"""Runs libFuzzer on all cores, and explains what it finds. ./dev fuzz builds the programs first.

    python3 fuzz/support/fuzz.py [--merge] PROGRAMS SECONDS HARNESS…

PROGRAMS is the folder of the fuzzers, and of the programs that replay and shrink an input.
--merge adds the inputs that reach new code or a new state to fuzz/corpus.
"""

import argparse
import configparser
import hashlib
import os
import re
import subprocess
import sys
from pathlib import Path

REPORT = Path("build/report/fuzz")
SLOWEST_INPUT = 60  # s


def home_of(name):
    """The folder with the corpus and the options of a harness."""
    return "client/fuzz" if Path("client/fuzz/corpus", name).exists() else "fuzz"


def libfuzzer(programs, name, log, *arguments):
    """Runs the fuzzer with the options of its harness. Returns its exit code."""
    settings = configparser.ConfigParser()
    settings.read(f"{home_of(name)}/support/{name}.options")
    options = [f"-{key}={value}" for key, value in settings["libfuzzer"].items()]
    if Path(f"fuzz/support/{name}.dict").exists():
        options.append(f"-dict=fuzz/support/{name}.dict")
    asan = ":".join(f"{key}={value}" for key, value in settings["asan"].items())
    command = [programs / f"{name}_fuzz", f"-timeout={SLOWEST_INPUT}", *options, *arguments]
    with open(log, "ab") as out:
        environment = os.environ | {"ASAN_OPTIONS": asan}
        return subprocess.run(command, stdout=out, stderr=out, env=environment).returncode


def run(program, file, **environment):
    """The bytes of stdout and stderr. An input that hangs has printed its scenario until then."""
    command = ["timeout", str(SLOWEST_INPUT), program, file]
    done = subprocess.run(command, capture_output=True, env=os.environ | environment)
    return done.stdout, done.stderr


def as_text(output):
    """With the paths of sources as they are seen from the project's folder."""
    text = output.decode(errors="replace").replace(f"{Path.cwd()}/", "")
    text = re.sub(r"(?:\S*build/(?:core-)?asan/|(?<![\w./]))\.\./\.\./", "", text)
    return re.sub(r"\w+/\.\./", "", text)


def crash_in(log):
    """What a sanitizer or libFuzzer says, and the first calls within the project."""
    cause = re.search(
        r"\S+: runtime error: .*|(?<=SUMMARY: ).*?(?= in \S*[:(]|$)", log, re.MULTILINE
    )
    thrown = re.search(r"(?<=what\(\):  ).*", log)
    log = log.replace("(anonymous namespace)::", "")
    calls = re.findall(r"^ +#\d+ \S+ in ((?:\w+::)*\w+).* (\w\S+:\d+):\d+$", log, re.MULTILINE)
    lines = [f"  in {function}, {place}" for function, place in calls[:5]]
    return "\n".join([(thrown or cause or ["the program crashes"])[0], *lines])


def explain(programs, name, found, log):
    """Shrinks the input, keeps it, and returns the report."""
    data = found.read_bytes()
    if (programs / f"sidestep_{name}_shrink").exists() and found.name.startswith("crash-"):
        no_symbols = {"ASAN_OPTIONS": "symbolize=0", "UBSAN_OPTIONS": "symbolize=0"}
        data = run(programs / f"sidestep_{name}_shrink", found, **no_symbols)[0] or data
    kept = REPORT / f"{name}-{hashlib.sha1(data).hexdigest()[:8]}"
    draft = kept.with_suffix(".part")
    draft.write_bytes(data)
    draft.replace(kept)
    stack = {"UBSAN_OPTIONS": "print_stacktrace=1"}
    told, errors = map(as_text, run(programs / f"sidestep_{name}_replay", kept, **stack))
    scenario, _, broken = told.partition("found: ")
    # Some findings are not reproducible: a timeout, a lack of memory, a race.
    what = broken.strip() or crash_in(errors or as_text(log.read_bytes()))
    scenario = (
        f"The scenario. The failure comes with its last event:\n{scenario}\n" if scenario else ""
    )
    test = "--tsan" if name == "sockets" else f"--asan fuzz.{name}"
    return f"""{name}: {what}

{scenario}The input is {kept}, and the fuzzer's output is {log}.
To replay it:          ./dev fuzz {name} {kept}
To keep it as a test:  cp {kept} {home_of(name)}/corpus/{name}/WHAT-IT-BROKE
                       Then ./dev test {test} fails until the bug is repaired.
"""


def fuzz(programs, name, seconds, merges):
    """Returns the report of a finding, or None."""
    corpus = Path(home_of(name), "corpus", name)
    folder = REPORT / name
    new = folder / "new-inputs"
    log = folder / "fuzzer.log"
    new.mkdir(parents=True, exist_ok=True)
    log.unlink(missing_ok=True)
    older = {path: path.stat().st_mtime_ns for path in folder.iterdir()}
    inputs = f"-artifact_prefix={folder}/", new, corpus
    search = (
        f"-fork={os.environ.get('JOBS') or len(os.sched_getaffinity(0))}",
        f"-max_total_time={seconds}",
        f"-seed={os.environ.get('SIDESTEP_SEED', 0)}",
        "-ignore_timeouts=0",
        "-ignore_ooms=0",
    )
    print(f"{name}: fuzzing for {seconds} s; the progress is in {log}", file=sys.stderr)
    # The known inputs run first, because -fork leaves out those that fail.
    failed = libfuzzer(programs, name, log, "-runs=0", *inputs)
    if not failed:
        failed = libfuzzer(programs, name, log, *search, *inputs)
    for path in sorted(folder.iterdir()):
        is_new = path.stat().st_mtime_ns != older.get(path)
        if is_new and path.name.startswith(("crash-", "leak-", "oom-", "timeout-")):
            return explain(programs, name, path, log)
    if failed:
        sys.exit(f"{name}: the fuzzer has failed without an input; see {log}")
    runs, features = re.findall(rb"^#(\d+): cov: \d+ ft: (\d+)", log.read_bytes(), re.MULTILINE)[-1]
    print(f"{name}: nothing found in {int(runs):,} runs, which reach {int(features):,} features")
    if merges:
        # The tests replay each input, so only a new edge or state counts, and not how often.
        # Ports replay the corpus of `guarantees`, and their bugs are not at the edges of our code.
        counters = f"-use_counters={int(name == 'guarantees')}"
        if libfuzzer(programs, name, log, "-set_cover_merge=1", counters, corpus, new):
            sys.exit(f"{name}: the merge has failed; see {log}")
        print(f"{name}: {corpus} has {len(list(corpus.iterdir()))} inputs now")
    return None


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("programs", type=Path)
    parser.add_argument("seconds", type=int)
    parser.add_argument("--merge", action="store_true")
    parser.add_argument("names", nargs="+", metavar="HARNESS")
    options = parser.parse_args()
    has_found = False
    for name in options.names:
        if report := fuzz(options.programs, name, options.seconds, options.merge):
            print(f"\n{report}", flush=True)
            (REPORT / f"{name}.txt").write_text(report, encoding="utf-8")
            has_found = True
    return int(has_found)


if __name__ == "__main__":
    sys.exit(main())
