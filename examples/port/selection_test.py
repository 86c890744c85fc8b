"""Runs the selection vectors: selection_test.py spec/vectors/modern_selection.txt [java-fails]

With `java-fails` it skips the cases that Java fails, for a port that has its defects.
"""
import pathlib
import sys

from port import MQFaultStrategy, TopicPublishInfo

is_skipped = False
for number, line in enumerate(pathlib.Path(sys.argv[1]).read_text().splitlines(), 1):
    kind, name, *rest = line.split()
    if kind == "case":
        strategy, topics, now = MQFaultStrategy(name == "on"), {}, 0
        is_skipped = rest[0] in sys.argv[2:]
    elif is_skipped:
        continue
    elif kind == "route":
        topics[name] = TopicPublishInfo(dict(zip(rest[::2], map(int, rest[1::2]))))
    elif kind == "update":
        strategy.update_fault_item(name, int(rest[0]), rest[1] == "1", rest[2] == "1", now)
    elif kind == "wait":
        now += int(name)
    elif kind == "select":
        last_brokers = [None if last == "-" else last for last in rest[0].split(",")]
        turns, least, most = map(int, rest[1:4])
        names, allowed = name.split(","), rest[4:]
        chosen = [
            strategy.select_one_message_queue(topics[topic], last, bool(last), now)
            for last in last_brokers * turns
            for topic in names
        ]
        got = [f"{queue.broker}/{queue.id}" for queue in chosen[:: len(names)]]
        assert set(got) <= set(allowed), f"line {number}: {line}: got {got}"
        assert all(least <= got.count(q) <= most for q in allowed), f"line {number}: got {got}"
    elif kind == "shares":
        counts = [got.count(queue) for queue in (name, *rest)]
        assert max(counts) - min(counts) <= 2, f"line {number}: {line}: got {counts}"
print("passed")
