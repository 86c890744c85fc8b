"""Fetches and compiles the clients to measure. All client programs take the same arguments."""

import glob
import os
import re
import shutil
import subprocess
import sys

from scripts import maven
from tests.external.real_servers import processes, release

HERE = os.path.dirname(os.path.abspath(__file__))
ROOT = os.path.normpath(os.path.join(HERE, "../../.."))
BUILD = os.path.join(ROOT, "build", "bench-clients")


JAVA_CLIENT = "5.5.0"


class Program:
    def __init__(self, name, version, command, environment="", lacks=()):
        self.name = name
        self.version = version
        self.command = command
        self.environment = environment  # version of the virtual machine or compiler, for the report
        self.lacks = lacks  # kinds of sections


def say(text):
    print(f"bench: {text}", file=sys.stderr, flush=True)


def all_of(sidestep_client, producer, bare_client):
    """The clients that are available. Raises Failed if one does not compile."""
    found = [
        Program("sidestep", "", [os.path.abspath(sidestep_client)]),
        Program("producer", "", [os.path.abspath(producer)], lacks=("async", "batches")),
        java(),
        go(),
        Program("bare", "", [os.path.abspath(bare_client)]),
    ]
    return [program for program in found if program]


def java():
    folder = os.path.join(BUILD, "java")
    jars = os.path.join(folder, "lib")
    classes = os.path.join(folder, "classes")
    try:
        maven.fetch(jars, f"org.apache.rocketmq:rocketmq-client:{JAVA_CLIENT}")
    except maven.Failed as error:
        return say(f"leaving out the Java client: {error}")
    release.run(
        [
            *"javac --release 17 -nowarn -d".split(),
            classes,
            "-cp",
            f"{jars}/*",
            *glob.glob(os.path.join(HERE, "java", "*.java")),
        ],
        120,
        "javac failed",
    )
    # The client writes its logs to the user's home folder.
    return Program(
        "Java",
        JAVA_CLIENT,
        ["java", f"-Duser.home={folder}/home", "-cp", f"{classes}:{jars}/*", "Client"],
        first_line(["java", "--version"]),
    )


def go():
    source = os.path.join(HERE, "go")
    program = os.path.join(BUILD, "go", "client")
    if not shutil.which("go"):
        return say("leaving out the Go client: go is not installed")
    if (
        subprocess.run(
            ["go", "mod", "download"], cwd=source, stdin=subprocess.DEVNULL, check=False
        ).returncode
        != 0
    ):
        return say("leaving out the Go client: its modules could not be fetched")
    if (
        subprocess.run(
            ["go", "build", "-mod=readonly", "-o", program, "."],
            cwd=source,
            stdin=subprocess.DEVNULL,
            check=False,
        ).returncode
        != 0
    ):
        raise processes.Failed("the Go client does not compile")
    with open(os.path.join(source, "go.mod"), encoding="utf-8") as stream:
        version = re.search(r"rocketmq-client-go/v2 v(\S+)", stream.read()).group(1)
    return Program("Go", version, [program], first_line(["go", "version"]), lacks=("batches",))


def first_line(command):
    return subprocess.run(command, capture_output=True, text=True, check=True).stdout.splitlines()[
        0
    ]
