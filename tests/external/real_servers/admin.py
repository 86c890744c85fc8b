"""Manages topics and reads messages through java/Admin, a process that responds to one command per
line."""

import itertools
import json
import os
import subprocess
import time

from . import processes
from .processes import Failed

READ_WRITE = 6  # the permission of a topic


class Admin:
    def __init__(self, release, folder, name_server, env=None):
        home = os.path.join(folder, "admin")
        os.makedirs(home)
        with open(os.path.join(home, "errors"), "w", encoding="utf-8") as errors:
            self.process = processes.start(
                release.java(home, "sidestep.interop.Admin", name_server, heap="256m"),
                subprocess.PIPE,
                stdin=subprocess.PIPE,
                stderr=errors,
                text=True,
                encoding="utf-8",
                cwd=home,
                env={**os.environ, **(env or {})},
            )
        self.errors = os.path.join(home, "errors")

    def __enter__(self):
        return self

    def __exit__(self, *_):
        processes.end(self.process)

    def ask(self, *words):
        self.process.stdin.write(" ".join(map(str, words)) + "\n")
        self.process.stdin.flush()
        line = self.process.stdout.readline()
        if not line:
            raise Failed(f"the Java program Admin ended:\n{processes.tail(self.errors)}")
        response = json.loads(line)
        if isinstance(response, dict) and "error" in response:
            raise Failed(f"{' '.join(map(str, words))}: {response['error']}")
        return response

    def topic(self, brokers, name, queues=4, perm=READ_WRITE, message_type=""):
        """Creates or changes a topic on these brokers, and waits until the name server has the new
        route."""
        for broker in brokers:
            self.ask("topic", broker.address, name, queues, perm, message_type)
        self.wait_route(brokers, name, queues, perm)

    def wait_route(self, brokers, topic, queues=4, perm=READ_WRITE, timeout=60):
        """Waits until the name server has this route for the topic."""
        wanted = {broker.name: [queues, perm] for broker in brokers}
        until(
            timeout, f"route of {topic}", lambda: wanted.items() <= self.ask("route", topic).items()
        )

    def wait_registered(self, brokers, timeout=60):
        """Waits until the name server knows these brokers. A broker 5.x may lose its first
        registration and repeats it after 10 s; changing a topic makes it register at once."""
        queue_counts = itertools.cycle([2, 1])

        def registered():
            missing = [broker for broker in brokers if broker.name not in self.ask("brokers")]
            queues = next(queue_counts)
            for broker in missing:
                self.ask("topic", broker.address, "interop_register", queues, READ_WRITE)
            return not missing

        until(timeout, "registration of the brokers", registered)


def until(timeout, what, holds):
    """Waits until holds() returns true; an exception Failed counts as false."""
    deadline = time.monotonic() + timeout
    why = ""
    while True:
        try:
            if holds():
                return
        except Failed as error:
            why = f": {error}"
        if time.monotonic() > deadline:
            raise Failed(f"{what}: timeout after {timeout} s{why}")
        time.sleep(0.3)
