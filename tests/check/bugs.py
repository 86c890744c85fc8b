"""The switches of client.py that plant a bug. delivery_test.py says which case must catch each."""
import math
import os
import signal
import sys
import time

from client import BUSY, Client, Failed


def as_int32(value):
    return (value + 2**31) % 2**32 - 2**31


def java_hash(text):
    return as_int32(sum(ord(letter) * 31**power for power, letter in enumerate(reversed(text))))


def at_remainder(queues, value):
    """queues[value % size] of Java and Go, where the remainder of a negative value is negative."""
    if value < 0 and value % len(queues):
        raise IndexError("index out of range")
    return queues[value % len(queues)]


# ---- The turns of the queues ----


class NeverAvoidsABroker(Client):
    """Many other bugs build on this one, because an isolation would hide them."""

    def isolate(self, broker, seconds):
        pass


class OnlyTheFirstQueueOfEachBroker(Client):
    def update(self, old, new):
        return sorted(queue for queue in new if queue.id == 0)


class AlwaysTheFirstQueue(Client):
    def scan(self, send, cost):
        return min(send.queues, key=cost)


class RoomForTwentyFourQueues(Client):
    def update(self, old, new):
        return sorted(new)[:24]


class OneCursorForAllTopics(Client):
    def scan(self, send, cost):
        self.cursors[send.topic] = self.cursors[""]
        self.cursors[""] += 1
        return super().scan(send, cost)


class CounterSticks(Client):
    def first_cursor(self):
        return 2**31 - 20

    def scan(self, send, cost):
        self.cursors[send.topic] = min(self.cursors[send.topic], 2**31 - 1)
        return super().scan(send, cost)


class NegativePositionAfterTheOverflow(Client):
    def first_cursor(self):
        return 2**31 - 20

    def choose(self, send):
        self.cursors[send.topic] += 1
        return at_remainder(send.queues, as_int32(self.cursors[send.topic]))


class NextQueueReplacesAnIsolatedBroker(Client):
    def scan(self, send, cost):
        start, queue = self.cursors[send.topic], super().scan(send, cost)
        self.cursors[send.topic] = start + 1
        return queue


class EveryProcessStartsAtTheFirstQueue(Client):
    def first_cursor(self):
        return 0


# ---- Retries ----


class NeverRetries(Client):
    ATTEMPTS = 1


class OneAttemptTooFew(NeverAvoidsABroker):
    ATTEMPTS = 2


class RetryStorm(Client):
    ATTEMPTS = 50


class RetryKeepsTheQueueId(NeverAvoidsABroker):
    def choose(self, send):
        queue = super().choose(send)
        return queue._replace(id=(send.made or [queue])[0].id)

    def scan(self, send, cost):
        return min(send.queues, key=cost) if send.made else super().scan(send, cost)


class RetryTakesTheNextQueue(Client):
    def choose(self, send):
        return self.scan(send, lambda queue: 0)


class ThirdAttemptReturnsToTheFirstBroker(NeverAvoidsABroker):
    def choose(self, send):
        return send.made[0] if len(send.made) == 2 else super().choose(send)


class AvoidsQueuesInsteadOfBrokers(Client):
    def choose(self, send):
        return self.scan(send, lambda queue: queue in send.made)


class RetryPrefersTheFailedBroker(Client):
    def choose(self, send):
        return self.scan(
            send, lambda queue: bool(send.made) and queue.broker != send.made[-1].broker
        )


class NoRetryWithOneBroker(Client):
    def retries(self, send, error):
        return len({queue.broker for queue in send.queues}) > 1 and super().retries(send, error)


class NoRetryAfterBusy(Client):
    def retries(self, send, error):
        return getattr(error, "code", None) != BUSY and super().retries(send, error)


class RetriesOnlyRefusedConnections(Client):
    def retries(self, send, error):
        return isinstance(error, ConnectionRefusedError) and super().retries(send, error)


class SilentBrokerUsesUpTheTime(Client):
    def retries(self, send, error):
        return not isinstance(error, TimeoutError) and super().retries(send, error)


class IsolatedBrokersAreNoLastResort(Client):
    def isolate(self, broker, seconds):
        super().isolate(broker, 30)

    def choose(self, send):
        return (
            send.made[-1]
            if send.made and all(map(self.is_isolated, send.queues))
            else super().choose(send)
        )


# ---- Slow brokers, and brokers that return ----


class NeverAvoidsASlowBroker(Client):
    def note_slowness(self, broker):
        pass


class ImpatientWithSlowBrokers(Client):
    PATIENCE = 0.7


class CopiesWhenAllAreSlow(Client):
    def send(self, send):
        began = time.monotonic()
        super().send(send)
        if time.monotonic() - began > 1.4:
            self.store(send, self.choose(send))


class KeepsADroppedConnection(Client):
    def discard(self, address, connection):
        self.idle[address].append(connection)


class IsolatesForEver(Client):
    def isolate(self, broker, seconds):
        super().isolate(broker, math.inf)


class IsolatesTooLong(Client):
    def isolate(self, broker, seconds):
        super().isolate(broker, 50)


class StaysOnADeadBroker(IsolatesForEver):
    def choose(self, send):
        return send.queues[0] if all(map(self.is_isolated, send.queues)) else super().choose(send)


class GivesUpWhenAllBrokersAreIsolated(IsolatesForEver):
    def choose(self, send):
        if all(map(self.is_isolated, send.queues)):
            raise Failed("all brokers are isolated")
        return super().choose(send)


# ---- Routes ----


class ListIsNeverReplaced(Client):
    ROUTE_AGE = math.inf


class RemovedQueuesStay(Client):
    def update(self, old, new):
        return sorted({*old, *new})


class OnlyNewBrokersCountAsAChange(Client):
    def update(self, old, new):
        return (
            old
            if {queue.broker for queue in old} == {queue.broker for queue in new}
            else sorted(new)
        )


class RemembersThatATopicHadNoQueue(Client):
    def queues(self, topic):
        return [] if topic in self.routes and not self.routes[topic][1] else super().queues(topic)


class ForgetsTheRouteWithoutNameServer(Client):
    def without_name_server(self, old):
        return []


class SendsToAReadOnlyBroker(Client):
    def is_writable(self, data):
        return True


class SendsToASlave(NeverAvoidsABroker):
    def master(self, addresses):
        return min(addresses.values())


class EmptyListDividesByZero(Client):
    def require_queues(self, send):
        self.cursors[send.topic] %= len(send.queues)


class EmptyListHangs(Client):
    def require_queues(self, send):
        if not send.queues:
            signal.pause()


class EmptyListEndsTheProcess(Client):
    def require_queues(self, send):
        if not send.queues:
            sys.exit("no queue")


# ---- Keys ----


class KeyIsIgnored(Client):
    def choose_by_key(self, send):
        return self.choose(send)


class KeyIsHashedWithASeedOfTheProcess(Client):
    def choose_by_key(self, send):
        return send.queues[hash((send.key, os.getpid())) % len(send.queues)]


class NegativeHashOfAKey(Client):
    def choose_by_key(self, send):
        return at_remainder(send.queues, java_hash(send.key))


class AbsoluteValueOfTheSmallestHash(Client):
    def choose_by_key(self, send):
        return at_remainder(send.queues, as_int32(abs(java_hash(send.key))))


class OrderOfTheRouteDecidesAboutAKey(Client):
    def update(self, old, new):
        return new


# ---- Results ----


class ErrorIsReportedAsStored(Client):
    def give_up(self, error):
        pass


class ErrorHasNoText(Client):
    def give_up(self, error):
        raise Failed("")


class StoredIsReportedAsError(Client):
    def send(self, send):
        super().send(send)
        if len(send.made) > 1:
            raise Failed("timeout")


class StoresTwice(Client):
    def store(self, send, queue):
        super().store(send, queue)
        super().store(send, queue)


# ---- Accidents with one message after the warm-up ----


class Accident(Client):
    BODY = "msg-14"

    def send(self, send):
        return self.accident(send) if send.body == self.BODY else super().send(send)

    def accident(self, send):
        super().send(send)


class OkWithoutStoring(Accident):
    BODY = "msg-250"  # long after the start, which may have waited for a processor

    def accident(self, send):
        pass


class TwoResults(Accident):
    BODY = OkWithoutStoring.BODY

    def accident(self, send):
        super().accident(send)
        self.say(f"ok {send.body}")


class Crashes(Accident):
    def accident(self, send):
        os.kill(os.getpid(), signal.SIGKILL)


class Hangs(Accident):
    def accident(self, send):
        signal.pause()


class ClosesStdout(Accident):
    def accident(self, send):
        os.close(1)
        signal.pause()


class Floods(Accident):
    def accident(self, send):
        while True:
            self.say("flood " * 1000)


class FillsTheMemory(Accident):
    def accident(self, send):
        self.ballast = b"x" * (100 << 20)
        signal.pause()
