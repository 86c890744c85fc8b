"""Sends over sockets while a broker pauses for a second. Sends may fail only during the pause and the second after it.

    over_sockets.py SIDESTEP

20 producers send 960 messages a second. Three brokers store 400 a second each, and answer "busy" to a message that waited 200 ms. The exit code
is 1 if a send fails at another time. Everything runs on this machine in real time, so a busy machine causes failures of its own.
"""
import argparse
import collections
import json
import os
import re
import subprocess
import sys
import tempfile
import time

sys.path.insert(0, os.path.join(os.path.dirname(os.path.abspath(__file__)), "../../ports"))
import sockets

PRODUCERS, RATE, SECONDS = 20, 48, 20  # each producer sends RATE messages a second
BROKERS, STORED = "abc", 400  # each broker stores STORED messages a second
PAUSE_AT, PAUSE, AFTERMATH = 8, 1, 1  # s
TOPIC = "Load"
GOOD = ("answered", "cancelled")  # endings in a trace. The producer cancels further attempts if a late answer says that the message is stored
ROUTE = {"queueDatas": [{"brokerName": name, "readQueueNums": 4, "writeQueueNums": 4, "perm": 6} for name in BROKERS],
         "brokerDatas": [{"brokerName": name, "brokerAddrs": {"0": "127.0.0.1:1"}} for name in BROKERS]}  # the servers replace the addresses


# ---- running ----

def tell(servers, **event):
    answer = servers.ask(event)
    if "error" in answer:
        sys.exit(f"sidestep serve: {answer['error']}")


def pause(servers, seconds):
    """Stops broker a for some seconds. Returns when, on the clock of the traces."""
    begin = time.monotonic()
    tell(servers, do="down", brokers=["a"], how="paused")
    time.sleep(seconds)
    tell(servers, do="up", brokers=["a"])
    return begin, time.monotonic()


def start(sidestep, address, trace):
    return subprocess.Popen([sidestep, "send", "--name-server", address, "--topic", TOPIC, "--async", "--rate", str(RATE), "--count",
                             str(RATE * SECONDS), "--trace", trace], stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)


def run(sidestep):
    """Pauses a broker for PAUSE s. Returns when the producers started, when the pause began and ended, and the ends of all sends."""
    servers, producers = sockets.Peer([sidestep, "serve", "--control", "--rate", str(STORED)]), []
    try:
        address = servers.process.stdout.readline().strip()
        tell(servers, do="route", topic=TOPIC, route=ROUTE)
        with tempfile.TemporaryDirectory() as folder:
            traces = [os.path.join(folder, f"{i}.jsonl") for i in range(PRODUCERS)]
            began = time.monotonic()
            producers += [start(sidestep, address, trace) for trace in traces]
            time.sleep(PAUSE_AT)
            paused = pause(servers, PAUSE)
            reports = [producer.communicate()[0] for producer in producers]
            ends = [one for trace in traces for one in ends_of(trace)]
        check_complete(ends, reports)
        return began, paused, ends
    finally:
        for producer in producers:
            producer.kill()
        servers.end()


# ---- results ----

def ends_of(trace):
    """When each send of a trace ended, in s, and whether it failed."""
    now = 0
    with open(trace, encoding="utf-8") as stream:
        for line in map(json.loads, stream):
            event, outcome = line.get("event", {}), line.get("outcome", {})
            now = event["now"] / 1000 if event.get("do") == "clock" else now
            if "finish" in outcome:
                yield now, outcome["finish"]["ending"] not in GOOD


def check_complete(ends, reports):
    """The traces must show as many failures as the producers report."""
    reported = [re.search(r"^(\d+) sent: \d+ stored, (\d+) failed", report, re.MULTILINE) for report in reports]
    if not all(reported):
        sys.exit("a producer ended without a report")
    told = tuple(sum(int(one[i]) for one in reported) for i in (1, 2))
    shown = len(ends), sum(failed for _, failed in ends)
    if told != shown:
        sys.exit(f"the producers report {told[1]} failures in {told[0]} sends, but their traces show {shown[1]} in {shown[0]}")


def table(began, paused, ends):
    """A line for each second. A send counts in the second in which it ended."""
    sent = collections.Counter(int(at - began) for at, _ in ends)
    failures = collections.Counter(int(at - began) for at, failed in ends if failed)
    first, last = (int(at - began) for at in paused)
    yield "second  sent  failed  paused"
    for second in range(max(sent) + 1):
        yield f"{second:6}  {sent[second]:4}  {failures[second]:6}  {'a' if first <= second <= last else ''}".rstrip()


def unexpected(paused, ends):
    """The moments of the failures that the pause does not explain."""
    begin, end = paused
    return sorted(at for at, failed in ends if failed and not begin <= at <= end + AFTERMATH)


def main():
    parser = argparse.ArgumentParser(description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("sidestep", metavar="SIDESTEP")
    args = parser.parse_args()
    began, paused, ends = run(args.sidestep)
    print("\n".join(table(began, paused, ends)))
    late = unexpected(paused, ends)
    print(f"\n{sum(failed for _, failed in ends)} of {len(ends)} sends failed")
    if late:
        print(f"{len(late)} of them neither during the pause nor in the second after it, but from {late[0] - began:.1f} to {late[-1] - began:.1f} s")
        print(f"The load average of this machine is {os.getloadavg()[0]:.1f} on {os.cpu_count()} cores. A busy machine causes failures of its own.")
        return 1
    print("No send failed at another time than during the pause or in the second after it")
    return 0


if __name__ == "__main__":
    sys.exit(main())
