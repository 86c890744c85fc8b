"""Runs the fuzzers that .clusterfuzzlite/build.sh has built: python3 fuzz/fuzz.py OUT BIN [HARNESS]
[SECONDS] [--merge]

OUT has the fuzzers, and BIN the programs that replay inputs. First each fuzzer must find the faults
that its harness can plant. Then each looks for new inputs for SECONDS, on all cores. With --merge
these inputs are added to fuzz/corpus, and inputs that have become useless are removed.
"""
import argparse
import configparser
import os
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
import time
import zipfile
from concurrent.futures import ThreadPoolExecutor

HERE = pathlib.Path(__file__).resolve().parent

# By harness: the number of faults that it can plant, and within how many runs the fuzzer must find
# each.
BUDGETS = {
    "classic": (8, 100_000),
    "properties": (4, 100_000),
    "model": (3, 50_000),
    "protocol": (3, 300_000),
    "session": (3, 10_000),
    "sockets": (2, 5_000),
    "conform": (2, 300_000),
}
# The fewest runs in a second of processor time, not counting the corpus. A slow machine makes about
# ten times as many.
SLOWEST = {
    "classic": 300,
    "properties": 300,
    "model": 250,
    "protocol": 100,
    "session": 10,
    "sockets": 5,
    "conform": 100,
}
# Options for every other core: keep only inputs that reach a new edge, and prefer quick ones. This
# makes 1.5 times as many runs. The other cores also keep inputs that reach an edge more often,
# which leads to a few more edges.
QUICK = {"model": ["-use_counters=0", "-entropic=1", "-entropic_scale_per_exec_time=1"]}
CORES = len(os.sched_getaffinity(0))
REPORTS_EVERY = 30  # s


class Failure(Exception):
    """The fuzzer found something, or found too little."""


def numbers(pattern, log):
    return [int(number) for number in re.findall(pattern, log, re.MULTILINE)]


class Fuzzer:
    def __init__(self, out, replays, name):
        self.name, self.out, self.replay = name, out, replays / f"sidestep_{name}_replay"
        self.found = out / "found" / name

    def seeds(self, folder):
        """Unpacks the committed corpus."""
        folder.mkdir(parents=True, exist_ok=True)
        with zipfile.ZipFile(self.out / f"{self.name}_fuzz_seed_corpus.zip") as packed:
            packed.extractall(folder)
        return folder

    def report(self, process, log):
        """Prints the latest number of runs every REPORTS_EVERY seconds until the process has
        ended."""
        begin, reports = time.monotonic(), 0
        while not os.waitid(os.P_PID, process, os.WEXITED | os.WNOHANG | os.WNOWAIT):
            time.sleep(0.1)
            if time.monotonic() >= begin + (reports + 1) * REPORTS_EVERY:
                reports += 1
                told = os.pread(log, 2000, max(0, os.fstat(log).st_size - 2000)).decode(
                    errors="replace"
                )
                runs = max(numbers(r"^#(\d+)\t", told), default=0)
                print(
                    f"{self.name}: at least {runs:,} runs a core in {reports * REPORTS_EVERY} s",
                    file=sys.stderr,
                    flush=True,
                )

    def run(self, *arguments, show_progress=False, **environment):
        """Runs the fuzzer with its options and dictionary. Like OSS-Fuzz, it uses only files of
        $OUT. Returns the exit code, what the fuzzer printed, and the seconds of processor time."""
        settings = configparser.ConfigParser()
        settings.read(self.out / f"{self.name}_fuzz.options")
        options = [f"-{name}={value}" for name, value in settings["libfuzzer"].items()]
        if (dictionary := self.out / f"{self.name}_fuzz.dict").exists():
            options.append(f"-dict={dictionary}")
        environment |= {
            "PATH": "/usr/bin:/bin",
            "ASAN_OPTIONS": ":".join(f"{name}={value}" for name, value in settings["asan"].items()),
        }
        with tempfile.TemporaryFile("w+", errors="replace") as log:
            child = subprocess.Popen(
                [f"./{self.name}_fuzz", *options, *map(str, arguments)],
                cwd=self.out,
                env=environment,
                stderr=log,
                stdout=subprocess.DEVNULL,
            )
            if show_progress:
                self.report(child.pid, log.fileno())
            _, status, used = os.wait4(child.pid, 0)
            child.returncode = os.waitstatus_to_exitcode(status)
            log.seek(0)
            return child.returncode, log.read(), used.ru_utime + used.ru_stime

    def revealing(self, folder, fault):
        """The inputs of a folder that reveal a planted fault."""
        told = subprocess.run(
            [self.replay, folder],
            env=os.environ | {"SIDESTEP_PLANTED": str(fault)},
            capture_output=True,
            text=True,
            errors="replace",
            check=False,
        ).stdout
        return [pathlib.Path(name) for name in re.findall(r"^(.*): found: ", told, re.MULTILINE)]

    def find_planted(self, fault, runs):
        """Looks for a planted fault, from the corpus without the inputs that reveal it. Returns the
        number of runs."""
        with tempfile.TemporaryDirectory() as work:
            corpus = self.seeds(pathlib.Path(work, "corpus"))
            for path in self.revealing(corpus, fault):
                path.unlink()
            last = pathlib.Path(work, "last")
            while True:
                code, log, _ = self.run(
                    f"-runs={runs}",
                    "-seed=1",
                    f"-exact_artifact_path={last}",
                    corpus,
                    SIDESTEP_PLANTED=str(fault),
                )
                if code == 0 or "found: " not in log:
                    raise Failure(
                        f"{self.name}: fault {fault} was not found in {runs} runs (exit code"
                        f" {code})\n{log[-500:]}"
                    )
                if "INITED" in log:
                    return max(numbers(r"^#(\d+)", log))
                # An input of the corpus revealed it only now: real time differs from run to run,
                # and the fuzzer cuts long inputs.
                left = [
                    path
                    for path in corpus.glob("*")
                    if path.read_bytes().startswith(last.read_bytes())
                ]
                if not left:
                    raise Failure(
                        f"{self.name}: fault {fault} shows before the fuzzer has changed an"
                        f" input\n{log[-500:]}"
                    )
                left[0].unlink()

    def check_feedback(self):
        """Throws unless the fuzzer adds coverage. It starts without inputs, because a good corpus
        leaves little to add."""
        with tempfile.TemporaryDirectory() as work:
            code, log, _ = self.run(
                "-runs=200", "-seed=1", "-len_control=0", f"-artifact_prefix={work}/"
            )
        reached = numbers(r"cov: (\d+)", log)
        if code != 0 or not reached or reached[-1] <= reached[0]:
            raise Failure(
                f"{self.name}: the fuzzer adds no coverage to an empty corpus (exit code"
                f" {code})\n{log[-1000:]}"
            )

    def fuzz(self, seconds, keep):
        """Runs one process on each core. They start from the committed corpus and share their new
        inputs. Returns the line of the summary."""
        with (
            tempfile.TemporaryDirectory() as new,
            tempfile.TemporaryDirectory() as corpus,
            ThreadPoolExecutor(CORES) as pool,
        ):
            known = len(list(self.seeds(pathlib.Path(corpus)).iterdir()))
            arguments = (
                f"-max_total_time={seconds}",
                "-print_final_stats=1",
                "-reload=30",
                f"-artifact_prefix={keep}/{self.name}-",
                new,
                corpus,
            )
            strategies, begin = ([], QUICK.get(self.name, [])), time.monotonic()
            codes, logs, used = zip(
                *pool.map(
                    lambda core: self.run(
                        *strategies[core % 2], *arguments, show_progress=core == 0
                    ),
                    range(CORES),
                )
            )
            took, added = time.monotonic() - begin, len(os.listdir(new))
            shutil.copytree(new, self.found, dirs_exist_ok=True)
        for code, log in zip(codes, logs):
            if code != 0:
                # what follows the last line of progress
                report = re.split(r"^#\d+\t.*\n", log, flags=re.MULTILINE)[-1]
                raise Failure(f"{self.name}: found an error. The input is in {keep}.\n{report}")
        runs = sum(
            numbers(r"^stat::number_of_executed_units: *(\d+)", log)[-1] - known for log in logs
        )
        if runs < SLOWEST[self.name] * sum(used):
            raise Failure(
                f"{self.name}: only {runs} new runs in {sum(used):.0f} s of processor time;"
                f" expected {SLOWEST[self.name]} a second"
            )
        edges, total = max(numbers(r"cov: (\d+)", "".join(logs))), sum(
            numbers(r"\((\d+) inline 8-bit counters\)", logs[0])
        )
        return (
            f"{self.name:10} {runs:12,} {runs / took:9,.0f} {runs / sum(used):14,.0f} {edges:8,} of"
            f" {total:6,} {added:11,}"
        )

    def merge(self):
        """Replaces the committed corpus by the fewest inputs that reach the same edges. Inputs that
        people have named stay, and for each planted fault the shortest input that reveals it.
        Returns the number of inputs."""
        corpus = HERE / "corpus" / self.name
        faults = range(1, BUDGETS[self.name][0] + 1)
        needed = [
            min(self.revealing(corpus, fault), key=lambda path: path.stat().st_size)
            for fault in faults
        ]
        with tempfile.TemporaryDirectory() as work:
            code, log, _ = self.run(
                "-merge=1", "-set_cover_merge=1", "-use_counters=0", work, corpus, self.found
            )
            if code != 0:
                raise Failure(f"{self.name}: merging failed\n{log[-1000:]}")
            for old in corpus.iterdir():
                if re.fullmatch(r"[0-9a-f]{40}", old.name) and old not in needed:
                    old.unlink()
            kept = {path.read_bytes() for path in corpus.iterdir()}
            for new in pathlib.Path(work).iterdir():
                if new.read_bytes() not in kept:
                    shutil.copy(new, corpus / new.name)
        return len(list(corpus.iterdir()))


def main():
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("out", type=pathlib.Path)
    parser.add_argument("bin", type=pathlib.Path)
    parser.add_argument("rest", nargs="*", metavar="HARNESS | SECONDS")
    parser.add_argument("--merge", action="store_true")
    options = parser.parse_args()
    names = [word for word in options.rest if not word.isdigit()] or list(BUDGETS)
    seconds = next((int(word) for word in options.rest if word.isdigit()), 60)
    if unknown := [name for name in names if name not in BUDGETS]:
        parser.error(f"there is no harness {unknown[0]}. The harnesses are: {' '.join(BUDGETS)}")
    keep = options.out.resolve() / "errors"
    keep.mkdir(exist_ok=True)
    fuzzers = [Fuzzer(options.out.resolve(), options.bin.resolve(), name) for name in names]
    with ThreadPoolExecutor(CORES) as pool:
        faults = [(f, fault) for f in fuzzers for fault in range(1, BUDGETS[f.name][0] + 1)]
        for (f, fault), runs in zip(
            faults,
            pool.map(lambda job: job[0].find_planted(job[1], BUDGETS[job[0].name][1]), faults),
        ):
            print(f"{f.name}: planted fault {fault} found after {runs:,} runs", flush=True)
        list(pool.map(Fuzzer.check_feedback, fuzzers))
    print(
        f"\n{'harness':10} {'runs':>12} {'runs/s':>9} {'runs/s a core':>14} "
        f"{'edges reached':>18} {'new inputs':>11}"
    )
    for f in fuzzers:
        print(f.fuzz(seconds, keep), flush=True)
    if options.merge:
        for f in fuzzers:
            print(f"{f.name}: the corpus has {f.merge()} inputs now")


if __name__ == "__main__":
    try:
        main()
    except Failure as failure:
        sys.exit(f"fuzz: {failure}")
