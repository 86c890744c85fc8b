"""Checks each adapter of examples/delivery with the kit: as it is, then with a planted fault that the kit must find.

    examples.py SIDESTEP NOTES    NOTES: the file that lists the languages that were skipped
"""
import dataclasses
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile

FOLDER = pathlib.Path(__file__).parents[2] / "examples" / "delivery"
GSON = "/usr/share/java/gson.jar"
LONGEST = 60  # lines: docs/test-your-client.md promises ten minutes


@dataclasses.dataclass
class Example:
    file: str
    tool: str  # the program that the language needs
    command: list  # starts the adapter in the folder of the file
    code: str  # the fault: this part of the file is replaced
    fault: str
    broken: str  # the requirement that the fault breaks
    fetch: list = dataclasses.field(default_factory=list)  # may fail without a network
    build: list = dataclasses.field(default_factory=list)


EXAMPLES = [
    Example("adapter.py", "python3", ["python3", "adapter.py"], "random.randrange(2**32)", "0", "DL-10"),
    Example("adapter.js", "node", ["node", "adapter.js"], "order.sort(", "order.concat().sort(", "DL-2"),
    Example("adapter.go", "go", ["./adapter"], 'key != ""', "false", "DL-9", build=["go", "build", "adapter.go"]),
    Example("Adapter.java", "javac", ["java", "-cp", GSON + ":.", "Adapter"], "attempt < 3", "attempt < 1", "DL-3",
            build=["javac", "-cp", GSON, "Adapter.java"]),
    Example("rust/adapter.rs", "cargo", ["target/debug/adapter"], "queues.is_empty()", "false", "DL-8",
            fetch=["cargo", "fetch", "--locked"], build=["cargo", "build", "--locked", "--offline"]),
    Example("adapter.cpp", "g++", ["./adapter"], 'throw std::runtime_error("no broker stored the message");', "", "DL-11",
            build=["g++", "-std=c++20", "-o", "adapter", "adapter.cpp"]),
]


def run(command, folder):
    """(exit code, everything that the command wrote)"""
    done = subprocess.run(command, cwd=folder, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False)
    return done.returncode, done.stdout


def judge(sidestep, example, folder):
    """Builds the adapter in `folder` and checks it."""
    if example.build:
        code, output = run(example.build, folder)
        if code != 0:
            return code, output
    return run([sidestep, "check", "--profile", "delivery", "--", *example.command], folder)


def complaint(sidestep, example, folder):
    """What is wrong with the example; None if nothing is."""
    file = folder / pathlib.Path(example.file).name
    code, output = judge(sidestep, example, folder)
    if code != 0:
        return f"{example.file} fails with exit code {code}:\n{output}"
    content = file.read_text("utf-8")
    length = len(content.splitlines())
    if length > LONGEST:
        return f"{example.file} has {length} lines, more than {LONGEST}"
    if content.count(example.code) != 1:
        return f"{example.file}: a fault can't be planted, because the file must contain once: {example.code}"
    file.write_text(content.replace(example.code, example.fault), "utf-8")
    code, output = judge(sidestep, example, folder)
    if code != 1 or not re.search(rf"^{example.broken} (?!holds in|not judged)", output, re.MULTILINE):
        return f"{example.file}: the kit must report {example.broken} for '{example.fault}' instead of '{example.code}', but ends with {code}:\n{output}"
    return None


def main():
    sidestep, notes = str(pathlib.Path(sys.argv[1]).resolve()), []
    failed = 0
    for example in EXAMPLES:
        with tempfile.TemporaryDirectory() as scratch:
            folder = pathlib.Path(shutil.copytree((FOLDER / example.file).parent, scratch, dirs_exist_ok=True))
            if shutil.which(example.tool) is None:
                notes.append(f"{example.file}: {example.tool} is not installed")
            elif example.fetch and run(example.fetch, folder)[0] != 0:
                notes.append(f"{example.file}: its libraries could not be fetched")
            else:
                found = complaint(sidestep, example, folder)
                failed += found is not None
                print(found or f"{example.file}: passes, and fails with a planted fault", flush=True)
                continue
            print("SKIPPED:", notes[-1], flush=True)
    pathlib.Path(sys.argv[2]).write_text("".join(note + "\n" for note in notes), "utf-8")
    sys.exit(1 if failed or len(notes) == len(EXAMPLES) else 0)


if __name__ == "__main__":
    main()
