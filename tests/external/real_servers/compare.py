"""Compares the record of a client with the messages that the servers have stored.

A record has one JSON line per message (written by result_log.cpp) and ends with
{"sent": number of messages}. The stored messages are one JSON line each (written by Stored.java).
The property `n` numbers the messages.
"""

import collections
import dataclasses
import json

# Properties that the servers or the consumer add or remove.
ADDED = {
    "UNIQ_KEY",
    "MIN_OFFSET",
    "MAX_OFFSET",
    "MSG_REGION",
    "TRACE_ON",
    "CLUSTER",
    "WAIT",
    "REAL_TOPIC",
    "REAL_QID",
    "DELAY",
    "TIMER_ENQUEUE_MS",
    "TIMER_DEQUEUE_MS",
    "TIMER_OUT_MS",
}
LEVELS = {1: 1000}  # delay level -> delay in ms
EARLY = 1000  # ms: timed delivery may be so much too early


def read_lines(path):
    with open(path, encoding="utf-8") as stream:
        return [json.loads(line) for line in stream]


@dataclasses.dataclass
class Tally:
    sent: int = 0
    failed: int = 0
    stored: int = 0  # different messages
    complaints: list = dataclasses.field(default_factory=list)

    def complain(self, text):
        self.complaints.append(text)


def compare(record, store, keys, max_copies=1):
    """Returns a Tally, whose complaints are empty if record and store agree.

    `keys`: key -> [broker, queue] that the Java client chooses."""
    tally = Tally()
    sends = take_record(record, tally)
    copies = collections.defaultdict(list)
    for message in store:
        copies[int(message["properties"].get("n", -1))].append(message)
    for n in sorted(copies.keys() - sends.keys()):
        tally.complain(f"n {n}: stored, but missing in the record")
    for n, send in sends.items():
        count(tally, send, copies.get(n, []))
        check_count(tally, send, copies.get(n, []), max_copies)
        for message in copies.get(n, []):
            check_content(tally, send, message)
            check_delay(tally, send, message)
        check_place(tally, send, copies.get(n, []), keys)
    check_order(tally, sends, copies)
    return tally


def check_order(tally, sends, copies):
    """Messages of one kind with the same key must be stored in the order of their numbers."""
    offsets = collections.defaultdict(list)
    for n in sorted(sends):
        if "key" in sends[n]:
            offsets[sends[n]["kind"], sends[n]["key"]] += [
                message["offset"] for message in copies.get(n, [])
            ]
    for (kind, key), found in offsets.items():
        if found != sorted(found):
            tally.complain(
                f"{kind}: the messages with the key {key} are stored in another order: {found}"
            )


def take_record(record, tally):
    """Returns {n: send}. Each message must have exactly one line."""
    *lines, last = record or [{}]
    if set(last) != {"sent"}:
        tally.complain("the last line of the record is missing: the client crashed")
        lines = [line for line in record if "n" in line]
        last = {"sent": len(record)}
    results = collections.Counter(line["n"] for line in lines)
    tally.sent = last["sent"]
    for n in range(last["sent"]):
        if results[n] != 1:
            tally.complain(f"n {n}: {results[n]} results instead of 1")
    return {line["n"]: line for line in lines}


def count(tally, send, copies):
    if send["outcome"] == "failed":
        tally.failed += 1
    if copies:
        tally.stored += 1


def check_count(tally, send, copies, max_copies):
    name = f"n {send['n']} ({send['kind']})"
    if send["outcome"] == "stored" and not copies:
        tally.complain(
            f"{name}: reported as stored in {send['broker']}/{send['queue']}, but not stored"
        )
    if send["expected"] == "unknown" and len(copies) <= max_copies:
        return
    should_be_stored = send["expected"] == "stored"
    has_succeeded = send["outcome"] != "failed"
    if has_succeeded != should_be_stored:
        tally.complain(
            f"{name}: {send['outcome']}, expected {send['expected']}:"
            f" {send.get('error', '')} {send.get('text', '')}"
        )
    if "delay" in send and not has_succeeded and "delay_level" not in send["text"]:
        tally.complain(f"{name}: the error names no remedy: {send['text']}")
    allowed_copies = range(1, max_copies + 1) if should_be_stored else [0]
    if len(copies) not in allowed_copies:
        tally.complain(f"{name}: stored {len(copies)} times")


def check_content(tally, send, message):
    name = f"n {send['n']} ({send['kind']})"
    for part in ("size", "crc", "flag", "compressed"):
        if send[part] != message[part]:
            tally.complain(f"{name}: {part} is {message[part]}, but {send[part]} was sent")
    sent = dict(send["properties"])
    stored = dict(message["properties"])
    if send["id"] or send["outcome"] != "failed":
        sent["UNIQ_KEY"] = send["id"]
    for key in sorted(sent.keys() | stored.keys()):
        if sent.get(key) != stored.get(key) and (key in sent or key not in ADDED):
            tally.complain(
                f"{name}: property {key} is {stored.get(key)!r}, but {sent.get(key)!r} was sent"
            )


def check_delay(tally, send, message):
    name = f"n {send['n']} ({send['kind']})"
    least = LEVELS.get(send.get("delay_level"), 0)
    if "delay" in send:
        least = send["delay"] - EARLY
        if not send["recallable"]:
            tally.complain(f"{name}: the result has no recall handle")
    if message["waited"] < least:
        tally.complain(f"{name}: delivered after {message['waited']} ms, too early")


def check_place(tally, send, copies, keys):
    """One of the copies must be in the place that the client reported."""
    name = f"n {send['n']} ({send['kind']})"
    chosen = keys.get(send.get("key"))
    if (
        "key" in send
        and send["outcome"] != "failed"
        and chosen != [send.get("broker"), send.get("queue")]
    ):
        tally.complain(
            f"{name}: sent to {send.get('broker')}/{send.get('queue')}, but the Java client chooses"
            f" {chosen} for the key {send['key']}"
        )
    if send["outcome"] == "failed" or not copies:
        return
    parts = ["broker", "queue"]
    if send["outcome"] == "stored" and not send.keys() & {"delay_level", "delay"}:
        parts += ["offset", "offset_id"]  # a delayed message moves to another offset
    reported = [send[part] for part in parts]
    found = [[message[part] for part in parts] for message in copies]
    if reported not in found:
        tally.complain(f"{name}: reported in {reported}, but stored in {found}")
