"""Checks each adapter of examples/delivery with the kit: as it is, then with a planted fault that the kit must find.

    examples.py SIDESTEP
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
    command: list  # starts the adapter in the folder of the file
    code: str  # the fault: this part of the file is replaced
    fault: str
    broken: str  # the requirement that the fault breaks
    build: list = dataclasses.field(default_factory=list)


EXAMPLES = [
    Example("adapter.py", ["python3", "adapter.py"], "random.randrange(2**32)", "0", "DL-10"),
    Example("adapter.js", ["node", "adapter.js"], "order.sort(", "order.concat().sort(", "DL-2"),
    Example("adapter.go", ["./adapter"], 'key != ""', "false", "DL-9", build=["go", "build", "adapter.go"]),
    Example("Adapter.java", ["java", "-cp", GSON + ":.", "Adapter"], "attempt < 3", "attempt < 1", "DL-3",
            build=["javac", "-cp", GSON, "Adapter.java"]),
    Example("rust/adapter.rs", ["target/debug/adapter"], "queues.is_empty()", "false", "DL-8",
            build=["cargo", "build", "--locked"]),
    Example("adapter.cpp", ["./adapter"], 'throw std::runtime_error("no broker stored the message");', "", "DL-11",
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
    sidestep, failed = str(pathlib.Path(sys.argv[1]).resolve()), False
    for example in EXAMPLES:
        with tempfile.TemporaryDirectory() as scratch:
            folder = pathlib.Path(shutil.copytree((FOLDER / example.file).parent, scratch, dirs_exist_ok=True))
            found = complaint(sidestep, example, folder)
        failed |= found is not None
        print(found or f"{example.file}: passes, and fails with a planted fault", flush=True)
    sys.exit(1 if failed else 0)


if __name__ == "__main__":
    main()
