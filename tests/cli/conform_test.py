"""Tests `sidestep conform` on the sample port of `modern`, and on changed copies of it.

python3 -m tests.cli.conform_test SIDESTEP
"""

import json
import os
import pathlib
import re
import resource
import signal
import subprocess
import sys
import unittest
import unittest.mock
import xml.etree.ElementTree

from .running import ROOT, SIDESTEP, Scratch, adapter, content, ended, eventually, long, run

SAMPLE = pathlib.Path(ROOT, "examples/port")
SAMPLE_SKIPS = {"CounterOverflow", "UnusedMethod"}
CHANGED_FILES = "port adapter send send_test strategy_test validation route strict key"
RESET = "topic.counter = random.randrange(len(topic.queues))"
NEXT = "queue = self.queues[self.counter % len(self.queues)]"
ANSWER = 'print(f"sidestep: {queue.broker}/{queue.id}", flush=True)'
USABLE = "(is_off or self.is_available(b, now))"
FIRST_PASS = f"b != last and {USABLE}"

# Each is a list of (old text, new text).
SOUND_DESIGNS = {
    "a retry continues the rotation": [(RESET, "pass")],
    "a retry uses a copy of the counter": [(RESET, "import copy; topic = copy.copy(topic)")],
    "brokers take turns": [
        ("self.counter = random", "self.queues.sort(key=lambda q: q.id); self.counter = random")
    ],
}
# As in Java up to 5.1.3, the queue after an isolated broker gets its share.
HOT_QUEUE = [
    ("for _ in self.queues:", "self.counter += 1\n        for i in range(len(self.queues)):"),
    (
        f"self.counter += 1\n            {NEXT}",
        "queue = self.queues[(self.counter + i) % len(self.queues)]",
    ),
]
# With HOT_QUEUE, the fallback then steps the counter three times, as in Java.
THREE_STEPS = [("b != last and self.reachable[b]", "False")]
# The finding -> the bug.
BUGS = {
    "answers": [("or topic.next_queue(lambda b: True)", "or topic.queues[len(topic.queues)]")],
    "exists": [("MessageQueue(b, i) for", "MessageQueue(b, i + (n > 3)) for")],
    "avoids": [("max(self.isolated_until[broker], end)", "end")],
    "moves-on": [(FIRST_PASS, USABLE)],
    "last-resort": [("self.reachable[broker] = reachable", "pass")],
    "returns": [
        ("self.counter +=", "TopicPublishInfo.shared +="),
        ("[self.counter %", "[self.shared %"),
        ("class TopicPublishInfo:", "class TopicPublishInfo:\n    shared = 0"),
    ],
    "shares": [
        ("self.counter = random", "self.queues += self.queues[:1] * 2; self.counter = random")
    ],
}
# A retry prefers an isolated broker to an available one that is marked as unreachable. That breaks
# the central invariant, but none of the seven guarantees.
RETRY_SKIPS_UNREACHABLE = [
    ("is_available(b, now))", "is_available(b, now) and (not last or self.reachable[b]))")
]
# The choice is wrong in just one state, which random scenarios rarely meet: four other brokers are
# all of different kinds, and the last one is isolated and unreachable.
WRONG_IN_ONE_STATE = [
    (
        "is_off = not self.enabled",
        (
            "is_off = not self.enabled; "
            "kind = lambda b: (self.is_available(b, now), self.reachable[b]); "
            "others = {kind(q.broker) for q in topic.queues if q.broker != last}; "
            "is_off |= len(others) == 4 and kind(last) == (False, False)"
        ),
    )
]
UNREACHABLE_FOR_EVER = [("is_available(b, now))", "is_available(b, now) and self.reachable[b])")]
RESTARTS_AT_REFRESH = [("self.counter = random.randrange(len(self.queues))", "self.counter = -1")]


def counting_bug(change):
    """Applies the change in each update, after counting the broker's faults in a row."""
    return [
        ("self.table = list(zip(L", "self.faults = collections.Counter(); self.table = list(zip(L"),
        (
            "end = now + (reached[-1] if reached else 0)",
            "end = now + (reached[-1] if reached else 0); "
            f"n = self.faults[broker] = self.faults[broker] + 1 if end > now else 0; {change}",
        ),
    ]


# Words of the finding -> a bug that only a long outage shows.
OUTAGE_BUGS = {
    "15 times: broker-a fails": counting_bug("end = now if n >= 16 else end"),
    "255 times: broker-a fails": counting_bug("end = now if n == 256 else end"),
    "none went to broker-a/0": counting_bug("end += 1000 * (n > 100)"),
}
# Words of the finding -> a bug that only a quiet producer, a long latency or a large cluster shows.
RARE_BUGS = {
    "64 times: send to T, refresh the unchanged route of T": RESTARTS_AT_REFRESH,
    "responds after 65536 ms": [("if failed else latency", "if failed else latency % 2**16")],
    "1 queue on each of 33 brokers": [
        (
            "is_off = not self.enabled",
            (
                "is_off = not self.enabled; bits = topic.bits; "
                "mask = sum(bits[b] for b in bits if not self.is_available(b, now))"
            ),
        ),
        (USABLE, "not mask & bits.get(b, 0)"),
        (
            "self.counter = random",
            (
                "self.bits = {b: 1 << i for b, i in zip(queues_by_broker, range(32))}; "
                "self.counter = random"
            ),
        ),
    ],
    "    each of 33 brokers": [
        (
            "self.reachable[broker] = reachable",
            (
                "self.reachable[broker] = reachable; ends = self.isolated_until; "
                "ends[broker] *= sum(end > now for end in ends.values()) <= 32"
            ),
        )
    ],
}
DEADLINE_BUGS = [("if limit < 0:", "if False:"), ("deadline - start", 'options["sendMsgTimeout"]')]
LOOP_BUGS = [
    ("range(1 + retries)", "range(max(1, retries))"),
    ("0 if oneway else ", ""),
    ("last, attempt > 0", "None, attempt > 0"),
    ("attempt > 0", "True"),
    *DEADLINE_BUGS,
    ("per_request >= 0", "per_request > 0"),
    ("clock() - start", 'clock() - deadline + options["sendMsgTimeout"]'),
    (" and attempt < retries", ""),
    ("204, 205", "204"),
    ("if limit < 0:", "if limit < 0 and not (stored := None):"),
    ("in RETRIED_CODES:", "in RETRIED_CODES and not (stored := None):"),
    ("stored or error", "error"),
    ('("client_error", "error_code")', '("error_code",)'),
    ("error = kind, code", "error = error or (kind, code)"),
    ("error = kind, code", 'error = kind.replace("timed_out", "request_failed"), code'),
    ("error = kind, code", "error = error if error and error[1] and not code else (kind, code)"),
    ("stored or CALL_TIMEOUT", "stored or error"),
    ("stored = kind, code", "stored = stored or (kind, code)"),
    ("transport(queue, limit)\n", "transport(queue._replace(id=attempt), limit)\n"),
    ("return transport(queue,", "return transport(queue._replace(id=0),"),
    (
        "last, start =",
        "first = first if attempt else queue.id; queue = queue._replace(id=first); last, start =",
    ),
    ("last, start = queue.broker,", "last, start = queue.broker.lower(),"),
    ("attempt > 0, clock())", 'attempt > 0, deadline - options["sendMsgTimeout"])'),
    ('"error_code", clock())', '"error_code", start)'),
    ('"error_code", clock())', '"error_code", clock() % 2**32)'),
    ("code not in RETRIED_CODES", "(code not in RETRIED_CODES or (attempt and code == 2))"),
]
# Bugs that only a later send of the same producer shows. `options` lives as long as the producer.
LASTING_BUGS = [
    (
        'if kind != "invalid_response":',
        'options["sendMsgTimeout"] -= clock() - start\n        if kind != "invalid_response":',
    ),
    ("deadline = clock()", 'deadline = options.setdefault("start", clock())'),
    ("deadline = clock()", 'options["retryTimesWhenSendFailed"] = retries; deadline = clock()'),
    ("deadline = clock()", 'topic = options.setdefault("topic", topic); deadline = clock()'),
    (
        "stored = kind, code",
        'stored = kind, code; options["retryAnotherBrokerWhenNotStoreOK"] = False',
    ),
    (
        "return stored or error",
        'options["stored"] = stored or options.get("stored"); return options["stored"] or error',
    ),
    (
        "deadline = clock()",
        'n = options["n"] = options.get("n", 0) + 1; retries *= n < 256; deadline = clock()',
    ),
]
# As in Go or C#, the counter is an int32, and a negative position is an error.
CRASH_AT_OVERFLOW = [
    (NEXT, "queue = self.queues[self.counter % len(self.queues) if self.counter < 2**31 else 99]")
]
# Crashes at the input of a flag that a first run skips.
FIRST_RUN_CRASHES = {
    "route.json": [
        ("skipped.append(entry)", 'entry.split(":")[1]'),
        ("owners.get(queue) for", "list(owners.values())[queue.id] for"),
        (
            "return [MessageQueue(broker, i) for broker, n",
            "return [MessageQueue(broker, range(256)[i]) for broker, n",
        ),
    ],
    "validation.json": [("if body_size == 0 or", "if range(2**22 + 1)[body_size] == 0 or")],
}
# The file of vectors -> bugs that C++ makes unlikely, so that the mutants lack them.
INPUT_BUGS = {
    "validation.json": [
        ("a-zA-Z", "A-z"),
        ("a-zA-Z0-9%|_", r"\w%|"),
        ('_-]+")', '_-]+", re.IGNORECASE)'),
        ('_-]+")', r'_-]+\n?")'),
        ("topic in SYSTEM_TOPICS", "topic.upper() in SYSTEM_TOPICS"),
    ],
    "route.json": [
        ("[+-]?[0-9]+", r"[+-]?\d+"),
        ("[+-]?[0-9]+", "[+-]?[0-9_]+"),
        ('.encode("utf-16-be")', ".lower()"),
        ('(item[1]["epoch"], item[0])', '(str(item[1]["epoch"]), item[0])'),
        ('(item[1]["epoch"], item[0])', 'item[1]["epoch"]'),
        (
            'required(entry, "currIdMap")',
            'required(entry, "currIdMap") if entry["epoch"] > -2 else []',
        ),
        ("configuration is None and", "not configuration and"),
    ],
    "keys.json": [
        ('struct.iter_unpack(">H", key.encode("utf-16-be"))', "zip(map(ord, key))"),
        ('struct.iter_unpack(">H", key.encode("utf-16-be"))', "zip(key.encode())"),
        ('">H"', '">h"'),
        ("abs(signed)", "signed"),
        ("abs(signed)", "value"),
        ("abs(signed)", "(value & 2**31 - 1)"),
    ],
    "route_extreme.json": [("-(2**31) <=", "0 <="), ("< 2**31", "< 2**63"), ("max(n, 0)", "n")],
}
SETS_ROUTE = "self.routes[topic] = write_queue_nums"
THRESHOLD = "threshold = self.threshold(topic, now)"
# Bugs of a port of `strict` that need a state which the core does not have.
STRICT_BUGS = {
    "the threshold is cached until the next result": [
        ("self.cursors = {}", "self.cursors = {}; self.cache = {}"),
        ("latency = min(latency, MAX_COST)", "latency = min(latency, MAX_COST); self.cache = {}"),
        (SETS_ROUTE, f"{SETS_ROUTE}; self.cache = {{}}"),
        (THRESHOLD, "threshold = self.cache.setdefault(topic, self.threshold(topic, now))"),
    ],
    "a refresh ends each silence": [
        (SETS_ROUTE, f"{SETS_ROUTE}\n        for it in self.items.values(): it.silent_since = inf")
    ],
    "a refresh resets the selection count": [(SETS_ROUTE, f"{SETS_ROUTE}; self.selections = 0")],
    "the log keeps three attempts": [("enumerate(self.attempts,", "enumerate(self.attempts[-3:],")],
}
# The table "What a port may correct" of spec/vectors/flags.md: the flag -> the correction.
CORRECTIONS = {
    "AttemptWithoutTime": [("limit < 0", "limit <= 0")],
    "CounterOverflow": [],  # Python's numbers do not overflow
    "StoreStatusLost": [
        ("return kind, code", 'return stored if stored and kind != "stored" else (kind, code)')
    ],
}


def retry_prefers(condition):
    """The first pass of a retry takes a broker `b` that meets the condition, if there is one."""
    exists = f"any({FIRST_PASS} and {condition} for b, _ in topic.queues)"
    return [(FIRST_PASS, f"{FIRST_PASS} and (is_off or not last or {condition} or not {exists})")]


def after_an_isolation(statement):
    """An update that isolates its broker also runs this statement."""
    last_line = "self.reachable[broker] = reachable"
    return last_line, f"{last_line}\n        if end > now: {statement}"


# These ports are right in each state of a selection, but depend on how it came about.
HISTORY_BUGS = {
    "the table is ignored once the newest isolation has ended": [
        ("self.enabled = send", "self.newest_end = 0; self.enabled = send"),
        after_an_isolation("self.newest_end = self.isolated_until[broker]"),
        (USABLE, f"(now >= self.newest_end or {USABLE})"),
    ],
    "a selection notices only the earliest end of an isolation": [
        ("self.enabled = send", "self.ends = {}; self.enabled = send"),
        after_an_isolation("self.ends[broker] = self.isolated_until[broker]"),
        (
            "is_off = not self.enabled",
            """is_off = not self.enabled
        ended = min([now, *self.ends.values()])
        self.ends = {b: end for b, end in self.ends.items() if end > ended}""",
        ),
        (USABLE, "(is_off or b not in self.ends)"),
    ],
    "a retry prefers brokers with a fault item": retry_prefers("self.isolated_until[b] > 0"),
    "a retry prefers brokers without one": retry_prefers("self.isolated_until[b] == 0"),
}
TYPO_IN_THE_TABLES = [("6000, 10000", "600, 10000")]
CLASSIC = [
    (RESET, "pass"),
    ("1800, 3000, 5000", "1000, 2000, 3000"),
    ("2000, 5000, 6000, 10000, 30000", "30000, 60000, 120000, 180000, 600000"),
    ("ERROR_LATENCY = 10000", "ERROR_LATENCY = 30000"),
    *BUGS["avoids"],
    *BUGS["last-resort"],
]
# Java 4.2.0 looks for the last broker in a retry.
CLASSIC_RETRY = [(FIRST_PASS, f"(b != last if is_off else last in (None, b)) and {USABLE}")]
# The port erases isolations in its fallback, as Java does, but on other occasions.
ERASES = [(f"{FIRST_PASS})", f"{FIRST_PASS}) or self.isolated_until.clear()")]
REAL_CLOCK = [
    ("import sys", "import os, sys, time"),
    ('== "1", now)', '== "1", now + time.time() * 1000)'),
    ("bool(last), now)", "bool(last), now + time.time() * 1000)"),
]


def findings(out, origin="own"):
    return re.findall(rf"^{origin} finding, (\S+):", out, re.MULTILINE)


def entries(out):
    return re.findall(r"As a known failure: (.+)", out)


class Ports(Scratch):
    def changed(self, changes):
        """The folder of a changed copy of the sample."""
        files = {path.name: path.read_text(encoding="utf-8") for path in SAMPLE.glob("*.py")}
        for old, new in changes:
            name = next(
                f"{stem}.py" for stem in CHANGED_FILES.split() if old in files[f"{stem}.py"]
            )
            self.assertEqual(files[name].count(old), 1, old)
            files[name] = files[name].replace(old, new)
        for name, text in files.items():
            pathlib.Path(self.folder, name).write_text(text, encoding="utf-8")
        return self.folder

    def conform(self, changes, *options, rule="modern", cases=60, limits=()):
        port = adapter(os.path.join(self.changed(changes), "adapter.py"))
        chosen = (
            []
            if any(o.startswith("--part") for o in options)
            else [f"--random={cases}", "--seed=1"]
        )
        code, out, err = run("conform", "--rule", rule, *chosen, *options, *port, limits=limits)
        return code, out + err

    def passes(self, changes, runner, vectors, *skipped):
        test = os.path.join(self.changed(changes), runner)
        command = [sys.executable, "-B", test, f"{ROOT}/spec/vectors/{vectors}", *skipped]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
        self.assertRegex(done.stdout + done.stderr, "passed|AssertionError|IndexError")
        return done.returncode == 0

    def passes_selection_vectors(self, changes, rule="modern"):
        return self.passes(changes, "strategy_test.py", f"{rule}_selection.json")


class InputVectors(Ports):
    def test_the_sample_passes_and_each_bug_fails(self):
        for file, bugs in INPUT_BUGS.items():
            vectors = "input_test.py", file, *(["Fallback"] if file == "route.json" else [])
            self.assertTrue(self.passes([], *vectors))
            for bug in bugs:
                self.assertFalse(self.passes([bug], *vectors), bug)

    def test_the_flags_of_a_first_run_hide_no_crash(self):
        for file, bugs in FIRST_RUN_CRASHES.items():
            self.assertTrue(self.passes([], "input_test.py", file, "skipAtFirst"))
            for bug in bugs:
                self.assertFalse(self.passes([bug], "input_test.py", file, "skipAtFirst"), bug)


class StrictVectors(Ports):
    def test_the_sample_passes_and_each_bug_fails(self):
        self.assertTrue(self.passes([], "strict_test.py", "strict_selection.json"))
        for name, bug in STRICT_BUGS.items():
            self.assertFalse(self.passes(bug, "strict_test.py", "strict_selection.json"), name)


@long
class SendVectors(Ports):
    def passes_send_vectors(self, *changes):
        return self.passes(changes, "send_test.py", "modern_send.json")

    def test_the_sample_passes_and_each_bug_fails(self):
        self.assertTrue(self.passes_send_vectors())
        for bug in LOOP_BUGS + LASTING_BUGS:
            self.assertFalse(self.passes_send_vectors(bug), bug)

    def test_the_sample_takes_minus_one_as_no_limit_per_request(self):
        with_default = '{"sendMsgMaxTimeoutPerRequest": -1} | case["options"]'
        self.assertTrue(self.passes_send_vectors(('case["options"]', with_default)))

    def test_a_port_of_4_9_fails_if_it_ignores_its_deadline(self):
        port = [("1, 2, 14", "1, 14"), (", 1500}", "}")]
        port += [
            ('failed = kind == "error_code"', 'failed = kind in ("error_code", "client_error")')
        ]
        vectors = "send_test.py", "classic_send.json", "4.9.8"
        self.assertTrue(self.passes(port, *vectors))
        for bug in DEADLINE_BUGS:
            self.assertFalse(self.passes([*port, bug], *vectors), bug)

    def test_a_client_without_a_fault_table_drops_the_updates(self):
        no_updates = 'if kind != "invalid_response":', "if False:"
        self.assertFalse(self.passes_send_vectors(no_updates))
        self.assertTrue(self.passes_send_vectors(no_updates, (', "update"}', "}")))


@long
class ExactVectors(Ports):
    def passes_exact_vectors(self, changes, *skipped):
        skipped = SAMPLE_SKIPS.union(skipped)
        return self.passes(changes, "strategy_test.py", "modern_exact.json", *skipped)

    def test_the_sample_passes_and_other_safe_designs_fail(self):
        self.assertTrue(self.passes_exact_vectors([]))
        for name, changes in SOUND_DESIGNS.items():
            self.assertFalse(self.passes_exact_vectors(changes), name)

    def test_subtle_bugs_fail_even_if_the_port_cannot_set_its_counter(self):
        query = "return now >= self.isolated_until[broker]"
        forgets = "self.reachable[broker] |= now > self.isolated_until[broker]"
        for bug in [
            ("self.counter = random.randrange(len(self.queues))", "self.counter = 0"),
            (RESET, "pass"),
            (query, f"{forgets}; {query}"),
            ("for _ in self.queues:", "for _ in range(len(self.queues) + 1):"),
        ]:
            self.assertFalse(self.passes_exact_vectors([bug], "SetsCounter", "SetsRandom"), bug)

    def test_a_wrong_choice_in_some_states_fails(self):
        for bug in RETRY_SKIPS_UNREACHABLE, WRONG_IN_ONE_STATE:
            self.assertFalse(self.passes_exact_vectors(bug), bug)

    def test_a_choice_that_depends_on_the_history_fails(self):
        for name, bug in HISTORY_BUGS.items():
            self.assertFalse(self.passes_exact_vectors(bug), name)

    def test_a_port_with_another_queue_order_skips_one_flag(self):
        self.assertTrue(
            self.passes_exact_vectors(SOUND_DESIGNS["brokers take turns"], "QueueOrder")
        )

    def test_a_port_without_the_reset_skips_one_flag(self):
        self.assertTrue(self.passes_exact_vectors([(RESET, "pass")], "HotQueueInRetries"))

    def test_a_port_with_another_fallback_skips_one_flag(self):
        self.assertFalse(self.passes_exact_vectors(THREE_STEPS))
        self.assertTrue(self.passes_exact_vectors(THREE_STEPS, "Fallback"))


@long
class Corrections(Ports):
    def passes_all_vectors(self, changes, skipped):
        runners = {"exact": "strategy", "send": "send", "selection": "strategy"}
        for kind, runner in runners.items():
            file = f"modern_{kind}.json"
            flags = json.loads(content(f"{ROOT}/spec/vectors/{file}"))["flags"]
            if not self.passes(changes, f"{runner}_test.py", file, *skipped.intersection(flags)):
                return False
        return True

    def test_each_one_passes_only_if_its_flag_is_skipped(self):
        page = content(f"{ROOT}/spec/vectors/flags.md")
        self.assertCountEqual(re.findall(r"^\| `(\w+)` \|", page, re.MULTILINE), CORRECTIONS)
        for flag, changes in CORRECTIONS.items():
            with self.subTest(flag):
                self.assertFalse(self.passes_all_vectors(changes, SAMPLE_SKIPS - {flag}))
                self.assertTrue(self.passes_all_vectors(changes, SAMPLE_SKIPS | {flag}))


class Findings(Ports):
    def test_the_fixed_scenarios_meet_a_rare_state(self):
        code, out = self.conform(WRONG_IN_ONE_STATE, "--part=vectors")
        self.assertEqual((code, findings(out)), (1, ["avoids"]), out)

    @long
    def test_sound_ports_conform_and_pass_the_vectors(self):
        for name, changes in {"the sample": [], **SOUND_DESIGNS}.items():
            with self.subTest(name):
                code, out = self.conform(changes, "--clock")
                self.assertEqual((code, findings(out, r"\w+")), (0, []), out)
                self.assertNotIn("Not checked", out)
                self.assertTrue(self.passes_selection_vectors(changes))
        self.assertTrue(self.passes_selection_vectors(CLASSIC, "classic"))

    @long
    def test_each_bug_gets_its_finding_without_a_clock_and_fails_the_vectors(self):
        for name, changes in BUGS.items():
            with self.subTest(name):
                code, out = self.conform(changes)
                self.assertEqual(code, 1, out)
                self.assertEqual(findings(out), [name], out)
                self.assertIn("Not checked: how long an isolation lasts", out)
                self.assertFalse(self.passes_selection_vectors(changes))

    @long
    def test_subtle_bugs_of_retries_and_of_reachability_are_found(self):
        for name, bug in [
            ("last-resort", ("b != last and self.reachable[b]", "self.reachable[b]")),
            ("last-resort", ("[broker] = reachable", "[broker] &= reachable")),
            ("returns", (RESET, "topic.counter = 0")),
        ]:
            with self.subTest(bug):
                self.assertEqual(findings(self.conform([bug], "--part=vectors")[1]), [name])
                self.assertFalse(self.passes_selection_vectors([bug]))

    @long
    def test_rare_bugs_get_a_short_finding_whatever_the_seed(self):
        for words, bug in RARE_BUGS.items():
            with self.subTest(words):
                out = self.conform(bug, "--part=vectors")[1]
                self.assertIn(words, out)
                self.assertRegex(out, r"own finding, .*\n(    .{1,160}\n){2,4}    \^ ")

    @long
    def test_a_long_outage_gets_a_short_finding_and_fails_the_vectors(self):
        for words, bug in OUTAGE_BUGS.items():
            with self.subTest(words):
                out = self.conform(bug, "--clock", "--part=vectors")[1]
                self.assertIn(words, out)
                self.assertRegex(out, r"own finding, .*\n(    .{1,160}\n){2,6}    \^ ")
                self.assertFalse(self.passes_selection_vectors(bug))

    def test_a_crash_at_the_overflow_of_the_counter_fails_the_vectors(self):
        self.assertFalse(self.passes_selection_vectors(CRASH_AT_OVERFLOW))

    def test_a_refresh_that_restarts_the_rotation_fails_the_vectors(self):
        self.assertFalse(self.passes_selection_vectors(RESTARTS_AT_REFRESH))

    @long
    def test_truncated_times_and_lost_fault_items_fail_the_vectors(self):
        int32 = "({} + 2**31) % 2**32 - 2**31".format
        end = "max(self.isolated_until[broker], end)"
        query = "now >= self.isolated_until[broker]"
        route = 'self.topics[step["topic"]] = TopicPublishInfo(step["writeQueueNums"])'
        others = 'set(self.strategy.isolated_until) - set(step["writeQueueNums"])'
        for bug in [
            (end, int32(end)),
            (query, int32("now - (self.isolated_until[broker] or now)") + " >= 0"),
            (route, f"{route}; [self.strategy.isolated_until.pop(b) for b in {others}]"),
        ]:
            self.assertFalse(self.passes_selection_vectors([bug]), bug)

    @long
    def test_hot_queues_of_the_only_broker_are_inherited_only_with_javas_stride(self):
        for stride, origin in (2, "own"), (3, "inherited"):
            fallback = "topic.next_queue(lambda b: b != last and self.reachable[b])"
            skips = [(fallback, f"[{fallback} for _ in range({stride})][0]")]
            out = self.conform(CLASSIC + skips, rule="4.9.3")[1]
            self.assertEqual(findings(out, origin), ["shares"], out)

    @long
    def test_an_inherited_finding_says_if_java_passes_its_scenario(self):
        saved = pathlib.Path(self.folder, "saved")
        saved.mkdir()
        script = "case on\nroute T a 1\nupdate a 5 1 1\nselect T -\nroute T a 1 b 1\n"
        (saved / "erased.txt").write_text(script + "select T -\n" * 2, encoding="utf-8")
        out = self.conform(CLASSIC + ERASES, "--part=saved", f"--out={saved}", rule="4.9.8")[1]
        self.assertEqual(findings(out, "inherited"), ["avoids"], out)
        self.assertIn("The model of Java 4.9.8 passes this scenario", out)
        out = self.conform(CLASSIC + HOT_QUEUE + THREE_STEPS, rule="4.9.8")[1]
        self.assertNotIn("passes this scenario", out)

    def test_a_scenario_is_short_and_other_guarantees_are_still_judged(self):
        out = self.conform(BUGS["moves-on"] + BUGS["last-resort"])[1]
        self.assertEqual(findings(out), ["moves-on", "last-resort"], out)
        self.assertRegex(
            out,
            r"alternative exists\n(    sendLatencyFaultEnable is off\n)?    topic T has 1 queue on"
            r" \S+, 1 on \S+\n"
            r"    (2 times: )?retry after \S+ in T -> .*\n    \^ the retry stays on \S+, and ",
        )

    @long
    def test_an_inherited_finding_fails_only_on_request(self):
        code, out = self.conform(CLASSIC + CLASSIC_RETRY, "--clock", rule="classic")
        self.assertEqual((code, findings(out)), (0, []), out)
        self.assertIn("moves-on", findings(out, "inherited"))
        self.assertIn("The first Java release without this defect is 5.1.1.", out)
        self.assertIn("\ninherited: a defect that the port shares", out)
        self.assertNotIn("\nown: ", out)
        self.assertRegex(out, r"Not judged: .*\n.*pickOneAtLeast.*classic_exact.json")
        self.assertEqual(
            self.conform(CLASSIC + CLASSIC_RETRY, "--fail-on-inherited", rule="classic")[0], 1
        )

    @long
    def test_a_defect_of_java_does_not_hide_an_own_bug(self):
        off_ignores_last = [
            (
                "        return (\n",
                "        last = last if self.enabled else None\n        return (\n",
            )
        ]
        out = self.conform(CLASSIC + CLASSIC_RETRY + off_ignores_last, rule="classic")[1]
        self.assertRegex(out, r"\nmoves-on +broken: own\n")
        self.assertIn("\nown: a bug in the port", out)

    @long
    def test_a_hot_queue_is_found_during_an_isolation(self):
        first_queue = [("topic.next_queue(lambda b: True)", "topic.queues[0]")]
        for changes in HOT_QUEUE, first_queue:
            self.assertEqual(findings(self.conform(changes)[1]), ["shares"])
            self.assertFalse(self.passes_selection_vectors(changes))
        code, out = self.conform(CLASSIC + HOT_QUEUE + THREE_STEPS, rule="classic")
        self.assertEqual((code, findings(out, "inherited")), (0, ["shares"]), out)

    @long
    def test_the_origin_does_not_depend_on_the_seed(self):
        for seed in range(1, 6):
            options = "--part=random", "--random=100", f"--seed={seed}"
            code, out = self.conform(CLASSIC + ERASES, *options, rule="4.9.8")
            self.assertEqual(code, 0, out)
            self.assertIn("avoids", findings(out, "inherited"))

    @long
    def test_matching_names_by_prefix_is_found(self):
        by_prefix = [
            (f"b != last and {rest}", f"not b.startswith(last or '-') and {rest}")
            for rest in ("(is_off", "self")
        ]
        self.assertIn("moves-on", findings(self.conform(by_prefix, "--part=vectors")[1]))
        self.assertFalse(self.passes_selection_vectors(by_prefix))

    @long
    def test_the_corpus_alone_finds_a_shortened_isolation(self):
        shortens = [
            (
                "max(self.isolated_until[broker], end)",
                "end if end > now else self.isolated_until[broker]",
            )
        ]
        self.assertEqual(
            findings(self.conform(shortens, "--clock", "--part=corpus")[1]), ["avoids"]
        )

    @long
    def test_a_selector_that_never_isolates_has_its_own_rule(self):
        plain = [("if not self.enabled:", "if True:")]
        code, out = self.conform(plain)
        self.assertEqual((code, findings(out)), (2, []), out)
        self.assertIn("use --rule round-robin", out)
        code, out = self.conform(plain, rule="round-robin")
        self.assertEqual(code, 0, out)
        self.assertEqual(re.findall(r"(\S+) +does not apply", out), ["avoids", "last-resort"])
        self.assertIn("Not judged: route conversion, including the order of the queue list", out)
        out = self.conform(plain + BUGS["moves-on"], rule="round-robin")[1]
        self.assertEqual(findings(out), ["moves-on"])

    @long
    def test_a_port_that_probes_too_few_queues_gets_a_finding(self):
        # Only the first pass is short, and it moves the counter only if it finds a queue.
        short = [
            ("def next_queue(self, fits):", "def next_queue(self, fits, fewer=0):"),
            ("for _ in self.queues:", "for _ in self.queues[fewer:]:"),
            ("return None", "self.counter += fewer"),
            (FIRST_PASS, f"{FIRST_PASS}, 1"),
        ]
        self.assertIn("avoids", findings(self.conform(short)[1]))

    @long
    def test_other_tables_are_named_and_the_selection_is_not_blamed(self):
        code, out = self.conform(TYPO_IN_THE_TABLES, "--clock")
        self.assertEqual((code, findings(out)), (1, ["tables"]), out)
        self.assertIn(
            "a latency of 3000 ms isolates a broker for 600 ms, but should isolate it for 6000 ms",
            out,
        )
        [tables] = re.findall(r"--tables (\S+)", out)
        self.assertEqual(self.conform(TYPO_IN_THE_TABLES, "--clock", "--tables", tables)[0], 0)
        out = self.conform([("100, 550", "100, 700")])[1]
        self.assertEqual(findings(out), ["tables"], out)
        self.assertIn("a latency of 550 ms does not isolate a broker", out)

    @long
    def test_the_wrong_rule_is_named(self):
        for options in ["--clock"], []:
            code, out = self.conform(CLASSIC, *options)
            self.assertEqual(code, 1, out)
            self.assertIn("use --rule classic", out)

    @long
    def test_a_finding_is_saved_once_and_replayed(self):
        saved = os.path.join(self.folder, "saved")
        for _ in range(2):
            self.conform(BUGS["last-resort"], "--out", saved)
        self.assertEqual(os.listdir(saved), ["last-resort.txt"])
        pathlib.Path(saved, "left-by-a-full-disk.txt").touch()
        self.assertEqual(self.conform(BUGS["last-resort"], "--out", saved, "--part=saved")[0], 1)
        code, out = self.conform([], "--out", saved, "--part=saved")
        self.assertEqual(code, 0)
        self.assertIn("left-by-a-full-disk.txt: skipped, because it is empty", out)
        pathlib.Path(saved, "bad.txt").write_text("case on\nroute T a many\n", encoding="utf-8")
        code, out = self.conform([], "--out", saved)
        self.assertEqual(code, 2)
        self.assertIn("bad.txt: line 2: many is not a number", out)

    def test_junit_has_one_test_for_each_guarantee(self):
        junit = os.path.join(self.folder, "report.xml")
        self.conform(BUGS["last-resort"], "--junit", junit)
        tests = xml.etree.ElementTree.fromstring(content(junit)).iter("testcase")
        failed = {test.get("name"): test.find("failure") is not None for test in tests}
        self.assertEqual(failed, {name: name == "last-resort" for name in BUGS})

    def test_the_summary_has_the_verdict_and_the_scenario(self):
        summary = os.path.join(self.folder, "summary.md")
        self.conform(BUGS["last-resort"], "--part=vectors", "--markdown", summary)
        self.assertRegex(
            content(summary),
            r"(?s)^### sidestep conform: Does not conform: last-resort.\n\n```text\n"
            r"own finding, last-resort: .* is reachable\n.*\n```\n$",
        )

    def known_failures(self, *entries):
        known = pathlib.Path(self.folder, "known")
        known.write_text("\n".join(entries), encoding="utf-8")
        return f"--known-failures={known}"

    @long
    def test_a_known_failure_passes_with_any_seed_until_it_is_repaired(self):
        for bug in BUGS["last-resort"], BUGS["returns"], UNREACHABLE_FOR_EVER, RESTARTS_AT_REFRESH:
            known = self.known_failures(*entries(self.conform(bug, "--clock")[1]))
            for seed in 2, 3:
                options = "--clock", "--part=random", "--random=300", f"--seed={seed}", known
                code, out = self.conform(bug, *options)
                self.assertEqual(code, 0, out)
                self.assertIn("broken: known", out)
        code, out = self.conform([], known)
        self.assertEqual(code, 1)
        self.assertIn("Not found any more", out)

    def test_a_written_list_accepts_two_bugs_that_break_one_guarantee(self):
        port = UNREACHABLE_FOR_EVER + RESTARTS_AT_REFRESH
        file = os.path.join(self.folder, "written.txt")
        self.assertEqual(self.conform(port, "--clock", f"--write-known-failures={file}")[0], 1)
        self.assertEqual(content(file).splitlines()[1:], ["returns refresh", "returns unreachable"])
        code, out = self.conform(port, "--clock", f"--known-failures={file}")
        self.assertEqual(code, 0, out)

    def test_a_list_that_a_partial_run_writes_keeps_its_other_entries(self):
        file = pathlib.Path(self.folder, "written.txt")
        old = "# ours\r\nreturns  refresh  # why\r\n"
        file.write_bytes(old.encode("utf-8-sig"))
        self.conform(BUGS["moves-on"], "--part=vectors", f"--write-known-failures={file}")
        self.assertRegex(file.read_bytes().decode(), f"^{old}(moves-on .*\r\n)+$")

    def test_an_entry_stays_if_the_run_could_not_find_it(self):
        file = pathlib.Path(self.folder, "written.txt")
        file.write_text("avoids isolation wait  # why\nreturns refresh\n")
        lists = f"--known-failures={file}", f"--write-known-failures={file}"
        code, out = self.conform([], "--clock", *lists, cases=0)
        self.assertEqual(code, 0, out)
        _, out = self.conform([], *lists)
        self.assertIn("written.txt: returns refresh.", out)
        self.assertEqual(file.read_text(), "avoids isolation wait  # why\n")

    @long
    def test_a_known_failure_hides_no_other_bug(self):
        known = self.known_failures("returns unreachable")
        self.assertEqual(self.conform(UNREACHABLE_FOR_EVER, "--clock", known)[0], 0)
        for bug, entry in [
            ([("i in range(n)", "i in range(min(n, 1))")], "returns always"),
            (RESTARTS_AT_REFRESH, "returns refresh"),
            (BUGS["shares"], "shares always"),  # it usually follows from `returns`
        ]:
            code, out = self.conform(UNREACHABLE_FOR_EVER + bug, "--clock", known)
            self.assertEqual((code, entries(out)), (1, [entry]), out)

    @long
    def test_a_known_crash_that_ends_the_run_early_gives_no_verdict(self):
        crashes = [(ANSWER, f"assert name != 'T'; {ANSWER}")]
        code, out = self.conform(crashes, self.known_failures("answers always"))
        self.assertEqual(code, 2, out)

    def test_a_known_failure_that_would_accept_too_much_is_refused(self):
        for entry, words in [
            ("returns", "returns needs its conditions"),
            ("tables", "name yours with --tables"),
            ("avoid retry", "avoid is not a guarantee"),
        ]:
            code, out = self.conform([], self.known_failures(entry))
            self.assertEqual(code, 2)
            self.assertIn(words, out)

    def test_an_invalid_rule_or_table_is_refused(self):
        for rule, option, words in [
            ("strict", "--clock", "test a port with spec/vectors/strict_selection.json"),
            ("modern", "--tables=550", '"550" is neither'),
            ("modern", "--tables=900:5,failure:9,550:2", "must ascend, but 550 follows 900"),
        ]:
            code, out = self.conform([], option, rule=rule)
            self.assertEqual(code, 2)
            self.assertIn(words, out)


class Options(Ports):
    @unittest.mock.patch.dict(os.environ, SIDESTEP_SEED="77")
    def test_the_seed_is_new_unless_the_environment_or_an_option_sets_it(self):
        def seed(*options):
            out = self.conform([], "--part=random", "--random=1", *options)[1]
            return re.search(r"^seed (\d+)$", out, re.MULTILINE)[1]

        self.assertEqual((seed(), seed("--seed=5")), ("77", "5"))
        del os.environ["SIDESTEP_SEED"]
        self.assertNotEqual(seed(), seed())

    def test_unusable_files_are_reported_before_the_run(self):
        for option, path, words in [
            ("--junit", f"{self.folder}/no/such/file", "no/such/file"),
            ("--known-failures", self.folder, self.folder),
            ("--out", f"{SAMPLE}/port.py/x", "is not a folder"),
        ]:
            code, out, err = run("conform", "--rule=modern", option, path, "--", "no-such-command")
            self.assertEqual((code, out), (2, ""))
            self.assertIn(words, err)

    @long
    def test_a_report_that_fails_late_does_not_lose_the_findings(self):
        code, out = self.conform(BUGS["last-resort"], "--junit=/dev/full")
        self.assertEqual((code, findings(out)), (2, ["last-resort"]))

    @long
    def test_a_full_disk_leaves_no_part_of_a_finding(self):
        saved = os.path.join(self.folder, "saved")
        limits = [(resource.RLIMIT_FSIZE, 10)]
        code, out = self.conform(BUGS["last-resort"], "--out", saved, limits=limits)
        self.assertEqual((code, os.listdir(saved)), (2, []))
        self.assertIn("cannot be written", out)

    @long
    def test_a_missing_list_of_known_failures_is_empty(self):
        code, out = self.conform([], "--known-failures=missing.txt", cases=1)
        self.assertEqual(code, 0)
        self.assertIn("missing.txt does not exist yet", out)

    def replay(self, changes, text, encoding="utf-8", limits=()):
        saved = pathlib.Path(self.folder, "saved")
        saved.mkdir(exist_ok=True)
        (saved / "own.txt").write_text(text, encoding=encoding)
        return self.conform(changes, "--clock", "--part=saved", f"--out={saved}", limits=limits)

    def test_a_saved_scenario_from_windows(self):
        text = "case on\r\nroute T a 1\r\nselect T -\r\n"
        code, out = self.replay([], text, "utf-8-sig")
        self.assertEqual(code, 0, out)
        code, out = self.replay([], text, "utf-16")
        self.assertEqual(code, 2, out)
        self.assertIn("own.txt: is not UTF-8", out)

    @long
    def test_a_long_scenario_is_shrunk_in_little_memory(self):
        """No line can go, because the port is wrong only at the time after all the waits."""
        bug = [
            (
                "now >= self.isolated_until[broker]",
                "(now == 6007 or now >= self.isolated_until[broker])",
            )
        ]
        text = "case on\nroute T a 1 b 1\nupdate a 5 1 1\n" + "wait 1\n" * 6007 + "select T -\n" * 2
        code, out = self.replay(bug, text, limits=[(resource.RLIMIT_DATA, 200 * 2**20)])
        self.assertEqual((code, findings(out)), (1, ["avoids"]), out)

    def test_no_text_of_the_user_is_a_command_for_github(self):
        _, _, err = run("conform", "--rule=modern", "--", "sh", "-c", "echo ::error::x >&2")
        self.assertIn("\n> ::error::x\n", err)
        text = "case on\nroute T ::error::x 1 b 1\nupdate ::error::x 5 1 1\n" + "select T -\n" * 4
        _, out = self.replay([("[broker], end)", "[broker], end * (broker[0] != ':'))")], text)
        self.assertIn(r"    \x3a:error::x fails after", out)


class Adapters(Ports):
    def test_an_adapter_and_its_children_end_with_the_command(self):
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGKILL:
            note = os.path.join(self.folder, number.name)
            script = f"sleep 60 & echo $$ $! >{note}; wait"
            command = [SIDESTEP, "conform", "--rule=modern", "--", "sh", "-c", script]
            with self.subTest(number), subprocess.Popen(command, cwd=self.folder) as program:
                self.assertTrue(eventually(lambda: content(note).endswith("\n")))
                program.send_signal(number)
                self.assertEqual(program.wait(10), -9 if number == signal.SIGKILL else 128 + number)
                for pid in content(note).split():
                    self.assertTrue(eventually(lambda: ended(int(pid))))

    @long
    def test_an_adapter_that_never_resets_is_judged_on_the_code_that_its_client_uses(self):
        unused_bug = [(RESET, "return topic.next_queue(lambda b: b != last) or topic.queues[0]")]
        port = unused_bug + BUGS["last-resort"]
        self.assertEqual(findings(self.conform(port, "--part=vectors")[1]), ["avoids"])
        port += [("last, bool(last), now", "last, False, now")]
        self.assertEqual(findings(self.conform(port, "--part=vectors")[1]), ["last-resort"])

    def test_the_output_of_a_test_runner_is_ignored(self):
        noise = 'print("running 1 test"); print("test adapter ... ", end=""); '
        self.assertEqual(self.conform([(ANSWER, noise + ANSWER)], cases=5)[0], 0)

    def test_an_unusable_adapter_gets_advice(self):
        for answer, words in [
            ("pass", "did not respond within 1000 ms"),
            ("print('sidestep: a-0', flush=True)", 'answered "a-0", which is not a queue'),
            (f"{ANSWER}; {ANSWER}", "they were a/"),
            ("sys.exit('out of luck')", "out of luck"),
        ]:
            with self.subTest(answer):
                limit = ["--start-timeout=1000"] if answer == "pass" else []
                code, out = self.conform([(ANSWER, answer)], *limit)
                self.assertEqual(code, 2, out)
                self.assertIn(words, out)
                self.assertIn("must flush stdout", out)

    def test_a_wrong_number_of_answers_gives_no_finding(self):
        for times, words in (
            ("2 if last else 1", "more answers"),
            ("0 if last else 1", "fewer answers"),
        ):
            code, out = self.conform([(ANSWER, f"for _ in range({times}): {ANSWER}")])
            self.assertEqual((code, findings(out)), (2, []), out)
            self.assertIn(words, out)

    @long
    def test_a_late_crash_is_not_blamed_on_its_scenario_alone(self):
        counting = "n = 0\nfor line in sys.stdin:\n    n += 'case' in line\n    assert n < 500"
        code, out = self.conform([("for line in sys.stdin:", counting)], cases=200)
        self.assertEqual((code, findings(out)), (1, ["answers"]), out)
        self.assertIn("earlier scenarios may be the cause", out)

    def test_a_crash_in_an_update_is_a_finding(self):
        code, out = self.conform([("if not self.enabled:", "if self.missing:")], "--clock")
        self.assertEqual((code, findings(out)), (1, ["answers"]), out)
        for name in "avoids", "last-resort", "shares":
            self.assertRegex(out, rf"\n{name} +not judged\n")

    @long
    def test_a_long_stack_trace_does_not_hide_the_message(self):
        trace = r"'Error: out of luck' + '\n\tat Port.update(Port.java:1)' * 1024"
        out = self.conform([("if not self.enabled:", f"if exit({trace}):")], "--part=vectors")[1]
        self.assertIn("Error: out of luck", out)
        self.assertEqual(out.count("Port.update"), 2, out)

    @long
    def test_a_failing_exit_code_is_reported(self):
        code, out = self.conform([(ANSWER, ANSWER + "\nsys.exit(3)")], cases=1)
        self.assertEqual(code, 2, out)
        self.assertIn("the adapter exited with 3", out)

    @long
    def test_a_long_wait_for_the_first_response_is_announced(self):
        command = [SIDESTEP, "conform", "--rule=modern", "--part=vectors", "--", "sleep", "60"]
        with subprocess.Popen(
            command, cwd=self.folder, stderr=subprocess.PIPE, text=True
        ) as program:
            self.assertIn("Waiting for the adapter's first response", program.stderr.readline())
            program.terminate()

    @long
    def test_an_ignored_clock_is_named(self):
        out = self.conform([("now += int(name)", "pass")], "--clock", cases=5)[1]
        self.assertIn("Does the adapter move the port's clock", out)

    def test_a_hang_is_a_finding(self):
        hangs = [(ANSWER, f"last == 'b' and sys.stdin.read(); {ANSWER}")]
        saved = pathlib.Path(self.folder, "saved")
        saved.mkdir()
        (saved / "hang.txt").write_text("case on\nroute T b 1\nselect T b\n", encoding="utf-8")
        code, out = self.conform(hangs, "--timeout=1000", "--part=saved", f"--out={saved}")
        self.assertEqual((code, findings(out)), (1, ["answers"]), out)
        self.assertIn("^ the adapter did not respond within 1000 ms", out)

    @long
    def test_a_pause_gives_no_finding(self):
        """The machine pauses once: for longer than an isolation, or than the timeout."""
        for seconds, timeout in (2.1, 60000), (60, 1500):
            mark = os.path.join(self.folder, f"paused for {seconds} s")
            pause = (
                f"    if line == 'update a 550 0 1\\n' and not os.path.exists({mark!r}):\n"
                f"        os.mkdir({mark!r}); time.sleep({seconds})\n"
            )
            changes = [*REAL_CLOCK, (ANSWER, ANSWER + "\n" + pause)]
            code, out = self.conform(changes, f"--timeout={timeout}", cases=5)
            self.assertTrue(os.path.exists(mark))
            self.assertEqual((code, findings(out)), (0, []), out)

    def test_a_clock_that_runs_by_itself_is_refused(self):
        code, out = self.conform(REAL_CLOCK, "--clock")
        self.assertEqual(code, 2, out)
        self.assertIn("clock must stand still", out)


if __name__ == "__main__":
    unittest.main()
