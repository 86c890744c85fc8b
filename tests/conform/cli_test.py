"""Tests the command line: exit codes, output, and that each check fails on a planted fault.

    cli_test.py SIDESTEP
"""
import json
import os
import re
import signal
import socket
import subprocess
import sys
import time
import unittest
import xml.etree.ElementTree as xml

from running import (
    HERE,
    JAVA,
    PORT,
    ROOT,
    SIDESTEP,
    SMALL,
    Scratch,
    adapter,
    clock_case,
    content,
    declaring,
    ended,
    eventually,
    misbehaving,
    run,
    vector_file,
)


class CommandLine(Scratch):
    def test_check_conforms(self):
        for rule, port in ("5.2.0", JAVA), ("strict", PORT):
            code, out, err = run("check", "--rule", rule, "--vectors", SMALL, *adapter(port))
            complaints = re.sub(r"rule \S+: \d+ of \d+\n", "", err)  # a slow run shows its progress
            self.assertEqual((code, complaints), (0, ""), out)
            self.assertIn("\nConforms.\n", out)

    def test_check_prints_a_table_and_the_shortest_failure(self):
        file = vector_file(self.folder, [clock_case(1), clock_case(666)])
        code, out, _ = run("check", "--vectors", file, *misbehaving("wrong_outcome"))
        self.assertEqual(code, 1)
        self.assertEqual(
            out,
            """misbehave wrong_outcome, rule 5.2.0
Not exposed by the adapter, so not checked: queues, cursor, items, pick

rule  group        executed  passed  failed  skipped
5.2.0    fault_table         2       1       1        0
total                        2       1       1        0

Failures, the worst for users first:

== 1 case: the state is wrong
clock-666  (fault_table, rule 5.2.0)
  1. the clock shows 666 ms
at event 1:
  expected  done
            {}
  got       none
            {"none":true}

Does not conform.
""",
        )

    def test_check_exit_codes(self):
        good = vector_file(self.folder, [clock_case(1), clock_case(666)])
        for way, expected in [
            ("good", 0),
            ("crash", 1),
            ("garbage", 1),
            ("wrong_count", 1),
            ("says_error", 1),
            ("no_exit", 1),
            ("bad_exit", 1),
            ("banner", 2),
            ("exit_before_hello", 2),
            ("refuses", 2),
            ("unknown_rule", 2),
        ]:
            with self.subTest(way):
                code, out, err = run(
                    "check", "--vectors", good, "--timeout", "20", *misbehaving(way)
                )
                self.assertEqual(code, expected, out + err)
        code, out, _ = run("check", "--vectors", good, "--timeout", "3", *misbehaving("hang"))
        self.assertEqual(code, 1, out)

    def test_a_case_that_hangs_costs_only_its_own_time(self):
        hanging = [dict(clock_case(666), id="hangs-%d" % i) for i in range(8)]
        file = vector_file(self.folder, [clock_case(1), *hanging, clock_case(2)])
        code, out, _ = run("check", "--vectors", file, "--timeout", "0.5", *misbehaving("hang"))
        self.assertEqual(code, 1)
        self.assertRegex(out, r"total +10 +2 +8 +0\n")
        self.assertIn(
            "the adapter hung 8 times: gave no answer in 500 ms, first in hangs-0; stderr: hangs",
            out,
        )

    def test_the_memory_of_an_adapter_is_limited(self):
        file = vector_file(self.folder, [clock_case(666), clock_case(1)])
        code, out, _ = run(
            "check", "--vectors", file, "--memory-limit", "200", *misbehaving("grows")
        )
        self.assertEqual(code, 1)
        self.assertIn(
            "the adapter crashed 1 time: used more than 200 MiB of memory, first in clock-666", out
        )

    def test_skips_count_against_a_port(self):
        skipped = dict(
            clock_case(1),
            events=[{"do": "pick"}],
            expect=[{"for": ["5.2.0"], "outcomes": [{"none": True}]}],
        )
        file = vector_file(self.folder, [skipped, clock_case(2)])
        code, out, _ = run("check", "--vectors", file, *misbehaving("good"))
        self.assertEqual(code, 1)
        self.assertIn("skipped, does not execute pick: 1 case", out)
        self.assertEqual(
            run("check", "--allow-skips", "--vectors", file, *misbehaving("good"))[0], 0
        )

    def test_a_run_with_only_skipped_cases_fails(self):
        file = vector_file(
            self.folder,
            [
                dict(
                    clock_case(1),
                    events=[{"do": "pick"}],
                    expect=[{"for": ["5.2.0"], "outcomes": [{"none": True}]}],
                )
            ],
        )
        code, out, _ = run("check", "--allow-skips", "--vectors", file, *misbehaving("good"))
        self.assertEqual(code, 2, out)
        self.assertIn("No case was executed", out)

    def test_unwritable_files_are_reported_before_the_run(self):
        nowhere = os.path.join(self.folder, "no", "such", "file")
        page = os.path.join(self.folder, "page")
        for option in (
            ["--junit", nowhere],
            ["--html", nowhere],
            ["--junit", self.folder],
            ["--junit", page, "--html", page],
            ["--markdown", nowhere],
            ["--markdown", page, "--html", page],
            ["--known-failures", self.folder],
        ):
            with self.subTest(option):
                code, out, err = run("check", *option, "--vectors", SMALL, "--", "no-such-command")
                self.assertEqual((code, out), (2, ""))
                self.assertIn(option[-1], err)
        self.assertFalse(os.path.exists(page))
        code, _, err = run(
            "diff", "--rule", "5.2.0", "--out", os.path.join(SMALL, "x"), "--", "no-such-command"
        )
        self.assertEqual(code, 2)
        self.assertIn("is not a folder", err)

    def test_a_report_that_fails_late_does_not_lose_the_result(self):
        file = vector_file(self.folder, [clock_case(1)])
        code, out, err = run(
            "check", "--html", "/dev/full", "--vectors", file, *misbehaving("good")
        )
        self.assertEqual(code, 2)
        self.assertIn("Conforms.", out)
        self.assertIn("/dev/full", err)

    def test_a_full_output_is_an_error(self):
        with open("/dev/full", "w", encoding="utf-8") as full:
            for arguments in (
                ["rules"],
                ["vectors", "list", "--vectors", SMALL],
                ["replay", SMALL],
                ["--help"],
            ):
                done = subprocess.run(
                    [SIDESTEP, *arguments],
                    stdout=full,
                    stderr=subprocess.PIPE,
                    text=True,
                    check=False,
                    timeout=60,
                )
                self.assertEqual(done.returncode, 2, arguments)
                self.assertIn("can't be written", done.stderr)

    def test_control_characters_are_escaped_in_all_reports(self):
        file = vector_file(self.folder, [dict(clock_case(666), why="a\x1b[2J\0b\uffff")])
        junit, page = (os.path.join(self.folder, name) for name in ("r.xml", "r.html"))
        code, out, _ = run(
            "check", "--junit", junit, "--html", page, "--vectors", file, *misbehaving("odd_words")
        )
        self.assertEqual(code, 1)
        for report in junit, page:
            xml.parse(report)
        with open(junit, encoding="utf-8") as stream:
            for text in out, stream.read():
                self.assertNotRegex(text, "[\x00-\x08\x0b-\x1f\uffff]")
                for words in "\\x1b[31mred\\x00 \ufffd \\uffff", "a\\x1b[2J\\x00b\\uffff":
                    self.assertIn(words, text)
        self.assertIn("a\\x1b[2J", run("vectors", "list", "--vectors", file)[1])

    def test_adapters_end_with_the_program(self):
        file = vector_file(self.folder, [clock_case(666)])
        for number in signal.SIGINT, signal.SIGTERM, signal.SIGHUP, signal.SIGKILL:
            with self.subTest(number):
                note = os.path.join(self.folder, "pid")
                keeps = adapter(
                    "-c",
                    "import os, runpy, sys; open(%r, 'w').write(str(os.getpid()) + ' ');"
                    " sys.argv[1:] = ['hang']; runpy.run_path(%r)"
                    % (note, os.path.join(HERE, "adapters", "misbehave.py")),
                )
                with subprocess.Popen(
                    [SIDESTEP, "check", "--vectors", file, *keeps],
                    stdout=subprocess.DEVNULL,
                    stderr=subprocess.DEVNULL,
                ) as program:
                    self.assertTrue(eventually(lambda: content(note).endswith(" ")))
                    child = int(content(note))
                    program.send_signal(number)
                    code = program.wait(10)
                self.assertEqual(code, -9 if number == signal.SIGKILL else 128 + number)
                self.assertTrue(eventually(lambda: ended(child)), "the adapter is still running")
                os.remove(note)

    def test_children_of_an_adapter_end_with_a_killed_program(self):
        note = os.path.join(self.folder, "pid")
        keeps = adapter(
            "-c",
            "import os, time; child = os.fork() or time.sleep(60); open(%r, 'w').write('%%d ' %%"
            " child); time.sleep(60)" % note,
        )
        with subprocess.Popen(
            [SIDESTEP, "check", "--vectors", SMALL, *keeps],
            stdout=subprocess.DEVNULL,
            stderr=subprocess.DEVNULL,
        ) as program:
            self.assertTrue(eventually(lambda: content(note).endswith(" ")))
            program.kill()
        self.assertTrue(
            eventually(lambda: ended(int(content(note)))),
            "the child of the adapter is still running",
        )

    def test_invalid_arguments_are_refused(self):
        for arguments, words in [
            (["check", "--timeout", "nan"], "--timeout"),
            (["check", "--start-timeout", "nan"], "--start-timeout"),
            (["check", "--rule", ""], "--rule"),
            (["diff", "--rule", "5.2.0", "--time", "0"], "--time"),
            (["diff", "--rule", "5.2.0", "--time", "-5"], "--time"),
            (["diff", "--rule", ""], "--rule"),
            (["diff", "--rule", "5.2.0", "--cases", "0"], "0 is not a number of cases"),
            (["diff", "--rule", "5.2.0", "--seed", "-1"], "-1 is not"),
            (["check", "--prof", "strict"], "--prof"),
            (["check", "--junit", ""], "--junit"),
        ]:
            with self.subTest(arguments):
                code, out, err = run(*arguments, *misbehaving("good"))
                self.assertEqual((code, out), (2, ""))
                self.assertIn(words, err)

    def test_invalid_arguments_of_send_and_serve_are_refused(self):
        send = ["send", "--name-server", "127.0.0.1:1", "--topic", "T"]
        with socket.create_server(("127.0.0.1", 0)) as taken:
            port = taken.getsockname()[1]
            for arguments, words in [
                ([*send, "--rate", "nan"], "nan is neither"),
                ([*send, "--rate", "1e-300"], "1e-300 is neither"),
                ([*send, "--count", "0"], "0 is not a number of messages"),
                ([*send, "--size", "99999999999999"], "--size"),
                (["serve", "--topic", ""], "'' is not a valid topic: topic_blank"),
                (["serve", "--topic", "a b"], "'a b' is not a valid topic"),
                (
                    ["serve", "--topic", "T", "--port", str(port)],
                    "can't listen on 127.0.0.1:%d: Address already in use" % port,
                ),
            ]:
                with self.subTest(arguments):
                    code, out, err = run(*arguments)
                    self.assertEqual((code, out), (2, ""))
                    self.assertIn(words, err)

    def test_errors_in_vector_files_name_the_place(self):
        good = json.dumps({"version": 1, "cases": [clock_case(1)]})
        path = os.path.join(self.folder, "odd.json")
        for text, words in [
            ("\ufeff" + good, "byte order mark"),
            (
                good.replace('"now": 1', '"now": 1, "now": 2'),
                "cases[0].events[0].now: duplicate key",
            ),
            (
                good.replace('"now": 1', '"now": 123456789012345678901234567890'),
                "cases[0].events[0].now: is out of the range",
            ),
            ('{"version":1,\n "cases":]}', "line 2, column 10"),
            (good + "\n{}", "line 2, column 1"),
            ("", "line 1, column 1"),
            (good.replace('["5.2.0"]', "[]"), "cases[0].expect[0].for: is empty"),
            (
                good.replace('[{"do": "clock", "now": 1}]', "[]").replace("[{}]", "[]"),
                "cases[0].events: is empty",
            ),
        ]:
            with self.subTest(words):
                with open(path, "w", encoding="utf-8") as stream:
                    stream.write(text)
                code, _, err = run("replay", path)
                self.assertEqual(code, 2)
                self.assertIn(words, err)
        os.mkfifo(os.path.join(self.folder, "fifo"))
        for special in os.path.join(self.folder, "fifo"), "/dev/null":
            code, _, err = run("replay", special)
            self.assertEqual(code, 2)
            self.assertIn("not a regular file", err)
        code, _, err = run("explain", vector_file(self.folder, []))
        self.assertEqual(code, 2)
        self.assertIn("contains no case", err)

    def test_vector_files_with_the_same_name_are_refused(self):
        other = os.path.join(self.folder, "other")
        os.mkdir(other)
        one, two = vector_file(self.folder, [clock_case(1)]), vector_file(other, [clock_case(2)])
        code, _, err = run(
            "vectors",
            "write",
            os.path.join(self.folder, "target"),
            "--vectors",
            one,
            "--vectors",
            two,
        )
        self.assertEqual(code, 2)
        self.assertIn("has the same name as", err)

    def test_known_failures_must_fail(self):
        file = vector_file(self.folder, [clock_case(1), clock_case(666)])
        known = os.path.join(self.folder, "known")
        for ids, expected in [
            ("clock-666  # reported\n", 0),
            ("clock-666\nclock-1\n", 1),
            ("", 1),
            ("clock-666\nclock-7\n", 1),
        ]:
            with open(known, "w", encoding="utf-8") as stream:
                stream.write("# a list\n\n" + ids)
            self.assertEqual(
                run(
                    "check",
                    "--known-failures",
                    known,
                    "--vectors",
                    file,
                    *misbehaving("wrong_outcome"),
                )[0],
                expected,
                ids,
            )
        for unreadable in "/proc/self/mem", "/dev/zero", os.path.join(self.folder, "missing"):
            code, _, err = run(
                "check", "--known-failures", unreadable, "--vectors", file, *misbehaving("good")
            )
            self.assertEqual(code, 2)
            self.assertIn(unreadable, err)

    def test_errors_say_what_to_do(self):
        for arguments, words in [
            (["check", "--vectors", SMALL], "COMMAND"),
            (
                ["check", "--vectors", "nowhere.json", *misbehaving("good")],
                "nowhere.json: can't be read",
            ),
            (["check", "--vectors", SMALL, "--", "no-such-command"], "command not found"),
            (["check", "--vectors", SMALL, "--group", "colour", *misbehaving("good")], "colour"),
            (
                ["check", "--vectors", SMALL, "--group", "pick", *misbehaving("good")],
                "vectors list",
            ),
            (["diff", "--rule", "9.9", *misbehaving("good")], "sidestep rules"),
            (["explain", "nothing", "--vectors", SMALL], "sidestep vectors list"),
            (["replay", vector_file(self.folder, [clock_case(1, "9.9")])], "not a rule"),
            (["fly"], "fly"),
            ([], "subcommand"),
        ]:
            with self.subTest(arguments):
                code, out, err = run(*arguments)
                self.assertEqual(code, 2, out)
                self.assertIn(words, err)

    def test_every_command_has_help(self):
        for arguments in (
            [],
            ["check"],
            ["diff"],
            ["explain"],
            ["replay"],
            ["rules"],
            ["vectors"],
            ["vectors", "list"],
            ["vectors", "write"],
        ):
            code, out, _ = run(*arguments, "--help")
            self.assertEqual(code, 0)
            self.assertIn("Usage: sidestep", out)
        self.assertRegex(run("--version")[1], r"^sidestep \d+\.\d+\.\d+\n$")

    def test_a_report_names_the_bug_of_java_that_a_port_has(self):
        summary = os.path.join(self.folder, "summary.md")
        port = adapter(JAVA, "4.7.1")
        code, out, _ = run(
            "check", "--rule", "5.2.0", "--group", "selection", "--markdown", summary, *port
        )
        self.assertEqual(code, 1)
        for text in out, content(summary):
            self.assertRegex(text, r"like Java 4\.0\.0 to 5\.1\.0: apache/rocketmq\\?#1576")

    def test_a_client_without_isolation_gets_the_cases_that_suit_it(self):
        port = declaring(
            lacks=["isolation"], events=["route", "select", "cursor", "entropy"], exposes=[]
        )
        code, out, err = run(
            "check", "--allow-skips", "--rule", "5.2.0", "--group", "selection", *port
        )
        self.assertEqual(code, 0, out + err)
        passed = int(re.search(r"total +\d+ +(\d+)", out)[1])
        self.assertGreater(passed, 40)
        self.assertLess(passed, 170, "the cases of isolated brokers are left out")
        code, _, err = run("check", "--rule", "strict", *port)
        self.assertEqual(code, 2)
        self.assertIn("strict isolates brokers", err)

    def test_replay(self):
        self.assertEqual(run("replay", SMALL)[:2], (0, "5 expectations, 0 differences\n"))
        with open(SMALL, encoding="utf-8") as stream:
            cases = json.load(stream)["cases"]
        cases[0]["expect"][0]["outcomes"][2]["queue"][1] = 7
        code, out, _ = run("replay", vector_file(self.folder, cases))
        self.assertEqual(code, 1)
        self.assertIn("small-round, 5.1.4, at event 3", out)

    def test_replay_names_the_first_broken_property_of_a_trace(self):
        with open(
            os.path.join(ROOT, "formal/counterexamples/properties/java.json"), encoding="utf-8"
        ) as stream:
            case = next(
                case for case in json.load(stream)["cases"] if case["id"] == "avoidance/4.0.0-off"
            )
        steps = [
            {"event": event, "outcome": outcome}
            for event, outcome in zip(case["events"], case["expect"][0]["outcomes"])
        ]
        trace = os.path.join(self.folder, "java.trace")
        with open(trace, "w", encoding="utf-8") as stream:
            for line in (
                {"trace": 1, "rule": "4.0.0", "settings": case["settings"]},
                *steps,
                {"end": len(steps)},
            ):
                print(json.dumps(line, separators=(",", ":")), file=stream)
        code, out, _ = run("replay", trace)
        self.assertEqual(code, 0, "Java is known to lack the property")
        self.assertIn(f"event {len(steps)} breaks property 2 (avoidance): {case['why']}", out)

    def test_replay_compares_cursors(self):
        events = [{"do": "cursor", "topic": "T", "value": 5}, {"do": "state"}]
        for cursor, code in (5, 0), (6, 1):
            state = {"topics": {"T": {"queues": [], "cursors": {"0": cursor}}}, "items": {}}
            case = {
                "id": "cursor",
                "group": "index",
                "events": events,
                "expect": [{"for": ["5.2.0"], "outcomes": [{}, state]}],
            }
            self.assertEqual(run("replay", vector_file(self.folder, [case]))[0], code)

    def test_explain(self):
        code, out, _ = run(
            "explain", "small-round", "--vectors", SMALL, "--rule", "5.2.0", "--rule", "strict"
        )
        self.assertEqual(code, 0)
        self.assertIn("the first difference is at event 3", out)
        pipe = os.path.join(self.folder, "pipe")
        os.mkfifo(pipe)
        for subject, words in (pipe, "not a regular file"), (
            "gone.json",
            "gone.json: can't be read",
        ):
            code, _, err = run("explain", subject, "--vectors", "nowhere")
            self.assertEqual(code, 2)
            self.assertIn(words, err)

    def test_vectors(self):
        code, out, _ = run("vectors", "list", "--vectors", SMALL, "--group", "selection")
        self.assertEqual(code, 0)
        self.assertIn("small-round", out)
        self.assertNotIn("small-isolated", out)
        target = os.path.join(self.folder, "new", "folder")
        self.assertEqual(run("vectors", "write", target, "--vectors", os.path.dirname(SMALL))[0], 0)
        self.assertEqual(run("replay", target)[0], 0)

    def test_the_program_contains_its_vectors(self):
        code, out, _ = run("vectors", "write", self.folder)
        self.assertEqual(
            (code, out),
            (0, "%d files written to %s\n" % (len(os.listdir(self.folder)), self.folder)),
        )
        source = os.path.join(ROOT, "spec", "vectors")
        for name in os.listdir(source):
            if name.endswith(".json"):
                self.assertEqual(
                    content(os.path.join(self.folder, name)),
                    content(os.path.join(source, name)),
                    name,
                )

    def test_rules(self):
        code, out, _ = run("rules")
        self.assertEqual(code, 0)
        for words in "strict", "time_and_reachable":
            self.assertIn(words, out)
        tables = json.loads(run("rules", "--json")[1])
        self.assertIn(
            {"rule": "5.1.3", "selection": "5.1.1", "send_loop": "5.1.2", "validation": "4.9.4"},
            tables["rules"],
        )
        for table in "selection", "send_loop", "validation":
            self.assertEqual(
                {row["row"] for row in tables[table]},
                {release[table] for release in tables["rules"]},
            )


if __name__ == "__main__":
    unittest.main()
