"""`sidestep check` accepts good clients, catches each injected bug in the right case, and blames no
client for the machine.

    python3 -m tests.check.check_test SIDESTEP [-k PATTERN]

The tests mostly wait, so they all run at once. Those with the mark `long`, and the bugs without a
star, run only if the variable SIDESTEP_LONG_TESTS is set.
"""

import concurrent.futures
import glob
import itertools
import json
import os
import py_compile
import re
import select
import signal
import socket
import subprocess
import sys
import tempfile
import threading
import time
import unittest
import xml.etree.ElementTree as xml

from tests.cli.running import ROOT, SIDESTEP, Scratch, content, eventually, long

HERE = os.path.dirname(os.path.abspath(__file__))

CASES = json.loads(content(os.path.join(ROOT, "tools", "check", "cases.json")))
MORE_CASES = ["--cases", os.path.join(HERE, "cases")]
STARTING = threading.Lock()
COMPILED = tempfile.TemporaryDirectory()  # else each of 1,000 processes would compile the client
TIMEOUT = 900  # seconds in which a test tries again while the machine is too busy
needs_grpc = unittest.skipIf(os.environ.get("SIDESTEP_GRPC") == "0", "this build has no gRPC")
TOO_BUSY = "the machine was too busy to judge"
START = {"do": "start"}
SEND = {"do": "send", "count": 6, "expect": ["stored"]}
REST = {"do": "wait", "ms": 2000}  # the start of a process may have waited for a processor

# switches | case | requirement and grade | a pattern in the figures | option
# The bugs that take longest come first. Those with a star show within seconds.
BUGS = r"""
# [DL-5, DL-6, DL-7, DL-17, DL-18, DL-24, DL-28, DL-29] Routes, name servers and recovery
overlooks-that-a-broker-joins | broker-joins | DL-7 weak | broker c gets nothing
overlooks-that-a-broker-joins | broker-returns | DL-7 weak | broker b gets nothing
overlooks-that-a-master-returns | master-returns | DL-7 weak | broker a gets nothing
overlooks-more-queues | queues-return | DL-7 weak | a new queue gets nothing
overlooks-that-a-broker-is-writable | writable-again | DL-7 weak | broker b gets nothing
compares-with-the-first-route | broker-returns | DL-7 weak | broker b gets nothing
overlooks-that-a-master-leaves | master-returns | DL-7 broken | still use the old route
overlooks-fewer-queues | queues-return | DL-7 broken | still use the old route
stops-refreshing-an-idle-topic | name-server-down | DL-7 broken | to IdleTopic still use the old
drops-an-idle-topic-for-ever | turns-read-only | DL-29 broken | to IdleTopic still fail
refreshes-only-the-first-topic | new-broker | DL-7 broken | broker c gets nothing
refreshes-only-the-newest-topic | new-address | DL-29 broken | to IdleTopic still fail
remembers-that-a-topic-had-no-queue | no-queue | DL-29 broken | still fail 65 s after the fault
failed-send-keeps-the-lock-of-its-key | keys-one-killed | DL-29 broken | to OrderedTopic still fail
uses-a-closed-connection | idle | DL-28 weak | of 24 sends fail
isolates-for-ever | recovers | DL-5 weak | broker a gets nothing in 65 s
never-measures-a-slow-broker-again | slow-recovers | DL-5 weak | broker a gets nothing in 65 s
isolates-too-long | recovers | DL-5 weak | broker a gets a message after
stops-asking-after-a-failed-query | name-server-down | DL-7 broken | still use the old route
stays-on-a-dead-broker | all-down-one-back | DL-6 broken | broker b gets nothing
gives-up-when-all-brokers-are-isolated | all-down-one-back | DL-6 broken | broker b gets nothing
list-is-never-replaced | new-broker | DL-7 broken | broker c gets nothing
keeps-the-first-address | new-address | DL-7 broken | broker a gets nothing
keeps-an-address-until-it-refuses | new-master | DL-7 broken | broker a gets nothing
only-new-brokers-count-as-a-change | other-queues | DL-7 broken | a new queue gets nothing
remembers-that-a-topic-had-no-queue | new-topic | DL-7 broken | broker a gets nothing
removed-queues-stay | turns-read-only | DL-7 broken | still use the old route
keeps-a-connection-after-a-timeout | dropped-connection | DL-17 weak | broker a gets nothing
forgets-the-route-without-name-server | name-server-down | DL-18 broken | sends fail
forgets-the-route-of-an-unknown-topic | name-server-forgets | DL-18 weak | sends fail
waits-for-a-frozen-name-server | name-server-frozen | DL-13 weak | of the throughput is lost
asks-only-the-first-name-server | two-name-servers | DL-24 broken | each of its first 6 sends
leaves-only-a-name-server-that-refuses | two-name-servers | DL-24 weak | 8 of 8 sends fail
failed-sends-keep-their-permit | outage | DL-29 broken | still fail 65 s after the fault

# [DL-32] The shutdown
leaves-a-thread-running | shutdown | DL-32 weak | still runs 30\.0 s after the end of its input
*crashes-in-the-shutdown | shutdown | DL-32 weak | exited with 1 after the end of its input

# [DL-13, DL-22, DL-23] Slow and unresponsive brokers
never-avoids-a-slow-broker | one-slow | DL-13 weak | of the throughput is lost
never-avoids-a-broker | one-grey | DL-13 weak | of the throughput is lost
hedges-when-all-are-slow | all-slow | DL-23 weak | 6 of 6 messages are stored twice
gives-up-on-slow-brokers | all-slow | DL-23 weak | 6 of 6 sends fail
*resends-an-unflushed-message | unflushed | DL-23 weak | 24 of 24 sends fail
unresponsive-broker-uses-up-the-time | one-frozen | DL-22 weak | 1 of 30 sends fail
unresponsive-broker-uses-up-the-time async | one-grey | DL-22 weak | of 12 sends fail
*one-lock-for-all-connects | connect-hangs | DL-22 weak | of (48|60) sends fail

# [DL-2, DL-3, DL-4] Retries
isolated-brokers-are-no-last-resort | rolling-restart | DL-2 weak | of 48 sends fail
*never-retries | one-killed | DL-4 broken | of (24|144) sends fail
retry-takes-the-next-queue | one-killed | DL-4 broken | of (120|144) sends fail
avoids-queues-instead-of-brokers | down-at-start | DL-4 broken | of 120 sends fail
retry-prefers-the-failed-broker | one-killed | DL-4 broken | of (24|144) sends fail
never-retries always-the-first-queue never-avoids-a-broker | down-at-start | DL-4 broken | first 6
never-retries always-the-first-queue never-avoids-a-broker | fair-shares | DL-4 broken | 20 of 20
third-attempt-revisits-the-first-broker | two-killed | DL-2 weak | of 360 sends fail
*one-attempt-too-few | two-killed | DL-2 weak | of 360 sends fail
*retry-avoids-only-the-last-broker async | two-killed | DL-2 weak | of 240 sends fail
*no-retry-with-one-broker | only-broker-blips | DL-3 weak | 1 of 1 sends fail
no-retry-after-busy | one-busy | DL-3 weak | of 120 sends fail
*pauses-after-busy | one-busy | DL-4 broken | of 120 sends fail, although two brokers are healthy
no-retry-after-a-system-error | one-errs | DL-3 weak | of 48 sends fail
no-retry-after-no-permission | one-forbids | DL-3 weak | of 48 sends fail
no-retry-after-no-topic | one-lacks-topic | DL-3 weak | of 48 sends fail
*no-retry-after-go-away | one-stopping | DL-3 weak | of 48 sends fail
retries-only-refused-connections | one-unavailable | DL-3 weak | of 120 sends fail
retries-only-refused-connections | one-resets | DL-3 weak | of 48 sends fail

# [DL-1, DL-10, DL-12, DL-21, DL-26, DL-27] The first sends, and the choice of a queue
*concurrent-first-sends-find-no-route | healthy | DL-26 broken | of 24 sends fail
concurrent-first-sends-find-no-route | only-broker-blips | DL-26 weak | of 12 first sends fail
*takes-no-host-names | host-names | DL-27 weak | fails each of its first 6 sends
only-the-first-queue-of-each-broker | healthy | DL-12 weak | 3 of 12 queues are used
always-the-first-queue | healthy | DL-12 weak | 1 of 12 queues are used
*one-cursor-for-all-topics | healthy | DL-12 weak | 6 of 12 queues are used
counter-sticks | healthy | DL-12 weak | of 12 queues are used, the fullest gets 9
negative-position-after-the-overflow | healthy | DL-21 broken | of 488 sends fail
room-for-twenty-four-queues | many-queues | DL-12 weak | 24 of 40 queues are used
next-queue-replaces-an-isolated-broker | fair-shares | DL-12 weak | 8 of 8 queues are used
*every-process-starts-at-the-first-queue | first-queue | DL-10 weak | processes start at 1 queue
counts-the-read-queues | many-queues | DL-1 broken | a queue that no route offers
retry-keeps-the-queue-id | fair-shares | DL-1 broken | a queue that no route offers
*sends-to-a-read-only-broker | not-writable | DL-1 broken | of 109 sends go to a queue that no
sends-to-a-slave | not-writable | DL-1 broken | 1 of 109 sends go to a queue that no
takes-any-address-of-a-broker | pieces | DL-1 broken | a queue that no route offers

# [DL-9, DL-34, DL-35, DL-36] Keys
key-is-ignored | keys | DL-9 broken | leave their key's queue
key-is-hashed-with-a-seed-of-the-process | keys | DL-9 broken | leave their key's queue
negative-hash-of-a-key | keys | DL-36 broken | of 48 sends fail
keys-throw | keys | DL-36 broken | 48 of 48 sends fail
all-keys-share-a-queue | keys | DL-35 weak | the keys go to 1 queue
order-of-the-route-decides-about-a-key | keys | DL-34 weak | if the route has another order
*retry-ignores-the-key | keys-one-killed | DL-9 broken | leave their key's queue
*absolute-value-of-the-smallest-hash | rare-keys | DL-36 weak | 24 of 24 sends fail

# [DL-14, DL-19, DL-20, DL-25, DL-30, DL-37] Duplicates, damaged messages and wasted resources
*asks-for-an-unknown-topic-in-a-loop | no-queue | DL-30 weak | 4 sends cause route queries
retry-compresses-again | one-unavailable | DL-19 broken | arrive with another body
*retry-appends-to-the-body | only-broker-blips | DL-19 broken | 1 of 74 messages arrive with another
*retry-changes-a-property retry-compresses-again | one-unavailable | DL-19 broken | another body
retry-changes-a-property retry-compresses-again | one-unavailable | DL-37 broken | attempt=1
*retry-has-a-new-id | response-lost | DL-25 weak | 1 of 1 messages change their id
all-messages-share-an-id | response-lost | DL-19 broken | 48 of 49 messages have the id of another
keeps-the-first-topic | healthy | DL-19 broken | 192 of 572 messages go to another topic
leaks-a-connection-for-each-send | healthy | DL-20 broken | 288 sends leave connections open
*leaks-failed-connections | one-resets | DL-20 broken | 48 sends leave connections open
connects-for-each-send | healthy | DL-20 weak | 288 sends open new connections
asks-for-the-route-for-each-send | healthy | DL-20 weak | 288 sends cause route queries
reads-a-response-only-once | pieces | DL-14 broken | are sent again after an OK
*stores-twice | response-lost | DL-14 broken | 49 of 49 messages are sent again after an OK
three-copies-after-the-first-error | one-killed | DL-14 broken | are sent again after an OK

# [DL-8, DL-11, DL-15] Results and retry storms
*empty-list-divides-by-zero | no-queue | DL-8 weak | 4 of 4 errors are unclear
error-has-no-text | outage | DL-8 weak | 74 of 74 errors are unclear
error-is-reported-as-stored | outage | DL-11 broken | 74 of 184 sends say ok, but no broker
keeps-a-connection-after-a-timeout | late-responses | DL-11 broken | say ok, but no broker
stored-is-reported-as-error | response-lost | DL-11 broken | 1 of 49 sends fail, but were confirmed
*ok-without-storing | response-lost | DL-11 broken | 1 of 49 sends say ok, but no broker
concurrent-sends-share-the-message async | healthy | DL-11 broken | say ok, but no broker
two-results | keys-one-killed | DL-11 broken | 1 of 96 sends have several results
*retry-storm | outage | DL-15 broken | 74 of 184 sends make more than 30 attempts

# [DL-16] Crashes and hangs
empty-list-hangs | no-queue | DL-16 broken | prints no result within 15\.0 s | --timeout=15000
connects-without-a-timeout | one-gone | DL-16 broken | no result within 15\.0 s | --timeout=15000
hangs async | one-killed | DL-16 broken | prints no result within 15\.0 s | --timeout=15000
empty-list-ends-the-process | no-queue | DL-16 broken | exited with 1
*crashes | healthy | DL-16 broken | ended by signal 9
closes-stdout | healthy | DL-16 broken | closed its stdout
floods | healthy | DL-16 broken | wrote more than 16 MiB
fills-the-memory | healthy | DL-16 broken | used more than 80 MiB | --memory-limit=80
"""


def compiled(module):
    return os.path.join(COMPILED.name, module + ".pyc")


for module in "bugs", "client", "designs", "grpc_client", "surroundings":
    py_compile.compile(os.path.join(HERE, module + ".py"), compiled(module), doraise=True)


def client(*switches):
    return ["--", sys.executable, "-B", "-S", compiled("surroundings"), *switches]


def grpc_client(*switches):
    return ["--", sys.executable, "-B", compiled("grpc_client"), *switches]


def has_raw_sockets():
    try:
        socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_TCP).close()
        return True
    except PermissionError:
        return False


def has_ipv6():
    try:
        socket.create_server(("::1", 0), family=socket.AF_INET6).close()
        return True
    except OSError:
        return False


def is_judged(case, protocol):
    for_other_protocol = "remoting_only" if protocol == "gRPC" else "grpc_only"
    return for_other_protocol not in case and ("ipv6" not in case or has_ipv6())


def tries():
    """Yields again and again, until a busy machine has had enough time."""
    until = time.monotonic() + TIMEOUT
    while time.monotonic() < until:
        yield


def only(*cases):
    return [word for case in cases for word in ("--only", case)]


def case_of(*steps, **members):
    return {"id": "own", "title": "own", "requirement": "DL-4", "steps": steps, **members}


def violations_of(verdict):
    """For example {"DL-4 broken": "3 of 24 sends fail"}."""
    return {f"{one['requirement']} {one['grade']}": one["figure"] for one in verdict["violations"]}


def entries_in(file):
    """Those of the cases."""
    lines = content(file).splitlines()
    return [line for line in lines if not line.startswith(("#", "labels:"))]


class Checking(Scratch):
    fail_on = ("--fail-on", "weak")
    command = (SIDESTEP, "check")

    def path(self, name):
        return os.path.join(self.folder, name)

    def write(self, name, text):
        with open(self.path(name), "w", encoding="utf-8") as stream:
            stream.write(text)
        return self.path(name)

    def own_cases(self, *cases):
        return ["--cases", self.write("own.json", json.dumps(cases))]

    def own_case(self, *steps, **members):
        return self.own_cases(case_of(*steps, **members))

    def start(self, *arguments):
        """Checks start one after the other, else they would keep each other from judging. Each of
        their processes inherits SCRATCH."""
        if "--fail-on" not in arguments:
            arguments = (*self.fail_on, *arguments)
        with STARTING:
            process = self.enterContext(
                subprocess.Popen(
                    [*self.command, "--json", self.path("report.json"), *arguments],
                    text=True,
                    stdout=subprocess.PIPE,
                    stderr=subprocess.PIPE,
                    env=os.environ | {"SCRATCH": self.folder},
                )
            )
            self.addCleanup(process.kill)
            # the first line says that the program works
            select.select([process.stderr], [], [], 60)
        return process

    def processes(self):
        found = []
        for file in glob.glob("/proc/[0-9]*/environ"):
            try:
                with open(file, "rb") as stream:
                    if f"SCRATCH={self.folder}".encode() in stream.read().split(b"\0"):
                        found.append(int(file.split("/")[2]))
            except OSError:
                pass  # it has ended, or belongs to another user
        return found

    def once(self, *arguments):
        process = self.start(*arguments)
        self.out, self.err = process.communicate(timeout=TIMEOUT)
        self.assertTrue(eventually(lambda: not self.processes()), "a process is left behind")
        return process.returncode

    def report(self):
        return json.loads(content(self.path("report.json")))

    def verdicts(self):
        return {case["id"]: case for case in self.report()["cases"]}

    def check(self, code, *arguments):
        """Runs the check until the machine lets it judge, and returns the verdicts."""
        for _ in tries():
            got = self.once(*arguments)
            if "too busy for some cases" not in self.out:
                break
        self.assertEqual(got, code, self.out + self.err)
        return self.verdicts()

    def expect_good_in_every_case(self, *program, protocol="remoting"):
        """Runs again only the cases for which the machine was too busy."""
        grades = {}
        again = []
        for _ in tries():
            code = self.once(*only(*again), *program)
            self.assertEqual(self.report()["protocol"], protocol)
            grades |= {name: one["grade"] for name, one in self.verdicts().items()}
            again = [name for name, one in self.verdicts().items() if one["figures"] == TOO_BUSY]
            self.assertEqual(code, 2 if again else 0, self.out)
            if not again:
                break
        expected = {
            one["id"]: "good" if is_judged(one, protocol) else "not judged" for one in CASES
        }
        self.assertEqual(grades, expected, self.out)

    def expect_good(self, *arguments, protocol="remoting", not_judged=()):
        verdicts = self.check(0, *arguments)
        self.assertEqual(self.report()["protocol"], protocol)
        self.assertEqual(
            {name: one["grade"] for name, one in verdicts.items()},
            {name: "not judged" if name in not_judged else "good" for name in verdicts},
            self.out,
        )
        return verdicts

    def expect_caught(self, program, case, violation, figure, *options):
        verdict = self.check(1, "--only", case, *options, *program)[case]
        figures = violations_of(verdict)
        self.assertRegex(figures.get(violation, ""), figure, self.out)
        self.assertEqual(verdict["grade"], violation.split()[1], self.out)
        self.assertNotRegex(self.out, "Instead: .*\n  \n", "the advice has a foreign paragraph")

    def all_reports(self):
        """The options for the reports besides the text and the JSON."""
        return [f"--{kind}={self.path(kind)}" for kind in ("junit", "markdown", "html")]

    def expect_in_all_reports(self, words):
        self.assertIn(words, self.out)
        for name in "report.json", "junit", "markdown", "html":
            self.assertIn(words, content(self.path(name)), name)

    def expect_refused(self, words, *arguments):
        self.assertEqual(self.once(*arguments), 2, self.out + self.err)
        self.assertIn(words, self.err)
        self.assertEqual(self.out, "")


class Bugs(Checking):
    @unittest.skipUnless(has_raw_sockets(), "needs the right CAP_NET_RAW")
    @long
    def test_redials_a_dead_broker(self):
        program = client("redials-a-dead-broker")
        self.expect_caught(program, "all-down-one-back", "DL-30 weak", "sends cause connects")

    def test_reports_that_it_cannot_count_refused_connects(self):
        if has_raw_sockets():
            drop = "setpriv --bounding-set -net_raw --inh-caps -net_raw"
            self.command = (*drop.split(), *self.command)
        self.expect_good(*only("one-killed"), *self.all_reports(), *client())
        self.expect_in_all_reports("not available: counting refused connects")

    @unittest.skipUnless(has_ipv6(), "needs the address ::1")
    def test_splits_an_address_at_its_first_colon(self):
        """[DL-31]"""
        program = client("splits-an-address-at-its-first-colon")
        self.expect_caught(program, "ipv6", "DL-31 weak", "fails each of its first 6 sends")

    @long
    @needs_grpc
    def test_grpc_waits_for_settings_for_ever(self):
        """[DL-33]"""
        program = grpc_client("waits-for-settings-for-ever")
        words = "prints no result"
        self.expect_caught(program, "telemetry-fails", "DL-33 weak", words, "--timeout=15000")

    @needs_grpc
    def test_grpc_crashes_without_settings(self):
        for bug, words in [
            ("panics-without-settings", "exited with 2"),
            ("catches-a-panic-without-settings", "fails each of its first 6 sends"),
            ("is-killed-without-settings", "ended by signal 9"),
        ]:
            self.expect_caught(grpc_client(bug), "telemetry-fails", "DL-33 weak", words)

    @long
    def test_the_report_omits_the_steps_after_a_missed_route(self):
        program = client("overlooks-that-a-broker-leaves")
        self.expect_caught(program, "broker-returns", "DL-7 broken", "still use the old route")
        self.assertIn("The program sends 1000 messages.\n  All faults end", self.out)

    def test_no_retry_is_advised_while_no_broker_is_down(self):
        for bug, case, violation in [
            ("fails-after-the-warm-up", "shutdown", "DL-21 weak"),
            ("works-only-in-the-first-process", "one-killed", "DL-21 broken"),
        ]:
            self.expect_caught(client(bug), case, violation, "fail")
            self.assertNotIn("retry at another broker", self.out)

    @long
    def test_the_bugs_of_the_rare_cases_affect_no_other_case(self):
        bugs = (
            "leaves-a-thread-running",
            "splits-an-address-at-its-first-colon",
            "no-retry-after-go-away",
            "keeps-an-address-until-it-refuses",
        )
        self.expect_good(*only("healthy", "one-killed", "new-address", "keys"), *client(*bugs))

    def test_a_client_that_sends_only_to_slaves_gets_a_grade_and_the_right_advice(self):
        [verdict] = self.check(1, *only("one-killed"), *client("sends-only-to-slaves")).values()
        self.assertEqual(list(violations_of(verdict)), ["DL-1 broken"])
        self.assertRegex(self.out, "reached [abc]-slave/")

    @long
    def test_a_connect_to_a_name_server_uses_up_the_time(self):
        program = client("connect-to-a-name-server-uses-up-the-time")
        verdict = self.check(1, *MORE_CASES, *program)["name-server-gone"]
        self.assertIn("each of its first 6 sends", violations_of(verdict)["DL-24 broken"])

    @needs_grpc
    def test_grpc_retry_takes_the_next_queue(self):
        program = grpc_client("retry-takes-the-next-queue")
        # Concurrent sends share the counter, so they may be lucky. Then the next step fails.
        self.expect_caught(program, "one-killed", "DL-4 broken", "of (120|144) sends fail")

    @needs_grpc
    def test_grpc_compresses_twice(self):
        program = grpc_client("gzips-twice")
        self.expect_caught(program, "one-unavailable", "DL-19 broken", "arrive with another body")

    @long
    @needs_grpc
    def test_grpc_always_one_broker(self):
        program = grpc_client("always-the-first-queue")
        self.expect_caught(program, "healthy", "DL-12 weak", "1 of 3 brokers are used")

    @long
    @needs_grpc
    def test_grpc_with_tls_no_retry_after_busy(self):
        program = grpc_client("tls", "no-retry-after-busy")
        self.expect_caught(program, "one-busy", "DL-3 weak", "of 120 sends fail")


def test_of_bug(line):
    switches, *row = line.lstrip("*").split(" | ")

    def test(self):
        self.expect_caught(client(*switches.split()), *row)

    name = f"{switches}_in_{row[0]}".replace("-", "_").replace(" ", "_")
    return name, test if line.startswith("*") else long(test)


for number, line in enumerate(line for line in BUGS.splitlines() if "|" in line):
    name, test = test_of_bug(line)
    setattr(Bugs, f"test_{number:03}_{name}", test)


class AllGood(Checking):
    FAULTS = only(
        "one-killed",
        "one-frozen",
        "one-busy",
        "one-resets",
        "dropped-connection",
        "no-queue",
        "keys",
    )

    @long
    def test_the_plain_client(self):
        self.expect_good_in_every_case(*client())

    @long
    def test_random_queues_results_in_any_order_and_logs_on_stdout(self):
        self.expect_good_in_every_case(*client("random-queues", "async", "logs-on-stdout"))

    @long
    @needs_grpc
    def test_grpc(self):
        self.expect_good_in_every_case(*grpc_client(), protocol="gRPC")

    @needs_grpc
    def test_grpc_with_gzip(self):
        self.expect_good(*only("one-killed"), *grpc_client("gzips", "async"), protocol="gRPC")

    @needs_grpc
    def test_grpc_with_telemetry(self):
        """[DL-33]"""
        for way in (
            "waits-for-settings",
            "exits-without-settings",
            "fails-each-send-without-settings",
        ):
            self.expect_good(*only("telemetry-fails"), *grpc_client(way), protocol="gRPC")

    @long
    def test_the_cases_that_are_not_built_in(self):
        self.expect_good(*MORE_CASES, *client())

    @needs_grpc
    @long
    def test_grpc_with_tls(self):
        self.expect_good(*self.FAULTS, *grpc_client("tls"), protocol="gRPC")

    @long
    def test_the_binary_header_on_the_vip_port(self):
        self.expect_good(*self.FAULTS, *client("binary-header", "vip-port"))

    @long
    def test_tls(self):
        self.expect_good(*self.FAULTS, *client("tls"))

    def test_a_client_that_lacks_features(self):
        optional = ["keys", "two-name-servers"]
        program = client("no-keys", "one-name-server")
        self.expect_good(*only(*optional, "one-killed"), *program, not_judged=optional)
        self.assertIn("this client has no keys", self.out)

    def test_only_one_case_needs_host_names(self):
        verdicts = self.expect_good(*only("pieces"), *client())
        self.assertTrue(verdicts["pieces"]["definition"]["host_names"])
        self.expect_good(*only("pieces"), *client("takes-no-host-names"))

    def test_an_old_release_is_not_told_to_go_away(self):
        self.expect_good(*only("one-stopping"), *client("old-release", "no-retry-after-go-away"))

    def test_a_client_for_4x_needs_an_option(self):
        program = client("reads-only-routes-of4x")
        self.expect_good("--routes", "4.x", *only("one-killed"), *program)
        self.expect_refused("pass --routes 4.x", *only("one-killed"), *program)

    def test_garbage_hurts_no_server(self):
        self.expect_good(*self.own_case(START, SEND, SEND), *client("writes-garbage"))


class NoFalseAlarms(Checking):
    def test_a_failure_that_does_not_repeat_is_reported_saved_and_listed(self):
        files = "--out", self.path("saved"), "--write-known-failures", self.path("known")
        arguments = *self.own_case(START, REST, SEND), *files, *self.all_reports()
        for _ in tries():  # on a busy machine the first run may not count
            self.expect_good(*arguments, *client("fails-in-the-first-run"))
            os.rmdir(self.path("has-failed"))
            if "a run was weak" in self.out:
                break
        self.expect_in_all_reports("a run was weak: 1 of 6 sends fail")
        self.assertIn("bad luck", content(self.path("saved/own.forgiven-1.log")))
        self.assertIn('"id":"own"', content(self.path("saved/own.json")))
        self.assertEqual(entries_in(self.path("known")), ["own weak DL-4 failed=1"])

    def test_a_first_start_that_fails_is_repeated(self):
        self.expect_good(*only("shutdown"), *client("fails-its-first-start"))

    def test_a_result_with_a_log_line_in_its_midst_is_read(self):
        self.expect_good(*only("one-killed", "no-queue"), *client("log-tears-results"))

    def test_a_log_is_not_taken_for_a_torn_result(self):
        self.expect_good(*self.own_case(START, SEND), *client("log-looks-like-a-torn-result"))

    @long
    def test_a_result_that_cannot_be_read_is_not_a_hang(self):
        arguments = "--timeout=15000", *self.own_case(START, SEND), *client("log-hides-a-result")
        self.assertEqual(self.once(*arguments), 2, self.out + self.err)
        self.assertIn("Print each result with one write", self.out)
        self.assertIn("INFO heartbeatok msg-14", self.out)

    def test_a_failure_in_the_warm_up_is_excused(self):
        fault = {"do": "state", "servers": ["a", "b", "c"], "state": "busy", "once": True}
        self.expect_good(*self.own_case(fault, START, REST, SEND), *client("never-retries"))

    def expect_nothing_broken(self, design):
        cases = only(
            "healthy",
            "many-queues",
            "fair-shares",
            "recovers",
            "slow-recovers",
            "all-down-one-back",
        )
        self.check(0, "--fail-on", "broken", *cases, *client(design))

    @long
    def test_each_design_follows_a_single_change_of_the_route(self):
        """[DL-7] Even if it stays at a queue, or prefers the broker that has never left."""
        cases = only(
            "broker-joins", "broker-returns", "master-returns", "queues-return", "writable-again"
        )
        for design in "sticky", "two-choices", "outlier-ejection":
            self.expect_good(*cases, *client(design))

    @long
    def test_a_sticky_queue_is_not_broken(self):
        self.expect_nothing_broken("sticky")
        self.assertEqual(self.verdicts()["healthy"]["grade"], "weak")

    @long
    def test_the_better_of_two_brokers_is_not_broken(self):
        self.expect_nothing_broken("two-choices")

    @long
    def test_outlier_ejection_is_not_broken(self):
        self.expect_nothing_broken("outlier-ejection")

    @long
    def test_a_dropped_connection_may_be_replaced_late(self):
        """[DL-17] The client returns to the broker after 50 s."""
        verdicts = self.expect_good(*only("dropped-connection"), *client("isolates-too-long"))
        self.assertRegex(verdicts["dropped-connection"]["figures"], "gets a message after [56]")

    def test_a_third_of_the_throughput_may_be_lost(self):
        """[DL-13] Three sends wait for 0.7 s each, within 6.1 s."""
        slow = {"do": "state", "servers": ["a", "b", "c"], "state": "slow"}
        send = {"do": "send", "count": 3, "pause": 2000, "expect": ["fast"]}
        self.expect_good(*self.own_case(START, REST, slow, send), *client())

    def test_a_timeout_may_end_during_the_latency_of_a_burst(self):
        """[DL-14]"""
        case = self.own_case(START, REST, SEND | {"at_once": True})
        self.expect_good(*case, *client("misses-late-oks-of-a-burst"))
        self.expect_caught(client("misses-the-oks-of-a-burst"), "own", "DL-14 broken", "OK", *case)

    def test_a_case_that_is_at_most_weak_has_one_requirement_for_its_failed_sends(self):
        """Otherwise its entry would depend on whether 89 or 90 % of them fail."""
        busy = {"do": "state", "servers": ["a"], "state": "busy"}
        steps = START, busy, SEND | {"count": 120, "pause": 1}
        case = self.own_case(*steps, requirement="DL-3", at_most="weak")
        verdict = self.check(1, *case, *client("pauses-after-busy"))["own"]
        self.assertEqual(list(violations_of(verdict)), ["DL-3 weak"])

    def test_a_tracer_may_sample_a_rare_retry(self):
        """[DL-37]"""
        self.expect_good(*only("one-errs"), *client("samples-one-retry", "never-avoids-a-broker"))

    def test_blocking_sends_need_not_remember_their_brokers(self):
        self.expect_good(*only("two-killed"), *client("retry-avoids-only-the-last-broker"))

    def test_a_pool_that_fills_slowly_is_not_a_leak(self):
        self.expect_good(*only("one-unavailable", "pieces"), *client("fills-a-pool"))

    def test_a_machine_that_recovers_resets_its_old_connections(self):
        """Also if the client's acknowledgement of the last response was lost."""
        route = {"do": "route", "brokers": [{"broker": "a"}]}
        gone = {"do": "state", "servers": ["a"], "state": "gone"}
        case = self.own_case(route, START, gone, {"do": "send", "count": 1})
        self.expect_good(*case, *client("keeps-a-connection-after-a-timeout"))

    @long
    def test_a_server_gets_its_port_back_while_other_programs_start(self):
        returns = [{"do": "state", "servers": ["a"], "state": name} for name in ("gone", "healthy")]
        cases = [
            case_of(*steps, START, SEND, id=f"own-{number}")
            for number, steps in enumerate([returns * 400, [START | {"warm_up": 0}] * 20] * 6)
        ]
        self.once("--jobs", "8", *self.own_cases(*cases), *client())
        self.assertIn(" 0 weak, 0 broken", self.out, self.err)

    @long
    def test_a_program_that_waits_for_a_processor_is_not_judged(self):
        self.assertEqual(
            self.once(*self.own_case(START, SEND | {"expect": ["fast"]}), *client("is-starved")),
            2,
            self.out + self.err,
        )
        self.assertEqual(self.verdicts()["own"]["figures"], TOO_BUSY)

    @long
    def test_a_case_for_which_the_machine_was_too_busy_is_repeated_alone(self):
        code = self.once(*self.own_case(START, SEND), *client("is-starved-in-four-runs"))
        self.assertEqual(code, 0, self.out + self.err)
        self.assertIn("too busy for own. Repeating it alone", self.err)
        self.assertEqual(self.verdicts()["own"]["grade"], "good")
        self.assertGreaterEqual(self.out.count("forgiven: own: a run was discarded"), 4)

    @long
    def test_servers_that_stand_still_do_not_count_against_the_program(self):
        self.assertEqual(
            self.once("--allow-skips", *self.own_case(START, SEND), *client("stops-the-check")),
            2,
            self.out + self.err,
        )
        self.assertEqual(self.verdicts()["own"]["figures"], TOO_BUSY)


class NoFalsePasses(Checking):
    fail_on = ()
    JUDGED = case_of(START, SEND | {"expect": []}, id="judged")
    MAY_BE_BROKEN = case_of(START, SEND | {"grade": "broken"}, id="may-be-broken")
    MAY_BE_WEAK = case_of(START, SEND | {"expect": ["fast"]}, id="may-be-weak")

    def expect_inconclusive(self, words, *arguments):
        reports = "--junit", self.path("junit.xml"), "--markdown", self.path("md")
        self.assertEqual(self.once(*reports, *arguments), 2, self.out + self.err)
        for report in self.out, content(self.path("junit.xml")), content(self.path("md")):
            self.assertIn("inconclusive", report)
            self.assertIn(words, report)

    def test_one_false_ok_or_damaged_message_decides(self):
        for bug, violation in [
            ("loses-a-message-in-the-first-run", "DL-11 broken"),
            ("damages-a-message-in-the-first-run", "DL-19 broken"),
        ]:
            case = self.own_case(START, SEND, at_most="weak")
            self.assertEqual(self.once(*case, *client(bug)), 1, self.out + self.err)
            self.assertIn(violation, violations_of(self.verdicts()["own"]))

    def test_the_reports_say_if_the_sends_never_overlapped(self):
        case = self.own_case(START, SEND | {"count": 200, "at_once": True})
        self.expect_good(*case, *self.all_reports(), *client())
        self.expect_in_all_reports("the sends never overlapped")
        self.expect_good(*case, *client("async"))
        self.assertNotIn("overlapped", self.out)

    def test_a_colon_or_a_tab_after_the_body_hides_no_leak(self):
        for slip in "colon-after-the-body", "tabs-between-the-words":
            program = client("leaks-failed-connections", slip)
            self.expect_caught(program, "one-resets", "DL-20 broken", "48 sends leave connections")

    def test_a_second_result_in_another_format_is_not_overlooked(self):
        program = client("two-results", "full-stop-after-ok")
        self.expect_inconclusive("a result cannot be read", *self.own_case(START, SEND), *program)
        self.assertIn("such as: ok msg-3.\n", self.out)

    def test_a_single_error_with_a_comma_is_not_judged(self):
        program = client("never-retries", "comma-after-a-failed-body")
        self.expect_inconclusive("a result cannot be read", *only("only-broker-blips"), *program)

    @long
    def test_errors_in_another_format_are_not_judged(self):
        for slip, line in [
            ("comma-after-a-failed-body", r"error msg-\d+, "),
            ("colon-after-error", r"Error: msg-\d+ "),
        ]:
            arguments = "--timeout=15000", *only("one-resets")
            program = client("leaks-failed-connections", slip)
            self.expect_inconclusive("a result cannot be read", *arguments, *program)
            self.assertRegex(self.out, line)

    def test_a_check_that_judges_nothing_is_inconclusive(self):
        arguments = "--allow-skips", *only("keys"), *client("no-keys")
        self.expect_inconclusive("no case was judged", *arguments)

    @long
    def test_a_skipped_case_that_may_be_broken_is_never_accepted(self):
        cases = self.own_cases(self.JUDGED, self.MAY_BE_BROKEN)
        arguments = "--allow-skips", *cases, *client("is-starved", "times-out")
        self.expect_inconclusive("may fail the check: may-be-broken", *arguments)

    @long
    def test_a_skipped_case_that_may_be_weak_is_accepted_on_request(self):
        arguments = *self.own_cases(self.JUDGED, self.MAY_BE_WEAK), *client("is-starved")
        self.expect_inconclusive("you can also pass --allow-skips", *arguments)
        self.assertEqual(self.once("--allow-skips", *arguments), 0, self.out)

    @long
    def test_most_cases_must_be_judged(self):
        arguments = "--allow-skips", *self.own_cases(self.MAY_BE_WEAK), *client("is-starved")
        self.expect_inconclusive("fewer than half were judged", *arguments)


class KnownFailures(Checking):
    fail_on = ("--fail-on", "broken")
    BLIP = only("only-broker-blips")  # weak without retries

    def known(self, text):
        return "--known-failures", self.write("known", text)

    def test_a_written_list_accepts_the_client_and_nothing_worse(self):
        cases = [*self.BLIP, *only("one-killed", "no-queue")]
        bugs = "never-retries", "never-avoids-a-broker"  # so exactly a third of the sends fail
        self.check(1, *cases, "--write-known-failures", self.path("new"), *client(*bugs))
        entries = entries_in(self.path("new"))
        self.assertEqual(
            entries, ["one-killed broken DL-4 failed=48", "only-broker-blips weak DL-3 failed=1"]
        )
        known = "--known-failures", self.path("new")
        self.check(0, *cases, *known, *self.all_reports(), *client(*bugs))
        self.assertIn("weak (known): only-broker-blips", self.out)
        self.assertIn("<skipped", content(self.path("junit")))
        self.check(1, *cases, *known, *client(*bugs, "empty-list-divides-by-zero"))
        self.assertIn("weak: a topic is unknown", self.out)

    def test_a_grade_accepts_no_worse_one(self):
        known = self.known("# a comment\n\n  one-killed weak  # why\n")
        self.check(1, *only("one-killed"), *known, *self.all_reports(), *client("never-retries"))
        self.expect_in_all_reports("worse than its entry: one-killed broken")

    def test_a_loss_of_data_needs_an_entry_that_names_it(self):
        for word, other, bugs in [
            ("false-ok DL-11", "damaged", ["never-retries", "error-is-reported-as-stored"]),
            ("damaged DL-19", "false-ok", ["retry-appends-to-the-body"]),
            ("relabelled DL-37", "false-ok", ["retry-loses-its-tag"]),
        ]:
            write = "--write-known-failures", self.path("new")
            known = self.known(f"only-broker-blips broken {other}")
            self.check(1, *self.BLIP, *known, *write, *client(*bugs))
            self.assertEqual(
                entries_in(self.path("new")), [f"only-broker-blips broken {word} failed=0"]
            )
            self.check(0, *self.BLIP, "--known-failures", self.path("new"), *client(*bugs))

    def test_a_listed_label_hides_no_corrupt_body(self):
        """[DL-19, DL-37] Not even beside shared ids, for which the entry names DL-19."""
        case = only("one-unavailable")
        for name, bugs in [
            ("DL-37", ["retry-changes-a-property"]),
            ("DL-19 DL-37", ["retry-changes-a-property", "all-messages-share-an-id"]),
        ]:
            write = "--write-known-failures", self.path(name)
            self.check(1, *case, *write, *client(*bugs))
            self.assertIn("`relabelled DL-37` accepts no other damage", self.out)
            entry = f"one-unavailable broken relabelled {name} failed=0"
            self.assertEqual(entries_in(self.path(name)), [entry])
            gate = *case, "--known-failures", self.path(name)
            self.check(0, *gate, *client(*bugs))
            self.check(1, *gate, *client(*bugs, "retry-compresses-again"))
            self.assertIn("worse than its entry: one-unavailable broken damaged ", self.out)

    def test_a_stored_list_that_calls_a_lost_label_damage_keeps_its_verdict(self):
        """[DL-37]"""
        for words, code in [
            ("damaged DL-19 failed=0", 0),
            ("damaged failed=0", 0),
            ("damaged", 0),
            ("DL-19 failed=0", 1),
        ]:
            known = self.known(f"labels: tag key property\none-unavailable broken {words}\n")
            self.check(code, *only("one-unavailable"), *known, *client("retry-loses-a-property"))
            self.assertIn("its entry: one-unavailable broken relabelled DL-37 failed=0", self.out)

    def test_a_listed_corrupt_body_hides_no_lost_label_in_another_case(self):
        known = self.known("one-unavailable broken damaged DL-19 failed=0")
        gate = *only("one-unavailable", "response-lost"), *known
        self.check(0, *gate, *client("retry-compresses-again"))
        self.check(1, *gate, *client("retry-compresses-again", "retry-loses-a-property"))
        self.assertIn("not in the list: response-lost broken relabelled DL-37", self.out)

    def test_a_list_may_name_only_the_requirements_of_the_specification(self):
        page = content(os.path.join(ROOT, "spec", "check.md"))
        ids = re.findall(r"^- \*\*(DL-\d+)\*\*", page, re.MULTILINE)
        self.check(0, *self.BLIP, *self.known(f"keys weak {' '.join(ids)}"), *client())
        for number in len(ids) + 1, 99:
            entry = f"keys weak DL-{number}"
            words = f'line 1: "{entry}": DL-{number} is not in spec/check.md'
            self.expect_refused(words, *self.BLIP, *self.known(entry), *client())

    def test_a_written_entry_accepts_no_clear_rise_of_failed_sends(self):
        for case, bugs, regression in [
            ("one-busy", ["no-retry-after-busy"], "never-avoids-a-broker"),
            ("two-killed", ["async", "retry-avoids-only-the-last-broker"], "one-attempt-too-few"),
        ]:
            self.check(0, *only(case), "--write-known-failures", self.path(case), *client(*bugs))
            gate = *only(case), "--known-failures", self.path(case), *self.all_reports()
            self.check(0, *gate, *client(*bugs))
            self.check(1, *gate, *client(*bugs, regression))
            self.expect_in_all_reports(f"worse than its entry: {case} weak DL-")

    def test_the_margin_is_a_half_and_eight_sends(self):
        """A third of the 120 sends fail."""
        program = client("no-retry-after-busy", "never-avoids-a-broker")
        for figure, code in ("failed=21", 1), ("", 0), ("failed=22", 0):
            known = self.known(f"one-busy weak {figure}")
            verdicts = self.check(code, *only("one-busy"), *known, *self.all_reports(), *program)
        words = (
            "within its entry: one-busy weak DL-3 failed=40 (listed as: one-busy weak failed=22)"
        )
        for report in self.out, *(content(self.path(k)) for k in ("junit", "markdown", "html")):
            self.assertIn(words, report)
        self.assertEqual(verdicts["one-busy"]["failed_sends"], 40)
        self.assertEqual(verdicts["one-busy"]["entry"], "one-busy weak failed=22")

    def test_an_entry_accepts_no_other_requirement(self):
        bug = "order-of-the-route-decides-about-a-key"
        self.check(0, *only("keys"), "--write-known-failures", self.path("new"), *client(bug))
        self.assertEqual(entries_in(self.path("new")), ["keys weak DL-34 failed=0"])
        gate = *only("keys"), "--known-failures", self.path("new"), *self.all_reports()
        self.check(1, *gate, *client(bug, "all-keys-share-a-queue"))
        self.expect_in_all_reports("worse than its entry: keys weak DL-34 DL-35 failed=0")
        self.expect_in_all_reports("the keys go to 1 queue")
        self.expect_in_all_reports("if the route has another order")

    def test_the_repair_of_moving_keys_may_reveal_that_they_depend_on_the_order(self):
        known = self.known("keys broken DL-9 failed=0")
        self.check(0, *only("keys"), *known, *client("order-of-the-route-decides-about-a-key"))

    def test_a_requirement_that_only_one_run_violates_is_forgiven_and_listed(self):
        case = self.own_case(START, SEND | {"count": 24, "grade": "broken"})
        files = *self.known("own broken DL-4"), "--write-known-failures", self.path("new")
        program = client("fails-six-sends", "has-two-results-in-the-first-run")
        self.check(0, *case, *files, *program)
        self.assertEqual(entries_in(self.path("new")), ["own broken DL-11 DL-4 failed=6"])

    def test_entries_that_rise_together_fail_the_gate(self):
        """A third of the sends fail in each case: 24."""
        busy = {"do": "state", "servers": ["a"], "state": "busy"}
        steps = START, busy, SEND | {"count": 72, "pause": 1}
        cases = self.own_cases(*(case_of(*steps, id=name) for name in "abcd"))
        program = client("never-retries", "never-avoids-a-broker")

        def gate(code, *entries):
            known = self.known("".join(f"{n} weak {e}\n" for n, e in zip("abcd", entries)))
            self.check(code, *cases, *known, *self.all_reports(), *program)

        gate(1, *3 * ["DL-4 failed=14"], "DL-4 failed=72")
        self.expect_in_all_reports("have risen from 42 to 72 in the sum of a, b, c")
        gate(1, *3 * ["DL-4 failed=14"], "DL-4 failed=23")
        gate(0, *3 * ["DL-4 failed=15"], "DL-4 failed=24")
        gate(0, *2 * ["DL-4 failed=11"], *2 * ["failed=11"])

    def test_files_of_earlier_builds_keep_their_verdicts(self):
        """Their entries name no requirements, and their cases name DL-9 for DL-36."""
        keys = {"topics": ["OrderedTopic"], "keys": ["k1", "k2", "k3", "k7"], "expect": ["stored"]}
        saved = self.own_case(START, SEND | keys, id="keys", requirement="DL-9")
        self.check(1, *saved, *self.known(""), *client("keys-throw"))
        for entry in "keys weak", "keys weak failed=6\nlabels: tag", "keys weak DL-36 failed=6":
            self.check(0, *saved, *self.known(entry), *client("keys-throw"))
        bugs = "order-of-the-route-decides-about-a-key", "all-keys-share-a-queue"
        self.check(0, *only("keys"), *self.known("keys weak failed=0"), *client(*bugs))

    def test_an_error_in_a_list_names_its_line(self):
        for line in "<<<<<<< HEAD", "Keys Weak", "keys weak DL-":
            known = self.known(f"# ours\r\npieces weak\r\npieces weak\r\n\r\n{line}\r\n")
            self.expect_refused(f'known: line 5: "{line}": ', *known, *client())

    def test_a_crash_does_not_lower_the_number_of_failed_sends(self):
        known = self.known("one-killed broken failed=40")
        self.check(1, *only("one-killed"), *known, *client("crashes"))
        self.assertIn("worse than its entry: one-killed broken DL-16 failed=1144 ", self.out)

    def test_a_crash_after_the_faults_is_worse_than_an_entry(self):
        known = self.known("one-resets broken failed=0")
        self.check(0, *only("one-resets"), *known, *client("leaks-failed-connections"))
        program = client("leaks-failed-connections", "crashes-after-an-outage")
        self.check(1, *only("one-resets"), *known, *program)
        self.assertIn("worse than its entry: one-resets broken DL-16 DL-20 failed=1000", self.out)

    def test_a_short_case_has_a_smaller_margin(self):
        case = self.own_case(START, SEND | {"count": 6})
        for figure, code in ("failed=0", 1), ("failed=1", 0):
            known = self.known(f"own broken {figure}")
            self.check(code, *case, *known, *client("fails-six-sends"))
            self.assertIn("own weak DL-4 failed=6", self.out)

    def test_an_unsupported_case_needs_an_entry(self):
        arguments = *only("rare-keys", "pieces"), *self.all_reports(), *client("no-keys")
        self.check(1, *self.known("rare-keys broken"), *arguments)
        write = "--write-known-failures", self.path("known")
        self.check(1, *self.known(""), *write, *arguments)
        self.expect_in_all_reports("not in the list: rare-keys unsupported")
        self.assertEqual(entries_in(self.path("known")), ["rare-keys unsupported"])
        known = "--known-failures", self.path("known")
        self.check(0, *known, *arguments)
        self.check(0, *known, *only("rare-keys"), *client())
        self.assertIn("better than its entry: rare-keys good", self.out)
        self.check(1, *known, *only("rare-keys"), *client("keys-throw"))

    def test_a_program_must_go_on_sending_its_labels(self):
        """[DL-37]"""
        self.check(0, *self.BLIP, "--write-known-failures", self.path("new"), *client())
        self.assertIn("labels: tag key property\n", content(self.path("new")))
        self.assertNotIn("no message had", self.out)
        arguments = *self.BLIP, *self.all_reports(), *client("no-labels")
        self.check(1, "--known-failures", self.path("new"), *arguments)
        self.expect_in_all_reports("no message has a tag or key or property any more")
        self.assertIn("the client loses it", self.out)
        self.assertNotIn("give each message", self.out.lower())
        self.check(0, *self.known(""), *arguments)
        self.expect_in_all_reports("not tested: no message had a tag or key or property")
        self.check(0, "--write-known-failures", self.path("new"), *arguments)
        self.assertIn("labels: tag key property\n", content(self.path("new")))

    def test_writing_a_list_keeps_a_link_to_it(self):
        os.symlink(self.write("list", "# ours\n"), self.path("link"))
        write = "--write-known-failures", self.path("link")
        self.check(0, *self.BLIP, *write, *client("never-retries"))
        self.assertEqual(entries_in(self.path("list")), ["only-broker-blips weak DL-3 failed=1"])

    def test_a_partial_run_keeps_the_other_entries_and_all_comments(self):
        old = "# ours\nkeys  broken # later\nonly-broker-blips weak failed=9  # why\n\n# end\n"
        write = "--write-known-failures", self.write("list", old)
        self.check(0, *self.BLIP, *write, *client("never-retries", "no-labels"))
        self.assertEqual(content(self.path("list")), old.replace("failed=9", "DL-3 failed=1"))

    def test_files_and_output_from_windows(self):
        case = self.write("own.json", "\ufeff" + json.dumps([case_of(START, SEND)]))
        known = self.known("\ufeff# an old line end\rown weak failed=2\r\n")
        with open(self.path("known"), "ab") as stream:
            stream.write("# déjà vu\r\n".encode("cp1252"))
        self.check(0, "--cases", case, *known, *client("begins-with-a-byte-order-mark"))
        self.assertIn("(listed as: own weak failed=2)", self.out)
        for option, text in [
            ("--known-failures", "keys weak\n"),
            ("--write-known-failures", "keys weak\n"),
            ("--cases", "[]"),
        ]:
            for encoding in "utf-16", "utf-16-be":
                with open(self.path("wide"), "w", encoding=encoding) as stream:
                    stream.write(text)
                self.expect_refused("wide: is not UTF-8", option, self.path("wide"), *client())

    def test_a_case_that_is_better_than_its_entry_fails_nothing(self):
        known = self.known("only-broker-blips weak\nkeys broken  # why")
        write = "--write-known-failures", self.path("known")
        self.check(0, *self.BLIP, *known, *write, *self.all_reports(), *client())
        self.expect_in_all_reports("better than its entry: only-broker-blips good")
        self.assertEqual(entries_in(self.path("known")), ["keys broken  # why"], "not judged")


class Command(Checking):
    def test_each_report_explains_the_failure(self):
        self.check(
            1,
            *only("healthy", "one-killed", "no-queue"),
            "--junit",
            self.path("junit.xml"),
            "--markdown",
            self.path("md"),
            "--html",
            self.path("html"),
            *client("retry-takes-the-next-queue"),
        )
        suite = xml.parse(self.path("junit.xml")).find("testsuite")
        self.assertEqual(
            [suite.get(name) for name in ("tests", "failures", "skipped")], ["3", "1", "0"]
        )
        for report in (
            self.out,
            suite.findtext("testcase[@name='one-killed']/failure"),
            content(self.path("md")),
            content(self.path("html")),
        ):
            for words in (
                "Broker a is killed",
                "of 24 sends fail",
                "Connection refused",
                "Required by DL-4: no send fails",
                "retry at another broker",
            ):
                self.assertIn(words, report)
        for report in self.out, content(self.path("md")), content(self.path("html")):
            self.assertIn("2 good, 0 weak, 1 broken", report)
            self.assertLess(report.index("Connection refused"), report.rindex("no-queue"))
        self.assertRegex(
            self.out, r"For example, at [\d.]+ s: msg-\d+ was read by no broker; error"
        )
        self.assertIn("1 of 3 cases are done", self.err)

    def test_a_requirement_shows_each_of_its_symptoms(self):
        bugs = "retry-loses-its-tag", "retry-appends-to-the-body", "all-messages-share-an-id"
        program = client(*bugs)
        self.check(1, *only("response-lost"), *self.all_reports(), *program)
        self.expect_in_all_reports("in a retry: the tag TagA")
        self.expect_in_all_reports("arrive with another body")
        self.expect_in_all_reports("have the id of another one")

    def test_the_headline_of_keys_counts_all_three_steps(self):
        verdict = self.check(1, *only("keys"), *client("negative-hash-of-a-key"))["keys"]
        failed = [int(count) for count in re.findall(r"\((\d+) of \d+ sends fail\)", self.out)]
        self.assertEqual(len(failed), 3, self.out)
        self.assertRegex(verdict["figures"], f"^{sum(failed)} of 48 sends fail")
        verdict = self.expect_good(*only("keys"), *client())["keys"]
        self.assertRegex(verdict["figures"], "^0 of 48 sends fail")

    def test_the_headline_of_keys_counts_failures_on_both_sides_of_a_good_step(self):
        program = client("fails-in-the-first-and-last-step-of-keys")
        verdict = self.check(1, *only("keys"), *program)["keys"]
        steps = re.findall(r"\((\d+ of \d+) sends fail\)", self.out)
        self.assertEqual(steps, ["1 of 24", "2 of 12"], self.out)
        self.assertRegex(verdict["figures"], "^3 of 36 sends fail")

    def test_the_steps_show_each_message_that_a_figure_counts(self):
        self.check(1, *only("keys"), *client("order-of-the-route-decides-about-a-key"))
        self.assertIn("36 of 72 messages leave", self.out)
        counts = re.findall(r"(\d+) (?:messages|of them) with keys", self.out)
        self.assertEqual(counts, ["24", "12", "12", "24"], self.out)

    def test_the_advice_for_a_busy_broker_and_its_rules_are_readable(self):
        program = client("retry-prefers-the-failed-broker")
        self.check(1, *only("one-busy"), "--html", self.path("html"), *program)
        self.assertIn("retry at another broker", self.out)
        rules = content(self.path("html")).partition("The rule of sidestep")[2]
        self.assertRegex(rules, "<ol><li><b>Standing:</b>.*?<ul><li>Refusing")
        self.assertNotRegex(rules, r"[`*]")

    def test_a_run_that_cannot_start_leaves_no_earlier_report(self):
        reports = "report.json", "junit", "markdown", "html"
        bad_list = "--known-failures", self.write("known", "keys")
        for arguments in ["--", "no-such-program"], [*bad_list, *client()]:
            for name in reports:
                self.write(name, "all is good")
            self.assertEqual(self.once(*self.all_reports(), *arguments), 2)
            self.assertEqual([content(self.path(name)) for name in reports], 4 * [""])
        self.expect_refused("is a list of known", "--html", bad_list[1], *bad_list, *client())
        self.assertEqual(content(bad_list[1]), "keys")

    def test_a_bug_is_printed_once(self):
        cases = only("pieces", "one-killed", "down-at-start", "no-queue")
        self.check(1, *cases, "--markdown", self.path("md"), *client("retry-takes-the-next-queue"))
        for report in self.out, content(self.path("md")):
            self.assertEqual(report.count("Instead:"), 1, report)
            self.assertIn("Also broken: down-at-start\n", report)
            self.assertIn("\ngood: pieces, no-queue\n", report)

    def test_no_healthy_send_is_evidence(self):
        self.check(1, *only("first-queue"), "--html", self.path("html"), *self.BUSY_IS_FINAL)
        self.assertIn("4 new processes start at 1 queue", self.out)
        self.assertNotIn("For example", self.out)
        self.assertNotIn('<rect class="bad"', content(self.path("html")))

    def test_texts_of_the_program_do_not_damage_a_report(self):
        self.check(
            1,
            *"--only one-killed --junit".split(),
            self.path("junit.xml"),
            "--markdown",
            self.path("md"),
            "--html",
            self.path("html"),
            *client("hostile-texts", "never-retries"),
        )
        for report in (
            self.out,
            content(self.path("md")),
            content(self.path("html")),
            content(self.path("junit.xml")),
        ):
            self.assertRegex(report, "log: .*hacked")
            self.assertNotRegex(report, "[\0-\x08\x0b-\x1f\ufffe]")
        self.assertNotRegex(content(self.path("html")), "<script|<img")
        self.assertNotIn(
            "<",
            "".join(row for row in content(self.path("md")).splitlines() if row.startswith("|")),
        )

    def test_no_text_of_a_case_is_a_command_for_github(self):
        send = SEND | {"grade": "broken"}
        case = self.own_case(START, send, title="first\n::error::second ##[error]third")
        for arguments in ["--list"], client("fails-after-the-warm-up"):
            self.once(*case, *arguments)
            self.assertIn(r"first\x0a::error::second \x23#[error]third", self.out)

    def test_the_time_line_hides_no_failure_and_each_step_has_its_count(self):
        program = client("async", "never-retries", "never-avoids-a-broker")
        self.check(1, *only("one-killed"), *self.all_reports(), *program)
        for name in "junit", "markdown", "html":
            self.assertRegex(content(self.path(name)), r"sends 24 .* \(\d+ of 24 sends fail\)")
            self.assertRegex(content(self.path(name)), r"sends 120 .* \(40 of 120 sends fail\)")
        self.expect_in_all_reports("48 of 144 sends fail")
        marks = re.findall(r"<title>msg-[^<]*; (ok|error) after", content(self.path("html")))
        self.assertEqual([word for word, _ in itertools.groupby(marks)], ["ok", "error"])

    def test_a_crash_costs_only_its_own_case(self):
        verdicts = self.check(
            1, *only("no-queue", "one-killed"), *client("empty-list-ends-the-process")
        )
        self.assertEqual(
            {name: one["grade"] for name, one in verdicts.items()},
            {"no-queue": "broken", "one-killed": "good"},
        )
        self.assertIn("log: no queue", self.out)

    def test_a_crash_before_the_first_send(self):
        case = self.own_case(
            {"do": "state", "servers": ["name-server"], "state": "killed"},
            START | {"warm_up": 0},
            {"do": "wait", "ms": 60000},
            SEND,
        )
        self.check(1, *case, "--html", self.path("html"), *client("needs-a-route-to-start"))
        self.assertEqual(list(violations_of(self.verdicts()["own"])), ["DL-16 broken"])

    def test_by_default_only_a_broken_case_fails(self):
        self.fail_on = ()
        self.check(0, "--only", "one-busy", *client("never-retries"))
        self.assertRegex(self.out.splitlines()[-2], "despite the weak cases.*--fail-on weak")
        self.check(1, *only("one-busy", "one-killed"), *client("never-retries"))
        self.assertNotIn("despite", self.out)

    def test_list(self):
        self.assertEqual(self.once("--list"), 0)
        listed = [line.split()[0] for line in self.out.splitlines()[1:]]
        self.assertEqual(listed, [case["id"] for case in CASES])
        self.expect_refused("COMMAND is required")

    def test_ctrl_c_gives_the_report_so_far(self):
        process = self.start(*only("no-queue", "turns-read-only"), *client())
        while "1 of 2 cases are done" not in process.stderr.readline():
            self.assertIsNone(process.poll())
        process.send_signal(signal.SIGINT)
        out, _ = process.communicate(timeout=30)
        self.assertEqual(process.returncode, 130)
        self.assertIn("1 good, 0 weak, 0 broken, 1 not judged", out)
        self.assertEqual(self.verdicts()["turns-read-only"]["figures"], "interrupted")

    @long
    def test_a_saved_failure_fails_until_the_bug_is_fixed(self):
        self.check(
            1,
            *only("one-busy", "keys"),
            "--out",
            self.path("saved"),
            *client("no-retry-after-busy", "logs-on-stdout"),
        )
        with_forgiven_runs = [name for name, one in self.verdicts().items() if one["forgiven"]]
        for file in glob.glob(self.path("saved/*.forgiven-*.log")):  # on a busy machine
            os.remove(file)
        if "keys" in with_forgiven_runs:
            os.remove(self.path("saved/keys.json"))
        self.assertEqual(sorted(os.listdir(self.path("saved"))), ["one-busy.json", "one-busy.log"])
        for words in "DEBUG error msg-0 ", 'a returns "system busy"', "DEBUG error msg-131 ":
            self.assertIn(words, content(self.path("saved/one-busy.log")))
        self.write("saved/left-by-a-full-disk.json", "")
        verdicts = self.check(1, "--cases", self.path("saved"), *client("no-retry-after-busy"))
        self.assertEqual(list(violations_of(verdicts["one-busy"])), ["DL-3 weak"])
        self.assertEqual(
            list(self.expect_good("--cases", self.path("saved"), *client())), ["one-busy"]
        )

    # leaves nothing to chance
    BUSY_IS_FINAL = client(
        "no-retry-after-busy", "every-process-starts-at-the-first-queue", "never-avoids-a-broker"
    )

    SLOW_CASES = "one-gone", "one-frozen", "one-grey", "one-slow"

    def random_cases(self, *known):
        """Four sequences, without the faults that take long."""
        return [
            *"--random 4 --jobs 4".split(),
            "--known-failures",
            self.write("known", "".join(f"{case} weak\n" for case in (*self.SLOW_CASES, *known))),
        ]

    @long
    def test_random_cases_find_a_bug_and_shrink_it(self):
        verdict, *_with_forgiven_runs = self.check(
            1, *self.random_cases(), "--out", self.path("saved"), *self.BUSY_IS_FINAL
        ).values()
        self.assertIn("it also fails with", self.err)
        self.assertEqual(list(violations_of(verdict)), ["DL-3 weak"])
        [case] = json.loads(content(self.path(f"saved/{verdict['id']}.json")))
        self.assertEqual(
            [step["state"] for step in case["steps"] if step["do"] == "state"], ["busy", "healthy"]
        )

    @long
    def test_a_tolerated_failure_does_not_end_the_random_cases(self):
        """A list would tolerate nothing, so the seed must avoid the faults that take long."""
        options = "--random 2 --seed 7 --jobs 1 --fail-on broken".split()
        program = *self.BUSY_IS_FINAL, "never-retries"
        verdict, *_with_forgiven_runs = self.check(0, *options, *program).values()
        self.assertEqual(verdict["grade"], "weak")
        self.assertRegex(self.err, r"is weak\n(.*\n)*random-\S+ is ")

    @long
    def test_random_cases_leave_out_a_known_failure(self):
        self.expect_good(*self.random_cases("one-busy"), *self.BUSY_IS_FINAL)

    @long
    def test_random_cases_accept_the_plain_client(self):
        self.expect_good("--random", "16", "--time", "20", "--seed", "7", "--jobs", "8", *client())
        self.assertIn("random-7-7 is ", self.err)

    def test_wrong_options(self):
        for words, *options in [
            ("unknown case nothing. The cases are: healthy", "--only", "nothing"),
            (
                "--known-failures: unknown case typo",
                "--known-failures",
                self.write("known", "typo weak"),
            ),
            ("weak or broken must follow", "--known-failures", self.write("bare", "keys")),
            (
                "only false-ok, damaged and relabelled",
                "--known-failures",
                self.write("word", "keys broken x"),
            ),
            ("must be broken", "--known-failures", self.write("weak", "keys weak damaged")),
            ("needs a number", "--known-failures", self.write("count", "keys weak failed=-1")),
            ("labels are tag,", "--known-failures", self.write("label", "labels: tags")),
            ("another entry", "--known-failures", self.write("twice", "keys weak\nkeys broken")),
            ("gone", "--write-known-failures", self.path("gone/known")),
            ("--routes", "--routes", "3.x"),
            ("--fail-on", "--fail-on", "good"),
            ("--jobs", "--jobs", "0"),
            ("--random", "--random", "0"),
            ("--seed requires --random", "--seed", "1"),
            ("excludes", "--random", "1", "--only", "keys"),
            ("--rule", "--rule", "strict"),
            ("name the same file", "--html", self.path("report.json")),
            ("gone", "--cases", self.path("gone")),
            ("known", "--out", self.path("known/saved")),
        ]:
            with self.subTest(options):
                self.expect_refused(words, *options, *client())

    def test_invalid_case_files(self):
        state = {"do": "state", "servers": ["a"], "state": "killed"}
        for words, *steps in [
            ("needs a start step followed by a send step", SEND, START),
            ("needs a start step", START),
            ("a new start after a stop", START, {"do": "stop"}, SEND),
            ("must be start, state, route, wait, send or stop", {"do": "dance"}),
            ("failover: needs the state healthy", state | {"failover": True}),
            ("colour", START | {"colour": 1}),
            ("count: must be from 1 to 10000", SEND | {"count": 0}),
            ("grade: must be weak or broken", SEND | {"grade": "good"}),
            ("only one of at_once, seconds and until", SEND | {"at_once": True, "seconds": 1}),
            ("only one of at_once and size", SEND | {"at_once": True, "size": 100}),
            ("topics: needs 1 to 40 letters", SEND | {"topics": ["two words"]}),
            ("topics: must not be empty", SEND | {"topics": []}),
            ('"d" is not one of the brokers', state | {"servers": ["d"]}),
            ("name_servers: must be from 1 to 2", START | {"name_servers": 3}),
            ("burst: must be from 0 to 500", START | {"burst": 501}),
            ("other_topics: needs 1 to 40 letters", START | {"other_topics": [""]}),
            ("once: needs a state", state | {"once": True}),
            ("has a twice", {"do": "route", "brokers": [{"broker": "a"}] * 2}),
        ]:
            with self.subTest(words):
                self.expect_refused(words, *self.own_case(*steps), *client())
                self.assertIn("own.json: ", self.err)
        self.expect_refused(
            "id: needs 1 to 40 letters", *self.own_case(START, SEND, id="../outside"), *client()
        )
        self.expect_refused(
            "at_most: must be weak or broken",
            *self.own_case(START, SEND, at_most="good"),
            *client(),
        )
        self.expect_refused(
            "none is not in spec/check.md",
            *self.own_case(START, SEND, requirement="none"),
            *client(),
        )
        for words, text in (
            ("must be an array of cases", "{}"),
            ("contain no cases", "[]"),
            ("own.json", "[{"),
            ("another case has this id", json.dumps(CASES[:1] * 2)),
        ):
            self.expect_refused(words, "--cases", self.write("own.json", text), *client())

    def test_a_program_that_never_works(self):
        self.expect_refused("no-such-program: command not found", "--", "no-such-program")
        self.expect_refused(
            "a module is missing", "--", "sh", "-c", "echo a module is missing >&2; exit 3"
        )
        self.assertIn("exited with 3", self.err)
        self.assertNotIn("--rule", self.err)
        for _ in tries():
            self.expect_refused("prints no result", "--timeout", "1000", "--", "sleep", "100")
            if "the machine is too busy" not in self.err:
                break
        self.assertIn("flush its output", self.err)
        self.expect_refused(
            "says ok, but no broker has the message",
            *"-- sh -c".split(),
            "while read t b; do echo ok $b; done",
        )
        self.expect_refused(
            "wrong address",
            *"-- sh -c".split(),
            "while read t b; do echo error $b wrong address; done",
        )
        self.assertIn("It looked up no route at NAMESRV_ADDR", self.err)

    def test_a_program_that_does_not_flush_gets_a_hint_and_the_true_time(self):
        hint = "has confirmed the first message, but the program has printed no result"
        for _ in tries():  # on a busy machine, the program may start too late for the hint
            self.expect_refused(
                "no result within 8.0 s", "--timeout=8000", *client("does-not-flush")
            )
            if "the machine is too busy" not in self.err:
                break
        self.assertIn(hint, self.err.splitlines()[0])
        [(count, seconds)] = re.findall(r"of (\d) tries, which took ([\d.]+) s in all", self.err)
        self.assertGreaterEqual(float(seconds), 8 * int(count))

    def test_the_error_names_a_request_that_the_servers_do_not_know(self):
        self.expect_refused("does not implement: 206 to", *client("needs-the-list-of-topics"))
        self.assertNotIn("flush its output", self.err)

    def test_children_end_with_their_case(self):
        self.expect_good("--only", "one-killed", *client("leaves-children"))

    def test_another_program_with_the_same_address_is_left_alone(self):
        record = 'echo "$NAMESRV_ADDR" >>"$SCRATCH/addresses"; exec "$@"'
        case = self.own_case(START, SEND | {"seconds": 5})
        process = self.start(*case, "--", "sh", "-c", record, "sh", *client()[1:])
        # The first address is that of the trial with healthy servers.
        while process.poll() is None and len(content(self.path("addresses")).split()) < 2:
            time.sleep(0.2)
        address = content(self.path("addresses")).split()[1]
        other = self.enterContext(subprocess.Popen(["sleep", "600"], env={"NAMESRV_ADDR": address}))
        self.addCleanup(other.kill)
        process.communicate(timeout=TIMEOUT)
        self.assertIsNone(other.poll())

    def test_no_process_outlives_an_interrupted_check(self):
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGKILL:
            process = self.start(
                *self.own_case(START, SEND | {"seconds": 100}), *client("leaves-children")
            )
            while process.poll() is None and not os.path.exists(self.path("is-running")):
                time.sleep(0.2)
            os.remove(self.path("is-running"))
            self.assertGreaterEqual(
                len(self.processes()), 4, "the check, the program and two children"
            )
            process.send_signal(number)
            self.assertIn(process.wait(30), (-number, 128 + number))
            self.assertTrue(
                eventually(lambda: not self.processes()),
                f"a process is left behind after {number.name}",
            )


class AllAtOnce(unittest.TextTestRunner):
    def run(self, test):
        tests = [one for of_a_class in test for one in of_a_class]

        def run_all(result):
            with concurrent.futures.ThreadPoolExecutor(len(tests)) as threads:
                for one in tests:
                    threads.submit(one, result)
                    time.sleep(0.1)  # keeps their order

        return super().run(run_all)


if __name__ == "__main__":
    unittest.main(testRunner=AllAtOnce)
