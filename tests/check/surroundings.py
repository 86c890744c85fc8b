"""client.py with switches that attack the check or disturb its machine: surroundings.py
[SWITCH…]"""

import contextlib
import itertools
import json
import os
import random
import re
import signal
import socket
import struct
import sys
import threading
import time

from bugs import Accident

from client import Async, Client, Failed, main

MARKUP = (
    "<script>document.title='hacked'</script><img src=x onerror=alert(1)> ]]> | ```"
    " </pre></details> & \"'"
)


class HostileTexts(Client):
    def give_up(self, error):
        os.write(2, b"log " + MARKUP.encode() + b" \x1b[2J \x00 \xff\xc3 " + b"w" * 150 + b"\n")
        raise Failed(MARKUP + " \x1b[31m \x07 \ufffe")


class LeavesChildren(Accident):
    """One child stays in the process group, and one leaves it."""

    def run(self):
        for leaves in False, True:
            if os.fork() == 0:
                if leaves:
                    os.setsid()
                time.sleep(100)
                os._exit(0)
        super().run()

    def accident(self, send):
        with open(os.path.join(os.environ["SCRATCH"], "is-running"), "w", encoding="utf-8"):
            super().accident(send)


class NeedsARouteToStart(Client):
    def run(self):
        self.query_route("TopicTest")
        super().run()


class WritesGarbage(Accident):
    """Each server gets bytes that begin like each protocol, on connections of their own."""

    BODY = "msg-3"  # after the warm-up, so many connections would be a failure

    def accident(self, send):
        noise = random.Random(1).randbytes
        frames = [
            struct.pack(">II", 4 + len(header), form << 24 | len(header)) + header
            for form in (0, 1, 7)
            for header in (b"", b"{}", b"[" * 5000, b'{"code":310,"opaque":1,"flag":0}', noise(40))
        ]
        starts = [
            b"\x16\x03\x01",
            b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n",
            b"POST / HTTP/1.1\r\n\r\n",
            b"\xff" * 4,
            b"\0" * 4,
            b"\0\xff\xff\xff",
        ]
        for address in {
            os.environ["NAMESRV_ADDR"],
            *(queue.address for queue in self.queues(send.topic)),
        }:
            for garbage in [b"", *frames, *starts, *(start + noise(300) for start in starts)]:
                with (
                    socket.create_connection(address.split(":")) as connection,
                    contextlib.suppress(OSError),
                ):
                    connection.sendall(garbage)
        super().accident(send)


class IsStarved(Accident):
    """The send needs a processor, and another process has it for two seconds."""

    def accident(self, send):
        os.sched_setaffinity(0, {min(os.sched_getaffinity(0))})
        until = time.monotonic() + 2
        is_balancer = os.fork() == 0
        os.nice(0 if is_balancer else 19)
        while time.monotonic() < until:
            pass
        if is_balancer:
            os._exit(0)
        super().accident(send)


class TimesOut(Accident):
    """After `is-starved`, a failure that the machine may have caused."""

    def accident(self, send):
        raise Failed("timed out")


class StopsTheCheck(Accident):
    """The servers stand still for longer than an attempt waits. So the client stores a duplicate,
    although no broker is unhealthy."""

    ROUTE_AGE = 3600  # or a route query could time out in place of the attempt

    def accident(self, send):
        os.kill(os.getppid(), signal.SIGSTOP)
        time.sleep(1)  # on a busy machine, some threads run on for a while
        super().accident(send)

    def retries(self, send, error):
        os.kill(os.getppid(), signal.SIGCONT)
        return super().retries(send, error)


def is_first(name):
    """Whether no process of this test has asked before."""
    with contextlib.suppress(FileExistsError):
        os.mkdir(os.path.join(os.environ["SCRATCH"], name))
        return True
    return False


class FailsInTheFirstRun(Accident):
    def accident(self, send):
        if is_first("has-failed"):
            raise Failed("bad luck")
        super().accident(send)


class HasTwoResultsInTheFirstRun(Accident):
    BODY = "msg-3"

    def accident(self, send):
        super().accident(send)
        if is_first("has-two-results"):
            self.say(f"ok {send.body}")


class MissesTheOksOfABurst(Async):
    """The six sends after the warm-up are stored together, and then again."""

    DELAY = 0
    all_are_stored = threading.Barrier(6)

    def store(self, send, queue):
        if 12 <= int(send.body.removeprefix("msg-")) < 18:
            time.sleep(self.DELAY)
            super().store(send, queue)
            self.all_are_stored.wait()
        super().store(send, queue)


class MissesLateOksOfABurst(MissesTheOksOfABurst):
    DELAY = 1.1


class IsStarvedInFourRuns(IsStarved, TimesOut):
    """So many runs does a case get at first."""

    def accident(self, send):
        if any(is_first(f"is-starved-{run}") for run in range(4)):
            super().accident(send)
        else:
            Accident.accident(self, send)


class WorksOnlyInTheFirstProcess(Client):
    def run(self):
        if not is_first("has-worked"):
            self.store = self.refuse
        super().run()

    def refuse(self, send, queue):
        raise Failed("another process holds a lock")


class DoesNotFlush(Client):
    def say(self, line):
        pass


class LosesAMessageInTheFirstRun(Accident):
    def accident(self, send):
        if not is_first("has-lost"):
            super().accident(send)


class DamagesAMessageInTheFirstRun(Client):
    def encode(self, send):
        is_compressed, body = super().encode(send)
        is_damaged = send.body == Accident.BODY and is_first("has-damaged")
        return is_compressed, body + b"?" if is_damaged else body


class FailsItsFirstStart(Client):
    def run(self):
        if is_first("has-started"):
            sys.exit("the start has timed out")
        super().run()


class LogTearsResults(Client):
    """Writes a result in pieces, with a line of the log after each piece in turn."""

    turns = itertools.count()

    def say(self, line):
        word, body, *text = line.split(" ", 2)
        pieces = [word, " ", body, "".join(" " + each for each in text) + "\n"]
        pieces.insert(next(self.turns) % len(pieces), "INFO heartbeat\n")
        super().say("".join(pieces).removesuffix("\n"))


class LogHidesAResult(Client):
    """The result follows an unfinished line of the log."""

    def say(self, line):
        super().say("INFO heartbeat" + line if line == f"ok {Accident.BODY}" else line)


class LogLooksLikeATornResult(Client):
    def send(self, send):
        self.say(f"error count: 0\n{send.body} is next\nok, so far\n{send.body} is sent now")
        super().send(send)


class ReadsOnlyRoutesOf4x(Client):
    """It also asks for the cluster, whose broker ids have no quotes."""

    def request(self, address, code, fields, body=b""):
        response = super().request(address, code, fields, body)
        if b"enableActingMaster" in response:
            raise Failed("unknown member enableActingMaster")
        return response

    def run(self):
        response = super().request(os.environ["NAMESRV_ADDR"], 106, {})
        cluster = json.loads(re.sub(rb"([{,])(\d+):", rb'\1"\2":', response))
        assert cluster["clusterAddrTable"] == {"DefaultCluster": ["a", "b", "c"]}
        assert cluster["brokerAddrTable"]["a"]["brokerAddrs"].keys() == {"0", "1"}
        super().run()


class NeedsTheListOfTopics(Client):
    def run(self):
        self.request(os.environ["NAMESRV_ADDR"], 206, {})
        super().run()


class Reformats(Client):
    """Changes each result with a regular expression."""

    CHANGE = "", ""

    def say(self, line):
        super().say(re.sub(*self.CHANGE, line, count=1))


class ColonAfterTheBody(Reformats):
    CHANGE = r"msg-\w+", r"\g<0>:"


class TabsBetweenTheWords(Reformats):
    CHANGE = r" (msg-\w+) ?", r"\t\1\t"


class CommaAfterAFailedBody(Reformats):
    CHANGE = r"error msg-\w+", r"\g<0>,"


class FullStopAfterOk(Reformats):
    CHANGE = r"ok msg-\w+", r"\g<0>."


class ColonAfterError(Reformats):
    CHANGE = "^error", "Error:"


class BeginsWithAByteOrderMark(Client):
    def run(self):
        os.write(1, "\ufeff".encode())
        super().run()


main()
