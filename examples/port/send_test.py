"""Runs the send vectors: send_test.py FILE JAVA_RELEASE [FLAG_TO_SKIP…]"""

import sys

from port import MessageQueue
from send import send, send_to_queue
from vector_file import read_vectors

CALLS = {"select", "send", "update"}  # a client without a fault table leaves out "update"


def queue_of(given):
    return MessageQueue(given["broker"], given["queueId"])


class Stub:
    """The strategy, the transport and the clock of one producer."""

    def __init__(self, case, now):
        self.name, self.options, self.now = case["name"], case["options"], now

    def check_send(self, script):
        self.now += script.get("waitMs", 0)
        self.start = self.now
        self.selections, self.outcomes = iter(script["selections"]), iter(script["outcomes"])
        calls = [call for call in script["expectedCalls"] if call["call"] in CALLS]
        self.expected = iter([*calls, script.get("expectedCause", script["expectedResult"])])
        if script["mode"] == "named":
            kind, code = send_to_queue(queue_of(script["queue"]), self.transport, self.options)
        else:
            oneway = script["mode"] == "oneway"
            kind, code = send(
                self, script["topic"], self.transport, self.clock, self.options, oneway
            )
        self.expect(kind=kind, code=code)

    def expect(self, **got):
        wanted = next(self.expected)
        assert wanted.items() <= got.items(), f"{self.name}: expected {wanted}, got {got}"

    def clock(self):
        return self.now

    # If your strategy reads the clock itself, use self.now for `now` in the next two methods.
    def select_one_message_queue(self, topic, last, reset_index, now):
        at = now - self.start
        self.expect(call="select", topic=topic, lastBroker=last, resetIndex=reset_index, atMs=at)
        return queue_of(next(self.selections))

    def update_fault_item(self, broker, latency, failed, reachable, now):
        flags = {"isolation": failed, "reachable": reachable}
        self.expect(call="update", broker=broker, latencyMs=latency, **flags, atMs=now - self.start)

    def transport(self, queue, limit):
        self.expect(call="send", broker=queue.broker, queueId=queue.id, timeLimitMs=limit)
        outcome = next(self.outcomes)
        self.now += outcome["latencyMs"]
        return outcome["kind"], outcome.get("code")


vectors = read_vectors(*sys.argv[1:])
for case in vectors["cases"]:
    stub = Stub(case, vectors["clockStartMs"])
    for script in case["sends"]:
        for _ in range(script.get("times", 1)):
            stub.check_send(script)
print("passed")
