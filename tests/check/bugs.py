"""The switches of client.py that inject a bug. check_test.py says which case must catch each."""

import contextlib
import itertools
import math
import os
import signal
import socket
import sys
import threading
import time
import types
import zlib

from client import BUSY, NO_TOPIC, SUCCESS, Async, Client, Failed, Traces


def as_int32(value):
    return (value + 2**31) % 2**32 - 2**31


def java_hash(text):
    return as_int32(sum(ord(letter) * 31**power for power, letter in enumerate(reversed(text))))


def at_remainder(queues, value):
    """queues[value % size] of Java and Go, where the remainder of a negative value is negative."""
    if value < 0 and value % len(queues):
        raise IndexError("index out of range")
    return queues[value % len(queues)]


# ---- Queue rotation ----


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
        start = self.cursors[send.topic]
        queue = super().scan(send, cost)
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


class ThirdAttemptRevisitsTheFirstBroker(NeverAvoidsABroker):
    def choose(self, send):
        return send.made[0] if len(send.made) == 2 else super().choose(send)


class RetryAvoidsOnlyTheLastBroker(NeverAvoidsABroker):
    """Like `modern` without IX-12. It goes wrong only if sends overlap, and move the cursor."""

    def choose(self, send):
        if send.made:
            time.sleep(0.005)  # on a real network, even a refused connect takes time
        return self.scan(send, lambda queue: queue.broker in [q.broker for q in send.made[-1:]])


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
    FINAL_CODE = BUSY

    def retries(self, send, error):
        return getattr(error, "code", None) != self.FINAL_CODE and super().retries(send, error)


class PausesAfterBusy(NoRetryAfterBusy):
    """One busy broker stops the whole producer for a while."""

    resumes_at = 0

    def retries(self, send, error):
        if getattr(error, "code", None) == BUSY:
            self.resumes_at = time.monotonic() + 5
        return super().retries(send, error)

    def require_queues(self, send):
        if time.monotonic() < self.resumes_at:
            raise Failed("the producer is throttled")
        super().require_queues(send)


class NoRetryAfterASystemError(NoRetryAfterBusy):
    FINAL_CODE = 1


class NoRetryAfterNoPermission(NoRetryAfterBusy):
    FINAL_CODE = 16


class NoRetryAfterNoTopic(NoRetryAfterBusy):
    FINAL_CODE = NO_TOPIC


class NoRetryAfterGoAway(NoRetryAfterBusy):
    FINAL_CODE = 1500


class RetriesOnlyRefusedConnections(Client):
    def retries(self, send, error):
        return isinstance(error, ConnectionRefusedError) and super().retries(send, error)


class UnresponsiveBrokerUsesUpTheTime(Client):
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


# ---- Slow brokers, and brokers that recover ----


class NeverAvoidsASlowBroker(Client):
    def note_slowness(self, broker):
        pass


class GivesUpOnSlowBrokers(Client):
    TIMEOUT = 0.7


class HedgesWhenAllAreSlow(Client):
    def send(self, send):
        began = time.monotonic()
        super().send(send)
        if time.monotonic() - began > 1.4:
            self.store(send, self.choose(send))


class ResendsAnUnflushedMessage(Client):
    def is_success(self, code):
        return code == SUCCESS


class KeepsAConnectionAfterATimeout(Client):
    """So it also takes a late response for that of the next request."""

    def discard(self, address, connection):
        self.keep(address, connection)


class ConnectsWithoutATimeout(Client):
    def connect(self, host, port):
        connection = socket.create_connection((host.encode(), port))
        connection.settimeout(self.TIMEOUT)
        return connection


class OneLockForAllConnects(Async):
    """Each request needs the lock, and a connect holds it until it ends."""

    connecting = threading.Lock()

    def connection(self, address):
        if not self.connecting.acquire(timeout=0.5):
            raise Failed("the table of connections is locked")
        with contextlib.ExitStack() as stack:
            stack.callback(self.connecting.release)
            return super().connection(address)


class FailedSendsKeepTheirPermit(Client):
    permits = 20

    def send(self, send):
        if self.permits == 0:
            raise Failed("too many sends are in flight")
        self.permits -= 1
        super().send(send)
        self.permits += 1


class IsolatesForEver(Client):
    def isolate(self, broker, seconds):
        super().isolate(broker, math.inf)


class NeverMeasuresASlowBrokerAgain(Client):
    """The fastest brokers get all messages, so the latency of a slow one never improves."""

    def note_slowness(self, broker):
        self.isolate(broker, math.inf)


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


class RefreshesOnlyTheFirstTopic(Client):
    def is_refreshed(self, topic):
        return topic == next(iter(self.routes))

    def queues(self, topic):
        _, known = self.routes.get(topic, (0, []))
        return known if known and not self.is_refreshed(topic) else super().queues(topic)


class RefreshesOnlyTheNewestTopic(RefreshesOnlyTheFirstTopic):
    def is_refreshed(self, topic):
        return topic == next(reversed(self.routes))


class StopsRefreshingAnIdleTopic(RefreshesOnlyTheFirstTopic):
    def is_refreshed(self, topic):
        return time.monotonic() < self.routes[topic][0] + 20


class DropsAnIdleTopicForEver(StopsRefreshingAnIdleTopic):
    def queues(self, topic):
        is_dropped = topic in self.routes and not self.is_refreshed(topic)
        return [] if is_dropped else super().queues(topic)


class ConcurrentFirstSendsFindNoRoute(Async):
    """The first send stores an empty route, and fills it when the name server has responded."""

    def queues(self, topic):
        empty = (math.inf, [])
        known = self.routes.setdefault(topic, empty)
        if known is empty:
            time.sleep(1)  # on a busy machine, the other threads may start late
        return super().queues(topic) if known is empty or known[1] else []


class AsksForAnUnknownTopicInALoop(Client):
    def query_route(self, topic):
        for _ in range(50):
            with contextlib.suppress(Failed):
                return super().query_route(topic)
        return []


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


class OverlooksAChange(Client):
    """Keeps its cached route if the new one differs from it only by the change OVERLOOKED."""

    OVERLOOKED = None
    cached = {}  # topic -> route data

    def route_data(self, name_server, topic):
        new = super().route_data(name_server, topic)
        if topic not in self.cached or self.has_changed(topic, new):
            self.cached[topic] = new
        return self.cached[topic]

    def has_changed(self, topic, new):
        return set(self.changes(self.cached[topic], new)) != {self.OVERLOOKED}

    def changes(self, old_route, new_route):
        old, new = self.brokers_of(old_route), self.brokers_of(new_route)
        for name in old.keys() ^ new.keys():
            yield "broker joins" if name in new else "broker leaves"
        for name in old.keys() & new.keys():
            before, after = old[name], new[name]
            if before.master and after.master != before.master:
                yield "master moves" if after.master else "master leaves"
            if after.master and not before.master:
                yield "master returns"
            if after.queues != before.queues:
                yield "more queues" if after.queues > before.queues else "fewer queues"
            if after.is_writable != before.is_writable:
                yield "writable" if after.is_writable else "read-only"

    def brokers_of(self, route):
        addresses = {data["brokerName"]: data["brokerAddrs"] for data in route["brokerDatas"]}
        return {
            data["brokerName"]: types.SimpleNamespace(
                master=self.master(addresses[data["brokerName"]]),
                queues=self.queue_count(data),
                is_writable=self.is_writable(data),
            )
            for data in route["queueDatas"]
        }


class OverlooksThatABrokerJoins(OverlooksAChange):
    OVERLOOKED = "broker joins"


class OverlooksThatABrokerLeaves(OverlooksAChange):
    OVERLOOKED = "broker leaves"


class OverlooksThatAMasterReturns(OverlooksAChange):
    OVERLOOKED = "master returns"


class OverlooksThatAMasterLeaves(OverlooksAChange):
    OVERLOOKED = "master leaves"


class OverlooksMoreQueues(OverlooksAChange):
    OVERLOOKED = "more queues"


class OverlooksFewerQueues(OverlooksAChange):
    OVERLOOKED = "fewer queues"


class OverlooksThatABrokerIsWritable(OverlooksAChange):
    OVERLOOKED = "writable"


class ComparesWithTheFirstRoute(OverlooksAChange):
    first = {}  # topic -> route data

    def has_changed(self, topic, new):
        return new != self.first.setdefault(topic, self.cached[topic])


class RemembersThatATopicHadNoQueue(Client):
    def queues(self, topic):
        return [] if topic in self.routes and not self.routes[topic][1] else super().queues(topic)


class ForgetsTheRouteWithoutNameServer(Client):
    def without_name_server(self, old):
        return []


class ForgetsTheRouteOfAnUnknownTopic(Client):
    def query_route(self, topic):
        try:
            return super().query_route(topic)
        except Failed:
            return []


class ForgetsTheRouteAfterAnError(Client):
    def query_route(self, topic):
        try:
            return super().query_route(topic)
        except Failed as error:
            if error.code in (None, NO_TOPIC):
                raise
            return []


class AsksNoOtherNameServerAfterAnError(Client):
    def query_route(self, topic):
        try:
            return self.ask_for_route(self.name_servers()[0], topic)
        except OSError:
            return self.ask_for_route(self.name_servers()[-1], topic)


class NeedsBracketsForIpv6(Client):
    def split_address(self, address):
        if address.count(":") > 1 and not address.startswith("["):
            raise Failed(f"{address} has too many colons")
        return super().split_address(address)


class StopsAskingAfterAFailedQuery(Client):
    def without_name_server(self, old):
        self.ROUTE_AGE = math.inf
        return old


class WaitsForAFrozenNameServer(Client):
    def route_age(self, query_time):
        return self.ROUTE_AGE


class AsksOnlyTheFirstNameServer(Client):
    def name_servers(self):
        return super().name_servers()[:1]


class LeavesOnlyANameServerThatRefuses(Client):
    def query_route(self, topic):
        try:
            return self.ask_for_route(self.name_servers()[0], topic)
        except ConnectionRefusedError:
            return self.ask_for_route(self.name_servers()[-1], topic)


class ConnectToANameServerUsesUpTheTime(Client):
    def query_route(self, topic):
        first = self.name_servers()[0]
        with contextlib.suppress(ConnectionRefusedError):
            self.keep(first, self.connection(first))
        return super().query_route(topic)


class AsksForTheRouteForEachSend(Client):
    def route_age(self, query_time):
        return 0


class KeepsTheFirstAddress(Client):
    addresses = {}

    def update(self, old, new):
        return sorted(
            queue._replace(address=self.addresses.setdefault(queue.broker, queue.address))
            for queue in new
        )


class KeepsAnAddressUntilItRefuses(KeepsTheFirstAddress):
    def connection(self, address):
        try:
            return super().connection(address)
        except ConnectionRefusedError:
            self.addresses.clear()
            raise


class CountsTheReadQueues(Client):
    def queue_count(self, data):
        return data["readQueueNums"]


class TakesAnyAddressOfABroker(Client):
    """Takes them in turns. By chance, a route could have only masters or only slaves."""

    turns = itertools.count()

    def master(self, addresses):
        return list(addresses.values())[next(self.turns) % len(addresses)]


class SendsToAReadOnlyBroker(Client):
    def is_writable(self, data):
        return True


class SendsToASlave(Client):
    """It isolates the slave, so only the warm-up shows the bug."""

    def isolate(self, broker, seconds):
        super().isolate(broker, math.inf)

    def master(self, addresses):
        return min(addresses.values())


class SendsOnlyToSlaves(Client):
    def master(self, addresses):
        return addresses["1"]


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


class KeyIsIgnored(EveryProcessStartsAtTheFirstQueue):
    """If a case had as many keys as queues, each key would stay at one queue all the same."""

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


class AllKeysShareAQueue(Client):
    def choose_by_key(self, send):
        return send.queues[0]


class KeysThrow(Client):
    def choose_by_key(self, send):
        raise Failed("the selector has failed")


class RetryIgnoresTheKey(Client):
    def choose_by_key(self, send):
        return self.choose(send) if send.made else super().choose_by_key(send)


class FailedSendKeepsTheLockOfItsKey(Client):
    locked = set()

    def send(self, send):
        if send.key and send.key in self.locked:
            raise Failed("an earlier message with this key is still in flight")
        self.locked.add(send.key)
        super().send(send)
        self.locked.remove(send.key)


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


class ConcurrentSendsShareTheMessage(Client):
    """Harmless as long as one send follows the other."""

    def store(self, send, queue):
        self.message = send
        time.sleep(0.002)
        super().store(self.message, queue)


class StoresTwice(Client):
    def store(self, send, queue):
        super().store(send, queue)
        super().store(send, queue)


class ThreeCopiesAfterTheFirstError(Client):
    copies = 1

    def isolate(self, broker, seconds):
        self.copies = 3
        super().isolate(broker, seconds)

    def store(self, send, queue):
        for _ in range(self.copies):
            super().store(send, queue)


# ---- Messages and connections ----


class RetryCompressesAgain(Client):
    """But only a body that is still large."""

    def encode(self, send):
        is_compressed, body = super().encode(send)
        is_retry = len(send.made) > 1
        return is_compressed, zlib.compress(body) if len(body) >= 4096 and is_retry else body


class RetryAppendsToTheBody(Client):
    def encode(self, send):
        is_compressed, body = super().encode(send)
        return is_compressed, body + b"\0" * (len(send.made) - 1)


class RetryLosesItsTag(Client):
    LOST = "TAGS"

    def labels(self, send):
        labels = super().labels(send)
        if len(send.made) > 1:
            del labels[self.LOST]
        return labels


class RetryLosesItsKeys(RetryLosesItsTag):
    LOST = "KEYS"


class RetryLosesAProperty(RetryLosesItsTag):
    LOST = "colour"


class RetryLosesTheSpan(RetryLosesItsTag, Traces):
    LOST = "span-id"


class RetryChangesItsOwnKey(Client):
    def labels(self, send):
        return super().labels(send) | {"KEYS": f"{send.body}.{len(send.made)}"}


class RetryChangesAProperty(Client):
    def labels(self, send):
        return super().labels(send) | {"attempt": str(len(send.made))}


class RetryHasANewId(Client):
    def store(self, send, queue):
        send.id += "0"
        super().store(send, queue)


class AllMessagesShareAnId(Client):
    def store(self, send, queue):
        send.id = "0" * 32
        super().store(send, queue)


class KeepsTheFirstTopic(Client):
    topic = None

    def send(self, send):
        send.topic = self.topic = self.topic or send.topic
        super().send(send)


class ReadsAResponseOnlyOnce(Client):
    def read(self, connection, size):
        return connection.recv(size)


class ConnectsForEachSend(Client):
    def keep(self, address, connection):
        connection.close()


class UsesAClosedConnection(Client):
    def connection(self, address):
        return self.idle[address].pop() if self.idle[address] else super().connection(address)


class TakesNoHostNames(Client):
    def connect(self, host, port):
        socket.inet_aton(host)
        return super().connect(host, port)


class SplitsAnAddressAtItsFirstColon(Client):
    def split_address(self, address):
        host, port = address.split(":")[:2]
        return host, int(port)


class RedialsADeadBroker(Client):
    dead = set()

    def connect(self, host, port):
        try:
            return super().connect(host, port)
        except ConnectionRefusedError:
            if host not in self.dead:
                self.dead.add(host)
                threading.Thread(target=self.redial, args=(host, port), daemon=True).start()
            raise

    def redial(self, host, port):
        while host in self.dead:
            time.sleep(0.005)
            with contextlib.suppress(ConnectionRefusedError), super().connect(host, port):
                self.dead.remove(host)


class LeaksFailedConnections(Client):
    def discard(self, address, connection):
        self.keep("leaked", connection)


class LeaksAConnectionForEachSend(Client):
    def keep(self, address, connection):
        super().keep("leaked", connection)


# ---- The shutdown ----


class LeavesAThreadRunning(Client):
    def run(self):
        super().run()
        threading.Thread(target=threading.Event().wait).start()


class FailsAfterTheWarmUp(Client):
    sends = itertools.count()

    def send(self, send):
        if next(self.sends) >= 13:
            raise Failed("the producer has been shut down")
        super().send(send)


class CrashesInTheShutdown(Client):
    def run(self):
        super().run()
        sys.exit("a connection is closed twice")


# ---- Accidents with one message ----


class Accident(Client):
    BODY = "msg-14"

    def send(self, send):
        return self.accident(send) if send.body == self.BODY else super().send(send)

    def accident(self, send):
        super().send(send)


class OkWithoutStoring(Accident):
    BODY = "msg-3"  # in the warm-up

    def accident(self, send):
        pass


class TwoResults(Accident):
    def accident(self, send):
        super().accident(send)
        self.say(f"ok {send.body}")


class Crashes(Accident):
    def accident(self, send):
        os.kill(os.getpid(), signal.SIGKILL)


class CrashesAfterAnOutage(Client):
    has_given_up = False

    def give_up(self, error):
        self.has_given_up = True
        raise error

    def store(self, send, queue):
        super().store(send, queue)
        if self.has_given_up:
            os.kill(os.getpid(), signal.SIGKILL)


class FailsSixSends(Client):
    """The first ones after the warm-up."""

    def send(self, send):
        if 12 <= int(send.body.removeprefix("msg-")) < 18:
            raise Failed("the producer is throttled")
        super().send(send)


class FailsInTheFirstAndLastStepOfKeys(Client):
    def send(self, send):
        if send.body in ("msg-14", "msg-52", "msg-53"):
            raise Failed("the producer is throttled")
        super().send(send)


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
