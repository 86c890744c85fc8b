"""Runs the example client/examples/service.cpp: writes lines to it, reads its metrics, and ends
it with SIGTERM while a send is pending."""

import collections
import os
import pathlib
import signal
import subprocess
import tempfile
import time
import zlib

KEYS = ("ann", "bob", "eve")
LINES = [f"{key} {number} pears" for number in range(5) for key in KEYS]
METRICS_FILE = "service.prom"
SENT = f"\nrocketmq_producer_sends_total {len(LINES) - 1}\n"
PENDING = "\nrocketmq_producer_pending_sends 1\n"


def shows_the_last_send(metrics):
    return SENT in metrics and PENDING in metrics


def end_during_a_send(service, file, signal_brokers):
    """Sends SIGTERM while the last line waits for frozen brokers. Returns the metrics of this
    moment."""
    signal_brokers(signal.SIGSTOP)
    try:
        time.sleep(0.5)  # the threads of a process do not stop at once
        print(LINES[-1], file=service.stdin, flush=True)
        deadline = time.monotonic() + 5
        metrics = file.read_text()
        while not shows_the_last_send(metrics) and time.monotonic() < deadline:
            time.sleep(0.01)
            metrics = file.read_text()
        service.send_signal(signal.SIGTERM)  # its input is still open
        time.sleep(0.2)  # a service that does not wait cancels the send now
    finally:
        signal_brokers(signal.SIGCONT)
    return metrics


def run(program, name_server, topic, signal_brokers, environment=None):
    """Returns complaints about what the service prints, its metrics, and its end. `signal_brokers`
    sends a signal to all brokers."""
    with (
        tempfile.TemporaryDirectory() as folder,
        subprocess.Popen(
            [program, name_server, topic, pathlib.Path(folder, METRICS_FILE)],
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            stderr=subprocess.PIPE,
            text=True,
            env={**os.environ, **(environment or {})},
        ) as service,
    ):
        printed = []
        for line in LINES[:-1]:
            print(line, file=service.stdin, flush=True)
            printed.append(service.stdout.readline())
        metrics = end_during_a_send(service, pathlib.Path(folder, METRICS_FILE), signal_brokers)
        code = service.wait(60)
        printed.append(service.stdout.readline())
        errors = service.stderr.read()
    complaints = [
        f"the service printed '{line.strip()}'\n{errors}"
        for line, sent in zip(printed, LINES)
        if line != f"stored: {sent}\n"
    ]
    if not shows_the_last_send(metrics):
        complaints.append(
            f"the metrics do not show {len(LINES) - 1} sends and a pending one:\n{metrics}"
        )
    if code != 0:
        complaints.append(f"the service ended with exit code {code}:\n{errors}")
    return complaints


def compare(stored):
    """Checks that the servers have each line, and those of a key in order on one queue. `stored`:
    see Stored.java. A retry may store a line twice."""
    found = collections.defaultdict(dict)
    for message in sorted(stored, key=lambda each: (each["broker"], each["queue"], each["offset"])):
        properties = message["properties"]
        found[properties["KEYS"]].setdefault(properties["UNIQ_KEY"], message)
    complaints = []
    for key in KEYS:
        messages = list(found[key].values())
        sent = [zlib.crc32(line.encode()) for line in LINES if line.startswith(key)]
        if [message["crc"] for message in messages] != sent:
            complaints.append(
                f"the messages with the key {key} are incomplete or not in order: {messages}"
            )
        if len({(message["broker"], message["queue"]) for message in messages}) > 1:
            complaints.append(f"the messages with the key {key} are on several queues: {messages}")
    return complaints
