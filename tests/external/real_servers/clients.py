"""Starts the programs that send: sidestep_interop, and the Java producer of the same release as the
servers."""
import os
import subprocess
import time

import processes
from processes import Failed

RATE = 208  # messages per second; must be a multiple of 16
WARM_UP = "interop_warm_up"  # a topic
LAST_OUTCOMES = 45  # s to wait for results after the end of a load
NAMES = ("sidestep", "Java", "Java, latency switch on")


class Client:
    """A program that sends. Its record is complete after wait()."""

    def __init__(self, name, topic, folder, command, env=None):
        self.name, self.topic = name, topic
        os.makedirs(folder, exist_ok=True)
        self.record = os.path.join(folder, topic + ".record")
        self.output = os.path.join(folder, topic + ".output")
        with open(self.output, "w", encoding="utf-8") as output:
            self.process = processes.start(
                command(self.record), output, cwd=folder, env={**os.environ, **(env or {})}
            )

    def wait_begun(self):
        """Waits until the client creates its record, which it does when it starts to send."""
        deadline = time.monotonic() + 60
        while not os.path.exists(self.record):
            if self.process.poll() is not None or time.monotonic() > deadline:
                raise Failed(f"{self.name} did not start to send:\n{processes.tail(self.output)}")
            time.sleep(0.02)

    def wait(self, seconds):
        try:
            code = self.process.wait(seconds)
        except subprocess.TimeoutExpired as error:
            raise Failed(f"{self.name} did not end in time") from error
        if code != 0:
            raise Failed(f"{self.name} ended with exit code {code}:\n{processes.tail(self.output)}")


def kinds(program, name_server, topic, folder, options=(), env=None):
    return Client(
        "sidestep",
        topic,
        folder,
        lambda record: [
            program,
            "--name-server",
            name_server,
            "--topic",
            topic,
            "--record",
            record,
            "kinds",
            *options,
        ],
        env,
    )


def sidestep_load(program, name_server, topic, folder, seconds):
    return Client(
        NAMES[0],
        topic,
        folder,
        lambda record: [
            program,
            "--name-server",
            name_server,
            "--topic",
            topic,
            "--record",
            record,
            "load",
            "--seconds",
            str(seconds),
            "--rate",
            str(RATE),
        ],
    )


def java_load(release, name, name_server, topic, folder, seconds):
    home = os.path.join(folder, topic)
    return Client(
        name,
        topic,
        folder,
        lambda record: release.java(
            home,
            "sidestep.interop.Load",
            name_server,
            topic,
            record,
            str(seconds),
            str(RATE),
            str(name == NAMES[2]).lower(),
            WARM_UP,
            heap="256m",
        ),
    )
